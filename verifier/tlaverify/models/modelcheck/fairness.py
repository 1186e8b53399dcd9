"""Find out whether the fairness of a specification rules out behaviours that its steps allow.

If every fair action is a part of Next, each finite behaviour has a fair continuation: the specification is
machine closed.  Otherwise it may have no behaviour at all, and then it implies everything.

Source: L. Lamport, "Specifying Systems", section 8.9.2.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import islice
from typing import Final

from tlaverify.kernel.binders import forall, open_bind
from tlaverify.kernel.term import Bind, Binder, Bound, Term, builtin, is_builtin, is_builtin_of
from tlaverify.models.modelcheck.graph import NumberedEdges
from tlaverify.models.modelcheck.liveness import LassoSearch
from tlaverify.models.modelcheck.machine_closure import looks_machine_closed
from tlaverify.models.modelcheck.resources import ONE_PROCESS, MemoryWatch, Resources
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


def has_fair_step_outside_next(instance: Instance, states: Sequence[State]) -> bool | None:
    """Whether, in one of the states, an action under WF or SF is enabled although Next forbids its steps.

    None if that takes too many iterations to find out.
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

    if looks_machine_closed(instance):
        return False
    instance.allow(_ITERATIONS_PER_STATE * len(states) + _SPARE_ITERATIONS)
    try:
        tests = [instance.predicate(is_allowed(formula)) for formula in system.fairness]
        return not all(instance.call(holds, state) for holds in tests for state in states)
    except OutOfSteps:
        return None
    except (NotExplored, RecursionError):
        return False
    finally:
        instance.allow(None)


def lacks_fair_behaviour(instance: Instance, limit: int, resources: Resources = ONE_PROCESS) -> bool:
    """Whether the instance is known to have initial states, but no behaviour that satisfies its fairness."""
    return not looks_machine_closed(instance) and has_fair_behaviour(instance, limit, resources) is False


def has_fair_behaviour(instance: Instance, limit: int, resources: Resources = ONE_PROCESS) -> bool | None:
    """Whether a behaviour satisfies the fairness conditions; None if that is unknown, or without states.

    limit  the number of states after which the search gives up.

    Raises MemoryLimit.
    """
    if not instance.system.fairness:
        return True
    instance.allow(_ITERATIONS_PER_STATE * limit + _SPARE_ITERATIONS)
    try:
        found = _search(StateSpace(instance), limit, MemoryWatch(resources.memory))
    except (NotExplored, OutOfSteps, RecursionError):
        return None
    finally:
        instance.allow(None)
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
