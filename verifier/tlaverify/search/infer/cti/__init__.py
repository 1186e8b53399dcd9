"""Counterexamples to induction (CTIs) in a small instance, found by a SAT solver.

Types: a ``CtiOracle`` answers a consecution query with a ``CTI``, or with the unsat core of the query.

Source: Bradley, "SAT-based model checking without unrolling" (VMCAI 2011).
"""
