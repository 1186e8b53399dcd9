"""Let forked processes give the same codes to new values, so that they can exchange plain keys.

A layout's codes depend only on the order in which it meets values.  So a process appends each new value to a
shared log, and all processes add values in the order of that log.  A record counts only once the log's length
includes it, and the system releases the lock of a dead process.  So a death cannot damage the log.
"""

import marshal
import mmap
import os
import tempfile
from collections.abc import Callable
from itertools import chain
from typing import Any, Final

from tlaverify.models.evaluate.values import Boolean, Function, Model, Value, boolean, function
from tlaverify.models.states.cells import StateCell, StateLayout

_FORMS: Final = (int, str, Boolean, Model, frozenset, tuple, Function)
_SIZE_BYTES: Final = 8


class NotShared(Exception):
    """A value cannot be written to the log."""


class ValueTable:
    """Turns values into records for ``marshal``, and back.

    Values such as sets of messages have most elements in common.  So each part of a value is written once,
    and later records refer to it by its position in ``values``.
    """

    def __init__(self) -> None:
        self.values: Final[list[Any]] = []
        self._positions: dict[Any, int] = {}

    def load(self, parts: list[tuple[int, Any]]) -> None:
        for form, content in parts:
            self._remember(self._build(_FORMS[form], content))

    @classmethod
    def read(cls, parts: list[tuple[int, Any]], share: Callable[[Value], Value]) -> list[Value]:
        """The values of a complete table.  ``share`` may replace each by an equal one."""
        table = cls()
        for form, content in parts:
            table.values.append(share(table._build(_FORMS[form], content)))
        return table.values

    def position(self, value: Any, new_parts: list[tuple[int, Any]]) -> int:
        """The number of a value.  The records for its unknown parts are appended to ``new_parts``."""
        if (known := self._positions.get(value)) is not None:
            return known
        content, form = value, type(value)
        if form in (frozenset, tuple, Function):
            inner = chain(value, value.values()) if form is Function else value
            content = [self._positions.get(part) or self.position(part, new_parts) for part in inner]
        elif form in (Model, Boolean):
            content = value.name if form is Model else value.value
        new_parts.append((_FORMS.index(form), content))
        return self._remember(value)

    def _build(self, form: Any, content: Any) -> Any:
        if type(content) is not list:
            return boolean(content) if form is Boolean else form(content)
        inner, half = list(map(self.values.__getitem__, content)), len(content) // 2
        return function(zip(inner[:half], inner[half:], strict=True)) if form is Function else form(inner)

    def _remember(self, value: Any) -> int:
        self.values.append(value)
        return self._positions.setdefault(value, len(self.values) - 1)


class ValueLog:
    """Numbers the new values of a layout until ``close``.  Create it before forking.  Raises OSError."""

    def __init__(self, layout: StateLayout) -> None:
        self._layout = layout
        self._length = memoryview(mmap.mmap(-1, _SIZE_BYTES)).cast("Q")
        self._file, self._read = _open_unnamed_file(), 0
        self._table = ValueTable()
        layout.on_new = self._add

    def close(self) -> None:
        """Number values locally again.  Keys from other processes mean nothing after this."""
        self._layout.on_new = self._layout.add_new
        os.close(self._file)

    def catch_up(self) -> None:
        """Add the values that other processes have written.  This must precede each use of their keys."""
        if (size := self._length[0] - self._read) == 0:
            return
        try:
            data = memoryview(os.pread(self._file, size, self._read))
            self._read += size
            while size:
                end = _SIZE_BYTES + int.from_bytes(data[:_SIZE_BYTES])
                cell, position, new_parts = marshal.loads(data[_SIZE_BYTES:end])
                self._table.load(new_parts)
                self._layout.add(self._layout.cells[cell], self._table.values[position])
                data, size = data[end:], size - end
        except Exception as error:  # as in ``_add``
            raise NotShared from error

    def _add(self, cell: StateCell, value: Value) -> int:
        self.catch_up()  # most of the reading happens without the lock
        try:
            os.lockf(self._file, os.F_LOCK, 0)
            self.catch_up()
            if value not in cell.codes:
                self._append(cell, value)
            return self._layout.add(cell, value)
        except Exception as error:  # this process may be out of step now, so no caller may swallow the error
            raise NotShared from error
        finally:
            os.lockf(self._file, os.F_ULOCK, 0)

    def _append(self, cell: StateCell, value: Value) -> None:
        new_parts: list[tuple[int, Any]] = []
        record = marshal.dumps((cell.index, self._table.position(value, new_parts), new_parts))
        record = len(record).to_bytes(_SIZE_BYTES) + record
        if os.pwrite(self._file, record, self._read) != len(record):
            raise NotShared
        self._length[0] = self._read = self._read + len(record)


def _open_unnamed_file() -> int:
    if hasattr(os, "memfd_create"):  # the Python of conda-forge lacks it
        return os.memfd_create("values")
    with tempfile.TemporaryFile() as file:
        return os.dup(file.fileno())
