"""``verify all`` and ``verify check``, with ``--list``, ``--stability`` and ``--watch``."""
