"""Generalise several counterexamples to a condition under which an obligation fails.

Types: ``Condition``; the prover confirms it as a theorem.

Source: Padhi, Sharma and Millstein, "Data-driven precondition inference with learned features" (PLDI 2016).
"""
