"""A trace as text for a terminal, as plain values for JSON, and in the Informal Trace Format."""

import textwrap
from collections.abc import Mapping
from typing import Any

from msgspec import Struct

from tlaverify.explain.counterexample.names import fields_in, rename_model_values
from tlaverify.explain.layout import Layout, wrap_text
from tlaverify.explain.render.itf import itf_states
from tlaverify.explain.render.json_types import Itf
from tlaverify.explain.render.text import WIDTH, action_text, changes, section
from tlaverify.kernel.term import Symbol
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.evaluate.values import Value
from tlaverify.models.traces.trace import Trace, chosen_values


def trace_headline(trace: Trace) -> str:
    """A sentence that summarises the trace."""
    steps = len(trace.actions)
    after = f"after {plural(steps, 'step')}" if steps else "in an initial state"
    name = trace.instance.system.name
    if trace.loop is not None:
        return f"{_goal(trace, 96)} is false in a behaviour of {name} that {loop_phrase(trace)}"
    return f"{trace.fault or _goal(trace, 96) + ' is false'} {after} of {name}"


def loop_phrase(trace: Trace) -> str:
    """Describe a lasso's loop: ``repeats steps 2 to 4 for ever``."""
    assert trace.loop is not None
    last = len(trace.actions)
    if trace.loop < last:
        return f"repeats steps {trace.loop + 1} to {last} for ever"
    return f"stutters for ever {f'after step {last}' if last else 'in its initial state'}"


def conditional_headline(trace: Trace) -> str:
    """The summary of a trace that violates the goal only under the conditions ``trace.given``."""
    return f"if {' and '.join(trace.given)}, {trace_headline(trace)}"


def _goal(trace: Trace, width: int) -> str:
    return show(trace.goal, width, names=NamesAt(trace.instance.system.module.scope))


def trace_lines(trace: Trace, width: int = WIDTH) -> list[str]:
    """The whole trace: the constants, the first state, and the changes in each further state."""
    return [*textwrap.wrap(trace_headline(trace), width), *path_lines(trace, "initial state", width)]


def path_lines(trace: Trace, first: str, width: int = WIDTH) -> list[str]:
    """The trace without the summary; ``first`` is the heading of the first state."""
    layout, named = Layout(width, fields_of(trace)), ValueNames(trace)
    out = [*section(layout, "constants", named(trace.instance.constants))]
    states = [tuple(values.items()) for values in trace.shown] or [*map(named, trace.states)]
    out += section(layout, first, states[0])
    pairs = zip(trace.actions, states, states[1:], strict=False)
    for number, (action, before, after) in enumerate(pairs, 1):
        heading = wrap_text(f"  {number}. {action_text(action, whole=True)}", width, 0, 8)
        out += ["", *heading, *changes(layout, before, after)]
    if trace.loop is not None:
        out += ["", f"  the behaviour {loop_phrase(trace)}"]
    return out


class PrintedAction(Struct, frozen=True):
    """An action of a trace.  An argument is None if its value is not known."""

    name: str
    arguments: list[str | None]


class PrintedTrace(Struct, frozen=True):
    """A trace whose values are TLA+ text on one line.

    loop  for a lasso, the index of the state from which it repeats; the last state is that state.
    itf   the same trace in ITF.
    """

    headline: str
    specification: str
    goal: str
    constants: dict[str, str]
    loop: int | None
    states: list[dict[str, str]]
    actions: list[PrintedAction]
    itf: Itf


def print_trace(trace: Trace) -> PrintedTrace:
    layout, named = Layout(ONE_LINE, fields_of(trace)), ValueNames(trace)

    def values(of: Mapping[Symbol, Value]) -> dict[str, str]:
        return {name: layout.flat(v) for name, v in named(of)}

    return PrintedTrace(
        headline=trace_headline(trace),
        specification=trace.instance.system.name,
        goal=_goal(trace, ONE_LINE),
        constants=values(trace.instance.constants),
        loop=trace.loop,
        states=[values(s) for s in trace.states],
        actions=[
            PrintedAction(a.name, [None if v is None else layout.flat(v) for v in a.arguments])
            for a in trace.actions
        ],
        itf=trace_itf(trace),
    )


def trace_itf(trace: Trace) -> dict[str, Any]:
    """The trace in Apalache's Informal Trace Format."""
    named = ValueNames(trace)
    constants = dict(named(trace.instance.constants))
    states = [dict(named(s)) for s in trace.states]
    if trace.loop is not None:  # the format does not repeat the loop's first state
        del states[max(trace.loop + 1, len(states) - 1) :]
    found = itf_states(trace_headline(trace), constants, states, trace.instance.system.module)
    return found if trace.loop is None else {**found, "loop": trace.loop}


def fields_of(trace: Trace) -> dict[str, int]:
    library = library_modules()
    definitions = trace.instance.system.definitions.values()
    return fields_in(d.body for d in definitions if d.symbol.scope not in library)


class ValueNames:
    """Replaces values by the names that the module defines for them."""

    def __init__(self, trace: Trace) -> None:
        self._names = chosen_values(trace.instance)

    def __call__(self, values: Mapping[Symbol, Value]) -> tuple[tuple[str, Value], ...]:
        return tuple((s.name, rename_model_values(v, self._names)) for s, v in values.items())
