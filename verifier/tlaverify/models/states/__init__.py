"""The reachable states of a transition system with given constants.  Nothing here proves anything.

``instance``    ``Instance``: a system with values for its constants, compiled to Python functions.
``explore``     breadth-first search; ``Reached`` holds the states and their shortest paths.
``iterations``  counts and limits the work of generated code.
``cells``       states as integers, with a bit field for each ``f[p][q]``.
``tracking``    states that record which cells are read.
``assuming``    whether an instance satisfies the ASSUMEs.
``compile/``    the compiler from terms and actions to Python.
``constants/``  values of the constants for small instances.
``tlc/``        TLC's configuration files, and the instances that they describe.
"""
