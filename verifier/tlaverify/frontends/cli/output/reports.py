"""Write report files in the format that their names determine.

They are made from the transcript of a command's run, with its command line and the texts of its modules.
"""

import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path

from tlaverify.api.settings import Settings
from tlaverify.check.session.exits import Exit
from tlaverify.check.session.internal import version
from tlaverify.check.session.outcome.results import Run
from tlaverify.check.session.outcome.transcribe import transcribe
from tlaverify.check.session.outcome.transcript import Circumstances, Transcript
from tlaverify.check.session.selection.project import Project, open_project
from tlaverify.check.session.usage import UsageProblem, writing
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.escapes import join_words
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.writing import write_atomically
from tlaverify.language.syntax.source import read_source
lazy from tlaverify.api.checking import CheckResult
lazy from tlaverify.report.formats import document

ENDINGS = {
    ".html": "html",
    ".xml": "junit",
    ".sarif": "sarif",
    ".json": "json",
    ".jsonl": "jsonl",
    ".md": "markdown",
}
"""The format for each file extension."""


PICTURE = {".svg": "svg"}
"""The same for a behaviour."""


def formats_of(files: Sequence[Path], endings: Mapping[str, str] = ENDINGS) -> list[tuple[str, Path]]:
    """Each file with its format.  Raises UsageProblem for an unknown extension."""
    for file in files:
        if file.suffix.lower() not in endings:
            raise UsageProblem(
                f"--report {file}: unknown report format",
                f"use one of the extensions {', '.join(endings)}; .xml means JUnit",
            )
    return [(endings[file.suffix.lower()], file) for file in files]


def sequents_of(project: Project, settings: Settings) -> Mapping[str, Obligation]:
    """The obligations by id; modules with cached results are read for this."""
    cached = [str(m.path) for m in project.modules if m.record is not None or m.unchanged]
    read = open_project(cached, settings.folders).obligations if cached else []
    return {o.id: o for o in (*project.cited_obligations, *project.obligations, *read)}


def write_text(file: Path, text: str) -> None:
    """Write the text of a report.  Raises UsageProblem if the file cannot be written."""
    with writing(file):
        file.parent.mkdir(parents=True, exist_ok=True)
        write_atomically(file, (text.removesuffix("\n") + "\n").encode("utf-8", "replace"))


@contextmanager
def reporting_refusals(wanted: Sequence[tuple[str, Path]]) -> Iterator[None]:
    """If bad input ends the command, write the reports with its errors.  CI expects these files."""
    try:
        yield
    except DiagnosticError as error:
        code = Exit.USAGE if isinstance(error, UsageProblem) else Exit.UNREADABLE
        run = transcribe(Run((), tuple(error.diagnostics)), circumstances(0.0, Settings(), code))
        for name, file in wanted:
            write_text(file, document(name, run))
        raise


def transcript_of(result: CheckResult, settings: Settings, code: Exit) -> Transcript:
    return result.transcribe(circumstances(result.run.wall_s, settings, code), _texts(result.project))


def circumstances(seconds: float, settings: Settings, code: Exit) -> Circumstances:
    """The circumstances of this run, which took this many seconds and has the exit code ``code``."""
    began = datetime.now(UTC) - timedelta(seconds=seconds)
    return Circumstances(
        version=version(),
        command=join_words(["verify", *sys.argv[1:]]),
        began=began.isoformat(timespec="seconds"),
        seed=settings.seed,
        budget=settings.budget,
        solvers=settings.solver,
        exit=int(code),
    )


def _texts(project: Project) -> Mapping[str, str]:
    """The texts of the module files that were read, except those of the package library."""
    found: dict[str, str] = {}
    for module in (*project.modules, *project.cited):
        if module.program is not None:
            infos = (i for i in module.program.modules.values() if not i.library)
            found |= {i.source.path: i.source.text for i in infos}
            continue
        for path in module.record.files if module.record is not None else (str(module.path),):
            if path not in found:
                with suppress(DiagnosticError):
                    found[path] = read_source(Path(path)).text
    return found
