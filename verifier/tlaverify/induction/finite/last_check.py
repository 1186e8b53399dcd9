"""Test what the circuits have let pass, with the model checker on the user's own Init, Next and invariants.

The table's rows and columns play no part here, and the circuits only supply states to begin with.  So the
test sees a fault in the splitting, in the encoder, or in the choice of bounds.  It proves nothing.
"""

from collections import Counter, defaultdict, deque
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import partial
from itertools import islice, pairwise
from random import Random
from typing import Final

from tlaverify.induction.finite.draw import DrawnState, DrawTask, draw_states
from tlaverify.induction.finite.problem import FixedSystem, State, evaluate_claim
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, builtin, conjunction
from tlaverify.models.evaluate.action_taken import ActionTaken
from tlaverify.models.evaluate.evaluate import truth
from tlaverify.models.evaluate.reach import Reach
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.explore import Reached, explore
from tlaverify.models.states.explore import State as Row
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.overrides.table import override_of
from tlaverify.models.states.problems import NotExplored, OutOfSteps
from tlaverify.models.systems.system import Action, TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts
from tlaverify.models.traces.trace import Trace, action_between
from tlaverify.solvers.schedule.calls import WorkerCall
from tlaverify.solvers.schedule.run import run_calls
from tlaverify.solvers.schedule.worker_pool import WorkerPool

_DRAWN_STATES: Final = 30
_DRAWN_CONSTANTS: Final = 3
"""The model checker compiles the specification again for each choice of the constants."""
_EXPLORED_STATES: Final = 150
_WALKS: Final = 2
_WALK_STEPS: Final = 25
"""Breadth-first search stays near the initial states, where no bound is exceeded yet."""
_SUCCESSORS: Final = 10
_ITERATIONS: Final = 2_000
"""The work of generated code for one drawn state.  With these limits, most tests take 0.1 s."""
_FIRST_LIMIT: Final = 100
_BUDGET_OF_FORMULA: Final = 60_000
"""The iterations for a conjunct in one state, and in all states."""
_ARGUMENT_ITERATIONS: Final = 2_000
"""A step of a trace is shown without its arguments if they take longer to find."""
_NO_VALUE: Final = (NotExplored, OutOfSteps, RecursionError)
UNTESTED: Final = (
    "the model checker could not test this answer in any step, so it rests on the circuits alone"
)


class LastCheck:
    """The test for one choice of constants.  The methods raise KeyboardInterrupt."""

    def __init__(
        self, system: TransitionSystem, instance: Instance, fixed: FixedSystem, pool: WorkerPool
    ) -> None:
        self._fixed, self._pool = fixed, pool
        self._system = replace(system, module=instance.system.module)
        # A lemma from the command line may use definitions that the model's module lacks.
        known = instance.system.definitions
        more = {s: own for s, own in system.definitions.items() if s not in known and not override_of(s)}
        self._with_actions = instance.for_system(self._system, more)
        whole = Action("Next", (), system.next, system.place)
        self._instance = instance.for_system(replace(self._system, actions=(whole,)), more)
        self._instance.work.is_bounded = True
        self._reached: Reached | None = None
        self._spent: Final = Counter[Term]()
        self._limits: Final = defaultdict[Term, int](lambda: _FIRST_LIMIT)
        self._has_value = self._has_stepped = False

    @property
    def has_tested(self) -> bool:
        """Whether the model checker has taken a step, and has evaluated a formula about the state."""
        return (self._has_value and self._has_stepped) or not self._system.variables

    def find_violations(
        self,
        invariants: Mapping[str, Term],
        constraints: Iterable[Term] = (),
        action_constraints: Iterable[Term] = (),
    ) -> dict[str, Trace]:
        """Explore briefly from some initial states.  Returns a behaviour for each false invariant.

        An invariant may be an action, which each step must satisfy.
        """
        keep, allow = (
            self._compile(conjunction([*constraints])),
            self._compile(conjunction([*action_constraints])),
        )
        tests = {name: self._compile(formula) for name, formula in invariants.items()}
        steps = {name: tests.pop(name) for name, f in invariants.items() if self._instance.reads(f).after}
        violating: dict[str, tuple[Row, ...]] = {}

        def visit(state: Row) -> bool:
            for name, holds in tests.items():
                if name not in violating and holds(state) is False:
                    violating[name] = (state,)
            return bool(violating) and len(violating) == len(invariants)

        def allows(*step: Row) -> bool:
            self._has_stepped = True
            violating.update(
                {n: step for n, holds in steps.items() if n not in violating and holds(*step) is False}
            )
            return allow(*step) is True

        starts = self._list_initial_states()
        with suppress(*_NO_VALUE):
            self._reached = explore(
                self._instance,
                _EXPLORED_STATES,
                lambda s: keep(s) is True,
                visit,
                allows,
                starts=starts,
                answers=_DRAWN_STATES,
            )
        if (reached := self._reached) is None:
            return {}

        def list_path(number: int) -> list[Row]:
            return [reached.states[earlier] for earlier in reached.path_to(number)]

        paths = {
            name: [*list_path(reached.states.index(end[0])), *end[1:]] for name, end in violating.items()
        }
        for seed in range(_WALKS if len(reached.states) == _EXPLORED_STATES and not paths else 0):
            path = list_path(len(reached.states) - 1 - seed)
            for state in self._walk(path[-1], Random(seed)):
                if not allows(path[-1], state) or keep(state) is not True:
                    break
                path.append(state)
                visit(state)
                paths = {
                    name: [*path] for name, end in violating.items() if end == (*path[-len(end) :],)
                } | paths
        return {
            name: make_trace(
                self._with_actions, self._fixed, invariants[name], [*map(self._name_values, path)]
            )
            for name, path in paths.items()
        }

    def _walk(self, state: Row, random: Random) -> Iterator[Row]:
        for _ in range(_WALK_STEPS):
            if not (successors := [after for after in self._list_successors(state) if after != state]):
                return
            yield (state := random.choice(successors))

    def _list_successors(self, state: Row) -> list[Row]:
        """The first few."""
        found: list[Row] = []
        with suppress(*_NO_VALUE), self._instance.allowing(_ITERATIONS, answers=1):
            for after in islice(self._instance.successors(state), _SUCCESSORS):
                found.append(after)
        self._has_stepped |= bool(found)
        return found

    def find_deadlock(self) -> Trace | None:
        """The behaviour to the first explored state that has no successor; None if there is none."""
        if (reached := self._reached) is None:
            return None
        ends = sorted(set(range(len(reached.states))).difference(reached.parents))
        with suppress(*_NO_VALUE), self._instance.allowing(_ITERATIONS * _DRAWN_STATES, answers=1):
            for number in (number for number in ends if self._lacks_successor(reached.states[number])):
                path = [self._name_values(reached.states[earlier]) for earlier in reached.path_to(number)]
                goal = builtin("ENABLED", self._system.next)
                return replace(make_trace(self._with_actions, self._fixed, goal, path), fault="a deadlock")
        return None

    def is_deadlock(self, state: State) -> bool:
        """Whether the evaluator or the model checker confirms that the state has no successor."""
        enabled = builtin("ENABLED", self._fixed.rename(self._system.next))
        if truth(enabled, self._fixed.interpret(state, None, ())) is False:
            return True
        with suppress(*_NO_VALUE), self._instance.allowing(_BUDGET_OF_FORMULA):
            return self._lacks_successor(tuple(state[variable] for variable in self._system.variables))
        return False

    def _lacks_successor(self, state: Row) -> bool:
        return next(self._instance.successors(state), None) is None and not self._instance.reach.cut

    def find_fault(
        self, state: State, witnesses: Sequence[Value], formulas: Iterable[Term]
    ) -> NotExplored | None:
        """The error of the specification in a formula about the state, or in a step from it.

        Where a step chooses any number, it tries those among the ``witnesses``.
        """
        row = tuple(state[variable] for variable in self._system.variables)
        reach = Reach({0, *(value for value in witnesses if isinstance(value, int))})
        instance = self._instance.for_system(self._instance.system, reach=reach)
        try:
            with instance.allowing(_BUDGET_OF_FORMULA):
                successors = partial(instance.successors, row)
                for formula in formulas:
                    steps = ((row, t) for t in successors()) if instance.reads(formula).after else [(row,)]
                    for step in steps:
                        instance.call(instance.predicate(formula), *step)
                deque(successors(), 0)  # evaluates Next for its errors only
        except _NO_VALUE as error:
            return error if isinstance(error, NotExplored) and error.fault else None
        return None

    def find_breaking_step(self, assumed: Term, invariant: Term) -> tuple[State, State] | None:
        """A step from a drawn state of ``assumed`` to one in which the invariant is false."""
        holds = self._compile(invariant)
        for drawn in _draw(DrawTask(self._fixed, assumed, False, _DRAWN_STATES), self._pool):
            for after in self._list_successors(self._as_row(drawn)):
                if holds(after) is False and self._is_real(drawn, assumed):
                    return drawn.state, self._name_values(after)
        return None

    def _list_initial_states(self) -> list[Row]:
        """The model checker lists the states in order, so its first few are alike.  Drawn ones differ."""
        listed: list[Row] = []
        with suppress(*_NO_VALUE), self._instance.allowing(_ITERATIONS, answers=1):
            for state in islice(self._instance.initial(), _DRAWN_STATES):
                listed.append(state)
            if len(listed) < _DRAWN_STATES and not self._instance.reach.cut:
                return listed
        init = self._system.init
        drawn = _draw(DrawTask(self._fixed, init, True, _DRAWN_STATES), self._pool)
        return [*listed, *(self._as_row(one) for one in drawn if self._is_real(one, init))]

    def _compile(self, formula: Term) -> Callable[..., bool | None]:
        """The truth of the formula in a state, or in a step; None if it is not known.

        One conjunct that is too costly, such as Apalache's types with ``\\E A \\in SUBSET S``, must not
        keep the others from being tested.
        """
        parts = [*map(self._remember, all_conjuncts(formula, self._instance.own_definitions))]

        def holds(*states: Row) -> bool | None:
            values = {part(states) for part in parts}
            if False in values:
                return False
            return None if None in values else True

        return holds

    def _remember(self, formula: Term) -> Callable[[Sequence[Row]], bool | None]:
        """Most steps leave the variables of a conjunct alone, so it needs one value for many states."""
        reads = self._instance.reads(formula)
        if reads.after or self._instance.reads_run(formula):
            return partial(self._evaluate, formula)
        evaluate = self._instance.remembering(formula, lambda state: self._evaluate(formula, [state]))
        return lambda states: evaluate(states[0])

    def _evaluate(self, formula: Term, states: Sequence[Row]) -> bool | None:
        """Each formula has a budget.  The more iterations it needs in a state, the fewer states it gets."""
        instance = self._instance
        states = states if instance.reads(formula).after else states[:1]
        while (spent := self._spent[formula] + (limit := self._limits[formula])) <= _BUDGET_OF_FORMULA:
            self._spent[formula] = spent
            # Generated code asks the evaluator for what it cannot list, which takes a thousand times as long.
            answers = 2 if limit > _ITERATIONS * 2 else 0
            try:
                with instance.allowing(limit, answers=answers):
                    value = bool(instance.call(instance.predicate(formula), *states))
            except OutOfSteps:
                self._limits[formula] *= 4
                continue
            except NotExplored, RecursionError:
                return None
            self._has_value |= bool(instance.reads(formula).now or instance.reads(formula).after)
            return value
        return None

    def _is_real(self, drawn: DrawnState, formula: Term) -> bool:
        meaning = self._fixed.interpret(drawn.state, None, drawn.witnesses)
        return evaluate_claim(self._fixed.rename(formula), meaning) is True

    def _as_row(self, drawn: DrawnState) -> Row:
        return tuple(drawn.state[variable] for variable in self._system.variables)

    def _name_values(self, row: Row) -> State:
        return dict(zip(self._system.variables, row, strict=True))


def list_last_checks(
    system: TransitionSystem, instance: Instance, fixed: FixedSystem, pool: WorkerPool
) -> Iterator[LastCheck]:
    """The test for the instance, or one for each of a few drawn values of its unknown constants."""
    if not fixed.unknowns:
        yield LastCheck(system, instance, fixed, pool)
        return
    for drawn in _draw(
        DrawTask(replace(fixed, variables=()), builtin("TRUE"), False, _DRAWN_CONSTANTS), pool
    ):
        known = replace(fixed, constants={**fixed.constants, **drawn.state}, unknowns={}, assumed=())
        meaning = known.interpret({}, None, drawn.witnesses)
        if all(truth(formula, meaning) is True for formula in fixed.assumed):
            yield LastCheck(system, instance.for_system(instance.system, constants=drawn.state), known, pool)


def _draw(task: DrawTask, pool: WorkerPool) -> list[DrawnState]:
    results: list[object] = []
    run_calls([WorkerCall(draw_states, task)], pool, lambda _, result: results.append(result))
    return [result for result in results if isinstance(result, DrawnState)]


def make_trace(
    instance: Instance,
    fixed: FixedSystem,
    goal: Term,
    states: Sequence[State],
    witnesses: tuple[Value, ...] = (),
) -> Trace:
    """The behaviour, with the names of its actions."""
    system = instance.system

    def name_step(before: State, after: State) -> ActionTaken:
        meaning = fixed.interpret(before, after, witnesses)
        for number, action in enumerate(system.actions):
            if truth(fixed.rename(action.closed), meaning) is True:
                rows = (tuple(state[v] for v in system.variables) for state in (before, after))
                with suppress(*_NO_VALUE), instance.allowing(_ARGUMENT_ITERATIONS):
                    return action_between(instance, number, *rows)
                return ActionTaken(action.name)
        return ActionTaken("Next")

    values = tuple({v: state[v] for v in system.variables} for state in states)
    return Trace(instance, goal, values, tuple(name_step(*step) for step in pairwise(states)))
