"""Decide, for fixed constants, whether Init implies a conjunct or an action preserves it.

The exact circuit comes first.  If it is unsatisfiable and nothing was cut, the cell holds.  If its model
rests on a guess, such as an undefined value, a second circuit looks only for the counterexamples that need
none.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from enum import Enum
from functools import partial
from typing import Final, NamedTuple

from msgspec import Struct, field

from tlaverify.encodings.finite.circuit import TRUE, Assignment, Lit
from tlaverify.encodings.finite.elements import describe_entries
from tlaverify.encodings.finite.ground import GENERATED, Limits, Precision
from tlaverify.encodings.finite.step import SymbolicStep
from tlaverify.encodings.finite.symbolic import Ternary, negate, or_undefined
from tlaverify.induction.finite.holds import Holds, conclude_holds
from tlaverify.induction.finite.problem import (
    AS_IN_TLC,
    TOO_LARGE,
    FixedSystem,
    State,
    describe_overflow,
    describe_unsupported,
    evaluate_claim,
    show_briefly,
)
from tlaverify.induction.finite.states import make_state
from tlaverify.induction.finite.steps import Core, NoAnswer, StepSolver, decode_state
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, builtin, conjunction
from tlaverify.models.evaluate.values import Undefined, Value
from tlaverify.solvers.circuits import CircuitSolver
from tlaverify.solvers.minimal import bisect

_LIMITS: Final = (Limits(length=3), Limits(length=2, listed=64, elements=3))
"""If the first circuit is too large, the second has only a few elements in each set of messages."""
_BRIEF: Final = replace(_LIMITS[0], entries=1)
"""With integers, each further entry of a bag makes a query several times as slow."""
_MAX_BRIEF_FAILURES: Final = 5
_OTHER_CHOICE: Final = "it needs another choice or witness"
_SMALL: Final = Limits(length=2, elements=4, numbers=range(-1, 3))
"""For a first look at a state that is cut anyway.  Without integers, it takes a fraction of the time.

Two majorities of three processes send four messages.  With fewer, a core lacks the conjuncts about both.
"""


class FiniteResult(Enum):
    """Of the results for several values of the constants, the last one in this order counts."""

    HOLDS = "holds"
    BOUNDED = "bounded"
    UNKNOWN = "unknown"
    COUNTEREXAMPLE = "counterexample"


class ConfirmedStep(Struct, frozen=True):
    """A counterexample that the evaluator has replayed.  For Init, ``after`` is empty."""

    before: State
    after: State
    witnesses: tuple[Value, ...]


class FiniteAnswer(Struct, frozen=True):
    """The answer for one cell.

    bounds      in words, what was left out.  Only a BOUNDED result has some.
    premises    the conjuncts in the unsat core.
    reason      why the result is UNKNOWN, or what has no value in a state outside the bounds.
    is_enabled  False if the column is Init, and no state satisfies it; None if none could be confirmed.
    holds       is set if there is no counterexample, and only the user has chosen bounds.
    built_in    the conjuncts that the form of the state makes true, such as ``Len(q) \\in Nat``.  No core
                has them, but a proof may need them.
    """

    result: FiniteResult
    bounds: tuple[str, ...] = ()
    premises: tuple[str, ...] = ()
    step: ConfirmedStep | None = None
    reason: str = ""
    is_enabled: bool | None = True
    holds: Holds | None = None
    built_in: tuple[str, ...] = ()


class ColumnTask(NamedTuple):
    """The conjuncts to decide for an action, or for the initial predicate if ``number`` is 0."""

    number: int
    formula: Term
    conjuncts: tuple[str, ...]


class CellsTask(Struct, frozen=True):
    """Some columns of a table.  They share the circuit of the invariant.

    is_brief  whether to leave hard cells without an answer, and to stop after a few.
    optional  the premises to drop from each unsat core if possible, the first ones first.
    primed    further premises, which hold in the next state.
    cuts_numbers  whether to take only small numbers if the state is cut anyway.
    withheld  a conjunct that is no premise.  If stuttering preserves it even so, the others imply it.
    wants_cores  if not, each answer has all premises, and the solver may simplify its clauses with them.
    """

    system: FixedSystem
    invariant: Mapping[str, Term]
    columns: tuple[ColumnTask, ...]
    is_brief: bool = False
    optional: tuple[str, ...] = ()
    primed: Mapping[str, Term] = field(default_factory=dict)
    cuts_numbers: bool = False
    withheld: str | None = None
    wants_cores: bool = True

    @property
    def premises(self) -> dict[str, Term]:
        return {name: formula for name, formula in self.invariant.items() if name != self.withheld}


def decide_columns(task: CellsTask) -> Iterator[tuple[str, int, FiniteAnswer]]:
    """Yield the conjunct, the column and the answer of each cell.  They depend only on the task."""
    rename = task.system.rename
    invariant, primed = (
        {name: rename(f) for name, f in own.items()} for own in (task.invariant, task.primed)
    )
    columns = tuple(column._replace(formula=rename(column.formula)) for column in task.columns)
    task = replace(task, invariant=invariant, primed=primed, columns=columns)
    encodings: dict[tuple[Precision, Limits, bool], _Encoding] = {}

    def encode(precision: Precision, limits: Limits, is_initial: bool) -> _Encoding:
        key = precision, limits, is_initial
        return encodings.get(key) or encodings.setdefault(key, _Encoding(task, *key))

    all_limits: Sequence[Limits] = [_BRIEF] if task.is_brief else _LIMITS
    if task.cuts_numbers and _is_state_cut(task):
        all_limits = [_SMALL]
    failures = 0
    for column in task.columns:
        if any(encoding.is_half_full for encoding in encodings.values()):
            encodings.clear()
        for name in column.conjuncts:
            answer = _decide_cell(encode, column, name, all_limits)
            if not task.is_brief or answer.result is not FiniteResult.UNKNOWN:
                yield name, column.number, answer
            elif (failures := failures + 1) == _MAX_BRIEF_FAILURES:
                return


def _is_state_cut(task: CellsTask) -> bool:
    grounder = task.system.make_grounder(Precision.EXACT, _LIMITS[0])
    try:
        make_state(task.system, grounder, [*task.invariant.values()])
    except TOO_LARGE:
        return True
    return bool(grounder.cuts)


def _decide_cell(
    encode: Callable[[Precision, Limits, bool], _Encoding],
    column: ColumnTask,
    name: str,
    all_limits: Sequence[Limits],
) -> FiniteAnswer:
    """If a few entries in each bag show nothing, try twice as many, unless that is too hard."""
    answer, limits = _decide_within(encode, column, name, all_limits)
    if answer.result is FiniteResult.BOUNDED and describe_entries(limits.entries) in answer.bounds:
        larger, _ = _decide_within(encode, column, name, [replace(limits, entries=2 * limits.entries)])
        return answer if larger.result is FiniteResult.UNKNOWN else larger
    return answer


def _decide_within(
    encode: Callable[[Precision, Limits, bool], _Encoding],
    column: ColumnTask,
    name: str,
    all_limits: Sequence[Limits],
) -> tuple[FiniteAnswer, Limits]:
    """The answer for the first limits whose circuit is not too large, and these limits."""
    reasons = []
    for limits in all_limits:
        doubt = unsupported = ""
        for precision in (Precision.EXACT, Precision.INTEGERS):
            encoding = encode(precision, limits, column.number == 0)
            answer = encoding.decide(column, name)
            if answer is None:
                doubt, unsupported = doubt or encoding.doubt, describe_unsupported(encoding.grounder)
            elif answer.result is not FiniteResult.UNKNOWN:
                gap = encoding.find_gap(column, name, doubt) if doubt and answer.step is None else ""
                if gap:
                    return FiniteAnswer(FiniteResult.UNKNOWN, reason=gap), limits
                return replace(answer, reason=doubt), limits
            elif not encoding.overflow:
                return answer, limits
            else:
                reasons.append(answer.reason)
                if not encoding.grounder.choices:  # else free choices may be what is too large
                    break
        if not reasons:
            reasons.append(
                unsupported or f"the evaluator cannot confirm the solver's counterexample: {doubt}"
            )
            break
    return FiniteAnswer(FiniteResult.UNKNOWN, reason=reasons[0]), limits


class _Encoding:
    """One circuit.  A formula that is too large is not tried again.

    overflow  what was too large for the last cell; else empty.
    doubt     why the evaluator has rejected the last model.
    """

    def __init__(self, task: CellsTask, precision: Precision, limits: Limits, is_initial: bool) -> None:
        self._task, self._system, self._is_initial = task, task.system, is_initial
        self._steps: Final = StepSolver(task.system, precision, limits)
        self._steps.grounding = conjunction([*task.invariant.values()])
        self.grounder: Final = self._steps.grounder
        self.grounder.work.apart = precision is not Precision.EXACT
        self._before: SymbolicStep | None = None
        self._premises: dict[str, Lit] = {}
        self._untyped: list[str] = []
        self._sizes: list[Lit] = []
        self._column: tuple[int, Ternary, bool | None] | None = None
        self._too_large: dict[int | None, str] = {}
        self.overflow = self.doubt = ""

    @property
    def is_half_full(self) -> bool:
        """Whether the steps of earlier columns may leave no room for another."""
        return self._before is not None and self.grounder.circuit.share_used > 0.5

    def decide(self, column: ColumnTask, name: str) -> FiniteAnswer | None:
        """None if the circuit has a model that the evaluator does not confirm."""
        self.overflow = self._too_large.get(None) or self._too_large.get(column.number, "")
        if not self.overflow:
            try:
                return self._solve(column, name)
            except TOO_LARGE as error:
                self.overflow = describe_overflow(error, self._steps.grounding, self.grounder)
                if self._before is None:
                    self._too_large[None] = self.overflow
                elif self._column is None or self._column[0] != column.number:
                    self._too_large[column.number] = self.overflow
        return FiniteAnswer(FiniteResult.UNKNOWN, reason=self.overflow)

    def find_gap(self, column: ColumnTask, name: str, doubt: str) -> str:
        """What this circuit lacks for a cell that it has decided; empty if only TLA+ leaves something open.

        doubt  why the evaluator has rejected the counterexample of the exact circuit.
        """
        unsupported = describe_unsupported(self.grounder)
        if not unsupported and doubt != _OTHER_CHOICE:
            return ""  # the evaluator has found no value either
        guard, _ = self._take_step(column)
        assert self._before is not None
        steps, circuit = self._steps, self._steps.circuit
        goal = steps.ground(self._task.invariant[name], after=True)
        premises = [] if self._is_initial else map(steps.ground, self._task.premises.values())
        parts = [self._before.guard, guard, *premises, negate(goal)]
        violation = self.grounder.combine.all_of(parts)
        is_undefined = circuit.and_((-violation.holds, -violation.fails))
        is_small = steps.limit_integers(0, 2)  # that large numbers index nothing is one of the stated bounds
        query = [is_undefined] if unsupported else [is_undefined, is_small]
        if CircuitSolver(circuit, self._system.budget).is_satisfiable(query) is False:
            return ""
        return unsupported or f"the encoder cannot compute a part of {show_briefly(column.formula)}"

    def _assume_invariant(self) -> SymbolicStep:
        task, variables = self._task, self._system.variables
        assumed = self._system.pick_constants(self.grounder)
        if self._is_initial:
            return SymbolicStep(assumed, {})
        guard, typed = make_state(self._system, self.grounder, [*task.premises.values()])
        self._sizes = list(self.grounder.memberships)
        self._untyped = [variable.name for variable in variables if variable not in typed]
        state = {variable: or_undefined(typed.get(variable)) for variable in variables}
        self._steps.enter(state, {})
        self._premises = {name: self._steps.ground(formula).holds for name, formula in task.premises.items()}
        return SymbolicStep(self.grounder.combine.all_of((assumed, guard)), state)

    def _require_generated_state(self, before: SymbolicStep) -> None:
        """Keep a cell from passing only because the user's bounds leave no state."""
        if any(cut.startswith(GENERATED) for cut in self.grounder.cuts):
            solver = CircuitSolver(self.grounder.circuit, self._system.budget)
            if not solver.is_satisfiable([-before.guard.fails, *self._premises.values()]):
                self.grounder.cut("no state of the invariant was found within them")

    def _take_step(self, column: ColumnTask) -> tuple[Ternary, bool | None]:
        """Let the solver require the step.  Returns its guard, and ``FiniteAnswer.is_enabled``."""
        if self._before is None:
            self._before = self._assume_invariant()
            self._require_generated_state(self._before)
        if self._column is None or self._column[0] != column.number:
            steps, self._column = self._steps, None
            guard = steps.take_step(column.formula, None if self._is_initial else self._before.state)
            steps.restart()
            for own in (self._before.guard, guard):
                steps.solver.require(-own.fails if self.grounder.is_exact else own.holds)
            if not self._task.wants_cores:
                steps.solver.require(*self._premises.values())
            self._column = column.number, guard, not self._is_initial or self._has_state(column)
        return self._column[1:]

    def _has_state(self, column: ColumnTask) -> bool | None:
        """None if unknown.  A model of Init is not enough: it may have wrong witnesses for a quantifier."""
        steps, claims = self._steps, [column.formula, *map(self._system.rename, self._system.assumed)]

        def confirm(model: Assignment) -> bool | None:
            state = decode_state(steps.after.state, model) | steps.read_constants(model)
            meaning = self._system.interpret(state, None, steps.read_witnesses(model))
            return all(evaluate_claim(claim, meaning) is True for claim in claims) or None

        found = steps.find([], confirm)
        return None if isinstance(found, NoAnswer) else not isinstance(found, Core)

    def _solve(self, column: ColumnTask, name: str) -> FiniteAnswer | None:
        grounder, steps = self.grounder, self._steps
        _, is_enabled = self._take_step(column)
        if self._untyped and not grounder.is_exact:
            return FiniteAnswer(
                FiniteResult.UNKNOWN, reason=f"the invariant gives no type to {', '.join(self._untyped)}"
            )
        goal = steps.ground(self._task.invariant[name], after=True)
        bounds = [] if grounder.is_exact else [f"every expression has a value, and {AS_IN_TLC}"]
        premises = [name]
        if goal.holds in (TRUE, self._premises.get(name)):
            core = steps.refute_trivially(goal.fails, self._premises.values())
            holds = conclude_holds(core, goal.fails, self._premises.values()) if core else None
        else:
            primed = {row: steps.ground(f, after=True).holds for row, f in self._task.primed.items()}
            given = self._premises | primed
            # Without cores, the solver requires the premises already.
            assumed = [goal.fails, *(given if self._task.wants_cores else primed).values()]
            confirm = partial(self._replay, column, name)
            found = steps.find(assumed, confirm, self._sizes)
            if found is NoAnswer.SPURIOUS and not grounder.is_exact and grounder.circuit.integer_inputs:
                low, high = min(grounder.integers), max(grounder.integers) - 1
                bounds.append(f"numbers in {low}..{high}")
                found = steps.find([*assumed, steps.limit_integers(low, high)], confirm, self._sizes)
            if isinstance(found, ConfirmedStep):
                return FiniteAnswer(FiniteResult.COUNTEREXAMPLE, step=found)
            if found is NoAnswer.GAVE_UP:
                return FiniteAnswer(FiniteResult.UNKNOWN, reason="the solver's budget ran out")
            if not isinstance(found, Core):
                return None
            holds = conclude_holds(found, goal.fails, given.values())
            premises = self._read_premises(found, goal.fails, given, name)
        if not grounder.is_exact and grounder.circuit.integer_inputs:
            bounds.append(f"numbers that index a set or a function are at most {max(grounder.integers)}")
        bounds += grounder.cuts
        result = FiniteResult.HOLDS if holds and not holds.bounds else FiniteResult.BOUNDED
        built_in = tuple(name for name, lit in self._premises.items() if lit == TRUE)
        return FiniteAnswer(
            result, tuple(bounds), tuple(premises), is_enabled=is_enabled, holds=holds, built_in=built_in
        )

    def _read_premises(self, core: Core, fails: Lit, given: Mapping[str, Lit], goal: str) -> list[str]:
        if not self._task.wants_cores:
            return list(given)
        optional = [name for name in self._task.optional if name != goal]
        # A core would not prefer the premises about the next state, which are there to replace the others.
        needed = [
            name
            for name, lit in given.items()
            if lit in core.literals or self._task.primed or (optional and name not in optional)
        ]
        for dropped in bisect(optional, lambda: needed):
            fewer = [name for name in needed if name not in dropped]
            answer = self._steps.solver.is_satisfiable([fails, *(given[name] for name in fewer)])
            if answer is False:
                needed[:] = fewer
            elif answer is None and not self._task.primed:
                break
        return needed

    def _replay(self, column: ColumnTask, name: str, model: Assignment) -> ConfirmedStep | None:
        steps = self._steps
        before, after = decode_state(steps.before.state, model), decode_state(steps.after.state, model)
        if self._is_initial:
            before, after = after, {}
        found = ConfirmedStep(before | steps.read_constants(model), after, steps.read_witnesses(model))
        self.doubt = find_flaw(self._task, column, name, found)
        return None if self.doubt else found


def find_flaw(task: CellsTask, column: ColumnTask, name: str, step: ConfirmedStep) -> str:
    """Why the evaluator does not take the step for a counterexample to this cell; empty if it does."""
    meaning = task.system.interpret(step.before, step.after, step.witnesses)
    goal = task.invariant[name] if column.number == 0 else builtin("'", task.invariant[name])
    assumed = [] if column.number == 0 else task.premises.values()
    for formula in (column.formula, builtin("~", goal), *assumed, *task.system.assumed):
        if (value := evaluate_claim(task.system.rename(formula), meaning)) is not True:
            return value.reason if isinstance(value, Undefined) else _OTHER_CHOICE
    return ""
