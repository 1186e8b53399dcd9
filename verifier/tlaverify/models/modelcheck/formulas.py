"""Formulas and state functions that remember their values.

At first a value is looked up under the variables that the term mentions.  A formula that often misses there
gets a second cache, by cells, and keeps it as long as most lookups hit.  Only the ordinary code reports
errors: if the tracked code fails, the second cache is dropped.
"""

from collections.abc import Callable, Iterable, Sequence
from itertools import repeat, starmap
from typing import Any, Final

from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.term import Term, is_builtin, is_builtin_of
from tlaverify.models.modelcheck.ground import Bindings, GroundCode, compile_ground, ground_conjuncts
from tlaverify.models.modelcheck.keys import KeySpace
from tlaverify.models.modelcheck.trees import Tree, TreeNode
from tlaverify.models.states.cells import Projection
from tlaverify.models.states.problems import FAILURES, NotExplored
from tlaverify.models.states.tracking import CellChange, TrackedState, TrackedSuccessor

_MAX_CACHED: Final = 4096
"""The number of values that are kept by variables.  Breadth-first search often needs recent ones."""
_MAX_TRUE_STEPS: Final = 4 * _MAX_CACHED
"""A state has several steps."""
_MISSES_PER_REVIEW: Final = 4_000
_LOOKUPS_PER_MISS: Final = 2
"""Tracked code is about this much slower than ordinary code."""
_LOOKUPS_PER_TRANSITION: Final = 4
_LOOKUPS_PER_TRIAL: Final = 30_000
"""Several waves, because a wave mostly repeats the values of earlier ones."""
_TRIALS_SKIPPED: Final = 8
_MIN_HIT_RATE: Final = 0.02
"""A lookup and an entry cost about a tenth of a short invariant.  The margin is for costly invariants."""


class _CacheUse:
    """Turns a cache off for a while if it hardly ever hits, as when an invariant reads a history."""

    def __init__(self) -> None:
        self._lookups = self._hits = self._to_skip = 0

    def is_worthwhile(self, lookups: int) -> bool:
        """Whether to use the cache for the next so many lookups."""
        if self._lookups >= _LOOKUPS_PER_TRIAL:
            if self._hits < _MIN_HIT_RATE * self._lookups:
                self._to_skip = _TRIALS_SKIPPED * _LOOKUPS_PER_TRIAL
            self._lookups = self._hits = 0
        if self._to_skip > 0:
            self._to_skip -= lookups
            return False
        self._lookups += lookups
        return True

    def count_hits(self, hits: int) -> None:
        self._hits += hits


class CachedTerm:
    """A term on the steps between keys.  All methods raise NotExplored.

    formula    whether its value is wanted as a bool.
    invariant  whether it is almost always true.  It is then split into conjuncts.
    """

    def __init__(
        self,
        space: KeySpace,
        term: Term,
        bindings: Bindings = (),
        formula: bool = True,
        invariant: bool = False,
    ) -> None:
        instance, reads = space.instance, space.instance.reads(term)
        self._space, self._term, self._bindings = space, term, bindings
        compiled = instance.steady_predicate if formula else instance.function
        self._function = compiled(term, [s for s, _ in bindings])
        self._arguments = tuple(v for _, v in bindings)
        self._now, self._after = space.projection(reads.now), space.projection(reads.after)
        self._is_step, self._split = bool(reads.after), invariant and not reads.after
        self._on_stuttering = is_builtin(term, "[]_") if is_builtin_of(term, ("[]_", "<<>>_")) else None
        self._by_variables: dict[object, Any] = {}
        self._cache_use = _CacheUse()
        self._true_steps: set[tuple[int, int]] = set()
        self._by_cells: list[tuple[Tree, GroundCode]] = []
        self._trackable = formula and instance.is_trackable(term)
        self._plain_calls = self._lookups = self._misses = 0
        self._cached = self._of_step if reads.after else self._of_state
        self.value: Callable[[int, int], Any] = self._afresh if instance.reads_run(term) else self._cached
        """The value on a step.  A state function ignores the second key."""

    def holds_in_all(self, keys: Iterable[int]) -> bool:
        """Whether a state predicate is true for all keys.  It must not read the level."""
        known = self._by_variables
        new = list(dict.fromkeys(map(self._now.mask.__and__, keys)))
        uses_cache = self._cache_use.is_worthwhile(len(new))
        if uses_cache:
            distinct, new = len(new), [key for key in new if not known.get(key)]
            self._cache_use.count_hits(distinct - len(new))
        if not (self._from_cells(new) if self._by_cells else self._holds_plainly(new)):
            return all(map(self._of_state, new, new))
        if len(known) >= _MAX_CACHED + self._space.formula_room:
            known.clear()
        if uses_cache:
            known.update(dict.fromkeys(new, True))
        return True

    def holds_on_all(self, steps: Iterable[tuple[int, int]], changing: Projection | None = None) -> bool:
        """Whether an action is true for all pairs of keys.  It must not read the level.

        changing  if given, only the steps that change one of these cells count.
        """
        mask, moved = self._now.mask | self._after.mask, changing.mask if changing else None
        new = {(key & mask, after & mask) for key, after in steps if moved is None or (key ^ after) & moved}
        new = new - self._true_steps
        if not all(starmap(self._cached, new)):
            return False
        if len(self._true_steps) >= _MAX_TRUE_STEPS + self._space.formula_room:
            self._true_steps.clear()
        self._true_steps |= new
        return True

    def _holds_plainly(self, keys: Sequence[int]) -> bool:
        """Evaluate the predicate in one tight loop.  False leaves the keys to ``_of_state``."""
        if self._trackable:
            return False
        self._space.instance.count_calls(self._function, len(keys))
        try:
            return all(
                map(self._function, self._space.layout.states(keys, self._now), *map(repeat, self._arguments))
            )
        except FAILURES:
            return False

    def require_values(self, keys: Sequence[int]) -> None:
        """Evaluate a state function for all keys, only to meet its errors."""
        if self._by_cells and not self._split:
            # One key stands for all that agree with it on these cells, unless it reads further ones.
            tree = self._by_cells[0][0]
            read = tree.read
            self._evaluate_distinct(keys, self._space.layout.projections[read].mask)
            if self._by_cells and tree.read == read:
                return
        self._evaluate_distinct(keys, self._now.mask)

    def _evaluate_distinct(self, keys: Sequence[int], mask: int) -> None:
        distinct = dict(zip(map(mask.__and__, keys), keys, strict=True))
        charge(Operation.TRANSITION, len(distinct) + len(keys) // _LOOKUPS_PER_TRANSITION)
        for key in distinct.values():
            self.value(key, key)

    def select(self, wanted: bool, key: int, following: Sequence[int]) -> Sequence[int]:
        """The successors of a key for whose steps an action has the wanted truth value."""
        if not self._by_cells:
            return [after for after in following if self.value(key, after) == wanted]
        self._lookups += len(following)
        roots, changed, selected = self._by_cells[0][0].roots, self._after, []
        for after in following:  # the hits of ``_of_step``, without the cost of a call
            found = roots.get((key ^ after) & changed.mask)
            while type(found) is TreeNode:
                found = found.table.get(key & found.field.mask)
            if found is None:
                self._lookups -= 1
                found = self._of_step(key, after)
            if found == wanted:
                selected.append(after)
        return selected

    def _afresh(self, key: int, after: int) -> Any:
        self._by_variables.clear()  # the states do not determine the run
        run, moment_of = self._space.instance.run, self._space.moment_of
        if run.moment is not None or moment_of is None:
            return self._cached(key, after)
        with run.at(moment_of(key)):  # the search for lassos comes after the exploration
            return self._cached(key, after)

    def _of_state(self, key: int, _: int) -> Any:
        if self._by_cells and not self._split:  # a single tree is about as fast as the cache by variables
            tree, code = self._by_cells[0]
            self._lookups += 1
            found = tree.roots.get(0)
            while type(found) is TreeNode:
                found = found.table.get(key & found.field.mask)
            if found is not None or (found := self._track(tree, code, key, 0)) is not None:
                return found
        key &= self._now.mask
        found = self._by_variables.get(key)
        if found is None:
            found = self._from_cells((key,)) if self._by_cells else None
            if not found:
                found = self._evaluate(key)
            self._keep(key, found)
        return found

    def _of_step(self, key: int, after: int) -> Any:
        change = (key ^ after) & self._after.mask
        if not change and self._on_stuttering is not None:
            return self._on_stuttering
        for tree, code in self._by_cells:  # an action has one tree at most
            self._lookups += 1
            found = tree.roots.get(change)
            while type(found) is TreeNode:
                found = found.table.get(key & found.field.mask)
            if found is not None or (found := self._track(tree, code, key, change)) is not None:
                return found
        both = key & self._now.mask, after & self._after.mask
        found = self._by_variables.get(both)
        if found is None:
            self._keep(both, found := self._evaluate(*both))
        return found

    def _keep(self, index: object, value: Any) -> None:
        if len(self._by_variables) >= _MAX_CACHED + self._space.formula_room:
            self._by_variables.clear()
        self._by_variables[index] = value

    def _evaluate(self, key: int, after: int | None = None) -> Any:
        space = self._space
        states = (space.state(key),) if after is None else (space.state(key), space.state(after))
        found = space.instance.call(self._function, *states + self._arguments)
        self._plain_calls += 1
        if self._trackable and self._plain_calls >= space.cells_from:
            self._trackable = False
            self._start_tracking()
        return found

    def _start_tracking(self) -> None:
        instance, whole = self._space.instance, (self._term, self._bindings)
        if not self._is_step and self._now.cells.bit_count() < 2:
            return  # both caches would have the same keys
        try:
            parts = ground_conjuncts(instance, *whole) if self._split else [whole]
            codes = compile_ground(self._space, parts, action=False)
        except NotExplored, RecursionError:
            return
        self._by_cells = [(self._space.forest.tree(), code) for code in codes]

    def _stop_tracking(self) -> None:
        dropped, self._by_cells = self._by_cells, []
        for tree, _ in dropped:
            self._space.forest.clear(tree)

    def _from_cells(self, keys: Sequence[int]) -> bool | None:
        """Whether all conjuncts hold for all keys; None if the ordinary code must decide."""
        charge(Operation.TRANSITION, 1 + len(keys) * len(self._by_cells) // _LOOKUPS_PER_TRANSITION)
        for tree, code in self._by_cells:
            self._lookups += len(keys)
            root = tree.roots.get(0)
            if len(keys) > 1 and type(root) is TreeNode:  # often the first node decides, and few codes occur
                codes = {*map(root.field.mask.__and__, keys)}
                if all(root.table.get(code) is True for code in codes):
                    continue
            for key in keys:
                found = root
                while type(found) is TreeNode:
                    found = found.table.get(key & found.field.mask)
                if found is None:
                    found, root = self._track(tree, code, key, 0), tree.roots.get(0)
                if not found:
                    return found
        return True

    def _track(self, tree: Tree, code: GroundCode, key: int, change: int) -> bool | None:
        space = self._space
        self._misses += 1
        if not self._misses % _MISSES_PER_REVIEW and self._lookups < _LOOKUPS_PER_MISS * self._misses:
            self._stop_tracking()
            return None
        space.instance.count_calls(code.function)
        state = TrackedState(space.tracker, key)
        try:
            if self._is_step:
                after = TrackedSuccessor(state, (CellChange(change),) * len(space.layout.variables))
                found = bool(code.function(state, after, *code.arguments))
            else:
                found = bool(code.function(state, *code.arguments))
        except (*FAILURES, NotExplored):
            self._stop_tracking()
            return None
        space.forest.store(tree, change, key, state.reads, found)
        return found
