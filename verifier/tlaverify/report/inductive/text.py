"""A table as text for a terminal or an editor."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Sequence
from typing import Final

from tlaverify.induction.table.table import (
    NOT_REACHED,
    Cell,
    CellStatus,
    ConjunctRow,
    InductionTable,
    LiveCells,
)
from tlaverify.report.inductive import words

_WORDS: Final = {CellStatus.PROVED: "ok", CellStatus.COUNTEREXAMPLE: "CTI", CellStatus.UNKNOWN: "?"}
_LEGEND: Final = "ok: proved   CTI: counterexample to induction   ?: unknown"
_NOT_REACHED: Final = "-"
_MARKS: Final = {CellStatus.PROVED: ".", CellStatus.COUNTEREXAMPLE: "X", CellStatus.UNKNOWN: "?", None: "-"}
_FALSE: Final = " (false)"
_MAX_DETAILS: Final = 3
"""The number of traces and open cells that are printed in full, unless all are wanted."""


def table_text(
    table: InductionTable, width: int, verbose: bool = False, quiet: bool = False
) -> Iterator[str]:
    """The details of the open cells, then the table, the conclusion and the next step.

    verbose  whether to print the details of all open cells.
    quiet    whether to leave out the rows whose cells are all proved.
    """
    yield from _details(table, width, verbose)
    rows = [r for r in table.rows if not quiet or r.is_false or any(_is_open(cell) for cell in r.cells)]
    for row in (row for row in rows if not row.defined):
        inline = "\n" not in row.formula and len(row.name) + len(row.formula) + 4 <= width
        body = f" {row.formula}" if inline else "\n" + textwrap.indent(row.formula, "  ")
        yield from f"{row.name} =={body}".split("\n")
    if not all(row.defined for row in rows):
        yield ""
    yield from (*textwrap.wrap(words.title(table), width), "")
    yield from grid_lines(table, rows, width) if rows else ()
    for name, formula in table.assumptions:
        label = f"assumed ({name})" if name else "assumed"
        yield from textwrap.wrap(f"{label}: {formula}", width, subsequent_indent="  ")
    yield from textwrap.wrap(words.summary(table), width)
    for note in words.notes(table):
        yield from textwrap.wrap(f"note: {note}", width, subsequent_indent="  ")


def next_step_lines(table: InductionTable, width: int) -> Iterator[str]:
    step = words.next_step(table)
    advice = f"{step.advice}:" if step.command else step.advice
    yield from textwrap.wrap(f"next: {advice}", width, subsequent_indent="  ")
    if step.command:
        yield f"  {step.command}"


def grid_lines(table: InductionTable, rows: Sequence[ConjunctRow], width: int) -> Iterator[str]:
    """The cells in columns. If the names of the actions do not fit, the columns are numbered."""
    shown = range(len(table.columns))
    labels = [row.name + _FALSE * row.is_false for row in rows]
    left = max(map(len, labels)) + 2
    heads = {i: table.columns[i].name for i in shown}
    numbered = left + sum(max(len(head), 3) + 2 for head in heads.values()) > width
    heads = {i: str(i) if numbered and i else head for i, head in heads.items()}
    sizes = {i: max(len(head), 3) + (1 if numbered else 2) for i, head in heads.items()}
    blocks: list[list[int]] = [[]]
    for i in shown:
        if blocks[-1] and left + sum(sizes[j] for j in (*blocks[-1], i)) > width:
            blocks.append([])
        blocks[-1].append(i)
    for block in blocks:
        yield " " * left + "".join(heads[i].rjust(sizes[i]) for i in block)
        for label, row in zip(labels, rows, strict=True):
            yield f"  {label}".ljust(left) + "".join(_word(row.cells[i]).rjust(sizes[i]) for i in block)
        if numbered:
            names = "  ".join(f"{i}={table.columns[i].name}" for i in block if i)
            yield from ("", *textwrap.wrap(names, width, initial_indent="  ", subsequent_indent="  "))
        yield ""
    if any(_is_open(cell) for row in rows for cell in row.cells):
        legend = f"{_LEGEND}   {_NOT_REACHED}: not reached" if table.interrupted else _LEGEND
        yield from (*textwrap.wrap(legend, width, initial_indent="  ", subsequent_indent="  "), "")


def live_lines(cells: LiveCells) -> Iterator[str]:
    """An unfinished table, with one character for each cell."""
    left = max(map(len, cells), default=0)
    for name, row in cells.items():
        yield f"  {name:{left}}  {''.join(_MARKS[status] for status in row)}"
    if cells:
        yield "  . proved   X counterexample   ? open   - not reached"


def _word(cell: Cell) -> str:
    return _NOT_REACHED if cell.reason == NOT_REACHED else _WORDS[cell.status]


def _is_open(cell: Cell) -> bool:
    return cell.status is not CellStatus.PROVED


def _details(table: InductionTable, width: int, verbose: bool) -> Iterator[str]:
    """Traces first, because a false conjunct makes its counterexamples to induction uninteresting."""
    false = {row.name for row in table.rows if row.violated is not None}
    violated = (*(row.violated for row in table.rows if row.violated), *table.in_model.violated)
    parts = [words.violation_details(answer, width) for answer in violated]
    for cell in (*table.select_cells(CellStatus.COUNTEREXAMPLE), *table.select_cells(CellStatus.UNKNOWN)):
        if (verbose or cell.conjunct not in false) and not (table.interrupted and cell.refutation is None):
            parts.append([*textwrap.wrap(words.cell_headline(cell), width), *words.cell_details(cell, width)])
    full = len(parts) if verbose else _MAX_DETAILS
    for part in parts[:full]:
        yield from (*part, "")
    if parts[full:]:
        yield from ("--verbose also explains these:", *(f"  {part[0]}" for part in parts[full:]), "")
