"""Look for proofs that are about nothing (ADR 012).

``check`` examines one premise, for every command.  It gets examples from ``examples``, evidence from
``refuter``, and leaves the parts of the premise to ``axioms``, ``constants`` and ``fairness``.  ``finding``
words the results.

For written proofs, ``contexts`` first searches the facts of each proof for a contradiction (``consistency``,
``satisfiable``), and ``theorems`` then reads each theorem's premise for ``check``.  ``lemmas`` says which
theorems may be about an impossible case.  ``memory`` keeps the results.

``steps`` examines single steps, and ``idle`` the actions.
"""
