"""Infer lemmas that make a safety property inductive in small instances.

The algorithm is counterexample-guided: get a counterexample to induction (CTI) in a small instance, learn a
clause that excludes it and holds in the sampled states, and repeat. ``invariance`` then writes and checks a
proof, so nothing in this package is trusted. Each subpackage imports only those listed before it:

    samples   reachable states of small instances
    clauses   lemmas: universally quantified clauses
    grammar   the atoms of the clauses
    cti       counterexamples to induction, from a SAT solver
    learn     the synthesis loop and its learners
    mining    lemmas from random walks, without circuits

``strategies.toml`` configures the search.

Source: Schultz, Dardik and Tripakis, "Plain and simple inductive invariant inference for distributed
protocols in TLA+" (FMCAD 2022).
"""
