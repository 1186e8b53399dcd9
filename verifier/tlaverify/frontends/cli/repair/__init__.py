"""``verify repair``."""
