"""The gate: prove a repository afresh, and compare the results with its committed ledgers.

``run.run_gate`` proves the modules and tests the TLC models.  Its result goes to
``compare.compare_with_ledgers`` for ``verify ledger check``, or to ``update.plan_update`` for
``verify ledger update``.  These two choose the exit codes.
"""
