"""Infer an inductive invariant for a safety property, and prove it for all values of the constants.

The algorithm is counterexample-guided: get a counterexample to induction (CTI) in a small instance, learn a
clause that excludes it and holds in the sampled states, and repeat. The SMT portfolio then checks a written
proof, so nothing in this package is trusted. Each subpackage imports only those listed before it:

    problem   the system, the property and the type invariant
    samples   reachable states of small instances
    clauses   lemmas: universally quantified clauses
    grammar   the atoms of the clauses
    cti       counterexamples to induction, from a SAT solver
    learn     the synthesis loop and its learners
    premises  type invariants and assumptions about the constants
    certify   the proof for all values of the constants
    stages    the order in which proofs and strategies are tried

``stages.infer`` is the entry point. ``strategies.toml`` configures the search.

Source: Schultz, Dardik and Tripakis, "Plain and simple inductive invariant inference for distributed
protocols in TLA+" (FMCAD 2022).
"""
