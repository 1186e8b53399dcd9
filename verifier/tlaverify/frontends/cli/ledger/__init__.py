"""``verify ledger update``, ``diff`` and ``check``."""
