"""Give each obligation a verdict: portfolios, budgets, hints, caches and clusters.

Workers load the encoder, the temporal decision procedure and the search for counterexamples by name
(``options``), so this package imports no higher layer.

The cache has two levels in one SQLite database (ADR 007):

- ``sqlite_cache`` stores the outcomes of solvers, never verdicts.  Each run encodes the obligation again.
- ``module_cache`` stores the results of modules and obligations, under keys that cover all their inputs.
  ``kernel.verdict.seal`` writes a ``Proved``, and only ``restore`` reads one back.

Both are trusted unless ``--no-cache`` is given; the gate uses neither.  ``--recheck`` proves a share of the
cached results again, and one disagreement is an internal error.
"""
