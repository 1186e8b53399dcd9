"""Evaluate the propositional parts of a temporal formula on the steps of a state graph."""

from collections import defaultdict
from collections.abc import Callable, Sequence
from functools import cache, partial
from itertools import filterfalse, islice
from math import inf
from typing import Any, Final

from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.term import Term, is_builtin, ref
from tlaverify.models.modelcheck.formulas import CachedTerm
from tlaverify.models.modelcheck.ground import Bindings, GroundCode, GroundTerm, compile_ground
from tlaverify.models.modelcheck.machine_closure import action_name
from tlaverify.models.modelcheck.tableau import StreettPair
from tlaverify.models.modelcheck.temporal import Ltl, StepAtom
from tlaverify.models.modelcheck.transitions import StateSpace
from tlaverify.models.modelcheck.trees import TreeNode
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import FAILURES, NotExplored, OutOfSteps
from tlaverify.models.states.tracking import TrackedState
from tlaverify.models.systems.actions import disjuncts
from tlaverify.models.systems.unfold import components

type StepTest = Callable[[int, int], bool]
type BatchTest = Callable[[Sequence[Any]], bool]
type StepFilter = Callable[[int, Sequence[int]], Sequence[int]]

_FEW_EDGES: Final = 3
"""So many steps are tested as fast as they are generated."""
_MAX_STEPS: Final = 200
_MAX_ITERATIONS: Final = 5_000
"""The limits for generating the steps of one state.  An action in a property may allow far more than Next."""


class StepTests:
    """Compiles propositional formulas to tests of a step between two keys.  Both raise NotExplored."""

    def __init__(self, space: StateSpace) -> None:
        self.instance: Final = space.instance
        self._atom = cache(partial(CachedTerm, space))
        self._generated, self._cells_from = cache(partial(_GeneratedSteps, space)), space.cells_from
        self._tests = cache(self._compiled)
        self.unfair_stops: Final[defaultdict[StreettPair, set[int]]] = defaultdict(set)
        """For a fairness condition, keys in which stuttering violates it.  Each product meets them."""

    def __call__(self, formula: Ltl) -> StepTest:
        return self._tests(formula)

    def is_action(self, formula: Ltl) -> bool:
        """Whether the test looks at the second key."""
        if isinstance(formula, StepAtom):
            return bool(self.instance.reads(formula.term).after)
        return any(map(self.is_action, formula.args))

    def selection(self, formula: Ltl) -> StepFilter:
        """A function that gives those successors of a key whose steps satisfy the formula."""
        if not self.is_action(formula):
            holds = self(formula)
            return lambda key, following: following if holds(key, key) else ()
        if isinstance(formula, StepAtom):
            return self._atom_selection(formula)
        parts = [self.selection(part) for part in formula.args]

        def select_any(key: int, following: Sequence[int]) -> Sequence[int]:
            rest = following
            for part in parts:
                if len(chosen := part(key, rest)) == len(rest):
                    return following
                if chosen:
                    rest = _without(rest, chosen)
            return () if rest is following else _without(following, rest)

        def select_all(key: int, following: Sequence[int]) -> Sequence[int]:
            for part in parts:
                following = following and part(key, following)
            return following

        return select_any if formula.op == "or" else select_all

    def _atom_selection(self, atom: StepAtom) -> StepFilter:
        """Few edges of a state are steps of ``<<A>>_v``, so generating those is faster than testing all."""
        test, wanted = self._atom(atom.term, atom.bindings).select, atom.positive
        generated = self._generated(atom.term, atom.bindings).changes
        # Each filter counts for itself, so that the method does not depend on what else its process has done.
        delay = self._cells_from

        def select(key: int, following: Sequence[int]) -> Sequence[int]:
            nonlocal delay
            if len(following) <= _FEW_EDGES or (delay := delay - 1) > 0:
                return test(wanted, key, following)
            if (changes := generated(key)) is None:
                delay = inf
                return test(wanted, key, following)
            if not changes:
                return () if wanted else following
            return [after for after in following if (key ^ after in changes) is wanted]

        return select

    def require_values(self, predicate: StepAtom, keys: Sequence[int]) -> None:
        """Evaluate a state predicate in these states.  Raises NotExplored."""
        self._atom(predicate.term, predicate.bindings).require_values(keys)

    def _compiled(self, formula: Ltl) -> StepTest:
        if isinstance(formula, StepAtom):
            holds = self._atom(formula.term, formula.bindings).value
            return holds if formula.positive else lambda s, t: not holds(s, t)
        parts, decisive = [self(a) for a in formula.args], formula.op == "or"

        def junction(key: int, after: int) -> bool:
            for part in parts:
                if part(key, after) == decisive:
                    return decisive
            return not decisive

        return parts[0] if len(parts) == 1 else junction


def _without(keys: Sequence[int], unwanted: Sequence[int]) -> list[int]:
    return [*filterfalse(set(unwanted).__contains__, keys)]


def _calls_only_next(action: Term, instance: Instance) -> bool:
    """Whether the exploration generates the same definitions.  Generating other actions could hide errors."""
    system, definitions = instance.system, instance.own_definitions
    own = (
        part
        for listed in disjuncts(system.next, definitions, system.place)
        for part in conjuncts(listed.formula)
    )
    known = set(map(action_name, own))
    steps = [part for part in conjuncts(action) if mentions_next(part, definitions)]
    return len(steps) == 1 and all(
        action_name(a.formula) in known for a in disjuncts(steps[0], definitions, system.place)
    )


class _GeneratedSteps:
    """The steps of ``<<A>>_v`` as changes of the key, kept under the cells that A reads."""

    def __init__(self, space: StateSpace, action: Term, bindings: Bindings) -> None:
        self._space, self._tree = space, space.forest.tree()
        self._action: GroundTerm | None = None
        """None unless the action has that form, Next calls the actions in A, and v consists of variables."""
        if is_builtin(action, "<<>>_") and space.instance.is_trackable(action):
            parts = set(components(action.args[1], space.instance.own_definitions))
            variables = [v for v in space.instance.system.variables if ref(v) in parts]
            if len(variables) == len(parts) and _calls_only_next(action.args[0], space.instance):
                # Different keys may hold values that cannot be compared, so the code tests the subscript.
                self._action = action, bindings
        self._code: GroundCode | None = None

    def changes(self, key: int) -> frozenset[int] | None:
        """All steps from a state; None if they cannot be listed, as when a variable gets no value."""
        found = self._tree.roots.get(0)
        while type(found) is TreeNode:
            found = found.table.get(key & found.field.mask)
        return self._generate(key) if found is None else found

    def _generate(self, key: int) -> frozenset[int] | None:
        if self._action is None:
            return None
        space, instance = self._space, self._space.instance
        state = TrackedState(space.tracker, key)
        try:
            with instance.trying(_MAX_ITERATIONS):
                code = self._code = self._code or compile_ground(space, [self._action], action=True)[0]
                rows = [*islice(code.function(state, *code.arguments), _MAX_STEPS)]
            if len(rows) == _MAX_STEPS:
                return None
            steps = state.changes(rows, range(len(space.layout.variables)))
            # With other arguments than in Next, the action may have values that TLC cannot compare.
            if steps and not {*steps} <= {change for _, change in space.transitions.steps(key)}:
                return None
        except (*FAILURES, NotExplored, OutOfSteps):
            return None
        changes = frozenset(steps)
        instance.count_calls(code.function)
        space.forest.store(self._tree, 0, key, state.reads, changes, size=4 + len(changes))
        return changes
