"""``verify inductive``: check a candidate invariant for each of its conjuncts and each action.

``run.check_candidate`` returns a ``table.InductionTable``. ``report.inductive`` prints it.

    filling      the cells of a candidate, and the types that it lacks
    loop         decides cells with the ``tactics``, also for the searches
    certificate  the last checks before a table passes
    advice       false conjuncts and open parts, for a table that does not
    summary      the result
"""
