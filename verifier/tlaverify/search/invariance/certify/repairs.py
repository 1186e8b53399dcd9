"""Check a proof, and repair it while steps fail: first by other citations, then by another invariant."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from typing import Final, TypeAlias

from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.term import Term, conjunction
from tlaverify.kernel.verdict import Refuted
from tlaverify.models.systems.actions import is_about_one_action
from tlaverify.search.graph.facts.helpers import Helpers
from tlaverify.search.infer.premises.kept_types import kept_types
from tlaverify.search.infer.problem.types import Typing, typing_of
from tlaverify.search.invariance.certify.check import QUICK, Checked, ProofChecker, in_batches, is_cut_short
from tlaverify.search.invariance.certify.choose_facts import (
    is_about_sizes,
    mentions_sizes,
    other_facts,
    with_first_facts,
)
from tlaverify.search.invariance.certify.of_elements import of_elements
from tlaverify.search.invariance.certify.plan import Invariant, ProofPlan, StepKey
from tlaverify.solvers.schedule.result import HORIZONS

_RETRY_EFFORT: Final = 0.5
"""The share of the budget for retrying the steps of single actions that ran out of resources."""
_QUORUM_EFFORT: Final = 0.2
"""The share of the budget with which a step tries the theorems about quorums one by one."""
_HORIZON_EFFORT: Final = 0.95
"""The passes with a bounded horizon have small budgets, so a trial gives them nearly all."""

_MAX_SINGLE_RETRIES: Final = 2
"""After this many steps have needed the optional assumptions, all remaining steps cite them."""

StepRepair: TypeAlias = Callable[[Checked, ProofChecker], Checked]
"""Returns a proof of the same invariant with other steps, or the given proof."""


def check_first_pass(plan: ProofPlan, checker: ProofChecker, split: bool = False) -> Checked:
    """Run the portfolio's first passes, and stop at the first failure. Raises KeyboardInterrupt.

    A step cites the optional assumptions only after it has failed without them. With ``split``, a step that
    still runs out of resources is split into one substep for each action.
    """
    plan, checker = with_first_facts(plan), replace(checker, brief=True, first_pass=True)
    may_help = any(not mentions_sizes(plan, [a]) or is_about_sizes(plan) for a in plan.optional)
    while True:
        checked = checker.check(plan)
        failed = checked.steps(checked.failed)
        long = checked.steps(filter(is_cut_short, checked.failed))
        if not failed or any(key.conjunct in plan.invariant.proved for key in failed):
            return checked
        if may_help and not any(plan.step(key).optional for key in failed):
            if sum(step.optional for step in plan.steps.values()) >= _MAX_SINGLE_RETRIES:
                failed |= checked.steps(r for r in checked.unproved)
            plan = plan.with_steps(failed, optional=True)
            if split:  # a step that has run out of resources would do so again
                plan = plan.with_steps((key for key in long if _can_split(plan, key)), split=True)
        elif split and long == failed and all(_can_split(plan, key) for key in long):
            plan = plan.with_steps(long, split=True)
        elif (again := _assume_next_state(checked, checker)) is not checked:
            plan = again.plan
        else:
            return checked


def _can_split(plan: ProofPlan, key: StepKey) -> bool:
    system = plan.problem.system
    single = any(c.name == key.conjunct and is_about_one_action(c.formula, system) for c in plan.step_goals)
    whole = key.theorem == "consecution" and not plan.step(key).split
    return whole and len(system.actions) > 1 and not single


def check_with_repairs(plan: ProofPlan, checker: ProofChecker) -> Checked:
    """Check the proof, and apply the step repairs in order until it is proved."""
    if plan.families:
        trial = replace(checker, effort=min(checker.effort, _QUORUM_EFFORT))
        quick = trial.check(plan)
        if quick.unproved and not quick.interrupted:  # one such query costs less than all variants
            quick = replace(checker, effort=_HORIZON_EFFORT * checker.effort, encodings=HORIZONS).check(plan)
        quick = _one_quorum_fact(quick, trial)
        return quick if quick.interrupted else _one_quorum_fact(checker.check(quick.plan), checker)
    plan = with_first_facts(plan)
    if plan.states:
        return checker.check(plan)
    checked = checker.check(with_quick_facts(plan, checker))
    for repair in STEP_REPAIRS:
        if checked.unproved and not checked.interrupted:
            checked = repair(checked, checker)
    return checked


def check_briefly(plan: ProofPlan, checker: ProofChecker, effort: float = QUICK) -> Checked:
    """Like ``check_with_repairs``, but it stops at the first failure.  Raises KeyboardInterrupt."""
    checked = check_with_repairs(plan, replace(checker, effort=effort, brief=True))
    if checked.interrupted:
        raise KeyboardInterrupt
    return checked


def with_quick_facts(plan: ProofPlan, checker: ProofChecker) -> ProofPlan:
    """Choose facts about finite sets by quick queries. Unhelpful facts would use up the full budget."""
    if not is_about_sizes(plan):
        return plan
    checker = replace(checker, effort=QUICK, first_pass=True)
    tried: set[StepKey] = set()
    while failed := (checked := checker.check(plan)).steps(checked.failed) - tried:  # only the first failures
        tried |= failed
        for facts in other_facts(plan):
            if failed:
                trial = checker.check(plan.with_steps(failed, facts=facts))
                plan = plan.with_steps(failed - trial.steps(trial.unproved), facts=facts)
                failed &= trial.steps(trial.unproved)
    return plan


def _one_quorum_fact(checked: Checked, checker: ProofChecker) -> Checked:
    """Retry each failed step with one quorum theorem at a time, then with none. Others can mislead."""
    for choice in range(max(map(len, checked.plan.families.values())) + 1):
        failed = {r.step for r in checked.unproved}
        if not failed or checked.interrupted:
            break
        keys = {step: checked.keys[step] for step in failed & checked.keys.keys()}
        trial = checker.check(checked.plan.with_steps(keys.values(), quorum_fact=choice))
        if (left := {r.step for r in trial.unproved}) < failed:
            solved = (key for step, key in keys.items() if step not in left)
            checked = checker.check(checked.plan.with_steps(solved, quorum_fact=choice))
        if trial.interrupted:
            return replace(checked, interrupted=True)
    return checked


def _split_by_action(checked: Checked, checker: ProofChecker) -> Checked:
    """Give each action a step of its own where a consecution step ran out of resources."""
    long = [k for k in checked.steps(filter(is_cut_short, checked.unproved)) if _can_split(checked.plan, k)]
    if not long:
        return checked
    split = checker.check(checked.plan.with_steps(long, split=True))
    if checker.effort < _RETRY_EFFORT and not split.interrupted:
        split = _retry_exhausted(split, replace(checker, effort=_RETRY_EFFORT))
    if split.interrupted:
        return replace(checked, interrupted=True)
    return split if len(split.unproved) <= len(checked.unproved) else checked


def _retry_exhausted(checked: Checked, checker: ProofChecker) -> Checked:
    indices = [i for i, r in enumerate(checked.results) if is_cut_short(r)]
    obligations, results = checked.obligations, list(checked.results)
    try:
        for batch in in_batches(indices) if checker.brief else [indices]:
            for number, result in checker.obligations.results(
                [obligations[i] for i in batch], checker.options()
            ):
                results[batch[number]] = result
            if checker.brief and checked.is_hopeless(results[i] for i in batch):
                break
    except KeyboardInterrupt:
        return replace(checked, interrupted=True)
    return replace(checked, results=tuple(results))


def _assume_whole_invariant(checked: Checked, checker: ProofChecker) -> Checked:
    """Let failed consecution steps assume all conjuncts. The types, in particular, may need lemmas."""
    failed = (k.conjunct for k in checked.steps(checked.unproved) if k.theorem == "consecution")
    invariant = checked.plan.invariant.with_all_premises(failed)
    if invariant == checked.plan.invariant:
        return checked
    return checker.check(with_first_facts(replace(checked.plan, invariant=invariant)))


def _assume_next_state(checked: Checked, checker: ProofChecker) -> Checked:
    """Let failed step goals assume the lemmas in the next state, too, if that proves them."""
    plan, goals = checked.plan, {c.name for c in checked.plan.step_goals if len(c.needs) > 1}
    failed = {k for k in checked.steps(checked.failed) if k.conjunct in goals and not plan.step(k).primed}
    if not failed:
        return checked
    again = checker.check(plan.with_steps(failed, primed=True))
    if again.interrupted:
        return replace(checked, interrupted=True)
    solved = failed - again.steps(again.unproved)
    return checker.check(plan.with_steps(solved, primed=True)) if solved else checked


def _other_facts(checked: Checked, checker: ProofChecker) -> Checked:
    """At full effort, let the failed steps try each group of facts about finite sets."""
    for facts in other_facts(checked.plan) if checker.effort == 1 and is_about_sizes(checked.plan) else ():
        if checked.unproved and not checked.interrupted:
            checked = checker.check(checked.plan.with_steps(checked.steps(checked.unproved), facts=facts))
    return checked


def _expand_helpers(checked: Checked, checker: ProofChecker) -> Checked:
    """Let the failed steps expand the large helper definitions, instead of citing their equations."""
    if not checked.plan.large_helpers:
        return checked
    again = checker.check(checked.plan.with_steps(checked.steps(checked.failed), helpers=Helpers.EXPANDED))
    if again.interrupted:
        return replace(checked, interrupted=True)
    return again if len(again.unproved) < len(checked.unproved) else checked


STEP_REPAIRS: Final[tuple[StepRepair, ...]] = (
    _split_by_action,
    _expand_helpers,
    _assume_whole_invariant,
    _assume_next_state,
    _other_facts,
)


@dataclass(frozen=True, slots=True)
class FailedProof:
    """``checked`` is the best attempt at ``plan``. ``holds`` tests a predicate in all sampled states."""

    plan: ProofPlan
    checked: Checked
    checker: ProofChecker
    holds: Callable[[Term], bool] = lambda _: False


def weaker_types(failed: FailedProof) -> Iterator[Invariant]:
    """If the type invariant is unproved, yield weaker ones: empty, cut to the needed variables, inductive."""
    plan, problem, checked = failed.plan, failed.plan.problem, failed.checked
    if not any(map(checked.is_about_types, checked.unproved)):
        return
    if typing_of(problem.system, problem.goal, "") is not None and problem.typing.name != problem.name:
        yield _with_types(plan, problem.typing.only(()))  # the goal states the types that it needs
    if (needed := with_needed_types(plan)) != plan.invariant:
        yield needed
    if not checked.is_hopeless(checked.unproved):
        yield _with_types(plan, kept_types(problem, failed.checker.prover))


def with_needed_types(plan: ProofPlan) -> Invariant:
    """Keep only the types of the variables that the goal and the lemmas mention."""
    problem, invariant = plan.problem, plan.invariant
    whole = conjunction([*(c.formula for c in (invariant.goal, *invariant.lemmas)), *problem.steps])
    typing = problem.typing.only(variables_in(whole, problem.system.definitions))
    return (
        plan.invariant if len(typing.types) in (0, len(problem.typing.types)) else _with_types(plan, typing)
    )


def _with_types(plan: ProofPlan, typing: Typing) -> Invariant:
    return plan.invariant.with_types(typing.formula, plan.problem.system.module.scope.names)


def _lemmas_on_elements(failed: FailedProof) -> Iterator[Invariant]:
    """If steps are unknown, let the lemmas about records quantify over set elements (``of_elements``)."""
    checked, invariant = failed.checked, failed.plan.invariant
    if checked.is_hopeless(checked.unproved) and not any(
        isinstance(r.verdict, Refuted) for r in checked.unproved
    ):
        taken = failed.plan.problem.system.module.scope.names
        lemmas = tuple(
            c if c.earlier else replace(c, formula=of_elements(c.formula, failed.holds, taken))
            for c in invariant.lemmas
        )
        if lemmas != invariant.lemmas:
            yield replace(invariant, lemmas=lemmas)


INVARIANT_REPAIRS: Final[tuple[Callable[[FailedProof], Iterator[Invariant]], ...]] = (
    weaker_types,
    _lemmas_on_elements,
)


def repair_invariant(best: FailedProof) -> Checked:
    """Try the invariant repairs in order. Keep a variant if it leaves fewer obligations unproved."""
    for repair in INVARIANT_REPAIRS:
        for invariant in repair(best) if best.checked.unproved and not best.checked.interrupted else ():
            plan = replace(best.plan, invariant=invariant)
            checked = check_with_repairs(plan, best.checker)
            if checked.interrupted:
                return replace(best.checked, interrupted=True)
            if not checked.unproved:
                return checked
            if len(checked.unproved) < len(best.checked.unproved):
                best = replace(best, plan=plan, checked=checked)
    return best.checked
