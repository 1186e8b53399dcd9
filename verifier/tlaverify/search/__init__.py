"""Search for invariants and proofs.  Nothing here is trusted: the prover checks each result.

    infer         an inductive invariant and its proof (ADR 033)
    properties    step maps, rankings and proofs of temporal properties (ADR 044)
    answers       ``verify infer``: one answer for each check of a model (ADR 036)
    inductive     ``verify inductive``: a table of conjuncts and actions (ADR 045)
    proof_search  ``verify prove``: premise selection and goal splitting
    repair        ``verify repair``: edits of a module's text (ADR 039)

A search reports a proof only if ``session.certificate`` finds that the final theorem is the question and
rests on nothing open (ADR 037).  ``infer`` and ``proof_search`` fall back on each other: ``api`` passes the
proof search to ``infer``, and the proof search gets types and lemmas from ``infer.predicates``.
"""
