"""The table with the answers to all checks of a question."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby
from typing import Final

from tlaverify.check.session.outcome.results import MAY_BE_VACUOUS
from tlaverify.explain.layout import enumerated
from tlaverify.kernel.term import Term
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.modelcheck.results import CheckKind, Status
from tlaverify.report.answers.rows import explored_summary, model_rows, with_scope
from tlaverify.report.sizes import describe_sizes
from tlaverify.search.answers.answer import (
    CheckAnswer,
    FailedAttempt,
    InferReport,
    OpenAttempt,
    ProvedAttempt,
)
lazy from tlaverify.search.invariance.outcome import Inconclusive

_MAX_SCOPE: Final = 80
"""A row leaves a longer description of the guesses to its list of assumptions."""


def title(report: InferReport) -> str:
    """The specification, its module and the configuration: ``Spec of Lift.tla, with Lift.cfg``."""
    system, model = report.subject.system, report.subject.model
    about = f"{system.name} of {system.module.path}" if system.name else system.module.path
    return f"{about}, with {model.name}" if model is not None else f"{about}, without a TLC configuration"


def table_lines(report: InferReport, width: int) -> Iterator[str]:
    """The title, a row for each check, the assumptions of the proofs, and hints."""
    yield title(report) + (" (interrupted)" if report.interrupted else _mention_vacuity(report))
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
    proofs = [a.attempt for a in selected if isinstance(a.attempt, ProvedAttempt)]
    fixed = dict.fromkeys(size for proof in proofs for size in proof.fixed_sizes)
    guesses = dict.fromkeys(guess for proof in proofs for guess in proof.guesses)
    switches = dict.fromkeys(switch for proof in proofs for switch in proof.switches)
    sizes = describe_sizes(
        [*fixed], [*guesses], "every size", switches=[*switches], bounds=report.premise.bounds
    )
    text = f"{title(report)}: {plural(len(selected), 'check')} passed, {proved} proved {sizes}"
    if explored := sum(a.is_settled_by_exploration for a in selected):
        text += f", {explored} settled by exploration"
    assumed = _assumptions(report)
    text += f", under {plural(len(assumed), 'assumption')}" if assumed else ""
    text += _mention_vacuity(report)
    partial = [c for a in selected if (c := a.finding.coverage).states and not c.complete]
    return f"{text}; only {partial[0].extent} were explored" if partial else text


def _mention_vacuity(report: InferReport) -> str:
    return MAY_BE_VACUOUS if any(judgement.doubts for judgement in report.judgements) else ""


def _assumptions(report: InferReport) -> dict[Term, str]:
    """What the proofs assume, each with its name or with where it comes from."""
    proved = (answer for answer in report.answers if answer.status is Status.PROVED)
    return {formula: origin for answer in proved for origin, formula in answer.assumptions}


def summary(answer: CheckAnswer, numbers: Mapping[Term, int] | None = None) -> str:
    """The answer in a few words, with the assumptions and conditions on which it rests.

    numbers  if given, the assumptions are listed elsewhere, and these numbers refer to them.
    """
    if answer.status is Status.PROVED:
        return with_scope(answer, _summarise_proof(answer, numbers))
    return explored_summary(answer, _no_proof(answer), _remark_on_violation(answer))


def _summarise_proof(answer: CheckAnswer, numbers: Mapping[Term, int] | None) -> str:
    assert isinstance(answer.attempt, ProvedAttempt)
    formulas = [formula for _, formula in answer.attempt.assumptions]
    names = [show(f, ONE_LINE) for f in formulas]
    if numbers is not None:
        names = list(_ranges(sorted({numbers[f] for f in formulas})))
    proof = answer.attempt
    sizes = describe_sizes(
        proof.fixed_sizes, proof.guesses, "every size", switches=proof.switches, bounds=answer.premise.bounds
    )
    if proof.guesses and len(sizes) > _MAX_SCOPE:
        sizes = describe_sizes(
            [*proof.fixed_sizes, "constants like the model's"],
            switches=proof.switches,
            bounds=answer.premise.bounds,
        )
    text = f"proved {sizes}" + (f", assuming {', '.join(names)}" if formulas else "")
    if not answer.premise.has_example:
        return f"{text}, but {enumerated((*answer.premise.evidence, *answer.premise.doubts))}"
    if answer.proof is not None and answer.proof.gap:
        return f"{text}; {answer.proof.gap}"
    replaced = answer.finding.coverage.replaced
    return text + (f"; the model replaces {', '.join(replaced)}" if replaced else "")


def _ranges(numbers: Sequence[int]) -> Iterator[str]:
    """References to numbered assumptions.  More than three in a row become ``(1) to (4)``."""
    for _, group in groupby(enumerate(numbers), lambda pair: pair[1] - pair[0]):
        run = [f"({number})" for _, number in group]
        yield from [f"{run[0]} to {run[-1]}"] if len(run) > 3 else run


def _proved_as_written(answer: CheckAnswer) -> str:
    """The remark about a proof that does not decide the check."""
    if answer.proof is None:
        return ""
    if answer.decision.contradictory:
        return "; also proved, which is an internal error"
    but = f", but {answer.proof.gap}" if answer.proof.gap else ""
    return f"; proved for the specification as written{but}"


def _no_proof(answer: CheckAnswer) -> str:
    if answer.is_settled_by_exploration:
        return "; settled by exploration, as the specification has no constants"
    if answer.proof is not None:
        return _proved_as_written(answer)
    if isinstance(answer.attempt, OpenAttempt) and answer.attempt.objection:
        return f"; not proved: {answer.attempt.objection}"
    if isinstance(answer.attempt, FailedAttempt) and answer.attempt.proved_for:
        return f"; proved only for {', '.join(show(f, ONE_LINE) for f in answer.attempt.proved_for)}"
    outcome = answer.attempt and answer.attempt.outcome
    if isinstance(outcome, Inconclusive) and outcome.holds_for:
        return f"; holds for {outcome.holds_for}; not proved for every size"
    needs_proof = answer.check.kind in (CheckKind.INVARIANT, CheckKind.PROPERTY)
    tried = needs_proof and (answer.attempt or answer.finding.coverage.states)
    return f"; not proved{_missing(answer, ':')}" if tried else ""


def _missing(answer: CheckAnswer, separator: str) -> str:
    temporal = answer.attempt and answer.attempt.temporal
    said = temporal and (temporal.fairness if answer.violation else temporal.missing)
    return f"{separator} {temporal.missing}" if temporal and said else ""


def _remark_on_violation(answer: CheckAnswer) -> str:
    text = ""
    if isinstance(answer.attempt, FailedAttempt) and answer.attempt.proved_for:
        condition = " /\\ ".join(show(formula, ONE_LINE) for formula in answer.attempt.proved_for)
        text += f"; if those constants are not intended, it is proved with ASSUME {condition}"
    return text + _proved_as_written(answer) + _missing(answer, ";")
