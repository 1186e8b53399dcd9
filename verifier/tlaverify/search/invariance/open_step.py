"""The counterexample to induction that remains when the search ends without an invariant.

The values that distinguish its first state from all reachable states are a hint at the missing predicate.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from itertools import combinations
from typing import Final

from msgspec import Struct

from tlaverify.explain.layout import enumerated
from tlaverify.kernel.term import Symbol, Term
from tlaverify.models.evaluate.show import explicit
from tlaverify.models.evaluate.values import Value
from tlaverify.models.traces.trace import Trace, breaking_step
from tlaverify.search.infer.clauses.lemma import Lemma, TypeLemma
from tlaverify.search.infer.clauses.statement import state_lemma
from tlaverify.search.infer.cti.oracle import CTI

_MAX_VARIABLES: Final = 3
"""All sets of up to so many variables are tried, and a hint about more would not help a reader."""
_MAX_STATES: Final = 5_000
"""These states only improve a hint, so the exploration stays short."""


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


class OpenStep(Struct, frozen=True):
    """A CTI for the user: the lemmas and the goal hold before the step, and one fails after it.

    way     the two states; its goal is the formula that becomes false. It has only the first state if
            the step evaluates an undefined expression.
    broken  the name of the lemma or type that becomes false; empty for the goal.
    apart   what distinguishes the first state from the reachable ones.
    """

    way: Trace
    broken: str
    action: str
    apart: Apart


def open_step(cti: CTI, lemmas: Mapping[Lemma, str], goal: Term) -> OpenStep | None:
    """Replay the CTI with the evaluator. Returns None if a lemma excludes it. ``lemmas`` has their names."""
    if cti.list_violated(lemmas):
        return None
    instance, own = cti.oracle.sample.instance, cti.target
    names = dict[Lemma | None, str]([(None, ""), *lemmas.items()])
    if isinstance(own, TypeLemma):
        names[own] = f"the type of {own.variable.name}"
    variables, reached = instance.system.variables, instance.explore(_MAX_STATES)
    rows = dict.fromkeys([*reached.states, *cti.oracle.sample.states])
    known = (dict(zip(variables, row, strict=True)) for row in rows)
    state, complete = dict(zip(variables, cti.before, strict=True)), reached.complete and not reached.cut
    for target, name in names.items():
        if way := breaking_step(goal if target is None else state_lemma(target), instance, cti.before):
            return OpenStep(way, name, way.actions[0].name, tell_apart(state, known, complete))
    formula = goal if own is None else state_lemma(own)
    if own not in names or not (action := cti.oracle.find_breaking_action(cti, formula)):
        return None
    way = Trace(instance, formula, (state,), ())
    return OpenStep(way, names[own], action, tell_apart(state, known, complete))
