"""Case analysis on an action: ``Inv /\\ [Next]_vars => Inv'`` gets a case for each action of Next."""

from collections.abc import Iterator, Sequence
from itertools import islice

from tlaverify.check.proofs.draft import DraftStep, StepsProof
from tlaverify.encodings.matching import match
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.sequent import New, Sequent
from tlaverify.kernel.term import Symbol, Term, builtin, is_builtin, ref
from tlaverify.models.systems.actions import actions_of
from tlaverify.models.systems.system import Action
from tlaverify.search.proof_search.problem import Subgoal, add_qed
from tlaverify.search.proof_search.shapes import (
    declare_constant,
    list_action_disjuncts,
    list_given,
    open_goal,
)


def split_into_actions(problem: Subgoal) -> Iterator[StepsProof]:
    """Split a goal about a step of ``[Next]_vars``: a case for each action and one for ``UNCHANGED vars``."""
    sequent = open_goal(problem.goal, problem.definitions, problem.is_taken, primed=False)
    given = [*list_given(problem.obligation), *(t for t in sequent.context if isinstance(t, Term))]
    if (change := next((t for t in given if is_builtin(t, "[]_")), None)) is None:
        return
    relation, subscript = change.args
    actions = actions_of(problem.theorem.module, relation, problem.obligation.place)
    if any(a.closed in given or _is_case(a, given) for a in actions):
        return  # the goal is already about one action
    first = [problem.write_step("", sequent, keyword="SUFFICES")] if sequent.context else []
    steps = [_write_case(n, a, sequent.goal, problem) for n, a in enumerate(actions, 1)]
    steps.append(problem.write_step(len(steps) + 1, builtin("UNCHANGED", subscript), keyword="CASE"))
    if len(steps) > 1:
        yield add_qed(*first, *steps)


def split_into_disjuncts(problem: Subgoal) -> Iterator[StepsProof]:
    """Split a goal about one action into a case for each of the action's disjuncts.

    Receive(p) == inbox[p] # << >> /\\ (Ack(p) \\/ Data(p))    gives    CASE Ack(p) and CASE Data(p)
    """
    for disjuncts in islice(list_action_disjuncts(problem.obligation), 1):
        yield add_qed(*problem.write_steps(disjuncts, "CASE"))


def _is_case(action: Action, given: Sequence[Term]) -> bool:
    """Whether the action is already assumed, for some values of its parameters."""
    variables = frozenset(b.symbol for b in action.parameters)
    return any(match(action.formula, t, variables, {}) is not None for t in given)


def _write_case(number: int, action: Action, goal: Term, problem: Subgoal) -> DraftStep:
    """``CASE A``, or ``ASSUME NEW p \\in P, A(p) PROVE goal``."""
    if not action.parameters:
        return problem.write_step(number, action.formula, keyword="CASE")
    context: list[New | Term | Sequent] = []
    values: dict[Symbol, Term] = {}
    used: set[str] = set()
    for bound in action.parameters:
        constant = declare_constant(bound.symbol, problem.is_taken, used)
        context.append(New(constant, None if bound.domain is None else substitute(bound.domain, values)))
        values[bound.symbol] = ref(constant)
    context.append(substitute(action.formula, values))
    return problem.write_step(number, Sequent(tuple(context), goal))
