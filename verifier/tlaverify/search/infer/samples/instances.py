"""The small instances in which the search looks for an invariant."""

from collections.abc import Callable, Container, Iterable, Iterator, Mapping
from contextlib import suppress
from copy import copy
from functools import cache, cached_property, partial
from typing import Final

from tlaverify.explain.counterexample.finite_search import Counterexample
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Num, Symbol, conjunction, is_builtin, is_builtin_of
from tlaverify.models.evaluate.reach import Reach
from tlaverify.models.evaluate.values import FiniteFunction, Value, pairs
from tlaverify.models.states.bounds import StateBounds, numbers_in
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.states.walks import spread
from tlaverify.models.systems.numerals import numerals_in
from tlaverify.models.traces.trace import Trace, TraceSearch, Violated, search_instance
from tlaverify.search.infer.samples.dimensions import (
    MAX_ELEMENTS,
    MAX_NUMBERS,
    TEST_STATES,
    Dimensions,
    find_dimensions,
    list_subterms,
)
from tlaverify.search.infer.samples.sample import Sample
from tlaverify.search.infer.sizes import SizeChange, SizeKind, Sizes, vary_sizes

_MAX_WRITTEN: Final = 1_000
"""The largest number that is taken from a counterexample.  Circuits and samples grow quickly with it."""
SEARCH_STATES: Final = 4000
"""The states of an instance in which lemmas are sought.  Each ground atom is evaluated in all of them."""
_MAX_MODEL_NUMBERS: Final = 10
"""Each number from the user's model multiplies the ground instances of the atoms."""
_POOR_SAMPLE: Final = 20
"""If the user's model has this many times the states of each small instance, it is searched first.

The small ones then probably disable some action.
"""
_STATES_PER_START: Final = 4
"""One in so many states of a sample is from the breadth-first search.  Walks from those get deeper."""
_SMALLER_STATES: Final = 300
_LARGER_STATES: Final = 1500
"""These instances only hold lemmas, and a smaller one has few states."""
_ANY_LENGTH: Final = 1_000_000
"""Stands for no limit."""


class Instances:
    """Makes instances of a problem, and explores them.

    limit      the largest number of states explored in each instance.
    sequences  whether the length of sequences is a size of its own, apart from the range of numbers.
    refused    why an instance could not be explored.
    doubtful   a behaviour that violates the goal in an instance for which an ASSUME could not be decided.
    """

    def __init__(self, problem: Problem, limit: int = SEARCH_STATES, sequences: bool = False) -> None:
        self.problem = problem
        system = problem.system
        parts = reached_subterms(problem.typing.types.values(), system.definitions)
        self._sequences = self._spread = sequences
        self._width: Final = max((len(t.args) for t in parts if is_builtin_of(t, ("\\X", "<<>>"))), default=1)
        self.limit: Final = limit
        is_infinite = any(is_builtin_of(t, ("Nat", "Int", "Seq")) for t in list_subterms(problem))
        texts = (system.init, system.next, problem.goal, *problem.related, *problem.typing.types.values())
        written = {n.value for n in numerals_in(system, texts)}
        self._counts: Final = is_infinite or any(n > 1 for n in written)
        self._large: Final = frozenset(n for n in written if n >= MAX_NUMBERS)
        self._written = self._large
        self._lowest: Final = self._find_least_number()
        self._made: Final[dict[Sizes, Sample | None]] = {}
        self._seen: Final[set[tuple[object, ...]]] = set()
        self._partial: Final[dict[tuple[object, ...], TraceSearch]] = {}
        self._checked: set[Sample] = set()
        self.sample_model: Final = cache(self._sample_model)
        self._has_begun = False
        self.largest = Sizes((), 2)
        self.refused: NotExplored | None = None
        self.doubtful: Trace | None = None

    def copy_for_goal(self, problem: Problem) -> Instances:
        """The same instances and samples, for a problem with another goal."""
        other = copy(self)
        other.problem, other.doubtful, other._checked = problem, None, set()
        return other

    def _sample_model(self) -> Sample | None:
        """The states of the user's TLC model that have small numbers. None if there are none."""
        model, system = self.problem.model, self.problem.system
        if model is None:
            return None
        states = list(dict.fromkeys(tuple(state[v] for v in system.variables) for state in model.states))
        values = {*model.constants.values(), *(value for state in states for value in state)}
        seen = {n for value in values for n in numbers_in(value)}
        seen.update(range(self._lowest, 2 if states else MAX_NUMBERS))
        numbers = sorted(seen, key=abs)[:_MAX_MODEL_NUMBERS]
        lengths = (len(x) for value in values for x in _list_sequences(value))
        longest = min(max((2, *lengths)), MAX_NUMBERS) if states else MAX_NUMBERS
        bounds = StateBounds(tuple(sorted(numbers)), longest)
        with suppress(NotExplored):
            made = Instance(system, model.constants, reach=Reach(bounds.wider, MAX_NUMBERS), in_order=True)
            states = list(filter(bounds, states)) if states else spread(made, TEST_STATES, bounds)
            return Sample(made, states, False, bounds) if states else None
        return None

    def sample_first(self) -> list[Sample]:
        """Sample the largest instance that can be explored completely, and some of its neighbours.

        Some specifications have no state if all sets have three elements, but have states if one set has
        four, for example if nodes are linked in pairs.  Such an instance is then used.

        Raises Violated if the goal is false in one of them, and NotExplored if no instance has states.
        """
        dimensions = self._begin()
        best = self._grow(dimensions)
        top = best.change(dimensions.sets, lambda n: max(n, MAX_ELEMENTS))
        if dimensions.counts:
            top = replace(top, numbers=top.numbers + 1)
        more = (top.resize({s: MAX_ELEMENTS + 1}) for s in dimensions.sets)
        if self.sample(top) is not None:
            self.largest = top
        else:
            self.largest = next((size for size in more if self._has_size(size)), best)
        # numbers such as Term are 2, so that ``n + Term`` differs from ``n + 1``
        twos = best.change(dimensions.parameters, lambda _: 2)
        chosen = [best, self.largest, replace(self.largest, other=True), twos]
        chosen += [best.resize({s: n}) for s in dimensions.switches for n in (1, 2)]
        samples = self._sample_each(dict.fromkeys(chosen))
        if not samples and self.doubtful is not None:
            raise Violated(self.doubtful)
        model, most = self.sample_model(), max((len(s.states) for s in samples), default=0)
        if model is not None and most * _POOR_SAMPLE < min(len(model.states), self.limit):
            samples = [model, *(s for s in samples if len(s.states) > 1)]
        return self._require_samples(samples)

    def sample_largest_complete(self) -> list[Sample]:
        """Like ``sample_first``, but only the largest instance that can be explored completely."""
        self.largest = self._grow(self._begin())
        return self._require_samples(self._sample_each([self.largest]))

    def _sample_each(self, sizes: Iterable[Sizes], limit: int = 0) -> list[Sample]:
        return list(self._sample_lazily(sizes, limit))

    def _require_samples(self, samples: list[Sample]) -> list[Sample]:
        if not samples:
            raise self.refused or NotExplored("no small instance has a state", self.problem.system.place)
        return samples

    def sample_simpler(self) -> Iterator[Sample]:
        """For a system whose other circuits are too large.  Like the next three, it is lazy."""
        dimensions = self._begin()
        small = dimensions.small
        numbers = dimensions.kinds.keys() - {*dimensions.sets, *dimensions.switches}
        return self._sample_lazily([small, small.change(numbers, lambda n: min(n, 1))], 0)

    def sample_smaller(self) -> Iterator[Sample]:
        """The new instances in which one set has a single element."""
        dimensions = self._begin()
        sizes = vary_sizes(
            dimensions.small, dict.fromkeys(dimensions.sets, SizeKind.SET), [SizeChange.SINGLE]
        )
        return self._sample_lazily((size for size in sizes if size not in self._made), _SMALLER_STATES)

    def sample_larger(self) -> Iterator[Sample]:
        """These refute lemmas that hold for short sequences and small sets by chance."""
        dimensions = self._begin()
        fewer = replace(self.largest, numbers=max(2, self.largest.numbers - 1))
        sizes = (
            *dimensions.vary(self.largest, SizeChange.LONGER),
            *dimensions.vary(fewer, SizeChange.ALL_MORE),
        )
        return self._sample_lazily(sizes, _LARGER_STATES)

    def sample_others(self) -> Iterator[Sample]:
        """Each differs from the largest searched instance in one respect, on which a lemma may depend."""
        changes = SizeChange.EMPTY, SizeChange.SINGLE, SizeChange.MODE, SizeChange.ONE_MORE, SizeChange.UNEVEN
        return self._sample_lazily(self._begin().vary(self.largest, *changes), TEST_STATES)

    def _sample_lazily(self, sizes: Iterable[Sizes], limit: int) -> Iterator[Sample]:
        """Raises Violated."""
        return (sample for size in sizes if (sample := self.sample(size, limit)) is not None)

    def sample_smallest(self) -> Sample | None:
        """The states of the smallest instance that ``sample_first`` looks at.  Raises as that does."""
        return self.sample(self._begin().small)

    def measure_extent(self, samples: Container[Sample]) -> tuple[tuple[Symbol, int], ...]:
        """The sizes of the constants in the largest of these samples."""
        sizes = [size for size, sample in self._made.items() if sample is not None and sample in samples]
        top = max(
            sizes, key=lambda s: (s == self.largest, sum(n for _, n in s.constants)), default=Sizes((), 0)
        )
        return tuple((s, n) for s, n in top.constants if s not in self._dimensions.switches)

    def sample_deep(self) -> list[Sample]:
        """Sample random walks with many numbers, because short clauses hold by chance if those end early.

        The first instance has overlapping majorities.  The others refute what depends on its size.  Raises as
        ``sample_first`` does.
        """
        dimensions = self._begin()
        self._spread = True
        small = replace(dimensions.small, numbers=MAX_NUMBERS) if self._counts else dimensions.small
        first, *rest = dimensions.vary(small, SizeChange.ALL_MORE) or [small]
        fewer = (replace(size, numbers=min(size.numbers, MAX_NUMBERS - 1)) for size in rest)
        samples = self._sample_each(dict.fromkeys([first, small, *fewer]), TEST_STATES)
        if self.sample(first) is not None:
            self.largest = first
        return self._require_samples(samples)

    def _has_size(self, size: Sizes) -> bool:
        """Whether there is an instance whose sets have exactly these sizes."""
        sample = self.sample(size)
        constants = {} if sample is None else sample.instance.constants
        sets = {s: v for s, v in constants.items() if s in self._dimensions.sets and isinstance(v, frozenset)}
        return bool(sets) and all(len(v) == dict(size.constants)[s] for s, v in sets.items())

    @cached_property
    def _dimensions(self) -> Dimensions:
        return find_dimensions(self.problem, self._sequences, self._counts)

    def _begin(self) -> Dimensions:
        """Sample the small instance, which decides whether states get the specification's large numbers."""
        if not self._has_begun:
            found = self.sample(self._dimensions.small)
            if self._written and (found is None or not found.complete):  # they lead to too many states
                self._written = frozenset()
                self._made.clear()
                self.sample(self._dimensions.small)
            self._has_begun = True
        return self._dimensions

    def _find_least_number(self) -> int:
        """The smallest number in states.

        It is negative if the specification writes a negative number, such as ``-1`` for "none", or if a type
        is Int.
        """
        negated = (t.args[0] for t in list_subterms(self.problem) if is_builtin(t, "-."))
        types = subterms(conjunction([*self.problem.typing.types.values()]))
        integers = [-1] if any(is_builtin(t, "Int") for t in types) else []
        written = (-n.value for n in negated if isinstance(n, Num) and n.value <= MAX_NUMBERS)
        return min((*integers, *written), default=0)

    def _grow(self, dimensions: Dimensions) -> Sizes:
        """Increase the small size in each dimension, as long as the exploration is complete."""
        size = dimensions.small
        ways: list[Callable[[Sizes], Sizes | None]] = [partial(_add_element, s) for s in dimensions.growing]
        if dimensions.counts:
            ways.append(self._add_number)
        if size.length:
            ways.append(_lengthen_sequences)
        if (start := self.sample(size)) is not None and not start.complete:
            return size
        while ways:
            for widen in list(ways):
                if (wider := widen(size)) and (found := self._try_size(wider)) and found.complete:
                    size = wider
                else:
                    ways.remove(widen)
        return size

    def _try_size(self, size: Sizes) -> Sample | None:
        """The sample of this size; None if it has too many states."""
        if size in self._made:
            return self.sample(size)
        found = self._take_sample(size, self.limit, partly=False)
        if found is not None:
            self._made[size] = found
        return found

    def _add_number(self, size: Sizes) -> Sizes | None:
        sample = self._made.get(size)  # constants and numerals may have added numbers
        count = max(size.numbers, sum(0 <= n < MAX_NUMBERS for n in sample.bounds.numbers) if sample else 0)
        return replace(size, numbers=count + 1) if count < MAX_NUMBERS else None

    def sample(self, size: Sizes, limit: int = 0) -> Sample | None:
        """Sample the instance of this size. Returns None if it does not exist or repeats another size.

        Raises Violated.
        """
        if size not in self._made:
            self._made[size] = self._take_sample(size, limit or self.limit)
        if (sample := self._made[size]) is not None and sample not in self._checked:
            self._check_goal(sample)
        return sample

    def _check_goal(self, sample: Sample) -> None:
        """Raise Violated if the goal is false in a sample that was explored for another goal."""
        self._checked.add(sample)
        if not sample.holds_always(self.problem.goal):
            reachable = set(sample.states).__contains__
            search = search_instance(self.problem.goal, sample.instance, self.limit, sample.bounds)
            if search.trace is None and not sample.complete:
                search = search_instance(self.problem.goal, sample.instance, keep=reachable)
            if search.trace is not None:
                raise Violated(search.trace)
            self.doubtful = self.doubtful or search.doubtful

    def _take_sample(self, size: Sizes, limit: int, partly: bool = True) -> Sample | None:
        system = self.problem.system
        try:
            found = small_instances(system, 2, sizes=dict(size.constants))[-1 if size.other else 0]
        except NotExplored:
            return None
        width = self._width if size.length else _ANY_LENGTH
        used = {s: v for s, v in found.constants.items() if s in self._dimensions.used}
        bounds = StateBounds.of(
            size.numbers,
            constants=used,
            least=self._lowest,
            written=self._written,
            longest=size.length,
            width=width,
        )
        return self._explore_instance(found.constants, bounds, limit, size.length, partly)

    def sample_like(self, found: Counterexample) -> Sample | None:
        """Sample the instance of a counterexample, with bounds that include its numbers.

        None as for ``sample``.  Raises Violated.
        """
        given = {c: v for c, v in found.constants.items() if c in self.problem.system.constants}
        states = (*found.state.values(), *found.next_state.values())
        numbers = {n for v in states for n in numbers_in(v) if n <= _MAX_WRITTEN}
        try:
            constants = small_instances(self.problem.system, 2, given)[0].constants
        except NotExplored:
            return None
        least = max(min((self._lowest, *numbers)), -MAX_NUMBERS)
        bounds = StateBounds.of(self.largest.numbers, constants, least, self._large | numbers)
        return self._explore_instance(constants, bounds, self.limit, longest=0, partly=True)

    def _explore_instance(
        self, constants: Mapping[Symbol, Value], bounds: StateBounds, limit: int, longest: int, partly: bool
    ) -> Sample | None:
        """Explore an instance. Returns None if it was explored before, or has no state.

        partly  whether to return a partial sample if there are more than ``limit`` states, instead of None.
        """
        key = (tuple(constants.items()), bounds.numbers, longest)
        if key in self._seen:
            return None
        self._seen.add(key)
        search = self._partial.pop(key, None)
        if search is None:
            reach = Reach(bounds.wider, bounds.longest)
            made = Instance(self.problem.system, constants, reach=reach, in_order=True)
            search = search_instance(self.problem.goal, made, limit, bounds)
        instance = search.instance
        assert instance is not None
        if search.trace is not None:
            self._seen.discard(key)  # a related goal may hold in it
            raise Violated(search.trace)
        if search.doubtful is not None:  # another instance may violate the goal without doubt
            self.doubtful = self.doubtful or search.doubtful
            return None
        reached = search.reached
        if reached is None or not reached.states:
            self.refused = self.refused or search.error
            return None
        states = reached.states
        if not reached.complete and not partly:
            self._seen.discard(key)
            self._partial[key] = search
            return None
        if self._spread and not reached.complete:
            states = spread(instance, limit, bounds)
        elif not reached.complete:
            smaller = [s for s in self._made.values() if s and s.instance.constants == instance.constants]
            known = smaller[-1].states if smaller else []
            start = states[:: max(1, _STATES_PER_START * len(states) // limit)]
            states = list(dict.fromkeys([*known, *spread(instance, limit, bounds, start)]))
        self._checked.add(sample := Sample(instance, states, reached.complete, bounds, longest))
        return sample


def _add_element(constant: Symbol, size: Sizes) -> Sizes | None:
    count = dict(size.constants)[constant]
    return size.resize({constant: count + 1}) if count < MAX_ELEMENTS else None


def _lengthen_sequences(size: Sizes) -> Sizes | None:
    return replace(size, length=size.length + 1) if size.length < MAX_NUMBERS else None


def _list_sequences(value: Value) -> Iterator[tuple[Value, ...]]:
    if isinstance(value, tuple):
        yield value
    if isinstance(value, FiniteFunction):
        for part in pairs(value).values():
            yield from _list_sequences(part)
