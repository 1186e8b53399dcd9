"""The documents of ``verify infer``: one for a model, and one for several models."""

from collections.abc import Iterator, Sequence

from msgspec import Struct

from tlaverify.api.configurations import configured_checks
from tlaverify.api.inferring import InferResult
from tlaverify.check.session.exits import Exit, exit_of, first_of, refusal_exit
from tlaverify.induction.question.subject import Question
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.structs import replace
from tlaverify.models.modelcheck.results import ASSERTIONS, CheckKind, Status
from tlaverify.report.answers.table import summary
from tlaverify.report.document import INTERRUPTED, Document, Suggestion, unanswered_document
from tlaverify.report.serialise import JsonObject
from tlaverify.search.answers.answer import InferReport
lazy from tlaverify.report.answers.json_types import describe_report
lazy from tlaverify.report.answers.open_checks import explain_failure, is_open
lazy from tlaverify.report.answers.retries import suggest_handover, suggest_retries


class _UnreadModel(Struct, frozen=True):
    file: str
    configuration: str | None


class _SeveralModels(Struct, frozen=True):
    models: Sequence[JsonObject]


def infer_exit(result: InferResult) -> Exit:
    if result.report is None:
        return refusal_exit(result.diagnostics)
    if result.report.interrupted:
        return Exit.INTERRUPTED
    judgements = result.report.judgements
    code = exit_of(judgements) if judgements else Exit.INCOMPLETE
    expected = result.expected
    if expected is None or code is Exit.INTERNAL:
        return code
    if not result.fails_as_expected:
        return Exit.FAILED if expected.holds or expected.finding.status is Status.TRUE_IN_ALL else code
    others = [answer for answer in result.report.answers if answer.selected and answer is not expected]
    if any(answer.status is Status.VIOLATED for answer in others):
        return Exit.FAILED
    return Exit.PROVED if all(a.holds or a.check == ASSERTIONS for a in others) else Exit.INCOMPLETE


def infer_document(result: InferResult, written: str | None = None) -> Document:
    """The answers about one model.  ``written`` is the file that has got the proofs."""
    report = result.report
    if report is None:
        return unanswered_model(result.question, infer_exit(result), result.diagnostics)
    return Document(
        schema="infer",
        exit=infer_exit(result),
        body=describe_report(report, written),
        diagnostics=report.warnings,
        next=tuple(_next(report, written is not None)),
        not_checked=tuple(_not_checked(report)),
    )


def unanswered_model(question: Question, code: Exit, diagnostics: Sequence[Diagnostic]) -> Document:
    """The document of a model that was not read.  It lists the checks that its configuration names."""
    file = question.configuration
    names = question.properties or configured_checks(question.file, file, "properties")
    known = _UnreadModel(str(question.file), str(file) if file else None)
    return unanswered_document("infer", code, diagnostics, names, known)


def models_document(models: Sequence[Document]) -> Document:
    """The answers about several models.  An unanswered check has the id ``CONFIGURATION:CHECK``."""
    objects = [model.as_object() for model in models]
    left = (
        (f"{plain['configuration'] or plain['file']}:{name}", why)
        for model, plain in zip(models, objects, strict=True)
        for name, why in model.not_checked
    )
    return Document(
        schema="infer",
        exit=first_of(m.exit for m in models) if models else Exit.NOTHING,
        body=_SeveralModels(objects),
        next=tuple(step for m in models for step in m.next),
        not_checked=tuple(left),
        unanswered=True,  # the answers are in the documents of the models
    )


def infer_command(question: Question, name: str = "") -> str:
    """The command line that repeats the question, for the property ``name`` if it was one of several."""
    if name and len(question.properties) != 1:
        question = replace(question, properties=(name,))
    return question.spell_command("infer")


def _not_checked(report: InferReport) -> Iterator[tuple[str, str]]:
    """The checks without an answer.  After an interruption, these include the properties without a proof."""
    for answer in report.answers:
        undecided = not answer.holds and answer.status is not Status.VIOLATED
        if answer.selected and undecided and report.interrupted:
            yield answer.check.name, INTERRUPTED
        elif answer.selected and answer.status is Status.NOT_CHECKED:
            yield answer.check.name, answer.finding.reason or "no proof was found"


def _next(report: InferReport, written: bool) -> Iterator[Suggestion]:
    """The violations, the ways to ask again, and the command that saves the proofs."""
    answers = [a for a in report.answers if a.selected]
    for answer in answers:
        name, command = answer.check.name, infer_command(report.question, answer.check.name)
        if answer.status is Status.VIOLATED:
            yield Suggestion(f"{name} is violated: read its trace, and fix the specification or the property")
        if answer.attempt and answer.check.kind in (CheckKind.INVARIANT, CheckKind.PROPERTY):
            yield from (
                Suggestion(f"{name}: {r.advice}", r.command(command)) for r in suggest_retries(answer)
            )
        if not answer.holds and answer.status is not Status.VIOLATED and not report.interrupted:
            why = f": {explain_failure(name, answer.attempt)}" if answer.attempt and is_open(answer) else ""
            yield Suggestion(f"settle {name}, which is open: {summary(answer)}{why}")
    if by_hand := suggest_handover(report, infer_command(report.question)):
        yield Suggestion("go on with lemmas of your own", by_hand)
    if not written and any(a.status is Status.PROVED and a.attempt for a in answers):
        command = f"{infer_command(report.question)} --write"
        yield Suggestion(f"{command} saves the proofs", command)
