"""Case analysis on an action: ``Inv /\\ [Next]_vars => Inv'`` gets a case for each action of Next."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import islice

from tlaverify.check.proofs.draft import DraftStep, StepsProof
from tlaverify.encodings.matching import match
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.sequent import New, Sequent
from tlaverify.kernel.term import Kind, Symbol, Term, builtin, is_builtin, ref
from tlaverify.models.systems.actions import actions_of
from tlaverify.models.systems.system import Action
from tlaverify.search.proof_search.divide import list_action_disjuncts
from tlaverify.search.proof_search.problem import Subgoal, add_qed
from tlaverify.search.proof_search.shapes import list_assumed_terms, open_goal


def split_into_actions(problem: Subgoal) -> Iterator[StepsProof]:
    """Split a goal about a step of ``[Next]_vars``: a case for each action and one for ``UNCHANGED vars``."""
    obligation = problem.obligation
    definitions = obligation.definitions
    sequent = open_goal(obligation.goal, definitions, problem.is_taken, primed=False)
    given = (
        *list_assumed_terms(obligation),
        *(h.statement for h in obligation.hidden if h.name.startswith("<")),
        *sequent.context,
    )
    change = next((t for t in given if isinstance(t, Term) and is_builtin(t, "[]_")), None)
    if change is None:
        return
    relation, subscript = change.args
    module = problem.theorem.module
    actions = actions_of(module, relation, obligation.place)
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
        yield add_qed(*(problem.write_step(n, a, keyword="CASE") for n, a in enumerate(disjuncts, 1)))


def _is_case(action: Action, given: Sequence[object]) -> bool:
    """Whether the action is already assumed, for some values of its parameters."""
    variables = frozenset(b.symbol for b in action.parameters)
    return any(isinstance(t, Term) and match(action.formula, t, variables, {}) is not None for t in given)


def _write_case(number: int, action: Action, goal: Term, problem: Subgoal) -> DraftStep:
    """``CASE A``, or ``ASSUME NEW p \\in P, A(p) PROVE goal``."""
    if not action.parameters:
        return problem.write_step(number, action.formula, keyword="CASE")
    context: list[New | Term | Sequent] = []
    values: dict[Symbol, Term] = {}
    for bound in action.parameters:
        name = base = bound.symbol.name.split("$")[0]
        n = 1
        while problem.is_taken(name) or any(isinstance(e, New) and e.symbol.name == name for e in context):
            name, n = f"{base}{n}", n + 1
        constant = Symbol(name, Kind.CONSTANT, scope="draft")
        context.append(New(constant, None if bound.domain is None else substitute(bound.domain, values)))
        values[bound.symbol] = ref(constant)
    context.append(substitute(action.formula, values))
    return problem.write_step(number, Sequent(tuple(context), goal))
