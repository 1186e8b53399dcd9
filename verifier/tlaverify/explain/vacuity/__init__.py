"""Detect vacuous proofs: contradictory hypotheses (ADR 012), and actions that are never enabled.

Source: Beer et al., "Efficient detection of vacuity in temporal model checking" (FMSD 2001).
"""
