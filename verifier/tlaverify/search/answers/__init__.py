"""Answer a question about a specification: ``modelcheck`` explores it, and ``infer`` proves invariants.

``run`` lets exploration and proofs take turns, ``ask`` searches for one proof, and ``answer`` has
the results.
"""
