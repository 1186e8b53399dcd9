"""Find a behaviour of a state graph that satisfies a temporal formula: a lasso.

The search looks for an accepted strongly connected component in the product of the graph and the formula's
automaton.  Every state can stutter.  Fairness is evaluated only in components that satisfy the rest.

Sources: R. Tarjan, "Depth-first search and linear graph algorithms" (1972); E. A. Emerson and C.-L. Lei,
"Modalities for model checking: branching time logic strikes back" (1987), for the refinement of components;
E. Renault et al., "Parallel explicit model checking for generalized Büchi automata" (2015), for dead nodes.
"""

import mmap
from collections import defaultdict, deque
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import reduce
from itertools import compress, groupby, pairwise
from math import inf
from operator import and_
from typing import Final

from msgspec import Struct

from tlaverify.kernel.meter import Operation, charge
from tlaverify.models.modelcheck.graph import NumberedEdges
from tlaverify.models.modelcheck.step_tests import StepFilter, StepTest, StepTests
from tlaverify.models.modelcheck.tableau import Automaton, StreettPair, automata, simplify_formula
from tlaverify.models.modelcheck.temporal import Ltl, both
from tlaverify.models.modelcheck.value_log import NotShared
from tlaverify.models.modelcheck.workers import MAX_CHUNKS, WaveWorkers
from tlaverify.models.states.memo import Memo
from tlaverify.models.states.problems import NotExplored

type _Edges = Mapping[int, Sequence[int]]
type _Move = tuple[StepTest | None, StepFilter | None, int, bool]
"""A transition of an automaton: its ``_guard``, its target, and whether an accepted cycle may take it."""

_EDGES_PER_CHARGE: Final = 20_000
TRACE_ITERATIONS: Final = 2_000_000_000
"""The steps of a trace, or of an accepted component, are computed again.

That may take as long as a million states.
"""
_SLICE: Final = 2_000
"""The states from which a sweep starts at once.  In a wide graph, neighbouring slices share few nodes."""
_MIN_SLICES: Final = 16
"""A small graph gets smaller slices, so that each job has several."""
_MAX_REACH: Final = 0.125
"""A sweep ends if one slice leads to this share of the graph.  All jobs would then build the same product."""


class StateLasso(Struct, frozen=True):
    """The keys of a behaviour without its stuttering steps; ``loop`` as in ``Trace``."""

    keys: tuple[int, ...]
    loop: int


class LassoSearch:
    """Searches in one graph.

    initial  the keys of the initial states.
    edges    a state that is not expanded in them can only stutter.
    pulse    is called now and then, and may raise an exception to end the search.
    renew    is called before each case and each slice, in the process that searches it.
    """

    def __init__(
        self,
        initial: Sequence[int],
        edges: NumberedEdges,
        tests: StepTests,
        pulse: Callable[[], None],
        renew: Callable[[], None] = lambda: None,
    ) -> None:
        self.tests, self.count = tests, _Effort(pulse).count
        self._renew = renew
        self._empty: set[Automaton] = set()
        """The automata that accept no behaviour of the graph."""
        self._product: _Product | None = None
        self.initial: Final = [edges.numbers[key] for key in dict.fromkeys(initial)]
        self.keys: Final = [*edges.numbers]
        self.following: Final = edges.following

    def _product_with(self, automaton: Automaton) -> _Product:
        """Cases often differ only in their pairs, and then share a product."""
        if self._product is None or self._product.transitions != automaton.transitions:
            self._product = None  # free its memory first
            self._product = _Product(automaton, self, self.initial)
        return self._product

    def _cases(self, formula: Ltl) -> Iterator[Automaton]:
        return automata(simplify_formula(self.tests.instance, formula))

    def find(self, formula: Ltl) -> StateLasso | None:
        """A behaviour that satisfies the formula; None if the graph has none.  Raises NotExplored."""
        for automaton in self._cases(formula):
            if automaton in self._empty:
                continue
            self._renew()
            if (lasso := self._product_with(automaton).lasso(automaton.pairs)) is not None:
                return lasso
            self._empty.add(automaton)
        return None

    def rule_out(self, formulas: Iterable[Ltl], workers: WaveWorkers, jobs: int, path: Sequence[int]) -> None:
        """Search with all jobs, so that ``find`` can skip the cases without a lasso.

        path  the keys of a behaviour that leads to a typical state.  It only helps to choose the method.
        """
        try:
            with suppress(NotExplored, NotShared, RecursionError):  # ``find`` meets it again, if it matters
                cases = list(dict.fromkeys(case for formula in formulas for case in self._cases(formula)))
                # No process should begin a large case when the others are nearly done.
                cases.sort(key=lambda case: -sum(map(len, case.transitions)))
                if len(cases) == 1 and self._can_wait(cases[0], path):
                    self._sweep(cases[0], workers, jobs)
                elif len(cases) > 1:  # also with one job, so that a slow case gets as many attempts
                    self._share_cases(cases, workers, jobs)
        finally:
            workers.stop()

    def _share_cases(self, cases: list[Automaton], workers: WaveWorkers, jobs: int) -> None:
        def is_empty(number: int) -> bool:
            self._renew()
            return self._product_with(cases[number]).accepted_component(cases[number].pairs) is None

        workers.start(min(jobs, len(cases)), (is_empty,))
        self._empty.update(compress(cases, workers.map(is_empty, [*range(len(cases))])))

    def _can_wait(self, case: Automaton, path: Sequence[int]) -> bool:
        """Whether the automaton can stay in its initial place.  Otherwise a sweep would search too much."""
        loops = [self.tests(both(move.guards)) for move in case.transitions[0] if move.target == 0]
        return all(any(holds(*step) for holds in loops) for step in pairwise(path))

    def _sweep(self, case: Automaton, workers: WaveWorkers, jobs: int) -> None:
        """Rule out a case if the automaton accepts no behaviour from any state, initial or not.

        The sweep searches from one slice of the states after another, the deepest first.  If it finds
        nothing, it marks all nodes that it has reached as *dead*, and later searches in any process stop at
        those.  No process can be the first to mark a node of an accepted cycle: it would have seen the whole
        cycle.  So the marks need no lock, and a late one only causes repeated work.
        """
        states = range(len(self.keys))
        size = max(min(_SLICE, len(states) // _MIN_SLICES), len(states) // MAX_CHUNKS + 1)
        try:
            dead = [memoryview(mmap.mmap(-1, len(states))) for _ in case.transitions]
        except OSError:
            return

        def require_empty(start: int) -> None:
            self._renew()
            seeds = [state for state in states[start : start + size] if not dead[0][state]]
            product = _Product(case, self, seeds, dead)
            if product.accepted_component(case.pairs) is not None:
                raise _SweepFailed  # this ends a worker, and the caller then repeats its slice
            for place, state in product.nodes():
                dead[place][state] = 1

        workers.start(jobs, (require_empty,))
        with suppress(_SweepFailed):
            workers.results(workers.submit(require_empty, states[::size][::-1], in_order=True))
            self._empty.add(case)


class _SweepFailed(Exception):
    """A sweep has found a lasso, which need not begin in an initial state, or its product is too large."""


class _Effort:
    """Charges the meter for a search, and calls its ``pulse``."""

    def __init__(self, pulse: Callable[[], None]) -> None:
        self._pulse, self._uncharged = pulse, 0

    def count(self, edges: int) -> None:
        """Charge for looking at a node, and for work that takes as long as so many transitions."""
        self._uncharged += edges + 1
        if self._uncharged > _EDGES_PER_CHARGE:
            edges, self._uncharged = self._uncharged, 0
            charge(Operation.TRANSITION, edges)
            self._pulse()


class _Product:
    """The reachable part of the product.  Its nodes are numbered in breadth-first order.

    It keeps only the edges that stay inside a component of the automaton that has an accepted cycle.

    seeds  the states in which the automaton starts.
    dead   only in a sweep: by place and state, whether a node is left out.  The constructor then raises
           _SweepFailed if the product is too large.
    """

    def __init__(
        self, automaton: Automaton, search: LassoSearch, seeds: Sequence[int], dead: Sequence[memoryview] = ()
    ) -> None:
        self.transitions: Final = automaton.transitions
        self._tests, self._count = search.tests, search.count
        self._filters: list[tuple[StepFilter | None, StepFilter | None]] = []
        """The conditions of the latest ``accepted_component``, in their original order."""
        self._pairs: list[tuple[StepFilter | None, StepFilter | None, set[int]]] = []
        self._states, self._parents, self._places = [*seeds], [-1] * len(seeds), [0] * len(seeds)
        self._postponed = {move.target: move.postponed for own in automaton.transitions for move in own}
        """All transitions to a node of the automaton postpone the same bits."""
        self._edges: dict[int, Sequence[int]] = {}
        self._grow(automaton, search, dead)
        self._keys = [*map(search.keys.__getitem__, self._states)]
        self._components: Final = sorted(_components(self._edges, self._count), key=min)

    def nodes(self) -> Iterator[tuple[int, int]]:
        """The place and the state of each node."""
        return zip(self._places, self._states, strict=True)

    def _grow(self, automaton: Automaton, search: LassoSearch, dead: Sequence[memoryview]) -> None:
        """Add all reachable nodes and their edges."""
        states, keys, places = self._states, search.keys, self._places
        # By place and state.  A list is faster, unless few states occur.
        nodes = Memo[int, list[int] | dict[int, int]](
            lambda _: defaultdict(lambda: -1) if dead else [-1] * len(keys)
        )
        for node, state in enumerate(states):
            nodes[0][state] = node
        moves = self._moves(automaton, sweeping=bool(dead))
        # A slice of a small graph may exceed that share with its seeds and their successors alone.
        room = max(4 * _SLICE, _MAX_REACH * len(keys)) if dead else inf
        for node, state in enumerate(states):  # grows during the iteration
            if node > room:
                raise _SweepFailed
            edges: list[int] = []
            key, work = keys[state], 1
            for holds, select, place, keep in moves[places[node]]:
                if holds and not holds(key, key):
                    continue
                known = nodes[place]
                allowed: Sequence[int] = search.following.get(state) or (state,)
                if select:
                    allowed = self._select(select, keys, state, allowed)
                work += 1 + len(allowed) // 8
                if dead:
                    is_dead = dead[place]
                    allowed = [after for after in allowed if not is_dead[after]]
                for after in allowed:
                    if known[after] < 0:
                        known[after] = len(states)
                        states.append(after)
                        places.append(place)
                        self._parents.append(node)
                    if keep:
                        edges.append(known[after])
            if edges:
                self._edges[node] = tuple(edges)
            self._count(work)

    def _moves(self, automaton: Automaton, sweeping: bool) -> list[list[_Move]]:
        cyclic = self._accepting_transitions(automaton)
        moves: list[list[_Move]] = [[] for _ in automaton.transitions]
        for place, own in enumerate(automaton.transitions):
            for move in own:
                keep = (place, move.target) in cyclic
                # A sweep starts from all nodes of place 0, so only a cycle needs edges to them.
                if keep or move.target != 0 or not sweeping:
                    moves[place].append((*self._guard(move.guards), move.target, keep))
        return moves

    def _guard(self, guards: Sequence[Ltl]) -> tuple[StepTest | None, StepFilter | None]:
        """A test of the state if that decides, and otherwise a filter of its steps."""
        if self._tests.is_action(formula := both(guards)):
            return None, self._tests.selection(formula)
        return self._tests(formula) if guards else None, None

    def _accepting_transitions(self, automaton: Automaton) -> set[tuple[int, int]]:
        edges = {place: [t.target for t in own] for place, own in enumerate(automaton.transitions)}
        accepting = (
            set(places)
            for places in _components(edges, self._count)
            if not reduce(and_, (self._postponed[place] for place in places))
        )
        return {(s, t) for places in accepting for s in places for t in edges[s] if t in places}

    def accepted_component(self, conditions: Sequence[StreettPair]) -> list[int] | None:
        """The first component with a cycle that satisfies the conditions."""
        pairs, select = [pair for pair in conditions if pair.recurring], self._tests.selection
        # These remove their edges together, so that the components are computed only once more.
        if stable := [pair.stable for pair in conditions if pair.stable and not pair.recurring]:
            pairs.insert(0, StreettPair(both(stable), None))
        self._filters = [
            (select(p.stable) if p.stable else None, select(p.recurring) if p.recurring else None)
            for p in pairs
        ]
        self._pairs = [
            (*own, self._tests.unfair_stops[p]) for own, p in zip(self._filters, pairs, strict=True)
        ]
        return next((c for c in self._components if self._accepted(self._edges, (c,), ())), None)

    def lasso(self, conditions: Sequence[StreettPair]) -> StateLasso | None:
        """A lasso whose cycle satisfies the conditions."""
        if (accepted := self.accepted_component(conditions)) is None:
            return None
        # The search has reordered the pairs by what this process knew.  The trace must not depend on that.
        self._pairs = [(*own, set()) for own in self._filters]
        with self._tests.instance.allowing(TRACE_ITERATIONS):
            found = self._accepted(self._edges, (accepted,), ())
        assert found is not None
        edges, required = found
        start = min(edges)
        prefix = [start]
        while self._parents[prefix[-1]] >= 0:
            prefix.append(self._parents[prefix[-1]])
        cycle = [start]
        for source, target in required:
            cycle += [*_path(edges, cycle[-1], source), target]
        cycle += _path(edges, cycle[-1], start)
        # Equal neighbours are stuttering steps.
        before = [key for key, _ in groupby(self._keys[n] for n in reversed(prefix))]
        repeated = [key for key, _ in groupby(self._keys[n] for n in cycle)]
        return StateLasso((*before, *repeated[1:]), len(before) - 1)

    def _accepted(
        self, edges: _Edges, components: Iterable[list[int]], applied: Sequence[StepFilter]
    ) -> tuple[_Edges, list[tuple[int, int]]] | None:
        """An accepted component, and the edges that a cycle in it must take.

        applied  the filters that all edges have passed.
        """
        for component in components:
            if len(component) == 1 and self._cannot_stay(self._keys[component[0]]):
                continue
            inside = set(component)
            own = {
                n: edges[n] if inside.issuperset(edges[n]) else [*filter(inside.__contains__, edges[n])]
                for n in sorted(component)
            }
            self._count(len(own) + sum(map(len, own.values())) // 8)
            found = self._refined(own, applied)
            if found is not None:
                return found
        return None

    def _cannot_stay(self, key: int) -> bool:
        """Whether stuttering for ever violates a pair.  Most components are such single states."""
        for _, _, unfair in self._pairs:
            if key in unfair:
                self._count(0)
                return True
        for number, (stable, recurring, unfair) in enumerate(self._pairs):
            if not (recurring and recurring(key, (key,))) and not (stable and stable(key, (key,))):
                unfair.add(key)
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

        def first(select: StepFilter, steps: Iterable[tuple[int, Sequence[int]]]) -> tuple[int, int] | None:
            for source, targets in steps:
                for target in self._select(select, keys, source, targets):
                    return source, target
            return None

        for number, (stable, recurring, _) in enumerate(self._pairs):
            if stable in applied:
                continue
            if recurring is not None:
                chosen = ((source, (target,)) for source, target in required)
                if (step := first(recurring, chosen) or first(recurring, edges.items())) is not None:
                    required += [] if step in required else [step]
                    continue
            if stable is None:  # the next component is likely to be unfair in the same way
                self._pairs.insert(0, self._pairs.pop(number))
                return None
            kept = {n: self._select(stable, keys, n, own) for n, own in edges.items()}
            if any(len(kept[n]) < len(own) for n, own in edges.items()):
                return self._accepted(
                    kept, sorted(_components(kept, self._count), key=min), (*applied, stable)
                )
        return edges, required

    def _select(
        self, select: StepFilter, keys: list[int], node: int, targets: Sequence[int]
    ) -> Sequence[int]:
        self._count(2 + len(targets))
        following = [*map(keys.__getitem__, targets)]
        allowed = select(keys[node], following)
        if not allowed:
            return ()
        if len(allowed) == len(targets):
            return targets
        return tuple(compress(targets, map(set(allowed).__contains__, following)))


def bottom_components(edges: _Edges) -> Iterator[list[int]]:
    """The strongly connected components that have a cycle, and that no edge leaves."""
    for component in _components(edges, lambda _: None):
        inside = set(component)
        if all(inside.issuperset(edges[node]) for node in component):
            yield component


def _components(edges: _Edges, count: Callable[[int], None]) -> Iterator[list[int]]:
    """The strongly connected components that have a cycle.  A node without an entry has no edges."""
    finished = len(edges) + 1
    low = dict.fromkeys(edges, -1)
    stack: list[int] = []
    for root in edges:
        if low[root] >= 0:
            continue
        low[root] = 0
        calls = [(root, iter(edges[root]), 0)]
        stack.append(root)
        while calls:
            node, todo, index = calls[-1]
            least = low[node]
            for target in todo:
                if (reached := low.get(target, finished)) < least:
                    if reached < 0:
                        low[node], low[target] = least, len(stack)
                        calls.append((target, iter(edges[target]), len(stack)))
                        stack.append(target)
                        break
                    least = reached
            else:
                calls.pop()
                count(1 + len(edges[node]) // 8)
                if least < index:
                    parent = calls[-1][0]
                    low[node], low[parent] = least, min(low[parent], least)
                    continue
                component = stack[index:]
                del stack[index:]
                for member in component:
                    low[member] = finished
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
