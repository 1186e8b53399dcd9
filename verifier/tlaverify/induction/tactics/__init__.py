"""Write proofs of several steps for the cells that are too hard as one query (ADR 104).

The proof gives names to the goal's variables and to the action's parameters.  It instantiates the premises
for these constants (``instances``), and states laws about the few counts and sequences that then occur
(``laws``).  Its last steps need little more than arithmetic.  ``proof`` lists the methods, and
``table/tactics/structured.py`` tries few instances before many.

Nothing here is trusted: the result is a lemma that the prover checks.
"""
