"""Turn a path of the state graph into a violation that a person can read."""

from collections.abc import Sequence
from contextlib import suppress
from itertools import pairwise, product
from typing import Final

from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Bind, Binder, Symbol, Term, is_builtin, negation
from tlaverify.models.evaluate.action_taken import ActionTaken
from tlaverify.models.evaluate.values import Value
from tlaverify.models.modelcheck.model import FiniteModel
from tlaverify.models.modelcheck.results import Violation
from tlaverify.models.modelcheck.shown import shown_states
from tlaverify.models.modelcheck.temporal import StepAtom
from tlaverify.models.modelcheck.transitions import StateSpace
from tlaverify.models.states.assuming import continuations
from tlaverify.models.states.explore import State
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored, OutOfSteps
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.models.traces.trace import Trace, action_between

_CULPRIT_ITERATIONS: Final = 100_000  # beyond this, the violation is reported without its false part


def violation_of(
    model: FiniteModel,
    space: StateSpace,
    keys: Sequence[int],
    goal: Term,
    undecided: Sequence[str],
    false: StepAtom | None = None,
    loop: int | None = None,
) -> Violation:
    """The violation of ``goal`` by the behaviour with these keys.

    undecided  the conditions on the constants that could not be evaluated.
    false      the atom that is false in the last state or on the last step, if that is the violation.
    loop       as in ``Trace``.
    """
    instance = model.instance
    states = [space.state(key) for key in keys]
    actions = tuple(_action(space, before, after) for before, after in pairwise(keys))
    doubts = (*undecided, *(continuations(instance.system) if loop is None else ()))
    given = (*doubts, *_readings(model, states, goal, false))
    values, shown = tuple(map(instance.by_variable, states)), shown_states(model, states, goal)
    trace = Trace(instance, goal, values, actions, given, loop=loop, shown=shown)
    violation = Violation(trace, shortest=loop is None, certain=not doubts)
    if false is None:
        return violation
    term = false.term if false.positive else negation(false.term)
    return _blame(violation, term, dict(false.bindings))


def with_culprit(violation: Violation) -> Violation:
    """Add the false part of the goal, which is a state predicate or an action, if that is easy to find."""
    trace = violation.trace
    with suppress(OutOfSteps, RecursionError), trace.instance.allowing(_CULPRIT_ITERATIONS, answers=1):
        return _blame(violation, trace.goal, {})
    return violation


def _action(space: StateSpace, before: int, after: int) -> ActionTaken:
    number = space.transitions.action_between(before, after)
    try:
        return action_between(space.instance, number, space.state(before), space.state(after))
    except NotExplored:  # as a test of a given step, the action may have no value
        return ActionTaken(space.instance.system.actions[number].name)


def _last(instance: Instance, term: Term, states: Sequence[State]) -> Sequence[State]:
    """The last step for an action, and the last state for a state predicate."""
    return states[-2:] if instance.reads(term).after else states[-1:]


def _readings(model: FiniteModel, states: Sequence[State], goal: Term, false: StepAtom | None) -> list[str]:
    """The replacements and TLC's readings of operators on which the violation may depend, in words.

    It depends on neither if the specification as written has the same behaviour, with the same false atom.
    """
    instance = model.instance
    replaced = [f"{name} has the configuration's definition" for name in model.replaced_in([goal])]
    relied = list(instance.relied)
    if false is not None and relied and _replays(instance.strict(), states, false):
        relied = []
    replayable = replaced and not model.other_behaviours
    if false is not None and replayable and _replays(instance.specified(), states, false):
        replaced = []
    return [*replaced, *relied]


def _replays(instance: Instance, states: Sequence[State], false: StepAtom) -> bool:
    system, last = instance.system, _last(instance, false.term, states)
    with suppress(NotExplored):
        return (
            instance.holds(system.init, states[0])
            and all(instance.holds(system.next, *step) for step in pairwise(states))
            and instance.holds(false.term, *last, given=dict(false.bindings)) != false.positive
        )
    return False


def _blame(violation: Violation, term: Term, bindings: dict[Symbol, Value]) -> Violation:
    r"""Descend into a false formula through ``/\``, ``=>``, ``\A`` and ``~\E``.

    Adds the false part that it arrives at, and the values of the variables that are bound on the way.
    """
    instance = violation.trace.instance
    step = _last(instance, term, [tuple(state.values()) for state in violation.trace.states])
    with suppress(NotExplored):
        while True:
            inner = unfold_head(term, instance.own_definitions)
            cases = _cases(instance, inner, bindings, step[0])
            found = next(((p, own) for p, own in cases if not instance.holds(p, *step, given=own)), None)
            if found is None:
                term = inner
                break
            term, bindings = found
    return replace(violation, culprit=term, bindings=tuple((s.name, v) for s, v in bindings.items()))


def _cases(
    instance: Instance, term: Term, bindings: dict[Symbol, Value], state: State
) -> list[tuple[Term, dict[Symbol, Value]]]:
    """The formulas of which one is false if ``term`` is."""
    if is_builtin(term, "/\\"):
        return [(part, bindings) for part in term.args]
    if is_builtin(term, "=>") or is_builtin(term, "[]_"):
        return [(term.args[1 if is_builtin(term, "=>") else 0], bindings)]
    inner = unfold_head(term.args[0], instance.own_definitions) if is_builtin(term, "~") else term
    if not isinstance(inner, Bind) or inner.binder is not (Binder.FORALL if inner is term else Binder.EXISTS):
        return []
    columns = []
    for bound in inner.bounds:
        if bound.domain is None or instance.reads(bound.domain).after:
            return []
        elements = instance.call(instance.members(bound.domain, list(bindings)), state, *bindings.values())
        columns.append([(bound.symbol, element) for element in elements])
    body = inner.body if inner is term else negation(inner.body)
    return [(body, {**bindings, **dict(row)}) for row in product(*columns)]
