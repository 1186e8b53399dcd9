"""``verify inductive``."""
