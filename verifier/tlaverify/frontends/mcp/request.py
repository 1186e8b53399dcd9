"""What the server sends to the process of one call."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from msgspec import Struct


class ServedFolder(Struct, frozen=True):
    """A folder that the tools may read, with the only settings that they take from it.

    path   absolute, without links.
    roots  the folders in which EXTENDS and INSTANCE also look for modules.
    paths  the configured modules and folders.

    For the other fields see docs/settings.md.
    """

    path: Path
    roots: tuple[Path, ...]
    paths: tuple[Path, ...]
    ledgers: Path
    budget: float
    seed: int
    max_states: int | None
    skip_models: tuple[Path, ...]


class ToolCall(Struct, frozen=True):
    """One call of a tool.

    schema     the name of the schema of its result.
    arguments  those of the tool, but for ``time_limit``.  A relative ``path`` starts at the first folder.
    jobs       the number of worker processes; None for one for each core.
    """

    schema: str
    arguments: Mapping[str, Any]
    folders: tuple[ServedFolder, ...]
    jobs: int | None

    @property
    def asked(self) -> list[str]:
        """What the call must answer."""
        given = self.arguments
        names = [given.get("selector") or given.get("step"), *given.get("properties", ())]
        names += (*given.get("invariants", ()), *given.get("lemmas", ()))
        return [*filter(None, names)] or [given["path"]]
