"""Counterexamples to induction, made by splicing a part of one reachable state into another.

Such a state is nearly reachable, so it satisfies most lemmas.  The method is quick, but it misses some
counterexamples: it can precede the prover, and never replaces it.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from random import Random
from typing import Final

from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.meter import METER, SECOND, Step, charge
from tlaverify.kernel.term import Symbol, Term
from tlaverify.models.evaluate.values import ORDER, FiniteFunction, Value, function, pairs
from tlaverify.models.states.explore import State
from tlaverify.search.infer.mining.walks import Walks
from tlaverify.search.infer.problem.dependencies import dependencies_of

_SECONDS_PER_TRY: Final = 0.001
"""Splicing ends early if the states are slower than this on average."""
_MAX_SUCCESSORS: Final = 25
"""The number of successors of one action that are kept."""


@dataclass(eq=False)
class Spliced:
    """A state that may be unreachable.  ``successors`` is None for an action that cannot be evaluated."""

    walks: Walks
    state: State
    successors: dict[int, list[State] | None] = field(default_factory=dict)

    def satisfies(self, formulas: Sequence[Term]) -> bool:
        return all(self.walks.test(formula)(self.state) for formula in formulas)


class Splicer:
    """A growing pool of spliced states, which the searches for all goals of a system share."""

    def __init__(self, evidence: Sequence[Walks]) -> None:
        self._evidence = evidence
        self._system = evidence[0].instance.system
        self._dependencies = dependencies_of(self._system)
        self._chance = Random(1)
        self.pool: Final[list[Spliced]] = []
        self._seen: set[tuple[Walks, State]] = set()

    def actions_on(self, formula: Term) -> list[int]:
        """The actions that may change a variable of the formula."""
        own, assigned = set(variables_in(formula, self._system.definitions)), self._dependencies.assigned
        return [n for n, a in enumerate(self._system.actions) if own & assigned[a.closed]]

    def causes(self, formula: Term, actions: Sequence[int]) -> set[Symbol]:
        """The variables that decide whether steps of the actions preserve the formula."""
        own = variables_in(formula, self._system.definitions)
        guards = (self._dependencies.guards[self._system.actions[n].closed] for n in actions)
        return set(own).union(*map(self._dependencies.sources, own), *guards)

    def splice(self, invariant: Sequence[Term], variables: set[Symbol], tries: int) -> None:
        """Add states that satisfy the invariant, and that differ from known states in these variables."""
        places = [i for i, variable in enumerate(self._system.variables) if variable in variables]
        chance, new = self._chance, list[Spliced]()
        end = METER.spent + tries * _SECONDS_PER_TRY * SECOND
        for _ in range(tries if places else 0):
            if METER.spent > end:
                break
            charge(Step.LEARNER_NODE, 2)
            if new and chance.random() < 0.4:  # some counterexamples need several changes, or a few steps
                walks, state = self._near(chance.choice(new))
            else:
                walks = chance.choice(self._evidence)
                state = chance.choice(walks.states)
            place = chance.choice(places)
            value = self._mix(state[place], chance.choice(walks.states)[place])
            spliced = Spliced(walks, (*state[:place], value, *state[place + 1 :]))
            if (walks, spliced.state) not in self._seen and spliced.satisfies(invariant):
                self._seen.add((walks, spliced.state))
                new.append(spliced)
        self.pool.extend(new)

    def _near(self, spliced: Spliced) -> tuple[Walks, State]:
        """The state itself, or one of its successors."""
        following = self._successors(spliced, self._chance.randrange(len(self._system.actions)))
        return spliced.walks, self._chance.choice(following or [spliced.state])

    def _mix(self, value: Value, donor: Value) -> Value:
        """Replace a random part of the value by a corresponding part of the donor."""
        chance = self._chance
        if isinstance(value, int) and isinstance(donor, int):
            return chance.choice((donor, donor, value + 1, value - 1))
        if chance.random() < 0.15:
            return donor
        if isinstance(value, frozenset) and isinstance(donor, frozenset) and (value or donor):
            element = chance.choice(ORDER.sorted(value | donor))
            if chance.random() < 0.3:
                return value | {self._mix(element, chance.choice(ORDER.sorted(value | donor)))}
            return value ^ {element}
        if not isinstance(value, FiniteFunction) or not isinstance(donor, FiniteFunction) or not donor:
            return donor
        own, other = pairs(value), pairs(donor)
        key = chance.choice(ORDER.sorted(frozenset(other)))
        if (
            isinstance(value, tuple)
            and isinstance(donor, tuple)
            and (key not in own or chance.random() < 0.1)
        ):
            return (*value, other[key]) if len(value) != len(donor) else donor
        if key not in own:
            return function({**own, key: other[key]})
        # The fields of a record differ in kind, but a part of a function may move to another argument.
        target = key if isinstance(key, str) else chance.choice(ORDER.sorted(frozenset(own)))
        return function({**own, target: self._mix(own[target], other[key])})

    def _successors(self, spliced: Spliced, action: int) -> list[State] | None:
        if action not in spliced.successors:
            found = spliced.walks.successors(spliced.state, action)
            if found is not None and len(found) > _MAX_SUCCESSORS:
                found = self._chance.sample(found, _MAX_SUCCESSORS)
            spliced.successors[action] = found
        return spliced.successors[action]

    def counterexamples(
        self, target: Term, states: Sequence[Spliced], action: int, undefined: bool = False
    ) -> list[Spliced]:
        """The states from which a step of the action falsifies the target.

        undefined  whether a state counts in which the action cannot be evaluated.
        """
        found = []
        charge(Step.LEARNER_NODE, len(states) // 10)
        for spliced in states:
            following, holds = self._successors(spliced, action), spliced.walks.test(target)
            if undefined if following is None else not all(map(holds, following)):
                found.append(spliced)
        return found

    def satisfying(self, invariant: Sequence[Term]) -> list[Spliced]:
        """The states of the pool that satisfy the invariant."""
        charge(Step.LEARNER_NODE, len(self.pool) * len(invariant) // 30)
        return [spliced for spliced in self.pool if spliced.satisfies(invariant)]
