"""``verify prove``, with ``--minimise``."""
