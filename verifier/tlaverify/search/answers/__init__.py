"""Answer a question about a specification: ``modelcheck`` explores it, and ``infer`` proves invariants.

``subject`` decides what the ``Question`` is about, ``run`` lets exploration and proofs take turns, ``ask``
searches for one proof and certifies it, and ``answer`` has the results.
"""
