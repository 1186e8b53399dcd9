"""The encoding for fixed constants, which finds counterexamples and decides cells (ADR 090).

``ground`` evaluates a term to a *symbolic value* (``symbolic``), whose parts depend on the inputs of a
circuit (``circuit``).  ``elements`` makes an unknown of a set, and ``step`` computes the next state from an
action.  ``scope`` makes the unknowns of an obligation, with the types that its facts give (``type_facts``).

A model of the circuit is a candidate that the evaluator must confirm.  An unsatisfiable circuit is a result
only with ``Precision.EXACT``, and only if the grounder has recorded no cut.
"""
