"""Prove a property in stages, the cheapest first. If a stage fails, the next one follows.

``STAGES`` lists them.  Before each, ``try_as_consequence`` tries to derive the property from what other goals
have proved meanwhile.

The searches of a model share a ``SharedState``.  Each strategy first runs on the system without its unread
variables, but proofs and traces are always about the whole system.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from typing import Final

from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.traces.trace import find_trace
from tlaverify.search.engine.turns import BudgetSpent, Cost, get_seconds_spent, pause
from tlaverify.search.graph.trials import CellTrials
from tlaverify.search.infer.premises.assumptions import require_instance, suggest_assumptions
from tlaverify.search.infer.premises.consistency import require_consistent
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.infer.samples.instances import Violated
from tlaverify.search.invariance.apart import tell_apart_from_reachable
from tlaverify.search.invariance.outcome import Falsified, Inconclusive, Inference, Synthesised
from tlaverify.search.invariance.proof import GraphView
from tlaverify.search.invariance.stages.conjectured import try_conjectures, try_conjectures_first
from tlaverify.search.invariance.stages.mined import refute_at_numerals, try_mining, try_mining_first
from tlaverify.search.invariance.stages.quick_mining import (
    refute_with_unusual_constants,
    try_own_domains,
    try_quick_mining,
)
from tlaverify.search.invariance.stages.sources import try_proposed_lemmas
from tlaverify.search.invariance.stages.state import InferenceRun, SharedState
from tlaverify.search.invariance.stages.stuck import explain_open_goal
from tlaverify.search.invariance.stages.with_lemmas import list_refuted_steps, take_turn
from tlaverify.search.invariance.stages.without_search import (
    try_as_consequence,
    try_enumeration,
    try_fewer_types,
    try_own_predicates,
    try_without_lemmas,
)

_UNBOUNDED_SIZES: Final = (2, 3)
_UNBOUNDED_STATES: Final = 20_000
"""The sizes of sets, and the number of states, for a last exploration without bounds on numbers.

Only open goals reach it, so it may take a few seconds.
"""


@dataclass(frozen=True, slots=True)
class Stage:
    """``attempt`` returns None if the next stage is needed.  It raises Violated and KeyboardInterrupt.

    for_invariants, for_steps  whether it applies to problems without and with step goals.
    """

    name: str
    attempt: Callable[[InferenceRun], Inference | None]
    for_invariants: bool = True
    for_steps: bool = True

    def applies(self, problem: Problem) -> bool:
        return self.for_steps if problem.steps else self.for_invariants


_begin_general: Final = partial(take_turn, name="general", first=True)


def _learn_or_mine(run: InferenceRun) -> Inference | None:
    """Start the general learner, and let mining go first if it is slow."""
    counted = get_seconds_spent()

    def is_late() -> bool:
        nonlocal counted
        run.shared.learning += get_seconds_spent() - counted
        counted = get_seconds_spent()
        return run.problem.model is not None and run.shared.learns_slowly

    found = _begin_general(run, is_late=is_late)
    if found is None and is_late():
        return try_mining(run) or _begin_general(run)
    if found is not None:
        run.shared.learning = 0.0
    return found


STAGES: Final = (
    Stage("no-lemmas", try_without_lemmas),
    Stage("proposed-lemmas", try_proposed_lemmas),
    Stage("unusual-constants", refute_with_unusual_constants, for_steps=False),
    Stage("own-domains", try_own_domains, for_steps=False),
    Stage("quick-mining", try_quick_mining, for_steps=False),
    Stage("constants-from-numerals", refute_at_numerals, for_steps=False),
    Stage("conjectures", try_conjectures_first, for_steps=False),
    Stage("early-mining", try_mining_first, for_steps=False),  # if circuits would be large (ADR 055)
    Stage("fewer-types", try_fewer_types),
    Stage("enumeration", try_enumeration, for_steps=False),
    Stage("quorum-sequences", partial(take_turn, name="quorum-sequences", first=True)),
    Stage("own-predicates", try_own_predicates),
    Stage("general", _learn_or_mine, for_steps=False),
    Stage("general", _begin_general, for_invariants=False),
    Stage("conjectures", try_conjectures, for_steps=False),
    Stage("late-mining", try_mining, for_steps=False),
    Stage("late-mining", try_mining, for_steps=False),  # again, if other goals have new lemmas
    Stage("enumeration", try_enumeration, for_invariants=False),  # late: a step goal is slow for each state
    Stage("short-clauses", partial(take_turn, name="short-clauses")),  # ADR 029
    Stage("general", partial(take_turn, name="general")),  # it resumes, with the rest of the budget
)
"""``python -m bench ablate`` measures the stages by their names."""

QUICK_STAGES: Final = (
    Stage("proposed-lemmas", try_proposed_lemmas),
    Stage("conjectures", try_conjectures_first),
)
"""These take a second or two, so ``verify prove`` tries them before its own strategies."""


def infer(
    problem: Problem,
    checker: CellTrials,
    on_stage: Callable[[str], None],
    on_status: Callable[[str], None] = lambda _: None,
    budget: float = 1.0,
    small: Problem | None = None,
    shared: SharedState | None = None,
    stages: Sequence[Stage] = (),
) -> Inference:
    """Search for an invariant and prove it. After Ctrl-C or BudgetSpent, return the partial result.

    on_stage   is called with a message when a stage begins.
    on_status  is called often, with a line about the progress.
    budget     multiplies the limits of the search. The prover has its own budget.
    small      the same problem with more assumptions. It is solved instead if it has few states.
    shared     is shared by the searches for all goals of the problem's system.
    stages     the only stages to try; by default, all of them.

    Raises DiagnosticError if no instance can be searched, or if the assumptions are contradictory.
    """
    on_status("trying a proof without lemmas")
    possibly_inconsistent = require_consistent(problem, checker.prover)
    shared = shared or SharedState(GraphView(problem, checker))
    run = InferenceRun(problem, checker, on_stage, on_status, budget=budget, small=small, shared=shared)
    try:
        result = _run_stages(run, stages) if stages else _run_stages(run, STAGES) or _give_up(run)
    except Violated as violated:
        return Falsified(violated.trace, tuple(suggest_assumptions(run.problem, violated.trace)))
    except KeyboardInterrupt:
        return replace(run.partial(), interrupted=True)
    except BudgetSpent:
        found = run.best if isinstance(run.best, Synthesised) else run.partial()
        return (
            explain_open_goal(run, replace(found, spent=budget)) if isinstance(found, Inconclusive) else found
        )
    if result is None:
        return Inconclusive((), None)
    if isinstance(result, Inconclusive):
        return explain_open_goal(run, result)
    if isinstance(result, Synthesised) and not result.checked.unproved:
        run.shared.add(result)
    if possibly_inconsistent and isinstance(result, Synthesised) and not result.checked.unproved:
        hardest = max(r.work for r in result.checked.results)  # look for a contradiction with as much effort
        return replace(result, unmet=require_consistent(run.problem, checker.prover, hardest))
    return result


def _run_stages(run: InferenceRun, stages: Sequence[Stage]) -> Inference | None:
    for stage in stages:
        if stage.applies(run.problem) and (result := try_as_consequence(run) or stage.attempt(run)):
            return result
    return try_as_consequence(run)


def _give_up(run: InferenceRun) -> Inference:
    """Return the best result, unless a last exploration finds a violation."""
    system = run.problem.system
    if run.best is None and run.refused is not None:
        if isinstance(run.refused, NotExplored):
            require_instance(system, tuple(run.problem.additions.assumed))
        raise run.refused
    best = run.best or Inconclusive((), None)
    run.partial = lambda: best
    pause(Cost.FALLBACK)
    if isinstance(best, Synthesised) and (refuted := list_refuted_steps(best)):
        best = replace(best, apart=tell_apart_from_reachable(system, refuted[0]))
    for size in _UNBOUNDED_SIZES:
        with suppress(NotExplored):
            if trace := find_trace(run.problem.goal, small_instances(system, size), _UNBOUNDED_STATES).trace:
                raise Violated(trace)
    return best if run.doubtful is None else Falsified(run.doubtful)
