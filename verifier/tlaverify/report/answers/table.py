"""The table with the answers to all checks of a question."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Sequence
from typing import Final

from tlaverify.explain.render.trace_text import loop_phrase
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.modelcheck.results import ASSUMPTIONS, CheckKind, Coverage, Status
from tlaverify.search.answers.answer import CheckAnswer, InferReport

_MAX_NAME_WIDTH: Final = 32


def title(report: InferReport) -> str:
    """The specification, its module and the configuration: ``Spec of Lift.tla, with Lift.cfg``."""
    system, model = report.subject.system, report.subject.model
    about = f"{system.name} of {system.module.path}" if system.name else system.module.path
    return f"{about}, with {model.name}" if model is not None else f"{about}, without a TLC configuration"


def table_lines(report: InferReport, width: int) -> Iterator[str]:
    """The title, a row for each check, and hints."""
    yield title(report) + (" (interrupted)" if report.interrupted else "")
    yield from row_lines([(a.check.name, summary(a)) for a in report.answers], width)
    yield from dict.fromkeys(
        f"hint: {hint}" for a in report.answers if not a.holds for hint in a.finding.hints
    )


def row_lines(rows: Sequence[tuple[str, str]], width: int) -> Iterator[str]:
    """The names of checks in one column, and their answers in another."""
    column = min(max((len(name) for name, _ in rows), default=0), _MAX_NAME_WIDTH)
    for name, text in rows:
        yield from textwrap.wrap(
            text,
            width,
            initial_indent=f"  {name:{column}}  ",
            subsequent_indent=" " * (column + 4),
            break_long_words=False,
            break_on_hyphens=False,
        )


def summary(answer: CheckAnswer) -> str:
    """The answer in a few words, with the assumptions and conditions on which it rests."""
    return _with_scope(answer, _summary(answer, _no_proof(answer)))


def explored_summary(answer: CheckAnswer) -> str:
    """Like ``summary``, for a check whose proof was not searched for."""
    return _with_scope(answer, _summary(answer, ""))


def _with_scope(answer: CheckAnswer, text: str) -> str:
    if answer.initial_only and answer.status is not Status.VIOLATED:
        return f"initial states only: {text}"
    return text


def _summary(answer: CheckAnswer, no_proof: str) -> str:
    finding, attempt, coverage = answer.finding, answer.attempt, answer.finding.coverage
    where = "" if finding.place is None else f" ({finding.place.path}:{finding.place.line})"
    match answer.status:
        case Status.VIOLATED if answer.violation is None:
            return f"violated: {finding.reason}{where}"
        case Status.VIOLATED:
            return _summarise_violation(answer) + _missing(answer, ";")
        case Status.PROVED:
            assert attempt is not None
            assumed = ", ".join(show(formula, ONE_LINE) for _, formula in attempt.assumptions)
            text = "proved for every size" + (f", assuming {assumed}" if assumed else "")
            if answer.proof is not None and answer.proof.gap:
                return f"{text}; {answer.proof.gap}"
            return text + (
                f"; the model replaces {', '.join(coverage.replaced)}" if coverage.replaced else ""
            )
        case Status.WITNESSED:
            return "witnessed in the model"
        case Status.NOT_CHECKED if answer.violation is not None:
            return f"not checked: violated if {' and '.join(answer.violation.trace.given)}"
        case Status.NOT_CHECKED:
            return f"not checked: {finding.reason}{where}{no_proof}"
        case Status.WITHIN_CONSTRAINT:
            return (
                f"no violation within the constraint {' and '.join(coverage.constraints)} ({coverage.count})"
                + no_proof
            )
    if answer.check == ASSUMPTIONS:
        return "true for the constants of the model"
    text = f"true in {coverage.extent}{_limits(coverage)}"
    text += f"; {coverage.stopped}{where}" if coverage.stopped else ""
    text += f"; the TLC model was not explored: {finding.model_refused}" if finding.model_refused else ""
    return text + no_proof


def _summarise_violation(answer: CheckAnswer) -> str:
    violation = answer.violation
    assert violation is not None
    trace = violation.trace
    steps = len(trace.actions)
    text = f"violated after {plural(steps, 'step')}" if steps else "violated in an initial state"
    if trace.loop is not None:
        text = f"violated by a behaviour that {loop_phrase(trace)}"
    elif not violation.shortest:
        text += " (possibly not the shortest trace)"
    if violation is not answer.finding.violation and answer.finding.coverage.states:
        text += f" {answer.finding.coverage.elsewhere}; true in {answer.finding.coverage.extent} of the model"
    text += f", if {' and '.join(trace.given)}" if trace.given else ""
    text += f"; {answer.finding.hiding}" if answer.finding.hidden_by else ""
    return text + _proved_as_written(answer)


def _proved_as_written(answer: CheckAnswer) -> str:
    """The remark about a proof that does not decide the check."""
    if answer.proof is None:
        return ""
    if answer.decision.contradictory:
        return "; also proved, which is an internal error"
    but = f", but {answer.proof.gap}" if answer.proof.gap else ""
    return f"; proved for the specification as written{but}"


def _limits(coverage: Coverage) -> str:
    text = "" if coverage.model else " of a small instance"
    text += f" within {' and '.join(coverage.constraints)}" if coverage.constraints else ""
    text += f" up to {' and '.join(coverage.reductions)}" if coverage.reductions else ""
    text += f", and in {coverage.walked} steps of random walks" if coverage.walked else ""
    return text + (f"; the model replaces {', '.join(coverage.replaced)}" if coverage.replaced else "")


def _no_proof(answer: CheckAnswer) -> str:
    if answer.proof is not None:
        return _proved_as_written(answer)
    if answer.attempt is not None and answer.attempt.objection:
        return f"; not proved: {answer.attempt.objection}"
    needs_proof = answer.check.kind in (CheckKind.INVARIANT, CheckKind.PROPERTY)
    tried = needs_proof and (answer.attempt or answer.finding.coverage.states)
    return f"; not proved{_missing(answer, ':')}" if tried else ""


def _missing(answer: CheckAnswer, separator: str) -> str:
    temporal = answer.attempt and answer.attempt.temporal
    said = temporal and (temporal.fairness if answer.violation else temporal.missing)
    return f"{separator} {temporal.missing}" if temporal and said else ""
