"""Prove ``P ~> Q`` by a ranking function: a natural number f that fair steps decrease.

``H(n) == Spec => (P /\\ f < n ~> Q)`` is proved by induction.  ``H(0)`` holds because f is never negative,
and ``H(n) => H(n + 1)`` by rule WF1.  Source: L. Lamport, "The Temporal Logic of Actions", rule LATTICE.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace

from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Hypothesis, New, Sequent
from tlaverify.kernel.term import Apply, Kind, Level, Num, Symbol, Term, builtin, conjunction, is_builtin, ref
from tlaverify.proof_search.problem import OPEN, Subgoal, closed, numbered
from tlaverify.proof_search.shapes import implication
from tlaverify.proof_search.strategies.induction import every_number
from tlaverify.proof_search.strategies.liveness import Fair, LeadsTo, fairness, leads_to
from tlaverify.proof_search.strategies.strengthen import twice
from tlaverify.proofs.draft import By, Step, Steps
from tlaverify.systems.opened import opened


@dataclass(frozen=True, slots=True)
class _RankingFunction:
    """A ranking function: ``value`` is a number between 0 and ``most``."""

    value: Term
    most: Term


def by_ranking_function(problem: Subgoal) -> Iterator[Steps]:
    """Try ranking functions ``x`` and ``N - x`` for variables x in an interval; NatInduction is needed."""
    goal = leads_to(problem)
    if goal is None or not any(f.name == "NatInduction" for f in problem.facts):
        return
    for fair in fairness(problem, goal.claim):
        for ranking in _ranking_functions(problem, goal.known):
            proof = _proof(problem, goal, fair, ranking)
            if proof is not None:
                yield proof
                return


def _ranking_functions(problem: Subgoal, known: tuple[Term, ...]) -> Iterator[_RankingFunction]:
    """Ranking functions from the types of variables: for ``x \\in 0..N``, these are ``N - x`` and ``x``."""
    definitions = problem.obligation.definitions
    for predicate in known:
        for part in conjuncts(opened(predicate, definitions)):
            if not is_builtin(part, "\\in"):
                continue
            value, domain = part.args[0], opened(part.args[1], definitions)
            if is_builtin(domain, ".."):
                least, most = domain.args
                size = most if least == Num(0) else builtin("-", most, least)
                yield _RankingFunction(builtin("-", most, value), size)
                yield _RankingFunction(value if least == Num(0) else builtin("-", value, least), size)


def _proof(problem: Subgoal, goal: LeadsTo, fair: Fair, ranking: _RankingFunction) -> Steps | None:
    """The proof by induction; None if one of its premises is not proved by citations."""
    number = Symbol(problem.free("n"), Kind.CONSTANT, scope="draft")
    n, more = ref(number), builtin("+", ref(number), Num(1))
    inside = Hypothesis(builtin("\\in", n, builtin("Nat")), necessitable=True, under=Level.CONSTANT)
    obligation = problem.obligation
    inner = replace(problem, obligation=replace(
        obligation, declared=(*obligation.declared, number), hypotheses=(*obligation.hypotheses, inside),
    ))
    subscript, action = fair.formula.args
    step, known = builtin("<<>>_", action, subscript), goal.known
    offered = (*goal.not_yet, *twice(known))

    def below(bound: Term) -> Term:
        return builtin("<", ranking.value, bound)

    def next_is(bound: Term) -> Term:
        stays = conjunction((goal.before, below(bound)))
        return builtin("\\/", builtin("'", stays), builtin("'", goal.after))

    taken = inner.implied((goal.before, below(more), *goal.claim.steps, step), offered, next_is(n))
    if not taken.is_proved:
        return None
    keeps = inner.implied((goal.before, below(more), *goal.claim.steps), offered, next_is(more))
    enabled = problem.implied((goal.before,), (*goal.not_yet, *known), builtin("ENABLED", step))
    least = problem.implied((), known, builtin("~", below(Num(0))))
    top = builtin("+", ranking.most, Num(1))
    bounded = problem.implied((), known, below(top))
    if not all(s.is_proved for s in (keeps, enabled, least, bounded)):
        return None
    name = problem.free("H")
    predicate = Symbol(name, Kind.CONSTANT, 1, scope="draft")

    def holds(value: Term) -> Term:
        return Apply(predicate, (value,))

    leads = builtin("~>", conjunction((goal.before, below(n))), goal.after)
    define = problem.define(f"{name}({number.name})", implication(goal.claim.assumed, leads))
    first = [] if fair.follows is None else [fair.follows]
    following = Sequent((New(number, builtin("Nat")),), builtin("=>", holds(n), holds(more)))
    level = problem.level
    return closed(
        define, Step("", f"HIDE DEF {name}"),
        problem.step(1, holds(Num(0)), closed(*numbered([least]))),
        problem.step(2, following, closed(*numbered([*first, keeps, taken, enabled]))),
        problem.step(3, every_number(number, holds), By((f"<{level}>1", f"<{level}>2", "NatInduction"))),
        problem.step(4, builtin("\\in", top, builtin("Nat")), OPEN),
        problem.step(5, holds(top), By((f"<{level}>3", f"<{level}>4"))),
        replace(bounded, label="6"),
    )
