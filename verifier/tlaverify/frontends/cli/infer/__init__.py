"""``verify infer``."""
