"""The ``[[inductive]]`` tables of the settings, for ``verify all``, ``verify check`` and the gate."""

from collections.abc import Iterable, Sequence
from pathlib import Path

from tlaverify.api.job import Job
from tlaverify.api.model_cache import ModelReport
from tlaverify.check.session.exits import Exit
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.outcome.judgement import Grade
from tlaverify.check.session.outcome.transcript import CheckRow, CheckTable
from tlaverify.check.session.selection.folders import is_inside
from tlaverify.check.session.usage import UsageProblem
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.structs import replace
from tlaverify.models.states.tlc.project import settings_above
from tlaverify.models.states.tlc.record import InductiveRecord
lazy from tlaverify.api.induction import InductiveResult, inductive
lazy from tlaverify.report.inductive.words import command, summary


def find_tables(near: Iterable[Path], inside: Sequence[Path] | None) -> list[InductiveRecord]:
    """The tables in the settings above these files, as far as their modules are ``inside``; None for all.

    Raises UsageProblem and DiagnosticError.
    """
    records = (record for file in near for settings in settings_above(file) for record in settings.inductive)
    found = [r for r in dict.fromkeys(records) if inside is None or is_inside(r.module, inside)]
    if len({(record.module, record.title) for record in found}) < len(found):
        raise UsageProblem("two files of settings check the same invariants", "give each table its own name")
    return sorted(found, key=lambda record: (record.module, record.title))


def answer_table(record: InductiveRecord, job: Job, keeps_switches: bool = True) -> InductiveResult:
    """Ask the table's question, without a cache.  Raises KeyboardInterrupt."""
    result = inductive(
        shown_path(record.module),
        record.invariants,
        specification=record.specification,
        assume=record.assumed,
        configuration=record.model.config,
        overrides=record.model,
        fixed_constants=record.fixed_constants,
        may_guess=False,
        keeps_switches=keeps_switches,
        job=replace(job, options=replace(job.options, fail_fast=False)),
    )
    if result.interrupted:
        raise KeyboardInterrupt
    return result


def name_table(record: InductiveRecord) -> str:
    return f"the inductive check `{record.title}` of {shown_path(record.module)}"


def describe_failure(record: InductiveRecord, result: InductiveResult) -> Diagnostic:
    """The error for a table that does not pass."""
    message = f"{name_table(record)} does not pass"
    if (table := result.table) is None:
        return Diagnostic("unfinished", message, notes=tuple(d.message for d in result.diagnostics[:1]))
    code = "violated" if table.false_names else "unfinished"
    return Diagnostic(code, message, notes=(summary(table),), hints=(f"see the table: {command(table)}",))


def report_table(record: InductiveRecord, result: InductiveResult) -> ModelReport:
    """The answer in the form of a model with one check, which all reports can show."""
    title, table, code = f"{shown_path(record.module)} [[inductive]]", result.table, result.exit_code
    failures = () if code is Exit.PROVED else (describe_failure(record, result),)
    if table is None:
        lines = (f"{title}: {record.title} is not checked",)
        return ModelReport(CheckTable(title), lines, result.diagnostics, failures, int(code))
    place = Place(str(record.module), 1, 1, 1, 1)
    judgement = table.judgement
    status = "violated" if judgement.verdict is Grade.VIOLATED else "not checked"
    if judgement.passes:
        status = "proved" if table.proof else "true in all states"
    row = CheckRow(record.title, status, summary(table), judgement, place)
    hints = (f"hint: {hint}" for failure in failures for hint in failure.hints)
    files = (module.path for module in table.subject.program.modules.values() if not module.library)
    return ModelReport(
        CheckTable(title, (row,)),
        (title, f"  {row.name}  {row.summary}", *hints),
        result.diagnostics,
        failures,
        int(code),
        files=tuple(files),
    )
