"""Prove ``P ~> Q`` by a chain of intermediate state predicates, each of which leads to the next.

Each link of the chain is an instance of rule WF1.  Source: L. Lamport, "The Temporal Logic of Actions".
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import islice
from typing import Final

from tlaverify.check.proofs.draft import DraftStep, StepsProof
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import (
    Apply,
    Level,
    Symbol,
    Term,
    builtin,
    disjunction,
    is_builtin,
    is_builtin_of,
    negation,
)
from tlaverify.language.semantics.levels import level_of
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.proof_search.problem import Subgoal, add_qed, number_steps
from tlaverify.search.proof_search.prover import OutOfBudget
from tlaverify.search.proof_search.shapes import state_fair_step
from tlaverify.search.proof_search.strategies.liveness import LeadsTo, leads_to, list_fairness
from tlaverify.search.proof_search.strategies.strengthen import add_primed

_MAX_CHAIN_LENGTH: Final = 4
"""The largest number of predicates in a chain.  The number of chains is exponential in it."""
_BUDGET_SHARE: Final = 0.2
"""Share of the budget for finding a chain.  The proofs of its links need the rest."""
_MAX_PREDICATES: Final = 10
"""The largest number of predicates that are tried: first values that actions assign, then negated guards.

Each may be tried at each link.
"""


def prove_by_leads_to_chain(problem: Subgoal) -> Iterator[StepsProof]:
    """Search for a chain of predicates of the form ``x = c`` (an action assigns c to x) or ``~guard``.

    If no chain starts from P, try ``~Q ~> Q``, which implies the goal.
    """
    goal = leads_to(problem)
    if goal is None:
        return
    for question in dict.fromkeys((goal, replace(goal, before=negation(goal.after)))):
        for fair in list_fairness(problem, goal.claim):
            step = state_fair_step(fair.formula)
            chain: list[Term] = []
            with problem.prover.limit_share(_BUDGET_SHARE), suppress(OutOfBudget):
                chain = _find_chain(problem, question, step)
            steps = list(_write_proof(problem, question, step, chain)) if chain else []
            if steps and all(s.is_proved for s in steps):
                first = [fair.follows] if fair.follows is not None else []
                yield add_qed(*number_steps([*first, *steps]))
                return


def _find_chain(problem: Subgoal, goal: LeadsTo, step: Term) -> list[Term]:
    """Build the chain backwards from Q: fair steps lead from each predicate to an earlier entry or to Q."""
    given = (goal.before, *goal.not_yet, *goal.claim.steps, *add_primed(goal.known))
    definitions = problem.obligation.definitions
    found = dict.fromkeys(_list_predicates((step, *goal.claim.steps), definitions))
    pool = list(islice((p for p in found if p not in (goal.before, goal.after)), _MAX_PREDICATES))
    never = problem.hold((goal.before, *goal.known), [negation(p) for p in pool])
    pool = [p for p, out in zip(pool, never, strict=True) if not out]
    chain: list[Term] = []
    while pool and len(chain) < _MAX_CHAIN_LENGTH:
        leads = [builtin("=>", builtin("/\\", p, step), _state_next_in(goal.after, *chain)) for p in pool]
        stays = [builtin("=>", p, _state_next_in(p, goal.after, *chain)) for p in pool]
        answers = problem.hold(given, [*leads, *stays])
        link = next((p for n, p in enumerate(pool) if answers[n] and answers[n + len(pool)]), None)
        if link is None:
            return []
        chain.append(link)
        pool.remove(link)
        if all(problem.hold((*given, step), [_state_next_in(goal.after, *chain)])):
            return chain
    return []


def _state_next_in(*predicates: Term) -> Term:
    """The formula that says that one of the predicates holds in the next state."""
    return disjunction([builtin("'", p) for p in predicates])


def _write_proof(problem: Subgoal, goal: LeadsTo, step: Apply, chain: Sequence[Term]) -> Iterator[DraftStep]:
    """Write the WF1 premises of each link: steps stay or advance, and a fair step advances."""
    before, after = goal.before, goal.after
    always = (before, *goal.claim.steps)
    fair = (before, step) if builtin("[]_", *step.args) in goal.claim.steps else (*always, step)
    if goal.not_yet:
        yield goal.prove_effect(problem, always, _state_next_in(before, after))
    for n, link in enumerate(chain):
        yield goal.prove_effect(problem, (link, *always), _state_next_in(link, after, *chain[:n]))
        yield goal.prove_effect(problem, (link, *fair), _state_next_in(after, *chain[:n]))
    yield goal.prove_effect(problem, fair, _state_next_in(after, *chain))
    yield goal.prove_enabled(problem, step)


def _list_predicates(actions: Sequence[Term], definitions: Mapping[Symbol, Definition]) -> Iterator[Term]:
    """``x = c`` for each assignment ``x' = c``, ``f[e] = c`` for an EXCEPT, and ``~g`` for each guard g."""
    parts = [p for action in actions for p in _list_parts(action, definitions)]
    for part in parts:
        if is_builtin(part, "="):
            left, value = part.args
            if not is_builtin(left, "'"):
                continue
            (place,) = left.args
            if is_builtin(value, "EXCEPT"):
                _, key, value = value.args
                place = builtin("APPLY", place, key)
                if level_of(key, definitions) is not Level.CONSTANT:
                    continue
            if level_of(value, definitions) is Level.CONSTANT:
                yield builtin("=", place, value)
    for part in parts:
        if level_of(part, definitions) is Level.STATE:
            yield negation(part)


def _list_parts(formula: Term, definitions: Mapping[Symbol, Definition]) -> Iterator[Term]:
    """The conjuncts and disjuncts of an action that contain no bound variables; definitions are expanded."""
    shown = unfold_head(formula, definitions)
    if is_builtin_of(shown, ("/\\", "\\/", "[]_", "<<>>_")):
        for part in shown.args[:1] if shown.op.name.endswith("_") else shown.args:
            yield from _list_parts(part, definitions)
    elif not shown.free:
        yield shown
