"""The known states, the queue and the values of a search that has outgrown the memory.

All keep their newest entries in memory, and the others in a temporary SQLite database.  Keys are stored in
full, so no two states can collide.  All methods raise sqlite3.Error.
"""

import marshal
import sqlite3
from array import array
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any, Final

from tlaverify.models.evaluate.values import Function, Value
from tlaverify.models.states.cells import StateCell, StateLayout
from tlaverify.models.states.memo import Memo

_KEYS_PER_BLOCK: Final = 20_000
_MIN_VALUES: Final = 20_000
"""A cell with fewer values takes little memory, and each of them is needed often."""
_FORMS: Final = (frozenset, tuple, Function)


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


class DiskValues:
    """The ``Archive`` of a layout.  A history, or a set of messages, is new in almost every state.

    Their elements are far fewer.  These stay in memory, and a value is stored as the list of their numbers.
    """

    def __init__(self) -> None:
        columns = "cell, code BLOB, value BLOB, PRIMARY KEY (cell, code), UNIQUE (cell, value)"
        self._database: Final = _open_table(f"cells ({columns}) WITHOUT ROWID")
        self._elements: Final[list[Value]] = []
        self._numbers: Final = Memo(self._add_element)
        self._archived: Final[set[StateCell]] = set()

    @staticmethod
    def flush(layout: StateLayout) -> None:
        """Move the values of the large cells to the disk.  No fork may use the layout afterwards."""
        for cell in layout.cells:
            if max(len(cell.values), len(cell.codes)) >= _MIN_VALUES:
                values = {c: value for c, value in cell.values.items() if c and type(value) in _FORMS}
                if values:
                    archive = layout.archive if isinstance(layout.archive, DiskValues) else DiskValues()
                    layout.archive = archive
                    archive._move(cell, values)

    def _move(self, cell: StateCell, values: Mapping[int, Value]) -> None:
        rows = ((cell.index, _to_bytes(code), self._encode(value)) for code, value in values.items())
        self._database.executemany("INSERT OR IGNORE INTO cells VALUES (?, ?, ?)", rows)
        self._archived.add(cell)
        for code in values:
            del cell.values[code]
        for value in [value for value, code in cell.codes.items() if code not in cell.values]:
            del cell.codes[value]

    def _add_element(self, element: Value) -> int:
        self._elements.append(element)
        return len(self._elements) - 1

    def _encode(self, value: Any) -> bytes:
        """Equal values get equal bytes, and different values different ones."""
        numbers = map(self._numbers.__getitem__, value.items() if type(value) is Function else value)
        ordered = numbers if type(value) is tuple else sorted(numbers)
        return array("I", [_FORMS.index(type(value)), *ordered]).tobytes()

    def find_code(self, cell: StateCell, value: Value) -> int | None:
        if cell not in self._archived or type(value) not in _FORMS:
            return None
        query = "SELECT code FROM cells WHERE cell = ? AND value = ?"
        row = self._database.execute(query, (cell.index, self._encode(value))).fetchone()
        return None if row is None else int.from_bytes(row[0])

    def find_value(self, cell: StateCell, code: int) -> Value:
        query = "SELECT value FROM cells WHERE cell = ? AND code = ?"
        (stored,) = self._database.execute(query, (cell.index, _to_bytes(code))).fetchone()
        form, *numbers = array("I", stored)
        build: Callable[[Any], Value] = _FORMS[form]
        return build(map(self._elements.__getitem__, numbers))
