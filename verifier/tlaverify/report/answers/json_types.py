"""The answers of ``verify infer`` in the shape of the schema ``infer``.  Formulas are TLA+ text."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Annotated, Literal

from msgspec import Struct

from tlaverify.check.session.outcome.judgement import Judgement
from tlaverify.check.session.outcome.transcript import ActionRow
from tlaverify.explain.refute import refutation_of
from tlaverify.explain.render.json_types import CounterexampleObject, Itf
from tlaverify.explain.render.trace_text import PrintedAction, PrintedTrace, print_trace
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.kernel.verdict import Unknown
from tlaverify.models.evaluate.values import to_text
from tlaverify.models.modelcheck.results import CheckKind, Finding, Status, Violation
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.report.answers.coverage import action_rows
from tlaverify.report.answers.property_text import flat_text, ranking_rows, step_map_rows
from tlaverify.report.answers.retries import missing_assumptions
from tlaverify.report.answers.table import summary
from tlaverify.report.answers.text import goal_name
from tlaverify.report.serialise import ANSWERED, INLINE, OPTIONAL, JsonObject
from tlaverify.search.answers.answer import (
    CheckAnswer,
    InferReport,
    OpenAttempt,
    ProofAttempt,
    RefusedAttempt,
)
from tlaverify.search.invariance.outcome import (
    Falsified,
    Inconclusive,
    Inference,
    OpenStep,
    Synthesised,
    describe_lemma,
)
from tlaverify.search.properties.outcome import PropertyOutcome
from tlaverify.solvers.schedule.result import Result

type _Results = Literal[
    "proved", "explored", "not proved", "false", "not known", "no invariant", "interrupted", "not searched"
]


class NamedFormula(Struct, frozen=True):
    name: str
    formula: str


class NeedJson(Struct, frozen=True):
    """A lemma is needed to preserve a formula under an action."""

    for_: str
    against: str


class LemmaJson(Struct, frozen=True):
    name: str
    formula: str
    needed: Sequence[NeedJson]


class UnprovedJson(Struct, frozen=True):
    id: str
    verdict: Literal["refuted", "unknown"]
    reason: str
    counterexample: CounterexampleObject | None
    formula: str


class ProofJson(Struct, frozen=True):
    """``text`` is the module that --write writes."""

    text: str
    obligations: int
    unproved: Sequence[UnprovedJson]


class CounterexampleToInduction(Struct, frozen=True):
    """A step that the lemmas do not exclude, where the search ended early.

    states    two states; one if the step evaluates an undefined expression.
    together  the variables that have these values together in no reachable state.
    missing   what kind of predicate is missing.
    """

    constants: dict[str, str]
    states: list[dict[str, str]]
    itf: Itf
    action: PrintedAction
    breaks: str
    together: Sequence[str]
    missing: str


@dataclass(frozen=True, slots=True)
class ViolationJson:
    """A behaviour that violates a property.

    conditions  replacements and other conditions on which the violation depends.
    false       the innermost part of the formula that is false.
    bindings    the quantified variables around that part.
    cause       the failed assertion, or the expression without a value.
    """

    behaviour: PrintedTrace = field(metadata=INLINE)
    shortest: bool
    conditions: Sequence[str]
    false: str | None
    bindings: Mapping[str, str]
    cause: str


class ModelJson(Struct, frozen=True):
    """The explored states of a TLC model, or of a small instance if there is no name.

    complete  whether these are all states.
    replaced  the definitions that mean something else in the model.
    walked    the steps of random walks beyond these states.
    refused   why the states could not be explored, or not all of them.
    """

    name: str
    states: int
    complete: bool
    replaced: Sequence[str]
    constraints: Sequence[str]
    reductions: Sequence[Annotated[str, Literal["SYMMETRY", "VIEW"]]]
    walked: int
    refused: str


class StepMapping(Struct, frozen=True):
    action: str
    abstract: str


class RankingJson(Struct, frozen=True):
    formula: str
    components: Sequence[str]


class TemporalJson(Struct, frozen=True):
    """The search for a temporal proof.  Without a proof, the step map and the rankings are conjectures."""

    step_map: Sequence[StepMapping]
    rankings: Sequence[RankingJson]
    lemmas: Sequence[LemmaJson]
    missing: str
    proof: ProofJson | None


class CheckJson(Struct, frozen=True):
    """A row of the table of checks.  A PROPERTY []P is an invariant.

    selected  whether it counts for the exit code.
    reason    why it is not checked, or is violated without a trace.
    """

    name: str
    kind: CheckKind
    selected: bool
    status: Status
    judgement: Judgement
    summary: str
    reason: str
    model: ModelJson | None
    assumptions: Sequence[NamedFormula]
    trace: ViolationJson | None
    temporal: TemporalJson | None


@dataclass(frozen=True, slots=True)
class InvariantJson:
    """The details of one invariant.  The optional keys exist only after a search.

    result   proved: for constants of every size; explored: true in all states of a specification without
             constants; not proved: true in small instances, but steps of the proof failed; false: in a
             reachable state; not known: false if an undecided ASSUME holds; no invariant: the search gave up;
             not searched: no search could begin.
    unsaid   assumptions that nothing states and that may be meant.
    refused  why no search could begin.
    holds_for  the model's constants in words, if only for these the property is known to be inductive with
             the lemmas.
    """

    result: Annotated[str, _Results]
    property: NamedFormula
    lemmas: Sequence[LemmaJson] = ()
    assumptions: Sequence[NamedFormula] = ()
    unsaid: Sequence[str] = ()
    open: CounterexampleToInduction | None = None
    proof: ProofJson | None = None
    module: str | None = field(default=None, metadata=OPTIONAL)
    specification: str | None = field(default=None, metadata=OPTIONAL)
    types: NamedFormula | None = field(default=None, metadata=OPTIONAL)
    trace: ViolationJson | None = None
    model: ModelJson | None = None
    refused: Sequence[str] = ()
    holds_for: str | None = field(default=None, metadata=OPTIONAL)


@dataclass(frozen=True, slots=True)
class ReportJson:
    """The answers about one model.  A single invariant is at the top level; several are in ``answers``.

    models  for a folder or several files: a document for each configuration; ``checks`` is then empty.
    """

    only_invariant: InvariantJson | None = field(metadata=INLINE)
    answers: Sequence[InvariantJson] | None = field(metadata=OPTIONAL)
    file: str = field(metadata=ANSWERED)
    specification: str = field(metadata=ANSWERED)
    configuration: str | None = field(metadata=ANSWERED)
    checks: Sequence[CheckJson]
    written: str | None = field(metadata=ANSWERED)
    models: Sequence[Annotated[JsonObject, {"document": "infer"}]] = ()
    coverage: Sequence[ActionRow] = field(default=(), metadata=ANSWERED)


def describe_report(report: InferReport, written: str | None = None) -> ReportJson:
    """``written`` is the file that has got the proofs."""
    subject = report.subject
    selected = (a for a in report.answers if a.selected and a.check.kind is CheckKind.INVARIANT)
    invariants = [_describe_invariant(answer, report.interrupted) for answer in selected]
    return ReportJson(
        only_invariant=invariants[0] if len(invariants) == 1 else None,
        answers=None if len(invariants) == 1 else invariants,
        file=subject.system.module.path,
        specification=subject.system.name,
        configuration=None if subject.model is None else subject.model.place.path,
        checks=[_describe_check(answer, report.judge(answer)) for answer in report.answers],
        written=written,
        coverage=action_rows(answer.finding for answer in report.answers),
    )


def _describe_check(answer: CheckAnswer, judgement: Judgement) -> CheckJson:
    attempt, violation = answer.attempt, answer.violation
    return CheckJson(
        name=answer.check.name,
        kind=answer.check.kind,
        selected=answer.selected,
        status=answer.status,
        judgement=judgement,
        summary=summary(answer),
        reason=answer.finding.reason if answer.status in (Status.NOT_CHECKED, Status.VIOLATED) else "",
        model=_describe_model(answer.finding),
        assumptions=_name_formulas(answer.assumptions),
        trace=None if violation is None else _describe_violation(violation),
        temporal=_describe_temporal(attempt, attempt.temporal) if attempt and attempt.temporal else None,
    )


def _describe_temporal(attempt: ProofAttempt, found: PropertyOutcome) -> TemporalJson:
    problem, outcome = attempt.problem, attempt.outcome
    checked = Synthesised(found.checked) if found.checked else outcome
    return TemporalJson(
        step_map=[StepMapping(action, abstract) for action, abstract in step_map_rows(found)],
        rankings=[RankingJson(formula, components) for formula, components in ranking_rows(found)],
        lemmas=[] if problem is None or outcome is None else _describe_lemmas(problem, outcome),
        missing=found.missing,
        proof=_describe_proof(checked) if isinstance(checked, Synthesised) else None,
    )


def _describe_violation(violation: Violation) -> ViolationJson:
    return ViolationJson(
        behaviour=print_trace(violation.trace),
        shortest=violation.shortest,
        conditions=violation.trace.given,
        false=None if violation.culprit is None else flat_text(violation.culprit),
        bindings={name: to_text(value) for name, value in violation.bindings},
        cause=violation.cause,
    )


def _describe_model(finding: Finding) -> ModelJson | None:
    coverage = finding.coverage
    if not coverage.model and not coverage.states:
        return None
    unchecked = finding.reason if finding.status is Status.NOT_CHECKED and not finding.violation else ""
    return ModelJson(
        name=coverage.model,
        states=coverage.states,
        complete=coverage.complete,
        replaced=coverage.replaced,
        constraints=coverage.constraints,
        reductions=coverage.reductions,
        walked=coverage.walked,
        refused=finding.model_refused or coverage.stopped or unchecked,
    )


def _describe_invariant(answer: CheckAnswer, interrupted: bool) -> InvariantJson:
    attempt, violation = answer.attempt or OpenAttempt(), answer.violation
    assert answer.check.formula is not None
    invariant = InvariantJson(
        result=_result_word(answer, attempt, interrupted),
        property=NamedFormula(answer.check.name, flat_text(answer.check.formula)),
        trace=None if violation is None or answer.status is Status.PROVED else _describe_violation(violation),
        model=_describe_model(answer.finding),
        refused=_list_refusals(attempt),
    )
    if attempt.problem is None or attempt.outcome is None:
        return invariant
    return _add_search(invariant, attempt.problem, attempt.outcome)


def _list_refusals(attempt: ProofAttempt) -> list[str]:
    if isinstance(attempt, RefusedAttempt):
        return [reason.message for reason in attempt.reasons]
    return [attempt.objection] if isinstance(attempt, OpenAttempt) and attempt.objection else []


def _result_word(answer: CheckAnswer, attempt: ProofAttempt, interrupted: bool) -> str:
    if answer.status is Status.PROVED:
        return "proved"
    if answer.is_settled_by_exploration:
        return "explored"
    if answer.violation is not None:
        return "false" if answer.violation.certain else "not known"
    if attempt.proved:
        return "not known"
    match None if attempt.problem is None else attempt.outcome:
        case Falsified(trace=trace):
            return "not known" if trace.given else "false"
        case Inconclusive() as stuck:
            return "interrupted" if stuck.interrupted else "no invariant"
        case Synthesised(checked=checked):  # only the certificate makes it "proved"
            return "interrupted" if checked.interrupted else "not proved"
    return "interrupted" if interrupted and not isinstance(attempt, RefusedAttempt) else "not searched"


def _add_search(invariant: InvariantJson, problem: Problem, outcome: Inference) -> InvariantJson:
    """Add the result of the search for a proof, with the same contents as the text output."""
    missing: Sequence[Term] = ()
    if isinstance(outcome, Falsified):
        missing = outcome.missing_assumptions
    elif isinstance(outcome, Synthesised) and outcome.checked.unproved:
        missing = missing_assumptions(problem, outcome)
    definitions = problem.system.definitions
    assumed = (
        outcome.list_assumptions(problem) if isinstance(outcome, Synthesised) else problem.list_assumptions()
    )
    return replace(
        invariant,
        module=problem.additions.module or problem.system.module.name,
        specification=problem.system.name,
        property=NamedFormula(goal_name(problem), flat_text(unfold_head(problem.goal, definitions))),
        types=NamedFormula(problem.typing.name, flat_text(unfold_head(problem.typing.formula, definitions))),
        assumptions=_name_formulas(assumed),
        unsaid=[flat_text(formula) for formula in missing],
        lemmas=_describe_lemmas(problem, outcome),
        open=_describe_open_step(outcome.open)
        if isinstance(outcome, Inconclusive) and outcome.open
        else None,
        proof=_describe_proof(outcome) if isinstance(outcome, Synthesised) else None,
        holds_for=outcome.holds_for or None if isinstance(outcome, Inconclusive) else None,
    )


def _describe_lemmas(problem: Problem, outcome: Inference) -> list[LemmaJson]:
    if isinstance(outcome, Falsified):
        return []
    if isinstance(outcome, Inconclusive):
        lemmas = tuple(describe_lemma(lemma, problem) for lemma in outcome.lemmas)
    else:
        lemmas = outcome.list_lemmas(goal_name(problem))
    return [LemmaJson(x.name, flat_text(x.formula), [NeedJson(*need) for need in x.needs]) for x in lemmas]


def _describe_open_step(step: OpenStep) -> CounterexampleToInduction:
    trace = print_trace(step.way)
    # The headline of a trace speaks of a behaviour, but this step does not begin in an initial state.
    about = f"a counterexample to induction for {step.action}; its first state need not be reachable"
    return CounterexampleToInduction(
        constants=trace.constants,
        states=trace.states,
        itf=trace.itf | {"#meta": trace.itf["#meta"] | {"description": about}},
        action=trace.actions[0] if trace.actions else PrintedAction(step.action, []),
        breaks=flat_text(step.way.goal),
        together=[value.name for value in step.apart.values],
        missing=step.apart.describe(),
    )


def _describe_proof(found: Synthesised) -> ProofJson:
    checked = found.checked
    goals = {o.id: o.goal for o in checked.obligations}
    return ProofJson(
        text=checked.text,
        obligations=len(checked.results),
        unproved=[
            _describe_unproved(r, checked.find_statement(r) or flat_text(goals[r.id]))
            for r in checked.unproved
        ],
    )


def _describe_unproved(result: Result, formula: str) -> UnprovedJson:
    if refutation := refutation_of(result.verdict):
        return UnprovedJson(result.id, "refuted", "", refutation.as_object(), formula)
    reason = result.verdict.reason if isinstance(result.verdict, Unknown) else ""
    return UnprovedJson(result.id, "unknown", reason, None, formula)


def _name_formulas(formulas: Iterable[tuple[str, Term]]) -> list[NamedFormula]:
    return [NamedFormula(name, flat_text(formula)) for name, formula in formulas]
