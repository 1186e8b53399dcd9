"""Print a ``Counterexample`` or ``Trace`` as text, JSON, ITF, a picture or a TLC module."""
