"""Ledgers as JSON files.  Each entry has its own line, and the lines are sorted, so that diffs are readable.

``ledger.schema.json`` in this folder describes the current format (JSON Schema 2020-12) for modules.
The ledgers of TLC models are in the subfolder ``models``, and those of inductive invariants in ``inductive``.
"""

import json
import re
from collections import Counter
from collections.abc import Collection
from contextlib import suppress
from pathlib import Path
from typing import Any, Final

from msgspec import Struct
from msgspec.structs import asdict

from tlaverify.check.ledger.first_format import escape_values, read_claims
from tlaverify.check.ledger.model import FORMAT, STRENGTHS, InductiveLedger, Ledger, ModelLedger
from tlaverify.check.session.outcome.results import VERDICTS
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.structs import list_fields
from tlaverify.kernel.text_files import encode_text, read_text
from tlaverify.kernel.writing import write_atomically
from tlaverify.language.semantics.files import may_be_file, require_open
from tlaverify.solvers.schedule.hints import render_hints
from tlaverify.solvers.schedule.stored import list_omissible, structure

_RESTORE: Final = (
    "restore a committed version, for example with git checkout --ours after a merge, and run verify ledger "
    "update; only --accept-regressions replaces it without a comparison"
)

_SUBFOLDERS: Final = {Ledger: "", ModelLedger: "models", InductiveLedger: "inductive"}


class LedgerProblem(Exception):
    """A ledger is unusable.  ``hint`` says what to do; ``newer``: a later version of the program wrote it."""

    def __init__(self, message: str, hint: str = _RESTORE, newer: bool = False) -> None:
        super().__init__(message)
        self.hint: Final = hint
        self.newer: Final = newer


def ledger_file(folder: Path, module: str, path: str) -> Path:
    """The file for the ledger of the module in ``path``, which is relative to the folder.

    It is ``Queue.json``, unless that belongs to another module of this name: then ``b.Queue.tla.json``.
    """
    plain, qualified = folder / f"{module}.json", folder / _flat_name(path)
    if qualified.is_file():
        return qualified
    with suppress(LedgerProblem):
        owner = read_ledger(plain, Ledger).path
        if owner != path and may_be_file(folder / owner):
            return qualified
    return plain


def _flat_name(path: str) -> str:
    return ".".join(part for part in path.split("/") if part != "..") + ".json"


def model_ledger_file(folder: Path, ledger: ModelLedger | InductiveLedger) -> Path:
    """The file for the ledger of a model or of inductive checks, such as ``models/specs.Queue.cfg.json``."""
    return folder / _SUBFOLDERS[type(ledger)] / _flat_name(ledger.path)


def read_ledger[L: (Ledger, ModelLedger, InductiveLedger)](file: Path, kind: type[L]) -> L:
    """The ledger of a module, of a TLC model or of inductive invariants.  Raises LedgerProblem."""
    try:
        text = read_text(file)
    except PermissionError:
        raise  # the ledger is not damaged, so no update may replace it
    except OSError as error:
        raise LedgerProblem(f"cannot be read: {error}") from None
    return parse_ledger(text, kind)


def read_ledgers[L: (Ledger, ModelLedger, InductiveLedger)](
    folder: Path, kind: type[L]
) -> tuple[dict[Path, L], dict[Path, LedgerProblem]]:
    """The ledgers of one kind that belong to ``folder``, and the unusable ones; by their sorted files.

    Raises DiagnosticError if their folder is closed, and PermissionError if one of them is.
    """
    ledgers, damaged = {}, {}
    require_open(folder / _SUBFOLDERS[kind])
    for file in sorted((folder / _SUBFOLDERS[kind]).glob("*.json")):
        try:
            ledgers[file] = read_ledger(file, kind)
        except LedgerProblem as problem:
            damaged[file] = problem
    return ledgers, damaged


def definition_digests(folder: Path) -> dict[str, str]:
    """The digests of the definitions in the folder's ledgers, by ``Module!Name``; it may lack some."""
    ledgers: list[Ledger | ModelLedger] = []
    with suppress(PermissionError, DiagnosticError):
        ledgers += read_ledgers(folder, Ledger)[0].values()
        ledgers += read_ledgers(folder, ModelLedger)[0].values()
    return {d.definition: d.statement for ledger in ledgers for d in ledger.definitions}


def parse_ledger[L: (Ledger, ModelLedger, InductiveLedger)](text: str, kind: type[L]) -> L:
    """Parse a ledger.  Raises LedgerProblem for anything but a complete ledger of a known format."""
    try:
        data = json.loads(text)
    except ValueError as error:
        if re.search(r"^<{7}", text, re.MULTILINE):
            raise LedgerProblem("has the marks of a merge conflict") from None
        raise LedgerProblem(f"is not valid JSON: {error}") from None
    except RecursionError:
        raise LedgerProblem("is nested too deeply") from None
    if not isinstance(data, dict):
        raise LedgerProblem("is not a ledger: no JSON object")
    number = data.get("format")
    if isinstance(number, bool) or not isinstance(number, int) or number < 1:
        raise LedgerProblem("is not a ledger: it has no format number")
    if number > FORMAT:
        raise LedgerProblem(
            f"has format {number}; this version of verify reads formats up to {FORMAT}",
            "install the version that wrote it; or delete the file, and let verify ledger update write it",
            newer=True,
        )
    try:
        ledger = _read_first_format(data, kind) if number == 1 else structure(data, kind, sparse=True)
        _validate(ledger)
    except (ValueError, RecursionError) as error:
        raise LedgerProblem(f"does not fit format {number}: {error}") from None
    return ledger


def _read_first_format[L: (Ledger, ModelLedger, InductiveLedger)](data: dict[str, Any], kind: type[L]) -> L:
    if isinstance(claims := read_claims(data), kind):
        return claims
    return structure(escape_values(data), kind, sparse=True)


def _validate(ledger: Ledger | ModelLedger | InductiveLedger) -> None:
    """Raise ValueError for what the types allow, but the format does not."""
    for section in (part for part in asdict(ledger).values() if isinstance(part, tuple)):
        names = Counter(getattr(line, list_fields(line)[0]) for line in section)
        if twice := [name for name, count in names.items() if count > 1]:
            raise ValueError(f"{min(twice)} is listed twice")
    if isinstance(ledger, InductiveLedger) and (odd := {c.strength for c in ledger.checks} - {*STRENGTHS}):
        raise ValueError(f"there is no strength {min(odd)!r}")
    if isinstance(ledger, Ledger):
        if not ledger.module or not ledger.path:
            raise ValueError("no module, or no path")
        verdicts = {*(t.verdict for t in ledger.theorems), *(o.verdict for o in ledger.obligations)}
        if unknown := verdicts - {*VERDICTS, "conditional"}:
            raise ValueError(f"there is no verdict {min(unknown)!r}")


def render_ledger(ledger: Ledger | ModelLedger | InductiveLedger) -> str:
    """The ledger as text.  Equal ledgers have the same text."""
    fields = {"format": ledger.format, **asdict(ledger)}
    return "{\n" + ",\n".join(f'"{name}": {_json(value, "")}' for name, value in fields.items()) + "\n}\n"


def _json(value: object, indent: str) -> str:
    """Each record gets a line of its own, so that a diff shows what has changed."""
    if isinstance(value, Struct):
        omissible = list_omissible(type(value))
        fields = ((name, part) for name, part in asdict(value).items() if part or name not in omissible)
        return "{" + ", ".join(f'"{name}": {_json(part, indent)}' for name, part in fields) + "}"
    if isinstance(value, tuple) and any(isinstance(part, Struct) for part in value):
        inner = f"{indent}  "
        return "[\n" + ",\n".join(inner + _json(part, inner) for part in value) + f"\n{indent}]"
    return json.dumps(value, ensure_ascii=False)


def write_ledger(file: Path, ledger: Ledger | ModelLedger | InductiveLedger) -> bool:
    """Write the ledger atomically.  Returns whether the file changed.  Raises OSError."""
    return _write(file, encode_text(render_ledger(ledger)))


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
    file.parent.mkdir(parents=True, exist_ok=True)
    write_atomically(file, data)
    return True
