"""Explore a model within limits, and say what is known of each check.

Unlike in TLC, the exploration goes on after a violation, until every check is settled.
"""

import sqlite3
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from itertools import islice, product
from math import inf
from random import Random
from typing import Final

from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.structs import replace
from tlaverify.models.modelcheck.checkpoints import CheckpointFile, Checkpoints, UnusableCheckpoint
from tlaverify.models.modelcheck.checks import Checks, not_checked
from tlaverify.models.modelcheck.cluster import RemoteModel
from tlaverify.models.modelcheck.disk import DiskValues
from tlaverify.models.modelcheck.graph import ExploredGraph, LabelledGraph, label_graph
from tlaverify.models.modelcheck.liveness import LassoSearch
from tlaverify.models.modelcheck.model import FiniteModel
from tlaverify.models.modelcheck.postconditions import postcondition_holds
from tlaverify.models.modelcheck.recompute import recompute_sample, unconfirmed
from tlaverify.models.modelcheck.resources import (
    NO_MEMORY,
    ONE_PROCESS,
    DiskLimit,
    MemoryLimit,
    MemoryWatch,
    Resources,
    Simulation,
)
from tlaverify.models.modelcheck.results import (
    Check,
    CheckKind,
    Coverage,
    ExplorationProgress,
    Finding,
    Status,
)
from tlaverify.models.modelcheck.transitions import StateSpace
from tlaverify.models.modelcheck.traversal import ITERATIONS_PER_STATE, STATES_PER_BATCH, Traversal
from tlaverify.models.modelcheck.workers import WaveWorkers
from tlaverify.models.states.explore import State
from tlaverify.models.states.problems import SAMPLED, NotExplored, OutOfSteps

_SPARING_ITERATIONS: Final = 200
"""Replaces ``ITERATIONS_PER_STATE`` if the exploration only confirms proofs."""
_SPARING_ELEMENTS: Final = 20
"""For each state of its limit, such an exploration may store values with this many elements."""
_SPARING_STATES: Final = 50_000
"""A lower limit does not reduce that room."""
_LIVENESS_GROWTH: Final = 8
"""Liveness is checked again when the graph has grown by this factor."""
_ELEMENTS_PER_TRANSITION: Final = 3
"""So many elements of a new value count as one transition.  This is an estimate, not a measurement."""
_MIN_SPILL: Final = 50_000
"""With fewer states, something else fills the memory."""
_RESULTS_PER_WAITING_STATE: Final = 10
"""Each action needs about one.  Without this room, OxiaReplication takes a third longer."""
_RESULTS_PER_MIB: Final = 500
"""So many results take about a twentieth of a MiB, which is their share of the memory limit."""
_MAX_FOR_LEVEL: Final = 1_000_000
_FORMULAS_PER_FOREST: Final = 16
"""Few models have more invariants and constraints, so their caches stay smaller than the trees."""
_WALK_STARTS: Final = 1_000_000
_WALK_LENGTH: Final = 200


class ModelChecker:
    """One exploration of a model.  ``explore`` and ``walk`` can be called repeatedly, and after Ctrl-C.

    checks     what to check, besides failing assertions and expressions without a value.
    undecided  conditions on the constants that could not be evaluated; violations depend on them.
    violated   called as soon as a check is violated.
    progress   called now and then.  It may raise KeyboardInterrupt.
    """

    def __init__(
        self,
        model: FiniteModel,
        checks: Sequence[Check],
        undecided: Sequence[str] = (),
        violated: Callable[[Check, Finding], None] = lambda *_: None,
        progress: Callable[[ExplorationProgress], None] = lambda _: None,
        *,
        resources: Resources = ONE_PROCESS,
        remote: RemoteModel | None = None,
    ) -> None:
        self.model: Final = model
        self.error: NotExplored | None = None
        """The error that has ended the exploration."""
        self._shortage: MemoryLimit | None = None
        """The lack of memory or of disk space that has ended the exploration."""
        self._graph: Final = ExploredGraph()
        self._space: Final = StateSpace(model.instance, self._graph.moment, resources.cells_from)
        self._memory: Final = MemoryWatch(resources.memory)
        self._most_for_level = min(_RESULTS_PER_MIB * resources.memory or _MAX_FOR_LEVEL, _MAX_FOR_LEVEL)
        self._workers: Final = WaveWorkers(self._space, self._memory, lambda: progress(self._reached))
        self._reached = ExplorationProgress(0, 0, 0)
        self._charged_elements = 0
        self._is_simulated = False
        self._checkpoints: Checkpoints | None = None
        self._capacity = 0
        """The number of states that stay in memory; 0 until the first ones have gone to the disk."""
        self._checks: Final = Checks(
            model, self._space, self._graph, lambda: self.coverage, undecided, violated=violated
        )
        self._traversal: Final = Traversal(self._checks, self._workers, resources, remote)
        self._liveness_checked = STATES_PER_BATCH // _LIVENESS_GROWTH
        self._live_coverage: dict[Check, Coverage] = {}
        """For each property, the states in which the last search has found no lasso."""
        self._evaluated: dict[Check, int] = {}
        """For each property, the number of expanded states in which its predicates have values."""
        self._possible: Final = [check for check in checks if check.kind is CheckKind.POSSIBLE]
        self._replaced: Final = model.replaced_in(c.formula for c in checks if c.formula is not None)
        self._checks.add_all(checks)
        with self._limited(0):
            self._traversal.prepare()
        self.ignored: Final = self._traversal.ignored
        """The reductions of the model that are not used."""
        self.reads_run: Final = self._traversal.reads_run

    @property
    def out_of_memory(self) -> str:
        """Which limit on the memory has ended the exploration; empty if none has."""
        return str(self._shortage or "")

    @property
    def coverage(self) -> Coverage:
        """The states that were explored so far."""
        stopped = self._checks.incomplete if self.error is None else self.error.reason
        stopped = stopped or self._explain_missing_states()
        return Coverage(
            model=self.model.name,
            states=len(self._graph.parents),
            complete=self._traversal.exhausted and not stopped,
            replaced=self._replaced,
            constraints=tuple(self._graph.rejected),
            reductions=self._traversal.reductions,
            walked=0 if self._traversal.exhausted else self._traversal.walked,
            stopped=stopped,
            out_of_memory=bool(self._shortage),
            out_of_disk=isinstance(self._shortage, DiskLimit),
            actions=self._graph.by_action(self.model.instance.system.actions),
        )

    def _explain_missing_states(self) -> str:
        """Why some states may be missing although there was no error; empty if there is no such reason."""
        if self._shortage and not self._traversal.exhausted:
            return self.out_of_memory
        if self.model.instance.reach.cut:
            return "only some elements of an infinite set were tried"
        return "only some random choices were tried" if SAMPLED in self.model.instance.departures else ""

    @property
    def needs_states(self) -> bool:
        """Whether more states are wanted, and the exploration can go on."""
        return self._checks.wanted and not (self.error or self._shortage or self._traversal.exhausted)

    def some_states(self, count: int) -> list[State]:
        """At most ``count`` of the explored states, evenly spread over the order of their discovery."""
        return [*map(self._space.state, self._graph.sample(count))]

    def recompute_sample(self) -> None:
        """Let the evaluator recompute some of what was explored.  Raises Disagreement."""
        if self.error is None and not self._checks.failures and not self._shortage:
            with self._limited(0), self.model.instance.run.without_effects(), suppress(NotExplored):
                recompute_sample(self._checks)

    def is_open(self, check: Check) -> bool:
        """Whether the check is one of the exploration's, and is not settled."""
        return check in self._checks.open

    def finding(self, check: Check) -> Finding:
        """What is known of a check so far."""
        if check in self._checks.findings:
            return self._checks.findings[check]
        finding = self._open_finding(check)
        return replace(finding, failed=True) if self.error is not None or self._checks.failures else finding

    def _open_finding(self, check: Check) -> Finding:
        coverage = self.coverage
        if check in self._checks.liveness or check in self._live_coverage:
            coverage = self._live_coverage.get(check, replace(coverage, states=0, complete=False))
            if self._shortage and not coverage.complete:
                why, is_disk = self.out_of_memory, isinstance(self._shortage, DiskLimit)
                coverage = replace(coverage, stopped=why, out_of_memory=True, out_of_disk=is_disk)
        if self.error is not None and not coverage.states:
            return not_checked(coverage, self.error)
        if not coverage.states:
            lacking = "the search for a lasso did not end" if self._graph.parents else "no state was explored"
            return Finding(Status.NOT_CHECKED, coverage, reason=coverage.stopped or lacking)
        if check.kind in (CheckKind.POSSIBLE, CheckKind.POSTCONDITION):
            return self._at_the_end(check, coverage)
        if check in self._checks.false_if_fair and (coverage.constraints or not coverage.complete):
            # The search for lassos has found no fair continuation, but it has not seen all states.
            reason = "a trace violates it, unless fairness rules that out; omit fairness to see the trace"
            return Finding(Status.NOT_CHECKED, coverage, reason=reason)
        if self._is_simulated:
            return Finding(Status.SAMPLED, coverage)
        if check in self._checks.liveness and coverage.constraints and coverage.complete:
            return Finding(Status.WITHIN_CONSTRAINT, coverage)
        if coverage.complete:
            return Finding(Status.TRUE_IN_ALL, coverage)
        if self.error is None:
            return Finding(Status.TRUE_SO_FAR, coverage)
        return Finding(Status.TRUE_SO_FAR, coverage, place=self.error.place, hints=self.error.hints)

    def _at_the_end(self, check: Check, coverage: Coverage) -> Finding:
        """The finding of a check that only a complete exploration can violate."""
        assert check.formula is not None
        ends_simulation = self._is_simulated and check.kind is CheckKind.POSTCONDITION
        if not coverage.complete and not ends_simulation:
            if self.error is not None:
                return not_checked(coverage, self.error)
            lacking = "no witness" if check.kind is CheckKind.POSSIBLE else "the exploration does not end"
            return Finding(Status.NOT_CHECKED, coverage, reason=f"{lacking} in {coverage.states} states")
        if check.kind is CheckKind.POSSIBLE:
            within = f" within {', '.join(coverage.constraints)}" if coverage.constraints else ""
            reason = f"no witness in all {coverage.states} states{within}"
            return Finding(Status.VIOLATED, coverage, reason=reason)
        self.model.instance.run.statistics = self._graph.statistics
        plain = not (self._graph.fingerprint or self._checks.action_constraints)
        try:
            holds = postcondition_holds(
                self._space, check.formula, self._possible, self._graph.parents if plain else None
            )
        except NotExplored as error:
            return not_checked(coverage, error)
        deepest = self._graph.newest
        if holds:
            finding = Finding(Status.SAMPLED if self._is_simulated else Status.TRUE_IN_ALL, coverage)
        elif deepest is not None and self._checks.rejected_line(deepest):
            violation = self._checks.violation(self._graph.path(deepest), check.formula)
            finding = Finding(Status.VIOLATED, coverage, violation)
        else:
            finding = Finding(Status.VIOLATED, coverage, reason=f"{check.name} is false")
        self._checks.findings[check] = finding
        return finding

    def stop_liveness(self, checks: Iterable[Check]) -> None:
        """Search no larger graph for lassos of these checks.  Their other parts are still evaluated."""
        for check in checks:
            if check in self._live_coverage and check in self._checks.liveness:
                self._live_coverage[check] = replace(self._live_coverage[check], complete=False)
                del self._checks.liveness[check]
                self._checkpoints = None  # the graph may lack edges from now on

    @contextmanager
    def _limited(self, states: int, iterations: int = ITERATIONS_PER_STATE) -> Iterator[None]:
        """Bound the work of generated code, and record an error that ends the exploration."""
        instance = self.model.instance
        instance.run.statistics = self._graph.statistics
        self._traversal.allow(iterations * states)
        try:
            yield
        except OutOfSteps:
            pass  # a later call goes on with a new allowance
        except NotExplored as error:
            self.error = error
        except RecursionError:
            self.error = NotExplored("its values are nested too deeply", instance.system.place)
        except (MemoryLimit, MemoryError) as error:  # a copy, because the traceback holds on to memory
            kind = DiskLimit if isinstance(error, DiskLimit) else MemoryLimit
            self._shortage = kind(str(error) or NO_MEMORY)
        except sqlite3.Error as error:
            self._shortage = DiskLimit(f"states cannot be stored in the temporary folder (TMPDIR): {error}")
        finally:
            self._graph.walk = []
            self._traversal.pause()
            instance.allow(None)

    def resume(self, file: CheckpointFile) -> None:
        """Go on from the checkpoint in the file, if any, and keep checkpoints there.  Call this first.

        A search that the states alone do not determine has no checkpoints.  Raises UnusableCheckpoint.
        """
        instance = self.model.instance
        if self.error or self.reads_run or instance.has_random_steps:
            return

        def between() -> None:
            self._make_room()
            self._take_stock()

        checkpoints = Checkpoints(file, self._checks)
        with self._limited(0):
            checkpoints.restore(between)
            self._checkpoints = checkpoints
        if self._checkpoints is None and not self._shortage:
            raise UnusableCheckpoint("its findings cannot be reproduced")

    def _make_room(self) -> None:
        """Write a checkpoint if it is due, and move the states to the disk if the memory is tight."""
        count, run = len(self._graph.in_memory()[0]), self.model.instance.run
        self._memory.planned = self._graph.next_growth()
        if not self._capacity and self._memory.is_tight and count >= _MIN_SPILL and not self._checks.liveness:
            self._capacity = count // 2  # the rest is for new values
        is_full = 0 < self._capacity <= count
        has_effects = run.registers or run.files.written  # Init, which is not repeated, may have caused them
        checkpoints = self._checkpoints
        if checkpoints and not has_effects and (is_full or checkpoints.is_due) and not checkpoints.save():
            self._checkpoints = None
        if is_full:
            # An interruption may lose some states, so the exploration counts as ended until all have moved.
            self._shortage = MemoryLimit("moving states to the disk was interrupted")
            self._graph.spill()
            self._traversal.end_waves()  # the workers' log holds on to values
            DiskValues.flush(self._space.layout)
            self._shortage = None

    def explore(
        self, limit: int, sparingly: bool = False, *, parallel: bool = False, interim: bool = False
    ) -> None:
        """Go on until ``limit`` states are known, the model ends, or every check is violated.

        sparingly  whether to stop earlier if the states are unusually large or slow to compute.
        parallel   whether to use all jobs, unless ``sparingly``.  The caches then depend on their number, and
                   with them all later charges to the meter.
        interim    whether a call with a higher limit follows, for which the search for lassos may wait.
        """
        room = _SPARING_ELEMENTS * max(limit, _SPARING_STATES) if sparingly else inf
        parallel, known = parallel and not sparingly, self._graph.parents
        progress = (0, 0)
        with self._limited(limit, _SPARING_ITERATIONS if sparingly else ITERATIONS_PER_STATE):
            while self.needs_states and len(known) < limit and self._space.layout.stored < room:
                # A limit on the total would depend on the number of jobs.  But Init may only repeat states.
                if parallel and self._traversal.is_wide and progress != (len(known), len(self._graph.queue)):
                    progress = len(known), len(self._graph.queue)
                    self._traversal.allow(ITERATIONS_PER_STATE * limit)
                self._traversal.advance(limit, parallel)
                if self._traversal.is_between_states and self.needs_states:
                    self._make_room()
                    known = self._graph.parents  # a new object, if the states have moved to the disk
                self._take_stock()
                if len(known) >= _LIVENESS_GROWTH * self._liveness_checked:
                    self._check_liveness(limit, parallel)
        if not interim or not self.needs_states:
            with self._limited(limit):
                self._check_liveness(limit, parallel)

    def _take_stock(self) -> None:
        """Charge for the new values, report the progress, and measure the memory."""
        graph, stored = self._graph, self._space.layout.stored
        new_elements, self._charged_elements = stored - self._charged_elements, stored
        charge(Operation.TRANSITION, new_elements // _ELEMENTS_PER_TRANSITION)
        states, queued = len(graph.parents), len(graph.queue)
        self._reached = ExplorationProgress(states, graph.depth(), queued, self._memory.used)
        self._size_caches()
        self._memory.planned = graph.next_growth() if graph.queue and not self._capacity else 0
        self._workers.pulse()

    def _size_caches(self) -> None:
        """The caches stay small beside the graph, which is several times larger with edges.

        While memory is plentiful, they also hold the results for a whole level of the search.
        """
        graph, for_level = self._graph, 0
        if not self._capacity and not self._checks.liveness:
            for_level = min(_RESULTS_PER_WAITING_STATE * len(graph.queue), self._most_for_level)
        beside_graph = (self._capacity or len(graph.parents)) // 4 + 4 * len(graph.edges.following)
        self._space.forest.room = beside_graph + for_level
        self._space.formula_room = for_level // _FORMULAS_PER_FOREST

    def _check_liveness(self, limit: int, parallel: bool) -> None:
        coverage, graph = self.coverage, self._graph
        self._liveness_checked = max(self._liveness_checked, coverage.states)
        searched = self._live_coverage
        due = {check: f for check, f in self._checks.liveness.items() if searched.get(check) != coverage}
        if not coverage.states or not due or self._shortage:
            return
        self._traversal.end_waves()
        shared = parallel and self._traversal.is_wide

        def renew_allowance() -> None:
            if shared:  # a limit on the total would depend on the number of jobs
                self._traversal.allow(ITERATIONS_PER_STATE * limit)

        search = LassoSearch(
            graph.roots, graph.edges, self._checks.tests, self._workers.pulse, renew_allowance
        )
        if shared:
            # With liveness there are no fingerprints, so this is a key.
            median = next(islice(graph.parents, len(graph.parents) // 2, None))
            with suppress(OutOfSteps, MemoryLimit):  # ``find`` may need less of the graph
                jobs = self._traversal.jobs(parallel)
                search.rule_out(due.values(), self._workers, jobs, graph.path(median))
        for check, formula in due.items():
            try:
                lasso = search.find(formula)
            except OutOfSteps:
                if not shared:
                    raise
                renew_allowance()
                continue  # the check keeps the coverage of its last finished search
            except NotExplored as error:
                self._require_values(check)  # this finds a trace to the error, if it is in a state
                self._checks.give_up(check, error)
                continue
            renew_allowance()
            if lasso is None:
                self._require_values(check)
                self._live_coverage[check] = coverage
            elif (why := unconfirmed(self._space, lasso, formula)) is not None:
                doubt = NotExplored(f"the evaluator does not confirm the lasso found: {why}")
                self._checks.give_up(check, doubt)
            else:
                self._checks.report_lasso(check, [*lasso.keys], lasso.loop)

    def _require_values(self, check: Check) -> None:
        """Evaluate a property's predicates in all states, as TLC does.  The search for lassos skips some."""
        tests, predicates = self._checks.tests, self._checks.predicates[check]
        keys = self._graph.edges.expanded()[self._evaluated.get(check, 0) :]
        with suppress(NotExplored):
            for start, predicate in product(range(0, len(keys), STATES_PER_BATCH), predicates):
                tests.require_values(predicate, keys[start : start + STATES_PER_BATCH])
                self._workers.pulse()
            self._evaluated[check] = len(self._graph.edges.following)
            return
        for key, holds in product(keys, map(tests, predicates)):  # find the first state with an error
            charge(Operation.TRANSITION)
            try:
                holds(key, key)
            except NotExplored as error:
                self._checks.give_up(check, error)
                self._checks.fault(self._graph.path(key), error, check.formula)
                return

    def walk(self, steps: int) -> None:
        """Take random steps from the states at which the breadth-first search has stopped.

        The walks are the same in each run.  They check everything except liveness.
        """
        if self._traversal.reads_run:  # a walk may reach a state later than the shortest path does
            return
        chance = Random(self._traversal.walked)
        starts = list(islice(self._graph.queue, _WALK_STARTS if self.needs_states else 0))
        end = self._traversal.walked + steps
        with self._limited(steps):
            while (
                self.needs_states
                and starts
                and self._traversal.walked < end
                and self._checks.open.keys() - self._checks.unwalkable()
            ):
                self._graph.walk = [chance.choice(starts)]
                while len(self._graph.walk) <= _WALK_LENGTH and self._traversal.walk_on(chance):
                    pass
                self._workers.pulse()

    def simulate(self, simulation: Simulation, limit: int) -> None:
        """Check random behaviours instead of exploring.  With over ``limit`` initial states, none passes."""
        graph, traversal = self._graph, self._traversal
        steps = simulation.runs * simulation.depth
        with self._limited(limit + steps):
            traversal.start_simulation(limit + 1)
            for _ in traversal.simulate(simulation):
                self._take_stock()
            graph.walk = []
            self._check_liveness(limit, parallel=False)
            self._is_simulated = graph.is_started and not self._checks.failures

    def labelled_graph(self) -> LabelledGraph:
        """The known states, and the steps between them.  Raises NotExplored."""
        if self.reads_run and self.model.instance.run.is_observed:
            raise NotExplored("the steps may depend on registers or statistics, which have changed since")

        def allows(key: int, after: int) -> bool:
            return all(holds(key, after) for _, holds in self._checks.action_constraints)

        with self.model.instance.run.without_effects():
            return label_graph(self._space, self._graph, allows)
