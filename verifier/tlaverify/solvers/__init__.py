"""Run Z3, cvc5 or another program on queries, in worker processes.

A ``Driver`` (``drivers/*.toml``) describes a solver, and a ``Pool`` owns the workers.  ``IncrementalSolver``
is one Z3 context for a search, and ``CircuitSearch`` finds models and cores of a circuit.  ``schedule``
decides which queries to ask, and ``instantiation`` searches for the instances of a ground query.
"""
