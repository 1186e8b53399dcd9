"""Find out whether the fairness of a specification rules out behaviours that its steps allow.

If every fair action is a part of Next, each finite behaviour has a fair continuation: the specification is
machine closed.  Otherwise it may have no behaviour at all, and then it implies everything.

Source: L. Lamport, "Specifying Systems", section 8.9.2.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from itertools import islice
from typing import Final

from tlaverify.kernel.binders import forall, open_bind
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.term import Bind, Binder, Bound, Term, builtin, is_builtin, is_builtin_of
from tlaverify.models.modelcheck.graph import NumberedEdges
from tlaverify.models.modelcheck.liveness import LassoSearch
from tlaverify.models.modelcheck.machine_closure import is_only_fairness, looks_machine_closed
from tlaverify.models.modelcheck.resources import ONE_PROCESS, MemoryWatch, Resources
from tlaverify.models.modelcheck.results import Coverage, Finding, Status
from tlaverify.models.modelcheck.space import StateSpace
from tlaverify.models.modelcheck.step_tests import StepTests
from tlaverify.models.modelcheck.temporal import fairness_of
from tlaverify.models.states.explore import State
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored, OutOfSteps
from tlaverify.models.systems.unfold import unfold_head

_FIRST_STATES: Final = 64
_GROWTH: Final = 4
_ITERATIONS_PER_STATE: Final = 2_000
_SPARE_ITERATIONS: Final = 4_000_000
COMPARED_STATES: Final = 500
"""The number of states in which to look for a fair action that Next does not allow."""
_NO_BEHAVIOUR: Final = (
    "no behaviour satisfies the fairness conditions, so the specification implies every property"
)
_HINT: Final = "check that each action under WF or SF is a part of the next-state relation"


@dataclass(frozen=True, slots=True)
class FairnessDoubt:
    """Why the properties of a specification may hold vacuously.

    is_fatal  whether the specification must not pass.  Otherwise the user gets a warning.
    """

    reason: str
    is_fatal: bool

    def make_finding(self, coverage: Coverage) -> Finding:
        return Finding(Status.NOT_CHECKED, coverage, reason=self.reason, hints=(_HINT,))

    def make_warning(self) -> Diagnostic:
        notes = ("a property may hold vacuously",)
        return Diagnostic("configuration", self.reason, severity="warning", notes=notes, hints=(_HINT,))


def check_fairness(
    instance: Instance,
    list_states: Callable[[], Sequence[State]],
    limit: int,
    resources: Resources = ONE_PROCESS,
) -> FairnessDoubt | None:
    """Look for a fair behaviour, and compare the fair actions with Next.  None if there is no doubt.

    list_states  returns some reachable states, for the comparison.  It may raise NotExplored.
    limit        the number of states after which the search for a behaviour gives up.

    Raises MemoryLimit.
    """
    if looks_machine_closed(instance):
        return None
    found = _has_fair_behaviour(instance, limit, resources)
    if found is False:
        return FairnessDoubt(_NO_BEHAVIOUR, is_fatal=True)
    is_tool_limit = False  # a limit of this program is no evidence against the specification
    try:
        if _has_fair_step_outside_next(instance, list_states()):
            reason = "an action under WF or SF is enabled in a state in which Next does not allow it"
            is_tool_limit = instance.reach.cut  # Next may allow it for an element that was not tried
        elif found or is_only_fairness(instance):
            return None
        else:
            reason, is_tool_limit = "the specification has temporal conjuncts besides WF and SF", True
    except OutOfSteps:
        reason = "it takes too long to check that Next allows each action under WF or SF"
    except (NotExplored, RecursionError):
        if found:
            return None
        reason, is_tool_limit = "the actions under WF or SF cannot be compared with Next", True
    if found:
        return FairnessDoubt(reason, is_fatal=False)
    if is_tool_limit:
        return FairnessDoubt(f"no fair behaviour was found, and {reason}", is_fatal=False)
    return FairnessDoubt(f"none was found, and {reason}", is_fatal=True)


def _has_fair_step_outside_next(instance: Instance, states: Sequence[State]) -> bool:
    """Whether, in one of the states, an action under WF or SF is enabled although Next forbids its steps.

    Raises OutOfSteps, NotExplored and RecursionError.
    """
    system, definitions = instance.system, instance.own_definitions

    def is_allowed(formula: Term, around: tuple[Bound, ...] = ()) -> Term:
        inner = unfold_head(formula, definitions)
        if looks_machine_closed(instance, [inner], around):
            return builtin("TRUE")  # each test compiles all of Next again
        if isinstance(inner, Bind) and inner.binder is Binder.FORALL:
            bounds, body = open_bind(inner)
            return forall(bounds, is_allowed(body, (*around, *bounds)))
        if is_builtin(inner, "/\\"):
            return builtin("/\\", *(is_allowed(part, around) for part in inner.args))
        if not is_builtin_of(inner, ("WF_", "SF_")):
            return builtin("TRUE")
        step = builtin("<<>>_", inner.args[1], inner.args[0])
        return builtin("=>", builtin("ENABLED", step), builtin("ENABLED", builtin("/\\", system.next, step)))

    with instance.allowing(_ITERATIONS_PER_STATE * len(states) + _SPARE_ITERATIONS):
        tests = [instance.predicate(is_allowed(formula)) for formula in system.fairness]
        return not all(instance.call(holds, state) for holds in tests for state in states)


def _has_fair_behaviour(instance: Instance, limit: int, resources: Resources) -> bool | None:
    """Whether a behaviour satisfies the fairness conditions; None if that is unknown, or without states."""
    try:
        with instance.allowing(_ITERATIONS_PER_STATE * limit + _SPARE_ITERATIONS):
            found = _search(StateSpace(instance), limit, MemoryWatch(resources.memory))
    except (NotExplored, OutOfSteps, RecursionError):
        return None
    return None if instance.reach.cut and not found else found


def _search(space: StateSpace, limit: int, memory: MemoryWatch) -> bool | None:
    """Grow the graph depth first, because that soon reaches a cycle or a final state."""
    instance, tests = space.instance, StepTests(space)
    fairness = fairness_of(instance)
    initial = iter(instance.all_initial())
    edges = NumberedEdges()
    roots: list[int] = []
    stack: list[int] = []
    size = _FIRST_STATES
    while True:
        while len(edges.following) < size:
            memory.check()
            if not stack:
                stack += map(space.key, islice(initial, 1))
                roots += stack
            if not stack:
                break
            key = stack.pop()
            if edges.numbers[key] not in edges.following:
                others = [after for after in space.successors(key) if after != key]
                edges.add([(key, *others)])
                stack += others
        if not roots:
            return None
        search = LassoSearch(roots, edges, tests, memory.check)
        if search.find(fairness) is not None:
            return True
        if len(edges.following) < size:
            return False
        if size > limit:
            return None
        size *= _GROWTH
