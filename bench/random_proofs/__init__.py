"""Random hierarchical proofs, judged by a semantics that shares no code with the program (ADR 051).

``trees`` has the syntax and its text, ``semantics`` the meaning of formulas, and ``contexts`` that of proof
steps.  ``formulas`` and ``proofs`` generate modules.  ``judge`` compares the program's verdicts with the
semantics, and ``shrink`` minimises a module that shows a fault.  ``bench/proof_drill.py`` is the command.
"""
