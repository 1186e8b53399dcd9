"""Explain why a proof step fails, and what is suspicious about a step that is proved.

Each subpackage imports only those listed before it: ``counterexample``, ``citations``,
``vacuity``, ``render``. ``refute`` and ``claim`` are the entry points for an obligation and for
a theorem ``Spec => []P``. The evaluator or the prover confirms every finding.
"""
