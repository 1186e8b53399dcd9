"""Say why the proofs of a run fail, if the ledgers list them as proved."""

from collections.abc import Container, Iterator, Sequence
from contextlib import suppress
from pathlib import Path

from tlaverify.api.job import Job
from tlaverify.api.settings import Settings
from tlaverify.check.session.outcome.results import Run
from tlaverify.frontends.cli.output.console import Console
from tlaverify.kernel.diagnostic import Diagnostic
lazy from tlaverify.api.diagnosis import diagnose_regression, list_proved, report_diagnosis
lazy from tlaverify.check.session.modules.workspace import Workspace


def list_diagnoses(
    run: Run, roots: Sequence[Path], settings: Settings, console: Console
) -> Iterator[Diagnostic]:
    """At most one for each module, as its file is now.  Ctrl-C ends only this search."""
    for module in () if run.interrupted else run.modules:
        if unproved := {theorem.outline.id for theorem in module.theorems if theorem.verdict != "proved"}:
            yield from diagnose_module(Path(module.path), unproved, roots, settings, console, run=run)


def diagnose_module(
    path: Path,
    unproved: Container[str],
    roots: Sequence[Path],
    settings: Settings,
    console: Console,
    *,
    run: Run | None = None,
) -> list[Diagnostic]:
    """``unproved`` has the ids of theorems.  Only those that ``run`` has proved are taken as true."""
    if not settings.ledger_folder.is_dir():
        return []
    snapshot, found = Workspace().snapshot(path, roots), None
    job = Job(settings.make_options(), on_progress=console.activity)
    with suppress(KeyboardInterrupt), console.during(f"checking the invariants of {path.stem}"):
        found = diagnose_regression(
            snapshot, unproved, settings.ledger_folder, job, list_proved(run) if run else ()
        )
    return [report_diagnosis(*found)] if found else []
