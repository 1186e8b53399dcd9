"""Sources of lemmas that need no circuit.  A source only proposes state predicates; the prover selects."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import Final

from tlaverify.kernel.term import Term
from tlaverify.models.systems.houdini import houdini
from tlaverify.search.engine.turns import Cost, pause
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.learn.proof_graph import LemmaProposal
from tlaverify.search.infer.learn.written import lemma_of
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.invariance.certify.check import MAX_OPEN_STEPS, Checked, is_cut_short
from tlaverify.search.invariance.certify.plan import ProofPlan
from tlaverify.search.invariance.certify.repairs import check_briefly, check_first_pass
from tlaverify.search.invariance.certify.unused_assumptions import drop_unused_assumptions
from tlaverify.search.invariance.outcome import Synthesised, is_open
from tlaverify.search.invariance.stages.state import InferenceRun
from tlaverify.search.invariance.stages.with_lemmas import complete


@dataclass(frozen=True, slots=True)
class LemmaSource:
    """``propose`` returns state predicates that may be invariants.  A false one only costs time.

    effort  the share of the prover's budget for each step.  The likelier the predicates, the larger.
    """

    name: str
    propose: Callable[[InferenceRun], Sequence[Term]]
    effort: float


def _propose_hints(run: InferenceRun) -> Sequence[Term]:
    """The learners get the hints, too.  But circuits cannot express all of them, and may misjudge others."""
    return run.problem.additions.hints


LEMMA_SOURCES: Final = (LemmaSource("hints", _propose_hints, effort=0.9),)


def with_proposed_lemmas(run: InferenceRun) -> Synthesised | None:
    """Try the predicates of one source after the other."""
    for source in LEMMA_SOURCES:
        if predicates := source.propose(run):
            pause(Cost.PROOF)
            run.on_status(f"trying the {source.name}")
            if found := houdini_by_prover(run, run.problem, predicates, source.effort):
                return found
    return None


def houdini_by_prover(
    run: InferenceRun, problem: Problem, predicates: Sequence[Term], effort: float
) -> Synthesised | None:
    """Drop the predicates whose steps fail. If only a few long queries failed, give them the full budget."""
    attempts: list[tuple[list[Lemma], Checked]] = []
    checker = run.checker

    def failing(lemmas: list[Lemma]) -> list[Lemma]:
        invariant = run.plan(problem, LemmaProposal(tuple(lemmas), {})).invariant
        invariant = invariant.with_all_premises(c.name for c in invariant.conjuncts)
        plan = ProofPlan(problem, invariant, implied=not attempts or attempts[-1][1].plan.implied)
        if plan.implied:
            first = check_first_pass(plan, replace(checker, effort=effort))
            plan = replace(
                plan, implied=all(k.conjunct != invariant.goal.name for k in first.steps(first.failed))
            )
        attempts.append((list(lemmas), checked := check_briefly(plan, checker, effort)))
        names = {key.conjunct for key in checked.steps(checked.failed)}
        lost = [x for x, c in zip(lemmas, invariant.lemmas, strict=True) if c.name in names]
        return lemmas if checked.unproved and not 0 < len(lost) == len(names) else lost

    def result(lemmas: Sequence[Lemma], checked: Checked) -> Synthesised:
        checked = drop_unused_assumptions(checked, checker)
        return Synthesised(checked, dict(zip(lemmas, checked.plan.invariant.lemmas, strict=True)))

    if houdini((lemma_of(p, i) for i, p in enumerate(predicates)), failing):
        return result(*attempts[-1])
    for lemmas, checked in attempts:
        if 0 < len(checked.unproved) <= MAX_OPEN_STEPS and all(map(is_cut_short, checked.unproved)):
            pause(Cost.FULL_PROOF)
            run.on_stage("proving it for constants of every size")
            found = complete(run, result(lemmas, checker.check(checked.plan)))
            return found if isinstance(found, Synthesised) and not is_open(found) else None
    return None
