"""``verify init``, with ``--new``."""
