"""``verify inductive``: check a candidate invariant for each of its conjuncts and each action.

``run.check_candidate`` returns a ``table.InductionTable``. ``report.inductive`` prints it.
"""
