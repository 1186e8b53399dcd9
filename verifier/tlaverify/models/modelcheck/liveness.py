"""Find a behaviour of a state graph that satisfies a temporal formula: a lasso.

The search looks for an accepted strongly connected component in the product of the graph and the formula's
automaton.  Every state can stutter.  Fairness is evaluated only in components that satisfy the rest.

Sources: R. Tarjan, "Depth-first search and linear graph algorithms" (1972); E. A. Emerson and C.-L. Lei,
"Modalities for model checking: branching time logic strikes back" (1987), for the refinement of components.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import TypeAlias

from tlaverify.kernel.meter import Operation, charge
from tlaverify.models.modelcheck.space import MAX_CACHED, StateSpace
from tlaverify.models.modelcheck.tableau import Automaton, automata
from tlaverify.models.modelcheck.temporal import Ltl, StepAtom

StepTest: TypeAlias = Callable[[int, int], bool]
_Edge: TypeAlias = tuple[int, int]
"""The target node of an edge of the product, and the bits that it postpones."""
_Edges: TypeAlias = Mapping[int, Sequence[_Edge]]


@dataclass(frozen=True, slots=True)
class StateLasso:
    """The keys of a behaviour without its stuttering steps; ``loop`` as in ``Trace``."""

    keys: tuple[int, ...]
    loop: int


class StepTests:
    """Compiles propositional formulas to tests of a step between two keys.  Both raise NotExplored.

    size  the number of results that the test of each atom keeps.
    """

    def __init__(self, space: StateSpace, size: int = MAX_CACHED) -> None:
        self._space, self._size = space, size
        self._tests: dict[Ltl, StepTest] = {}

    def __call__(self, formula: Ltl) -> StepTest:
        if formula not in self._tests:
            self._tests[formula] = self._compiled(formula)
        return self._tests[formula]

    def _compiled(self, formula: Ltl) -> StepTest:
        if isinstance(formula, StepAtom):
            if formula.positive:
                return self._space.evaluator(formula.term, formula.bindings, size=self._size)
            holds = self(StepAtom(formula.term, formula.bindings))
            return lambda s, t: not holds(s, t)
        parts, decisive = [self(a) for a in formula.args], formula.op == "or"

        def junction(key: int, after: int) -> bool:
            for part in parts:
                if part(key, after) == decisive:
                    return decisive
            return not decisive

        return parts[0] if len(parts) == 1 else junction


def find_lasso(
    formula: Ltl, initial: Sequence[int], graph: Mapping[int, Sequence[int]], tests: StepTests
) -> StateLasso | None:
    """A behaviour that satisfies the formula; None if the graph has none.  Raises NotExplored.

    graph  the successors of each key.  A key without an entry can only stutter.
    """
    for automaton in automata(formula):
        lasso = _Product(automaton, initial, graph, tests).lasso()
        if lasso is not None:
            return lasso
    return None


class _Product:
    """The reachable part of the product.  Its nodes are numbered in breadth-first order."""

    def __init__(
        self,
        automaton: Automaton,
        initial: Sequence[int],
        graph: Mapping[int, Sequence[int]],
        tests: StepTests,
    ) -> None:
        self._pairs = [
            (tests(p.stable) if p.stable else None, tests(p.recurring) if p.recurring else None)
            for p in automaton.pairs
        ]
        self._keys, self._parents = list(initial), [-1] * len(initial)
        self._edges: dict[int, Sequence[_Edge]] = {}
        keys, places = self._keys, [0] * len(initial)
        numbers: list[dict[int, int]] = [{} for _ in automaton.transitions]
        numbers[0].update((key, n) for n, key in enumerate(initial))
        moves = [[([tests(g) for g in t.guards], t) for t in own] for own in automaton.transitions]
        for node, key in enumerate(keys):  # grows during the iteration
            edges = []
            following = (key, *graph.get(key, ()))
            for guards, move in moves[places[node]]:
                known = numbers[move.target]
                allowed: Sequence[int] = following
                for guard in guards:
                    allowed = [after for after in allowed if guard(key, after)]
                for after in allowed:
                    target = known.setdefault(after, len(keys))
                    if target == len(keys):
                        keys.append(after)
                        places.append(move.target)
                        self._parents.append(node)
                    edges.append((target, move.postponed))
            self._edges[node] = edges
            charge(Operation.TRANSITION, len(edges))

    def lasso(self) -> StateLasso | None:
        found = self._accepted(self._edges)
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

    def _accepted(self, edges: _Edges) -> tuple[_Edges, list[tuple[int, int]]] | None:
        """An accepted component, and the edges that a cycle in it must take."""
        charge(Operation.TRANSITION, sum(map(len, edges.values())))
        for component in sorted(_components(edges), key=min):
            inside = set(component)
            own = {n: [e for e in edges[n] if e[0] in inside] for n in sorted(component)}
            found = self._refined(own)
            if found is not None:
                return found
        return None

    def _refined(self, edges: _Edges) -> tuple[_Edges, list[tuple[int, int]]] | None:
        """Like ``_accepted``, for edges that are strongly connected."""
        keys, required, postponed = self._keys, [], -1
        for source, own in edges.items():
            for target, bits in own:
                if postponed & bits != postponed:
                    postponed &= bits
                    required.append((source, target))
            if not postponed:
                break
        if postponed:
            return None

        def first(test: StepTest, steps: Iterable[tuple[int, int]]) -> tuple[int, int] | None:
            return next((step for step in steps if test(keys[step[0]], keys[step[1]])), None)

        for number, (stable, recurring) in enumerate(self._pairs):
            if recurring is not None:
                steps = ((source, target) for source, own in edges.items() for target, _ in own)
                if (step := first(recurring, required) or first(recurring, steps)) is not None:
                    required += [] if step in required else [step]
                    continue
            if stable is None:  # the next component is likely to be unfair in the same way
                self._pairs.insert(0, self._pairs.pop(number))
                return None
            kept = {n: [e for e in own if stable(keys[n], keys[e[0]])] for n, own in edges.items()}
            if any(len(kept[n]) < len(own) for n, own in edges.items()):
                return self._accepted(kept)
        return edges, required


def _components(edges: _Edges) -> Iterator[list[int]]:
    """The strongly connected components that have a cycle."""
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
            for target, _ in todo:
                if target not in low:
                    low[target] = len(stack)
                    calls.append((target, iter(edges[target]), len(stack)))
                    stack.append(target)
                    break
                if low[target] < low[node]:
                    low[node] = low[target]
            else:
                calls.pop()
                if low[node] < index:
                    parent = calls[-1][0]
                    low[parent] = min(low[parent], low[node])
                    continue
                component = stack[index:]
                del stack[index:]
                low.update(dict.fromkeys(component, finished))
                if len(component) > 1 or any(target == node for target, _ in edges[node]):
                    yield component


def _path(edges: _Edges, source: int, goal: int) -> list[int]:
    """The nodes after ``source`` on a shortest path to ``goal``."""
    parents, todo = {source: source}, deque([source])
    while goal not in parents:
        node = todo.popleft()
        for target, _ in edges[node]:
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
