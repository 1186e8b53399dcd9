"""Render the checks of ``verify infer`` in machine-readable and CI formats."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Literal
from xml.etree import ElementTree as ET

from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.sequent import Place
from tlaverify.report.diagnostics import render_diagnostic
from tlaverify.report.junit import xml_text
from tlaverify.report.serialise import serialise


@dataclass(frozen=True, slots=True)
class CheckRow:
    """A row of the table of checks.

    status   as in JSON; ``summary`` is the text of the row.
    effect   its effect on the exit code; "holds" and "skipped" have none.
    trace    the violating behaviour as text; empty if there is none.
    """

    name: str
    status: str
    summary: str
    effect: Literal["holds", "violated", "open", "skipped"]
    place: Place
    trace: str = ""


@dataclass(frozen=True, slots=True)
class CheckTable:
    """The checks of one model, and the errors and warnings about it."""

    title: str
    rows: tuple[CheckRow, ...] = ()
    diagnostics: tuple[Diagnostic, ...] = ()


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
            json.dumps({"event": "check", "model": table.title, **serialise(row)}) for row in table.rows
        )
    yield json.dumps({"event": "summary", "exit": code})


def checks_markdown(tables: Sequence[CheckTable]) -> Iterator[str]:
    """A table for each model, followed by its diagnostics and traces."""
    for table in tables:
        yield from (f"### {table.title}", "")
        if table.rows:
            yield from ("| check | answer |", "|---|---|")
            yield from (f"| {_cell(row.name)} | {_cell(row.summary)} |" for row in table.rows)
        blocks = [*map(render_diagnostic, table.diagnostics), *(row.trace for row in table.rows if row.trace)]
        for block in blocks:
            yield from ("", "````text", block, "````")
        yield ""


def _cell(text: str) -> str:
    return "".join(f"\\{c}" if c in "\\|*_<>[]`" else c for c in text)


def checks_junit(tables: Sequence[CheckTable]) -> str:
    """A test suite for each model.  A violation is a failure, and an open check is skipped."""
    root = ET.Element("testsuites", name="verify infer")
    for table in tables:
        title = xml_text(table.title)
        suite = ET.SubElement(root, "testsuite", name=title)
        for error in (d for d in table.diagnostics if d.severity == "error"):
            case = ET.SubElement(suite, "testcase", classname=title, name=xml_text(error.message))
            ET.SubElement(case, "error", type=error.code).text = xml_text(render_diagnostic(error))
        for row in table.rows:
            case = ET.SubElement(suite, "testcase", classname=title, name=xml_text(row.name))
            if row.effect == "violated":
                ET.SubElement(case, "failure", message=xml_text(row.summary)).text = xml_text(row.trace)
            elif row.effect != "holds":
                ET.SubElement(case, "skipped", message=xml_text(row.summary))
        suite.set("tests", str(len(suite)))
        for name, tag in (("failures", "failure"), ("errors", "error"), ("skipped", "skipped")):
            suite.set(name, str(len(suite.findall(f"testcase/{tag}"))))
    ET.indent(root)
    return '<?xml version="1.0" encoding="utf-8"?>\n' + ET.tostring(root, encoding="unicode")
