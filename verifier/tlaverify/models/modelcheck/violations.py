"""Turn a path of the state graph into a violation that a person can read, and confirm lassos."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import nullcontext, suppress
from itertools import pairwise, product
from typing import Final

from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Bind, Binder, Symbol, Term, builtin, is_builtin, negation
from tlaverify.models.evaluate.action_taken import ActionTaken
from tlaverify.models.evaluate.values import Truth, Undefined, Value
from tlaverify.models.modelcheck.evaluator import ModelEvaluator
from tlaverify.models.modelcheck.liveness import StateLasso
from tlaverify.models.modelcheck.model import FiniteModel
from tlaverify.models.modelcheck.results import Violation
from tlaverify.models.modelcheck.shown import shown_states
from tlaverify.models.modelcheck.space import StateSpace
from tlaverify.models.modelcheck.temporal import Ltl, StepAtom, always, both, truth_on_lasso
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
    values = tuple(dict(zip(instance.system.variables, state, strict=True)) for state in states)
    violation = Violation(
        Trace(
            instance,
            goal,
            states=values,
            actions=actions,
            given=given,
            loop=loop,
            shown=shown_states(model, states, goal),
        ),
        loop is None,
        not doubts,
    )
    if false is None:
        return violation
    term = false.term if false.positive else negation(false.term)
    culprit, bindings = _culprit(instance, term, dict(false.bindings), states)
    return replace(violation, culprit=culprit, bindings=tuple((s.name, v) for s, v in bindings.items()))


def with_culprit(violation: Violation) -> Violation:
    """Add the false part of the goal, which is a state predicate or an action, if that is easy to find."""
    trace = violation.trace
    states = [tuple(state.values()) for state in trace.states]
    with suppress(OutOfSteps, RecursionError), trace.instance.allowing(_CULPRIT_ITERATIONS, answers=1):
        culprit, bindings = _culprit(trace.instance, trace.goal, {}, states)
        return replace(violation, culprit=culprit, bindings=tuple((s.name, v) for s, v in bindings.items()))
    return violation


def _action(space: StateSpace, before: int, after: int) -> ActionTaken:
    number = space.transitions.action_between(before, after)
    try:
        return action_between(space.instance, number, space.state(before), space.state(after))
    except NotExplored:  # as a test of a given step, the action may have no value
        return ActionTaken(space.instance.system.actions[number].name)


def _holds(instance: Instance, term: Term, bindings: dict[Symbol, Value], states: Sequence[State]) -> bool:
    """The truth of a state predicate in the last state, or of an action on the last step."""
    own = states[-2:] if instance.reads(term).after else states[-1:]
    return bool(instance.call(instance.predicate(term, list(bindings)), *own, *bindings.values()))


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
    system = instance.system
    with suppress(NotExplored):
        return (
            _holds(instance, system.init, {}, states[:1])
            and all(_holds(instance, system.next, {}, step) for step in pairwise(states))
            and _holds(instance, false.term, dict(false.bindings), states) != false.positive
        )
    return False


def _culprit(
    instance: Instance, term: Term, bindings: dict[Symbol, Value], states: Sequence[State]
) -> tuple[Term, dict[Symbol, Value]]:
    r"""Descend into a false formula through ``/\``, ``=>``, ``\A`` and ``~\E``.

    Returns the false part that it arrives at, and the values of the variables that are bound on the way.
    """
    step = states[-2:] if instance.reads(term).after else states[-1:]

    def is_false(part: Term, values: dict[Symbol, Value]) -> bool:
        return not _holds(instance, part, values, step if instance.reads(part).after else step[:1])

    with suppress(NotExplored):
        while True:
            inner = unfold_head(term, instance.own_definitions)
            cases = _cases(instance, inner, bindings, step[0])
            found = next((case for case in cases if is_false(*case)), None)
            if found is None:
                return inner, bindings
            term, bindings = found
    return term, bindings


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


def unconfirmed(space: StateSpace, lasso: StateLasso, formula: Ltl) -> str | None:
    """Why the evaluator does not confirm that the lasso is a behaviour that satisfies ``formula``; None if
    it does.

    The evaluator checks the initial state, every step, and the formula with its fairness conditions.
    """
    system, evaluator = space.instance.system, ModelEvaluator(space.instance)
    keys = lasso.keys if lasso.loop < len(lasso.keys) - 1 else (*lasso.keys, lasso.keys[-1])
    states = [space.state(key) for key in keys]

    def atom(part: StepAtom, step: int) -> Truth:
        if keys[step] == keys[step + 1] and (is_builtin(part.term, "[]_") or is_builtin(part.term, "<<>>_")):
            return is_builtin(part.term, "[]_")
        with space.instance.run.at(space.moment_of(keys[step])) if space.moment_of else nullcontext():
            return evaluator.truth(part.term, part.bindings, states[step], states[step + 1])

    steps = always(StepAtom(builtin("[]_", system.next, system.subscript), ()))
    holds = truth_on_lasso(both([StepAtom(system.init, ()), steps, formula]), len(keys) - 1, lasso.loop, atom)
    if isinstance(holds, Undefined):
        return holds.reason
    return None if holds else "it finds that the behaviour is not a violation"
