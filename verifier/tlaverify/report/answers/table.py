"""The table with the answers to all checks of a question."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby
from typing import Final

from tlaverify.explain.render.trace_text import loop_phrase
from tlaverify.kernel.term import Term
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.models.modelcheck.results import ASSUMPTIONS, CheckKind, Coverage, Finding, Status
from tlaverify.report.answers.toolbox import spell_out
from tlaverify.report.sizes import describe_sizes
from tlaverify.search.answers.answer import CheckAnswer, InferReport

_MAX_NAME_WIDTH: Final = 32


def title(report: InferReport) -> str:
    """The specification, its module and the configuration: ``Spec of Lift.tla, with Lift.cfg``."""
    system, model = report.subject.system, report.subject.model
    about = f"{system.name} of {system.module.path}" if system.name else system.module.path
    return f"{about}, with {model.name}" if model is not None else f"{about}, without a TLC configuration"


def table_lines(report: InferReport, width: int) -> Iterator[str]:
    """The title, a row for each check, the assumptions of the proofs, and hints."""
    yield title(report) + (" (interrupted)" if report.interrupted else "")
    origins = _assumptions(report)
    numbers = {formula: number for number, formula in enumerate(origins, 1)}
    rows = [(a.check.name, summary(a, numbers)) for a in report.answers]
    yield from model_rows(rows, [a.finding for a in report.answers], report.subject.system.module, width)
    for formula, origin in origins.items():
        yield f"  ({numbers[formula]}) {show(formula, ONE_LINE)}" + (f"  [{origin}]" if origin else "")
    yield from dict.fromkeys(
        f"hint: {hint}" for a in report.answers if not a.holds for hint in a.finding.hints
    )


def success_line(report: InferReport) -> str:
    """The table in one line, for a report whose selected checks all hold."""
    selected = [a for a in report.answers if a.selected]
    proved = sum(a.status is Status.PROVED for a in selected)
    fixed = dict.fromkeys(size for a in selected if a.attempt for size in a.attempt.fixed_sizes)
    sizes = describe_sizes([*fixed], "every size")
    text = f"{title(report)}: {plural(len(selected), 'check')} passed, {proved} proved {sizes}"
    if explored := sum(a.is_settled_by_exploration for a in selected):
        text += f", {explored} settled by exploration"
    assumed = _assumptions(report)
    text += f", under {plural(len(assumed), 'assumption')}" if assumed else ""
    partial = [c for a in selected if (c := a.finding.coverage).states and not c.complete]
    return f"{text}; only {partial[0].extent} were explored" if partial else text


def _assumptions(report: InferReport) -> dict[Term, str]:
    """What the proofs assume, each with its name or with where it comes from."""
    attempts = (a.attempt for a in report.answers if a.attempt and a.status is Status.PROVED)
    return {formula: origin for attempt in attempts for origin, formula in attempt.assumptions}


def model_rows(
    rows: Sequence[tuple[str, str]], findings: Sequence[Finding], module: ModuleInfo, width: int
) -> Iterator[str]:
    """The rows of a model.  If several have the same limits of the exploration, these are stated once."""
    limits = [_limits(f.coverage) for f in findings]
    repeated = [text for (_, row), text in zip(rows, limits, strict=True) if text and text in row]
    if len(repeated) > 1 and len(set(repeated)) == 1:
        shared = repeated[0]
        rows = [(name, row.replace(shared, "", 1)) for name, row in rows]
        rows.append(("(limits)", shared.lstrip(" ,;").removeprefix("and ").replace("of a small", "a small")))
    yield from row_lines([(spell_out(name, module), spell_out(row, module)) for name, row in rows], width)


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


def summary(answer: CheckAnswer, numbers: Mapping[Term, int] | None = None) -> str:
    """The answer in a few words, with the assumptions and conditions on which it rests.

    numbers  if given, the assumptions are listed elsewhere, and these numbers refer to them.
    """
    if answer.status is Status.PROVED:
        return _with_scope(answer, _summarise_proof(answer, numbers))
    return _with_scope(answer, _summary(answer, _no_proof(answer)))


def explored_summary(answer: CheckAnswer) -> str:
    """Like ``summary``, for a check whose proof was not searched for."""
    return _with_scope(answer, _summary(answer, ""))


def _with_scope(answer: CheckAnswer, text: str) -> str:
    if answer.initial_only and answer.status is not Status.VIOLATED:
        return f"initial states only: {text}"
    return text


def _summary(answer: CheckAnswer, no_proof: str) -> str:
    finding, coverage = answer.finding, answer.finding.coverage
    where = "" if finding.place is None else f" ({finding.place.path}:{finding.place.line})"
    match answer.status:
        case Status.VIOLATED if answer.violation is None:
            return f"violated: {finding.reason}{where}"
        case Status.VIOLATED:
            return _summarise_violation(answer) + _missing(answer, ";")
        case Status.SAMPLED:
            return f"only sampled: no violation in {plural(coverage.walked, 'step')} through {coverage.count}"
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


def _summarise_proof(answer: CheckAnswer, numbers: Mapping[Term, int] | None) -> str:
    assert answer.attempt is not None
    formulas = [formula for _, formula in answer.attempt.assumptions]
    names = [show(f, ONE_LINE) for f in formulas]
    if numbers is not None:
        names = list(_ranges(sorted({numbers[f] for f in formulas})))
    sizes = describe_sizes(answer.attempt.fixed_sizes, "every size")
    text = f"proved {sizes}" + (f", assuming {', '.join(names)}" if formulas else "")
    if answer.proof is not None and answer.proof.gap:
        return f"{text}; {answer.proof.gap}"
    replaced = answer.finding.coverage.replaced
    return text + (f"; the model replaces {', '.join(replaced)}" if replaced else "")


def _ranges(numbers: Sequence[int]) -> Iterator[str]:
    """References to numbered assumptions.  More than three in a row become ``(1) to (4)``."""
    for _, group in groupby(enumerate(numbers), lambda pair: pair[1] - pair[0]):
        run = [f"({number})" for _, number in group]
        yield from [f"{run[0]} to {run[-1]}"] if len(run) > 3 else run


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
    if answer.attempt is not None and answer.attempt.proved_for:
        condition = " /\\ ".join(show(formula, ONE_LINE) for formula in answer.attempt.proved_for)
        text += f"; if those constants are not intended, it is proved with ASSUME {condition}"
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
    if answer.is_settled_by_exploration:
        return "; settled by exploration, as the specification has no constants"
    if answer.proof is not None:
        return _proved_as_written(answer)
    if answer.attempt is not None and answer.attempt.objection:
        return f"; not proved: {answer.attempt.objection}"
    if answer.attempt is not None and answer.attempt.proved_for:
        return f"; proved only for {', '.join(show(f, ONE_LINE) for f in answer.attempt.proved_for)}"
    needs_proof = answer.check.kind in (CheckKind.INVARIANT, CheckKind.PROPERTY)
    tried = needs_proof and (answer.attempt or answer.finding.coverage.states)
    return f"; not proved{_missing(answer, ':')}" if tried else ""


def _missing(answer: CheckAnswer, separator: str) -> str:
    temporal = answer.attempt and answer.attempt.temporal
    said = temporal and (temporal.fairness if answer.violation else temporal.missing)
    return f"{separator} {temporal.missing}" if temporal and said else ""
