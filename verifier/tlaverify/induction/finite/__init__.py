"""Decide questions about a system with fixed constants, by the circuits of ``encodings.finite`` (ADR 090).

``problem``   the system as a value that a worker can receive, and the replay of its steps by the evaluator.
``states``    an unknown state that satisfies the invariant.
``models``    the search for a small model of a circuit that the evaluator confirms.
``cells``     whether an action preserves a conjunct.
``holds``     the only function that creates that result.
``last_check``  the model checker's test of an answer that passes, with states from ``draw``.
``errors``    whether the proved invariants exclude evaluation errors.
``unroll``    bounded model checking.
"""
