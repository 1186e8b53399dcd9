"""The ways to decide a cell.  ``order.py`` has the one list of them, and ``table/loop.py`` follows it.

A tactic yields plans for one cell, and is resumed only after its last plan has failed.  A plan that gives the
same step as an earlier one costs nothing.  A refuter looks for counterexamples.

    columns     one step for many cells of an action
    premises    choose the conjuncts that a cell assumes
    citations   keep those, and vary the cited facts, the encoding and the effort
    structured  prove a lemma of several steps
    rows        split a row that has all actions
    refuters    circuits and searches in small scopes
"""
