"""The TLC models of ``verify check`` and ``verify all``: explore them, and print a table for each."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING

from tlaverify.check.session.exits import Exit
from tlaverify.check.session.project import Project
from tlaverify.check.session.results import Run
from tlaverify.check.session.transcript import CheckTable
from tlaverify.check.session.translations import judge_staleness
from tlaverify.frontends.cli.config import Settings
from tlaverify.frontends.cli.console import Console
from tlaverify.frontends.cli.signals import reporting
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.models.states.tlc.record import ModelRecord

if TYPE_CHECKING:
    from tlaverify.api.exploring import ExploredModel


@dataclass
class CheckedModels:
    """The results of the models.  ``codes`` are the exit codes of what is known, even after Ctrl-C.

    files    their configurations and modules.
    guessed  each configuration whose module is a guess, with that module.
    """

    tables: list[CheckTable] = field(default_factory=list)
    diagnostics: list[Diagnostic] = field(default_factory=list)
    codes: list[Exit] = field(default_factory=list)
    files: set[str] = field(default_factory=set)
    guessed: list[tuple[Path, Path]] = field(default_factory=list)
    interrupted: bool = False


def check_models(
    records: Sequence[ModelRecord],
    texts: Sequence[str],
    project: Project,
    run: Run,
    settings: Settings,
    *,
    console: Console,
    verbose: bool = False,
) -> CheckedModels:
    """Explore the models that the selectors ``texts`` have selected.

    verbose  whether to print how often each action was taken.
    """
    checked = CheckedModels()
    if not records:
        return checked  # the next imports are slow
    from tlaverify.api.exploring import explore_models
    from tlaverify.check.session.find_model import resources_of

    folders = (path for path in ([*map(Path, texts)] or settings.paths or [Path()]) if path.is_dir())
    roots = (*settings.roots, *folders)
    with console.during(""):
        for result in explore_models(
            records,
            project,
            run,
            roots,
            settings.max_states,
            status=console.activity,
            resources=resources_of(settings.jobs, settings.memory),
        ):
            with reporting():
                _add_model(checked, result, run, console, verbose)
    return checked


def _add_model(
    checked: CheckedModels, result: ExploredModel, run: Run, console: Console, verbose: bool
) -> None:
    """Print the result of a model, and add it to the others."""
    from tlaverify.check.session.snapshot import warnings_of
    from tlaverify.report.answers.coverage import coverage_lines
    from tlaverify.report.answers.explored import explored_table

    console.status()
    table, problems, failures = CheckTable(result.name), result.problems, result.failures
    if result.model is not None:
        table = explored_table(result.name, result.model.system, result.outcomes, console.text_width)
        of_text = map(judge_staleness, warnings_of(result.model.model.program))
        problems = (*(d for d in of_text if d.severity != "error"), *result.model.warnings)
        checked.files |= {str(result.file), *result.model.files}
        if result.model.guessed:
            checked.guessed.append((result.file, result.model.guessed))
    # Several models, and the proofs, may have the same module.
    new = [d for d in problems if d not in run.diagnostics and d not in checked.diagnostics]
    console.diagnostics([*new, *(d for d in failures if d.code == "internal")])
    if result.exit_code is not Exit.PROVED or not console.quiet:
        console.lines([""] if checked.tables or run.results else [])
        console.lines(_model_lines(result, table, console.text_width))
        if verbose and table.coverage:
            console.lines(["", *coverage_lines(table.coverage)])
    checked.tables.append(table)
    checked.diagnostics += (*new, *failures)
    checked.codes.append(result.exit_code)
    checked.interrupted |= result.interrupted


def _model_lines(result: ExploredModel, table: CheckTable, width: int) -> Iterator[str]:
    """The traces, the table, and what to do about unfinished checks."""
    from tlaverify.report.answers.table import model_rows

    for row in table.rows:
        yield from (row.trace, "") if row.trace else ()
    if result.model is None:
        is_stale = any(problem.code == "stale-translation" for problem in result.problems)
        reason = "a translation is stale" if is_stale else "it cannot be read"
        yield f"{table.title}: not checked" + ("" if result.interrupted else f", because {reason}")
        return
    record = result.model.model.record
    flags = [*record.flags(), *(word for name in record.properties for word in ("-p", name))]
    yield f"{table.title} {shlex.join(flags)}".rstrip() + (" (interrupted)" if result.interrupted else "")
    rows, findings = [(row.name, row.summary) for row in table.rows], [o.finding for o in result.outcomes]
    yield from model_rows(rows, findings, result.model.model.module, width)
    if not result.interrupted:
        yield from (f"hint: {hint}" for d in result.failures if d.code == "unfinished" for hint in d.hints)
