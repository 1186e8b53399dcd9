"""States that record which of their cells generated code reads (``compile/tracked.py``).

The code sees a state only through these classes, and they record each cell before they look at it.  So the
code has the same result in every state that agrees on the recorded cells.  A written cell counts as read.
"""

from collections.abc import Callable, Iterable
from typing import Any, Final

from tlaverify.models.evaluate.values import Function, Value, pairs
from tlaverify.models.states.cells import CellSet, StateLayout, StatePart
from tlaverify.models.states.compile.computed import apply, except_functions
from tlaverify.models.states.memo import Memo
from tlaverify.models.states.overrides.run import TlcRun

type CellPath = Any
"""The index of a variable, or a tuple of that index and arguments: ``(2, p, q)`` for ``f[p][q]``."""
type _Place = tuple[StatePart, tuple[Value, ...], CellSet]
"""The smallest part that holds a path, the remaining arguments, and the cells that determine the value."""
type _Same = Callable[[Value, Value], bool]

_MAX_PATHS: Final = 20_000


class CellChange(int):
    """A variable's next value, as the bits in which the next key differs.  No TLA+ value has this type."""

    __slots__ = ()


class Tracker:
    """What the tracked states of one layout share."""

    def __init__(self, layout: StateLayout, run: TlcRun) -> None:
        _, self._update = except_functions(run)
        self.layout: Final = layout
        self.usual_places: Final = Memo[CellPath, _Place](lambda path: self.place(path, 0), _MAX_PATHS)

    def update(self, function: Any, path: tuple[Value, ...], new: Callable[[Any], Any]) -> Any:
        change = (lambda old: self.update(old, path[1:], new)) if path[1:] else new
        return self._update(function, path[0], change)

    def place(self, path: CellPath, key: int) -> _Place:
        variable, *rest = (path,) if type(path) is int else path
        part = self.layout.variables[variable]
        while rest and (entry := part.entries.get(rest[0])) and not key & entry.domains.mask:
            part, rest = entry, rest[1:]
        return part, tuple(rest), part.domains.cells | part.field.cells


class TrackedState(dict[CellPath, Any]):
    """``state[path]`` is the value at the path.  ``reads`` has the cells of each access, in their order."""

    __slots__ = ("_key", "_tracker", "reads")

    def __init__(self, tracker: Tracker, key: int) -> None:
        self._tracker, self._key = tracker, key
        self.reads: list[CellSet] = []

    def __missing__(self, path: CellPath) -> Any:
        part, rest, cells = self._tracker.usual_places[path]
        if rest or self._key & part.domains.mask:
            value = self[path] = self.read(path, 0)
        else:  # the usual case of ``read``, without the cost of a call
            self.reads.append(cells)
            value = self[path] = part.values[self._key & part.field.mask]
        return value

    def read(self, path: CellPath, change: int) -> Any:
        """The value at a path after a change."""
        key = self._key ^ change if change else self._key
        part, rest, cells = self._tracker.usual_places[path]
        if key & part.domains.mask:
            part, rest, cells = self._tracker.place(path, key)
        self.reads.append(cells)
        value = part.values[key & part.field.mask]
        for argument in rest:
            value = apply(value, argument)
        return value

    def after(self, assigned: Any, path: CellPath) -> Any:
        """The value at a path into a primed variable, to which a value or a CellChange was assigned."""
        if type(assigned) is CellChange:
            return self.read(path, assigned)
        for argument in () if type(path) is int else path[1:]:
            assigned = apply(assigned, argument)
        return assigned

    def outline(self, path: CellPath) -> Any:
        """A value with the same domain as that at the path; if possible, without reading its entries."""
        part, rest, _ = self._tracker.usual_places[path]
        entry = next(iter(part.entries.values()), None)
        if rest or entry is None or self._key & entry.domains.mask:
            return self[path]
        self.reads.append(entry.domains.cells)
        return part.values[0]

    def edit(self, change: int, path: CellPath, new: Callable[[Any], Any]) -> CellChange:
        """Add ``!path = new(@)`` to a change."""
        key = self._key ^ change
        part, rest, cells = self._tracker.usual_places[path]
        if key & part.domains.mask:
            part, rest, cells = self._tracker.place(path, key)
        code = key & part.field.mask
        value = self._tracker.update(part.values[code], rest, new) if rest else new(part.values[code])
        self.reads.append(cells)
        return CellChange(change ^ code ^ part.codes[value])

    def override(self, variable: int, first: Any, merged: Callable[[Any, Any], Any]) -> Any:
        """``first @@ variable``; as a CellChange if the domain stays the same."""
        own = self.outline(variable)
        functions = isinstance(first, tuple | Function) and isinstance(own, tuple | Function)
        if not functions or not pairs(first).keys() <= pairs(own).keys():
            return merged(first, self[variable])
        change = KEPT
        for argument, value in pairs(first).items():
            change = self.edit(change, (variable, argument), _constantly(value))
        return change

    def equal(self, variable: int, left: Any, right: Any, same: _Same) -> bool:
        """Compare two next values of a variable, each a value or a CellChange."""
        if type(left) is not CellChange or type(right) is not CellChange:
            return same(self.after(left, variable), self.after(right, variable))
        part, difference, path = self._tracker.layout.variables[variable], left ^ right, [variable]
        if not difference & part.field.mask:
            return True
        # Different codes may belong to values that cannot be compared, so ``same`` gets one such pair.
        while found := _differing_entry(part, difference):
            argument, part = found
            path.append(argument)
        return same(self.read(tuple(path), left), self.read(tuple(path), right))

    def changes(self, steps: Iterable[tuple[Any, ...]], active: Iterable[int]) -> tuple[int, ...]:
        """The change of the key in each step of an action, which keeps all but the ``active`` variables."""
        found, written, variables = [], 0, self._tracker.layout.variables
        for step in steps:
            change = 0
            for variable in active:
                if (assigned := step[variable]) is KEPT:
                    continue
                if type(assigned) is CellChange:
                    change ^= assigned
                else:
                    part = variables[variable]
                    written |= part.field.cells
                    change ^= part.codes[assigned] ^ self._key & part.field.mask
            found.append(change)
        self.reads.append(written)
        return tuple(found)


class TrackedSuccessor(dict[CellPath, Any]):
    """The second state of a step.  It has a value or a CellChange for each variable."""

    __slots__ = ("_before", "assigned")

    def __init__(self, before: TrackedState, assigned: tuple[Any, ...]) -> None:
        self._before, self.assigned = before, assigned

    def __missing__(self, path: CellPath) -> Any:
        value = self[path] = self._before.after(self.assigned[path if type(path) is int else path[0]], path)
        return value

    def outline(self, path: CellPath) -> Any:
        return self[path]


KEPT: Final = CellChange(0)


def _constantly(value: Value) -> Callable[[Value], Value]:
    return lambda _: value


def _differing_entry(part: StatePart, difference: int) -> tuple[Any, StatePart] | None:
    """An entry in which two keys differ, if both have the function in its split form."""
    for argument, entry in part.entries.items():
        if difference & entry.field.mask and not difference & entry.domains.mask:
            return argument, entry
    return None
