"""The bodies of the documents that only have a value or a list of files."""

from collections.abc import Mapping, Sequence
from typing import Annotated, Literal

from msgspec import Struct


class FileJson(Struct, frozen=True):
    path: str
    action: Annotated[str, Literal["written", "unchanged", "not written", "removed"]]


class FilesJson(Struct, frozen=True):
    files: Sequence[FileJson]


class ValueJson(Struct, frozen=True):
    """The value of an expression, as TLA+ text."""

    value: str


class VersionJson(Struct, frozen=True):
    version: str
    python: str
    solvers: Mapping[str, str | None]
