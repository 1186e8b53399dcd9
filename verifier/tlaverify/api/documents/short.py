"""The bodies of the documents that only have a value or a list of files."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Annotated, Literal


@dataclass(frozen=True, slots=True)
class FileJson:
    path: str
    action: Annotated[str, Literal["written", "unchanged", "not written", "removed"]]


@dataclass(frozen=True, slots=True)
class FilesJson:
    files: Sequence[FileJson]


@dataclass(frozen=True, slots=True)
class ValueJson:
    """The value of an expression, as TLA+ text."""

    value: str


@dataclass(frozen=True, slots=True)
class VersionJson:
    version: str
    python: str
    solvers: Mapping[str, str | None]
