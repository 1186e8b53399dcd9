"""Names for the definitions and theorems that ``infer`` writes."""

from __future__ import annotations

from collections.abc import Container
from typing import Final

from tlaverify.kernel.term import free_name
from tlaverify.language.syntax.operators import RESERVED

_BUILT_IN: Final = ("TRUE", "FALSE", "BOOLEAN", "STRING")


def is_keyword(name: str) -> bool:
    """Whether TLA+ does not allow the name as an identifier."""
    return name in RESERVED or name in _BUILT_IN or name.startswith(("WF_", "SF_"))


def pick_unused_name(name: str, taken: Container[str]) -> str:
    """Return ``name``, or ``name2``, ``name3`` and so on if it is taken."""
    return free_name(name, taken.__contains__, first=2)
