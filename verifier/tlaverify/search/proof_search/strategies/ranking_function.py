"""Prove ``P ~> Q`` by a ranking function: a natural number f that fair steps decrease.

``H(n) == Spec => (P /\\ f < n ~> Q)`` is proved by induction.  ``H(0)`` holds because f is never negative,
and ``H(n) => H(n + 1)`` by rule WF1.  Source: L. Lamport, "The Temporal Logic of Actions", rule LATTICE.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import NamedTuple

from tlaverify.check.proofs.draft import ByProof, DraftStep, StepsProof
from tlaverify.kernel.binders import forall, fresh
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import New, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Bound, Num, Term, builtin, conjunction, is_builtin, negation, ref
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.proof_search.problem import Subgoal, add_qed, number_steps
from tlaverify.search.proof_search.shapes import build_implication, state_fair_step
from tlaverify.search.proof_search.strategies.liveness import (
    FairnessCondition,
    LeadsTo,
    list_fairness,
    read_leads_to,
    read_liveness_claim,
)


class RankingFunction(NamedTuple):
    """``0 <= value < above``; fair steps decrease ``value``, and no step increases it."""

    value: Term
    above: Term


def prove_by_ranking_function(problem: Subgoal) -> Iterator[StepsProof]:
    """Try ranking functions ``x`` and ``N - x`` for variables x in an interval; NatInduction is needed."""
    claim = read_liveness_claim(problem) if any(f.name == "NatInduction" for f in problem.facts) else None
    if claim is None or (goal := read_leads_to(problem, claim)) is None:
        return
    for fair in list_fairness(problem, goal.claim):
        for ranking in _list_ranking_functions(problem, goal.known):
            if _decreases(problem, goal, fair, ranking):
                yield _write_proof_by_rank(problem, goal, ranking)
                return


def _list_ranking_functions(problem: Subgoal, known: tuple[Term, ...]) -> Iterator[RankingFunction]:
    """Ranking functions from the types of variables: for ``x \\in 0..N``, these are ``N - x`` and ``x``."""
    definitions = problem.definitions
    for predicate in known:
        for part in conjuncts(unfold_head(predicate, definitions)):
            if not is_builtin(part, "\\in"):
                continue
            value, domain = part.args[0], unfold_head(part.args[1], definitions)
            if is_builtin(domain, ".."):
                least, most = domain.args
                above = builtin("+", most if least == Num(0) else builtin("-", most, least), Num(1))
                yield RankingFunction(builtin("-", most, value), above)
                yield RankingFunction(value if least == Num(0) else builtin("-", value, least), above)


def _decreases(problem: Subgoal, goal: LeadsTo, fair: FairnessCondition, ranking: RankingFunction) -> bool:
    """Whether the fair action is provably enabled and decreases the rank, and no step raises it."""
    step = state_fair_step(fair.formula)

    def state_next_rank(relation: str) -> Term:
        stays = conjunction(
            (builtin("'", goal.before), builtin(relation, builtin("'", ranking.value), ranking.value))
        )
        return builtin("\\/", stays, builtin("'", goal.after))

    return (
        goal.prove_effect(problem, (goal.before, *goal.claim.steps, step), state_next_rank("<")).is_proved
        and goal.prove_effect(problem, (goal.before, *goal.claim.steps), state_next_rank("<=")).is_proved
        and goal.prove_enabled(problem, step).is_proved
    )


def _write_proof_by_rank(problem: Subgoal, goal: LeadsTo, ranking: RankingFunction) -> StepsProof:
    """The induction over the rank. Any strategy may prove its open steps."""
    number, rank, claim = problem.declare("n"), problem.declare("Rank"), problem.declare("H", 1)
    each = Bound(fresh(number.name), builtin("Nat"))
    n, more, top = ref(number), builtin("+", ref(number), Num(1)), ranking.above

    def state_below(bound: Term) -> Term:
        return builtin("<", ref(rank), bound)

    def leads(bound: Term, to: Term) -> Term:
        return build_implication(
            goal.claim.assumed, builtin("~>", conjunction((goal.before, state_below(bound))), to)
        )

    def holds(value: Term) -> Term:
        return Apply(claim, (value,))

    # Each inferred type must be proved, so a variable keeps only its first and narrowest one.
    types = [t for t in goal.known if is_builtin(t, "\\in") and t in problem.inferred.types]
    wider = [t for n, t in enumerate(types) if any(u.args[0] == t.args[0] for u in types[:n])]
    goal = replace(goal, known=tuple(t for t in goal.known if t not in wider))
    known = goal.known
    within = conjunction((negation(state_below(Num(0))), state_below(top)))
    nearer = builtin("\\/", conjunction((goal.before, state_below(n))), goal.after)
    following = Sequent((New(number, builtin("Nat")),), builtin("=>", holds(n), holds(more)))
    at = f"<{problem.level}>"
    step = partial(problem.write_step, "")
    steps = [
        step(build_implication(goal.claim.assumed, builtin("[]", conjunction(known)))),
        problem.define(rank.name, ranking.value),
        problem.define(f"{claim.name}({number.name})", leads(n, goal.after)),
        DraftStep("", f"HIDE DEF {claim.name}"),
        step(build_implication((*known, goal.before, *goal.not_yet), within)),
        step(holds(Num(0)), ByProof((f"{at}1", f"{at}2", "PTL"), (claim.name,))),
        step(following, add_qed(problem.write_step(1, leads(more, nearer)))),
        step(forall([each], holds(ref(each.symbol))), ByProof((f"{at}3", f"{at}4", "NatInduction"))),
        step(builtin("\\in", top, builtin("Nat"))),
        step(holds(top), ByProof((f"{at}5", f"{at}6"))),
    ]
    return number_steps(steps)
