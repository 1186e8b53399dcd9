"""The steps of a state, from the results that each action remembers.

At first an action keeps its results under the variables that it mentions.  If it often misses, it is split
into ground actions, which keep theirs under the cells that they read.  It goes back for good if that saves
too little, or if the tracked code fails; so only the ordinary code reports errors.  The steps and their order
are the same either way.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cached_property
from itertools import repeat
from math import ceil
from typing import Final

from msgspec import Struct, field

from tlaverify.kernel.mentions import symbols_under
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_existential, is_variable
from tlaverify.kernel.term import Kind, Let, Term, is_builtin, is_builtin_of
from tlaverify.models.modelcheck.ground import (
    GroundCode,
    GroundTerm,
    compile_ground,
    ground_actions,
    tlc_actions,
)
from tlaverify.models.modelcheck.keys import CaseName, CaseResult, KeySpace, Steps
from tlaverify.models.modelcheck.trees import GUARD_BITS, Tree, TreeNode
from tlaverify.models.states.cells import Projection
from tlaverify.models.states.explore import State
from tlaverify.models.states.memo import Memo
from tlaverify.models.states.overrides.run import Moment
from tlaverify.models.states.problems import FAILURES, NotExplored
from tlaverify.models.states.tracking import TrackedState
from tlaverify.models.systems.unfold import components, unfold_call

type OnFailure = Callable[[int, NotExplored], None]

_STATES_PER_REVIEW: Final = 1_000
_MIN_MISS_RATE: Final = 0.01
"""An action that misses less often by variables has nothing to gain."""
_TRIAL_MISSES: Final = 4_000
"""The hit rate by cells is judged only after this many misses."""
_MAX_MISS_RATE: Final = 0.5
_USELESS_MISS_RATE: Final = 0.85
"""Storing a result costs about a sixth of computing it."""
_STATES_WITHOUT_STORING: Final = 30_000
"""After each further trial in vain, the pause is twice as long."""
_MAX_CACHED: Final = 4096
_GUARD_SHARE: Final = 0.25
"""Most ground actions of a joined case stop at their guard, which counts as this share of a call.

The share is an estimate, not a measurement.
"""


class _Action(Struct, eq=False):
    """One of the system's actions.

    active     the indices of the variables that it uses.
    depends    the cells that determine its steps.
    trackable  whether the cache by cells is still to be tried.
    stores     whether its results are kept now.
    pause      the number of states for which it keeps none.
    joined     whether its cases that read the same cells have been joined.
    states, misses  counted since it has its present ``cases``.
    """

    number: int
    successors: Callable[[State], list[State]]
    active: list[int]
    depends: Projection
    reads_run: bool
    trackable: bool
    cases: list[_Case] = field(default_factory=list)
    stores: bool = True
    pause: int = 0
    joined: bool = False
    states: int = 0
    misses: int = 0


class _Case(Struct, eq=False):
    """Neighbouring ground actions with their tracked code, or a whole action without.

    name         means the same in all processes, although each chooses its own cases.
    least_calls  what the meter counts for a miss without steps.
    """

    action: _Action
    tree: Tree
    codes: Sequence[GroundCode]
    name: CaseName
    least_calls: int = 1


class _Guards:
    """Finds the cases that may be enabled.  Many begin with the same cell, such as ``pc[p]``.

    tables  for each such cell and its code, a bit for each case that is known to be disabled.
    others  for a union of such bits, the remaining cases.
    """

    def __init__(self, cases: list[_Case]) -> None:
        self.named: Final = {case.name: case for case in cases}
        self._groups: dict[Projection, list[tuple[int, _Case]]] = {}
        for index, case in enumerate(cases):
            root = case.tree.roots.get(0)
            if type(root) is TreeNode and root.field.mask.bit_count() <= GUARD_BITS:
                self._groups.setdefault(root.field, []).append((1 << index, case))
        self.tables: Final[list[tuple[Projection, dict[int, int]]]] = [
            (guard, {}) for guard, group in self._groups.items() if len(group) > 1
        ]
        self.others: Final = Memo[int, list[_Case]](
            lambda disabled: [case for i, case in enumerate(cases) if not disabled >> i & 1], _MAX_CACHED
        )

    def learn(self, key: int) -> None:
        """Fill the tables for a key whose steps were just computed."""
        for guard, table in self.tables:
            if (code := key & guard.mask) not in table:
                roots = ((bit, case.tree.roots.get(0)) for bit, case in self._groups[guard])
                table[code] = sum(
                    bit
                    for bit, root in roots
                    if type(root) is TreeNode and root.field is guard and root.table.get(code) == ()
                )


class _TrackingFailed(Exception):
    """The cases of an action were replaced in the middle of a state."""


class CachedTransitions:
    """The next-state relation on keys.  The constructor raises NotExplored if it cannot be compiled."""

    def __init__(self, space: KeySpace) -> None:
        self._space = space
        self._actions = [self._compile(number) for number, _ in enumerate(space.instance.system.actions)]
        self._guards = self._new_guards()
        self._regroup = False
        self._period = self._until_review = int(min(space.cells_from, _STATES_PER_REVIEW))
        self._shared = Memo[Steps, Steps](lambda steps: steps, _MAX_CACHED)

    def _compile(self, number: int) -> _Action:
        instance = self._space.instance
        formula, variables = instance.system.actions[number].closed, instance.system.variables
        mentioned = symbols_under(_active_parts(formula, instance.definitions), instance.definitions)
        used = {symbol for symbol in mentioned if symbol.kind is Kind.VARIABLE}
        reads_run = instance.reads_run(formula)
        action = _Action(
            number,
            instance.action(number),
            active=[i for i, variable in enumerate(variables) if variable in used],
            depends=self._space.projection(used),
            reads_run=reads_run,
            stores=not reads_run,
            trackable=instance.is_trackable(formula),
        )
        action.cases = [_Case(action, self._space.forest.tree(), (), (number, 0, 0))]
        return action

    def steps(self, key: int, failed: OnFailure | None = None) -> list[tuple[int, int]]:
        """The ``Steps`` of a state in the order of the actions; some may occur twice.

        failed  called with the key and the error if an action cannot be evaluated; by default, the error
                is raised.
        """
        self._until_review -= 1
        if self._until_review < 0:
            self._review()
        guards, disabled, known = self._guards, 0, True
        for guard, table in guards.tables:
            try:
                disabled |= table[key & guard.mask]
            except KeyError:
                known = False
        steps: list[tuple[int, int]] = []
        for case in guards.others[disabled]:
            found = case.tree.roots.get(0)
            while type(found) is TreeNode:
                found = found.table.get(key & found.field.mask)
            if found:
                steps += found
            elif found is None:
                try:
                    if case.action.stores:
                        steps += self._miss(case, key)
                    else:
                        steps += self._compute(case.action, key)
                except _TrackingFailed:
                    return self.steps(key, failed)
                except NotExplored as error:
                    if failed is None:
                        raise
                    failed(key, error)
        if not known:
            guards.learn(key)
        return steps

    @cached_property
    def subactions(self) -> list[tuple[int, GroundTerm]]:
        """The parts into which TLC splits Next, each with the index of its action."""
        instance = self._space.instance
        numbered = enumerate(instance.system.actions)
        return [
            (number, part) for number, action in numbered for part in tlc_actions(instance, action.closed)
        ]

    def steps_in_turn(
        self, key: int, level: int, subactions: Iterable[tuple[int, GroundTerm]], failed: OnFailure
    ) -> Iterator[tuple[int, int]]:
        """Like ``steps``, for actions with effects: a step is computed after the previous one is checked."""
        space, before = self._space, self._space.state(key)
        for number, (formula, bindings) in subactions:
            try:
                for after in space.instance.successors_in_turn(formula, dict(bindings), before, level):
                    yield number, key ^ space.key(after)
            except NotExplored as error:
                failed(key, error)

    def action_between(self, before: int, after: int) -> int:
        """The index of the first action that has this step, according to the ordinary code."""
        for action in self._actions:
            try:
                if (action.number, before ^ after) in self._compute(action, before):
                    return action.number
            except NotExplored:
                continue
        for action in self._actions:
            if action.reads_run:  # the registers have changed since the step
                return action.number
        raise AssertionError("no action has this step")

    def adopt(self, results: Iterable[CaseResult]) -> None:
        """Keep what another process has computed, if this one has the same cases."""
        for name, key, reads, steps in results:
            if (case := self._guards.named.get(name)) is not None:
                self._space.forest.store(
                    case.tree, 0, key, reads, self._shared[steps], size=1 + len(steps) // 4
                )

    def _miss(self, case: _Case, key: int) -> Steps:
        """Compute the steps of a case, and keep them."""
        space, action = self._space, case.action
        action.misses += 1
        steps: Steps = ()
        if not case.codes:
            steps, reads = tuple(self._compute(action, key)), [action.depends.cells]
        else:
            state, rows, calls = TrackedState(space.tracker, key), [], case.least_calls
            try:
                for code in case.codes:
                    rows += code.function(state, *code.arguments)
                if rows:
                    steps = tuple(zip(repeat(action.number), state.changes(rows, action.active)))
                    calls = max(min(len(rows), len(case.codes)), calls)
            except (*FAILURES, NotExplored):
                self._replace_cases(action, [()])
                raise _TrackingFailed from None
            reads = state.reads
            space.instance.count_calls(case.codes[0].function, calls)
        # The other actions miss so often that their results are not worth sending.
        if space.news is not None and (case.codes or action.trackable):
            space.news.append((case.name, key, reads, steps))
        space.forest.store(case.tree, 0, key, reads, self._shared[steps], size=1 + len(steps) // 4)
        return steps

    def _compute(self, action: _Action, key: int) -> list[tuple[int, int]]:
        """The steps of an action, according to the ordinary code."""
        space = self._space
        before = space.state(key)
        if action.reads_run and space.moment_of is not None:
            with space.instance.run.at(Moment(space.moment_of(key).level)):
                states = action.successors(before)
        else:
            states = action.successors(before)
        steps, parts = [], space.layout.variables
        for after in states:
            change = 0
            for i in action.active:
                if after[i] is not before[i]:
                    change ^= parts[i].codes[after[i]] ^ key & parts[i].field.mask
            steps.append((action.number, change))
        return steps

    def _review(self) -> None:
        """Choose each action's cache by its hit rate."""
        self._until_review = self._period
        if self._regroup:  # the new cases have shown by now what they read first
            self._guards, self._regroup = self._new_guards(), False
        for action in self._actions:
            action.states += self._period
            if action.trackable:
                if action.states >= self._space.cells_from and action.misses > _MIN_MISS_RATE * action.states:
                    self._start_tracking(action)
            elif any(case.codes for case in action.cases):
                self._review_tracking(action)
            elif action.states >= _TRIAL_MISSES and not action.reads_run:
                self._review_storing(action)

    def _review_storing(self, action: _Action) -> None:
        """An action that seldom hits, like that of a counter, keeps no results for a while."""
        if action.stores:
            action.stores = action.misses < _USELESS_MISS_RATE * action.states
            action.pause = 0 if action.stores else max(_STATES_WITHOUT_STORING, 2 * action.pause)
        elif action.states >= action.pause:
            action.stores = True
        else:
            return
        action.states = action.misses = 0

    def _review_tracking(self, action: _Action) -> None:
        if not action.joined and action.misses > 2 * self._space.cells_from:
            action.joined = True
            if len(runs := _alike(action.cases)) < len(action.cases):
                self._replace_cases(action, runs)
        elif action.misses > max(_TRIAL_MISSES, _MAX_MISS_RATE * action.states * len(action.cases)):
            self._replace_cases(action, [()])

    def _start_tracking(self, action: _Action) -> None:
        instance, action.trackable = self._space.instance, False
        try:
            parts = ground_actions(instance, instance.system.actions[action.number].closed)
            codes = compile_ground(self._space, parts, action=True)
        except NotExplored, RecursionError:
            return
        self._replace_cases(action, [[code] for code in codes])

    def _replace_cases(self, action: _Action, runs: Iterable[Sequence[GroundCode]]) -> None:
        forest = self._space.forest
        for case in action.cases:
            forest.clear(case.tree)
        cases, start = [], 0
        for codes in runs:
            name = action.number, start, len(codes)
            cases.append(_Case(action, forest.tree(), codes, name, ceil(len(codes) * _GUARD_SHARE)))
            start += len(codes)
        action.cases = cases
        action.states = action.misses = 0
        self._guards, self._regroup = self._new_guards(), True

    def _new_guards(self) -> _Guards:
        return _Guards([case for action in self._actions for case in action.cases])


class StateSpace(KeySpace):
    """The keys of an instance, with the steps between them."""

    @cached_property
    def transitions(self) -> CachedTransitions:
        return CachedTransitions(self)

    @property
    def has_compiled_actions(self) -> bool:
        return "transitions" in vars(self)

    def successors(self, key: int, failed: OnFailure | None = None) -> list[int]:
        """The second states of ``CachedTransitions.steps``."""
        return [key ^ change for _, change in self.transitions.steps(key, failed)]


def _alike(cases: Iterable[_Case]) -> list[list[GroundCode]]:
    """Join neighbours of which one reads all that the other does, like those of ``Write(p, value)``.

    Apart, they would all miss in the same states.
    """
    runs: list[list[GroundCode]] = []
    read = 0
    for case in cases:
        if not runs or read | case.tree.read not in (read, case.tree.read):
            runs.append([])
            read = 0
        runs[-1] += case.codes
        read |= case.tree.read
    return runs


def _active_parts(action: Term, definitions: Definitions) -> Iterator[Term]:
    """The parts of the action, without the variables in its UNCHANGED conjuncts.

    Every step keeps a variable that none of these parts mentions, and its value does not affect the step.
    """
    steps: Iterable[Term] = ()
    tests: Iterable[Term] = ()
    if (body := unfold_call(action, definitions)) is not None:
        steps = (body,)
    elif is_builtin_of(action, ("/\\", "\\/")):
        steps = action.args
    elif is_builtin(action, "IF"):
        tests, steps = action.args[:1], action.args[1:]
    elif isinstance(action, Let) or is_existential(action):
        tests, steps = [c for c in children(action) if c is not action.body], (action.body,)
    elif is_builtin(action, "UNCHANGED"):
        parts = components(action.args[0], definitions)
        tests = [p for p in parts if not is_variable(p)]
    elif not (is_builtin(action, "=") and _is_copy(*action.args)):
        tests = (action,)
    for step in steps:
        yield from _active_parts(step, definitions)
    yield from tests


def _is_copy(left: Term, right: Term) -> bool:
    """Whether the sides are those of ``x' = x``."""
    return is_variable(right) and is_builtin(left, "'") and left.args[0] == right
