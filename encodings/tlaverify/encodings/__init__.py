"""Encode an obligation as SMT-LIB queries, by symbolic evaluation.

``encode`` has the strategies, and docs/encoding.md has the soundness argument of each encoding and pass.
``shared_prefix`` encodes the common hypotheses of sequents once, and ``stating`` applies hints.

    rules     one file for each family of operators
    theories  the axioms
    finite    circuits over small scopes, for counterexamples; not trusted
"""
