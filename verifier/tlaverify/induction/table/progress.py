"""Tell the caller of ``check_candidate`` how far the table is."""

import time
from typing import Final, override

from tlaverify.induction.graph.cells import CellKey
from tlaverify.induction.table.filling import CandidateCells, FillingListener
from tlaverify.induction.table.options import InductiveOptions
from tlaverify.induction.table.table import LiveCells
from tlaverify.induction.table.view import CellView

_PAUSE: Final = 30
"""The progress display takes at most one part in so many of the time."""


class TableProgress(FillingListener):
    """Calls the functions in the options.

    asked     the number of questions to solvers.
    is_quiet  whether counterexamples go unreported, because the table may not be the one that is shown.
    """

    def __init__(self, options: InductiveOptions) -> None:
        self._options: Final = options
        self._view: CellView | None = None
        self._line = ""
        self._next_look = 0.0
        self.asked = 0
        self.is_quiet = False

    @property
    def view(self) -> CellView:
        assert self._view is not None
        return self._view

    @override
    def on_rows(self, cells: CandidateCells) -> None:
        self._view = CellView(cells, self._options)
        self._options.on_columns([column.name for column in self._view.columns])

    @override
    def on_refuted(self, key: CellKey) -> None:
        if not self.is_quiet:
            self._options.on_counterexample(self.view.build_cell(key))

    @override
    def on_search(self) -> None:
        self.asked += 1
        self.on_answer()

    @override
    def on_answer(self) -> None:
        """Each look visits all cells, so a large table gets few."""
        if self._view is not None and (began := time.monotonic()) >= self._next_look:
            rows: LiveCells = {}
            for key in self._view.keys:
                rows.setdefault(key.conjunct, []).append(self._view.find_status(key))
            self._options.on_cells(rows)
            cells = self._view.cells
            total = len(cells.table.keys)
            left = sum(not cells.fixed.suffices(key) for key in cells.table.list_open())
            self._line = f"cells decided: {total - left} of {total}"
            self._next_look = began + _PAUSE * (time.monotonic() - began)
        self._options.status(self._line)
