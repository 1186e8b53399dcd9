"""Grow the state graph breadth first, or take random steps, and show each state and step to the checks.

As in TLC, a state that a constraint rejects is still checked, but is not explored.
"""

import time
from collections import deque
from collections.abc import Iterable, Iterator
from itertools import islice
from random import Random
from typing import Final

from tlaverify.kernel.meter import Operation, charge
from tlaverify.models.modelcheck.checks import Checks
from tlaverify.models.modelcheck.cluster import ClusterWorkers, RemoteModel
from tlaverify.models.modelcheck.formulas import CachedTerm
from tlaverify.models.modelcheck.reduction import fingerprints
from tlaverify.models.modelcheck.resources import Resources, Simulation
from tlaverify.models.modelcheck.results import DEADLOCK, CheckKind
from tlaverify.models.modelcheck.simulation import draw_step, start_walk
from tlaverify.models.modelcheck.step_tests import StepTest
from tlaverify.models.modelcheck.value_log import NotShared
from tlaverify.models.modelcheck.waves import MAX_SUBMITTED, Agenda, Walk, Waves
from tlaverify.models.modelcheck.workers import WaveWorkers
from tlaverify.models.states.overrides.run import Moment
from tlaverify.models.states.problems import NotExplored, OutOfSteps

ITERATIONS_PER_STATE: Final = 2_000
"""The iterations of generated code that an exploration may spend for each state of its limit."""
STATES_PER_BATCH: Final = 2_000
"""The number of states between two reports of progress."""
_ELEMENTS_PER_BATCH: Final = 100_000
"""A batch ends early if its new values have this many elements, so that the memory is measured in time."""
_WALK_GROWTH: Final = 8
_STEPS_AHEAD: Final = 100_000
"""A cluster takes so many times the walks so far at once, with at most so many steps."""
_MIN_WAVE: Final = 64
_WAVE_SHARE: Final = 4
"""The submitted waves have at most this fraction of the known states, because a violation wastes them."""


class Traversal:
    """The order in which states are visited.  Its methods raise NotExplored, OutOfSteps and MemoryLimit."""

    def __init__(
        self, checks: Checks, workers: WaveWorkers, resources: Resources, remote: RemoteModel | None = None
    ) -> None:
        self._model, self._space, self._graph, self._checks = checks.model, checks.space, checks.graph, checks
        self._workers, self._resources = workers, resources
        period = resources.trial_seconds
        self._cluster: Final = ClusterWorkers(remote, self._space, workers.pulse, period) if remote else None
        self.walked = 0
        self.reads_run = False
        """Whether a term uses the level, a register or a statistic.  States are then visited as in TLC."""
        self._in_turn = False
        """Whether Next does so.  Each successor is then checked before the next one is computed."""
        self._more_initial: Iterator[int] | None = None
        self._upcoming: deque[int] = deque()
        """The initial states that were taken from ``_more_initial`` for waves, and are not visited yet."""
        self._may_read_ahead = True
        self._rest: Iterator[bool] | None = None
        """The unfinished expansion of the first state of the queue."""
        self.reductions: tuple[str, ...] = ()
        self.ignored: tuple[str, ...] = ()
        """SYMMETRY and VIEW, if the model has them and a liveness property forbids their use."""
        self._waves: Waves | None = None
        self._one_by_one = 0
        """The number of states to visit before the next wave."""
        self._branching = 1.0
        """The number of new states for each one that was expanded lately."""
        self.is_wide = False
        """Whether a wave was large enough for workers."""

    def prepare(self) -> None:
        """Call this once, after the checks are added.  Raises NotExplored."""
        model, space, checks = self._model, self._space, self._checks
        terms = (
            model.instance.system.next,
            *model.constraints.values(),
            *model.action_constraints.values(),
            *(c.formula for c in checks.open if c.formula and c.kind is not CheckKind.POSTCONDITION),
            *filter(None, model.writers.values()),
        )
        self._in_turn = model.instance.reads_run(model.instance.system.next)
        self.reads_run = any(map(model.instance.reads_run, terms))
        if model.view is not None and model.instance.reads_run(model.view):
            raise NotExplored("the VIEW depends on the run of TLC")
        checks.constraints = [(n, CachedTerm(space, t).value) for n, t in model.constraints.items()]
        checks.action_constraints = [
            (n, CachedTerm(space, t).value) for n, t in model.action_constraints.items()
        ]
        if checks.action_constraints and not self.reads_run:  # a CONSTRAINT may guard an ACTION_CONSTRAINT
            checks.action_constraints[:0] = [(name, _primed(holds)) for name, holds in checks.constraints]
        used = {"SYMMETRY": model.symmetry, "VIEW": model.view}
        names = tuple(name for name, term in used.items() if term is not None)
        if checks.liveness:  # a cycle of fingerprints need not be a behaviour
            self.ignored = names
        elif names:
            self._graph.fingerprint = fingerprints(space, model.symmetry, model.view)
            self.reductions = names

    @property
    def exhausted(self) -> bool:
        return self._graph.is_started and not self._graph.queue

    @property
    def is_between_states(self) -> bool:
        """Whether the graph alone tells how the search goes on."""
        return self._graph.is_started and self._rest is None

    def allow(self, iterations: int) -> None:
        """From now on, let generated code take so many iterations, and those of one batch."""
        self._model.instance.allow(
            iterations + ITERATIONS_PER_STATE * STATES_PER_BATCH,
            charged_as=Operation.COMPILED_NODE,
            pulse=self._workers.memory.check,  # a single state may have millions of steps
        )

    def jobs(self, parallel: bool) -> int:
        """The number of processes that are worth starting now."""
        if self._space.layout.archive is not None:  # a database cannot be shared through a fork
            return 1
        return self._resources.jobs if parallel and self.is_wide else 1

    def advance(self, limit: int, parallel: bool) -> None:
        """Find more states: in a wave if the queue is long and nothing needs a closer look."""
        known, queue, waves_from = self._graph.parents, self._graph.queue, self._resources.waves_from
        count, queued = len(known), len(queue)
        goal = min(limit, count + STATES_PER_BATCH, count + max(count, waves_from, 1))
        room = min(MAX_SUBMITTED, count // _WAVE_SHARE + 2, int((limit - count) / (2 * self._branching)))
        needs_order = self._one_by_one > 0 or self._checks.failures or self.reads_run
        if needs_order or self._rest or count < waves_from:
            room = 0
        started = self._graph.is_started
        room = min(room, queued if started else self._read_ahead(room))
        begin, is_wave = time.perf_counter(), room >= max(1, min(_MIN_WAVE, waves_from))
        if is_wave:
            self._wave(room, limit, parallel)
        elif started:
            self.end_waves()
            self._expand(goal)
        else:
            self.end_waves()
            self._start(goal)
        found = len(known) - count
        expanded = queued + found - len(queue)
        if is_wave and parallel and self.is_wide and self._cluster is not None:
            seconds = time.perf_counter() - begin
            if self._cluster.judge(found + expanded, seconds, self.jobs(parallel)):
                self.end_waves()
        if started:
            self._branching = max(1.0, found / max(1, expanded))

    def _read_ahead(self, count: int) -> int:
        """Try to have so many upcoming initial states.  Returns the number that waves may take."""
        more, layout = self._more_initial, self._space.layout
        if more is None or not self._may_read_ahead or self._graph.fingerprint or self._checks.initial_tests:
            return 0
        self._more_initial, room, before = None, layout.stored + _ELEMENTS_PER_BATCH, len(self._upcoming)
        try:
            for key in islice(more, max(0, count - before)):
                self._upcoming.append(key)
                if layout.stored >= room:
                    break
        except (NotExplored, NotShared, OutOfSteps, RecursionError) as error:
            # A violation may come before the error, so ``_start`` begins again, state by state.
            self._may_read_ahead = False
            if isinstance(error, OutOfSteps):
                self.allow(ITERATIONS_PER_STATE * len(self._graph.parents))
            return 0
        self._more_initial = more
        charge(Operation.TRANSITION, (len(self._upcoming) - before) * len(layout.cells))
        return len(self._upcoming)

    def _new_waves(self, remotely: bool) -> Waves:
        checks, cluster = self._checks, self._cluster
        labels = tuple(test.label for test in (*checks.state_tests, *checks.step_tests))
        rejecting = frozenset(self._graph.rejected)
        agenda = Agenda(labels, DEADLOCK in checks.open, bool(checks.liveness), rejecting)
        if cluster is None or not cluster.is_usable:
            return Waves(checks, agenda, self._workers)
        if remotely:
            cluster.begin(agenda)
            return Waves(checks, agenda, cluster)
        return Waves(checks, agenda, self._workers, cluster.rehearse)

    def _wave(self, room: int, limit: int, parallel: bool) -> None:
        if not self.is_wide and len(self._graph.parents) >= self._resources.workers_from:
            self.is_wide = True
            if self._cluster is not None:
                self.end_waves()
        remotely = parallel and self.is_wide and self._cluster is not None and self._cluster.trial.is_remote
        waves = self._waves = self._waves or self._new_waves(remotely)
        try:
            if not waves.advance(room, limit, self.jobs(parallel), self._upcoming):
                self.end_waves()
                self._one_by_one = waves.size
        except OutOfSteps:  # a violation may come before the state that takes so long
            self.end_waves()
            self.allow(0)
            self._one_by_one = waves.size
            while self._checks.wanted and self._one_by_one > 0 and len(self._graph.parents) < limit:
                self.advance(limit, parallel)
            raise

    def end_waves(self) -> None:
        """Stop the workers.  The next wave starts new ones, which see the checks as they are then."""
        self._workers.stop()
        self._waves = None
        if self._cluster is not None:
            self._cluster.stop()

    def pause(self) -> None:
        """End the waves, and leave the cluster."""
        self.end_waves()
        if self._cluster is not None:
            self._cluster.close()

    def _start(self, limit: float) -> None:
        more, self._more_initial = self._more_initial, None  # after an exception, it begins again
        if more is None:
            self._upcoming.clear()
            more = map(self._space.key, self._model.instance.all_initial())
        layout = self._space.layout
        room = layout.stored + _ELEMENTS_PER_BATCH
        try:
            while (key := self._upcoming.popleft() if self._upcoming else next(more, None)) is not None:
                self._one_by_one -= 1
                charge(Operation.TRANSITION, len(layout.cells) + len(self._checks.state_tests))
                if self.reads_run:
                    self._visit_like_tlc(None, key)
                else:
                    self._checks.test(self._checks.initial_tests, None, key, key)
                    if self._visit(None, key, True):
                        self._graph.roots.append(key)
                self._workers.memory.check()
                if len(self._graph.parents) >= limit or not self._checks.wanted or layout.stored >= room:
                    self._more_initial = more
                    return
        except NotExplored as error:
            self._checks.failed_initially(error)
            raise
        self._graph.is_started = True

    def _expand(self, limit: float) -> None:
        graph, layout = self._graph, self._space.layout
        room = layout.stored + _ELEMENTS_PER_BATCH
        while graph.queue and len(graph.parents) < limit and self._checks.wanted and layout.stored < room:
            rest, self._rest = self._rest, None  # after an exception, the state is expanded again
            rest = rest or self._expand_first()
            if next(rest, False):
                self._rest = rest
            self._workers.memory.check()

    def _expand_first(self) -> Iterator[bool]:
        """Expand the first state of the queue.  It may have a million steps, so yield after each batch."""
        graph, parents = self._graph, self._graph.parents
        key, failures = next(iter(graph.queue)), self._checks.failures
        transitions, failed = self._space.transitions, self._checks.failed
        steps: Iterable[tuple[int, int]]
        if self._in_turn:
            steps = transitions.steps_in_turn(key, graph.level(key), transitions.subactions, failed)
            count = len(transitions.subactions)
        else:
            steps = listed = transitions.steps(key, failed)
            count = len(listed)
        charge(Operation.TRANSITION, 2 * count + len(self._checks.state_tests) + 4)
        allowed: dict[int, bool] = {}
        for action, change in steps:
            graph.taken[action] += 1
            # Several actions may lead to one state.  A second test matters only if a term reads the run.
            if (after := key ^ change) not in allowed or self.reads_run:
                known = len(parents)
                allowed[after] = self._step(key, after) or allowed.get(after, False)
                if len(parents) > known:
                    graph.found[action] += 1
                if not len(allowed) % STATES_PER_BATCH:
                    yield True
        if not allowed:
            self._checks.deadlock(key, failures)
        if self._checks.liveness:
            others = [after for after in allowed if allowed[after] and after != key]
            graph.edges.add([(key, *others)])
            if self.reads_run:
                graph.queued_after[key] = len(graph.queue) - 1
        graph.queue.popleft()
        self._one_by_one -= 1

    def _step(self, key: int, after: int) -> bool:
        """Check a step and its second state.  Returns whether the step belongs to the model."""
        if self.reads_run:
            return self._walk_like_tlc(key, after) if self._graph.walk else self._visit_like_tlc(key, after)
        checks = self._checks
        if checks.step_tests:
            checks.test(checks.step_tests, key, key, after)
        allowed = not checks.action_constraints or self._within(checks.action_constraints, key, key, after)
        if self._graph.walk:
            return self._admit(key, after, allowed)
        if self._graph.fingerprint is None and after in self._graph.parents:
            return allowed
        return self._visit(key, after, allowed)

    def _visit_like_tlc(self, parent: int | None, key: int) -> bool:
        """TLC tests the constraints, counts the state, tests it, tests the step, and then queues the state.

        Returns whether the step belongs to the model.
        """
        graph, checks, run = self._graph, self._checks, self._model.instance.run
        level = 0 if parent is None else graph.level(parent)
        inside = self._is_in_model(parent, key, level)
        fingerprint = key if graph.fingerprint is None else graph.fingerprint(key)
        is_new, newest = inside and fingerprint not in graph.parents, graph.newest
        if is_new:
            graph.parents[fingerprint], graph.newest = parent, key
        try:
            if checks.state_tests and (is_new or not inside):
                with run.at(Moment(level + 1)):
                    checks.test(checks.state_tests, parent, key, key)
            if parent is None:
                with run.at(Moment(1)):
                    checks.test(checks.initial_tests, None, key, key)
            elif checks.step_tests:
                with run.at(Moment(level)):
                    checks.test(checks.step_tests, parent, parent, key)
        except BaseException:
            if is_new:  # the exploration may go on, and must then test the state again
                del graph.in_memory()[0][fingerprint]
                graph.newest = newest
            raise
        if is_new:
            graph.queue.append(key)
            if parent is None:
                graph.roots.append(key)
        return inside

    def _walk_like_tlc(self, key: int, after: int) -> bool:
        """In a simulation, TLC tests the constraints last."""
        checks, run, level = self._checks, self._model.instance.run, self._graph.level(key)
        with run.at(Moment(level + 1)):
            checks.test(checks.state_tests, key, after, after)
        with run.at(Moment(level)):
            checks.test(checks.step_tests, key, key, after)
        return self._is_in_model(key, after, level)

    def _is_in_model(self, parent: int | None, key: int, level: int) -> bool:
        with self._model.instance.run.at(Moment(level + 1)):
            inside = self._within(self._checks.constraints, parent, key, key)
        if not inside or parent is None or not self._checks.action_constraints:
            return inside
        with self._model.instance.run.at(Moment(level)):
            return self._within(self._checks.action_constraints, parent, parent, key)

    def _visit(self, parent: int | None, key: int, allowed: bool) -> bool:
        """Check a state, and add it to the queue if it is new.  Returns whether it belongs to the model."""
        fingerprint = key if self._graph.fingerprint is None else self._graph.fingerprint(key)
        if fingerprint in self._graph.parents and parent is not None:
            return allowed
        if not self._admit(parent, key, allowed) or fingerprint in self._graph.parents:
            return False
        self._graph.queue.append(key)
        self._graph.parents[fingerprint] = parent
        self._graph.newest = key
        return True

    def _admit(self, parent: int | None, key: int, allowed: bool) -> bool:
        """Evaluate the invariants in a state.  Returns whether it is allowed and within the constraints."""
        self._checks.test(self._checks.state_tests, parent, key, key)
        return allowed and self._within(self._checks.constraints, parent, key, key)

    def _within(
        self, constraints: Iterable[tuple[str, StepTest]], parent: int | None, key: int, after: int
    ) -> bool:
        """Evaluate constraints on a step; the behaviour goes through ``parent`` and ends with ``after``."""
        try:
            for name, holds in constraints:
                if not holds(key, after):
                    self._graph.rejected[name] = None
                    return False
        except NotExplored as error:
            self._checks.fault([*self._graph.path(parent), after], error, None)
            raise
        return True

    def walk_on(self, chance: Random) -> bool:
        """Add a step to the current walk.  Returns whether there is one."""
        key, failures = self._graph.walk[-1], self._checks.failures
        following = self._space.successors(key, self._checks.failed)
        if not following:
            self._checks.deadlock(key, failures)
        self.walked += 1
        allowed = [after for after in dict.fromkeys(following) if self._step(key, after) and after != key]
        if allowed:
            self._graph.walk.append(chance.choice(allowed))
        return bool(allowed)

    def simulate(self, simulation: Simulation) -> Iterator[None]:
        """Take the walks of a simulation, and yield after each.  The graph keeps them, for lassos."""
        graph = self._graph
        ready: deque[Walk | None] = deque()
        while graph.roots and graph.walks < simulation.runs and self._checks.wanted:
            # The first walks are taken here, because they meet most constraints and many violations.
            if not ready and self._cluster is not None and not self.reads_run and graph.walks:
                count = min(_WALK_GROWTH * graph.walks, _STEPS_AHEAD // max(1, simulation.depth) + 1)
                numbers = range(graph.walks, simulation.runs)[:count]
                ready += self._new_waves(remotely=True).take_walks(simulation, numbers)
            chance, start = start_walk(simulation.seed, graph.walks, len(graph.roots))
            graph.walks += 1
            graph.walk = [graph.roots[start]]
            if ready and (walk := ready.popleft()) is not None:
                for action, after in zip(walk.actions, walk.keys, strict=True):
                    self._take(action, graph.walk[-1], after)
            else:
                while len(graph.walk) <= simulation.depth and self._simulate_step(chance):
                    pass
            yield

    def _simulate_step(self, chance: Random) -> bool:
        if self._in_turn:
            return self._simulate_in_turn(chance)

        def accepts(key: int, after: int) -> bool:
            # Stuttering wastes the walk, unless the level tells the two states apart.
            return self._step(key, after) and (after != key or self.reads_run)

        key, failures = self._graph.walk[-1], self._checks.failures
        steps = self._space.transitions.steps(key, self._checks.failed)
        if not steps:
            self._checks.deadlock(key, failures)
        if (step := draw_step(key, steps, chance, accepts)) is not None:
            self._take(step[0], key, step[1])
        return step is not None

    def _simulate_in_turn(self, chance: Random) -> bool:
        """Draw an action before computing its steps, so that the others have no effects."""
        key, transitions, checks = self._graph.walk[-1], self._space.transitions, self._checks
        failures, is_enabled = checks.failures, False
        for part in chance.sample(transitions.subactions, len(transitions.subactions)):
            steps = transitions.steps_in_turn(key, self._graph.level(key), [part], checks.failed)
            tested = [(key ^ change, self._step(key, key ^ change)) for _, change in steps]
            if following := [after for after, is_allowed in tested if is_allowed]:
                self._take(part[0], key, chance.choice(following))
                return True
            is_enabled |= bool(tested)
        if not is_enabled:
            self._checks.deadlock(key, failures)
        return False

    def _take(self, action: int, key: int, after: int) -> None:
        graph = self._graph
        self.walked += 1
        graph.taken[action] += 1
        if after not in graph.parents:
            graph.found[action] += 1
            graph.parents[after] = key
        graph.walk.append(after)
        if self._checks.liveness:
            graph.edges.add_step(key, after)

    def start_simulation(self, limit: int) -> None:
        """Visit up to ``limit`` initial states."""
        graph = self._graph
        while not graph.is_started and len(graph.parents) < limit and self._checks.wanted:
            self._start(min(limit, len(graph.parents) + STATES_PER_BATCH))
            self._workers.pulse()
        for root in graph.roots if self._checks.liveness else ():
            graph.edges.add_step(root, root)


def _primed(holds: StepTest) -> StepTest:
    return lambda _, after: holds(after, after)
