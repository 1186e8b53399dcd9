"""Check a property by listing states, of the model in a TLC configuration or of small instances."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Final

from tlaverify.explain.traces.trace import Trace, find_trace, search_instance
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.term import Term
from tlaverify.modelcheck.model import TlcModel
from tlaverify.states.constants import small_instances
from tlaverify.states.explore import State
from tlaverify.states.problems import NotListed
from tlaverify.states.tlc.configured import configured
from tlaverify.systems.system import TransitionSystem

_STATES: Final = 10_000
_FEW: Final = 500
"""The number of states that are listed first.  A quick proof makes the others unnecessary."""


@dataclass(frozen=True, slots=True)
class Listed:
    """The states in which a property was evaluated.

    model     the configuration's file name; empty for a small instance.
    states    the number of states.  The property holds in all of them if there is no trace.
    complete  whether these are all states of the model.
    trace     a shortest behaviour to a state in which the property is false.  If ``trace.given`` is not
              empty, it may not be a behaviour of the specification.
    replaced  the definitions that the configuration replaces.
    limited   the names of the configuration's constraints on states and steps.
    refused   why the states could not be listed.
    interrupted  whether Ctrl-C ended the listing.
    """

    model: str = ""
    states: int = 0
    complete: bool = False
    trace: Trace | None = None
    replaced: tuple[str, ...] = ()
    limited: tuple[str, ...] = ()
    refused: str = ""
    interrupted: bool = False

    @property
    def seen(self) -> str:
        """A phrase that says in how many states the property is true, or that it is false."""
        if self.trace is not None:
            return f"false in a state of {self.what}"
        count = f"{self.states} state{'s' * (self.states != 1)}"
        return f"true in {'all ' if self.complete else 'the first '}{count} of {self.what}"

    @property
    def what(self) -> str:
        """A phrase that names the model, and its differences from the specification."""
        if not self.model:
            return "a small instance"
        but = []
        if self.replaced:
            means = "means" if len(self.replaced) == 1 else "mean"
            but.append(f"{' and '.join(self.replaced)} {means} something else")
        if self.limited:
            but.append(f"{' and '.join(self.limited)} hold{'s' * (len(self.limited) == 1)}")
        return f"the model in {self.model}" + (f", where {' and '.join(but)}" if but else "")


def list_model(model: TlcModel, goal: Term, budget: float = 1.0, briefly: bool = False) -> Listed:
    """List the states of the TLC model as TLC does, with its constraints and replaced definitions.

    briefly  whether to list only a few states.  After Ctrl-C, the result has those seen so far.
    """
    configuration = model.configuration
    limited = (*configuration.named("constraints"), *configuration.named("action_constraints"))
    try:
        found = configured(model.module, configuration, model.place)
        kept = [found.instance.predicate(c) for c in found.constraints]
        allowed = [found.instance.predicate(c) for c in found.action_constraints]
    except DiagnosticError as error:
        return Listed(model.name, refused=error.diagnostics[0].message)

    seen = 0

    def keep(state: State) -> bool:
        nonlocal seen
        within = all(found.instance.call(k, state) for k in kept)
        seen += within
        return within

    def allow(state: State, after: State) -> bool:
        return all(
            found.instance.call(a, *((state, after) if _is_action(a) else (state,))) for a in allowed
        )

    limit = _FEW if briefly else max(_FEW, int(_STATES * budget))
    try:
        search = search_instance(goal, found.instance, limit, keep, allow if allowed else None)
    except KeyboardInterrupt:  # the goal may not have been evaluated in the last state
        return Listed(model.name, max(0, seen - 1), False, None, model.replaced, limited, interrupted=True)
    count = len(search.reached.states) if search.reached else 0
    trace = search.trace or search.doubtful
    return Listed(model.name, count, search.complete, trace, model.replaced, limited, search.refused)


def _is_action(predicate: Callable[..., bool]) -> bool:
    """Whether the function also takes the next state."""
    return predicate.__code__.co_argcount > 1


def list_small(system: TransitionSystem, goal: Term, budget: float = 1.0, briefly: bool = False) -> Listed:
    """List the states of a small instance, or only a few of them."""
    try:
        limit = _FEW if briefly else int(_STATES * budget)
        search = find_trace(goal, small_instances(system, 2), limit)
    except NotListed as error:
        return Listed(refused=error.reason)
    count = len(search.reached.states) if search.reached else 0
    return Listed("", count, search.complete, search.trace or search.doubtful, refused=search.refused)
