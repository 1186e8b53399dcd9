"""Find out whether the fairness of a specification rules out behaviours that its steps allow.

If every fair action is a part of Next, each finite behaviour has a fair continuation: the specification is
machine closed.  Otherwise it may have no behaviour at all, and then it implies everything.

Source: L. Lamport, "Specifying Systems", section 8.9.2.
"""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from itertools import islice
from textwrap import shorten
from typing import Final

from msgspec import Struct

from tlaverify.kernel.binders import forall
from tlaverify.kernel.diagnostic import Diagnostic, warn_of
from tlaverify.kernel.reachable import reachable
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import builtin, is_builtin_of
from tlaverify.models.modelcheck.graph import NumberedEdges
from tlaverify.models.modelcheck.liveness import LassoSearch, bottom_components
from tlaverify.models.modelcheck.machine_closure import (
    is_fair_only_to_actions_of_next,
    is_only_fairness,
    list_doubtful,
    looks_machine_closed,
)
from tlaverify.models.modelcheck.resources import MemoryLimit, MemoryWatch, Resources
from tlaverify.models.modelcheck.results import Coverage, Finding, Status
from tlaverify.models.modelcheck.step_tests import StepTests
from tlaverify.models.modelcheck.temporal import fairness_of
from tlaverify.models.modelcheck.transitions import StateSpace
from tlaverify.models.states.explore import State, is_huge
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored, OutOfSteps
from tlaverify.models.traces.trace import Trace

_FIRST_STATES: Final = 64
_BRIEF_STATES: Final = 1_000
_BRIEF_SEEN: Final = 20_000
_BRIEF_SIZE: Final = 200_000
"""The limits of a brief search: the expanded states, their successors, and the parts of one state."""
_GROWTH: Final = 4
_ITERATIONS_PER_STATE: Final = 2_000
_SPARE_ITERATIONS: Final = 4_000_000
COMPARED_STATES: Final = 500
"""The number of states in which to look for a fair action that Next does not allow."""
_NO_BEHAVIOUR: Final = (
    "no behaviour satisfies the fairness conditions, so the specification implies every property"
)
_DEAD_END: Final = "a reachable state has no fair continuation"
_SHOWN_WIDTH: Final = 200
_MAX_ENDS: Final = 2_000
"""The number of bottom components to search for a fair cycle.  Each search takes about a millisecond."""
_NONE_FOUND: Final = "no fair behaviour was found"
_OUTSIDE: Final = "an action under WF or SF is enabled in a state in which Next does not allow it"
_TOO_LONG: Final = "it takes too long to check that Next allows each action under WF or SF"
_FAULTS: Final = (_OUTSIDE, _TOO_LONG)
"""These are reported even if a behaviour is fair, or if no check needs the fairness."""
FAIRNESS_HINT: Final = "check that each action under WF or SF is a part of the next-state relation"


class FairnessDoubt(Struct, frozen=True):
    """Why the properties of a specification may hold vacuously.

    is_fatal    whether the specification must not pass.  Otherwise the user gets a warning.
    is_certain  whether it is known that no behaviour is fair.
    is_dead_end  whether some behaviours are fair, but none that passes through a certain reachable state.
    has_behaviour  whether a fair behaviour was found, and no such state.
    """

    reason: str
    is_fatal: bool
    is_certain: bool = False
    is_dead_end: bool = False
    has_behaviour: bool = False

    def make_finding(self, coverage: Coverage) -> Finding:
        return Finding(Status.NOT_CHECKED, coverage, reason=self.reason, hints=(FAIRNESS_HINT,))

    def make_warning(self) -> Diagnostic:
        note = "a property may hold vacuously"
        return warn_of("undecided-context", self.reason, note=note, hint=FAIRNESS_HINT)


def check_fairness(
    instance: Instance,
    list_states: Callable[[], Sequence[State]],
    resources: Resources,
    max_states: int | None = None,
    is_needed: bool = True,
    *,
    has_liveness: bool,
) -> FairnessDoubt | None:
    """Compare the fair actions with Next, and look for a fair behaviour.  None if there is no doubt.

    list_states  returns some reachable states, for the comparison.  It may raise NotExplored.
    max_states   the limit of an exploration that has found all states.  Without it, the search is brief,
                 because the states may grow without end.
    is_needed    whether to search even if the comparison shows no fault.
    has_liveness  whether a check rests on the fairness.  Then each state needs a fair continuation.
    """
    if looks_machine_closed(instance):
        return None
    doubt = _compare_with_next(instance, list_states)
    if not is_needed and (doubt is None or doubt.reason not in _FAULTS):
        return None
    if doubt is not None and doubt.reason == _TOO_LONG and instance.work.is_bounded:
        max_states = None  # the search would spend the iterations of all these states on the first one
    dead_end = None
    try:
        found = _has_fair_behaviour(instance, max_states, resources)
        if found is not False and has_liveness and (doubt or max_states):
            # Without a sign of a fault, a second exploration of the whole model is not worth its time.
            dead_end = _find_dead_end(instance, max_states if doubt and doubt.is_fatal else None, resources)
    except MemoryLimit as limit_reached:
        is_fatal = max_states is not None or (doubt is not None and doubt.is_fatal)
        return FairnessDoubt(f"{_NONE_FOUND}, and {limit_reached}", is_fatal)
    if found is False:
        return FairnessDoubt(_NO_BEHAVIOUR, is_fatal=True, is_certain=True)
    if dead_end is not None:
        state = shorten(instance.show_state(dead_end), _SHOWN_WIDTH)
        return FairnessDoubt(f"{_DEAD_END} ({state})", is_fatal=True, is_dead_end=True)
    if found:  # other behaviours may still lack a fair continuation
        return (
            replace(doubt, is_fatal=False, has_behaviour=True) if doubt and doubt.reason in _FAULTS else None
        )
    doubt = doubt or FairnessDoubt("Next does not list each action under WF or SF", is_fatal=False)
    return replace(doubt, reason=f"{_NONE_FOUND}, and {doubt.reason}")


def may_exclude(trace: Trace) -> bool:
    """Whether the specification's temporal conjuncts may allow no behaviour that begins with this trace.

    WF and SF are trusted not to, unless one of their actions leaves Next in the first states that follow.
    """
    instance = trace.instance
    if trace.loop is not None or is_fair_only_to_actions_of_next(instance):
        return False

    def list_successors(state: State) -> Iterator[State]:
        return (after for after in instance.successors(state) if not is_huge(after, _BRIEF_SIZE))

    continuations = islice(reachable([tuple(trace.states[-1].values())], list_successors), COMPARED_STATES)
    with instance.allowing(_ITERATIONS_PER_STATE * COMPARED_STATES + _SPARE_ITERATIONS):
        return _compare_with_next(instance, lambda: list(continuations)) is not None


def _compare_with_next(
    instance: Instance, list_states: Callable[[], Sequence[State]]
) -> FairnessDoubt | None:
    """The doubt that remains if no fair behaviour is found."""
    try:
        if _has_fair_step_outside_next(instance, list_states()):
            return FairnessDoubt(_OUTSIDE, is_fatal=True)
    except OutOfSteps:
        return FairnessDoubt(_TOO_LONG, is_fatal=True)
    except NotExplored, RecursionError:
        return FairnessDoubt("the actions under WF or SF cannot be compared with Next", is_fatal=False)
    if is_only_fairness(instance):
        return None
    return FairnessDoubt("the specification has temporal conjuncts besides WF and SF", is_fatal=False)


def _has_fair_step_outside_next(instance: Instance, states: Sequence[State]) -> bool:
    """Whether, in one of the states, an action under WF or SF is enabled although Next forbids its steps.

    Raises OutOfSteps, NotExplored and RecursionError.
    """
    allowed = []
    for part, around in list_doubtful(instance, instance.system.fairness):  # each test compiles Next again
        if is_builtin_of(part, ("WF_", "SF_")):
            step = builtin("<<>>_", part.args[1], part.args[0])
            in_next = builtin("ENABLED", builtin("/\\", instance.system.next, step))
            allowed.append(forall(around, builtin("=>", builtin("ENABLED", step), in_next)))
    with instance.allowing(_ITERATIONS_PER_STATE * len(states) + _SPARE_ITERATIONS):
        tests = [*map(instance.predicate, allowed)]
        return not all(instance.call(holds, state) for holds in tests for state in states)


def _has_fair_behaviour(instance: Instance, max_states: int | None, resources: Resources) -> bool | None:
    """Whether a behaviour satisfies the fairness conditions; None if that is unknown, or without states."""
    memory = MemoryWatch(resources.memory)
    with suppress(NotExplored, OutOfSteps, RecursionError), _searching(instance, max_states) as own:
        if max_states is None and is_fair_only_to_actions_of_next(own):  # a fair counter has no lasso
            return True
        space = StateSpace(own)
        tests, fairness = StepTests(space), fairness_of(own)
        for roots, edges, is_whole in _grow_graph(space, max_states, memory):
            if LassoSearch(roots, edges, tests, memory.check).find(fairness) is not None:
                return True
            if is_whole and not own.reach.cut:
                return False
    return None


def _find_dead_end(instance: Instance, max_states: int | None, resources: Resources) -> State | None:
    """A reachable state from which no behaviour is fair; None if none was found.

    Every state leads to a component that no step leaves, so only those need a fair cycle.  Other temporal
    conjuncts than WF and SF are meant to rule out such states.
    """
    memory = MemoryWatch(resources.memory)
    with suppress(NotExplored, OutOfSteps, RecursionError), _searching(instance, max_states) as own:
        if not is_only_fairness(own) or not own.system.covers_all or is_fair_only_to_actions_of_next(own):
            return None
        space = StateSpace(own)
        tests, fairness = StepTests(space), fairness_of(own)
        fair: set[int] = set()
        for _, edges, _ in _grow_graph(space, max_states, memory):
            keys = [*edges.numbers]
            for component in bottom_components(edges.following):
                if own.reach.cut or len(fair) > _MAX_ENDS:
                    return None
                if (first := keys[min(component)]) not in fair:
                    part = NumberedEdges()
                    part.add([keys[number] for number in edges.following[state]] for state in component)
                    if LassoSearch([first], part, tests, memory.check).find(fairness) is None:
                        return space.state(first)
                    fair.add(first)
    return None


@contextmanager
def _searching(instance: Instance, max_states: int | None) -> Iterator[Instance]:
    """The instance with a limit on its work.  The search leaves no trace in the user's exploration."""
    if max_states is None:  # TLC may never reach these states, so a copy gets their departures
        original, instance = instance, instance.for_system(instance.system)
        instance.run.registers = dict(original.run.registers)
        instance.work.is_bounded = True
    was_cut = instance.reach.cut
    try:
        with instance.allowing(_ITERATIONS_PER_STATE * (max_states or _BRIEF_STATES) + _SPARE_ITERATIONS):
            yield instance
    finally:
        instance.reach.cut = was_cut


def _grow_graph(
    space: StateSpace, max_states: int | None, memory: MemoryWatch
) -> Iterator[tuple[list[int], NumberedEdges, bool]]:
    """Yield ever larger graphs: the initial states, the edges, and whether all states are expanded.

    The graph grows depth first, because that soon reaches a cycle or a final state.
    """
    limit, may_grow = max_states or _BRIEF_STATES, max_states is None
    initial = iter(space.instance.all_initial())
    edges = NumberedEdges()
    roots: list[int] = []
    stack: list[int] = []
    size, has_gaps = _FIRST_STATES, False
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
                if may_grow and (len(edges.numbers) > _BRIEF_SEEN or is_huge(space.state(key), _BRIEF_SIZE)):
                    has_gaps = True
                    break
                others = [after for after in space.successors(key) if after != key]
                edges.add([(key, *others)])
                stack += others
        has_ended = len(edges.following) < size
        if roots:
            yield roots, edges, has_ended and not has_gaps
        if has_ended or size > limit:
            return
        size *= _GROWTH
