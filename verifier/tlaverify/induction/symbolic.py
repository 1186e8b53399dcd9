"""``verify check --symbolic``: search a model's first steps with a solver (ADR 099)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import pairwise
from typing import Final

from tlaverify.induction.finite.problem import FixedSystem, State, list_tlc_operators
from tlaverify.induction.finite.unroll import DepthChecked, ShortestViolation, UnrollEvent, UnrollTask, unroll
from tlaverify.induction.premises.free_choices import HOISTING_HINT, hoist_free_choices
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.readings import FREE_CHOICE
from tlaverify.models.evaluate.action_taken import ActionTaken
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.modelcheck.decision import Proof
from tlaverify.models.modelcheck.exploration import Exploration
from tlaverify.models.modelcheck.model import FiniteModel, TlcModel, symbols_under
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
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.overrides.table import override_of
from tlaverify.models.states.problems import NotExplored, OutOfSteps
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.traces.trace import Trace, action_between
from tlaverify.solvers.schedule.calls import CallFailure, WorkerCall
from tlaverify.solvers.schedule.cancel import Cancellation
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import run_calls
from tlaverify.solvers.schedule.worker_pool import WorkerPool

_ARGUMENT_ITERATIONS: Final = 2_000
"""A step of a trace is shown without its arguments if they take longer to find."""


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
        for name in list_tlc_operators(terms, instance, definitions):
            self._add_problem(MODEL, f"--symbolic cannot evaluate {name} as TLC does")
        for symbol in symbols_under(terms, definitions):
            row = None if symbol in instance.replaced else override_of(symbol)
            if row and row.differs:
                self._warn(
                    f"--symbolic uses the definition of {symbol.name}", f"without it, {row.differs}", "note"
                )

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

    def _record(self, event: UnrollEvent | CallFailure) -> None:
        if isinstance(event, DepthChecked):
            self._reached = event
            self.listener.status(f"depth {event.depth} of {self._depth} is checked in {self.model.name}")
        elif isinstance(event, ShortestViolation):
            check = self._invariants[event.name]
            self._violated[check] = Finding(
                Status.VIOLATED, self._coverage, Violation(self._make_trace(event))
            )
            self.listener.violated(check, self._violated[check])
        elif isinstance(event, CallFailure) and event.is_defect:
            raise DiagnosticError([Diagnostic("internal", f"the symbolic search has failed: {event.reason}")])
        else:
            self._stopped = event.reason

    def _make_trace(self, found: ShortestViolation) -> Trace:
        assert self._task is not None and self._finite is not None
        instance, fixed = self._finite.instance, self._task.system
        actions = (
            self._name_step(instance, fixed.interpret(*step, found.witnesses), step)
            for step in pairwise(found.states)
        )
        states = tuple({v: state[v] for v in fixed.variables} for state in found.states)
        formula = self._invariants[found.name].formula
        assert formula is not None
        return Trace(instance, formula, states, tuple(actions))

    def _name_step(self, instance: Instance, meaning: Interpretation, step: Sequence[State]) -> ActionTaken:
        for number, action in enumerate(self._system.actions):
            if truth(action.closed, meaning) is True:
                if action.parameters and self._system is instance.system:
                    before, after = (tuple(state[v] for v in self._system.variables) for state in step)
                    instance.allow(_ARGUMENT_ITERATIONS)
                    with suppress(NotExplored, OutOfSteps):
                        return action_between(instance, number, before, after)
                return ActionTaken(action.name)
        return ActionTaken("Next")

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
        if reached.depth < self._depth:
            return replace(unchecked, reason=f"{text}; then {self._stopped}")
        return Finding(Status.NOT_CHECKED if reached.bounds else Status.BOUNDED, self._coverage, reason=text)


class _FirstViolation(Exception):
    """Ends the search."""
