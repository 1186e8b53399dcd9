"""The checks of an exploration: what each asks of states and steps, and the findings of those that fail."""

from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from itertools import starmap
from typing import Final

from msgspec import Struct

from tlaverify.kernel.sequent import Place
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, builtin, is_builtin, negation
from tlaverify.models.modelcheck.formulas import CachedTerm
from tlaverify.models.modelcheck.graph import ExploredGraph
from tlaverify.models.modelcheck.liveness import TRACE_ITERATIONS
from tlaverify.models.modelcheck.logs import rejected_line
from tlaverify.models.modelcheck.model import FiniteModel, check_of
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
from tlaverify.models.modelcheck.shown import write_alias
from tlaverify.models.modelcheck.split import SplitProperty, split_property, state_predicates
from tlaverify.models.modelcheck.step_tests import BatchTest, StepTest, StepTests
from tlaverify.models.modelcheck.temporal import Ltl, StepAtom, both, fairness_of, negated
from tlaverify.models.modelcheck.transitions import StateSpace
from tlaverify.models.modelcheck.violations import violation_of
from tlaverify.models.states.overrides.run import Moment
from tlaverify.models.states.problems import Fault, NotExplored
from tlaverify.models.systems.unfold import all_conjuncts

type Incident = tuple[list[int], int | None, int | None]
"""Where a check has failed: the walk, if any, and the keys of a step.

An initial state has no first key.  A deadlock, or an error in an action, has no second one.
"""
type Constraints = list[tuple[str, StepTest]]
"""The name and the test of each."""


class PartialCheck(Struct, frozen=True):
    """A part of a check that single states or steps decide.  For ``tentative`` see ``SplitProperty``.

    holds_in_all  tests many keys at once; for an action, pairs of keys.
    """

    check: Check
    atom: StepAtom
    holds: StepTest
    holds_in_all: BatchTest
    tentative: bool

    @property
    def label(self) -> str:
        """The tests with one label are always closed together."""
        return f"{self.check.kind.name} {self.check.name} {self.tentative}"


class Checks:
    """Keeps the open checks, and settles one when a path of the graph violates it.

    coverage  gives the extent of the exploration at this moment.

    For ``undecided`` and ``violated`` see ``ModelChecker``.
    """

    def __init__(
        self,
        model: FiniteModel,
        space: StateSpace,
        graph: ExploredGraph,
        coverage: Callable[[], Coverage] = Coverage,
        undecided: Sequence[str] = (),
        violated: Callable[[Check, Finding], None] = lambda *_: None,
    ) -> None:
        self.model, self.space, self.graph = model, space, graph
        self._coverage, self._undecided, self._violated = coverage, undecided, violated
        self._reported = False
        self.tests: Final = StepTests(space)
        self.open: dict[Check, None] = {}
        """The checks that still need states."""
        self.findings: dict[Check, Finding] = {}
        self.initial_tests: list[PartialCheck] = []
        self.state_tests: list[PartialCheck] = []
        self.step_tests: list[PartialCheck] = []
        self.constraints: Constraints = []
        self.action_constraints: Constraints = []
        self.liveness: dict[Check, Ltl] = {}
        """For each property, the formula of the behaviours that violate its liveness part."""
        self.predicates: dict[Check, list[StepAtom]] = {}
        """For each property, the state predicates in its liveness part."""
        self.false_if_fair: set[Check] = set()
        """The properties that some trace violates if it has a fair continuation."""
        self.failures = 0
        self.incomplete = ""
        """Why successors are missing although the exploration goes on."""
        self.incidents: list[Incident] = []
        self.lassos: dict[str, tuple[list[int], int]] = {}
        """For the name of each violated property, the keys of its lasso and the start of the loop."""

    def add_all(self, checks: Sequence[Check]) -> None:
        """Add the checks.  Those of the configuration that write a register are evaluated in any case."""
        for name, formula in self.model.writers.items():
            selected = [check for check in checks if check.name == name]
            for check in selected:
                self.add(check)
            if formula is not None and not selected:
                unselected = check_of(self.model.instance.system.module, name, formula)
                try:
                    self._add(unselected)  # it is not open, so it has no finding
                except NotExplored as error:
                    self.incomplete = f"{name} writes a register, but {error.reason}"
                self.liveness.pop(unselected, None)
        for check in checks:
            if check.name not in self.model.writers:
                self.add(check)

    def add(self, check: Check) -> None:
        self.open[check] = None
        try:
            self._add(check)
        except NotExplored as error:
            self.give_up(check, error)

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
            self._add_safety(check, parts, tentative=False)
            if parts.tentative:
                self._add_safety(check, parts.tentative, tentative=True)
            if parts.rest:
                self.liveness[check] = both([negated(both(parts.rest)), fairness_of(instance)])
                self.predicates[check] = [*dict.fromkeys(state_predicates(instance, parts.rest))]
                for predicate in self.predicates[check]:  # report at once what cannot be compiled
                    self.tests(predicate)

    def _add_safety(self, check: Check, parts: SplitProperty, tentative: bool) -> None:
        self.initial_tests += (self._new_test(check, atom, tentative) for atom in parts.initial)
        for atom in parts.always:
            self._add_always(check, atom, tentative)

    def _add_always(self, check: Check, atom: StepAtom, tentative: bool = False) -> None:
        instance = self.model.instance
        if self.tests.is_action(atom):
            self.step_tests.append(self._new_test(check, atom, tentative))
            return
        # Most conjuncts of an invariant read few variables, so their results are found in the cache.
        for term in all_conjuncts(atom.term, instance.own_definitions) if atom.positive else (atom.term,):
            self.state_tests.append(self._new_test(check, replace(atom, term=term), tentative))

    def _new_test(self, check: Check, atom: StepAtom, tentative: bool) -> PartialCheck:
        is_action = self.tests.is_action(atom)
        if not atom.positive:
            holds = self.tests(atom)
            if is_action:
                return PartialCheck(check, atom, holds, lambda steps: all(starmap(holds, steps)), tentative)
            return PartialCheck(check, atom, holds, lambda keys: all(map(holds, keys, keys)), tentative)
        if (narrow := self._test_action_first(atom)) is not None:
            return PartialCheck(check, atom, *narrow, tentative)
        formula = CachedTerm(self.space, atom.term, atom.bindings, invariant=True)
        batch: BatchTest = formula.holds_on_all if is_action else formula.holds_in_all
        return PartialCheck(check, atom, formula.value, batch, tentative)

    def _test_action_first(self, atom: StepAtom) -> tuple[StepTest, BatchTest] | None:
        """Test ``[A]_vars`` by A alone, if that reads fewer variables.  Its cache then hits more often."""
        space, term = self.space, atom.term
        reads = space.instance.reads
        if not is_builtin(term, "[]_") or not reads(term.args[0]).after < reads(term).after:
            return None
        action, whole = (
            CachedTerm(space, part, atom.bindings, invariant=True) for part in (term.args[0], term)
        )
        changed = space.projection(reads(term).after)

        def holds(key: int, after: int) -> bool:
            return not (key ^ after) & changed.mask or action.value(key, after) or whole.value(key, after)

        def holds_on_all(steps: Sequence[tuple[int, int]]) -> bool:
            return action.holds_on_all(steps, changed) or all(starmap(holds, steps))

        return holds, holds_on_all

    @property
    def wanted(self) -> bool:
        """Whether more states can change the outcome.  Without a violation, any of them may have a fault."""
        return bool(self.open) or not self._reported

    def unwalkable(self) -> set[Check]:
        """The open checks that no walk can violate."""
        tested = {test.check for test in (*self.state_tests, *self.step_tests)}
        return {c for c in self.open if c.formula is not None and c not in tested}

    def test(self, tests: Iterable[PartialCheck], parent: int | None, key: int, after: int) -> None:
        """Evaluate tests on a step; the behaviour goes through ``parent`` and ends with ``after``."""
        for test in tests:
            try:
                if test.holds(key, after) or test.check not in self.open:
                    continue
            except NotExplored as error:
                if test.check in self.open:
                    self._note_incident(parent, after)
                    self.give_up(test.check, error)
                    self.fault([*self.graph.path(parent), after], error, test.check.formula)
                continue
            self._note_incident(parent, after)
            keys = [*self.graph.path(parent), after]
            if test.check.kind is CheckKind.POSSIBLE:
                witness = self.violation(keys, negation(test.atom.term)).trace
                self._close(test.check, Finding(Status.WITNESSED, self._coverage(), witness=witness))
            elif test.tentative:
                self.false_if_fair.add(test.check)
                self._drop_tests(lambda t: t.tentative and t.check in self.false_if_fair)
            else:
                assert test.check.formula is not None
                self.violate(test.check, self.violation(keys, test.check.formula, test.atom))

    def _note_incident(self, key: int | None, after: int | None) -> None:
        self.incidents.append(([*self.graph.walk], key, after))

    def replay(self, incidents: Iterable[Incident]) -> None:
        """Find again what another search has found in the same graph.  Raises NotExplored."""
        for walk, key, after in incidents:
            self.graph.walk, failures = walk, self.failures
            if after is None:
                assert key is not None
                if not self.space.successors(key, self.failed):
                    self.deadlock(key, failures)
            elif key is None:
                self.test([*self.initial_tests, *self.state_tests], None, after, after)
            else:
                self.test(self.step_tests, key, key, after)
                self.test(self.state_tests, key, after, after)
        self.graph.walk = []

    def summary(self) -> str:
        """Tells whether two searches have come to the same conclusions."""
        settled = sorted((check.name, finding.status.name) for check, finding in self.findings.items())
        return repr((settled, sorted(check.name for check in self.false_if_fair), self.incomplete))

    def _close(self, check: Check, finding: Finding) -> None:
        self.findings.setdefault(check, finding)
        self.open.pop(check, None)
        self.liveness.pop(check, None)
        self._drop_tests(lambda t: t.check == check)

    def _drop_tests(self, is_done: Callable[[PartialCheck], bool]) -> None:
        self.initial_tests = [t for t in self.initial_tests if not is_done(t)]
        self.state_tests = [t for t in self.state_tests if not is_done(t)]
        self.step_tests = [t for t in self.step_tests if not is_done(t)]

    def give_up(self, check: Check, error: NotExplored) -> None:
        self._close(check, not_checked(self._coverage(), error))

    def violation(
        self, keys: Sequence[int], goal: Term, false: StepAtom | None = None, loop: int | None = None
    ) -> Violation:
        instance = self.model.instance
        with instance.run.without_effects(), instance.allowing(TRACE_ITERATIONS):
            violation = violation_of(
                self.model, self.space, keys, goal, self._undecided, false=false, loop=loop
            )
        if false is None and (rejected := self.rejected_line(keys[-1])):
            violation = replace(violation, place=rejected[0], cause=rejected[1])
        return replace(violation, shortest=False) if self.graph.walk else violation

    def rejected_line(self, key: int) -> tuple[Place, str] | None:
        """If the model has read a log and cannot leave this state: the line at which it stops, and why."""
        instance = self.model.instance
        if not instance.run.files.lines or self.graph.walk or not self.graph.knows(key):
            return None
        with instance.run.without_effects(), instance.run.at(Moment(self.graph.level(key))):
            with suppress(NotExplored):
                if all(after == key for after in self.space.successors(key)):
                    return rejected_line(instance, self.space.state(key))
            return None

    def violate(self, check: Check, violation: Violation) -> None:
        if not self._reported:  # TLC prints only one trace
            write_alias(self.model, violation.trace)
        status = Status.VIOLATED if violation.certain else Status.NOT_CHECKED
        reason = "" if violation.certain else f"violated if {' and '.join(violation.trace.given)}"
        self._report(
            check, Finding(status, self._coverage(), violation, reason, failed=not violation.certain)
        )

    def report_lasso(self, check: Check, keys: list[int], loop: int) -> None:
        assert check.formula is not None
        self.lassos[check.name] = keys, loop
        self.violate(check, self.violation(keys, check.formula, loop=loop))

    def _report(self, check: Check, finding: Finding) -> None:
        self._reported = True
        self._close(check, finding)
        self._violated(check, finding)

    def deadlock(self, key: int, earlier_failures: int) -> None:
        """Report a state without steps.  If one of its actions has failed, that error explains it."""
        if DEADLOCK in self.open and self.failures == earlier_failures:
            self._note_incident(key, None)
            violation = self.violation(
                self.graph.path(key), builtin("ENABLED", self.model.instance.system.next)
            )
            self.violate(DEADLOCK, replace(violation, trace=replace(violation.trace, fault="a deadlock")))

    def failed(self, key: int, error: NotExplored) -> None:
        """An action cannot be evaluated in a state.  After a fault, the other actions are still explored."""
        if error.fault is None:
            raise error
        if not self.failures or _check_of(error) not in self.findings:
            self._note_incident(key, None)
        self.failures += 1
        self.incomplete = self.incomplete or f"steps are missing where {error.fault.value}"
        if _check_of(error) not in self.findings:
            self.fault(self.graph.path(key), error, None)

    def fault(self, keys: Sequence[int], error: NotExplored, formula: Term | None) -> None:
        """Report an error of the specification in the last state: in ``formula``, or else in an action."""
        check = _check_of(error)
        if error.fault is not None and check not in self.findings:
            violation = self.violation(keys, formula or builtin("TRUE"))
            trace = replace(violation.trace, fault=error.fault.value)
            self.violate(check, replace(violation, trace=trace, cause=error.reason, place=error.place))

    def failed_initially(self, error: NotExplored) -> None:
        """The initial states cannot be computed.  A fault there has no trace."""
        if error.fault is not None and (check := _check_of(error)) not in self.findings:
            self._report(check, Finding(Status.VIOLATED, self._coverage(), None, error.reason, error.place))


def _check_of(error: NotExplored) -> Check:
    return ASSERTIONS if error.fault is Fault.ASSERTION else EVALUATION


def not_checked(coverage: Coverage, error: NotExplored) -> Finding:
    return Finding(
        Status.NOT_CHECKED, coverage, reason=error.reason, place=error.place, hints=error.hints, failed=True
    )
