"""Decide questions about a system with fixed constants, by the circuits of ``encodings.finite`` (ADR 090).

``problem``   the system as a value that a worker can receive, and the replay of its steps by the evaluator.
``states``    an unknown state that satisfies the invariant.
``steps``     the circuit of a step in a solver, which answers with a model or a core.
``cells``     whether an action preserves a conjunct.
``holds``     the only function that creates that result.
``last_check``  the model checker's test of an answer that passes, with states from ``draw``.
``unroll``    bounded model checking.
"""
