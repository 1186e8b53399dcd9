"""The table of checks with which a page begins."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from tlaverify.check.session.outcome.transcript import ActionRow, CheckRow, CheckTable
from tlaverify.report.html.frame import badge
from tlaverify.report.html.markup import Html, data_table, join, tag

_BADGES: Final = {
    "holds": ("proved", "passed"),
    "violated": ("refuted", "violated"),
    "open": ("unknown", "open"),
    "skipped": ("omitted", "skipped"),
}
"""For each effect, the verdict whose colour it has, and its word."""


def checks_section(tables: Sequence[CheckTable]) -> Html | None:
    """A table for each model; None without models."""
    return tag("section", *map(_table, tables), id="checks") if tables else None


def _table(table: CheckTable) -> Html:
    parts = [tag("h2", table.title), data_table(("check", "result", "details"), map(_row, table.rows))]
    if table.coverage:
        counts = data_table(("action", "line", "taken", "new states"), map(_action_row, table.coverage))
        parts.append(tag("details", tag("summary", "coverage"), counts))
    return join(parts)


def _action_row(row: ActionRow) -> Html:
    numbers = (tag("td", str(number)) for number in (row.line, row.taken, row.new_states))
    return tag("tr", tag("th", row.action, scope="row"), *numbers)


def _row(row: CheckRow) -> Html:
    trace = tag("details", tag("summary", "trace"), tag("pre", row.trace)) if row.trace else None
    cells = tag("td", badge(*_BADGES[row.effect])), tag("td", row.summary, trace)
    return tag("tr", tag("th", row.name, scope="row"), *cells)
