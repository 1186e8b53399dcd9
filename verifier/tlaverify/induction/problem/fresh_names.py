"""Names for the definitions and theorems that ``infer`` writes."""

from __future__ import annotations

from collections.abc import Container

from tlaverify.kernel.term import free_name


def pick_unused_name(name: str, taken: Container[str]) -> str:
    """Return ``name``, or ``name2``, ``name3`` and so on if it is taken."""
    return free_name(name, taken.__contains__, first=2)
