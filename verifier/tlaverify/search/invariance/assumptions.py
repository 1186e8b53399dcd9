"""Find the assumptions that a module lacks for a property."""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Final

from tlaverify.induction.assumptions.missing_assumptions import guess_assumptions, state_disjoint
from tlaverify.induction.assumptions.model_assumptions import list_instantiated_assumptions
from tlaverify.induction.problem.families import state_pairwise_intersection
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.hypotheses import module_assumption
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.shapes import is_declared
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Symbol, Term, is_builtin, ref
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
from tlaverify.search.invariance.outcome import Falsified

_MAX_STATES: Final = 2_000
_MAX_STEPS: Final = 30_000
_NUMBERS: Final = 3
"""The limits for testing a suggestion: states, evaluation steps, and natural numbers.

They are small, because the test only improves a hint.
"""


class AssumptionsMissing(Exception):
    """The goal is false for constants that the module probably means to exclude."""

    def __init__(self, result: Falsified) -> None:
        super().__init__()
        self.result: Final = result


def require_assumptions(problem: Problem) -> None:
    r"""Raise AssumptionsMissing if the goal is false without an assumption such as ``"none" \notin Node``."""
    system = problem.system
    check, traces = Check(CheckKind.INVARIANT, "", problem.goal), dict[Term, Trace]()
    for formula in guess_assumptions(problem):
        given = _choose_instances_with(system, *formula.args) if is_builtin(formula, "\\notin") else []
        if given:
            (finding,) = check_small_instances(system, [check], _MAX_STATES, given, only_given=True)
            if finding.unconditional_trace is not None:
                traces[formula] = finding.unconditional_trace
    if traces:
        raise AssumptionsMissing(Falsified(next(iter(traces.values())), tuple(traces)))


def suggest_assumptions(problem: Problem, trace: Trace) -> Iterator[Term]:
    r"""Assumptions that would exclude the trace.

    They are ASSUMEs of an instantiated module, which are no assumptions of the module that instantiates it;
    ``\A Q, R \in Quorum : Q \cap R # {}`` if some quorums of its instance are disjoint; and
    ``S \cap T = {}`` if two of its sets have common elements.  A formula is only suggested if the goal holds
    in small instances that satisfy it.
    """
    system, values = problem.system, trace.instance.constants
    false = (f for f in list_instantiated_assumptions(system.module) if _evaluate(system, values, f) is False)
    for formula in (*false, *_state_intersections(system, values), *state_disjoint(system, values)):
        assumed = ContextFact(module_assumption(formula), True)
        if _holds(problem.goal, replace(system, assumptions=(*system.assumptions, assumed))):
            yield formula


def _evaluate(system: TransitionSystem, constants: Mapping[Symbol, Value], formula: Term) -> object:
    return truth(formula, Interpretation(dict(constants), definitions=system.definitions, steps=_MAX_STEPS))


def _state_intersections(system: TransitionSystem, constants: Mapping[Symbol, Value]) -> Iterator[Term]:
    for constant, value in constants.items():
        members = list(value) if isinstance(value, frozenset) else []
        sets = [m for m in members if isinstance(m, frozenset)]
        if len(sets) == len(members) and not all(a & b for a in sets for b in sets):
            yield state_pairwise_intersection(system, ref(constant))


def _holds(goal: Term, system: TransitionSystem) -> bool:
    """Whether the goal holds in all explored states of small instances."""
    (finding,) = check_small_instances(system, [Check(CheckKind.INVARIANT, "", goal)], _MAX_STATES)
    return finding.status in (Status.TRUE_IN_ALL, Status.TRUE_SO_FAR) and not finding.failed


def _choose_instances_with(system: TransitionSystem, element: Term, family: Term) -> list[Instance]:
    """A small instance in which the element is in the set, if the assumptions allow one."""
    assert isinstance(family, Apply)
    with suppress(NotExplored):
        usual = small_instances(system, 2)[0]
        value, known = usual.value(element), usual.constants.get(family.op)
        if not isinstance(known, frozenset):
            return []
        given: dict[Symbol, Value] = {family.op: frozenset([value, *ORDER.sorted(known)[1:]])}
        if is_declared(element):
            given[element.op] = value
        constants = small_instances(system, 2, given)[0].constants
        if _is_allowed(system, constants, family.op):
            reach = Reach(StateBounds.of(_NUMBERS, constants).wider, _NUMBERS)
            return [Instance(system, constants, reach=reach, in_order=True)]
    return []


def _is_allowed(system: TransitionSystem, constants: dict[Symbol, Value], changed: Symbol) -> bool:
    """Whether no assumption is false, and all assumptions about ``changed`` are true."""
    for statement in system.assumed:
        found = _evaluate(system, constants, statement)
        if found is False or (found is not True and changed in symbols_in(statement, system.definitions)):
            return False
    return True
