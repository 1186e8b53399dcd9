"""Compile terms to Python expressions, and actions to generators of successor states.

``TermCompiler`` (``expressions.py``) translates terms, with one file for each family of operators, and
``write_generator`` (``successors.py``) translates actions.  Generated code calls the functions in
``computed.py``, and asks the evaluator (``exact.py``) for values that depend on an infinite set.

Source: Y. Yu, P. Manolios and L. Lamport, "Model checking TLA+ specifications" (1999), section 4.
"""
