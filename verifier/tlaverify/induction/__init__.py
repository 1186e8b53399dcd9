"""Check an inductive invariant.  A proof is checked and certified (ADR 037); only *holds* trusts this code.

Begin with ``check_candidate`` in ``table/run.py``.  Each subpackage imports only those listed before it:

    engine       the scheduler, the budget and the checker of obligations (ADR 053)
    problem      a system with a property and a type invariant, and what can be read from their text
    evidence     reachable and nearly reachable states, in which guesses are tested
    assumptions  type invariants and assumptions about the constants
    graph        the conjuncts and cells of a model, their prover and their writer
    question     what the user asks about, and the check that a proof answers it
    finite       circuits for fixed constants, and the last check of their answers (ADR 090)
    tactics      proofs of several steps for hard cells, for a table or a search (ADR 104)
    table        ``verify inductive``: a table of conjuncts and actions, and its loop (ADR 116)
    symbolic     ``verify check --symbolic``: bounded model checking
"""
