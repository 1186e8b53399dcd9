"""Prove a property in stages, the cheapest first. If a stage fails, the next one follows.

    as_consequence        the property follows from proved ones; tried again whenever more is proved
    without_lemmas        the property with its types, or with other invariants' lemmas
    with_mined_lemmas     shapes and lemmas from random walks; early or late, depending on the types (ADR 055)
    with_fewer_types      the property without the types that are not inductive
    by_enumeration        the disjunction of all states, if there are few
    quorum-sequences      clauses from unsat cores, about indices and quorums; skipped if either is absent
    with_own_predicates   the module's predicates, selected by SAT
    general               the cheapest clauses by set cover, then longer ones, then unsat cores
    with_hints            the hints, or the module's predicates, selected by the prover
    with_other_types      conditional types, and weaker types
    short-clauses         clauses of three atoms, on long random walks (ADR 029)

The searches of a model share a ``SharedState``.  Each strategy first runs on the system without its unread
variables, but proofs and traces are always about the whole system.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Final, TypeAlias

from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.traces.trace import find_trace
from tlaverify.search.engine.turns import BudgetSpent, Cost, pause, seconds_spent
from tlaverify.search.infer.premises.assumptions import lacking, require_instance
from tlaverify.search.infer.premises.consistency import require_consistent
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.infer.samples.instances import Violated
from tlaverify.search.invariance.apart import apart_from_reachable
from tlaverify.search.invariance.certify.check import ProofChecker
from tlaverify.search.invariance.outcome import Falsified, Inconclusive, Inference, Synthesised
from tlaverify.search.invariance.stages.mined import (
    with_constants_from_numerals,
    with_larger_constants,
    with_mined_lemmas,
    with_mined_lemmas_first,
)
from tlaverify.search.invariance.stages.state import InferenceRun, SharedState
from tlaverify.search.invariance.stages.step_goals import with_proved_lemmas, without_types
from tlaverify.search.invariance.stages.with_lemmas import refuted_steps, take_turn
from tlaverify.search.invariance.stages.without_search import (
    as_consequence,
    by_enumeration,
    with_fewer_types,
    with_hints,
    with_other_types,
    with_own_predicates,
    without_circuit,
    without_lemmas,
)

_UNBOUNDED_SIZES: Final = (2, 3)
_UNBOUNDED_STATES: Final = 20_000
"""The sizes of sets, and the number of states, for a last exploration without bounds on numbers."""

Stage: TypeAlias = Callable[[InferenceRun], Inference | None]
"""Returns None if the next stage is needed. Raises Violated and KeyboardInterrupt."""

_begin_quorums: Final = partial(take_turn, name="quorum-sequences", first=True)
_begin_general: Final = partial(take_turn, name="general", first=True)
_LONG_SEARCHES: Final = (
    partial(take_turn, name="short-clauses"),
    partial(take_turn, name="quorum-sequences"),
    partial(take_turn, name="general"),
)


def _learn_or_mine(run: InferenceRun) -> Inference | None:
    counted = seconds_spent()

    def is_late() -> bool:
        nonlocal counted
        run.shared.learning += seconds_spent() - counted
        counted = seconds_spent()
        return run.problem.model is not None and run.shared.learns_slowly

    found = _begin_general(run, is_late=is_late)
    if found is None and is_late():
        return with_mined_lemmas(run) or _begin_general(run)
    if found is not None:
        run.shared.learning = 0.0
    return found


STAGES: Final[tuple[Stage, ...]] = (
    without_lemmas,
    with_constants_from_numerals,
    with_mined_lemmas_first,
    with_fewer_types,
    by_enumeration,
    _begin_quorums,
    with_own_predicates,
    _learn_or_mine,
    with_hints,
    with_other_types,
    with_mined_lemmas,
    with_larger_constants,
    without_circuit,
    with_mined_lemmas,  # again, if other goals have new lemmas
    *_LONG_SEARCHES,
)
_STAGES_FOR_STEPS: Final[tuple[Stage, ...]] = (
    without_lemmas,
    with_fewer_types,
    without_types,
    _begin_quorums,
    with_own_predicates,
    _begin_general,
    with_proved_lemmas,
    with_hints,
    with_other_types,
    without_circuit,
    by_enumeration,
    *_LONG_SEARCHES,
)
"""Proving a step goal for each enumerated state is slow, so lemmas come first."""


def infer(
    problem: Problem,
    checker: ProofChecker,
    on_stage: Callable[[str], None],
    on_status: Callable[[str], None] = lambda _: None,
    budget: float = 1.0,
    small: Problem | None = None,
    shared: SharedState | None = None,
) -> Inference:
    """Search for an invariant and prove it. After Ctrl-C or BudgetSpent, return the partial result.

    on_stage   is called with a message when a stage begins.
    on_status  is called often, with a line about the progress.
    budget     multiplies the limits of the search. The prover has its own budget.
    small      the same problem with more assumptions. It is solved instead if it has few states.
    shared     is shared by the searches for all goals of the problem's system.

    Raises DiagnosticError if no instance can be searched, or if the assumptions are contradictory.
    """
    on_status("trying a proof without lemmas")
    possibly_inconsistent = require_consistent(problem, checker.prover)
    run = InferenceRun(
        problem, checker, on_stage, on_status, budget=budget, small=small, shared=shared or SharedState()
    )
    result: Inference | None = None
    try:
        for stage in (*(_STAGES_FOR_STEPS if problem.steps else STAGES), _give_up):
            if (result := as_consequence(run) or stage(run)) is not None:
                break
    except Violated as violated:
        return Falsified(violated.trace, tuple(lacking(run.problem, violated.trace)))
    except KeyboardInterrupt:
        return replace(run.partial(), interrupted=True)
    except BudgetSpent:
        found = run.best if isinstance(run.best, Synthesised) else run.partial()
        return replace(found, spent=budget) if isinstance(found, Inconclusive) else found
    if isinstance(result, Synthesised) and not result.checked.unproved:
        run.shared.add(result)
    assert result is not None
    if possibly_inconsistent and isinstance(result, Synthesised) and not result.checked.unproved:
        hardest = max(r.work for r in result.checked.results)  # look for a contradiction with as much effort
        return replace(result, unmet=require_consistent(run.problem, checker.prover, hardest))
    return result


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
    if isinstance(best, Synthesised) and (refuted := refuted_steps(best)):
        best = replace(best, apart=apart_from_reachable(system, refuted[0]))
    for size in _UNBOUNDED_SIZES:
        with suppress(NotExplored):
            if trace := find_trace(run.problem.goal, small_instances(system, size), _UNBOUNDED_STATES).trace:
                raise Violated(trace)
    return best if run.doubtful is None else Falsified(run.doubtful)
