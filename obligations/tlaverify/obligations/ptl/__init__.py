"""A decision procedure for propositional linear temporal logic over infinite behaviours.

formula      builds formulas.
certificate  says why a formula has no model, and makes the SMT query that checks this.
decide       searches for a model or a certificate.  It uses ``pure``, ``transitions`` and ``lasso``.

Only ``formula`` and ``certificate`` are trusted.
"""
