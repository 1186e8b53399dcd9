"""The report and the files of a model that ``verify check`` has explored."""

from __future__ import annotations

import shlex
from collections.abc import Iterator
from pathlib import Path

from tlaverify.api.exploring import ExploredModel
from tlaverify.api.model_task import ModelTask
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.snapshot import warnings_of
from tlaverify.check.session.transcript import CheckTable
from tlaverify.check.session.translations import judge_staleness
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.console import Console
from tlaverify.frontends.cli.flags import RunFlags
from tlaverify.frontends.cli.model_cache import ModelReport
from tlaverify.frontends.cli.traces import write_file, write_trace
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.models.states.problems import NotExplored
from tlaverify.report.answers.explored import explored_table
from tlaverify.report.answers.table import model_rows
from tlaverify.report.state_graph import dot_lines


def report_model(result: ExploredModel, task: ModelTask, width: int) -> ModelReport:
    model, table, remarks = result.model, CheckTable(result.name), result.problems
    if model is not None:
        table = explored_table(result.name, model.system, result.outcomes, width)
        of_text = map(judge_staleness, warnings_of(model.model.program))
        remarks = (*(d for d in of_text if d.severity != "error"), *model.warnings)
    return ModelReport(
        table,
        tuple(_model_lines(result, table, task, width)),
        remarks,
        tuple(result.failures),
        int(result.exit_code),
        files=(str(result.file), *sorted(model.files)) if model else (),
        guessed=str(model.guessed) if model and model.guessed else "",
    )


def _model_lines(result: ExploredModel, table: CheckTable, task: ModelTask, width: int) -> Iterator[str]:
    """The table, and what to do about unfinished checks."""
    if result.model is None:
        is_stale = any(problem.code == "stale-translation" for problem in result.problems)
        reason = "a translation is stale" if is_stale else "it cannot be read"
        yield f"{table.title}: not checked" + ("" if result.interrupted else f", because {reason}")
        return
    record = result.model.model.record
    flags = [*record.flags(), *(word for name in record.properties for word in ("-p", name))]
    if (simulation := task.simulation) is not None:
        flags += (
            f"--simulate --runs {simulation.runs} --depth {simulation.depth} --seed {simulation.seed}".split()
        )
    yield f"{table.title} {shlex.join(flags)}".rstrip() + (" (interrupted)" if result.interrupted else "")
    rows, findings = [(row.name, row.summary) for row in table.rows], [o.finding for o in result.outcomes]
    yield from model_rows(rows, findings, result.model.model.module, width)
    if not result.interrupted:
        yield from (f"hint: {hint}" for d in result.failures if d.code == "unfinished" for hint in d.hints)


def write_files(result: ExploredModel, flags: RunFlags, ledgers: Path, console: Console) -> None:
    """Write what the specification and the flags ask for.  Raises UsageProblem."""
    if result.model is None:
        return
    exploration = result.model.exploration
    for file, problem in exploration.files.save(protected=[ledgers]).items():
        if problem:
            console.diagnostics(
                [Diagnostic("output", f"{file} is not written: {problem}", severity="warning")]
            )
        else:
            console.text(f"the model has written {shown_path(str(file))}")
    if flags.itf is not None:
        findings = [outcome.finding for outcome in result.outcomes]
        traces = [f.violation.trace for f in findings if f.violation] + [
            f.witness for f in findings if f.witness
        ]
        if traces:
            write_trace(traces[0], flags.itf, None, console)
        console.text(f"the trace is in {flags.itf}" if traces else f"there is no trace for {flags.itf}")
    if flags.graph is not None and exploration.checker is not None:
        extent = exploration.coverage.extent
        try:
            graph = exploration.checker.labelled_graph()
        except NotExplored as error:
            raise UsageProblem(f"this model has no --graph: {error.reason}") from None
        lines = dot_lines(graph, f"{extent} of {result.name}")
        write_file(flags.graph, "\n".join(lines) + "\n")
        console.text(f"the graph of {extent} is in {flags.graph}")
