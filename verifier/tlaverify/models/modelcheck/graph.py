"""What a breadth-first search has found so far.

``label_graph`` adds the steps between the explored states, for drawing.
"""

import sys
from collections import Counter, defaultdict, deque
from collections.abc import Callable, Collection, Iterable, Reversible, Sequence
from itertools import chain, count, islice
from typing import Final, NamedTuple

from msgspec import Struct, field

from tlaverify.models.evaluate.values import Value
from tlaverify.models.modelcheck.disk import DiskParents, DiskQueue
from tlaverify.models.modelcheck.results import ActionCoverage
from tlaverify.models.modelcheck.transitions import StateSpace
from tlaverify.models.states.overrides.run import Moment
from tlaverify.models.systems.system import Action

_SAMPLE_PER_SPILL: Final = 100


class NumberedEdges:
    """The steps between states, for the search for lassos.

    Keys are large and slow to hash, and each case of a formula goes through all edges.  So states get
    numbers.  This happens during the exploration, while the workers have other things to do.

    numbers    the number of each key, in ascending order.  Looking up a new key gives it the next one.
    following  for the number of each expanded state, that number and those of its other successors.
    """

    def __init__(self) -> None:
        self.numbers: Final[defaultdict[int, int]] = defaultdict(count().__next__)
        self.following: Final[dict[int, tuple[int, ...]]] = {}

    def add(self, rows: Iterable[Iterable[int]]) -> None:
        """Record expanded states.  A row has the key of a state, and then those of its other successors."""
        number = self.numbers.__getitem__
        for row in rows:
            numbered = tuple(map(number, row))
            self.following[numbered[0]] = numbered

    def restore(self, keys: Iterable[int], rows: Iterable[tuple[int, ...]]) -> None:
        """Give the next numbers to new keys, and add rows that have numbers already."""
        for key in keys:
            self.numbers.__missing__(key)
        self.following.update((row[0], row) for row in rows)

    def add_step(self, key: int, after: int) -> None:
        """Record a single step.  Both of its states count as expanded."""
        source, target = self.numbers[key], self.numbers[after]
        self.following.setdefault(target, (target,))
        if target not in self.following[source]:
            self.following[source] += (target,)

    def expanded(self) -> list[int]:
        """The keys of the expanded states, in the order in which they were added."""
        return [*map([*self.numbers].__getitem__, self.following)]


class ExploredGraph(Struct):
    """The known states, by their keys.

    fingerprint  maps the keys of states that count as the same to one number; None if all keys differ.
    parents      for the fingerprint of each state, the key of its predecessor on a shortest path.
    queue        the states that are not expanded yet.
    edges        the steps of the expanded states, as long as liveness is checked.
    rejected     the constraints that have rejected a state or a step.
    taken        for the index of each action, the number of its steps.
    found        the same for the steps that have led to a new state.
    newest       the state that was found last.
    walk         the keys of the current random walk; empty during the breadth-first search.
    walks        the number of walks that a simulation has begun.
    is_started   whether all initial states are known.
    queued_after  for each expanded state, the length of the queue then, if a liveness property may read it.
    """

    fingerprint: Callable[[int], int] | None = None
    parents: dict[int, int | None] | DiskParents = field(default_factory=dict)
    queue: deque[int] | DiskQueue = field(default_factory=deque)
    roots: list[int] = field(default_factory=list)
    edges: NumberedEdges = field(default_factory=NumberedEdges)
    rejected: dict[str, None] = field(default_factory=dict)
    taken: Counter[int] = field(default_factory=Counter)
    found: Counter[int] = field(default_factory=Counter)
    newest: int | None = None
    walk: list[int] = field(default_factory=list)
    walks: int = 0
    is_started: bool = False
    queued_after: dict[int, int] = field(default_factory=dict)
    _measured: dict[int | None, int] = field(default_factory=dict)
    _spilled_sample: list[int] = field(default_factory=list)

    def in_memory(self) -> tuple[dict[int, int | None], deque[int]]:
        """The newest parts of ``parents`` and ``queue``: at least all that came after the last ``spill``."""
        return (
            self.parents.recent if isinstance(self.parents, DiskParents) else self.parents,
            self.queue.recent if isinstance(self.queue, DiskQueue) else self.queue,
        )

    def spill(self) -> None:
        """Move the states to the disk.  This may replace ``parents`` and ``queue``.  Raises sqlite3.Error."""
        self._spilled_sample += _spread(self._keys_in_memory(), _SAMPLE_PER_SPILL)
        if isinstance(self.parents, dict):
            self.parents = DiskParents(self.parents)
        if isinstance(self.queue, deque):
            self.queue = DiskQueue(self.queue)
        self.parents.flush()
        self.queue.flush()

    def _parent(self, key: int) -> int | None:
        return self.parents[key if self.fingerprint is None else self.fingerprint(key)]

    def knows(self, key: int) -> bool:
        return (key if self.fingerprint is None else self.fingerprint(key)) in self.parents

    def path(self, key: int | None) -> list[int]:
        """The keys of a behaviour that ends with ``key``, which is explored or ends the current walk."""
        path = self.walk[:0:-1]
        key = self.walk[0] if self.walk else key
        while key is not None:
            path.append(key)
            key = self._parent(key)
        return path[::-1]

    def level(self, key: int) -> int:
        """``TLCGet("level")`` in an explored state, or at the end of the current walk."""
        if self.walk and key == self.walk[-1]:
            return len(self.path(key))
        known: int | None = key
        steps = 0
        while known is not None and known not in self._measured:  # earlier results shorten a very long way
            known, steps = self._parent(known), steps + 1
        return self._measured.setdefault(key, self._measured.get(known, 0) + steps)

    def moment(self, key: int) -> Moment:
        """The run as it was just after a state was expanded, which is when TLC tests it for liveness."""
        return Moment(self.level(key), self.queued_after.get(key, len(self.queue)))

    def statistics(self) -> dict[Value, Value]:
        """``TLCGet("stats")``.  The state being expanded is still in ``queue``, but does not count."""
        is_expanding = bool(self.queue and self.is_started)
        of_search: dict[Value, Value] = {
            "queue": len(self.queue) - is_expanding,
            "distinct": len(self.parents),
            "diameter": max(1, self.depth()),
        }
        return {
            **({} if self.walks else of_search),
            "initial": len(self.roots),
            "generated": len(self.roots) + self.taken.total(),
            "duration": 0,
            "worker": 0,
            "traces": self.walks,
        }

    def depth(self) -> int:
        """The number of states on the path to the newest one."""
        return 0 if self.newest is None else self.level(self.newest)

    def sample(self, count: int) -> list[int]:
        """The keys of at most ``count`` states, evenly spread over the order of their discovery."""
        keys = _spread(self._keys_in_memory(), count)
        return _spread([*self._spilled_sample, *keys], count) if self._spilled_sample else keys

    def _keys_in_memory(self) -> Collection[int]:
        parents, queue = self.in_memory()
        if self.fingerprint is None:
            return parents
        return dict.fromkeys(chain((key for key in parents.values() if key is not None), queue))

    def next_growth(self) -> int:
        """The bytes that are allocated at once when the tables double."""
        return 2 * sum(map(sys.getsizeof, (self.in_memory()[0], self.edges.numbers, self.edges.following)))

    def by_action(self, actions: Sequence[Action]) -> tuple[ActionCoverage, ...]:
        """The counts of the system's actions.  Several calls of one definition share a row."""
        rows: dict[object, ActionCoverage] = {}
        for number, action in enumerate(actions):
            row = rows.get((action.name, action.place), ActionCoverage(action.name, action.place, 0, 0))
            taken, found = row.taken + self.taken[number], row.new_states + self.found[number]
            rows[action.name, action.place] = ActionCoverage(action.name, action.place, taken, found)
        return tuple(rows.values())


def _spread(keys: Collection[int], count: int) -> list[int]:
    return [*islice(keys, 0, None, len(keys) // count + 1)]


def last_items[T](items: Reversible[T], count: int) -> list[T]:
    return [*islice(reversed(items), count)][::-1]


class GraphEdge(NamedTuple):
    """A step between two numbered states.  It is not ``exact`` if a reduction has replaced its target."""

    source: int
    target: int
    action: str
    exact: bool


class LabelledGraph(Struct, frozen=True):
    """The first ``initial`` of the ``states`` are the initial ones."""

    states: list[dict[str, Value]]
    initial: int
    edges: list[GraphEdge]


def label_graph(space: StateSpace, graph: ExploredGraph, allows: Callable[[int, int], bool]) -> LabelledGraph:
    """Find the steps again, which the exploration does not keep.  ``allows`` tests the constraints."""
    system, fingerprint = space.instance.system, graph.fingerprint or (lambda key: key)
    keys = list(graph.roots)
    numbers = {fingerprint(key): number for number, key in enumerate(keys)}
    edges: dict[GraphEdge, None] = {}
    for source, key in enumerate(keys):  # grows during the iteration
        for action, change in space.transitions.steps(key, lambda *_: None):
            after = key ^ change
            if graph.knows(after) and allows(key, after):
                target = numbers.setdefault(fingerprint(after), len(keys))
                if target == len(keys):
                    keys.append(after)
                edges[GraphEdge(source, target, system.actions[action].name, keys[target] == after)] = None
    names = [variable.name for variable in system.variables]
    states = [dict(zip(names, space.state(key), strict=True)) for key in keys]
    return LabelledGraph(states, len(graph.roots), list(edges))
