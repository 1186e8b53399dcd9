"""Find the assumptions that a module lacks for a property."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final

from tlaverify.induction.assumptions.missing_assumptions import guess_assumptions, state_disjoint
from tlaverify.induction.assumptions.model_assumptions import list_instantiated_assumptions
from tlaverify.induction.problem.families import state_pairwise_intersection
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.hypotheses import module_assumption
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Kind, Symbol, Term, is_builtin, ref
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.evaluate.reach import Reach
from tlaverify.models.evaluate.values import ORDER, Value
from tlaverify.models.modelcheck.instances import check_small_instances
from tlaverify.models.modelcheck.results import Check, CheckKind, Status
from tlaverify.models.states.bounds import StateBounds
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.traces.trace import Trace
from tlaverify.obligations.context import ContextFact

_MAX_STATES: Final = 2_000
_MAX_STEPS: Final = 30_000
_NUMBERS: Final = 3
"""The limits for testing a suggestion: states, evaluation steps, and natural numbers.

They are small, because the test only improves a hint.
"""


def refute_without_assumptions(problem: Problem) -> Iterator[tuple[Term, Trace]]:
    r"""Find missing assumptions, such as ``"none" \notin Node``.

    Yields each one with a behaviour that violates it and in which the goal becomes false.
    """
    check = Check(CheckKind.INVARIANT, "", problem.goal)
    for formula in guess_assumptions(problem):
        if not is_builtin(formula, "\\notin"):
            continue
        try:
            instances = _choose_instances_with(problem.system, *formula.args)
        except NotExplored:
            continue
        (finding,) = check_small_instances(problem.system, [check], _MAX_STATES, instances, only_given=True)
        if finding.unconditional_trace is not None:
            yield formula, finding.unconditional_trace


def suggest_assumptions(problem: Problem, trace: Trace) -> Iterator[Term]:
    r"""Assumptions that would exclude the trace.

    They are ASSUMEs of an instantiated module, which are no assumptions of the module that instantiates it;
    ``\A Q, R \in Quorum : Q \cap R # {}`` if some quorums of its instance are disjoint; and
    ``S \cap T = {}`` if two of its sets have common elements.  A formula is only suggested if the goal holds
    in small instances that satisfy it.
    """
    system = problem.system
    values = trace.instance.constants
    for formula in (
        *_find_false_instantiated(system, values),
        *_state_intersections(system, trace),
        *state_disjoint(system, values),
    ):
        assumed = ContextFact(module_assumption(formula), True)
        if _holds(problem.goal, replace(system, assumptions=(*system.assumptions, assumed))):
            yield formula


def _find_false_instantiated(system: TransitionSystem, constants: Mapping[Symbol, Value]) -> Iterator[Term]:
    meaning = Interpretation(dict(constants), definitions=system.definitions, steps=_MAX_STEPS)
    yield from (f for f in list_instantiated_assumptions(system.module) if truth(f, meaning) is False)


def _state_intersections(system: TransitionSystem, trace: Trace) -> Iterator[Term]:
    for constant, value in trace.instance.constants.items():
        members = list(value) if isinstance(value, frozenset) else []
        sets = [m for m in members if isinstance(m, frozenset)]
        if not sets or len(sets) < len(members) or all(a & b for a in sets for b in sets):
            continue
        yield state_pairwise_intersection(system, ref(constant))


def _holds(goal: Term, system: TransitionSystem) -> bool:
    """Whether the goal holds in all explored states of small instances."""
    (finding,) = check_small_instances(system, [Check(CheckKind.INVARIANT, "", goal)], _MAX_STATES)
    return finding.status in (Status.TRUE_IN_ALL, Status.TRUE_SO_FAR) and not finding.failed


def _choose_instances_with(system: TransitionSystem, element: Term, family: Term) -> list[Instance]:
    """A small instance in which the element is in the set, if the assumptions allow one."""
    assert isinstance(family, Apply)
    usual = small_instances(system, 2)[0]
    value, known = usual.value(element), usual.constants.get(family.op)
    if not isinstance(known, frozenset):
        return []
    given: dict[Symbol, Value] = {family.op: frozenset([value, *ORDER.sorted(known)[1:]])}
    if isinstance(element, Apply) and element.op.kind is Kind.CONSTANT:
        given[element.op] = value
    constants = small_instances(system, 2, given)[0].constants
    if not _is_allowed(system, constants, family.op):
        return []
    bounds = StateBounds.of(_NUMBERS, constants)
    reach = Reach(bounds.wider or None, _NUMBERS)
    return [Instance(system, constants, reach=reach, in_order=True)]


def _is_allowed(system: TransitionSystem, constants: dict[Symbol, Value], changed: Symbol) -> bool:
    """Whether no assumption is false, and all assumptions about ``changed`` are true."""
    for statement in system.assumed:
        meaning = Interpretation(dict(constants), definitions=system.definitions, steps=_MAX_STEPS)
        found = truth(statement, meaning)
        if found is False or (found is not True and changed in symbols_in(statement, system.definitions)):
            return False
    return True
