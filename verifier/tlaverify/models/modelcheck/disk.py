"""The known states and the queue of a search that has outgrown the memory (ADR 069).

Both keep their newest entries in memory, and the others in a temporary SQLite database.  Keys are stored in
full, so no two states can collide.  All methods raise sqlite3.Error.
"""

from __future__ import annotations

import marshal
import sqlite3
from collections import deque
from collections.abc import Iterable, Iterator, Mapping
from typing import Final

_KEYS_PER_BLOCK: Final = 20_000


def _open_table(definition: str) -> sqlite3.Connection:
    """A database without a name.  The system removes it when the process ends, however that happens."""
    database = sqlite3.connect("", isolation_level=None, check_same_thread=False)
    database.executescript(f"PRAGMA journal_mode = OFF; CREATE TABLE {definition}; BEGIN")
    return database


def _to_bytes(number: int) -> bytes:
    return number.to_bytes(number.bit_length() // 8 + 1)


class DiskParents(Mapping[int, int | None]):
    """``ExploredGraph.parents``.  An entry must not be set twice.

    recent  the entries since the last ``flush``, in the order in which they were added.
    """

    def __init__(self, recent: dict[int, int | None]) -> None:
        self.recent: Final = recent
        self.update: Final = recent.update
        self._database: Final = _open_table("states (state BLOB PRIMARY KEY, parent BLOB) WITHOUT ROWID")
        self._execute: Final = self._database.cursor().execute
        self._stored = 0

    def flush(self) -> None:
        """Move the recent entries to the disk."""
        entries = ((state, self.recent[state]) for state in sorted(self.recent))  # sorted, to visit few pages
        rows = ((_to_bytes(state), None if key is None else _to_bytes(key)) for state, key in entries)
        self._database.executemany("INSERT INTO states VALUES (?, ?)", rows)
        self._stored += len(self.recent)
        self.recent.clear()

    def _row(self, state: int) -> tuple[bytes | None] | None:
        query = "SELECT parent FROM states WHERE state = ?"
        row: tuple[bytes | None] | None = self._execute(query, (_to_bytes(state),)).fetchone()
        return row

    def __contains__(self, state: object) -> bool:
        return state in self.recent or (isinstance(state, int) and self._row(state) is not None)

    def __getitem__(self, state: int) -> int | None:
        if state in self.recent or (row := self._row(state)) is None:
            return self.recent[state]
        return None if row[0] is None else int.from_bytes(row[0])

    def __setitem__(self, state: int, parent: int | None) -> None:
        self.recent[state] = parent

    def __len__(self) -> int:
        return self._stored + len(self.recent)

    def __iter__(self) -> Iterator[int]:
        yield from (int.from_bytes(state) for (state,) in self._database.execute("SELECT state FROM states"))
        yield from self.recent


class DiskQueue:
    """``ExploredGraph.queue``: a head in memory, then blocks on the disk, then the ``recent`` keys."""

    def __init__(self, recent: deque[int]) -> None:
        self.recent: Final = recent
        self.append: Final = recent.append
        self.extend: Final = recent.extend
        self._database: Final = _open_table("blocks (number INTEGER PRIMARY KEY, keys BLOB)")
        self._head: deque[int] = deque()
        self._blocks = range(0)

    def flush(self) -> None:
        """Move the recent keys to the disk, as far as they fill blocks."""
        while len(self.recent) > _KEYS_PER_BLOCK:  # some stay, so an error cannot make the queue look empty
            block = marshal.dumps([self.recent.popleft() for _ in range(_KEYS_PER_BLOCK)])
            self._database.execute("INSERT INTO blocks VALUES (?, ?)", (self._blocks.stop, block))
            self._blocks = range(self._blocks.start, self._blocks.stop + 1)

    def _read(self, number: int) -> Iterable[int]:
        (block,) = self._database.execute("SELECT keys FROM blocks WHERE number = ?", (number,)).fetchone()
        return list(marshal.loads(block))

    def _front(self) -> deque[int]:
        if not self._head and self._blocks:
            number = self._blocks[0]
            self._head.extend(self._read(number))
            self._blocks = self._blocks[1:]
            self._database.execute("DELETE FROM blocks WHERE number = ?", (number,))
        return self._head or self.recent

    def popleft(self) -> int:
        return self._front().popleft()

    def __len__(self) -> int:
        return len(self._head) + len(self._blocks) * _KEYS_PER_BLOCK + len(self.recent)

    def __iter__(self) -> Iterator[int]:
        self._front()
        yield from self._head
        for number in self._blocks:
            yield from self._read(number)
        yield from self.recent
