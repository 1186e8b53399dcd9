"""Find a behaviour of a state graph that satisfies a temporal formula: a lasso.

The search looks for an accepted strongly connected component in the product of the graph and the formula's
automaton.  Every state can stutter.  Fairness is evaluated only in components that satisfy the rest.

Sources: R. Tarjan, "Depth-first search and linear graph algorithms" (1972); E. A. Emerson and C.-L. Lei,
"Modalities for model checking: branching time logic strikes back" (1987), for the refinement of components.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cache, partial, reduce
from itertools import compress
from operator import and_
from typing import Final, TypeAlias

from tlaverify.kernel.meter import Operation, charge
from tlaverify.models.modelcheck.formulas import CachedTerm
from tlaverify.models.modelcheck.simplify import simplify_formula
from tlaverify.models.modelcheck.space import StateSpace
from tlaverify.models.modelcheck.tableau import Automaton, StreettPair, automata
from tlaverify.models.modelcheck.temporal import Ltl, StepAtom, both
from tlaverify.models.modelcheck.value_log import NotShared
from tlaverify.models.modelcheck.workers import WaveWorkers
from tlaverify.models.states.problems import NotExplored

StepTest: TypeAlias = Callable[[int, int], bool]
StepFilter: TypeAlias = Callable[[int, Sequence[int]], Sequence[int]]
_Edges: TypeAlias = Mapping[int, Sequence[int]]

_EDGES_PER_CHARGE: Final = 20_000


@dataclass(frozen=True, slots=True)
class StateLasso:
    """The keys of a behaviour without its stuttering steps; ``loop`` as in ``Trace``."""

    keys: tuple[int, ...]
    loop: int


class StepTests:
    """Compiles propositional formulas to tests of a step between two keys.  Both raise NotExplored."""

    def __init__(self, space: StateSpace) -> None:
        self.instance: Final = space.instance
        self._atom = cache(partial(CachedTerm, space, formula=True, invariant=False))
        self._tests: dict[Ltl, StepTest] = {}

    def __call__(self, formula: Ltl) -> StepTest:
        if formula not in self._tests:
            self._tests[formula] = self._compiled(formula)
        return self._tests[formula]

    def is_action(self, formula: Ltl) -> bool:
        """Whether the test looks at the second key."""
        if isinstance(formula, StepAtom):
            return bool(self.instance.reads(formula.term).after)
        return any(map(self.is_action, formula.args))

    def selection(self, formula: Ltl) -> StepFilter:
        """A function that gives those successors of a key whose steps satisfy the formula."""
        if not self.is_action(formula):
            holds = self(formula)
            return lambda key, following: following if holds(key, key) else ()
        if isinstance(formula, StepAtom):
            return partial(self._atom(formula.term, formula.bindings).select, formula.positive)
        if formula.op == "or":
            holds = self(formula)
            return lambda key, following: [after for after in following if holds(key, after)]
        parts = [self.selection(part) for part in formula.args]

        def select(key: int, following: Sequence[int]) -> Sequence[int]:
            for part in parts:
                following = following and part(key, following)
            return following

        return parts[0] if len(parts) == 1 else select

    def _compiled(self, formula: Ltl) -> StepTest:
        if isinstance(formula, StepAtom):
            holds = self._atom(formula.term, formula.bindings).value
            return holds if formula.positive else lambda s, t: not holds(s, t)
        parts, decisive = [self(a) for a in formula.args], formula.op == "or"

        def junction(key: int, after: int) -> bool:
            for part in parts:
                if part(key, after) == decisive:
                    return decisive
            return not decisive

        return parts[0] if len(parts) == 1 else junction


class LassoSearch:
    """Searches in one graph.

    graph  the successors of each key.  A key without an entry can only stutter.
    pulse  is called now and then, and may raise an exception to end the search.
    """

    def __init__(
        self, initial: Sequence[int], graph: _Edges, tests: StepTests, pulse: Callable[[], None]
    ) -> None:
        self.initial, self.graph, self.tests, self._pulse = initial, graph, tests, pulse
        self._empty: set[Automaton] = set()
        """The automata that accept no behaviour of the graph."""
        self._uncharged = 0

    def _cases(self, formula: Ltl) -> Iterator[Automaton]:
        return automata(simplify_formula(self.tests.instance, formula))

    def find(self, formula: Ltl) -> StateLasso | None:
        """A behaviour that satisfies the formula; None if the graph has none.  Raises NotExplored."""
        for automaton in self._cases(formula):
            if automaton not in self._empty and (lasso := _Product(automaton, self).lasso()) is not None:
                return lasso
            self._empty.add(automaton)
        return None

    def rule_out(self, formulas: Iterable[Ltl], workers: WaveWorkers, jobs: int) -> None:
        """Search the cases of the formulas side by side, so that ``find`` can skip those without a lasso."""
        if jobs == 1:
            return
        try:
            with suppress(NotExplored, NotShared):  # ``find`` meets the error again, if it matters
                cases = list(dict.fromkeys(case for formula in formulas for case in self._cases(formula)))

                def is_empty(number: int) -> bool:
                    return _Product(cases[number], self).lasso() is None

                if len(cases) > 1:
                    workers.start(min(jobs, len(cases)), (is_empty,))
                    self._empty.update(compress(cases, workers.map(is_empty, [*range(len(cases))])))
        finally:
            workers.stop()

    def count(self, edges: int) -> None:
        """Charge the meter for looking at a node with so many edges."""
        self._uncharged += edges + 1
        if self._uncharged > _EDGES_PER_CHARGE:
            edges, self._uncharged = self._uncharged, 0
            charge(Operation.TRANSITION, edges)
            self._pulse()


class _Product:
    """The reachable part of the product.  Its nodes are numbered in breadth-first order.

    It keeps only the edges that stay inside a component of the automaton that has an accepted cycle.
    """

    def __init__(self, automaton: Automaton, search: LassoSearch) -> None:
        tests, graph, self._count = search.tests, search.graph, search.count
        pairs = [pair for pair in automaton.pairs if pair.recurring]
        # These remove their edges together, so that the components are computed only once more.
        if stable := [pair.stable for pair in automaton.pairs if pair.stable and not pair.recurring]:
            pairs.insert(0, StreettPair(both(stable), None))
        self._pairs = [
            (tests.selection(p.stable) if p.stable else None, tests(p.recurring) if p.recurring else None)
            for p in pairs
        ]
        self._keys, self._parents = list(search.initial), [-1] * len(search.initial)
        self._places = [0] * len(search.initial)
        self._postponed = {move.target: move.postponed for own in automaton.transitions for move in own}
        """All transitions to a node of the automaton postpone the same bits."""
        self._edges: dict[int, Sequence[int]] = {}
        keys, places = self._keys, self._places
        numbers: list[dict[int, int]] = [{} for _ in automaton.transitions]
        numbers[0].update((key, n) for n, key in enumerate(keys))
        cyclic = self._accepting_transitions(automaton)
        moves = [
            [(tests.selection(both(t.guards)), t.target, (place, t.target) in cyclic) for t in own]
            for place, own in enumerate(automaton.transitions)
        ]
        for node, key in enumerate(keys):  # grows during the iteration
            edges: list[int] = []
            following = (key, *graph.get(key, ()))
            for select, place, keep in moves[places[node]]:
                known, allowed = numbers[place], select(key, following)
                for after in allowed:
                    if after not in known:
                        known[after] = len(keys)
                        keys.append(after)
                        places.append(place)
                        self._parents.append(node)
                if keep:
                    edges += map(known.__getitem__, allowed)
            if edges:
                self._edges[node] = tuple(edges)
            self._count(len(following))

    def _accepting_transitions(self, automaton: Automaton) -> set[tuple[int, int]]:
        edges = {place: [t.target for t in own] for place, own in enumerate(automaton.transitions)}
        accepting = (
            set(places)
            for places in _components(edges, self._count)
            if not reduce(and_, (self._postponed[place] for place in places))
        )
        return {(s, t) for places in accepting for s in places for t in edges[s] if t in places}

    def lasso(self) -> StateLasso | None:
        found = self._accepted(self._edges, ())
        if found is None:
            return None
        edges, required = found
        start = min(edges)
        prefix = [start]
        while self._parents[prefix[-1]] >= 0:
            prefix.append(self._parents[prefix[-1]])
        cycle = [start]
        for source, target in required:
            cycle += [*_path(edges, cycle[-1], source), target]
        cycle += _path(edges, cycle[-1], start)
        before = _without_stuttering(self._keys[n] for n in reversed(prefix))
        repeated = _without_stuttering(self._keys[n] for n in cycle)
        return StateLasso((*before, *repeated[1:]), len(before) - 1)

    def _accepted(
        self, edges: _Edges, applied: Sequence[StepFilter]
    ) -> tuple[_Edges, list[tuple[int, int]]] | None:
        """An accepted component, and the edges that a cycle in it must take.

        applied  the filters that all edges have passed.
        """
        for component in sorted(_components(edges, self._count), key=min):
            if len(component) == 1 and self._cannot_stay(self._keys[component[0]]):
                continue
            inside = set(component).__contains__
            own = {n: [*filter(inside, edges[n])] for n in sorted(component)}
            found = self._refined(own, applied)
            if found is not None:
                return found
        return None

    def _cannot_stay(self, key: int) -> bool:
        """Whether stuttering for ever violates a pair.  Most components are such single states."""
        for number, (stable, recurring) in enumerate(self._pairs):
            if not (recurring and recurring(key, key)) and not (stable and stable(key, (key,))):
                self._pairs.insert(0, self._pairs.pop(number))
                self._count(2 * number + 2)
                return True
        return False

    def _refined(
        self, edges: _Edges, applied: Sequence[StepFilter]
    ) -> tuple[_Edges, list[tuple[int, int]]] | None:
        """Like ``_accepted``, for edges that are strongly connected."""
        keys, required, postponed = self._keys, [], -1
        for source, own in edges.items():
            for target in own:
                bits = self._postponed[self._places[target]]
                if postponed & bits != postponed:
                    postponed &= bits
                    required.append((source, target))
            if not postponed:
                break
        if postponed:
            return None

        def first(test: StepTest, steps: Iterable[tuple[int, int]]) -> tuple[int, int] | None:
            for step in steps:
                self._count(1)
                if test(keys[step[0]], keys[step[1]]):
                    return step
            return None

        for number, (stable, recurring) in enumerate(self._pairs):
            if stable in applied:
                continue
            if recurring is not None:
                steps = ((source, target) for source, own in edges.items() for target in own)
                if (step := first(recurring, required) or first(recurring, steps)) is not None:
                    required += [] if step in required else [step]
                    continue
            if stable is None:  # the next component is likely to be unfair in the same way
                self._pairs.insert(0, self._pairs.pop(number))
                return None
            kept = {n: self._select(stable, n, own) for n, own in edges.items()}
            if any(len(kept[n]) < len(own) for n, own in edges.items()):
                return self._accepted(kept, (*applied, stable))
        return edges, required

    def _select(self, select: StepFilter, node: int, targets: Sequence[int]) -> Sequence[int]:
        self._count(len(targets))
        following = [*map(self._keys.__getitem__, targets)]
        allowed = select(self._keys[node], following)
        if len(allowed) == len(targets):
            return targets
        return [*compress(targets, map(set(allowed).__contains__, following))]


def _components(edges: _Edges, count: Callable[[int], None]) -> Iterator[list[int]]:
    """The strongly connected components that have a cycle.  A node without an entry has no edges."""
    finished = len(edges) + 1
    low: dict[int, int] = {}
    stack: list[int] = []
    for root in edges:
        if root in low:
            continue
        low[root] = 0
        calls = [(root, iter(edges[root]), 0)]
        stack.append(root)
        while calls:
            node, todo, index = calls[-1]
            for target in todo:
                if target not in low:
                    if target not in edges:
                        continue
                    low[target] = len(stack)
                    calls.append((target, iter(edges[target]), len(stack)))
                    stack.append(target)
                    break
                if low[target] < low[node]:
                    low[node] = low[target]
            else:
                calls.pop()
                count(len(edges[node]) // 4)
                if low[node] < index:
                    parent = calls[-1][0]
                    low[parent] = min(low[parent], low[node])
                    continue
                component = stack[index:]
                del stack[index:]
                low.update(dict.fromkeys(component, finished))
                if len(component) > 1 or node in edges[node]:
                    yield component


def _path(edges: _Edges, source: int, goal: int) -> list[int]:
    """The nodes after ``source`` on a shortest path to ``goal``."""
    parents, todo = {source: source}, deque([source])
    while goal not in parents:
        node = todo.popleft()
        for target in edges[node]:
            if target not in parents:
                parents[target] = node
                todo.append(target)
    path = []
    while goal != source:
        path.append(goal)
        goal = parents[goal]
    return path[::-1]


def _without_stuttering(keys: Iterable[int]) -> list[int]:
    out: list[int] = []
    for key in keys:
        if not out or out[-1] != key:
            out.append(key)
    return out
