"""Answer an unchanged model from the cache, without parsing it."""

import hashlib
import json
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from msgspec import Struct

from tlaverify.check.session.outcome.transcript import CheckTable
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.language.semantics.files import DISK, project_folder
from tlaverify.models.states.tlc.find import is_guessed, module_for, module_of
from tlaverify.models.states.tlc.project import include_folders, is_edited_translation, record_of
from tlaverify.models.states.tlc.record import ModelRecord, environment_digest
from tlaverify.solvers.schedule.identity import program_identity
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache
from tlaverify.solvers.schedule.stored import structure, to_json


class ModelReport(Struct, frozen=True):
    """All that ``verify check`` says about one model.

    lines    the title and the rows of the table, and hints.
    remarks  the diagnostics to print before them; ``failures`` are for the reports.
    files    the configuration and the user's modules; ``guessed`` is the main one, if that is a guess.
    """

    table: CheckTable
    lines: tuple[str, ...]
    remarks: tuple[Diagnostic, ...]
    failures: tuple[Diagnostic, ...]
    exit: int
    files: tuple[str, ...] = ()
    guessed: str = ""


class _Entry(Struct, frozen=True):
    """A report with what it rests on.  ``environment`` is empty if the model has not read it."""

    report: ModelReport
    files: dict[str, str]
    edited: tuple[str, ...]
    environment: str


class CachedModel:
    """The place of one model in the cache.  Create it before the model is read.

    given     what the command line says of the model.
    question  everything else that the report depends on, such as the limits and the proved theorems.
    """

    def __init__(self, cache: SqliteCache, given: ModelRecord, question: Sequence[object]) -> None:
        self._cache, self._key = cache, ""
        config = given.config
        assert config is not None
        with suppress(DiagnosticError, OSError):  # reading the model will report it
            named = given.module or module_for(config)
            module = given.module or module_of(config, named)
            records = given, record_of(config), named, module, is_guessed(config), include_folders(module)
            places = Path.cwd(), project_folder(module), DISK.state(config), DISK.state(named)
            if program := program_identity():
                self._key = f"model {digest_values(program, records, places, question)}"

    def find(self) -> ModelReport | None:
        """The stored report, if no module, data file or variable that it has read has changed."""
        with suppress(ValueError, TypeError, DiagnosticError):
            entry = structure(json.loads(self._cache.get_document(self._key) or ""), _Entry)
            if (
                all(DISK.state(Path(path)) == state for path, state in entry.files.items())
                and entry.environment in ("", environment_digest())
                and entry.edited == _edited(entry.report)
            ):
                return entry.report
        return None

    def keep(self, report: ModelReport, files: Mapping[Path, str], reads_environment: bool) -> None:
        """``files`` has the state of each file when it was looked for, also of those that were missing."""
        states = {str(path): state for path, state in files.items()}
        entry = _Entry(report, states, _edited(report), environment_digest() if reads_environment else "")
        if self._key:
            self._cache.put_document(self._key, to_json(entry))


def _edited(report: ModelReport) -> tuple[str, ...]:
    return tuple(file for file in report.files if is_edited_translation(Path(file)))


def digest_values(*values: object) -> str:
    return hashlib.sha256(ascii(values).encode()).hexdigest()
