"""Carry keys to a process that numbers its values differently.

A *parcel* has the sender's keys, and the values of all codes in them.  Both layouts must have begun with the
same state.  They then have the same cells, and the code 0 means the same in both.
"""

from collections.abc import Callable, Iterable
from typing import Any, Final, NamedTuple

from tlaverify.models.evaluate.values import Value
from tlaverify.models.modelcheck.value_log import ValueTable
from tlaverify.models.states.cells import StateLayout
from tlaverify.models.states.memo import Memo

type KeyChange = Callable[[Iterable[int]], list[int]]
type MapKeys = Callable[[Any, KeyChange], Any]
"""Rebuilds a message with each list of keys changed.  It tells the keys from the other numbers."""

_MAX_SHARED: Final = 100_000


class Parcel(NamedTuple):
    """``cells`` has a name, a mask, and for each code the position of its value in the table of ``parts``."""

    content: Any
    cells: list[tuple[str, int, dict[int, int]]]
    parts: list[tuple[int, Any]]


class Parcels:
    """Packs and unpacks the keys of one layout."""

    def __init__(self, layout: StateLayout) -> None:
        self._layout: Final = layout
        # Without this, each parcel would leave its own copies of the same messages in the memory.
        self._shared: Final = Memo[Value, Value](lambda value: value, _MAX_SHARED)

    def pack(self, content: Any, map_keys: MapKeys) -> Parcel:
        keys, table, parcel = _list_keys(content, map_keys), ValueTable(), Parcel(content, [], [])
        for cell in self._layout.cells:
            mask = cell.field.mask
            if mask and (codes := {*map(mask.__and__, keys)} - {0}):
                positions = {code: table.position(cell.values[code], parcel.parts) for code in codes}
                parcel.cells.append((cell.name, mask, positions))
        return parcel

    def unpack(self, parcel: Parcel, map_keys: MapKeys) -> Any:
        keys = _list_keys(parcel.content, map_keys)
        values = ValueTable.read(parcel.parts, self._shared.__getitem__)
        cells = {cell.name: cell for cell in self._layout.cells}
        columns: list[Iterable[int]] = [[0] * len(keys)]
        for name, mask, positions in parcel.cells:
            own_codes = {code: cells[name].codes[values[at]] for code, at in positions.items()} | {0: 0}
            columns.append(map(own_codes.__getitem__, map(mask.__and__, keys)))
        own_keys = dict(zip(keys, map(sum, zip(*columns, strict=True)), strict=True))
        return map_keys(parcel.content, lambda some: [*map(own_keys.__getitem__, some)])


def _list_keys(content: Any, map_keys: MapKeys) -> list[int]:
    found: set[int] = set()

    def note(keys: Iterable[int]) -> list[int]:
        found.update(keys)
        return []

    map_keys(content, note)
    return [*found]
