"""The report of a model that ``verify check`` has explored."""

from __future__ import annotations

import shlex
from collections.abc import Iterator

from tlaverify.api.check_request import ModelTask
from tlaverify.api.exploring import ExploredModel
from tlaverify.api.model_cache import ModelReport
from tlaverify.check.session.modules.snapshot import warnings_of_all
from tlaverify.check.session.modules.translations import judge_staleness
from tlaverify.check.session.outcome.transcript import CheckTable
from tlaverify.language.semantics.readings import ONE_FIXED_VALUE
from tlaverify.report.answers.explored import explored_table
from tlaverify.report.answers.rows import model_rows


def report_model(result: ExploredModel, task: ModelTask, width: int) -> ModelReport:
    model, table, remarks = result.model, CheckTable(result.name), result.problems
    if model is not None:
        table = explored_table(result.name, model.system, result.outcomes, width)
        of_text = map(judge_staleness, warnings_of_all(model.model.program))
        remarks = (*(d for d in of_text if d.severity != "error"), *model.warnings)
    if task.symbolic_depth is not None:
        remarks = tuple(d for d in remarks if not d.message.endswith(ONE_FIXED_VALUE))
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
    if task.symbolic_depth is not None:
        flags += ("--symbolic", "--depth", str(task.symbolic_depth))
    yield f"{table.title} {shlex.join(flags)}".rstrip() + (" (interrupted)" if result.interrupted else "")
    rows, findings = [(row.name, row.summary) for row in table.rows], [o.finding for o in result.outcomes]
    yield from model_rows(rows, findings, result.model.model.module, width)
    if not result.interrupted:
        yield from (f"hint: {hint}" for d in result.failures if d.code == "unfinished" for hint in d.hints)
