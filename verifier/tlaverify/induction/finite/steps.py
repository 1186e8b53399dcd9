"""The one circuit for the steps of a system, in an incremental solver (ADR 090).

Its user gives it an unknown state, and it computes the next state from an action.  A query assumes some
literals, such as the premises in the first state and a violation in the second.  The answer is a model of the
circuit, or else an unsat core that says whether the circuit was exact.  Each formula is grounded once.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from enum import Enum, auto
from typing import Final, TypeVar

from tlaverify.encodings.finite.circuit import FALSE, Assignment, Lit
from tlaverify.encodings.finite.elements import pick_element
from tlaverify.encodings.finite.environment import SymbolicFrame
from tlaverify.encodings.finite.ground import Limits, Precision
from tlaverify.encodings.finite.numbers import is_between
from tlaverify.encodings.finite.quantifiers import list_refinements
from tlaverify.encodings.finite.step import StepBuilder, SymbolicState, SymbolicStep
from tlaverify.encodings.finite.symbolic import Symbolic, SymbolicInt, Ternary, TooLarge, decode
from tlaverify.induction.finite.problem import FixedSystem
from tlaverify.kernel.term import Symbol, Term, builtin
from tlaverify.models.evaluate.values import Value
from tlaverify.solvers.circuits import CircuitSolver

T = TypeVar("T")
Values = Mapping[Symbol, Value]

_MAX_REFINEMENTS: Final = 30
_MAX_SHRINKS: Final = 24
"""So many queries make a model smaller.  A reader needs a short counterexample, but not the shortest."""


@dataclass(frozen=True, slots=True)
class Core:
    """Assumed literals that have no model together.

    is_exact  whether the circuit allows all that TLA+ does, apart from the ``cuts``.
    cuts      in words, each way in which the circuit has left out values.
    """

    literals: frozenset[Lit]
    is_exact: bool
    cuts: tuple[str, ...]


class NoAnswer(Enum):
    """Why a query has neither a confirmed model nor a core."""

    SPURIOUS = auto()
    """The circuit has a model, but the evaluator does not confirm it."""
    GAVE_UP = auto()


class StepSolver:
    """A growing circuit about two states.  The methods that ground a formula raise one of TOO_LARGE.

    before, after  the states; empty until ``enter``.
    grounding      the last formula that was grounded.  After an error, it is the one that is too large.
    is_brief       whether to expect many easy queries in the main process, rather than hard ones in a worker.
    """

    def __init__(
        self, system: FixedSystem, precision: Precision, limits: Limits, is_brief: bool = False
    ) -> None:
        self._system: Final = system
        self._budget: Final = None if is_brief else system.budget
        self.grounder: Final = system.make_grounder(precision, limits)
        self.circuit: Final = self.grounder.circuit
        self.solver = CircuitSolver(self.circuit, self._budget)
        self.grounding: Term = builtin("TRUE")
        self.before = self.after = self._step = self.grounder.nowhere

    def restart(self) -> None:
        """Forget what the solver requires, but keep the circuit."""
        self.solver = CircuitSolver(self.circuit, self._budget)

    def pick_state(self, types: Mapping[Symbol, Term]) -> SymbolicState:
        """An unknown that can be each state of these types, and possibly others."""
        state = SymbolicState()
        for variable, type_ in types.items():
            members = self.grounder.value(type_, {}, SymbolicFrame(state, None))
            if members is None:
                raise TooLarge
            state[variable] = pick_element(self.grounder, members)
        return state

    def enter(self, before: SymbolicState, after: SymbolicState) -> None:
        """Let all further formulas be about these states."""
        self.before, self.after = SymbolicFrame(before, None), SymbolicFrame(after, None)
        self._step = SymbolicFrame(before, self.after)

    def execute(
        self,
        cases: Iterable[tuple[Term, Values]],
        before: SymbolicState | None,
        fill: Callable[[Symbol], Symbolic] | None = None,
    ) -> SymbolicStep:
        """One step that stands for the steps of these formulas, each with the values of its free variables.

        before  None for an initial predicate.
        fill    makes the step a guess.  It gives the values that a formula leaves open, and an assignment
                that is too large then changes nothing.
        """
        variables = self._system.variables
        if before is None or fill is None:
            builder = StepBuilder(self.grounder, variables, before)
        else:
            builder = StepBuilder(self.grounder, [*before], before, fill, before.__getitem__)
        steps = []
        for formula, values in cases:
            self.grounding = formula
            steps.append(builder.build(formula, dict(values)))
        return builder.merge(steps)

    def take_step(self, formula: Term, before: SymbolicState | None) -> Ternary:
        """Enter a step of an action, or of Init if ``before`` is None.  Returns its guard."""
        guard, after = self.execute([(formula, {})], before)
        self.enter(before or {}, after)
        return guard

    def ground(self, formula: Term, after: bool = False, values: Values | None = None) -> Ternary:
        """The truth value of a state predicate before or after the step."""
        self.grounding = formula
        return self.grounder.formula(formula, dict(values or {}), self.after if after else self.before)

    def ground_action(self, formula: Term, values: Values | None = None) -> Ternary:
        """The truth value of a formula about both states."""
        self.grounding = formula
        return self.grounder.formula(formula, dict(values or {}), self._step)

    def ask(self, assumed: Sequence[Lit], sparse: bool = False) -> Assignment | Core | NoAnswer:
        """A model of the literals, which may be spurious, or their core.  ``sparse`` prefers small models."""
        answer = self.solver.is_satisfiable(assumed, sparse)
        if answer is None:
            return NoAnswer.GAVE_UP
        return self.solver.read_assignment() if answer else self._make_core(self.solver.read_core())

    def refute_trivially(self, violation: Lit, premises: Iterable[Lit]) -> Core | None:
        """A core that needs no solver, as for a conjunct that the action does not touch."""
        if violation == FALSE:
            return self._make_core([violation])
        return self._make_core([violation, -violation]) if -violation in premises else None

    def _make_core(self, literals: Iterable[Lit]) -> Core:
        return Core(frozenset(literals), self.grounder.is_exact, tuple(self.grounder.cuts))

    def find(
        self, assumed: Sequence[Lit], confirm: Callable[[Assignment], T | None], counted: Sequence[Lit] = ()
    ) -> T | Core | NoAnswer:
        """Like ``ask``, with what ``confirm`` makes of a model.  Few of the ``counted`` inputs are true."""
        for _ in range(_MAX_REFINEMENTS):
            first = self.ask(assumed)
            if not isinstance(first, Assignment):
                return first
            small = self._shrink(first, assumed, counted)
            for model in dict.fromkeys((small, first)):
                if (confirmed := confirm(model)) is not None:
                    return confirmed
            if not (instances := list_refinements(self.grounder, small)):
                break
            self.solver.require(*instances)
        return NoAnswer.SPURIOUS

    def _shrink(self, model: Assignment, assumed: Sequence[Lit], counted: Sequence[Lit]) -> Assignment:
        fixed = list(assumed)
        if self.circuit.integer_inputs:
            for low, high in ((0, 2), (-1, 9), (-99, 99)):
                if self.solver.is_satisfiable([*fixed, small := self.limit_integers(low, high)]):
                    model, fixed = self.solver.read_assignment(), [*fixed, small]
                    break
        # Try to empty all sets at once, and give up on those elements that the unsat core names.
        wanted = [lit for lit in counted if lit in model.true]
        fixed += (-lit for lit in counted if lit not in model.true)
        for attempt in range(_MAX_SHRINKS if wanted else 0):
            answer = self.solver.is_satisfiable([*fixed, *(-lit for lit in wanted)])
            if answer is not False:
                return self.solver.read_assignment() if answer else model
            core = self.solver.read_core()
            needed = [lit for lit in wanted if -lit in core]
            kept = needed[:1] if 2 * attempt < _MAX_SHRINKS else needed
            wanted = [lit for lit in wanted if lit not in kept]
        return model

    def limit_integers(self, low: int, high: int) -> Lit:
        """That all unknown integers are in ``low..high``."""
        circuit, combine = self.circuit, self.grounder.combine
        return circuit.and_(
            [is_between(combine, SymbolicInt(node), low, high) for node in circuit.integer_inputs]
        )

    def read_constants(self, model: Assignment) -> dict[Symbol, Value]:
        """The values that the solver has chosen for the unknown constants."""
        return decode_state({c: self.grounder.constants[c] for c in self._system.unknowns}, model)

    def read_witnesses(self, model: Assignment) -> tuple[Value, ...]:
        return tuple(dict.fromkeys(decode(witness, model) for witness in self.grounder.witnesses))


def decode_state(state: SymbolicState, model: Assignment) -> dict[Symbol, Value]:
    return {variable: decode(value, model) for variable, value in state.items()}
