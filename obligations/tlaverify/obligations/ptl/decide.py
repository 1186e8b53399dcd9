"""Search for a model of a formula of linear temporal logic, or for a certificate that it has none.

The formula has a model iff its tableau has a reachable cycle on which no eventuality waits all the time.  A
depth-first search merges the strongly connected components as it closes cycles.  Each component that ends
without such a cycle becomes a layer of the certificate.

Source: J.-M. Couvreur, "On-the-fly verification of linear temporal logic", 1999.
"""

from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import closing

from msgspec import Struct

from tlaverify.obligations.ptl.certificate import Layer, State
from tlaverify.obligations.ptl.formula import Formula, conjuncts
from tlaverify.obligations.ptl.lasso import Lasso
from tlaverify.obligations.ptl.pure import drop_satisfied
from tlaverify.obligations.ptl.transitions import BudgetExceeded, Transition, Transitions

DEFAULT_BUDGET = 30_000
"""The default number of calls of the SAT solver (a few seconds at most)."""


class Closed(Struct, frozen=True):
    """The search found no model.  That is proved once a solver has checked the certificate ``layers``."""

    layers: tuple[Layer, ...]


class Satisfiable(Struct, frozen=True):
    """The formula has this model."""

    lasso: Lasso


class Exhausted(Struct, frozen=True):
    """The search took more than ``budget`` steps, so the answer is unknown."""

    budget: int


Result = Closed | Satisfiable | Exhausted


def decide(formula: Formula, rigid: Iterable[str] = (), budget: int = DEFAULT_BUDGET) -> Result:
    """Search for a model of ``formula`` in which the atoms ``rigid`` never change.

    budget  the largest number of calls of the SAT solver; the result does not depend on the machine.
    """
    rigid = frozenset(rigid)
    needed, values = drop_satisfied(list(conjuncts(formula)))
    with closing(Transitions(rigid, budget)) as transitions:
        search = _Search(transitions)
        start = transitions.state(needed)
        try:
            found = search.find_fair_component(start)
        except BudgetExceeded:
            return Exhausted(budget)
    if not found:
        return Closed(tuple(search.layers))
    prefix, loop = _fair_path(search.edges, start, found)
    # A rigid atom keeps the value that any instant needs.
    values = {a: v for t in (*prefix, *loop) for a, v in t.values.items() if a in rigid} | values
    word = [{**t.values, **values} for t in (*prefix, *loop)]
    return Satisfiable(Lasso(tuple(word[: len(prefix)]), tuple(word[len(prefix) :])))


class _Component(Struct):
    """A strongly connected set of open states: those from position ``first`` on, up to the next component.

    entered  the eventualities that wait on the transition into it.
    waiting  those that wait on all its inner transitions; None if it has no inner transition.
    """

    first: int
    entered: frozenset[Formula]
    waiting: frozenset[Formula] | None = None


class _Search:
    def __init__(self, transitions: Transitions) -> None:
        self.layers: list[Layer] = []
        self.edges: dict[State, list[Transition]] = {}
        self._transitions = transitions
        self._open: dict[State, int] = {}  # the states of the components, with their positions
        self._components: list[_Component] = []
        self._stack: list[tuple[State, Iterator[Transition]]] = []

    def find_fair_component(self, start: State) -> list[State]:
        """The states of a component in which no eventuality always waits; empty if there is none."""
        self._enter(start, frozenset())
        while self._stack:
            state, transitions = self._stack[-1]
            transition = next(transitions, None)
            if transition is None:
                self._leave(state)
                continue
            self.edges[state].append(transition)
            if transition.target not in self._open:  # closed states are excluded, so it is new
                self._enter(transition.target, transition.waiting)
            elif not self._close_cycle(transition):
                return list(self._open)[self._components[-1].first :]
        return []

    def _enter(self, state: State, waiting: frozenset[Formula]) -> None:
        self._components.append(_Component(len(self._open), waiting))
        self._open[state] = len(self._open)
        self.edges[state] = []
        self._stack.append((state, self._transitions.of(state)))

    def _close_cycle(self, transition: Transition) -> frozenset[Formula]:
        """Merge the components on the cycle.  Returns the eventualities that wait all the time there."""
        waiting = transition.waiting
        while True:
            last = self._components[-1]
            if last.waiting is not None:
                waiting &= last.waiting
            if last.first <= self._open[transition.target]:
                last.waiting = waiting
                return waiting
            waiting &= self._components.pop().entered

    def _leave(self, state: State) -> None:
        """All transitions of the state are known.  If it is the first of its component, that has no model."""
        self._stack.pop()
        if self._components[-1].first != self._open[state]:
            return
        component = self._components.pop()
        states = tuple(self._open.popitem()[0] for _ in range(component.first, len(self._open)))
        if component.waiting is None:
            layer = Layer((self._transitions.needed[state],))  # a subset excludes more states
        else:
            layer = Layer(states, min(component.waiting, key=repr))
        self.layers.append(layer)
        for closed in layer.states:
            self._transitions.exclude(closed)


_Path = list[Transition]
_Edges = Mapping[State, _Path]


def _fair_path(edges: _Edges, start: State, component: list[State]) -> tuple[_Path, _Path]:
    """A path from ``start`` into the component, and a cycle there on which each eventuality stops waiting."""
    entry, inside = component[0], set(component)
    prefix = [] if start == entry else _shortest_path(edges, start, lambda t: t.target == entry)
    inner = {s: [t for t in edges[s] if t.target in inside] for s in component}
    loop = _shortest_path(inner, entry, lambda _: True)
    while always := frozenset.intersection(*(t.waiting for t in loop)):
        loop += _shortest_path(inner, loop[-1].target, lambda t: not always <= t.waiting)
    if loop[-1].target != entry:
        loop += _shortest_path(inner, loop[-1].target, lambda t: t.target == entry)
    return prefix, loop


def _shortest_path(edges: _Edges, start: State, is_last: Callable[[Transition], bool]) -> _Path:
    paths: dict[State, _Path] = {start: []}
    queue = deque([start])
    while queue:
        state = queue.popleft()
        for transition in edges[state]:
            if is_last(transition):
                return [*paths[state], transition]
            if transition.target not in paths:
                paths[transition.target] = [*paths[state], transition]
                queue.append(transition.target)
    raise AssertionError("the states are not connected")
