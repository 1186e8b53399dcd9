"""The sizes of the instances that a learner samples.  Nothing here explores a state."""

from collections.abc import Callable, Container, Iterator, Mapping
from typing import Final, NamedTuple

from msgspec import Struct

from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.mentions import reached_subterms, symbols_in
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term, conjunction, is_builtin
from tlaverify.models.evaluate.values import Boolean
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.constants.modelled import SystemWithExamples

MAX_ELEMENTS: Final = 3
MAX_NUMBERS: Final = 5
"""Circuits and samples grow quickly with each of these limits."""
TEST_STATES: Final = 1200
"""The states sampled in an instance that only tests lemmas.  A missed false lemma costs another round."""
_TEST_ELEMENTS: Final = (4, 1)
"""A lemma that is learned with three elements may say "at most three", or take a second one for granted."""
_MOST_TEST_ELEMENTS: Final = 5
"""The next size at which a majority changes.  Its states are affordable only if the other sets are small."""


class Size(Struct, frozen=True):
    """The size of an instance.

    sets     for each constant: the number of elements of a set, or the value of a number.  For a Boolean or a
             string, it says which of the possible values to take.
    numbers  the number of natural numbers in states.
    longest  the largest length of sequences; 0 if ``numbers`` bounds it.
    other    whether to take the second choice for families of sets (``small_instances``).
    """

    sets: tuple[tuple[Symbol, int], ...]
    numbers: int
    other: bool = False
    longest: int = 0

    def with_set(self, symbol: Symbol, size: int) -> Size:
        """The size with another value for one constant."""
        return self.resize([symbol], lambda _: size)

    def resize(self, constants: Container[Symbol], change: Callable[[int], int]) -> Size:
        return replace(self, sets=tuple((s, change(n) if s in constants else n) for s, n in self.sets))

    def at_most(self, limit: int) -> Size:
        return replace(self, sets=tuple((s, min(n, limit)) for s, n in self.sets))


class Dimensions(Struct, frozen=True):
    """The ways in which the instances of a problem differ.

    small       two elements in each set, or the nearest size that satisfies the assumptions.
    growing     the ``sets``, and the numbers that stand for one, as N does in ``1..N``.
    switches    the Boolean and string constants.
    parameters  the switches and the other numbers, except those that only give a variable its initial 0.
    used        the constants that matter.  Others occur only in the model's constraint.
    counts      whether the states have numbers.
    """

    small: Size
    sets: list[Symbol]
    growing: list[Symbol]
    switches: list[Symbol]
    parameters: list[Symbol]
    used: frozenset[Symbol]
    counts: bool


def find_dimensions(problem: Problem, sequences: bool, counts: bool) -> Dimensions:
    """``sequences``: whether their length is a size of its own.  Raises NotExplored."""
    system = problem.system
    examples = system.examples if isinstance(system, SystemWithExamples) else {}
    used = frozenset(system.constants)
    if sequences or examples:
        texts = [system.init, system.next, problem.goal, *problem.related, *problem.typing.types.values()]
        used = frozenset(symbols_in(conjunction([*texts, *system.assumed]), system.definitions))
    bounds = conjunction([t.args[1] for t in list_subterms(problem) if is_builtin(t, "..")])
    ends, read = symbols_in(bounds, system.definitions), symbols_in(system.next, system.definitions)

    sizes: dict[Symbol, int] = {}
    sets, growing, switches, parameters = [], [], [], []
    for constant, value in small_instances(system, 2)[0].constants.items():
        if constant.arity or constant not in used:
            continue
        example = examples.get(constant)
        if isinstance(value, frozenset) and not any(isinstance(e, frozenset) for e in value):
            sizes[constant] = len(value)
            sets.append(constant)
            growing.append(constant)
        elif isinstance(value, Boolean | str):
            sizes[constant] = 0
            switches.append(constant)
            parameters.append(constant)
        elif isinstance(value, int):
            if constant in ends:
                sizes[constant] = value
                growing.append(constant)
            elif constant not in read and example == 0:
                sizes[constant] = 0  # the least initial value leaves room for others
            else:
                sizes[constant] = 1
                parameters.append(constant)
            if isinstance(example, int) and example > 1:  # MaxRetries = 1 would hide most behaviours
                sizes[constant] = max(2, sizes[constant])
    small = Size(tuple(sizes.items()), 2, longest=int(sequences))
    return Dimensions(small, sets, growing, switches, parameters, used=used, counts=counts)


def list_subterms(problem: Problem) -> Iterator[Term]:
    """All subterms of the specification and the types, also in definitions."""
    system = problem.system
    return reached_subterms((system.init, system.next, *problem.typing.types.values()), system.definitions)


def _list_smallest(dimensions: Dimensions, _: Size) -> list[Size]:
    small = dimensions.small
    numbers = dict(small.sets).keys() - {*dimensions.sets, *dimensions.switches}
    return [small, small.resize(numbers, lambda n: min(n, 1))]


def _list_singletons(dimensions: Dimensions, _: Size) -> list[Size]:
    return [dimensions.small.with_set(s, 1) for s in dimensions.sets]


def _list_larger(dimensions: Dimensions, largest: Size) -> list[Size]:
    fewer = replace(largest, numbers=max(2, largest.numbers - 1))
    return [
        replace(largest, longest=largest.longest + 1),
        fewer.resize(dimensions.sets, lambda n: n + 1),
        fewer.resize(dimensions.sets, lambda n: n + 2),
    ]


def _list_others(dimensions: Dimensions, largest: Size) -> list[Size]:
    small = largest.at_most(2)
    sizes = [largest.with_set(s, n) for n in _TEST_ELEMENTS for s in dimensions.growing]
    sizes += [small.with_set(s, 0) for s in dimensions.sets]  # nothing excludes {}
    sizes += [small.with_set(s, _MOST_TEST_ELEMENTS) for s in dimensions.growing]
    sizes += [small.with_set(s, 2) for s in dimensions.parameters]
    sizes += [largest.resize([s], lambda n: n + 1) for s in dimensions.parameters]
    if dimensions.counts:
        # With only one more number, a step from the old largest one would end at the new bound.
        sizes.append(replace(small, numbers=largest.numbers + 2))
    return [size for size in sizes if size != largest]


class Series(NamedTuple):
    """Sizes that are sampled for one purpose.

    list_sizes  gets the largest size that is searched.
    states      how many are sampled in each instance; 0 for as many as in a searched one.
    only_new    whether to leave out the sizes that have a sample already.
    """

    list_sizes: Callable[[Dimensions, Size], list[Size]]
    states: int = 0
    only_new: bool = False


SERIES: Final[Mapping[str, Series]] = {
    # For a system whose other circuits are too large.
    "smallest": Series(_list_smallest),
    # A singleton refutes many "not all" lemmas.
    "smaller": Series(_list_singletons, 300, only_new=True),
    # These refute lemmas that hold for short sequences and small sets by chance.
    "larger": Series(_list_larger, 1500),
    # Each differs from a searched instance in one dimension, on which a lemma may depend.
    "others": Series(_list_others, TEST_STATES),
}
