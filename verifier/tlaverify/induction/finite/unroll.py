"""Bounded model checking: apply the symbolic step again and again, and look for a violation after each.

Source: A. Biere, A. Cimatti, E. Clarke and Y. Zhu, "Symbolic model checking without BDDs", TACAS 1999.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from itertools import pairwise
from typing import Final

from msgspec import Struct, field

from tlaverify.encodings.finite.circuit import TRUE, Assignment, Circuit, Lit
from tlaverify.encodings.finite.ground import Limits, Precision
from tlaverify.encodings.finite.step import SymbolicState
from tlaverify.encodings.finite.symbolic import (
    Cases,
    Choice,
    Elements,
    ListedFunction,
    ListedSet,
    Symbolic,
    SymbolicFunction,
    Ternary,
    split,
)
from tlaverify.induction.finite.problem import (
    TOO_LARGE,
    FixedSystem,
    State,
    describe_overflow,
    describe_unsupported,
    evaluate_claim,
)
from tlaverify.induction.finite.steps import Core, NoAnswer, StepSolver, decode_state
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, builtin
from tlaverify.models.evaluate.values import Value


class UnrollTask(Struct, frozen=True):
    """A search for violations within ``depth`` steps.  Values mean what they mean to TLC.

    invariants   state predicates, by name.  ``steps`` are actions that each step must satisfy.
    constraints  a state that violates one is checked, but has no successors; ``action_constraints`` likewise.
    finds_deadlock  whether to look for a state within the constraints from which ``next`` has no step.
    finds_end    whether it is an error if all behaviours end.
    """

    system: FixedSystem
    init: Term
    next: Term
    invariants: Mapping[str, Term]
    depth: int
    steps: Mapping[str, Term] = field(default_factory=dict)
    constraints: tuple[Term, ...] = ()
    action_constraints: tuple[Term, ...] = ()
    finds_deadlock: bool = False
    finds_end: bool = False


class DepthChecked(Struct, frozen=True):
    """The checks without a violation so far have none within so many steps, and within the ``bounds``.

    longest  the number of steps after which all behaviours have ended; None if some may go on.
    """

    depth: int
    bounds: tuple[str, ...]
    longest: int | None = None


class ShortestViolation(Struct, frozen=True):
    """A behaviour that the evaluator has replayed, with the ``witnesses`` for its large quantifiers.

    Each state also has the values of the unknown constants.
    """

    name: str
    states: tuple[State, ...]
    witnesses: tuple[Value, ...]


class DeadEnd(Struct, frozen=True):
    """A behaviour whose last state has no successor in the circuit.

    is_longest  whether no behaviour is longer.  If not, nothing has confirmed that there is no successor.
    """

    states: tuple[State, ...]
    witnesses: tuple[Value, ...]
    is_longest: bool


class MissingValue(Struct, frozen=True):
    """The circuit has no value for an expression after this behaviour.  The search leaves out such steps."""

    states: tuple[State, ...]
    witnesses: tuple[Value, ...]


class UnrollStopped(Struct, frozen=True):
    """The search cannot go on."""

    reason: str


UnrollEvent = DepthChecked | ShortestViolation | DeadEnd | MissingValue | UnrollStopped
NO_INITIAL_STATE: Final = "no state satisfies the initial predicate"
_UNCONFIRMED_START: Final = "the evaluator cannot confirm an initial state"
_UNCONFIRMED_STEP: Final = "the evaluator cannot confirm that a behaviour goes on (--no-deadlock waives that)"


def unroll(task: UnrollTask) -> Iterator[UnrollEvent]:
    """Yield what each depth shows.  It ends early when all checks are violated, or with UnrollStopped."""
    unrolling = _Unrolling(task)
    try:
        for event in unrolling.run():
            yield from unrolling.take_missing()
            yield event
        return
    except _Stop as stop:
        reason = str(stop)
    except TOO_LARGE as error:
        reason = describe_overflow(error, unrolling.steps.grounding, unrolling.grounder)
    yield from unrolling.take_missing()
    yield UnrollStopped(reason)


class _Stop(Exception):
    """Has the reason."""


class _Unrolling:
    def __init__(self, task: UnrollTask) -> None:
        self._task: Final = task
        self.steps: Final = StepSolver(task.system, Precision.INTEGERS, Limits(length=3))
        self.steps.grounding = task.init
        self.grounder: Final = self.steps.grounder
        self._states: Final[list[SymbolicState]] = []
        self._missing: Final[list[MissingValue]] = []
        self._doubt = ""
        self._constrained = 0
        """So many states must satisfy the constraints.  The last state of a violation need not."""

    def take_missing(self) -> Iterator[MissingValue]:
        while self._missing:
            yield self._missing.pop(0)

    def run(self) -> Iterator[UnrollEvent]:
        task, solver = self._task, self.steps.solver
        open_ = {**task.invariants, **task.steps}
        assumed = task.system.pick_constants(self.grounder)
        self._require_value(self.grounder.circuit.or_(assumed))
        solver.require(assumed.holds)
        is_constrained = bool(task.constraints or task.action_constraints)
        about_end = _UNCONFIRMED_STEP if task.finds_end and not is_constrained else ""
        for depth in range(task.depth + 1):
            is_taken, state = self._build_step(task.next if depth else task.init)
            self.steps.enter(self._states[-1] if depth else {}, state)
            self._states.append(state)
            if not self._may_take(is_taken, about_end if depth else _UNCONFIRMED_START):
                if not depth:
                    raise _Stop(self._doubt or NO_INITIAL_STATE)
                self._states.pop()
                yield from self._end(depth - 1)
                return
            solver.require(is_taken)
            for name in [name for name in open_ if depth or name not in task.steps]:
                if violation := self._check(name, open_[name]):
                    del open_[name]
                    yield violation
                    if not open_:
                        return
            for constraint in (*task.constraints, *(task.action_constraints if depth else ())):
                solver.require(self._ground(constraint, constraint in task.action_constraints).holds)
            self._constrained = len(self._states)
            if not depth and task.constraints and not self._may_take(TRUE, _UNCONFIRMED_START):
                raise _Stop(self._doubt or "no initial state satisfies the constraints")
            if task.finds_deadlock:
                is_stuck = self._ground(builtin("ENABLED", task.next), False).fails
                if found := self._find([is_stuck], self._replay, "a deadlock"):
                    yield DeadEnd(*found, is_longest=False)
                    return
            yield DepthChecked(depth, tuple(self.grounder.cuts))

    def _build_step(self, formula: Term) -> tuple[Lit, SymbolicState]:
        """The condition under which a step is taken from the last state, and its next state."""
        circuit, before = self.grounder.circuit, self._states[-1] if self._states else None
        guard, state = self.steps.execute([(formula, {})], before)
        is_clear = circuit.and_([guard.holds, *(_is_defined(circuit, value) for value in state.values())])
        self._require_value(circuit.or_((guard.fails, is_clear)))
        return guard.holds, {variable: _assume_defined(circuit, value) for variable, value in state.items()}

    def _may_take(self, is_taken: Lit, doubt: str) -> bool:
        """Whether some behaviour may reach the last state.

        A wrong witness, or a guess at what the encoder cannot compute, can make it only seem so.  Unless the
        evaluator confirms a behaviour, ``doubt`` then becomes a cut.  It is empty if no verdict needs that.
        """
        if not (doubt and (self.grounder.witnessed or self.grounder.unsupported)):
            return self.steps.solver.is_satisfiable([is_taken]) is not False
        found = self.steps.find([is_taken], self._replay)
        if isinstance(found, NoAnswer):
            self.grounder.cut(doubt)
        return not isinstance(found, Core)

    def _end(self, longest: int) -> Iterator[UnrollEvent]:
        """No step is left.  That is no deadlock if a constraint or a bound of ours may be the cause."""
        task, cuts = self._task, tuple(self.grounder.cuts)
        is_real = not (task.constraints or task.action_constraints or cuts)
        yield DepthChecked(task.depth, cuts, longest if is_real else None)
        if is_real and not isinstance(found := self.steps.find([], self._replay), Core | NoAnswer):
            yield DeadEnd(*found, is_longest=True)

    def _ground(self, formula: Term, is_action: bool) -> Ternary:
        found = self.steps.ground_action(formula) if is_action else self.steps.ground(formula, after=True)
        self._require_value(self.grounder.circuit.or_(found))
        return found

    def _require_value(self, is_defined: Lit) -> None:
        """Go on only with the behaviours in which the literal is true.  That is a cut if there are others."""
        solver = self.steps.solver
        if is_defined != TRUE and (answer := solver.is_satisfiable([-is_defined])) is not False:
            if answer is None:
                raise _Stop("the solver's budget ran out")
            self._doubt = describe_unsupported(self.grounder) or "an expression may have no value"
            self.grounder.cut(f"no states where {self._doubt}")
            if self._states and (found := self._replay(solver.read_assignment())):
                self._missing.append(MissingValue(*found))
            solver.require(is_defined)

    def _check(self, name: str, formula: Term) -> ShortestViolation | None:
        holds, fails = self._ground(formula, name in self._task.steps)
        found = self._find([fails], partial(self._replay_violation, name, formula), f"a violation of {name}")
        if found is None:
            self.steps.solver.require(holds)  # it helps at the next depths
        return found

    def _find[T](
        self, assumed: Sequence[Lit], confirm: Callable[[Assignment], T | None], what: str
    ) -> T | None:
        """None if the literals are unsatisfiable.  Raises _Stop if that stays open."""
        found = self.steps.find(assumed, confirm)
        if found is NoAnswer.GAVE_UP:
            raise _Stop("the solver's budget ran out")
        if found is NoAnswer.SPURIOUS:
            raise _Stop(f"the evaluator cannot confirm {what}")
        return None if isinstance(found, Core | NoAnswer) else found

    def _replay(self, model: Assignment) -> tuple[tuple[State, ...], tuple[Value, ...]] | None:
        """The states and the witnesses of the model, if the evaluator takes them for a behaviour."""
        task, witnesses = self._task, self.steps.read_witnesses(model)
        constants = self.steps.read_constants(model)
        states = tuple(decode_state(state, model) | constants for state in self._states)
        claims = [(claim, s, s) for s in states[:1] for claim in (*task.system.assumed, task.init)]
        claims += ((task.next, *pair) for pair in pairwise(states))
        within = states[: self._constrained]
        claims += ((constraint, s, s) for s in within for constraint in task.constraints)
        claims += ((constraint, *pair) for pair in pairwise(within) for constraint in task.action_constraints)
        if all(
            evaluate_claim(claim, task.system.interpret(s, t, witnesses)) is True for claim, s, t in claims
        ):
            return states, witnesses
        return None

    def _replay_violation(self, name: str, formula: Term, model: Assignment) -> ShortestViolation | None:
        if (found := self._replay(model)) is None:
            return None
        states, witnesses = found
        meaning = self._task.system.interpret(
            states[-2 if name in self._task.steps else -1], states[-1], witnesses
        )
        is_false = evaluate_claim(builtin("~", formula), meaning) is True
        return ShortestViolation(name, states, witnesses) if is_false else None


def _is_defined(circuit: Circuit, value: Symbolic) -> Lit:
    """That the value and all its parts are defined."""
    parts: Elements = []
    whole = TRUE
    if isinstance(value, Choice | Cases):
        whole = circuit.any_case([guard for guard, _ in split(value)])
        parts = [(case, guard) for guard, case in split(value)]
    elif isinstance(value, SymbolicFunction):
        parts = [(value.items[key], guard) for key, guard in value.domain().items()]
    elif isinstance(value, ListedFunction):
        parts = [(part, entry.guard) for entry in value.entries for part in (entry.key, entry.value)]
    elif isinstance(value, ListedSet):
        parts = value.items
    return circuit.and_(
        [whole, *(circuit.or_((-guard, _is_defined(circuit, part))) for part, guard in parts)]
    )


def _assume_defined(circuit: Circuit, value: Symbolic) -> Symbolic:
    """Tell the circuit what the solver has shown, or each step would carry the doubts of all earlier ones."""
    if isinstance(value, Cases) and len(value.items) == 1:
        return _assume_defined(circuit, value.items[0][1])
    if isinstance(value, Choice | Cases) and value.items:
        circuit.note_cover(guard for guard, _ in split(value))
    if isinstance(value, SymbolicFunction) and not value.guards:
        items = {key: _assume_defined(circuit, item) for key, item in value.items.items()}
        return value if items == value.items else replace(value, items=items)
    return value
