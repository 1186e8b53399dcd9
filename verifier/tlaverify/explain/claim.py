"""Check the invariant of a theorem in small instances.

This also shows whether a counterexample to an inductive step begins in a reachable state.
"""

from __future__ import annotations

import re
import textwrap
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import Final

from tlaverify.explain.counterexample.finite_search import Counterexample
from tlaverify.explain.render.text import WIDTH
from tlaverify.explain.render.trace_text import conditional_headline, trace_lines
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.term import Symbol
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import show
from tlaverify.language.semantics.program import ModuleInfo, TheoremUnit
from tlaverify.models.evaluate.reach import Reach
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.explore import Reached
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.tlc.configured import instance_of
from tlaverify.models.states.tlc.find import configurations_of, load_configuration, module_of
from tlaverify.models.systems.read import Claim
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.traces.inductive import read_invariant
from tlaverify.models.traces.trace import LIMIT, TraceSearch, find_trace, search_instance

SIZES: Final = (2, 3)


@dataclass(frozen=True, slots=True, eq=False)
class ClaimSearch:
    """The result of the search for a violation of the theorem's invariant.

    search   the trace to a state in which the invariant is false, or the states that were listed.
    reached  whether the counterexample's first state is reachable with its constants.  None if this is
             unknown, or if there is no counterexample to a step.
    """

    claim: Claim
    search: TraceSearch
    reached: bool | None = None

    def lines(self, width: int = WIDTH) -> list[str]:
        """The result as text; empty if nothing was found out."""
        if self.search.trace is not None:
            return ["", *trace_lines(self.search.trace, width)]
        if self.search.doubtful is not None:
            return ["", *textwrap.wrap(conditional_headline(self.search.doubtful), width)]
        return ["", *textwrap.wrap(summary, width)] if (summary := self._summary()) else []

    def _summary(self) -> str:
        states = self.search.reached
        goal = show(self.claim.invariant, names=NamesAt(self.claim.theorem.before))
        if states is None:
            why = self.search.refused
            return f"whether {goal} is false in a reachable state is not known: {why}" if why else ""
        count = f"{'all' if self.search.complete else 'the first'} {len(states.states)} reachable states"
        holds = f"{goal} holds in {count} of a small instance"
        if self.reached is False:
            return f"the state before is not reachable: a stronger invariant can exclude it ({holds})"
        return holds


def theorem_of(module: ModuleInfo, step: str) -> TheoremUnit | None:
    """The theorem of the module to which the step or obligation belongs."""
    own = theorem_id(step)
    return next((t for t in module.theorems if own == f"{module.name}!{t.id}"), None)


def theorem_id(step: str) -> str:
    """``Module!Theorem`` for the id of a step or obligation."""
    return re.split(r"!(?=<)|/", step)[0]


def search_claim(
    module: ModuleInfo,
    theorem: TheoremUnit,
    found: Counterexample | None = None,
    limit: int = LIMIT,
    sizes: Sequence[int] = SIZES,
) -> ClaimSearch | None:
    """Explore small instances and evaluate the theorem's invariant in every state.

    The first instance has the counterexample's constants, the second those of the TLC configuration beside
    the module. The others have sets of the given sizes.

    limit  the largest number of states for each instance.
    sizes  the numbers of elements of the sets.

    None if the theorem does not state an invariant of a transition system.
    """
    known = read_invariant(module, theorem)
    if known is None:
        return None
    claim, system = known
    instances: list[Instance] = []
    refused = ""
    values = {} if found is None else found.constants
    given = {c: values[c] for c in system.constants if c in values}
    makers: list[Callable[[], Sequence[Instance]]] = [lambda: _configured(system)]
    makers += [partial(small_instances, system, n) for n in sizes]
    if found is not None:
        makers.insert(0, lambda: small_instances(system, sizes[0], given)[:1])
    for make in makers:
        try:
            instances += make()
        except (DiagnosticError, RecursionError) as error:
            refused = refused or str(error)
    if not instances:
        return ClaimSearch(claim, TraceSearch(None, refused=refused))
    first = search_instance(claim.invariant, instances[0], limit)
    if first.trace is not None:
        return ClaimSearch(claim, first)
    other = find_trace(claim.invariant, instances[1:], limit)
    if other.trace is not None:
        return ClaimSearch(claim, other)
    listed = first if first.reached is not None or other.reached is None else other
    first = replace(listed, doubtful=first.doubtful or other.doubtful)
    stepwise = found is not None and found.next_state
    return ClaimSearch(claim, first, _is_reached(found, instances[0], first) if found and stepwise else None)


def _configured(system: TransitionSystem) -> Sequence[Instance]:
    file = Path(system.module.path)
    found = next((c for c in configurations_of(file) if module_of(c, file) == file), None)
    if found is None:
        return ()
    known = load_configuration(found)
    return (instance_of(system, *known, Reach(range(SIZES[0]), SIZES[0])).specified(),)


def _is_reached(found: Counterexample, instance: Instance, search: TraceSearch) -> bool | None:
    """Whether the counterexample's first state is reachable; None if the search was incomplete."""
    reached = search.reached
    if reached is None:
        return None
    if any(_agrees(found.state, state) for state in _states(instance, reached)):
        return True
    return False if search.complete else None


def _states(instance: Instance, reached: Reached) -> Iterator[dict[Symbol, Value]]:
    for state in reached.states:
        yield dict(zip(instance.system.variables, state, strict=True))


def _agrees(values: Mapping[Symbol, Value], state: Mapping[Symbol, Value]) -> bool:
    """Whether the state has the given values.  A counterexample has no values for irrelevant variables."""
    return all(state.get(v) == value for v, value in values.items())
