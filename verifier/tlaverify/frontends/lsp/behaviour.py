"""A behaviour that violates a property, as text for an editor."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from tlaverify.explain.render.trace_text import PrintedAction, PrintedTrace


def behaviour_lines(trace: PrintedTrace) -> Iterator[str]:
    """Each state lists all variables; ``*`` marks those that the step has changed."""
    yield trace.headline
    if trace.constants:
        yield from ("", "Constants", *(f"    {name} = {value}" for name, value in trace.constants.items()))
    before: Mapping[str, str] = {}
    named = ["initial state", *(_action(action) for action in trace.actions)]
    for number, (action, state) in enumerate(zip(named, trace.states, strict=True), 1):
        yield from ("", f"State {number}: {action}")
        for name, value in state.items():
            changed = bool(before) and before.get(name) != value
            yield f"  {'*' if changed else ' '} {name} = {value}"
        before = state


def _action(action: PrintedAction) -> str:
    arguments = ", ".join("?" if value is None else value for value in action.arguments)
    return f"{action.name}({arguments})" if arguments else action.name
