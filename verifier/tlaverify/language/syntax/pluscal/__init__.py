"""Translate PlusCal to TLA+.  ``translate`` runs the passes, and ``compare`` finds stale translations.

Source: L. Lamport, "A PlusCal User's Manual"; where it is silent, the behaviour of ``pcal.trans`` 1.12.
"""
