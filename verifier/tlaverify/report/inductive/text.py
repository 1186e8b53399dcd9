"""A table as text for a terminal or an editor."""

import textwrap
from collections.abc import Collection, Iterator, Sequence
from itertools import cycle, islice
from pathlib import Path
from string import ascii_letters
from typing import Final

from tlaverify.explain.layout import enumerated
from tlaverify.induction.table.table import (
    NOT_REACHED,
    NOT_TRIED,
    Cell,
    CellStatus,
    ConjunctRow,
    InductionTable,
    LiveCells,
)
from tlaverify.kernel.words import plural
from tlaverify.report.answers.violations import violation_lines
from tlaverify.report.inductive import words

_WORDS: Final = {
    CellStatus.PROVED: "ok",
    CellStatus.HOLDS: "holds",
    CellStatus.BOUNDED: "bound",
    CellStatus.COUNTEREXAMPLE: "CTI",
    CellStatus.UNKNOWN: "",
}
_LEGEND: Final = {_WORDS[status] or "?": meaning for status, meaning in words.MEANINGS.items()}
_SKIPPED: Final = "-"
_MARKS: Final = {
    CellStatus.PROVED: ".",
    CellStatus.HOLDS: "h",
    CellStatus.BOUNDED: "b",
    CellStatus.COUNTEREXAMPLE: "X",
    CellStatus.UNKNOWN: "?",
    None: "-",
}
_FALSE: Final = " (false)"
_LIVE_WIDTH: Final = 78
_MAX_LEMMAS: Final = 12
MAX_DETAILS: Final = 3
"""The number of traces and open cells that are printed in full, unless all are wanted."""


def table_text(
    table: InductionTable,
    width: int,
    verbose: bool = False,
    quiet: bool = False,
    printed: Collection[str] = (),
) -> Iterator[str]:
    """The details of the open cells, then the table, the conclusion and the next step.

    verbose  whether to print the details of all open cells.
    quiet    whether to leave out the rows whose cells are all proved.
    printed  the names of the cells whose details the user has seen already.
    """
    yield from _details(table, width, verbose, printed)
    rows = [r for r in table.rows if not quiet or r.is_false or any(_is_open(cell) for cell in r.cells)]
    for row in (row for row in rows if not row.defined):
        inline = "\n" not in row.formula and len(row.name) + len(row.formula) + 4 <= width
        body = f" {row.formula}" if inline else "\n" + textwrap.indent(row.formula, "  ")
        yield from f"{row.name} =={body}".split("\n")
    if not all(row.defined for row in rows):
        yield ""
    yield from (*textwrap.wrap(words.title(table), width), "")
    yield from grid_lines(table, rows, width) if rows else ()
    for name, formula in table.scope.assumptions:
        label = f"assumed ({name})" if name else "assumed"
        yield from textwrap.wrap(f"{label}: {formula}", width, subsequent_indent="  ")
    yield from textwrap.wrap(words.summary(table), width)
    yield from textwrap.wrap(words.describe_round(table), width, subsequent_indent="  ")
    for note in words.notes(table):
        yield from textwrap.wrap(f"note: {note}", width, subsequent_indent="  ")


def written_lines(table: InductionTable, file: Path, width: int) -> Iterator[str]:
    yield f"written to {file}"
    candidate = table.candidate
    if candidate.properties and not set(candidate.invariants) <= set(candidate.properties):
        note = (
            f"note: verify ledger check will insist on {enumerated(candidate.properties)}. The other "
            "conjuncts count as lemmas, which a repair may change; name one with --invariant to keep it, too"
        )
        yield from textwrap.wrap(note, width, subsequent_indent="  ")
    if lemmas := [cell.lemma for cell in table.cells if cell.lemma]:
        listed = ", ".join(lemmas[:_MAX_LEMMAS]) + (", ..." if lemmas[_MAX_LEMMAS:] else "")
        yield from textwrap.wrap(
            f"it has {plural(len(lemmas), 'lemma')} without a proof: {listed}", width, subsequent_indent="  "
        )
        yield from next_step_lines(table, width, str(file))


def next_step_lines(table: InductionTable, width: int, written: str | None = None) -> Iterator[str]:
    step = words.next_step(table) if written is None else words.step_after_writing(table, written)
    advice = f"{step.text}:" if step.command else step.text
    yield from textwrap.wrap(f"next: {advice}", width, subsequent_indent="  ")
    if step.command:
        yield f"  {step.command}"


def grid_lines(table: InductionTable, rows: Sequence[ConjunctRow], width: int) -> Iterator[str]:
    """The cells in columns. If the names of the actions do not fit, the columns are numbered."""
    shown = range(len(table.columns))
    labels = [row.name + _FALSE * row.is_false for row in rows]
    left = max(map(len, labels)) + 2
    heads = {i: table.columns[i].name for i in shown}
    marks = [[_word(cell, table) for cell in row.cells] for row in rows]
    least = [max(3, *(len(row[i]) for row in marks)) for i in shown]
    numbered = left + sum(max(len(head), least[i]) + 2 for i, head in heads.items()) > width
    heads = {i: str(i) if numbered and i else head for i, head in heads.items()}
    sizes = {i: max(len(head), least[i]) + (1 if numbered else 2) for i, head in heads.items()}
    blocks: list[list[int]] = [[]]
    for i in shown:
        if blocks[-1] and left + sum(sizes[j] for j in (*blocks[-1], i)) > width:
            blocks.append([])
        blocks[-1].append(i)
    for block in blocks:
        yield " " * left + "".join(heads[i].rjust(sizes[i]) for i in block)
        for label, row in zip(labels, marks, strict=True):
            yield f"  {label}".ljust(left) + "".join(row[i].rjust(sizes[i]) for i in block)
        if numbered:
            names = "  ".join(f"{i}={table.columns[i].name}" for i in block if i)
            yield from ("", *textwrap.wrap(names, width, initial_indent="  ", subsequent_indent="  "))
        yield ""
    used = " ".join(word for row in marks for word in row)
    meanings = {**_LEGEND, _SKIPPED: NOT_REACHED if table.interrupted else NOT_TRIED}
    if any(cell.status is not CellStatus.PROVED for row in rows for cell in row.cells):
        legend = "   ".join(f"{word}: {meaning}" for word, meaning in meanings.items() if word in used)
        yield from (*textwrap.wrap(legend, width, initial_indent="  ", subsequent_indent="  "), "")


def live_lines(cells: LiveCells, columns: Sequence[str]) -> Iterator[str]:
    """An unfinished table, with one character for each cell.  Letters stand for the columns."""
    left, letters = max(map(len, cells), default=0), "".join(islice(cycle(ascii_letters), len(columns)))
    if cells:
        legend = "  ".join(f"{letter}={name}" for letter, name in zip(letters, columns, strict=True))
        yield from textwrap.wrap(legend, _LIVE_WIDTH, initial_indent="  ", subsequent_indent="  ")
        yield f"  {'':{left}}  {letters}"
    for name, row in cells.items():
        yield f"  {name:{left}}  {''.join(_MARKS[status] for status in row)}"
    if cells:
        yield "  . proved   h holds   b bounded   X counterexample   ? open   - not reached"


def _word(cell: Cell, table: InductionTable) -> str:
    """A question mark says that a proof has failed."""
    if cell.was_skipped:
        return _WORDS[cell.status] or _SKIPPED
    has_failed = cell.status is CellStatus.UNKNOWN or (cell.is_open and not table.scope.only_model)
    return _WORDS[cell.status] + "?" * has_failed


def _is_open(cell: Cell) -> bool:
    return cell.is_open or cell.refutation is not None


def cell_lines(cell: Cell, width: int, verbose: bool, constants: str = "") -> list[str]:
    return [
        *textwrap.wrap(words.cell_headline(cell), width),
        *words.cell_details(cell, width, constants, verbose),
    ]


def _details(table: InductionTable, width: int, verbose: bool, printed: Collection[str]) -> Iterator[str]:
    """Traces first, because a false conjunct makes its counterexamples to induction uninteresting."""
    false = {row.name for row in table.rows if row.violated is not None}
    violated = (*(row.violated for row in table.rows if row.violated), *table.in_model.violated)
    parts = [list(violation_lines(answer, width)) for answer in violated]
    full = min(len(parts), MAX_DETAILS)
    for cell in words.list_findings(table):
        is_wanted = (verbose or cell.conjunct not in false) and not (table.interrupted and cell.is_open)
        if is_wanted and cell.name not in printed:
            parts.append(cell_lines(cell, width, verbose, words.describe_constants(table)))
    full = len(parts) if verbose else max(full, MAX_DETAILS - len(printed))
    for part in parts[:full]:
        yield from (*part, "")
    if parts[full:]:
        yield from ("--verbose also explains these:", *(f"  {part[0]}" for part in parts[full:]), "")
