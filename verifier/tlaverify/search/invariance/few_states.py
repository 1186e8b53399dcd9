"""Prove a property of a system with few states by proving, for each state, where its steps lead."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Final

from tlaverify.kernel.binders import bind, fresh
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.term import (
    Binder,
    Bound,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    conjunction,
    disjunction,
    is_builtin,
    ref,
)
from tlaverify.models.evaluate.values import ORDER, Boolean, Function, Value
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.explore import State
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.traces.trace import search_instance
from tlaverify.search.engine.effort import Effort
from tlaverify.search.graph.cells import NEXT, CellKey, CellPlan, CellProof, join_steps
from tlaverify.search.graph.trials import CellTrials
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.infer.problem.types import Typing
from tlaverify.search.invariance.proof import GraphView, InvariantProof

_MAX_STATES: Final = 64
"""The largest number of states.  Each of them takes about half a second."""
_STATES_EFFORT: Final = Effort("", 0.9)
"""The steps of an enumeration are true, so they get nearly all.  Only 1 would search for counterexamples."""


def enumerate_states(problem: Problem) -> dict[Term, Term]:
    """Map the formula of each reachable state to the disjunction of its successors.

    Empty if there are too many, if one violates the goal, or if they may depend on constants: an assumption
    has to give the value of each constant that the specification uses.

        {x = 1 /\\ on = TRUE: x = 2 /\\ on = TRUE  \\/  x = 1 /\\ on = FALSE, ...}
    """
    system = problem.system
    used = symbols_in(builtin("/\\", system.init, system.next, problem.goal), system.definitions)
    fixed = {s.args[0] for s in system.assumed if is_builtin(s, "=")}
    if any(c in used and ref(c) not in fixed for c in system.constants):
        return {}
    try:
        instance = small_instances(system, 2)[0]
        reached = instance.explore(_MAX_STATES + 1)
        if not reached.complete or reached.cut or len(reached.states) > _MAX_STATES:
            return {}
        if search_instance(problem.goal, instance, _MAX_STATES + 1).trace is not None:
            return {}  # the prover would spend its whole budget on a false step
        formulas = {s: _describe_state(system.variables, s) for s in reached.states}
        after = {s: dict.fromkeys(instance.successors(s)) for s in formulas}
        return {formulas[s]: disjunction([formulas[t] for t in after[s]]) for s in formulas}
    except NotExplored:
        return {}


def plan_proof_by_states(
    problem: Problem, successors: Mapping[Term, Term], trials: CellTrials
) -> InvariantProof:
    """Begin a proof whose only conjunct is the disjunction of the states, with a step for each state."""
    model = GraphView(problem, trials)  # this proof neither uses nor yields lemmas
    every = model.whole.name_formula(disjunction([*successors]), "States")
    proof = model.propose(replace(problem, typing=Typing({}, every.formula), plain=None), implied=True)
    plan = CellPlan((every.name,), assumptions=frozenset(problem.from_model), expanded=True)
    scope, steps = proof.scope, []
    by_next = scope.cite(plan, (), scope.list_definitions([problem.system.next]), is_action=True)
    for number, (state, after) in enumerate(successors.items(), 1):
        premises = (scope.print_operand(state),)
        case = CellProof(scope.print_operand(after), premises, proof.outline.system.next, proof=by_next)
        steps.append(case.as_step(str(number)))
    draft = join_steps(steps, [every.name], level=2)
    proof.graph.plans[CellKey(every.name, NEXT)] = replace(plan, draft=draft, effort=_STATES_EFFORT)
    return proof


def _describe_state(variables: Sequence[Symbol], state: State) -> Term:
    return conjunction([builtin("=", ref(v), _quote_value(x)) for v, x in zip(variables, state, strict=True)])


def _quote_value(value: Value) -> Term:
    """Convert a value to a term. Raises NotExplored if the value depends on the instance."""
    match value:
        case int():
            return Num(value) if value >= 0 else builtin("-.", Num(-value))
        case str():
            return Str(value)
        case Boolean():
            return builtin("TRUE" if value.value else "FALSE")
        case tuple():
            return builtin("<<>>", *map(_quote_value, value))
        case frozenset():
            return builtin("{}", *map(_quote_value, ORDER.sorted(value)))
        case Function():
            return _quote_function(value)
    raise NotExplored("a value depends on the instance", None)


def _quote_function(value: Function) -> Term:
    keys = list(ORDER.sorted(frozenset(value)))
    if all(isinstance(k, str) for k in keys):
        return builtin("REC", *(part for k in keys for part in (Str(str(k)), _quote_value(value[k]))))
    argument = fresh("a")
    tests = ((builtin("=", ref(argument), _quote_value(k)), _quote_value(value[k])) for k in keys)
    bounds = (Bound(argument, builtin("{}", *map(_quote_value, keys))),)
    return bind(Binder.FUNCTION, bounds, builtin("CASE", *(part for case in tests for part in case)))
