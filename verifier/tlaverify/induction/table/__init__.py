"""``verify inductive``: check a candidate invariant for each of its conjuncts and each action (ADR 045).

``run.check_candidate`` returns a ``table.InductionTable``. ``report.inductive`` prints it.
"""
