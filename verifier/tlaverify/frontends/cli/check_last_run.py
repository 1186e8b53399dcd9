"""``verify check --last-run --html FILE``: write reports of the last run, without proving anything."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

if TYPE_CHECKING:
    from tlaverify.check.session.transcript import Transcript
    from tlaverify.frontends.cli.config import Settings
    from tlaverify.kernel.sequent import Obligation


def _file(help: str) -> Any:
    return typer.Option(metavar="FILE", help=help, show_default=False)


def command(
    html: Annotated[Path | None, _file("A page to read in a browser: one self-contained file.")] = None,
    junit: Annotated[Path | None, _file("JUnit XML, a case for each step.")] = None,
    sarif: Annotated[Path | None, _file("SARIF 2.1.0, for code scanning.")] = None,
    json: Annotated[Path | None, _file("The JSON document of the run.")] = None,
    jsonl: Annotated[
        Path | None, _file("JSON Lines: an object for each obligation, the summary last.")
    ] = None,
    github: Annotated[Path | None, _file("Annotations for GitHub Actions.")] = None,
    markdown: Annotated[Path | None, _file("A summary in Markdown.")] = None,
    cache_dir: Annotated[
        str | None, typer.Option(metavar="DIR", help="The cache folder of the run (as for verify all).")
    ] = None,
    quiet: Annotated[bool, typer.Option("--quiet", "-q", help="Print nothing to standard error.")] = False,
) -> int:
    """Write reports of the last run of this project; - stands for standard output.

    The last run is the latest verify all, check, audit or ledger command in this project.  A report gives
    its time, and says whether the modules have changed since.  The exit code is 0 if the report was
    written, whatever the run's result, and 12 if there is no run.
    """
    from tlaverify.check.session.exits import Exit
    from tlaverify.check.session.files import shown_path
    from tlaverify.frontends.cli.config import read_settings
    from tlaverify.frontends.cli.console import make_console
    from tlaverify.frontends.cli.guard import report_problem
    from tlaverify.frontends.cli.last_run import changed_since, read_record
    from tlaverify.frontends.cli.reports import write_report
    from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
    from tlaverify.report.tree import summary_line

    settings = read_settings({"cache_dir": cache_dir})
    console = make_console(True, quiet, settings.color)
    try:
        run = read_record(settings)
    except DiagnosticError as problem:
        return report_problem(problem.diagnostics, Exit.NOTHING)
    if run is None:
        missing = Diagnostic("last-run", "this project has no recorded run", hints=("verify all makes one",))
        return report_problem([missing], Exit.NOTHING)
    changed = [shown_path(path) for path in changed_since(run)]
    if changed:
        run = _warn_if_outdated(run, changed)
    if not quiet:
        console.text(f"{run.made.command}  ({run.made.began}, exit code {run.made.exit})")
        console.text(summary_line(run.summary, run.modules))
        console.diagnostics(d for d in run.diagnostics if d.code == "last-run")

    def sequents() -> Mapping[str, Obligation]:
        return {} if changed else _sequents(run, settings)

    asked = {
        "html": html,
        "junit": junit,
        "sarif": sarif,
        "json": json,
        "jsonl": jsonl,
        "github": github,
        "markdown": markdown,
    }
    for name, file in asked.items():
        if file is not None:
            write_report(name, file, run, sequents, console.document)
    return Exit.PROVED


def _warn_if_outdated(run: Transcript, changed: list[str]) -> Transcript:
    """Add a warning that the modules have changed since the run."""
    from tlaverify.kernel.diagnostic import Diagnostic

    warning = Diagnostic(
        "last-run",
        f"the modules have changed since this run of {run.made.began}",
        severity="warning",
        notes=(f"changed or deleted: {', '.join(changed)}", f"the run read files with digest {run.digest}"),
        hints=("run verify all to check the current files",),
    )
    return replace(run, diagnostics=(warning, *run.diagnostics))


def _sequents(run: Transcript, settings: Settings) -> Mapping[str, Obligation]:
    """The sequents of the run's obligations by id, read again from the unchanged modules."""
    from tlaverify.check.session.project import open_project
    from tlaverify.frontends.cli.reports import sequents_of

    project = open_project([m.path for m in run.modules if m.readable], settings.folders)
    return sequents_of(project, settings)
