"""What the server sends to the process of one call: the call, and the results of earlier ones.

These results are kept between the calls of one server, without a file.
"""

from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any, Final

from msgspec import Struct

from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

STOP: Final = b"\n"
KEEP: Final = b"+"
"""The bytes that may follow a call: for a partial result, and to wait for another call."""
_MAX_CHARACTERS: Final = 20_000_000
"""Each call gets a copy of all documents.  This is enough for about 30,000 obligations."""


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


class ServerMemory:
    """The documents of the cache in the server's process.  The oldest ones are dropped first."""

    def __init__(self) -> None:
        self.documents: Final[dict[str, str]] = {}
        self._size = 0

    def keep(self, key: str, text: str) -> None:
        self._size += len(text) - len(self.documents.pop(key, ""))
        self.documents[key] = text
        while self._size > _MAX_CHARACTERS:
            self._size -= len(self.documents.pop(next(iter(self.documents))))


class CallCache(SqliteCache):
    """The cache of one call.  It has no database, so it keeps no outcomes of single queries.

    on_new  sends a new document to the server at once, because the call may be killed at any time.
    """

    def __init__(
        self, documents: Mapping[str, str], on_new: Callable[[str, str], None] = lambda *_: None
    ) -> None:
        super().__init__(Path())
        self._documents: Final = dict(documents)
        self._on_new: Final = on_new

    def __reduce__(self) -> tuple[object, ...]:
        return (CallCache, ({},))  # workers use no documents

    def _opened(self) -> None:
        return None

    def get_document(self, key: str) -> str | None:
        return self._documents.get(key)

    def put_document(self, key: str, text: str) -> None:
        self._documents[key] = text
        self._on_new(key, text)
