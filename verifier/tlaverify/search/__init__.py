"""Search for invariants and proofs.  Nothing here is trusted: the prover checks each result.

Each subpackage imports only those listed before it:

    shortening    edits that make a finished proof shorter and easier to read
    infer         lemmas that make a property inductive in small instances
    proof_search  proofs of single goals: premise selection and goal splitting
    invariance    the proof of an invariant for all values of the constants
    properties    step maps, rankings and proofs of temporal properties (ADR 044)
    answers       ``verify infer``: one answer for each check of a model
    repair        ``verify repair``: edits of a module's text

A search reports a proof only if ``session.certificate`` finds that the final theorem is the question and
rests on nothing open (ADR 037).  ``docs/searches.md`` explains the design.
"""
