"""The record of a project's last run, for ``verify check --last-run``.  It never proves anything."""

from __future__ import annotations

import hashlib
import shlex
import sys
from collections.abc import Mapping
from datetime import UTC, datetime, timedelta
from pathlib import Path

from tlaverify.api.checking import CheckResult
from tlaverify.api.documents.project import transcribe_check
from tlaverify.check.session.caching import user_cache_folder
from tlaverify.check.session.exits import Exit
from tlaverify.check.session.files import write_atomically
from tlaverify.check.session.internal import version
from tlaverify.check.session.project import Project
from tlaverify.check.session.transcribe import digest_of
from tlaverify.check.session.transcript import Circumstances, Transcript
from tlaverify.frontends.cli.config import Settings
from tlaverify.frontends.cli.console import Console
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.language.syntax.source import read_source
from tlaverify.report.stored import parse_transcript, render_transcript


def transcript_of(result: CheckResult, settings: Settings, code: Exit) -> Transcript:
    return transcribe_check(result, circumstances(result.run.wall_s, settings, code), _texts(result.project))


def circumstances(seconds: float, settings: Settings, code: Exit) -> Circumstances:
    """The circumstances of this run, which took this many seconds and has the exit code ``code``."""
    began = datetime.now(UTC) - timedelta(seconds=seconds)
    return Circumstances(
        version=version(),
        command=shlex.join(["verify", *sys.argv[1:]]),
        began=began.isoformat(timespec="seconds"),
        seed=settings.seed,
        budget=settings.budget,
        solvers=settings.solver,
        exit=int(code),
    )


def _texts(project: Project) -> Mapping[str, str]:
    """The texts of the module files that were read, except those of the package library."""
    found: dict[str, str] = {}
    for module in project.modules:
        if module.program is not None:
            infos = (i for i in module.program.modules.values() if not i.library)
            found |= {i.source.path: i.source.text for i in infos}
            continue
        for path in module.record.files if module.record is not None else (str(module.path),):
            text = _text(Path(path)) if path not in found else None
            if text is not None:
                found[path] = text
    return found


def _text(path: Path) -> str | None:
    try:
        return read_source(path).text
    except DiagnosticError:
        return None


def _file(settings: Settings) -> Path | None:
    """The file for this project's record; None if there is no home folder."""
    try:
        folder = settings.cache_dir or user_cache_folder()
    except RuntimeError:
        return None
    key = hashlib.sha256(str(settings.base.resolve()).encode("utf-8", "surrogateescape")).hexdigest()
    return folder / "runs" / f"{key[:32]}.json"


def keep_record(transcript: Transcript, settings: Settings, console: Console) -> None:
    """Replace the record of the last run by this one.  If this fails, there is only a warning."""
    file = _file(settings)
    if file is None:
        return
    try:
        write_atomically(file, render_transcript(transcript).encode())
    except OSError as error:
        text = f"verify check --last-run cannot show this run: {error.strerror or error}"
        console.diagnostics([Diagnostic("last-run", text, severity="warning")])


def read_record(settings: Settings) -> Transcript | None:
    """The last run of this project; None if there is none.

    Raises DiagnosticError for a record that cannot be read.
    """
    file = _file(settings)
    if file is None or not file.exists():
        return None
    try:
        return parse_transcript(file.read_text(encoding="utf-8"))
    except (OSError, ValueError) as error:
        hint = "verify all writes another"
        raise DiagnosticError(
            [
                Diagnostic(
                    "last-run",
                    "the record of the last run cannot be read: it is damaged, or from another version",
                    notes=(f"{file}: {error}",),
                    hints=(hint,),
                )
            ]
        ) from None


def changed_since(transcript: Transcript) -> list[str]:
    """The module files whose text has changed since the run, or that no longer exist."""
    out = []
    for source in transcript.sources:
        text = _text(Path(source.path))
        if text is None or digest_of(text) != source.digest:
            out.append(source.path)
    return out
