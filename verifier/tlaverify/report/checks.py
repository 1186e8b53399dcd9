"""Render the checks of TLC models in machine-readable and CI formats."""

import json
from collections.abc import Iterator, Sequence

from tlaverify.check.session.outcome.transcript import CheckTable
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.report.diagnostics import render_diagnostic
from tlaverify.report.markdown_text import fenced_block, plain_text
from tlaverify.report.serialise import serialise


def all_diagnostics(tables: Sequence[CheckTable]) -> list[Diagnostic]:
    """The errors and warnings, an error for each violation, and a warning for each open check."""
    out: list[Diagnostic] = []
    for table in tables:
        out += table.diagnostics
        out += [
            Diagnostic(
                "refuted" if row.effect == "violated" else "unproved",
                f"{row.name}: {row.summary}",
                (Annotation(row.place),),
                "error" if row.effect == "violated" else "warning",
                notes=tuple(filter(None, (table.title, row.trace))),
            )
            for row in table.rows
            if row.effect in ("violated", "open")
        ]
    return list(dict.fromkeys(out))


def checks_json_lines(tables: Sequence[CheckTable], code: int) -> Iterator[str]:
    """An object for each diagnostic and each check, then one with the exit code."""
    for table in tables:
        for diagnostic in table.diagnostics:
            yield json.dumps({"event": "diagnostic", **serialise(diagnostic)})
        yield from (
            json.dumps({"event": "check", "model": table.title, "effect": row.effect, **serialise(row)})
            for row in table.rows
        )
    yield json.dumps({"event": "summary", "exit": code})


def checks_markdown(tables: Sequence[CheckTable]) -> Iterator[str]:
    """A table for each model, followed by its diagnostics and traces."""
    for table in tables:
        yield from (f"### {plain_text(table.title)}", "")
        if table.rows:
            yield from ("| check | answer |", "|---|---|")
            yield from (f"| {plain_text(row.name)} | {plain_text(row.summary)} |" for row in table.rows)
        blocks = [*map(render_diagnostic, table.diagnostics), *(row.trace for row in table.rows if row.trace)]
        for block in blocks:
            yield from ("", fenced_block(block))
        yield ""
