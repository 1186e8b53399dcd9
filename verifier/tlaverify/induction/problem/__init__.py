"""The input of an induction: a transition system, a safety property and a type invariant.

Types: ``Problem``, ``Typing``, ``Sort``.

Source: Lamport, "Specifying Systems" (2002), sections 3.1 and 5.7, for type invariants and induction.
"""
