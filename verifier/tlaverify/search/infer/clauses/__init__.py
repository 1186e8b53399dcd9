"""Lemmas: universally quantified clauses over atoms, with their TLA+ text and English sentences.

Types: ``Lemma``, ``Literal``.

Source: Karbyshev et al., "Property-directed inference of universal invariants" (CAV 2015).
"""
