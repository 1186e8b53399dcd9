"""The one circuit for the steps of a system, in an incremental solver (ADR 090).

Its user gives it an unknown state, and it computes the next state from an action.  A query assumes some
literals, such as the premises in the first state and a violation in the second.  Each formula is grounded
once.
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Final

from tlaverify.encodings.finite.circuit import Assignment
from tlaverify.encodings.finite.elements import pick_element
from tlaverify.encodings.finite.environment import SymbolicFrame
from tlaverify.encodings.finite.ground import Limits, Precision
from tlaverify.encodings.finite.step import StepBuilder, SymbolicState, SymbolicStep
from tlaverify.encodings.finite.symbolic import Symbolic, Ternary, TooLarge, decode
from tlaverify.induction.finite.problem import FixedSystem
from tlaverify.kernel.term import Symbol, Term, builtin
from tlaverify.models.evaluate.values import Value
from tlaverify.solvers.circuit_search import CircuitSearch, Core, NoAnswer

__all__ = ["Core", "NoAnswer", "StepSolver", "decode_state"]

Values = Mapping[Symbol, Value]


class StepSolver(CircuitSearch):
    """A growing circuit about two states.  The methods that ground a formula raise one of TOO_LARGE.

    before, after  the states; empty until ``enter``.
    grounding      the last formula that was grounded.  After an error, it is the one that is too large.
    is_brief       whether to expect many easy queries in the main process, rather than hard ones in a worker.
    """

    def __init__(
        self, system: FixedSystem, precision: Precision, limits: Limits, is_brief: bool = False
    ) -> None:
        super().__init__(system.make_grounder(precision, limits), None if is_brief else system.budget)
        self._system: Final = system
        self.grounding: Term = builtin("TRUE")
        self.before = self.after = self._step = self.grounder.nowhere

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

    def read_constants(self, model: Assignment) -> dict[Symbol, Value]:
        """The values that the solver has chosen for the unknown constants."""
        return decode_state({c: self.grounder.constants[c] for c in self._system.unknowns}, model)


def decode_state(state: SymbolicState, model: Assignment) -> dict[Symbol, Value]:
    return {variable: decode(value, model) for variable, value in state.items()}
