r"""Prove ``P ~> Q`` by a ranking function that is found in the states of small instances.

This covers a token that goes round, and phases that follow one another.  The proof is that of
``ranking_function``, but any strategy may prove that the rank gets smaller.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import New, Sequent
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Num,
    Symbol,
    Term,
    builtin,
    conjunction,
    disjunction,
    is_builtin,
    negation,
    ref,
)
from tlaverify.proof_search.problem import Subgoal, closed, numbered
from tlaverify.proof_search.ranking.ranking import ProgressGoal, Ranking, find_ranking
from tlaverify.proof_search.shapes import implication, terms_assumed
from tlaverify.proof_search.strategies.induction import every_number
from tlaverify.proof_search.strategies.liveness import LeadsTo, fair_parts, leads_to
from tlaverify.proofs.draft import By, Step, Steps
from tlaverify.systems.opened import opened

_RANK: Final = "Rank"


def in_rounds(problem: Subgoal) -> Iterator[Steps]:
    """Look for a ranking function that one fair action decreases, or all of them; NatInduction is needed."""
    goal, definitions = leads_to(problem), problem.obligation.definitions
    if goal is None or not any(f.name == "NatInduction" for f in problem.facts):
        return
    mentioned = symbols_in(builtin("/\\", goal.before, goal.after))
    if any(s.kind is Kind.DEFINED and s not in problem.theorem.context.definitions for s in mentioned):
        return  # instances know nothing of a proof's own definitions, such as the rank
    system = problem.inferred.system
    if system is None:
        return
    members = (t.args for t in terms_assumed(problem.obligation) if is_builtin(t, "\\in"))
    parameters = {
        x.op: domain for x, domain in members
        if isinstance(x, Apply) and x.op in mentioned and x.op not in (*system.constants, *system.variables)
    }
    actions: list[Term] = []
    for given in goal.claim.given:
        if isinstance(given, Bind) and given.binder is Binder.FORALL:
            parts = fair_parts(opened(given.body, definitions), problem)
            actions += [Bind(Binder.EXISTS, given.bounds, fair.args[1]) for fair in parts]
        else:
            actions += [fair.args[1] for fair in fair_parts(given, problem)]
    for before in dict.fromkeys((goal.before, negation(goal.after))) if actions else ():
        for fair in dict.fromkeys((*actions, disjunction(actions))):
            ranking = find_ranking(system, ProgressGoal(before, goal.after, fair, parameters))
            if ranking is not None:
                yield _proof(problem, replace(goal, before=before), ranking)
                return


def _proof(problem: Subgoal, goal: LeadsTo, ranking: Ranking) -> Steps:
    number, rank = (Symbol(problem.free(name), Kind.CONSTANT, scope="draft") for name in ("n", _RANK))
    claim = Symbol(problem.free("H"), Kind.CONSTANT, 1, scope="draft")
    n, more, top = ref(number), builtin("+", ref(number), Num(1)), ranking.above

    def below(bound: Term) -> Term:
        return builtin("<", ref(rank), bound)

    def leads(bound: Term, to: Term) -> Term:
        return implication(goal.claim.assumed, builtin("~>", conjunction((goal.before, below(bound))), to))

    def holds(value: Term) -> Term:
        return Apply(claim, (value,))

    types = [t for t in goal.known if is_builtin(t, "\\in") and t in problem.inferred.types]
    wider = [t for n, t in enumerate(types) if any(u.args[0] == t.args[0] for u in types[:n])]
    goal = replace(goal, known=tuple(t for t in goal.known if t not in wider))
    implied = problem.hold(goal.known, ranking.bounds, quickly=True)
    known = (*goal.known, *(b for b, ok in zip(ranking.bounds, implied, strict=True) if not ok))
    within = conjunction((negation(below(Num(0))), below(top)))
    nearer = disjunction((conjunction((goal.before, below(n))), goal.after))
    following = Sequent((New(number, builtin("Nat")),), builtin("=>", holds(n), holds(more)))
    at = f"<{problem.level}>"
    return closed(*numbered([
        problem.step("", implication(goal.claim.assumed, builtin("[]", conjunction(known)))),
        problem.define(rank.name, ranking.value),
        problem.define(f"{claim.name}({number.name})", leads(n, goal.after)),
        Step("", f"HIDE DEF {claim.name}"),
        problem.step("", implication((*known, goal.before, *goal.not_yet), within)),
        problem.step("", holds(Num(0)), By((f"{at}1", f"{at}2", "PTL"), (claim.name,))),
        problem.step("", following, closed(problem.step(1, leads(more, nearer)))),
        problem.step("", every_number(number, holds), By((f"{at}3", f"{at}4", "NatInduction"))),
        problem.step("", builtin("\\in", top, builtin("Nat"))),
        problem.step("", holds(top), By((f"{at}5", f"{at}6"))),
    ]))
