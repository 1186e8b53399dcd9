"""The stages that learn no clauses: the property alone, each state, and the module's own predicates."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import chain
from typing import Final

from tlaverify.infer.certify.check import QUICK, Checked, ProofChecker
from tlaverify.infer.certify.few_states import few_states
from tlaverify.infer.certify.plan import Conjunct, Invariant, ProofPlan, goal_of, invariant_of
from tlaverify.infer.certify.repairs import FailedProof, check_first_pass, check_with_repairs, weaker_types
from tlaverify.infer.certify.unused_assumptions import drop_unused_assumptions
from tlaverify.infer.clauses.lemma import Lemma
from tlaverify.infer.cti.oracle import CtiOracle
from tlaverify.infer.cti.refusal import TOO_LARGE, NotSearched
from tlaverify.infer.learn.proof_graph import ProofGraph, has_cti
from tlaverify.infer.learn.strategy import STRATEGIES
from tlaverify.infer.learn.synthesis import Synthesis
from tlaverify.infer.learn.written import lemma_of, true_definitions
from tlaverify.infer.outcome import Inconclusive, Synthesised, is_open
from tlaverify.infer.premises.conditional_types import conditional_types
from tlaverify.infer.premises.kept_types import with_inductive
from tlaverify.infer.problem.fresh_names import unused_name
from tlaverify.infer.problem.problem import Problem
from tlaverify.infer.problem.types import Typing, typing_of
from tlaverify.infer.stages.state import InferenceRun
from tlaverify.infer.stages.with_lemmas import complete, search_and_prove
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.term import Apply, disjunction
from tlaverify.states.problems import NotExplored
from tlaverify.systems.houdini import houdini

_PLAIN_EFFORT: Final = 0.1
_STATES_EFFORT: Final = 0.9
_WRITTEN_EFFORT: Final = 0.25
"""Shares of the prover's budget: for a proof without lemmas, by enumeration, and with written predicates."""
_STRATEGY: Final = STRATEGIES["own-predicates"]


def without_lemmas(run: InferenceRun) -> Synthesised | None:
    """Prove the property with its types alone, which suffices for a third of all properties."""
    checked, original = _check_plainly(run), run.problem
    for typing in _conditional_types(run) if checked.loses_types else ():
        run.problem = replace(original, typing=typing)
        again = _check_plainly(run)
        if not again.unproved or typing.types == original.typing.types:
            checked = again
            break
        run.problem = original
    problem, plan = run.problem, ProofPlan(run.problem, invariant_of(run.problem))
    if checked.loses_types:
        run.on_slow()
    weaker = (
        () if checked.is_hopeless(checked.results) else weaker_types(FailedProof(plan, checked, run.checker))
    )
    for attempt in chain(
        [checked], (_check_briefly(replace(plan, invariant=i), run.checker) for i in weaker)
    ):
        if not attempt.unproved:
            return Synthesised(drop_unused_assumptions(attempt, run.checker))
    if (checked.loses_types or checked.plan.invariant.types.needs) and not problem.typing.missing:
        run.problem, run.widened = (
            replace(problem, typing=problem.typing.wider(problem.system.definitions)),
            True,
        )
    return None


def _check_plainly(run: InferenceRun) -> Checked:
    plan = ProofPlan(run.problem, invariant_of(run.problem))
    optional = frozenset(run.problem.from_model)
    checked = check_first_pass(replace(plan, optional=optional), replace(run.checker, effort=_PLAIN_EFFORT))
    if checked.unproved and (checked.loses_types or not _needs_lemmas(run)):
        return _check_briefly(plan, run.checker)
    return checked


def _check_briefly(plan: ProofPlan, checker: ProofChecker, effort: float = QUICK) -> Checked:
    checked = check_with_repairs(plan, replace(checker, effort=effort, brief=True))
    if checked.interrupted:
        raise KeyboardInterrupt
    return checked


def _needs_lemmas(run: InferenceRun) -> bool:
    """Whether the goal has a CTI in the smallest instance."""
    with suppress(NotExplored, *TOO_LARGE):
        if len(run.problem.typing.types) == len(run.problem.system.variables) and (
            sample := run.few().smallest()
        ):
            return has_cti([CtiOracle(run.problem, sample, _STRATEGY.sizes.ground_limits[0])], (), None)
    return False


def _conditional_types(run: InferenceRun) -> Iterator[Typing]:
    """Yield type invariants that conditional types make inductive: for all variables, then for the goal's."""
    problem, whole = run.problem, run.problem.typing
    try:
        sample = run.few().smallest()
    except NotExplored:
        return
    needed = whole.only(variables_in(problem.goal, problem.system.definitions))
    for typing in (whole,) if needed.types == whole.types else (whole, needed):
        facts = [] if sample is None else list(conditional_types(typing, sample))
        if stronger := with_inductive(replace(problem, typing=typing), facts, run.checker.prover):
            yield stronger


def by_enumeration(run: InferenceRun) -> Synthesised | None:
    """If there are few reachable states, prove that their disjunction is inductive."""
    run.on_status("looking at each state")
    problem = run.small or run.problem
    if not (states := few_states(problem)):
        return None
    goal = goal_of(problem)
    every = Conjunct(
        unused_name("States", (*problem.system.module.scope.names, goal.name)), disjunction([*states])
    )
    plan = ProofPlan(problem, Invariant(every, goal), states=states)
    checked = check_with_repairs(plan, replace(run.checker, effort=_STATES_EFFORT))
    return None if checked.unproved and not checked.interrupted else Synthesised(checked, states=len(states))


def with_own_predicates(run: InferenceRun) -> Synthesised | Inconclusive | None:
    """Select an invariant among the module's predicates: by SAT, or by the prover if there is no circuit."""
    run.on_status("trying the module's own predicates")
    problem = run.problem
    if not (predicates := true_definitions(run.few())):
        return None
    own = next(filter(None, (typing_of(problem.system, p, "") for p in predicates)), None)
    if own is not None and not problem.typing.name and len(own.types) < len(problem.system.variables):
        problem = replace(problem, typing=own)  # the predicates state the other types in other words
    elif problem.typing.missing is None:
        with suppress(NotExplored, NotSearched):
            result = search_and_prove(run, Synthesis(problem, _STRATEGY, instances=run.few()))
            return None if result is None or is_open(result := complete(run, result)) else result
    run.on_slow()
    return _houdini_by_prover(problem, run.checker, predicates)


def _houdini_by_prover(
    problem: Problem, checker: ProofChecker, predicates: Sequence[Apply]
) -> Synthesised | None:
    attempts: list[Checked] = []

    def failing(lemmas: list[Lemma]) -> list[Lemma]:
        invariant = invariant_of(problem, ProofGraph(tuple(lemmas), {}))
        invariant = invariant.with_all_premises(c.name for c in invariant.conjuncts)
        plan = ProofPlan(problem, invariant, implied=not attempts or attempts[-1].plan.implied)
        if plan.implied:
            first = check_first_pass(plan, replace(checker, effort=_WRITTEN_EFFORT))
            plan = replace(
                plan, implied=all(k.conjunct != invariant.goal.name for k in first.steps(first.failed))
            )
        attempts.append(checked := _check_briefly(plan, checker, _WRITTEN_EFFORT))
        names = {key.conjunct for key in checked.steps(checked.failed)}
        lost = [x for x, c in zip(lemmas, invariant.lemmas, strict=True) if c.name in names]
        return lemmas if checked.unproved and not 0 < len(lost) == len(names) else lost

    if not (kept := houdini((lemma_of(p, i) for i, p in enumerate(predicates)), failing)):
        return None
    checked = drop_unused_assumptions(attempts[-1], checker)
    return Synthesised(checked, dict(zip(kept, checked.plan.invariant.lemmas, strict=True)))
