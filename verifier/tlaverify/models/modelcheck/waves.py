"""Expand many states of the queue at once, if nothing remarkable happens in them.

A *wave* leaves the graph exactly as the search state by state would: with the same states, order, parents and
counts.  It changes nothing if it meets a violation, an error or the limit.  The checker then goes through the
same states one by one, so only it reports findings, and they do not depend on how a wave was divided.

The next waves are submitted before one is merged, so that the workers need not wait for the main process.
"""

from collections import Counter, deque
from collections.abc import Callable, Iterable, Sequence
from itertools import chain, filterfalse, islice
from math import ceil
from random import Random
from typing import Any, Final, NamedTuple, Protocol

from tlaverify.kernel.meter import Operation, charge
from tlaverify.models.modelcheck.checks import Checks
from tlaverify.models.modelcheck.graph import last_items
from tlaverify.models.modelcheck.parcels import KeyChange, MapKeys
from tlaverify.models.modelcheck.resources import Simulation
from tlaverify.models.modelcheck.simulation import draw_step, start_walk
from tlaverify.models.modelcheck.value_log import NotShared
from tlaverify.models.modelcheck.workers import WorkBatch
from tlaverify.models.states.problems import NotExplored

type _Origins = dict[int, int]
"""For each state, the first step to it: its source's index times the number of actions, plus its action."""
type _Expansion = tuple[list[int], list[int], list[int], list[tuple[int, ...]], list[int]]
"""The new successors, their origins, the counts, the rows of edges, and the ends of rejected steps."""

_MAX_WAVE: Final = 4_096
MAX_SUBMITTED: Final = 3 * _MAX_WAVE
"""With only two waves, a worker was idle for a twentieth of the time, during the longer merges."""
_CHUNKS: Final = 32
_MIN_CHUNK: Final = 256
_WALKS_PER_CHUNK: Final = 10
"""By default these have a thousand steps, which take much longer than a task's way to a cluster."""
_MAX_SUCCESSORS: Final = 200_000
"""A chunk with more new states is left to the checker, which watches its limits after each state."""


class Agenda(NamedTuple):
    """What is left to check, in terms that every copy of the model understands.

    tests        the labels of the open tests of states and steps.
    no_deadlock  whether each state must have a successor.
    keep_edges   whether liveness is checked.
    rejecting    the constraints that are known to have an effect.
    """

    tests: tuple[str, ...] = ()
    no_deadlock: bool = False
    keep_edges: bool = False
    rejecting: frozenset[str] = frozenset()


class ChunkWorkers(Protocol):
    """Local processes, or a cluster.  See ``WaveWorkers``."""

    def start(self, jobs: int, functions: Sequence[Callable[[Any], Any]]) -> None: ...
    def submit[A, R](self, function: Callable[[A], R], chunks: Sequence[A]) -> WorkBatch[A, R]: ...
    def results[A, R](self, batch: WorkBatch[A, R]) -> list[R]: ...
    def map[A, R](self, function: Callable[[A], R], chunks: Sequence[A]) -> list[R]: ...


class Walk(NamedTuple):
    """The steps of a random behaviour: the index of each action, and the key after it."""

    actions: list[int]
    keys: list[int]


class _Remarkable(Exception):
    """The checker must look at the states of this wave."""


class Waves:
    """Adds waves to a graph, as long as the agenda stays the same.

    observe  is called with a function, some chunks and their results.

    The constructor raises ValueError if the agenda is that of a model with other tests.
    """

    def __init__(
        self,
        checks: Checks,
        agenda: Agenda,
        workers: ChunkWorkers,
        observe: Callable[..., None] = lambda *_: None,
    ) -> None:
        self._space, self._graph, self._checks = checks.space, checks.graph, checks
        self._agenda, self._workers, self._observe = agenda, workers, observe
        self._state_tests = [test for test in checks.state_tests if test.label in agenda.tests]
        self._step_tests = [test for test in checks.step_tests if test.label in agenda.tests]
        if tuple(test.label for test in (*self._state_tests, *self._step_tests)) != agenda.tests:
            raise ValueError("not all of its checks can be evaluated")
        self._actions = len(checks.model.instance.system.actions)
        self._wave = 0
        self._reported: _Origins = {}
        """The successors that this process has found in the chunks of a wave up to ``_position``."""
        self._position = (0, 0)
        self._submitted: deque[tuple[list[int], WorkBatch[Any, Any]]] = deque()
        """The waves that are not merged yet.  Together they have the first of the waiting states."""
        self.size = 0
        """The number of states in the latest wave."""

    def advance(self, room: int, limit: int, jobs: int, initial: deque[int]) -> bool:
        """Take a wave if fewer than ``limit`` states are known afterwards.  Returns whether it did.

        room     the number of states for this wave and the next ones together.
        initial  initial states that are not visited yet.  If there are any, the wave adds the first of them
                 to the graph.  Otherwise it expands the first states of the queue.

        Raises OutOfSteps and MemoryLimit.  The object is of no further use after a failure.
        """
        self._workers.start(jobs, (self._expand, self._fingerprints, self._test))
        waiting, most = initial or self._graph.queue, min(_MAX_WAVE, (room + 1) // 2)
        taken = sum(len(keys) for keys, _ in self._submitted)
        while taken < room and len(self._submitted) < ceil(room / most):
            keys = [*islice(waiting, taken, min(room, taken + most))]
            self._submitted.append((keys, self._submit(keys, are_initial=bool(initial))))
            taken += most
        keys, batch = self._submitted.popleft()
        self.size = len(keys)
        try:
            results = self._workers.results(batch)
            self._observe(batch.function, batch.chunks, results)
            if initial:
                self._add_roots(keys, results)
            else:
                self._merge(keys, results, limit)
        except _Remarkable, NotExplored, NotShared, RecursionError:
            return False
        for _ in keys:
            waiting.popleft()
        return True

    def take_walks(self, simulation: Simulation, numbers: range) -> list[Walk | None]:
        """The walks with these numbers; None for one that the checker must take itself."""
        roots, chunks = self._graph.roots, []
        for start in range(0, len(numbers), _WALKS_PER_CHUNK):
            own = numbers[start : start + _WALKS_PER_CHUNK]
            starts = [roots[start_walk(simulation.seed, number, len(roots))[1]] for number in own]
            chunks.append((simulation, len(roots), own, starts))
        return [*chain.from_iterable(self._workers.map(self._walk, chunks))]

    def _walk(self, chunk: tuple[Simulation, int, range, list[int]]) -> list[Walk | None]:
        simulation, roots, numbers, starts = chunk
        walks: list[Walk | None] = []
        for number, start in zip(numbers, starts, strict=True):
            chance, _ = start_walk(simulation.seed, number, roots)
            try:
                walks.append(self._walk_from(start, simulation.depth, chance))
            except _Remarkable, NotExplored, RecursionError:
                walks.append(None)
        return walks

    def _walk_from(self, key: int, depth: int, chance: Random) -> Walk:
        walk = Walk([], [])
        for _ in range(depth):
            steps = self._space.transitions.steps(key)
            if not steps and self._agenda.no_deadlock:
                raise _Remarkable
            if (step := draw_step(key, steps, chance, self._accepts)) is None:
                break
            action, key = step
            walk.actions.append(action)
            walk.keys.append(key)
        return walk

    def _accepts(self, key: int, after: int) -> bool:
        """Check a step and its second state.  Returns whether a walk may take it."""
        if not all(test.holds_in_all([(key, after)]) for test in self._step_tests):
            raise _Remarkable
        is_allowed = self._allows(key, after, [])
        return not self._test([after]) and is_allowed and after != key

    def _submit(self, keys: list[int], are_initial: bool) -> WorkBatch[Any, Any]:
        chunks = _chunks(keys)
        if are_initial:
            return self._workers.submit(self._test, chunks)
        self._wave += 1
        numbered = [(self._wave, i * len(chunks[0]), chunk) for i, chunk in enumerate(chunks)]
        return self._workers.submit(self._expand, numbered)

    def _map(self, function: Callable[[list[int]], list[int]], keys: list[int]) -> Iterable[int]:
        """Apply the function to chunks of the keys, and join its results."""
        results = self._workers.map(function, chunks := _chunks(keys))
        self._observe(function, chunks, results)
        return chain.from_iterable(results)

    def _add_roots(self, keys: list[int], rejected: list[list[int]]) -> None:
        graph, outside = self._graph, set(chain.from_iterable(rejected))
        if new := {key: None for key in keys if key not in graph.parents and key not in outside}:
            graph.roots += new
            graph.queue.extend(new)
            graph.parents.update(new)
            graph.newest = graph.roots[-1]

    def _merge(self, sources: list[int], expansions: list[_Expansion], limit: int) -> None:
        graph, seen = self._graph, self._graph.parents
        origins: _Origins = {}
        known = seen if graph.fingerprint is None else ()
        for found, first_steps, *_ in expansions:
            for key, origin in zip(found, first_steps, strict=True):
                if key not in origins and key not in known:  # the second test may read the disk
                    origins[key] = origin
        if graph.fingerprint is None:
            keys = list(origins)
            rejected = self._rejected(keys)
            fingerprints = keys = [key for key in keys if key not in rejected] if rejected else keys
        else:
            rejected, new = set(), self._representatives(list(origins))
            fingerprints, keys = list(new), list(new.values())
        self._map(self._test, [key for *_, outside in expansions for key in outside])
        if len(seen) + len(keys) >= limit:
            raise _Remarkable
        steps = list(origins.values() if len(keys) == len(origins) else map(origins.__getitem__, keys))
        actions = self._actions
        parents = [sources[origin // actions] for origin in steps]
        # In this order, Ctrl-C can at worst cause states to be expanded twice.
        graph.queue.extend(keys)
        seen.update(zip(fingerprints, parents, strict=True))
        if self._agenda.keep_edges:
            rows: list[Iterable[int]] = [row for *_, edges, _ in expansions for row in edges]
            if rejected:
                rows = [filterfalse(rejected.__contains__, row) for row in rows]
            graph.edges.add(rows)
        graph.newest = keys[-1] if keys else graph.newest
        graph.found.update([origin % actions for origin in steps])
        totals = map(sum, zip(*(taken for _, _, taken, *_ in expansions), strict=True))
        graph.taken.update(Counter(dict(enumerate(totals))))

    def _representatives(self, keys: list[int]) -> dict[int, int]:
        """For each new fingerprint, the first of its states that the constraints accept."""
        fingerprints = self._map(self._fingerprints, keys)
        seen = self._graph.parents
        unseen = [(own, key) for own, key in zip(fingerprints, keys, strict=True) if own not in seen]
        first = _keep_first(unseen)
        rejected = self._rejected(list(first.values()))
        if not rejected:
            return first
        # A constraint may tell apart states with one fingerprint.
        rejected |= self._rejected([key for own, key in unseen if key != first[own] in rejected])
        return _keep_first((own, key) for own, key in unseen if key not in rejected)

    def _rejected(self, keys: list[int]) -> set[int]:
        if not self._state_tests and not self._checks.constraints:
            return set()
        return set(self._map(self._test, keys))

    def _expand(self, chunk: tuple[int, int, list[int]]) -> _Expansion:
        (wave, first, keys), agenda, actions = chunk, self._agenda, self._actions
        steps_of, constrained = self._space.transitions.steps, self._checks.action_constraints
        if wave != self._position[0] or first <= self._position[1]:  # only earlier chunks may hide a state
            self._reported = {}
        self._position, origins, before = (wave, first), self._reported, len(self._reported)
        outside: list[int] = []
        pairs: list[tuple[int, int]] = []
        taken, edges, origin = [0] * actions, [], first * actions
        note = origins.setdefault
        for key in keys:
            steps = steps_of(key)
            if (not steps and agenda.no_deadlock) or len(origins) - before + len(pairs) > _MAX_SUCCESSORS:
                raise _Remarkable
            for action, change in steps:
                taken[action] += 1
                if change and not constrained:
                    note(key ^ change, origin + action)
            if self._step_tests:
                pairs += [(key, key ^ change) for _, change in steps]
            if constrained:
                steps = [step for step in steps if self._allows(key, key ^ step[1], outside)]
                for action, change in steps:
                    note(key ^ change, origin + action)
            if agenda.keep_edges:
                edges.append((key, *{key ^ change: None for _, change in steps if change}))
            origin += actions
        if not all(test.holds_in_all(pairs) for test in self._step_tests):
            raise _Remarkable
        per_step = len(self._step_tests) + (2 if agenda.keep_edges else 1)
        charge(Operation.TRANSITION, sum(taken) * per_step + 8 * len(keys))
        new = len(origins) - before
        return last_items(origins, new), last_items(origins.values(), new), taken, edges, outside

    def _allows(self, key: int, after: int, outside: list[int]) -> bool:
        for name, holds in self._checks.action_constraints:
            if not holds(key, after):
                self._require_known(name)
                outside.append(after)
                return False
        return True

    def _fingerprints(self, keys: list[int]) -> list[int]:
        assert self._graph.fingerprint is not None
        return list(map(self._graph.fingerprint, keys))

    def _test(self, keys: list[int]) -> list[int]:
        """Evaluate the invariants, and return the states that a constraint rejects."""
        charge(Operation.TRANSITION, len(keys))
        if not all(test.holds_in_all(keys) for test in self._state_tests):
            raise _Remarkable
        rejected: set[int] = set()
        for name, holds in self._checks.constraints:
            if own := [key for key in keys if key not in rejected and not holds(key, key)]:
                self._require_known(name)
                rejected.update(own)
        return list(rejected)

    def _require_known(self, constraint: str) -> None:
        """The checker records which constraints have an effect."""
        if constraint not in self._agenda.rejecting:
            raise _Remarkable


def _keep_first(pairs: Iterable[tuple[int, int]]) -> dict[int, int]:
    """For each fingerprint its first key, in the order of these keys."""
    first: dict[int, int] = {}
    for own, key in pairs:
        first.setdefault(own, key)
    return first


def _chunks(keys: list[int]) -> list[list[int]]:
    size = max(len(keys) // _CHUNKS, min(_MIN_CHUNK, len(keys) // 4), 1)
    return [keys[start : start + size] for start in range(0, len(keys), size)]


def _in_list(keys: list[int], change: KeyChange) -> list[int]:
    return change(keys)


def _in_last_part(chunk: tuple[Any, ...], change: KeyChange) -> tuple[Any, ...]:
    return *chunk[:-1], change(chunk[-1])


def _in_expansion(expansion: _Expansion, change: KeyChange) -> _Expansion:
    found, origins, taken, edges, outside = expansion
    return change(found), origins, taken, [tuple(change(row)) for row in edges], change(outside)


def _in_walks(walks: list[Walk | None], change: KeyChange) -> list[Walk | None]:
    return [walk and Walk(walk.actions, change(walk.keys)) for walk in walks]


class KeyPlaces(NamedTuple):
    chunk: MapKeys
    result: MapKeys


KEYS_IN: Final = {
    "_expand": KeyPlaces(_in_last_part, _in_expansion),
    "_fingerprints": KeyPlaces(_in_list, _in_list),
    "_test": KeyPlaces(_in_list, _in_list),
    "_walk": KeyPlaces(_in_last_part, _in_walks),
}
"""For each method of ``Waves`` that a cluster runs, where its argument and its result have keys."""
