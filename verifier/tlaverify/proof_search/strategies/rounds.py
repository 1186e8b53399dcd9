r"""Prove ``P ~> Q`` by a ranking function that is found in the states of small instances.

This covers a token that goes round, and phases that follow one another.
``ranking_function`` builds the proof.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from tlaverify.kernel.binders import bind, open_bind
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Term, builtin, disjunction, is_builtin, negation
from tlaverify.proof_search.problem import Subgoal
from tlaverify.proof_search.ranking.ranking import ProgressGoal, find_ranking
from tlaverify.proof_search.shapes import terms_assumed
from tlaverify.proof_search.strategies.liveness import fair_parts, leads_to
from tlaverify.proof_search.strategies.ranking_function import proof_by_rank
from tlaverify.proofs.draft import StepsProof
from tlaverify.systems.unfold import unfold_head


def in_rounds(problem: Subgoal) -> Iterator[StepsProof]:
    """Look for a ranking function that one fair action decreases, or all of them; NatInduction is needed."""
    goal, definitions = leads_to(problem), problem.obligation.definitions
    if goal is None or not any(f.name == "NatInduction" for f in problem.facts):
        return
    mentioned = symbols_in(builtin("/\\", goal.before, goal.after))
    if any(s.kind is Kind.DEFINED and s not in problem.theorem.context.definitions for s in mentioned):
        return  # finite instances cannot evaluate a proof's local definitions, such as the rank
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
            bounds, body = open_bind(given)
            parts = fair_parts(unfold_head(body, definitions), problem)
            actions += [bind(Binder.EXISTS, bounds, fair.args[1]) for fair in parts]
        else:
            actions += [fair.args[1] for fair in fair_parts(given, problem)]
    for before in dict.fromkeys((goal.before, negation(goal.after))) if actions else ():
        for fair in dict.fromkeys((*actions, disjunction(actions))):
            ranking = find_ranking(system, ProgressGoal(before, goal.after, fair, parameters))
            if ranking is not None:
                yield proof_by_rank(problem, replace(goal, before=before), ranking)
                return
