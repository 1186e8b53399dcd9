"""Prove ``P ~> Q`` by a helpful process: in each state, some process has a fair action that leads to Q.

Example: ``~free ~> free`` holds because the process that holds the lock releases it.  The proof shows
``P => \\E p \\in S : M(p)`` and ``M(p) ~> Q`` for each p.  Source: S. Owicki and L. Lamport, "Proving
Liveness Properties of Concurrent Programs", 1982 (proof lattices).
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from tlaverify.check.proofs.draft import StepsProof
from tlaverify.kernel.binders import bind, open_bind
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.term import Bind, Binder, Level, Term, builtin, conjunction, disjunction, is_builtin
from tlaverify.language.semantics.levels import level_of
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.proof_search.problem import Subgoal, add_qed, number_steps
from tlaverify.search.proof_search.shapes import build_implication, state_fair_step
from tlaverify.search.proof_search.strategies.liveness import (
    leads_to,
    list_fair_parts,
    list_fairness,
    skolemise_conclusion,
)
from tlaverify.search.proof_search.strategies.strengthen import add_primed


def prove_by_helpful_process(problem: Subgoal) -> Iterator[StepsProof]:
    """Take as ``M(p)`` a guard of a fair action of p, if P implies that it holds for some process p."""
    goal = leads_to(problem)
    if goal is None:
        return
    claim, later = goal.claim, builtin("<>", goal.after)
    given = (goal.before, *goal.not_yet)
    for every in claim.given:
        if not isinstance(every, Bind) or every.binder is not Binder.FORALL or every.bounds[0].domain is None:
            continue
        bounds, fair = open_bind(every)
        guards = list(_list_guards(problem, fair))
        if is_builtin(goal.before, "/\\"):  # the helpful step may need more than its guard
            guards = [*(conjunction((goal.before, guard)) for guard in guards), *guards]
        exist = [bind(Binder.EXISTS, bounds, guard) for guard in guards]
        holds = problem.hold((*given, *goal.known), exist)
        for guard, exists in (pair for *pair, ok in zip(guards, exist, holds, strict=True) if ok):
            leads = builtin("=>", guard, later)
            each = bind(Binder.FORALL, bounds, leads)
            always = bind(Binder.FORALL, bounds, builtin("[]", leads))
            yield add_qed(
                problem.write_step(1, skolemise_conclusion(problem, claim, always)),
                problem.write_step(2, build_implication(claim.assumed, builtin("[]", each))),
                problem.write_step(3, builtin("=>", each, builtin("=>", exists, later))),
                replace(problem.prove_implication(given, goal.known, exists), label="4"),
            )


def prove_by_helpful_action(problem: Subgoal) -> Iterator[StepsProof]:
    """Split P by the guards of several fair actions: P enables one of them, and each leads to Q."""
    goal, definitions = leads_to(problem), problem.obligation.definitions
    if goal is None or len(actions := list(list_fairness(problem, goal.claim))) < 2:
        return
    given, guards = (goal.before, *goal.not_yet), []
    for fair in actions:
        _, action = fair.formula.args
        step = (*given, *add_primed(goal.known), state_fair_step(fair.formula))
        own = [
            p for p in conjuncts(unfold_head(action, definitions)) if level_of(p, definitions) is Level.STATE
        ]
        if {*own} - {*conjuncts(goal.before)} and all(problem.hold(step, [builtin("'", goal.after)], True)):
            guards.append(conjunction(own))
    if len(guards) < 2 or any(problem.hold((*given, *goal.known), guards, True)):
        return  # one action suffices
    if (some := problem.prove_implication(given, goal.known, disjunction(guards))).is_proved:
        cases = (builtin("~>", conjunction((goal.before, guard)), goal.after) for guard in guards)
        steps = (problem.write_step("", build_implication(goal.claim.assumed, case)) for case in cases)
        yield add_qed(*number_steps([some, *steps]))


def _list_guards(problem: Subgoal, fairness: Term) -> Iterator[Term]:
    """The guards of the process's fair actions that depend on the process."""
    definitions = problem.obligation.definitions
    for fair in list_fair_parts(unfold_head(fairness, definitions), problem):
        for part in conjuncts(unfold_head(fair.args[1], definitions)):
            if part.free and level_of(part, definitions) is Level.STATE:
                yield part
