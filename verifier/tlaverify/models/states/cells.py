"""States as integers, with a bit field for each *cell* such as ``f[p][q]``.

Each distinct value of a cell is stored once and has a *code*.  A state's *key* is the sum of its codes, so a
mask selects some cells, and a step is the exclusive or of two keys.  Different states have different keys.

The first state decides which functions are split into cells.  A later value with another domain is stored as
a whole, in a spare cell.  A field that is full gets further bits, which are 0 in all earlier keys.  So
keys are short and stay valid, but **masks grow**: never keep one while a value may be encoded.

Source: G. Holzmann, "State compression in SPIN" (1997).
"""

import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import repeat
from operator import getitem
from typing import Any, Final, Protocol

from msgspec import Struct

from tlaverify.models.evaluate.values import Function, Value, pairs, to_text
from tlaverify.models.states.memo import Memo

type CellSet = int
"""One bit for the index of each cell."""

_MAX_CELLS: Final = 128
"""The number of cells into which one variable may be split."""
_MAX_DEPTH: Final = 4
_RECENT_FUNCTIONS: Final = 1024
_LARGE_CELL_BITS: Final = 13
"""A cell with more values than these bits can count, such as a history, tells most states apart.

Measured on such a model: with its own counter, a lookup takes 1.1 to 1.6 probes instead of 3 to 6, which
saves 9 % of the time.
"""
_HASH_BITS: Final = sys.hash_info.modulus.bit_length()
_COUNTER_BITS: Final = 24
"""Enough for a table of values that fits into the memory.  Beyond that, the cell grows bit by bit again."""


class Projection(Struct, eq=False):
    """Some cells, and their bits in a key.  The layout keeps ``mask`` up to date."""

    cells: CellSet
    mask: int


class StatePart:
    """A variable, or an entry of a split function.

    field    its cells.
    domains  the spare cells of the functions around it.  The part exists in a key in which these are 0.
    values   the value for ``key & field.mask``; ``codes`` is the inverse.
    entries  the parts for the arguments of a split function.
    """

    __slots__ = ("codes", "domains", "entries", "field", "values")
    field: Projection
    domains: Projection
    values: dict[int, Any]
    codes: dict[Any, int]
    entries: dict[Value, StatePart]


class StateCell(StatePart):
    """A part that is not split.  Its first value has the code 0.  Its name is the same in every run."""

    __slots__ = ("counter", "index", "name", "newest")

    def __init__(self, layout: StateLayout, name: str, domains: CellSet = 0) -> None:
        self.index, self.name = len(layout.cells), name
        self.field, self.domains = layout.projections[1 << self.index], layout.projections[domains]
        self.values, self.codes, self.entries = _Values(layout, self), _Codes(layout, self), {}
        self.newest = 0
        self.counter = 0
        """The bits of the field in which new codes are counted."""
        layout.cells.append(self)


class _Codes(dict[Any, int]):
    """The codes of a cell.  A new value gets one when it is looked up."""

    __slots__ = ("_cell", "_layout")

    def __init__(self, layout: StateLayout, cell: StateCell) -> None:
        self._layout, self._cell = layout, cell

    def __missing__(self, value: Value) -> int:
        archive = self._layout.archive
        if archive is not None and (code := archive.find_code(self._cell, value)) is not None:
            self[value] = code
            return code
        return self._layout.on_new(self._cell, value)


class _Values(dict[int, Any]):
    """The values of a cell.  One that has left the memory comes back when it is looked up."""

    __slots__ = ("_cell", "_layout")

    def __init__(self, layout: StateLayout, cell: StateCell) -> None:
        self._layout, self._cell = layout, cell

    def __missing__(self, code: int) -> Value:
        assert self._layout.archive is not None
        value = self[code] = self._layout.archive.find_value(self._cell, code)
        return value


class Archive(Protocol):
    """Holds values that were removed from the tables of their cells."""

    def find_code(self, cell: StateCell, value: Value) -> int | None: ...
    def find_value(self, cell: StateCell, code: int) -> Value: ...


class SplitFunction(StatePart):
    """A function with one part for each argument, and a spare cell for all values of another form."""

    __slots__ = ("_codes", "_fields", "_type", "spare")

    def __init__(
        self, layout: StateLayout, form: Any, spare: StateCell, entries: dict[Value, StatePart]
    ) -> None:
        self.spare, self.entries, self.domains, self._type = spare, entries, spare.domains, form
        self.field = layout.projection([spare, *entries.values()])
        self.values, self.codes = Memo(self._decode, _RECENT_FUNCTIONS), Memo(self._encode, _RECENT_FUNCTIONS)
        self._fields = [(argument, part.values, part.field) for argument, part in entries.items()]
        self._codes = [part.codes for part in entries.values()]
        spare.values[0] = None  # this code means that the entries hold the value

    def _decode(self, code: int) -> Any:
        if code & self.spare.field.mask:
            return self.spare.values[code]
        if self._type is tuple:
            return tuple([values[code & field.mask] for _, values, field in self._fields])
        found = Function()
        found.known_hash = None
        for argument, values, field in self._fields:
            found[argument] = values[code & field.mask]
        return found

    def _encode(self, value: Any) -> int:
        if type(value) is self._type and len(value) == len(self.entries):
            if self._type is tuple:
                return sum(map(getitem, self._codes, value))
            if value.keys() == self.entries.keys():
                return sum(map(getitem, self._codes, map(value.__getitem__, self.entries)))
        return self.spare.codes[value]


class StateLayout:
    """The cells of all variables.

    note  is called with each new value of a variable that is stored as a whole.
    """

    def __init__(self, note: Callable[[Value], None]) -> None:
        self._note, self._width = note, 0
        self._has_large_cell = False
        self._fields: list[tuple[dict[int, Any], Projection]] = []
        self._wanted: dict[tuple[int, ...], Projection] = {}
        self.cells: Final[list[StateCell]] = []
        self.variables: list[StatePart] = []
        """Empty until the first state is encoded."""
        self.projections: Final = Memo(self._project)
        self.on_new: Callable[[StateCell, Value], int] = self.add_new
        """Gives a new value its code.  Processes that share the layout must agree on the order."""
        self.archive: Archive | None = None
        self.stored = 0
        """The number of elements in all stored values, as a measure of the memory that they take."""
        self._journal: list[tuple[StateCell, Value]] | None = None

    def start_journal(self) -> list[tuple[StateCell, Value]]:
        """A list to which each new value is appended from now on, with its cell."""
        self._journal = []
        return self._journal

    def _project(self, cells: CellSet) -> Projection:
        return Projection(cells, sum(c.field.mask for c in self.cells if cells >> c.index & 1))

    def projection(self, parts: Iterable[StatePart]) -> Projection:
        """The cells of disjoint parts."""
        return self.projections[sum(part.field.cells for part in parts)]

    def of_variables(self, indices: Iterable[int]) -> Projection:
        """The cells of these variables.  Before the first state, the result is filled in later."""
        if self.variables:
            return self.projection(self.variables[i] for i in indices)
        return self._wanted.setdefault(tuple(indices), Projection(0, 0))

    def add(self, cell: StateCell, value: Any) -> int:
        """The code of a value; the next free one if the value is new.  It must not be in the archive."""
        return cell.codes[value] if value in cell.codes else self.add_new(cell, value)

    def add_new(self, cell: StateCell, value: Any) -> int:
        """Like ``add``, for a value that has no code.  Each lookup would hash a long sequence again."""
        code, counter = 0, cell.counter
        if cell.values:  # count up within the bits of the counter
            code = (cell.newest | ~counter) + 1 & counter or self._make_room(cell)
        if not cell.domains.cells:
            self._note(value)
        if type(value) in (frozenset, tuple, Function):
            self.stored += len(value)
        cell.newest = code
        cell.values[code] = value
        cell.codes[value] = code
        if self._journal is not None:
            self._journal.append((cell, value))
        return code

    def _make_room(self, cell: StateCell) -> int:
        """Give a full cell more bits.  Returns its next code."""
        if self._has_large_cell or cell.counter.bit_count() < _LARGE_CELL_BITS:
            code = self._widen(cell, 1)
            cell.counter |= code
            return code
        # A dictionary finds an integer by the low bits of its hash, but those of a key belong to small cells.
        # The hash is the key modulo 2^61 - 1.  So the first large cell counts on from a multiple of 61.
        self._has_large_cell = True
        self._width += -self._width % _HASH_BITS
        code = 1 << self._width
        cell.counter = self._widen(cell, _COUNTER_BITS)
        return code

    def _widen(self, cell: StateCell, count: int) -> int:
        """Add so many bits to the cell's field, and return them."""
        bits = (1 << count) - 1 << self._width
        self._width += count
        for projection in (*self.projections.values(), *self._wanted.values()):
            if projection.cells & cell.field.cells and projection is not cell.field:
                projection.mask |= bits
        cell.field.mask |= bits  # last, so that after Ctrl-C no code has a bit that some mask lacks
        return bits

    def key(self, state: tuple[Value, ...]) -> int:
        if not self.variables:
            variables = [self._split(value, str(i), 0, _MAX_CELLS) for i, value in enumerate(state)]
            for indices, projection in self._wanted.items():
                projection.cells = sum(variables[i].field.cells for i in indices)
            self._fields = [(part.values, part.field) for part in variables]
            self.variables = variables
        return sum([part.codes[value] for part, value in zip(self.variables, state, strict=True)])

    def state(self, key: int) -> tuple[Value, ...]:
        return tuple([values[key & field.mask] for values, field in self._fields])

    def states(self, keys: Sequence[int], read: Projection) -> Iterator[tuple[Value, ...]]:
        """The states of keys whose cells are 0 outside ``read``.  This needs no Python call for each."""
        columns = [
            map(values.__getitem__, map(field.mask.__and__, keys))
            if field.cells & read.cells
            else repeat(values[0], len(keys))
            for values, field in self._fields
        ]
        return zip(*columns, strict=True) if columns else repeat((), len(keys))

    def _split(self, value: Value, name: str, domains: CellSet, room: int) -> StatePart:
        cell = StateCell(self, name, domains)
        if (
            isinstance(value, tuple | Function)
            and 0 < len(value) <= room
            and domains.bit_count() < _MAX_DEPTH
        ):
            inner, room = domains | cell.field.cells, room // len(value)
            entries = {
                x: self._split(entry, f"{name}[{to_text(x)}]", inner, room)
                for x, entry in pairs(value).items()
            }
            return SplitFunction(self, type(value), cell, entries)
        self.add(cell, value)
        return cell
