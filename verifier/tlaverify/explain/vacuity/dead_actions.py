"""Find actions that never happen, or never change anything, in small instances.  Usually a guard is wrong.

A specification without steps preserves every invariant, so its proof says little.  The result is only a hint,
because an action may need a larger instance.
"""

from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Final

from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.mentions import mentions_next, symbols_in
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.term import builtin, is_builtin
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.explore import STEPS_PER_STATE, State
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored, OutOfSteps
from tlaverify.models.states.walks import spread
from tlaverify.models.systems.system import Action, TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts

IDLE: Final = "idle-action"

_FIRST_STATES: Final = 300
"""Nearly all actions of a correct specification occur within this many states."""
_MAX_STATES: Final = 2_000
"""The number of states to explore if some actions have not occurred yet."""
_WALKED_STATES: Final = 3_000
"""The number of states on random walks, which reach actions that occur later."""
_ITERATIONS: Final = STEPS_PER_STATE * _WALKED_STATES
"""The budget of the walks, and of testing the actions in states.  If it ends first, there is no note."""


def idle_actions(system: TransitionSystem) -> Iterator[Diagnostic]:
    """A note for each action that never happens, or never changes anything, in a small instance.

    Yields nothing unless the instance was explored completely.
    """
    if _shows_all_at_once(system):
        return
    try:
        instance = first = small_instances(system, 2)[0]
        idle, complete = _idle(instance, _FIRST_STATES)
        if idle and not complete:
            idle, complete = _idle(instance, _MAX_STATES)
        if idle and not complete:
            instance = small_instances(system, 1)[0]
            alone, complete = _idle(instance, _MAX_STATES)
            idle = {n: idle[n] or alone[n] for n in idle.keys() & alone.keys()}
            if idle and complete:
                _strike_on_walks(idle, first)
    except NotExplored, OutOfSteps, RecursionError:
        return
    if not complete or instance.reach.cut or first.reach.cut:
        return
    working = {
        (a.name, a.place)
        for n, a in enumerate(system.actions)
        if n not in idle or _lacks_choice(first, a, happens=idle[n])
    }
    happens: dict[tuple[str, Place], bool] = {}
    for number in sorted(idle):
        key = system.actions[number].name, system.actions[number].place
        if key not in working:
            happens[key] = happens.get(key, False) or idle[number]
    values = instance.show_constants(instance.constants)
    for (name, place), does in happens.items():
        if name == "Terminating" and all(_stutters(system, a) for a in system.actions if a.name == name):
            continue  # PlusCal's translator adds it, also to an algorithm that is not meant to end
        what = "never changes anything" if does else "never happens"
        yield Diagnostic(
            IDLE,
            f"{name} {what} in the instances explored" + (f" ({values})" if values else ""),
            (Annotation(place),),
            "note",
            hints=("check its guard; the proofs are valid in any case",),
        )


def _shows_all_at_once(system: TransitionSystem) -> bool:
    """Whether all actions soon happen under the first constants.  Choosing good ones takes twice as long."""
    try:
        idle, _ = _idle(small_instances(system, 2, explores=False)[0], _FIRST_STATES)
    except NotExplored, OutOfSteps, RecursionError:
        return False
    return not idle


def _stutters(system: TransitionSystem, action: Action) -> bool:
    """Whether the action is a guard with one UNCHANGED.  In a final state, as in PlusCal's ``Terminating``,
    its purpose is to prevent a deadlock."""
    parts = all_conjuncts(action.formula, system.definitions)
    steps = [part for part in parts if mentions_next(part, system.definitions)]
    return len(steps) == 1 and is_builtin(steps[0], "UNCHANGED")


def _lacks_choice(instance: Instance, action: Action, happens: bool) -> bool:
    """Whether the action mentions a constant set that is too small in the instance to judge the action.

    An action that chooses another quorum, for example, changes nothing if there is only one.  And an action
    on an item never happens if the ASSUMEs were so hard to satisfy that the instance has no items.
    """
    domains = (p.domain for p in action.parameters if p.domain is not None)
    whole = builtin("/\\", action.formula, *domains)
    values = (instance.constants.get(s) for s in symbols_in(whole, instance.system.definitions))
    return any(isinstance(v, frozenset) and len(v) == (1 if happens else 0) for v in values)


def _idle(instance: Instance, limit: int) -> tuple[dict[int, bool], bool]:
    """Find the actions that change nothing in the first ``limit`` states.

    Returns whether each of them occurs at all, and whether the exploration was complete.
    """
    reached = instance.explore(limit)
    left = dict.fromkeys(set(range(len(instance.system.actions))) - set(reached.actions), False)
    with instance.allowing(_ITERATIONS):
        _strike_active(left, instance, reached.states)
    return left, reached.complete


def _strike_on_walks(left: dict[int, bool], instance: Instance) -> None:
    """Like ``_strike_active``, for states on random walks.  Raises OutOfSteps if steps are costly."""
    with instance.allowing(_ITERATIONS):
        starts = [*islice(instance.initial(), _FIRST_STATES)]
        states = spread(instance, _WALKED_STATES, lambda _: True, starts)
        _strike_active(left, instance, states)


def _strike_active(left: dict[int, bool], instance: Instance, states: Sequence[State]) -> None:
    """Remove the actions that change one of the states, and mark the others if they occur."""
    for number in list(left):
        take = instance.action(number)
        is_for_final_states = _stutters(instance.system, instance.system.actions[number])
        for state in states:
            if not (successors := take(state)):
                continue
            left[number] = True
            changes = any(after != state for after in successors)
            if changes or (is_for_final_states and all(s == state for s in instance.successors(state))):
                del left[number]
                break
