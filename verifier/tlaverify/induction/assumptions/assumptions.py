"""Find contradictory and missing assumptions."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import combinations
from typing import Final

from tlaverify.induction.assumptions.missing_assumptions import guess_assumptions
from tlaverify.induction.assumptions.model_assumptions import list_instantiated_assumptions
from tlaverify.induction.problem.families import state_pairwise_intersection
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError
from tlaverify.kernel.hypotheses import module_assumption
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.term import Apply, Kind, Symbol, Term, builtin, is_builtin, ref
from tlaverify.language.semantics.printing import show
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.evaluate.reach import Reach
from tlaverify.models.evaluate.values import ORDER, Value
from tlaverify.models.modelcheck.instances import check_small_instances
from tlaverify.models.modelcheck.results import Check, CheckKind, Status
from tlaverify.models.states.bounds import StateBounds
from tlaverify.models.states.constants import are_satisfiable, small_instances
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


def require_instance(system: TransitionSystem, added: Sequence[str] = ()) -> None:
    """Raise DiagnosticError, and blame assumptions, if no small constants satisfy them all.

    added  the names of assumptions that are not in the module's text.
    """
    try:
        small_instances(system, 2)
        return
    except NotExplored as error:
        refused = error
    assumed = system.assumptions
    if _is_satisfiable(system, assumed):
        raise refused
    blamed = [f for f in assumed if _is_satisfiable(system, [a for a in assumed if a is not f])]
    if not blamed and _is_satisfiable(system, []):
        blamed = [f for f in assumed if not _is_satisfiable(system, [f])] or list(assumed)
    if not blamed:
        raise refused
    alone = [f for f in blamed if not _is_satisfiable(system, [f])]
    blamed = alone or blamed
    marks = []
    notes = []
    for fact in blamed:
        hypothesis = fact.hypothesis
        if hypothesis.name in added and isinstance(hypothesis.statement, Term):
            notes.append(f"--assume {show(hypothesis.statement)}")
        elif hypothesis.place is not None:
            marks.append(Annotation(hypothesis.place))
    message = "no small constants satisfy " + (
        "this assumption" if len(blamed) == 1 else "these assumptions together"
    )
    hint = "correct it, or give the constants values in a TLC configuration beside the module"
    raise DiagnosticError([Diagnostic("invariant", message, tuple(marks), notes=tuple(notes), hints=(hint,))])


def _is_satisfiable(system: TransitionSystem, assumptions: Sequence[ContextFact]) -> bool:
    return are_satisfiable(replace(system, assumptions=tuple(assumptions)))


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


def state_disjoint(system: TransitionSystem, constants: Mapping[Symbol, Value]) -> Iterator[Term]:
    r"""``S \cap T = {}`` for the constant sets that have common elements here."""
    values = [(c, constants[c]) for c in system.constants if c in constants]
    sets = [(c, v) for c, v in values if isinstance(v, frozenset)]
    for (s, some), (t, more) in combinations(sets, 2):
        if some & more:
            yield builtin("=", builtin("\\cap", ref(s), ref(t)), builtin("{}"))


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
    assert isinstance(element, Apply | Term) and isinstance(family, Apply)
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
