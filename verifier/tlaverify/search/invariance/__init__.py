"""Prove that a state predicate is an invariant, for all values of the constants.

``infer`` suggests lemmas, and ``proof_search`` fills in the few steps that stay open.  The SMT portfolio
checks the written proof, so nothing in this package is trusted.

    model_graph  what is proved about a model, and under which assumptions
    proof        enters a proposed invariant into the graph of the model
    checked      checks the module of a finished proof
    stages       the order in which proofs and searches for lemmas are tried

``stages.infer`` is the entry point.
"""
