"""``verify explain``, with ``--audit`` and ``--show``."""
