"""Find the values that distinguish a state from all reachable states, as a hint at the missing predicate."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from itertools import combinations
from typing import Final

from msgspec import Struct

from tlaverify.explain.layout import enumerated
from tlaverify.kernel.term import Symbol
from tlaverify.models.evaluate.show import explicit
from tlaverify.models.evaluate.values import Value

_MAX_VARIABLES: Final = 3
"""All sets of up to so many variables are tried, and a hint about more would not help a reader."""


class Apart(Struct, frozen=True):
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
        return f"no {listed} has these values of {joined} together: try a hint that relates them"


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
