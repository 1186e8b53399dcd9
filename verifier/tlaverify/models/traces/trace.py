"""Find a shortest behaviour that leads to a state in which a property is false.

It is found by exploring the states of small instances (``states/``).  So it is a counterexample to
``Spec => []P`` itself. A counterexample to an inductive step, in contrast, may start in an unreachable state.
"""

from collections.abc import Callable, Sequence
from contextlib import suppress
from itertools import pairwise
from typing import Final

from msgspec import Struct

from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.term import Apply, Symbol, Term, builtin, ref
from tlaverify.language.semantics.load import library_modules
from tlaverify.models.evaluate.action_taken import ActionTaken
from tlaverify.models.evaluate.values import Model, Value
from tlaverify.models.states.assuming import conditions
from tlaverify.models.states.explore import Reached, State
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.unfold import is_unbounded_choice

LIMIT: Final = 5_000
"""Maximum number of states explored per instance."""
_STATES_FOR_STEPS: Final = 400
"""As many as a graph for rankings has (``properties/graphs.py``), because the violation goes into one."""


class Trace(Struct, frozen=True, eq=False):
    """A behaviour from an initial state to a state that violates ``goal``.

    states   the values of the variables.
    actions  the actions; there is one less than states.
    given    the conditions under which this is a behaviour of the specification (``assuming.conditions``).
    loop     for a lasso, the index of the state from which the behaviour repeats for ever.  The last state is
             that state again; if ``loop`` is the last index, the behaviour stutters there.
    fault    what goes wrong in the last state if ``goal`` does not say it: ``a deadlock``.
    shown    what to print for each state, if that is not just its variables (``modelcheck/shown.py``).

    ``goal`` is a state predicate that is false in the last state, or a temporal formula.
    """

    instance: Instance
    goal: Term
    states: tuple[dict[Symbol, Value], ...]
    actions: tuple[ActionTaken, ...]
    given: tuple[str, ...] = ()
    loop: int | None = None
    fault: str = ""
    shown: tuple[dict[str, Value], ...] = ()


class TraceSearch(Struct, frozen=True, eq=False):
    """The result of exploring an instance.

    trace     a behaviour that violates the goal; None if the goal holds in all explored states.
    doubtful  a behaviour that violates the goal under conditions that may not hold; it refutes nothing.
    reached   the explored states.
    error     why the states could not be explored.
    """

    instance: Instance | None
    trace: Trace | None = None
    reached: Reached | None = None
    error: NotExplored | None = None
    doubtful: Trace | None = None


def search_instance(
    goal: Term, instance: Instance, limit: int = LIMIT, keep: Callable[[State], bool] | None = None
) -> TraceSearch:
    """Search a single instance.  States for which ``keep`` is False are left out."""
    try:
        holds = instance.predicate(goal)
        is_violated = instance.remembering(goal, lambda state: not instance.call(holds, state))
        reached = instance.explore(limit, keep, is_violated)
        states = reached.states
        if not states or not is_violated(states[-1]):
            return TraceSearch(instance, None, reached)
        return read_trace(goal, instance, reached, len(states) - 1)
    except NotExplored as error:
        return TraceSearch(instance, error=error)
    except RecursionError:
        deep = NotExplored("the specification is nested too deeply", instance.system.place)
        return TraceSearch(instance, error=deep)


def search_steps(goals: Sequence[Term], instance: Instance) -> Trace | None:
    """A behaviour up to a state from which a step violates one of these actions.  Its goal is FALSE."""
    with suppress(NotExplored, RecursionError):
        for goal in goals:
            holds, reached = instance.predicate(goal), instance.explore(_STATES_FOR_STEPS)
            count = holds.__code__.co_argcount  # an action need not mention the next state
            for number, state in enumerate(reached.states):
                steps = ((state, after)[:count] for after in instance.successors(state))
                if not all(instance.call(holds, *step) for step in steps):
                    return read_trace(builtin("FALSE"), instance, reached, number).trace
    return None


def read_trace(goal: Term, instance: Instance, reached: Reached, last: int) -> TraceSearch:
    """The result of a search whose state with this index violates the goal.  Raises NotExplored."""
    states, way = reached.states, reached.path_to(last)
    actions = tuple(
        action_between(instance, reached.actions[n], states[m], states[n]) for m, n in pairwise(way)
    )
    given = (*conditions(instance), *_tlc_conditions(instance, [states[n] for n in way], goal))
    trace = Trace(instance, goal, tuple(instance.by_variable(states[n]) for n in way), actions, given)
    if given:
        return TraceSearch(instance, None, reached, doubtful=trace)
    return TraceSearch(instance, trace, reached)


def _tlc_conditions(instance: Instance, way: Sequence[State], goal: Term) -> tuple[str, ...]:
    """The TLC-specific assumptions that the behaviour needs, such as CASE taking its first true arm."""
    strict = instance.strict()
    if strict is instance:
        return ()
    with suppress(NotExplored):
        is_behaviour = way[0] in strict.initial() and all(t in strict.successors(s) for s, t in pairwise(way))
        if is_behaviour and not strict.holds(goal, way[-1]):
            return ()
    return instance.relied


def breaking_step(goal: Term, instance: Instance, state: State) -> Trace | None:
    """A step from ``state``, which may be unreachable, to a state in which ``goal`` is false.

    None if there is no such step or if it cannot be listed.
    """
    with suppress(NotExplored, RecursionError):
        holds = instance.predicate(goal)
        for number, after in instance.steps(state):
            if not instance.call(holds, after):
                states = instance.by_variable(state), instance.by_variable(after)
                return Trace(instance, goal, states, (action_between(instance, number, state, after),))
    return None


def action_between(instance: Instance, number: int, before: State, after: State) -> ActionTaken:
    """Return the action with its arguments, such as ``Receive(s2, k1)``, including quantified arguments."""
    action = instance.system.actions[number]
    found = instance.arguments(action, before, after) or ()
    calls = (p for p in conjuncts(action.formula) if isinstance(p, Apply) and p.op.name == action.name)
    if found and (call := next(calls, None)) is not None:
        parameters = [b.symbol for b in action.parameters]
        functions = [instance.function(argument, parameters) for argument in call.args]
        found = tuple(instance.call(function, before, *found) for function in functions)
    return ActionTaken(action.name, tuple(found))


def chosen_values(instance: Instance) -> dict[str, str]:
    r"""Map each value chosen as in ``None == CHOOSE v : v \notin S`` to the definition's name."""
    out: dict[str, str] = {}
    module, library = instance.system.module, library_modules()
    for symbol, definition in module.definitions.items():
        if symbol.scope in library or symbol.arity or symbol.name not in module.scope.names:
            continue
        if is_unbounded_choice(definition.body):
            # It fails for another kind of CHOOSE, or for a recursive function with an infinite domain.
            with suppress(NotExplored):
                if isinstance(value := instance.value(ref(symbol)), Model):
                    out.setdefault(value.name, symbol.name)
    return out


class Violated(Exception):
    """The goal is false in a reachable state; ``trace`` is a behaviour that leads to it."""

    def __init__(self, trace: Trace) -> None:
        super().__init__()
        self.trace = trace
