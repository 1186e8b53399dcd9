"""Run ``verify infer`` on one model: print what happens, write the requested files, give the exit code."""

from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from pathlib import Path

from msgspec import Struct

from tlaverify.api.accounting import left_out_models, selection_notes
from tlaverify.api.documents.infer import infer_document, infer_exit, models_document, unanswered_model
from tlaverify.api.inferring import infer_question
from tlaverify.api.settings import Settings
from tlaverify.check.session.exits import Exit, first_of, refusal_exit
from tlaverify.check.session.modules.find_model import resources_of
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.outcome.transcript import CheckRow, CheckTable
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.usage import UsageProblem
from tlaverify.explain.render.trace_text import trace_lines
from tlaverify.frontends.cli.infer.flags import InferFlags
from tlaverify.frontends.cli.infer.printer import Printer
from tlaverify.frontends.cli.infer.write import (
    prepare_proofs,
    proof_file,
    read_target,
    with_earlier_checks,
    write_partial_proofs,
    write_proofs,
)
from tlaverify.frontends.cli.output.console import Console
from tlaverify.frontends.cli.output.reply import reply
from tlaverify.frontends.cli.output.traces import write_trace
from tlaverify.frontends.cli.signals import final_exit, reporting
from tlaverify.induction.question.subject import Question
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply
from tlaverify.report.answers.coverage import action_rows
from tlaverify.report.answers.table import summary, title
from tlaverify.report.document import Document
from tlaverify.search.answers.answer import CheckAnswer, InferReport
from tlaverify.search.answers.options import InferOptions
lazy from tlaverify.frontends.cli.infer.report import checks_document, write_reports


class ModelResult(Struct, frozen=True):
    """What is left of one model's run.  It is plain data, so that another process can send it.

    document  its JSON document; None unless that format is wanted.
    """

    code: Exit
    table: CheckTable
    document: Document | None = None


def question_of(file: Path, flags: InferFlags) -> Question:
    return Question(
        file,
        properties=tuple(flags.property or ()),
        specification=flags.spec or "",
        typing=flags.types or "",
        assumed=tuple(flags.assume or ()),
        hints=tuple(flags.hint or ()),
        configuration=flags.config,
        overrides=flags.record(),
    )


def answer_model(
    file: Path, flags: InferFlags, settings: Settings, console: Console, alone: bool = True
) -> ModelResult:
    """Answer the question that the flags ask about ``file``.  Raises UsageProblem.

    alone  whether it is the command's only model.
    """
    question = question_of(file, flags)
    target, report = proof_file(file, flags), None
    earlier = None if target is None else read_target(target)
    question = question if earlier is None else with_earlier_checks(question, earlier, settings)
    printer, workspace = Printer(question, flags.verbose, console, writes=target is not None), Workspace()
    try:
        with Prover(settings.make_options()) as prover, ExitStack() as after_search:
            caches = settings.open_caches(prover.options, console.diagnostics)
            if caches is not None:
                after_search.callback(caches.outcomes.close)
            options = InferOptions(
                settings.roots,
                settings.budget,
                flags.max_states,
                target,
                partial=flags.partial or (flags.write is not None and bool(question.properties)),
                cache=caches.outcomes if caches else None,
                resources=resources_of(prover.options.jobs, prover.options.memory),
            )
            result = infer_question(question, prover, options, printer.listener(), workspace)
            after_search.enter_context(reporting())
            if (report := result.report) is None:
                raise DiagnosticError(result.diagnostics)
            text = None
            try:
                if target is not None:
                    report, text = prepare_proofs(report, target, prover, settings, printer.on_writing)
                    result = replace(result, report=report)
            finally:  # the answers stay, even if the proof cannot be written
                printer.conclude(report, alone)
                if settings.output_format == "json":
                    reply(infer_document(result))
            if (model := report.subject.model) is not None and flags.config is None:
                others = left_out_models([str(file)], settings.folders, [Path(model.place.path)])
                console.lines([note.message for note in selection_notes(others, ())])
            if result.expected is not None:
                outcome = "does" if result.fails_as_expected else "no violation was found in it"
                console.text(f"the model must violate `{result.expected.check.name}`, and {outcome}")
            _write_trace(report, flags, console)
            written = None
            if target is not None and earlier is not None:
                written = write_proofs(report, text, earlier, prover, settings, console=console)
                write_partial_proofs(report, target, console)
    except KeyboardInterrupt:
        if report is not None:
            raise
        said = (Diagnostic("interrupted", f"{flags.config or file}: interrupted before there was a result"),)
        console.diagnostics(said)
        return failed_model(file, flags, Exit.INTERRUPTED, said)
    except DiagnosticError as error:
        if isinstance(error, UsageProblem) and report is not None:
            raise
        console.status()
        console.diagnostics(error.diagnostics)
        code = refusal_exit(error.diagnostics)
        return failed_model(file, flags, code, tuple(error.diagnostics))
    finally:
        console.status()
    code, table = infer_exit(result), check_table(report)
    if target is not None and written is None and code is Exit.PROVED and report.proofs:
        code = Exit.INCOMPLETE
    if flags.reports:
        with reporting():
            final = final_exit(code, _known_exits(table))
            write_reports(flags.reports, report, table, settings, final, console=console)
    if settings.output_format != "json":
        return ModelResult(code, table)
    return ModelResult(code, table, replace(infer_document(result, written), exit=code))


def _known_exits(table: CheckTable) -> Iterator[Exit]:
    """The exit codes of the failures that were found, even if the run was interrupted."""
    yield from (Exit.FAILED for row in table.rows if row.effect == "violated")
    yield from (Exit.INTERNAL for d in table.diagnostics if d.code == "internal" and d.severity == "error")


def failed_model(file: Path, flags: InferFlags, code: Exit, problems: tuple[Diagnostic, ...]) -> ModelResult:
    """The result of a model whose checks have no answers."""
    table = CheckTable(str(flags.config or file), (), problems)
    return ModelResult(code, table, unanswered_model(question_of(file, flags), code, problems))


def check_table(report: InferReport) -> CheckTable:
    """The table as plain data, for the other output formats."""
    system = report.subject.system

    def row(answer: CheckAnswer) -> CheckRow:
        formula, violation = answer.check.formula, answer.violation
        defined = system.definitions.get(formula.op) if isinstance(formula, Apply) else None
        places = (
            violation.place if violation else None,
            answer.finding.place,
            defined.place if defined else None,
        )
        return CheckRow(
            answer.check.name,
            status=answer.status.value,
            summary=summary(answer),
            judgement=report.judge(answer),
            place=next((p for p in places if p is not None), system.place),
            trace="" if violation is None else "\n".join(trace_lines(violation.trace)),
            states=answer.finding.coverage.states,
        )

    coverage = action_rows(answer.finding for answer in report.answers)
    return CheckTable(title(report), tuple(map(row, report.answers)), report.warnings, coverage)


def _write_trace(report: InferReport, flags: InferFlags, console: Console) -> None:
    """Write the first violation, if that is requested."""
    if flags.itf is not None or flags.tla is not None:
        if (violation := report.first_violation) is None:
            console.text("the property is not refuted: no trace was written")
        else:
            module = violation.trace.instance.system.module
            extended = "" if Path(module.path).is_file() else report.subject.system.module.name
            write_trace(violation.trace, flags.itf, flags.tla, extended)


def print_document(
    results: Sequence[ModelResult], several: bool, settings: Settings, console: Console
) -> Exit:
    """Print the results in the output format, unless that is text.  Returns the exit code.

    several  whether the command was about a folder or several files; JSON then has a list of models.
    """
    known = [code for r in results for code in (r.code, *_known_exits(r.table))]
    code = final_exit(first_of(r.code for r in results) if results else Exit.NOTHING, known)
    if settings.output_format == "text":
        return code
    if settings.output_format != "json":
        console.document(checks_document(settings.output_format, [r.table for r in results], settings, code))
        return code
    documents = [result.document for result in results if result.document is not None]
    return reply(replace(models_document(documents) if several else documents[0], exit=code))
