"""``verify check --symbolic``: search a model's first steps with a solver."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import cached_property, partial
from itertools import islice

from tlaverify.encodings.finite.environment import TermDependencies
from tlaverify.induction.assumptions.free_choices import HOISTING_HINT, hoist_free_choices
from tlaverify.induction.finite.constants import assume_initialiser, find_unknowns
from tlaverify.induction.finite.last_check import UNTESTED, LastCheck, list_last_checks, make_trace
from tlaverify.induction.finite.problem import AS_IN_TLC, FixedSystem, list_tlc_operators
from tlaverify.induction.finite.unroll import (
    DeadEnd,
    DepthChecked,
    MissingValue,
    ShortestViolation,
    UnrollEvent,
    UnrollTask,
    unroll,
)
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Level, Term, builtin, is_builtin
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.readings import FREE_CHOICE
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.modelcheck.decision import Proof
from tlaverify.models.modelcheck.exploration import Exploration
from tlaverify.models.modelcheck.model import FiniteModel, TlcModel
from tlaverify.models.modelcheck.results import (
    DEADLOCK,
    EVALUATION,
    MODEL,
    Check,
    CheckKind,
    Coverage,
    Finding,
    Status,
    Violation,
)
from tlaverify.models.modelcheck.violations import with_culprit
from tlaverify.models.modelcheck.warnings import stub_problem
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.tlc.configured import formula_named
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.models.traces.trace import Trace
from tlaverify.solvers.schedule.calls import CallFailure, WorkerCall
from tlaverify.solvers.schedule.cancel import Cancellation
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import run_calls
from tlaverify.solvers.schedule.worker_pool import WorkerPool


class SymbolicExploration(Exploration):
    """Checks invariants and actions in all behaviours of at most ``depth`` steps.  It lets no check pass."""

    def __init__(
        self,
        model: TlcModel,
        system: TransitionSystem,
        checks: Sequence[Check],
        *,
        depth: int,
        options: Options,
        token: Cancellation | None = None,
    ) -> None:
        self._depth, self._options, self._token = depth if system.variables else 0, options, token
        self._task: UnrollTask | None = None
        """It has no checks yet."""
        self._coverage = Coverage(model.name)
        self._generated: tuple[str, ...] = ()
        self._violated: dict[Check, Finding] = {}
        self._reached: dict[Check, DepthChecked] = {}
        self._stopped: dict[Check, str] = {}
        super().__init__(model, system, checks)

    def _check_operators(self, finite: FiniteModel) -> None:
        instance = finite.instance
        every = {**instance.system.definitions, **instance.replaced}
        definitions = {symbol: own for symbol, own in every.items() if symbol not in instance.constants}
        system = instance.system
        if not system.variables:
            system = replace(system, init=_read_constant_init(self.model))
            system = replace(system, specification=system.formula)
        self._system, self._generated = hoist_free_choices(system, self.model.program, definitions)
        terms = self._evaluated_terms(replace(finite, symmetry=None, view=None))
        if why := stub_problem(terms, definitions, instance.replaced):
            self._add_problem(MODEL, why, (HOISTING_HINT, FREE_CHOICE))
        for name in list_tlc_operators(terms, instance, definitions, is_exact=False):
            self._add_problem(
                MODEL, f"--symbolic cannot evaluate {name} as TLC does", ("leave out this flag",)
            )
        if any(TermDependencies(definitions).of(term).chooses for term in terms):
            self._warn(f"with --symbolic, {AS_IN_TLC}", "TLA+ and Apalache allow other choices, too", "note")

    def _start(self, finite: FiniteModel) -> None:
        if problem := next((found for found in self._problems.values() if not found.passed), None):
            self._give_up(problem.reason)
            return
        system = self._system
        self._coverage = replace(
            self._coverage,
            replaced=finite.replaced_in(filter(None, (check.formula for check in self._checks))),
            constraints=(*finite.constraints, *finite.action_constraints),
        )
        fixed = self._fix_system(finite.instance)
        self._task = UnrollTask(
            fixed,
            fixed.rename(system.init),
            fixed.rename(system.next),
            invariants={},
            depth=self._depth,
            finds_end=self._watches_for_end,
            constraints=tuple(map(fixed.rename, finite.constraints.values())),
            action_constraints=tuple(map(fixed.rename, finite.action_constraints.values())),
        )

    def _fix_system(self, instance: Instance) -> FixedSystem:
        """If ``--cinit`` allows several choices of constants, the solver chooses them."""
        assert self._finite is not None
        terms = [self._system.init, self._system.next, *self._evaluated_terms(self._finite)]
        if not self.model.record.is_example:
            return FixedSystem.of(instance, terms, self._options)
        system, chosen = assume_initialiser(self._system, self.model), dict(self.model.record.initialised)
        fixed = FixedSystem.of(instance, [*terms, *system.assumed], self._options)
        given = [constant for constant in system.constants if constant.name not in chosen]
        unknowns = find_unknowns(system, given)
        constants = {symbol: value for symbol, value in fixed.constants.items() if symbol not in unknowns}
        return replace(fixed, constants=constants, unknowns=unknowns, assumed=tuple(system.assumed))

    @cached_property
    def _formulas(self) -> dict[Check, Term]:
        """For each invariant its predicate, and for each property about single steps its action."""
        assert self._finite is not None
        found, definitions = dict[Check, Term](), self._finite.instance.definitions
        for check in self._checks:
            head = check.formula and unfold_head(check.formula, definitions)
            if check.kind is CheckKind.INVARIANT and check.formula:
                found[check] = check.formula
            elif is_builtin(head, "[]") and level_of(head.args[0], definitions) is Level.ACTION:
                found[check] = head.args[0]
        return found

    def finish(
        self, max_states: int | None, proofs: Mapping[Check, Proof], until_violated: bool = False
    ) -> None:
        """Search in a worker.  Raises KeyboardInterrupt, and DiagnosticError for a defect of the encoder."""

        def receive(checks: Sequence[Check], _: int, event: UnrollEvent | CallFailure) -> None:
            self._record(checks, event, pool)
            if until_violated and self._violated:
                raise _FirstViolation

        if self._task is None:
            return
        named = [*self._formulas]
        with WorkerPool(replace(self._options, jobs=1)) as pool, suppress(_FirstViolation):
            pool.token = self._token
            if named:
                task = self._make_task(self._task, named)
                run_calls([WorkerCall(unroll, task)], pool, partial(receive, named))
            if DEADLOCK in self._checks:  # the encoder may fail on ENABLED, which must not stop the others
                task = replace(self._task, finds_deadlock=True)
                run_calls([WorkerCall(unroll, task)], pool, partial(receive, [DEADLOCK]))
            open_ = [check for check in named if check not in self._violated]
            if open_ or DEADLOCK in self._stopped:
                self._check_last(open_, pool)

    def _make_task(self, task: UnrollTask, checks: Sequence[Check]) -> UnrollTask:
        formulas = {check.name: task.system.rename(self._formulas[check]) for check in checks}
        steps = {check.name: formulas.pop(check.name) for check in checks if check.kind is CheckKind.PROPERTY}
        return replace(task, invariants=formulas, steps=steps)

    def _check_last(self, checks: Sequence[Check], pool: WorkerPool) -> None:
        """Test the checks with the model checker."""
        assert self._task is not None and self._finite is not None
        finite, by_name = self._finite, {check.name: check for check in checks}
        formulas = {check.name: self._formulas[check] for check in checks}
        limits = finite.constraints.values(), finite.action_constraints.values()
        tests = [*list_last_checks(self._system, finite.instance, self._task.system, pool)]
        for test in tests:
            for name, trace in test.find_violations(formulas, *limits).items():
                if len(trace.actions) <= self._depth and by_name[name] not in self._violated:
                    self._report_violation(by_name[name], Violation(trace, shortest=not trace.actions))
        if not (self._stopped or any(test.has_tested for test in tests)):
            self._warn(UNTESTED, "verify check without --symbolic shows why", "note")
        if DEADLOCK in self._violated or finite.constraints or finite.action_constraints:
            return
        is_sought = self._watches_for_end or DEADLOCK in self._checks
        ends = (test.find_deadlock() for test in tests if is_sought)
        for trace in islice((end for end in ends if end and len(end.actions) < self._depth), 1):
            if DEADLOCK in self._checks:
                self._report_violation(DEADLOCK, Violation(trace, shortest=False))
            else:
                steps = plural(len(trace.actions), "step")
                message = f"a behaviour of {self.model.name} ends in a deadlock after {steps}"
                self._warn(message, "as for Apalache, that passes while others go on; -p deadlock shows it")

    @property
    def _watches_for_end(self) -> bool:
        """Whether it is an error if all behaviours end.  So it is for Apalache, whatever else is checked."""
        is_settled = DEADLOCK in self._checks or self.model.configuration.allows_deadlock
        return bool(self._system.variables) and not is_settled

    def _report_violation(self, check: Check, violation: Violation) -> None:
        if check in self._formulas:
            violation = with_culprit(violation)
        self._violated[check] = Finding(Status.VIOLATED, self._coverage, violation)
        if check not in self._checks:
            self._problems[check] = self._violated[check]
        self.listener.violated(check, self._violated[check])

    def _record(self, checks: Sequence[Check], event: UnrollEvent | CallFailure, pool: WorkerPool) -> None:
        match event:
            case DepthChecked():
                self._reached.update(dict.fromkeys(checks, event))
                self.listener.status(f"depth {event.depth} of {self._depth} is checked in {self.model.name}")
            case ShortestViolation():
                check = next(check for check in checks if check.name == event.name)
                self._report_violation(check, Violation(self._make_trace(self._formulas[check], event)))
            case DeadEnd():
                self._report_dead_end(event, pool)
            case MissingValue():
                if EVALUATION not in self._violated:
                    self._report_fault(event, pool)
            case CallFailure(is_defect=True):
                message = f"the symbolic search has failed: {event.reason}"
                raise DiagnosticError([Diagnostic("internal", message)])
            case _:
                self._stopped.update(dict.fromkeys(checks, event.reason))

    def _report_dead_end(self, event: DeadEnd, pool: WorkerPool) -> None:
        assert self._task is not None
        trace = replace(self._make_trace(builtin("ENABLED", self._system.next), event), fault="a deadlock")
        if event.is_longest:
            if self._watches_for_end:
                self._report_violation(DEADLOCK, Violation(trace, shortest=not trace.actions))
        elif LastCheck(self._system, trace.instance, self._task.system, pool).is_deadlock(event.states[-1]):
            self._report_violation(DEADLOCK, Violation(trace))
        else:
            self._stopped[DEADLOCK] = "a state may have no successor, but that cannot be confirmed"

    def _report_fault(self, event: MissingValue, pool: WorkerPool) -> None:
        """Only the model checker can tell the user's error from a limit of the encoder."""
        trace = replace(self._make_trace(builtin("TRUE"), event), fault="an expression has no value")
        assert self._task is not None and self._finite is not None
        formulas = [formula for check, formula in self._formulas.items() if check not in self._violated]
        formulas += (*self._finite.constraints.values(), *self._finite.action_constraints.values())
        test = LastCheck(self._system, trace.instance, self._task.system, pool)
        # The step before the last state may be what an action cannot be evaluated in.
        for end in range(max(len(trace.states) - 1, 1), len(trace.states) + 1):
            state = trace.states[end - 1]
            if error := test.find_fault(state, event.witnesses, formulas):
                trace = replace(trace, states=trace.states[:end], actions=trace.actions[: end - 1])
                self._report_violation(EVALUATION, Violation(trace, cause=error.reason, place=error.place))
                return

    def _make_trace(self, goal: Term, event: ShortestViolation | DeadEnd | MissingValue) -> Trace:
        assert self._task is not None and self._finite is not None
        fixed, instance = self._task.system, self._finite.instance
        chosen = {constant: event.states[0][constant] for constant in fixed.unknowns}
        instance = instance.for_system(self._system, constants=chosen)
        return make_trace(instance, fixed, goal, event.states, event.witnesses)

    def finding(self, check: Check) -> Finding:
        if check in self._violated:
            return self._violated[check]
        if self._task is None or check in self._problems:
            return super().finding(check)
        stopped = self._stopped.get(check, "the search was stopped")
        unchecked = Finding(Status.NOT_CHECKED, self._coverage, reason=stopped)
        if check not in (DEADLOCK, *self._formulas):
            reason = "--symbolic checks only states and steps"
            return replace(unchecked, reason=reason, hints=("name the invariants with --inv",))
        if check == DEADLOCK:
            unchecked = replace(unchecked, hints=("--no-deadlock leaves out this check",))
        if (reached := self._reached.get(check)) is None:
            return unchecked
        text = f"no violation within {' and '.join([plural(reached.depth, 'step'), *self._generated])}"
        if self._task.system.unknowns:
            text += f", for all constants that {self.model.record.cinit} and the assumptions allow"
        text += f", but only with these bounds: {'; '.join(reached.bounds)}" if reached.bounds else ""
        if reached.longest is not None:
            text += f"; no behaviour has more than {plural(reached.longest, 'step')}"
        if reached.depth < self._depth:
            return replace(unchecked, reason=f"{text}; then {stopped}")
        return Finding(Status.NOT_CHECKED if reached.bounds else Status.BOUNDED, self._coverage, reason=text)


def _read_constant_init(model: TlcModel) -> Term:
    """TLC ignores the Init of a module without variables, but for Apalache it may restrict the constants."""
    name = next(iter(model.configuration.named("init")), "Init")
    is_defined = isinstance(model.module.scope.lookup(name), Defined)
    if not is_defined or model.configuration.named("specification"):
        return builtin("TRUE")
    return formula_named(model.module, name, model.place)


class _FirstViolation(Exception):
    """Ends the search."""
