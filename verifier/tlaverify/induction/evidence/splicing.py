"""Counterexamples to induction, made by splicing a part of one reachable state into another.

Such a state is nearly reachable, so it satisfies most lemmas.  The method is quick, but it misses some
counterexamples: it can precede the prover, and never replaces it.
"""

from collections.abc import Callable, Container, Sequence
from random import Random
from typing import Final

from msgspec import Struct, field

from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.meter import METER, SECOND, Operation, charge
from tlaverify.kernel.term import Symbol, Term
from tlaverify.models.evaluate.values import ORDER, FiniteFunction, Value, function, pairs
from tlaverify.models.states.explore import State
from tlaverify.models.traces.walks import Walks

TRIES: Final = 600
"""The states that are spliced for each new conjunct.

With fewer, the slower prover must find the rare counterexamples.
"""
_SECONDS_PER_TRY: Final = 0.001
"""Splicing ends early if the states are slower than this on average.

A model with costly actions would leave the prover no budget.
"""
_MAX_CHANGES: Final = 30
"""The random changes that are tried on a counterexample.  Each evaluates the invariant again."""
_LIMITS: Final = range(4, 100)
"""Walks reach smaller numbers anyway, and an action may build a value as large as a number."""
_LIMIT_CHANCE: Final = 0.25
"""Most limits concern another variable, so most changes stay near the reachable values."""
_MAX_POOL: Final = 2_500
"""Older states leave the pool, because each new lemma is evaluated in all of it."""
_MAX_SUCCESSORS: Final = 25
"""The number of successors of one action that are kept.

An action that picks a subset has exponentially many.
"""

_CHANCE_TO_GO_ON: Final = 0.4
"""Some counterexamples need several changes, or a few steps."""


_CHANCE_OF_ONE_VARIABLE: Final = 0.7
"""A small change is likelier to keep the invariant true."""


_CHANCE_OF_WHOLE_VALUE: Final = 0.15
_CHANCE_OF_NEW_ELEMENT: Final = 0.3
_CHANCE_OF_NEW_LENGTH: Final = 0.1
"""These larger changes usually break the invariant, but some counterexamples need one."""


_STATES_PER_NODE: Final = 8
"""For the meter: handling so many states takes as long as one node of a learner."""


class Spliced(Struct, eq=False):
    """A state that may be unreachable, with what is known of it.  Formulas are identified by their numbers.

    successors  by action; None if the action cannot be evaluated.
    breaks      for a formula and an action, whether a step falsifies the formula.
    """

    walks: Walks
    state: State
    successors: dict[int, list[State] | None] = field(default_factory=dict)
    truth: dict[int, bool] = field(default_factory=dict)
    breaks: dict[tuple[int, int], bool] = field(default_factory=dict)


class Splicer:
    """A growing pool of spliced states, which the searches for all goals of a system share."""

    def __init__(self, evidence: Sequence[Walks], limits: Sequence[int] = ()) -> None:
        """``limits`` are numbers at which the goals may break, although no walk comes near them."""
        self.limits = [limit for limit in limits if limit in _LIMITS]
        self._evidence = evidence
        self._system = evidence[0].instance.system
        self._dependencies = get_dependencies(self._system)
        self._actions = [action.closed for action in self._system.actions]
        self._chance = Random(1)
        self._pool: list[Spliced] = []
        self._numbers: dict[Term, int] = {}
        self._tests: dict[tuple[int, Walks], Callable[[State], bool]] = {}  # comparing formulas is slow

    def list_actions_on(self, formula: Term) -> list[int]:
        """The actions that may change a variable of the formula."""
        own, assigned = set(variables_in(formula, self._system.definitions)), self._dependencies.assigned
        return [n for n, action in enumerate(self._actions) if own & assigned[action]]

    def find_causes(self, formula: Term, actions: Sequence[int]) -> set[Symbol]:
        """The variables that decide whether steps of the actions preserve the formula."""
        own = variables_in(formula, self._system.definitions)
        guards = (self._dependencies.guards[self._actions[n]] for n in actions)
        return set(own).union(*map(self._dependencies.find_sources, own), *guards)

    def splice(
        self, invariant: Sequence[Term], variables: set[Symbol], tries: int, around: Sequence[Spliced] = ()
    ) -> list[Spliced]:
        """Add and return states that satisfy the invariant, and differ from known ones in these variables.

        around  the states to change, instead of reachable ones.
        """
        places = [i for i, variable in enumerate(self._system.variables) if variable in variables]
        chance, new, seen = self._chance, list[Spliced](), set[State]()
        satisfies, end = self._test(invariant), METER.spent + tries * _SECONDS_PER_TRY * SECOND
        for _ in range(tries if places else 0):
            if METER.spent > end:
                break
            charge(Operation.LEARNER_NODE, 3)
            if around:
                base = chance.choice(around)
                walks, state = base.walks, base.state
            elif new and chance.random() < _CHANCE_TO_GO_ON:
                walks, state = self._pick_neighbour(chance.choice(new))
            else:
                walks = chance.choice(self._evidence)
                state = chance.choice(walks.states)
            donor = chance.choice(walks.states)
            spliced = Spliced(walks, self._mix_states(state, donor, places))
            if spliced.state != state and spliced.state not in seen and satisfies(spliced):
                seen.add(spliced.state)
                new.append(spliced)
        self._pool = [*self._pool, *new][-_MAX_POOL:]
        return new

    def vary(self, start: Spliced, invariant: Sequence[Term], target: Term, action: int) -> Spliced:
        """Move a counterexample towards a random reachable state, as far as it stays a counterexample.

        What still differs from that state is the cause.  So few true lemmas exclude the result by chance.
        """
        chance, satisfies, walks = self._chance, self._test(invariant), start.walks
        donor, current = chance.choice(walks.states), start
        end = METER.spent + _MAX_CHANGES * _SECONDS_PER_TRY * SECOND
        causes = self.find_causes(target, [action])

        def move_to(state: State) -> None:
            nonlocal current
            if state != current.state and METER.spent <= end:
                charge(Operation.LEARNER_NODE, 2)
                changed = Spliced(walks, state)
                if satisfies(changed) and self.find_counterexamples(target, [changed], action):
                    current = changed

        def list_differences() -> list[int]:
            return [place for place, value in enumerate(current.state) if value != donor[place]]

        def copy(places: Container[int]) -> None:
            move_to(
                tuple(donor[place] if place in places else value for place, value in enumerate(current.state))
            )

        copy([place for place, variable in enumerate(self._system.variables) if variable not in causes])
        for place in chance.sample(places := list_differences(), len(places)):
            copy([place])
        for _ in range(_MAX_CHANGES):
            if places := list_differences():
                move_to(self._mix_states(current.state, donor, places))
        return current

    def _pick_neighbour(self, spliced: Spliced) -> tuple[Walks, State]:
        """The state itself, or one of its successors."""
        following = self._list_successors(spliced, self._chance.randrange(len(self._system.actions)))
        return spliced.walks, self._chance.choice(following or [spliced.state])

    def _mix_states(self, state: State, donor: State, places: Sequence[int]) -> State:
        """Change one variable, or copy several from the donor, which keeps the relations between them."""
        chance, values = self._chance, list(state)
        if chance.random() < _CHANCE_OF_ONE_VARIABLE:
            place = chance.choice(places)
            values[place] = self._mix(state[place], donor[place])
        else:
            for place in places:
                values[place] = chance.choice((state, donor))[place]
        return tuple(values)

    def _mix(self, value: Value, donor: Value) -> Value:
        """Replace a random part of the value by a corresponding part of the donor."""
        chance = self._chance
        if isinstance(value, int) and isinstance(donor, int):
            if self.limits and chance.random() < _LIMIT_CHANCE:
                return chance.choice(self.limits) + chance.choice((-1, 0, 1))
            return chance.choice((donor, donor, value + 1, value - 1))
        if chance.random() < _CHANCE_OF_WHOLE_VALUE:
            return donor
        if isinstance(value, frozenset) and isinstance(donor, frozenset) and (value or donor):
            element = chance.choice(ORDER.sorted(value | donor))
            if chance.random() < _CHANCE_OF_NEW_ELEMENT:
                return value | {self._mix(element, chance.choice(ORDER.sorted(value | donor)))}
            return value ^ {element}
        if not isinstance(value, FiniteFunction) or not isinstance(donor, FiniteFunction) or not donor:
            return donor
        own, other = pairs(value), pairs(donor)
        key = chance.choice(ORDER.sorted(frozenset(other)))
        if (
            isinstance(value, tuple)
            and isinstance(donor, tuple)
            and (key not in own or chance.random() < _CHANCE_OF_NEW_LENGTH)
        ):
            return (*value, other[key]) if len(value) != len(donor) else donor
        if key not in own:
            return function({**own, key: other[key]})
        # The fields of a record differ in kind, but a part of a function may move to another argument.
        target = key if isinstance(key, str) else chance.choice(ORDER.sorted(frozenset(own)))
        return function({**own, target: self._mix(own[target], other[key])})

    def _list_successors(self, spliced: Spliced, action: int) -> list[State] | None:
        if action not in spliced.successors:
            found = spliced.walks.list_successors(spliced.state, action)
            if found is not None and len(found) > _MAX_SUCCESSORS:
                found = self._chance.sample(found, _MAX_SUCCESSORS)
            spliced.successors[action] = found
        return spliced.successors[action]

    def find_counterexamples(
        self, target: Term, states: Sequence[Spliced], action: int, undefined: bool = False
    ) -> list[Spliced]:
        """The states from which a step of the action falsifies the target.

        undefined  whether a state counts in which the action cannot be evaluated.
        """
        key, found = (self._number(target), action), []
        tests = {walks: walks.test(target) for walks in dict.fromkeys(spliced.walks for spliced in states)}
        for spliced in states:
            following = self._list_successors(spliced, action)
            if following is not None and key not in spliced.breaks:
                charge(Operation.LEARNER_NODE, 1 + len(following) // _STATES_PER_NODE)
                spliced.breaks[key] = not all(map(tests[spliced.walks], following))
            if undefined if following is None else spliced.breaks[key]:
                found.append(spliced)
        return found

    def select_satisfying(
        self, invariant: Sequence[Term], states: Sequence[Spliced] | None = None
    ) -> list[Spliced]:
        """Those of the states that satisfy the invariant; by default, of the whole pool."""
        states = self._pool if states is None else states
        charge(Operation.LEARNER_NODE, len(states) // _STATES_PER_NODE)
        return list(filter(self._test(invariant), states))

    def _test(self, formulas: Sequence[Term]) -> Callable[[Spliced], bool]:
        numbered = [(self._number(formula), formula) for formula in formulas]

        def satisfies(spliced: Spliced) -> bool:
            truth = spliced.truth
            for number, formula in numbered:
                if number not in truth:
                    key = number, spliced.walks
                    if key not in self._tests:
                        self._tests[key] = spliced.walks.test(formula)
                    truth[number] = self._tests[key](spliced.state)
                if not truth[number]:
                    return False
            return True

        return satisfies

    def _number(self, formula: Term) -> int:
        return self._numbers.setdefault(formula, len(self._numbers))
