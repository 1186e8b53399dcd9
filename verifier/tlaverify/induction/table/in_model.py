"""Check a candidate in states.  The cells are about the module as written, and know no errors."""

from collections.abc import Sequence
from pathlib import Path
from typing import Final

from tlaverify.check.session.modules.find_model import resources_of
from tlaverify.induction.finite.decider import CellDecider
from tlaverify.induction.finite.last_check import UNTESTED, list_last_checks
from tlaverify.induction.question.assertions import calls_assert, note_sample, sample_assertions
from tlaverify.induction.question.context import QuestionContext
from tlaverify.induction.table.conjuncts import CandidateInvariant
from tlaverify.induction.table.table import ModelOutcome
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.escapes import quote_path
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, conjunction
from tlaverify.models.evaluate.values import to_text
from tlaverify.models.modelcheck.decision import ModelAnswer
from tlaverify.models.modelcheck.results import (
    ASSERTIONS,
    Check,
    CheckKind,
    Coverage,
    Finding,
    Status,
    Violation,
)
from tlaverify.models.states.tlc.record import NO_OVERRIDES
lazy from tlaverify.induction.question.pacing import PacedExploration, has_assertions
lazy from tlaverify.induction.table.reachable import open_model, ranges_over_numbers
lazy from tlaverify.models.modelcheck.exploration import MAX_STATES, ExplorationListener

_BRIEF_SECONDS: Final = 0.1
"""The nominal seconds for finding errors in a model whose checks are all proved.

The user runs this command after each edit, and the last step may take twice as long as planned.
"""
_FEW_STATES: Final = 20
"""A check that quantifies over all numbers can take a twentieth of a second in each state."""


def check_in_model(
    context: QuestionContext,
    given: Sequence[tuple[str, Term]],
    assumptions: Sequence[Term] | None,
    max_states: int | None,
) -> ModelOutcome:
    """Explore the subject's model for the named state predicates. Raises KeyboardInterrupt.

    assumptions  those of the proof; None if the candidate is not proved.  The model is then explored only if
                 it replaces definitions, because the conjuncts have been tested already.
    max_states   if None, a model that the proof covers, or that was only found nearby, is explored briefly.

    The predicates are not split into conjuncts, because the model may replace a whole conjunction.
    """
    checks = tuple(Check(CheckKind.INVARIANT, name, formula) for name, formula in dict.fromkeys(given))
    subject = context.subject
    resources = resources_of(context.prover.options.jobs, context.prover.options.memory)
    opened = open_model(context, checks, ExplorationListener(status=context.status), resources)
    if (exploration := opened.exploration) is None:
        return ModelOutcome(warnings=opened.warnings)
    replaced = exploration.replaced_in([*subject.system.assumed, *(formula for _, formula in given)])
    if assumptions is None and not replaced:
        return ModelOutcome()
    proofs = {} if assumptions is None else {c: exploration.proof(c, assumptions) for c in checks}
    notes: tuple[Diagnostic, ...] = ()
    is_covered = proofs and not any(proof.gap for proof in proofs.values())
    is_aside = bool(proofs) and max_states is None and _is_only_nearby(context)
    if max_states is None and (is_covered or is_aside) and not has_assertions(context.subject):
        paced = PacedExploration(exploration, MAX_STATES)
        is_slow = any(ranges_over_numbers(check, subject.system) for check in checks)
        paced.explore_before_passing(_FEW_STATES if is_slow else MAX_STATES, _BRIEF_SECONDS)
        exploration.finish(paced.limit, proofs, until_violated=True)
        notes = paced.list_notes()
        if not is_covered:
            config = quote_path(exploration.model.name)
            hint = f"the proof does not cover that model; --config {config} explores it all"
            notes = tuple(replace(note, hints=(hint,)) for note in notes)
    else:
        exploration.finish(max_states or MAX_STATES, proofs, until_violated=True)
    answers = [ModelAnswer(check, finding) for check, finding in exploration.problems().items()]
    answers += (ModelAnswer(c, exploration.finding(c), proof=proofs.get(c)) for c in checks)
    outcome = ModelOutcome(replaced=replaced, warnings=(*exploration.warnings, *notes))
    if violated := tuple(answer for answer in answers if answer.status is Status.VIOLATED):
        return replace(outcome, violated=violated)
    # After a brief look, a note says how many states were explored.
    judged = [answer for answer in answers if not (is_aside and notes) or answer.finding.failed]
    if failures := [why for answer in judged if (why := _describe_failure(answer))]:
        return replace(outcome, failure=failures[0])
    covered = all(answer.decision.covered for answer in answers)
    return outcome if covered else replace(outcome, extent=exploration.coverage.extent)


def _is_only_nearby(context: QuestionContext) -> bool:
    """Whether the model belongs to another module, and the user has named neither it nor its checks."""
    question, model = context.question, context.subject.model
    is_named = question.configuration or question.overrides != NO_OVERRIDES or not question.properties
    return not is_named and model is not None and Path(model.module.path).name != question.file.name


def check_assertions(
    decider: CellDecider, given: Sequence[tuple[str, Term]], max_states: int
) -> ModelOutcome:
    """Look for a failed Assert with the fixed constants of the question, or else with small ones."""
    invariants = [formula for _, formula in given]
    if not calls_assert(decider.system, invariants):
        return ModelOutcome()
    instances = decider.constants.instances if decider.is_decisive and not decider.constants.unknowns else ()
    finding = sample_assertions(decider.system, invariants, max_states, instances)
    if finding.status is Status.VIOLATED:
        return ModelOutcome((ModelAnswer(ASSERTIONS, finding),))
    if decider.is_decisive and len(instances) == 1 and finding.coverage.complete:
        return ModelOutcome()
    return ModelOutcome(warnings=(note_sample(finding),), leaves_assertions=True)


def check_last(
    decider: CellDecider, given: Sequence[tuple[str, Term]], candidate: CandidateInvariant
) -> tuple[ModelOutcome, str]:
    """Test an answer whose cells only hold, so that no certificate covers it.  Raises KeyboardInterrupt.

    Returns the invariants that are false, and an objection if some other step breaks the candidate.
    """
    invariants, coverage, tested = dict(given), Coverage(decider.constants.model), False
    assumed = candidate.added, *candidate.proved
    types = [conjunct.formula for conjunct in candidate.conjuncts if conjunct.name in assumed]
    typed = conjunction([*types, candidate.formula])
    for instance, fixed in zip(decider.constants.instances, decider.fix_systems({"": typed}), strict=True):
        for test in list_last_checks(decider.system, instance, fixed, decider.prover.pool):
            violated = []
            for name, trace in test.find_violations(invariants).items():
                finding = Finding(Status.VIOLATED, coverage, Violation(trace, shortest=False))
                violated.append(ModelAnswer(Check(CheckKind.INVARIANT, name, invariants[name]), finding))
            if violated:
                return ModelOutcome(tuple(violated)), ""
            if step := test.find_breaking_step(typed, candidate.formula):
                before, after = (", ".join(f"{v.name} = {to_text(x)}" for v, x in s.items()) for s in step)
                found = f"the step from {before} to {after} breaks the invariant"
                return ModelOutcome(), f"the cells hold, but for the model checker {found}"
            tested |= test.has_tested
    return ModelOutcome(warnings=() if tested else (Diagnostic("weak-check", UNTESTED, severity="note"),)), ""


def _describe_failure(answer: ModelAnswer) -> str:
    """Why the model does not pass the check; empty if it does, or if an unproved candidate is true so far."""
    finding = answer.finding
    if answer.decision.passed:
        return ""
    if finding.status is Status.NOT_CHECKED or finding.coverage.stopped or answer.proof is None:
        return finding.reason or finding.coverage.stopped
    return f"only {finding.coverage.extent} were explored, and {answer.proof.gap}"
