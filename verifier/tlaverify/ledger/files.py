"""Ledgers as JSON files.  Each entry has its own line, and the lines are sorted, so that diffs are readable.

``ledger.schema.json`` in this folder describes format 1 (JSON Schema 2020-12).
"""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping
from dataclasses import fields
from pathlib import Path
from typing import Any, Final, TypeVar

from tlaverify.ledger.model import (
    FORMAT,
    AssumptionRecord,
    DefinitionRecord,
    Ledger,
    ObligationLine,
    TheoremLine,
)
from tlaverify.report.files import write_atomically
from tlaverify.schedule.hints import render_hints
from tlaverify.session.results import VERDICTS

REWRITE: Final = "verify ledger update writes it anew: look at the diff before you commit it"

_Line = TypeVar("_Line", AssumptionRecord, DefinitionRecord, TheoremLine, ObligationLine)


class LedgerProblem(Exception):
    """A ledger is unusable.  ``hint`` says what to do; ``newer``: a later version of the program wrote it."""

    def __init__(self, message: str, hint: str = REWRITE, newer: bool = False) -> None:
        super().__init__(message)
        self.hint: Final = hint
        self.newer: Final = newer


def ledger_files(folder: Path) -> list[Path]:
    """The ledgers in ``folder``, sorted by name."""
    return sorted(folder.glob("*.json"))


def read_ledger(file: Path) -> Ledger:
    """The ledger in ``file``.  Raises LedgerProblem."""
    try:
        text = file.read_text(encoding="utf-8")
    except (OSError, UnicodeDecodeError) as error:
        raise LedgerProblem(f"cannot be read: {error}") from None
    return parse_ledger(text)


def parse_ledger(text: str) -> Ledger:
    """Parse a ledger.  Raises LedgerProblem for anything but a complete ledger of this format."""
    try:
        data = json.loads(text)
    except ValueError as error:
        raise LedgerProblem(f"is not JSON, or only a part of it: {error}") from None
    except RecursionError:
        raise LedgerProblem("is nested too deeply") from None
    if not isinstance(data, dict):
        raise LedgerProblem("is not a ledger: no JSON object")
    number = data.get("format")
    if isinstance(number, bool) or not isinstance(number, int):
        raise LedgerProblem("is not a ledger: it has no format number")
    if number > FORMAT:
        raise LedgerProblem(
            f"has format {number}; this version of verify reads format {FORMAT}",
            "install the version that wrote it; or delete the file, and let verify ledger update write it",
            newer=True,
        )
    if number < FORMAT:
        raise LedgerProblem(f"has format {number}, which is older than this version's {FORMAT}")
    try:
        return _ledger(data)
    except (KeyError, TypeError, ValueError) as error:
        raise LedgerProblem(f"does not fit format {FORMAT}: {error}") from None


def _ledger(data: Mapping[str, Any]) -> Ledger:
    keys = {"format", *(f.name for f in fields(Ledger))}
    if set(data) != keys:
        raise ValueError(f"wrong or missing keys {sorted(set(data) ^ keys)}")
    ledger = Ledger(
        _text(data["module"]),
        _text(data["path"]),
        _lines(AssumptionRecord, data["assumptions"]),
        _lines(DefinitionRecord, data["definitions"]),
        _lines(TheoremLine, data["theorems"]),
        _lines(ObligationLine, data["obligations"]),
    )
    if not ledger.module or not ledger.path:
        raise ValueError("no module, or no path")
    verdicts = {*(t.verdict for t in ledger.theorems), *(o.verdict for o in ledger.obligations)}
    unknown = sorted(verdicts - {*VERDICTS, "conditional"})
    if unknown:
        raise ValueError(f"there is no verdict {unknown[0]!r}")
    return ledger


def _lines(kind: type[_Line], value: object) -> tuple[_Line, ...]:
    if not isinstance(value, list):
        raise TypeError(f"a list is needed, not {type(value).__name__}")
    names = [f.name for f in fields(kind)]
    optional = {f.name for f in fields(kind) if f.default == ""}
    out: list[_Line] = []
    for item in value:
        if not isinstance(item, dict) or set(item) | optional != set(names):
            raise ValueError(f"a line of {', '.join(names)} is needed, not {str(item)[:80]}")
        out.append(kind(*(_texts(item[n]) if n == "rests_on" else _text(item.get(n, "")) for n in names)))  # type: ignore[arg-type]
    first = [getattr(line, names[0]) for line in out]
    twice = sorted({name for name in first if first.count(name) > 1}) if len(set(first)) < len(first) else []
    if twice:
        raise ValueError(f"{twice[0]} is listed twice")
    return tuple(out)


def _text(value: object) -> str:
    if not isinstance(value, str):
        raise TypeError(f"a text is needed, not {value!r}")
    return value


def _texts(value: object) -> tuple[str, ...]:
    if not isinstance(value, list):
        raise TypeError(f"a list is needed, not {value!r}")
    return tuple(_text(v) for v in value)


def render_ledger(ledger: Ledger) -> str:
    """The ledger as text.  Equal ledgers have the same text."""
    head = [f'"format": {FORMAT}', f'"module": {_json(ledger.module)}', f'"path": {_json(ledger.path)}']
    sections = []
    for name in ("assumptions", "definitions", "theorems", "obligations"):
        lines = [
            "  {" + ", ".join(
                f"{_json(f.name)}: {_json(getattr(line, f.name))}"
                for f in fields(line) if f.default != "" or getattr(line, f.name)
            ) + "}"
            for line in getattr(ledger, name)
        ]
        sections.append(f'"{name}": [\n' + ",\n".join(lines) + "\n]" if lines else f'"{name}": []')
    return "{\n" + ",\n".join([*head, *sections]) + "\n}\n"


def _json(value: object) -> str:
    return json.dumps(value, ensure_ascii=False)


def write_ledger(file: Path, ledger: Ledger) -> bool:
    """Write the ledger atomically.  Returns whether the file changed.  Raises OSError."""
    return _write(file, render_ledger(ledger).encode())


def write_hints(file: Path, lines: Collection[str]) -> None:
    """Write what the proofs of a module need, or remove the file if nothing is known.  Raises OSError."""
    if lines:
        _write(file, render_hints(lines).encode())
    else:
        file.unlink(missing_ok=True)


def _write(file: Path, data: bytes) -> bool:
    """Write ``data`` atomically.  Returns whether the file changed."""
    if file.is_file() and file.read_bytes() == data:
        return False
    write_atomically(file, data)
    return True
