"""Step simulation: each step ``Send(p)`` is a step ``High!Send(p)``, or leaves High unchanged.

Source: L. Lamport, "Specifying Systems", section 5.8, "Proving Implementation".
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence, Set
from dataclasses import replace
from itertools import islice, permutations
from typing import Final

from tlaverify.check.proofs.draft import StepsProof
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.term import Apply, Kind, Term, builtin, is_builtin
from tlaverify.models.systems.actions import actions_of, disjuncts
from tlaverify.models.systems.system import Action
from tlaverify.search.proof_search.problem import Subgoal, add_qed
from tlaverify.search.proof_search.shapes import find_assumed_action, list_assumed_terms

_MAX_ACTIONS: Final = 8
"""The largest number of actions of High, with values for their parameters, that are tried.

Each costs a query for each action of the implementation.
"""
_QUICK_SHARE: Final = 0.001
"""The first pass tries every action of High, and the right one usually follows at once."""
_THOROUGH_SHARE: Final = 0.02
"""Share of the budget for trying one action of High in the thorough pass.  All but one of them are wrong."""


def simulate_by_name(problem: Subgoal) -> Iterator[StepsProof]:
    """Prove ``[High]_w`` under an assumed action by trying the action of High with the same name."""
    yield from _find_simulated(problem, {0}, _THOROUGH_SHARE)


def simulate(problem: Subgoal) -> Iterator[StepsProof]:
    """Prove ``[High]_w`` without a same-named action: try stuttering, then each action of High."""
    yield from _find_simulated(problem, {1, 2}, _QUICK_SHARE)


def simulate_thoroughly(problem: Subgoal) -> Iterator[StepsProof]:
    """Like ``simulate``, with a larger budget for each action."""
    yield from _find_simulated(problem, {1, 2}, _THOROUGH_SHARE)


def _find_simulated(problem: Subgoal, ranks: Set[int], share: float) -> Iterator[StepsProof]:
    goal = problem.obligation.goal
    if not is_builtin(goal, "[]_"):
        return
    relation, subscript = goal.args
    taken = find_assumed_action(problem.obligation)
    if taken is None:
        return
    values = [a for a in taken.args if isinstance(a, Apply) and a.op.kind is Kind.CONSTANT and not a.args]
    if 0 not in ranks and any(_list_candidates(problem, relation, taken.op.name, values, {0})):
        return
    candidates = list(islice(_list_candidates(problem, relation, taken.op.name, values, ranks), _MAX_ACTIONS))
    none = () if 0 in ranks else (builtin("UNCHANGED", subscript),)
    steps = (*none, *candidates, *(builtin("[]_", formula, subscript) for formula in candidates))
    for step in steps:
        found = problem.suffices(replace(problem.obligation, goal=step), share=share)
        if found is not None:
            yield add_qed(problem.write_step(1, step, problem.write_by(found)))
            return


def _list_candidates(
    problem: Subgoal, relation: Term, name: str, values: Sequence[Term], ranks: Set[int]
) -> Iterator[Term]:
    """The actions of ``relation``, with their parameters replaced by some of the values.

    ranks  which actions: 0 for the same name, 1 for names that no assumed action has, 2 for all others.
    """
    obligation = problem.obligation
    steps = (t.args[0] for t in list_assumed_terms(obligation) if is_builtin(t, "[]_"))
    module = problem.theorem.module
    own = {_drop_instance_prefix(a.name) for t in steps for a in actions_of(module, t, obligation.place)}

    def rank(action: Action) -> int:
        short = _drop_instance_prefix(action.name)
        if short == _drop_instance_prefix(name):
            return 0
        return 2 if short in own else 1  # an action with a namesake probably implements that one

    actions = disjuncts(relation, obligation.definitions, obligation.place)
    for action in sorted((a for a in actions if rank(a) in ranks), key=rank):
        variables = [b.symbol for b in action.parameters]
        for chosen in permutations(values, len(variables)):
            yield substitute(action.formula, dict(zip(variables, chosen, strict=True)))


def _drop_instance_prefix(name: str) -> str:
    """The name without the prefix of an instance: ``Send`` for ``High!Send``."""
    return name.rpartition("!")[2]
