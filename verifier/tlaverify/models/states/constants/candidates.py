"""Candidate values for the constants of a small instance, the most likely first."""

import itertools
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property, lru_cache

from tlaverify.kernel.term import Symbol
from tlaverify.models.evaluate.sorts import Sort, Sorts
from tlaverify.models.evaluate.values import ORDER, Boolean, Model, Value, boolean, is_lazy
from tlaverify.models.states.constants.assumed import AssumedConstraints, Constants
from tlaverify.models.states.constants.modelled import with_examples
from tlaverify.models.states.constants.samples import Samples
from tlaverify.models.states.constants.sorts import sorts_of
from tlaverify.models.states.constants.uses import Uses
from tlaverify.models.systems.system import TransitionSystem


@lru_cache(4)  # a search asks for many instances of one system
def _analyse(system: TransitionSystem) -> tuple[Uses, Sorts]:
    return Uses(system), sorts_of(system)


class Candidates:
    """The values to try for each constant.

    size   the number of elements of a set, and the value of a number.
    sizes  other sizes for single constants.  For a constant with few possible values, such as a Boolean, it
           says which value comes first.
    zero   whether numbers may be zero.
    """

    def __init__(
        self, system: TransitionSystem, assumed: AssumedConstraints, size: int, sizes: Mapping[Symbol, int]
    ) -> None:
        self.size, self._sizes, self._assumed = size, sizes, assumed
        self._constants = system.constants
        known = with_examples(system)
        self._examples, self._computed = known.examples, known.computed
        self._uses, self._sorts = _analyse(system)
        sets = (c for c in system.constants if self._sorts.of(c).shape == "set")
        self._names = _prefixes(dict.fromkeys((*sets, *system.constants)))
        self.zero = False

    @cached_property
    def _selectors(self) -> dict[Symbol, Symbol]:
        """For each set that only selects among the elements of another one, that other set."""
        sets = [c for c in self._constants if self._sorts.of(c).shape == "set"]
        tested = [c for c in sets if c not in self._examples and self._uses.is_only_tested(c)]
        pairs = itertools.product(tested, (c for c in sets if c not in tested))
        return {one: other for one, other in pairs if self._has_element(other, self._sorts.of(one).parts[0])}

    def rank(self, symbol: Symbol) -> int:
        """The order of assignment.  The candidates for a constant are built from the values of earlier ones.

        Carrier sets have rank 0, numbers 1, other sets 2 or 3, functions and the like 4, elements and subsets
        of other constants 5, and constants that the TLC configuration computes 6.
        """
        example = self._examples.get(symbol)
        if isinstance(example, Model):
            return 0
        if symbol in self._computed and not _is_of(example, Model, str):
            return 6
        sort = self._sorts.of(symbol)
        if symbol in self._selectors:
            return 5
        if sort.shape == "set":
            element = sort.parts[0].representative.shape
            return {"": 0, "string": 0, "integer": 2, "Boolean": 2}.get(element, 3)
        return {"integer": 1, "": 5, "string": 5}.get(sort.shape, 4)

    def of(self, symbol: Symbol, chosen: Constants) -> Iterable[Value]:
        """The candidates for one constant, given the values chosen for others."""
        example = self._examples.get(symbol)
        if isinstance(example, Model):
            return (example,)
        if example is not None:
            return self._like(symbol, example, chosen)
        among = self._assumed.among(symbol, chosen)
        if among:
            return self._rotated(symbol, among)
        return itertools.chain(
            self._assumed.subsets(symbol, chosen),
            self._by_use(symbol, chosen),
            self._assumed.proper_subsets(symbol, chosen),
        )

    def _rotated(self, symbol: Symbol, values: Sequence[Value]) -> list[Value]:
        """The values, rotated so that the constant's size determines the first one."""
        numbers = [v for v in values if isinstance(v, int)]
        if len(numbers) == len(values):  # numbers near the wanted size come first
            return [*sorted(numbers, key=lambda v: abs(v - self._wanted(symbol)))]
        values = sorted(values, key=lambda v: isinstance(v, Boolean) and not v.value)  # TRUE before FALSE
        first = self._sizes.get(symbol, 0) % len(values)
        return [*values[first:], *values[:first]]

    def _by_use(self, symbol: Symbol, chosen: Constants) -> Iterable[Value]:
        """Candidates whose sort fits the uses of the constant."""
        sort = self._sorts.of(symbol)
        is_opaque = self._uses.is_only_compared(symbol) and not self._assumed.is_typed(symbol)
        if sort.shape == "integer":
            # PlusCal gives its default value to variables that hold numbers only later.
            is_no_number = sort.mixed or not sort.counted or symbol.name == "defaultInitValue"
            if self._uses.is_beside(symbol) or (is_opaque and is_no_number):
                return itertools.chain([Model(symbol.name)], self._numbers(symbol))
            return self._numbers(symbol)
        if sort.shape in ("", "string"):
            return self._elements(symbol, sort, chosen)
        if is_opaque:
            return itertools.chain([Model(symbol.name)], self._of_sort(symbol, sort, chosen))
        return self._of_sort(symbol, sort, chosen)

    def _of_sort(self, symbol: Symbol, sort: Sort, chosen: Constants) -> Iterable[Value]:
        if sort.shape == "Boolean":
            return self._rotated(symbol, (boolean(True), boolean(False)))
        if sort.shape == "set":
            return self._sets(symbol, sort.parts[0].representative, chosen)
        return self._samples(chosen).of(sort)

    def _like(self, symbol: Symbol, example: Value, chosen: Constants) -> Iterator[Value]:
        """Values that resemble the one in the TLC configuration, of the wanted size."""
        if isinstance(example, Boolean):
            yield from self._rotated(symbol, (boolean(True), boolean(False)))
        elif isinstance(example, int):
            yield from self._numbers(symbol)
            yield example
        elif isinstance(example, frozenset) and _is_of(example, Model, str):
            yield from (self._resized(symbol, example, n) for n in self._set_sizes(symbol))
        elif isinstance(example, frozenset) and _is_of(example, int):
            least = min(e for e in example if isinstance(e, int))
            yield from (frozenset(range(least, least + n)) for n in self._set_sizes(symbol))
            yield example
        else:
            if example == frozenset() and self._sizes.get(symbol) and symbol not in self._computed:
                yield from self._by_use(symbol, chosen)  # an empty set says nothing about its elements
            if symbol in self._computed:
                found = self._assumed.value(self._computed[symbol], chosen)
                if found is not None and not is_lazy(found):  # a table in it may lack the new elements
                    yield found
            yield from self._rotated(symbol, [example, *(self._assumed.among(symbol, chosen) or ())])
            if not isinstance(example, str):
                yield from self._by_use(symbol, chosen)

    def _resized(self, symbol: Symbol, example: frozenset[Value], size: int) -> Value:
        """A set of the wanted size: elements of the example, then new elements with similar names."""
        items = sorted(example, key=_by_number)
        stem = _name(items[0]).rstrip("0123456789") or self._names[symbol]
        taken = {_name(e) for v in self._examples.values() for e in _members(v)}
        new = (n for i in itertools.count(1) if (n := f"{stem}{i}") not in taken)
        kind = str if isinstance(items[0], str) else Model
        more = (kind(next(new)) for _ in range(size - len(items)))
        return frozenset([*items[:size], *more])

    def _wanted(self, symbol: Symbol) -> int:
        return self._sizes.get(symbol, self.size)

    def _numbers(self, symbol: Symbol) -> Iterator[Value]:
        size = self._wanted(symbol)
        near = [size, *range(size - 1, 0, -1), *range(size + 1, 4 * size + 2)]
        mentioned = (m for n in self._assumed.numerals(symbol) for m in (n, n + 1, n - 1) if m > 0)
        yield from dict.fromkeys((*near, *mentioned))
        if self.zero or not size:
            yield 0

    def _elements(self, symbol: Symbol, sort: Sort, chosen: Constants) -> Iterator[Value]:
        """Elements of the sets that share the constant's sort, and a new value named like the constant."""
        own: Value = symbol.name if sort.shape == "string" else Model(symbol.name)
        carriers = [v for c, v in chosen.items() if self._has_element(c, sort) and isinstance(v, frozenset)]
        inside = [e for v in carriers for e in ORDER.sorted(v)]
        if self._uses.is_argument(symbol):  # a new value would lie outside the function's domain
            yield from (*inside, own)
        else:
            yield from (own, *inside)

    def _has_element(self, symbol: Symbol, sort: Sort) -> bool:
        other = self._sorts.of(symbol)
        return other.shape == "set" and other.parts[0].representative is sort.representative

    def _set_sizes(self, symbol: Symbol) -> Iterable[int]:
        """The numbers of elements to try for a set, the wanted number first."""
        size = self._wanted(symbol)
        if not size:
            return (0,)
        mentioned = (n for n in self._assumed.numerals(symbol) if n > 0)
        return dict.fromkeys((size, *range(size - 1, 0, -1), size + 1, size + 2, *mentioned))

    def _sets(self, symbol: Symbol, element: Sort, chosen: Constants) -> Iterator[Value]:
        sizes = self._set_sizes(symbol)
        if self._wanted(symbol) == 0:
            yield frozenset()
            return
        if symbol in self._selectors and isinstance(whole := chosen.get(self._selectors[symbol]), frozenset):
            yield frozenset(ORDER.sorted(whole)[::2])  # with elements of its own, each test would be false
        is_atomic = element.shape in ("", "string", "integer")
        if element.shape == "integer" and element.counted:  # otherwise model values come before numbers
            yield from self._ranges(symbol, sizes)
        if is_atomic or element.mixed:
            name = self._names[symbol]
            for kind in (Model, str) if element.shape == "string" else (Model,):
                yield from (frozenset(kind(f"{name}{i}") for i in range(1, n + 1)) for n in sizes)
            if element.shape == "integer" and not element.counted:
                yield from self._ranges(symbol, sizes)
            yield from (v for c, v in chosen.items() if self._has_element(c, element))
        if not is_atomic:
            yield from self._samples(chosen).sets_of(element)

    def _ranges(self, symbol: Symbol, sizes: Iterable[int]) -> Iterator[Value]:
        yield from (frozenset(range(n)) for n in sizes)
        yield frozenset(range(1, self._wanted(symbol) + 1))

    def _samples(self, chosen: Constants) -> Samples:
        carriers: dict[int, list[Sequence[Value]]] = {}
        for c, v in chosen.items():
            if self._sorts.of(c).shape == "set" and isinstance(v, frozenset):
                carriers.setdefault(id(self._sorts.of(c).parts[0].representative), []).append(ORDER.sorted(v))
        return Samples(self.size, carriers, (v for v in chosen.values() if isinstance(v, int)))

    def base(self, symbol: Symbol) -> Symbol | None:
        """The constant B if this constant is a set of subsets of B."""
        sort = self._sorts.of(symbol)
        if sort.shape != "set" or sort.parts[0].representative.shape != "set":
            return None
        element = sort.parts[0].representative.parts[0]
        return next((c for c in self._constants if self._has_element(c, element)), None)


def _members(value: Value | None) -> Iterable[Value]:
    return value if isinstance(value, frozenset) else ()


def _is_of(value: Value | None, *kinds: type[Value]) -> bool:
    """Whether the value is a nonempty set whose elements are of these kinds."""
    return bool(_members(value)) and all(isinstance(e, kinds) for e in _members(value))


def _name(value: Value) -> str:
    if isinstance(value, Model):
        return value.name
    return value if isinstance(value, str) else ""


def _by_number(value: Value) -> tuple[str, int]:
    """Sorts ``n2`` before ``n10``."""
    stem = _name(value).rstrip("0123456789")
    return stem, int(_name(value)[len(stem) :] or 0)


def _prefixes(constants: Iterable[Symbol]) -> dict[Symbol, str]:
    """Choose a prefix for each set's element names: ``a1`` for Acceptors, or longer to avoid a clash."""
    out: dict[Symbol, str] = {}
    for c in constants:
        name = c.name.lower()
        free = (name[:n] for n in range(1, len(name)) if name[:n] not in out.values())
        out[c] = next(free, f"{c.name}_")
    return out
