"""Print a ``Counterexample``, ``Condition`` or ``Trace`` as text, JSON, ITF, a picture or a TLC module."""
