"""Explore a model breadth first, and evaluate all checks on the way.

As in TLC, a state that a constraint rejects is still checked, but is not explored.  Unlike TLC, the
exploration goes on after a violation, until every check is settled.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from itertools import product
from math import inf
from random import Random
from typing import Final

from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.term import Term, builtin
from tlaverify.models.modelcheck.liveness import StepTest, StepTests, find_lasso
from tlaverify.models.modelcheck.model import FiniteModel
from tlaverify.models.modelcheck.postconditions import postcondition_holds
from tlaverify.models.modelcheck.reduction import fingerprints
from tlaverify.models.modelcheck.results import (
    ASSERTIONS,
    DEADLOCK,
    EVALUATION,
    Check,
    CheckKind,
    Coverage,
    Finding,
    Status,
    Violation,
)
from tlaverify.models.modelcheck.space import StateSpace
from tlaverify.models.modelcheck.split import split_property, state_predicates
from tlaverify.models.modelcheck.temporal import Ltl, StepAtom, both, negated, normal_form
from tlaverify.models.modelcheck.violations import unconfirmed, violation_of
from tlaverify.models.states.explore import State
from tlaverify.models.states.problems import SAMPLED, Fault, NotExplored, OutOfSteps
from tlaverify.models.systems.unfold import all_conjuncts

_ITERATIONS_PER_STATE: Final = 2_000
"""The iterations of generated code that an exploration may spend for each state of its limit."""
_SPARING_ITERATIONS: Final = 200
"""The same if the exploration only confirms proofs."""
_SPARING_ELEMENTS: Final = 20
"""For each state of its limit, such an exploration may store values with this many elements."""
_SPARING_STATES: Final = 50_000
"""A lower limit does not reduce that room."""
_STATES_PER_BATCH: Final = 2_000
"""The number of states between two reports of progress."""
_LIVENESS_GROWTH: Final = 8
"""Liveness is checked again when the graph has grown by this factor."""
_MAX_CACHED_FOR_LIVENESS: Final = 500_000
"""The search for cycles evaluates ENABLED in the same states again for each case of each property."""
_WALK_LENGTH: Final = 200


@dataclass(frozen=True, slots=True)
class _Test:
    """A part of a check that single states or steps decide."""

    check: Check
    atom: StepAtom
    holds: StepTest


class ModelChecker:
    """One exploration of a model.  ``explore`` and ``walk`` can be called repeatedly, and after Ctrl-C.

    checks     what to check, besides failing assertions and expressions without a value.
    undecided  conditions on the constants that could not be evaluated; violations depend on them.
    violated   called as soon as a check is violated.
    progress   called with the number of states now and then.
    """

    def __init__(
        self,
        model: FiniteModel,
        checks: Sequence[Check],
        undecided: Sequence[str] = (),
        violated: Callable[[Check, Finding], None] = lambda *_: None,
        progress: Callable[[int], None] = lambda _: None,
    ) -> None:
        self.model: Final = model
        self._undecided, self._violated, self._progress = undecided, violated, progress
        self._space: Final = StateSpace(model.instance, self._level_of)
        self._compile: Final = StepTests(self._space)
        self._compile_live: Final = StepTests(self._space, _MAX_CACHED_FOR_LIVENESS)
        self._open = dict.fromkeys(checks)
        """The checks that still need states."""
        self._findings: dict[Check, Finding] = {}
        self._reported = False
        self._possible: Final = [check for check in checks if check.kind is CheckKind.POSSIBLE]
        self._initial_tests: list[_Test] = []
        self._state_tests: list[_Test] = []
        self._step_tests: list[_Test] = []
        self._liveness: dict[Check, Ltl] = {}
        """For each property, the formula of the behaviours that violate its liveness part."""
        self._predicates: dict[Check, list[StepTest]] = {}
        """For each property, the state predicates in its liveness part."""
        self._live_coverage: dict[Check, Coverage] = {}
        self._parents: dict[int, int | None] = {}
        """For the fingerprint of each state, the key of its predecessor on a shortest path."""
        self._queue: deque[int] = deque()
        self._graph: dict[int, Sequence[int]] = {}
        self._roots: list[int] = []
        self._more_initial: Iterator[int] | None = None
        self._started = False
        """Whether all initial states are known."""
        self._walk: list[int] = []
        """The keys of the current random walk; empty during the breadth-first search."""
        self._walked = 0
        self._rejected: dict[str, None] = {}
        self.error: NotExplored | None = None
        """The error that has ended the exploration."""
        self._failures = 0
        self._incomplete = ""
        """Why successors are missing although the exploration goes on."""
        self._fingerprint: Callable[[int], int] | None = None
        self._reductions: tuple[str, ...] = ()
        self.ignored: tuple[str, ...] = ()
        """SYMMETRY and VIEW, if the model has them and a liveness property forbids their use."""
        self._constraints: list[tuple[str, StepTest]] = []
        self._action_constraints: list[tuple[str, StepTest]] = []
        self._replaced: Final = model.replaced_in(c.formula for c in checks if c.formula is not None)
        for check in checks:
            try:
                self._add(check)
            except NotExplored as error:
                self._give_up(check, error)
        predicates = (*model.constraints.values(), *(test.atom.term for test in self._state_tests))
        self._by_level: Final = any(map(model.instance.reads_level, predicates))
        steps = (
            model.instance.system.next,
            *model.action_constraints.values(),
            *(test.atom.term for test in self._step_tests),
        )
        self._steps_by_level: Final = any(map(model.instance.reads_level, steps))
        with self._limited(0):
            self._prepare()

    def _add(self, check: Check) -> None:
        instance, formula = self.model.instance, check.formula
        if formula is None or check.kind is CheckKind.POSTCONDITION:
            return
        if check.kind is CheckKind.INVARIANT:
            self._add_always(check, StepAtom(formula, ()))
        elif check.kind is CheckKind.POSSIBLE:
            self._add_always(check, StepAtom(formula, (), positive=False))
        else:
            parts = split_property(instance, formula)
            self._initial_tests += (_Test(check, atom, self._compile(atom)) for atom in parts.initial)
            for atom in parts.always:
                self._add_always(check, atom)
            if parts.rest:
                fairness = [normal_form(instance, f) for f in instance.system.fairness]
                self._liveness[check] = both([negated(both(parts.rest)), *fairness])
                self._predicates[check] = [self._compile(a) for a in state_predicates(instance, parts.rest)]

    def _add_always(self, check: Check, atom: StepAtom) -> None:
        instance = self.model.instance
        if instance.reads(atom.term).after:
            self._step_tests.append(_Test(check, atom, self._compile(atom)))
            return
        # Most conjuncts of an invariant read few variables, so their results are found in the cache.
        for term in all_conjuncts(atom.term, instance.own_definitions) if atom.positive else (atom.term,):
            part = replace(atom, term=term)
            self._state_tests.append(_Test(check, part, self._compile(part)))

    def _prepare(self) -> None:
        model, evaluator = self.model, self._space.evaluator
        self._constraints = [(name, evaluator(term)) for name, term in model.constraints.items()]
        self._action_constraints = [(n, evaluator(term)) for n, term in model.action_constraints.items()]
        used = {"SYMMETRY": model.symmetry, "VIEW": model.view}
        names = tuple(name for name, term in used.items() if term is not None)
        if self._liveness:  # a cycle of fingerprints need not be a behaviour
            self.ignored = names
        elif names:
            self._fingerprint, self._reductions = fingerprints(self._space, model.symmetry, model.view), names

    @property
    def coverage(self) -> Coverage:
        """The states that were explored so far."""
        stopped = self._incomplete if self.error is None else self.error.reason
        if not stopped and self.model.instance.reach.cut:
            stopped = "only some elements of an infinite set were tried"
        if not stopped and SAMPLED in self.model.instance.departures:
            stopped = "only some random choices were tried"
        return Coverage(
            model=self.model.name,
            states=len(self._parents),
            complete=self._exhausted and not stopped,
            replaced=self._replaced,
            constraints=tuple(self._rejected),
            reductions=self._reductions,
            walked=0 if self._exhausted else self._walked,
            stopped=stopped,
        )

    @property
    def _exhausted(self) -> bool:
        return self._started and not self._queue

    @property
    def _wanted(self) -> bool:
        """Whether more states can change the outcome.  Without a violation, any of them may have a fault."""
        return bool(self._open) or not self._reported

    @property
    def needs_states(self) -> bool:
        """Whether more states are wanted, and the exploration can go on."""
        return self._wanted and self.error is None and not self._exhausted

    def some_states(self, count: int) -> list[State]:
        """At most ``count`` of the explored states, evenly spread over the order of their discovery."""
        keys = list(
            dict.fromkeys([*(key for key in self._parents.values() if key is not None), *self._queue])
        )
        keys = list(self._parents) if self._fingerprint is None else keys
        return [self._space.state(key) for key in keys[:: len(keys) // count + 1]]

    def is_open(self, check: Check) -> bool:
        """Whether the check is one of the exploration's, and is not settled."""
        return check in self._open

    def finding(self, check: Check) -> Finding:
        """What is known of a check so far."""
        if check in self._findings:
            return self._findings[check]
        finding = self._open_finding(check)
        return replace(finding, failed=True) if self.error is not None or self._failures else finding

    def _open_finding(self, check: Check) -> Finding:
        coverage = self.coverage
        if check in self._liveness or check in self._live_coverage:
            coverage = self._live_coverage.get(check, replace(coverage, states=0, complete=False))
        if self.error is not None and not coverage.states:
            return _not_checked(coverage, self.error)
        if not coverage.states:
            return Finding(Status.NOT_CHECKED, coverage, reason=coverage.stopped or "no state was explored")
        if check.kind in (CheckKind.POSSIBLE, CheckKind.POSTCONDITION):
            return self._at_the_end(check, coverage)
        if check in self._liveness and coverage.constraints and coverage.complete:
            return Finding(Status.WITHIN_CONSTRAINT, coverage)
        if coverage.complete:
            return Finding(Status.TRUE_IN_ALL, coverage)
        place, hints = (None, ()) if self.error is None else (self.error.place, self.error.hints)
        return Finding(Status.TRUE_SO_FAR, coverage, place=place, hints=hints)

    def _at_the_end(self, check: Check, coverage: Coverage) -> Finding:
        """The finding of a check that only a complete exploration can violate."""
        assert check.formula is not None
        if not coverage.complete:
            lacking = "no witness" if check.kind is CheckKind.POSSIBLE else "the model does not end"
            return Finding(Status.NOT_CHECKED, coverage, reason=f"{lacking} in {coverage.states} states")
        if check.kind is CheckKind.POSSIBLE:
            return Finding(Status.VIOLATED, coverage, reason=f"no witness in all {coverage.states} states")
        plain = not (self._fingerprint or self._action_constraints)
        try:
            holds = postcondition_holds(
                self._space, check.formula, self._possible, self._parents if plain else None
            )
        except NotExplored as error:
            return _not_checked(coverage, error)
        self._findings[check] = Finding(Status.TRUE_IN_ALL, coverage)
        if not holds:
            self._findings[check] = Finding(Status.VIOLATED, coverage, reason="it is false")
        return self._findings[check]

    def stop_liveness(self, checks: Iterable[Check]) -> None:
        """Search no larger graph for lassos of these checks.  Their other parts are still evaluated."""
        for check in checks:
            if check in self._live_coverage and check in self._liveness:
                self._live_coverage[check] = replace(self._live_coverage[check], complete=False)
                del self._liveness[check]

    def _close(self, check: Check, finding: Finding) -> None:
        self._findings.setdefault(check, finding)
        self._open.pop(check, None)
        self._liveness.pop(check, None)
        self._initial_tests = [t for t in self._initial_tests if t.check != check]
        self._state_tests = [t for t in self._state_tests if t.check != check]
        self._step_tests = [t for t in self._step_tests if t.check != check]

    def _give_up(self, check: Check, error: NotExplored) -> None:
        self._close(check, _not_checked(self.coverage, error))

    @contextmanager
    def _limited(self, states: int, iterations: int = _ITERATIONS_PER_STATE) -> Iterator[None]:
        """Bound the work of generated code, and record an error that ends the exploration."""
        instance = self.model.instance
        instance.allow(iterations * states + _ITERATIONS_PER_STATE * _STATES_PER_BATCH)
        try:
            yield
        except OutOfSteps:
            self._more_initial = None  # the generator has ended, so the next call begins again
        except NotExplored as error:
            self.error = error
        except RecursionError:
            self.error = NotExplored("its values are nested too deeply", instance.system.place)
        finally:
            instance.allow(None)

    def explore(self, limit: int, sparingly: bool = False) -> None:
        """Go on until ``limit`` states are known, the model ends, or every check is violated.

        sparingly  whether to stop earlier if the states are unusually large or slow to compute.
        """
        room = _SPARING_ELEMENTS * max(limit, _SPARING_STATES) if sparingly else inf
        with self._limited(limit, _SPARING_ITERATIONS if sparingly else _ITERATIONS_PER_STATE):
            checked = max(len(self._parents), _STATES_PER_BATCH // _LIVENESS_GROWTH)
            while self.needs_states and len(self._parents) < limit and self._space.stored < room:
                goal = min(limit, len(self._parents) + _STATES_PER_BATCH)
                self._expand(goal) if self._started else self._start(goal)
                self._progress(len(self._parents))
                if len(self._parents) >= _LIVENESS_GROWTH * checked:
                    checked = len(self._parents)
                    self._check_liveness()
        with self._limited(limit):
            self._check_liveness()

    def _start(self, limit: int) -> None:
        more, self._more_initial = self._more_initial, None  # after an exception, it begins again
        more = more or map(self._space.key, self.model.instance.all_initial())
        try:
            for key in more:
                self._test(self._initial_tests, None, key, key)
                if self._visit(None, key, True):
                    self._roots.append(key)
                if len(self._parents) >= limit or not self._wanted:
                    self._more_initial = more
                    return
        except NotExplored as error:
            if error.fault is not None and (check := _check_of(error)) not in self._findings:
                self._report(check, Finding(Status.VIOLATED, self.coverage, None, error.reason, error.place))
            raise
        self._started = True

    def _expand(self, limit: int) -> None:
        queue, parents, successors = self._queue, self._parents, self._space.successors
        plain = self._fingerprint is None and not self._action_constraints
        while queue and len(parents) < limit and self._wanted:
            key, failures = queue[0], self._failures
            following = successors(key, self._failed)
            charge(Operation.TRANSITION, len(following) + len(self._state_tests) + 1)
            if not following and failures == self._failures:
                self._deadlock(key)
            if plain and not self._step_tests and not self._liveness:
                for after in following:
                    if after not in parents:
                        self._visit(key, after, True)
            else:
                taken = [after for after in dict.fromkeys(following) if self._step(key, after)]
                if self._liveness:
                    self._graph[key] = tuple(after for after in taken if after != key)
            queue.popleft()

    def _step(self, key: int, after: int) -> bool:
        """Check a step and its second state.  Returns whether the step belongs to the model."""
        if self._steps_by_level:
            with self.model.instance.at_level(self._level_of(key)):
                allowed = self._allow_step(key, after)
        else:
            allowed = self._allow_step(key, after)
        if self._walk:
            return self._admit(key, after, allowed)
        if self._fingerprint is None and after in self._parents:
            return allowed
        return self._visit(key, after, allowed)

    def _allow_step(self, key: int, after: int) -> bool:
        """Evaluate the tests of a step.  Returns whether it satisfies the action constraints."""
        if self._step_tests:
            self._test(self._step_tests, key, key, after)
        return not self._action_constraints or self._within(self._action_constraints, key, key, after)

    def _visit(self, parent: int | None, key: int, allowed: bool) -> bool:
        """Check a state, and add it to the queue if it is new.  Returns whether it belongs to the model."""
        fingerprint = key if self._fingerprint is None else self._fingerprint(key)
        if fingerprint in self._parents and parent is not None:
            return allowed
        if not self._admit(parent, key, allowed) or fingerprint in self._parents:
            return False
        self._queue.append(key)
        self._parents[fingerprint] = parent
        return True

    def _admit(self, parent: int | None, key: int, allowed: bool) -> bool:
        """Evaluate the invariants in a state.  Returns whether it is allowed and within the constraints."""
        if self._by_level:
            with self.model.instance.at_level(len(self._path(parent)) + 1):
                self._test(self._state_tests, parent, key, key)
                return allowed and self._within(self._constraints, parent, key, key)
        self._test(self._state_tests, parent, key, key)
        return allowed and self._within(self._constraints, parent, key, key)

    def _within(
        self, constraints: Iterable[tuple[str, StepTest]], parent: int | None, key: int, after: int
    ) -> bool:
        """Evaluate constraints on a step; the behaviour goes through ``parent`` and ends with ``after``."""
        try:
            for name, holds in constraints:
                if not holds(key, after):
                    self._rejected[name] = None
                    return False
        except NotExplored as error:
            self._fault([*self._path(parent), after], error, None)
            raise
        return True

    def _test(self, tests: Iterable[_Test], parent: int | None, key: int, after: int) -> None:
        """Evaluate tests on a step; the behaviour goes through ``parent`` and ends with ``after``."""
        for test in tests:
            try:
                if test.holds(key, after) or test.check not in self._open:
                    continue
            except NotExplored as error:
                if test.check in self._open:
                    self._give_up(test.check, error)
                    self._fault([*self._path(parent), after], error, test.check.formula)
                continue
            if test.check.kind is CheckKind.POSSIBLE:
                self._close(test.check, Finding(Status.WITNESSED, self.coverage))
                continue
            assert test.check.formula is not None
            keys = [*self._path(parent), after]
            self._violate(test.check, self._violation(keys, test.check.formula, test.atom))

    def _path(self, key: int | None) -> list[int]:
        """The keys of a behaviour that ends with ``key``, which is explored or ends the current walk."""
        path = self._walk[:0:-1]
        key = self._walk[0] if self._walk else key
        while key is not None:
            path.append(key)
            key = self._parents[key if self._fingerprint is None else self._fingerprint(key)]
        return path[::-1]

    def _level_of(self, key: int) -> int:
        """``TLCGet("level")`` in an explored state."""
        return len(self._path(key))

    def _violation(
        self, keys: Sequence[int], goal: Term, false: StepAtom | None = None, loop: int | None = None
    ) -> Violation:
        violation = violation_of(self.model, self._space, keys, goal, self._undecided, false=false, loop=loop)
        return replace(violation, shortest=False) if self._walk else violation

    def _violate(self, check: Check, violation: Violation) -> None:
        status = Status.VIOLATED if violation.certain else Status.NOT_CHECKED
        reason = "" if violation.certain else f"violated if {' and '.join(violation.trace.given)}"
        self._report(check, Finding(status, self.coverage, violation, reason, failed=not violation.certain))

    def _report(self, check: Check, finding: Finding) -> None:
        self._reported = True
        self._close(check, finding)
        self._violated(check, finding)

    def _deadlock(self, key: int) -> None:
        if DEADLOCK in self._open:
            violation = self._violation(self._path(key), builtin("ENABLED", self.model.instance.system.next))
            self._violate(DEADLOCK, replace(violation, trace=replace(violation.trace, fault="a deadlock")))

    def _failed(self, key: int, error: NotExplored) -> None:
        """An action cannot be evaluated in a state.  After a fault, the other actions are still explored."""
        if error.fault is None:
            raise error
        self._failures += 1
        what = "an assertion fails" if error.fault is Fault.ASSERTION else "an expression has no value"
        self._incomplete = self._incomplete or f"steps are missing where {what}"
        if _check_of(error) not in self._findings:
            self._fault(self._path(key), error, None)

    def _fault(self, keys: Sequence[int], error: NotExplored, formula: Term | None) -> None:
        """Report an error of the specification in the last state: in ``formula``, or else in an action."""
        check = _check_of(error)
        if error.fault is not None and check not in self._findings:
            violation = self._violation(keys, formula or builtin("TRUE"))
            fault = "an assertion fails" if check is ASSERTIONS else "an expression has no value"
            trace = replace(violation.trace, fault=fault)
            self._violate(check, replace(violation, trace=trace, cause=error.reason, place=error.place))

    def _check_liveness(self) -> None:
        coverage = self.coverage
        for check, formula in list(self._liveness.items()):
            if not coverage.states or self._live_coverage.get(check) == coverage:
                continue
            try:
                lasso = find_lasso(formula, self._roots, self._graph, self._compile_live)
            except NotExplored as error:
                self._require_values(check)  # this finds a trace to the error, if it is in a state
                self._give_up(check, error)
                continue
            if lasso is None:
                self._live_coverage[check] = coverage
                self._require_values(check)
            elif (why := unconfirmed(self._space, lasso, formula)) is not None:
                self._give_up(check, NotExplored(f"the evaluator does not confirm the lasso found: {why}"))
            else:
                assert check.formula is not None
                self._violate(check, self._violation(lasso.keys, check.formula, loop=lasso.loop))

    def _require_values(self, check: Check) -> None:
        """Evaluate a property's predicates in all states, as TLC does.  The search for lassos skips some."""
        for key, holds in product(self._graph, self._predicates[check]):
            try:
                holds(key, key)
            except NotExplored as error:
                self._give_up(check, error)
                self._fault(self._path(key), error, check.formula)
                return

    def walk(self, steps: int) -> None:
        """Take random steps from the states at which the breadth-first search has stopped.

        The walks are the same in each run.  They check everything except liveness.
        """
        if (
            self._by_level or self._steps_by_level
        ):  # a walk may reach a state later than the shortest path does
            return
        chance, starts, end = Random(self._walked), list(self._queue), self._walked + steps
        try:
            with self._limited(steps):
                while (
                    self.needs_states
                    and starts
                    and self._walked < end
                    and self._open.keys() - self._unwalkable()
                ):
                    self._walk = [chance.choice(starts)]
                    while len(self._walk) <= _WALK_LENGTH and self._walk_on(chance):
                        pass
                    self._progress(len(self._parents))
        finally:
            self._walk = []

    def _unwalkable(self) -> set[Check]:
        """The open checks that no walk can violate."""
        tested = {test.check for test in (*self._state_tests, *self._step_tests)}
        return {c for c in self._open if c.formula is not None and c not in tested}

    def _walk_on(self, chance: Random) -> bool:
        key, failures = self._walk[-1], self._failures
        following = self._space.successors(key, self._failed)
        if not following and failures == self._failures:
            self._deadlock(key)
        self._walked += 1
        allowed = [after for after in dict.fromkeys(following) if self._step(key, after) and after != key]
        if allowed:
            self._walk.append(chance.choice(allowed))
        return bool(allowed)


def _check_of(error: NotExplored) -> Check:
    return ASSERTIONS if error.fault is Fault.ASSERTION else EVALUATION


def _not_checked(coverage: Coverage, error: NotExplored) -> Finding:
    return Finding(
        status=Status.NOT_CHECKED,
        coverage=coverage,
        violation=None,
        reason=error.reason,
        place=error.place,
        hints=error.hints,
        failed=True,
    )
