"""Infer lemmas that make a safety property inductive in small instances.

``invariance`` then writes and checks a proof, so nothing in this package is trusted.  It has three searches:

    ic3       the general one: IC3 on the circuit of an instance
    mining    conjectures such as equations and sums, from random walks
    learn     for the module's own predicates, and for quorums with sequences

The last gets a counterexample to induction (CTI) in a small instance, learns a clause that excludes it and
holds in the sampled states, and repeats.  It rests on four subpackages:

    samples   reachable states of small instances
    clauses   lemmas: universally quantified clauses
    grammar   the atoms of the clauses
    cti       counterexamples to induction, from a SAT solver

``strategies.toml`` configures it.

Source: Schultz, Dardik and Tripakis, "Plain and simple inductive invariant inference for distributed
protocols in TLA+" (FMCAD 2022).
"""
