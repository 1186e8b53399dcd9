"""Detect vacuous proofs: questions about contradictory hypotheses (ADR 012), and actions that never happen.

Source: Beer et al., "Efficient detection of vacuity in temporal model checking" (FMSD 2001).
"""
