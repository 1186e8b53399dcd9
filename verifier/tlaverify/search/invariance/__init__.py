"""Prove that a state predicate is an invariant, for all values of the constants.

``infer`` suggests lemmas, and ``proof_search`` fills in the few steps that stay open.  The SMT portfolio
checks the written proof, so nothing in this package is trusted.

    proof        the graph of a model: what is proved under which assumptions, and how a proposal enters it
    checked      checks the module of a finished proof
    proposal     what a source of lemmas yields, and the feedback that it gets
    decide       the one loop that proves the cells of proposals
    turns        lets the engines of a goal take turns
    candidates   proposes formulas or types again and again, without those that the prover rejects
    stages       the sources, and the engines that they form

``stages.infer`` is the entry point.
"""
