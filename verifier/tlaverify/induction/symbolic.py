"""``verify check --symbolic``: search a model's first steps with a solver (ADR 099)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace

from tlaverify.encodings.finite.environment import TermDependencies
from tlaverify.induction.finite.last_check import UNTESTED, LastCheck, make_trace
from tlaverify.induction.finite.problem import AS_IN_TLC, FixedSystem, list_tlc_operators
from tlaverify.induction.finite.unroll import DepthChecked, ShortestViolation, UnrollEvent, UnrollTask, unroll
from tlaverify.induction.premises.free_choices import HOISTING_HINT, hoist_free_choices
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.readings import FREE_CHOICE
from tlaverify.models.modelcheck.decision import Proof
from tlaverify.models.modelcheck.exploration import Exploration
from tlaverify.models.modelcheck.model import FiniteModel, TlcModel
from tlaverify.models.modelcheck.results import (
    DEADLOCK,
    MODEL,
    Check,
    CheckKind,
    Coverage,
    Finding,
    Status,
    Violation,
)
from tlaverify.models.modelcheck.warnings import stub_problem
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.solvers.schedule.calls import CallFailure, WorkerCall
from tlaverify.solvers.schedule.cancel import Cancellation
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import run_calls
from tlaverify.solvers.schedule.worker_pool import WorkerPool


class SymbolicExploration(Exploration):
    """Checks the invariants in all behaviours of at most ``depth`` steps.  It never lets a check pass."""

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
        self._depth, self._options, self._token = depth, options, token
        self._invariants = {c.name: c for c in checks if c.kind is CheckKind.INVARIANT}
        self._task: UnrollTask | None = None
        self._coverage = Coverage(model.name)
        self._generated: tuple[str, ...] = ()
        self._violated: dict[Check, Finding] = {}
        self._reached: DepthChecked | None = None
        self._stopped = "the search was stopped"
        super().__init__(model, system, checks)

    def _check_operators(self, finite: FiniteModel) -> None:
        instance = finite.instance
        every = {**instance.system.definitions, **instance.replaced}
        definitions = {symbol: own for symbol, own in every.items() if symbol not in instance.constants}
        self._system, self._generated = hoist_free_choices(instance.system, self.model.program, definitions)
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
        if self._problems:
            self._give_up(next(iter(self._problems.values())).reason or "there are no variables")
            return
        system = self._system
        formulas = {name: check.formula for name, check in self._invariants.items() if check.formula}
        terms = [system.init, system.next, *self._evaluated_terms(finite)]
        self._coverage = replace(
            self._coverage,
            replaced=finite.replaced_in(formulas.values()),
            constraints=(*finite.constraints, *finite.action_constraints),
        )
        fixed = FixedSystem.of(finite.instance, terms, self._options)
        self._task = UnrollTask(
            fixed,
            fixed.rename(system.init),
            fixed.rename(system.next),
            invariants={name: fixed.rename(formula) for name, formula in formulas.items()},
            depth=self._depth,
            constraints=tuple(map(fixed.rename, finite.constraints.values())),
            action_constraints=tuple(map(fixed.rename, finite.action_constraints.values())),
        )

    def finish(
        self, max_states: int | None, proofs: Mapping[Check, Proof], until_violated: bool = False
    ) -> None:
        """Search in a worker.  Raises KeyboardInterrupt, and DiagnosticError for a defect of the encoder."""

        def receive(_: int, event: UnrollEvent | CallFailure) -> None:
            self._record(event)
            if until_violated and self._violated:
                raise _FirstViolation

        if self._task is not None and self._invariants:
            with WorkerPool(replace(self._options, jobs=1)) as pool, suppress(_FirstViolation):
                pool.token = self._token
                run_calls([WorkerCall(unroll, self._task)], pool, receive)
                self._check_last(self._task, pool)

    def _check_last(self, task: UnrollTask, pool: WorkerPool) -> None:
        """Test the invariants that have no violation so far with the model checker."""
        assert self._finite is not None
        finite = self._finite
        open_ = {n: c.formula for n, c in self._invariants.items() if c.formula and c not in self._violated}
        if not open_:
            return
        test = LastCheck(self._system, finite.instance, task.system, pool)
        traces = test.find_violations(open_, finite.constraints.values(), finite.action_constraints.values())
        for name, trace in traces.items():
            if len(trace.actions) <= self._depth:
                self._report_violation(name, Violation(trace, shortest=False))
        if not test.has_tested:
            self._warn(UNTESTED, "verify check without --symbolic shows why", "note")

        name, longest = self.model.name, None if self._reached is None else self._reached.longest
        if (
            DEADLOCK not in self._checks
            and not self.model.configuration.allows_deadlock
            and not finite.constraints
        ):
            steps = longest if longest is not None else test.find_deadlock()
            if steps is not None and steps < self._depth:
                message = f"a behaviour of {name} ends in a deadlock after {plural(steps, 'step')}"
                self._warn(
                    message, "unlike Apalache, --symbolic lets that pass; --no-deadlock hides this warning"
                )

    def _report_violation(self, name: str, violation: Violation) -> None:
        check = self._invariants[name]
        self._violated[check] = Finding(Status.VIOLATED, self._coverage, violation)
        self.listener.violated(check, self._violated[check])

    def _record(self, event: UnrollEvent | CallFailure) -> None:
        if isinstance(event, DepthChecked):
            self._reached = event
            self.listener.status(f"depth {event.depth} of {self._depth} is checked in {self.model.name}")
        elif isinstance(event, ShortestViolation):
            assert self._task is not None and self._finite is not None
            instance, formula = (
                self._finite.instance.for_system(self._system),
                self._invariants[event.name].formula,
            )
            assert formula is not None
            trace = make_trace(instance, self._task.system, formula, event.states, event.witnesses)
            self._report_violation(event.name, Violation(trace))
        elif isinstance(event, CallFailure) and event.is_defect:
            raise DiagnosticError([Diagnostic("internal", f"the symbolic search has failed: {event.reason}")])
        else:
            self._stopped = event.reason

    def finding(self, check: Check) -> Finding:
        if self._task is None:
            return super().finding(check)
        if check in self._violated:
            return self._violated[check]
        unchecked = Finding(Status.NOT_CHECKED, self._coverage, reason=self._stopped)
        if check not in self._invariants.values():
            hint = "name the invariants with --inv" + (", or add --no-deadlock" if check == DEADLOCK else "")
            return replace(unchecked, reason="--symbolic checks only invariants", hints=(hint,))
        if (reached := self._reached) is None:
            return unchecked
        text = f"no violation within {' and '.join([plural(reached.depth, 'step'), *self._generated])}"
        text += f", but only with these bounds: {'; '.join(reached.bounds)}" if reached.bounds else ""
        if reached.longest is not None:
            text += f"; no behaviour has more than {plural(reached.longest, 'step')}"
        if reached.depth < self._depth:
            return replace(unchecked, reason=f"{text}; then {self._stopped}")
        return Finding(Status.NOT_CHECKED if reached.bounds else Status.BOUNDED, self._coverage, reason=text)


class _FirstViolation(Exception):
    """Ends the search."""
