"""Find the values that distinguish a state from all reachable states, as a hint at the missing predicate."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from itertools import combinations
from typing import Final

from tlaverify.explain.counterexample.finite_search import Counterexample
from tlaverify.explain.layout import enumerated
from tlaverify.kernel.term import Symbol
from tlaverify.models.evaluate.show import explicit
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import TransitionSystem

_MAX_VARIABLES: Final = 3
"""All sets of up to so many variables are tried, and a hint about more would not help a reader."""
_MAX_STATES: Final = 2_000
"""These states only improve a hint, so the exploration stays short."""
_NUMBERS: Final = (1, 2, 3)
"""Three values of a numeric constant show how the state depends on it."""
_KINDS: Final = (
    (int, "such as an equation relating them"),
    (tuple, "for example, their lengths, or that one is a prefix of the other"),
    (frozenset, "for example, their sizes"),
)


@dataclass(frozen=True, slots=True)
class Apart:
    """A smallest set of variables whose combined values occur in no reachable state.

    values    empty if the state itself is reachable.
    complete  whether all reachable states of the instance were listed.
    """

    values: Mapping[Symbol, Value]
    complete: bool

    def describe(self) -> str:
        """Say in one sentence which kind of predicate is missing."""
        names = [v.name for v in self.values]
        if not names:
            return "this state is reachable, so no lemma can exclude it"
        listed = "reachable state" if self.complete else "explored state"
        joined = enumerated(names)
        if not names[1:]:
            return f"no {listed} has this value of {joined}: try a hint about it"
        values = self.values.values()
        kind = next((word for type_, word in _KINDS if all(isinstance(v, type_) for v in values)), "")
        said = f"no {listed} has these values of {joined} together: try a hint that relates them"
        return f"{said} ({kind})" if kind else said


def tell_apart(
    state: Mapping[Symbol, Value], known: Iterable[Mapping[Symbol, Value]], complete: bool
) -> Apart:
    """The values that distinguish ``state`` from the states ``known``."""
    rows = [tuple(row[v] for v in state) for row in known]
    own = tuple(explicit(value) for value in state.values())
    for size in range(1, min(len(own), _MAX_VARIABLES) + 1):
        for places in combinations(range(len(own)), size):
            if not any(all(row[i] == own[i] for i in places) for row in rows):
                variables = list(state)
                return Apart({variables[i]: state[variables[i]] for i in places}, complete)
    return Apart({} if own in rows else dict(state), complete)


def tell_apart_from_reachable(system: TransitionSystem, found: Counterexample) -> Apart | None:
    """Distinguish the state of a counterexample to induction from the reachable states.

    Constants that are numbers count as variables of the state, because the missing predicate may mention
    them.  None if the states cannot be explored.
    """
    given = {c: found.constants[c] for c in system.constants if c in found.constants}
    numbers = [c for c, value in given.items() if isinstance(value, int)]
    state = {v: found.state[v] for v in system.variables if v in found.state}
    rows: list[dict[Symbol, Value]] = []
    try:
        instances = [small_instances(system, 2, given)[0]]
        if numbers:
            for n in _NUMBERS:
                instances += small_instances(system, 2, sizes=dict.fromkeys(numbers, n))[:1]
        complete = True
        for instance in instances:
            reached = instance.explore(_MAX_STATES)
            complete = complete and reached.complete and not reached.cut
            own = {c: explicit(instance.constants[c]) for c in numbers}
            rows += (own | dict(zip(system.variables, row, strict=True)) for row in reached.states)
    except NotExplored:
        return None
    return tell_apart(state | {c: given[c] for c in numbers}, rows, complete)
