"""Draw small random values: of a sort, from a set, or as the meaning of an operator."""

from collections.abc import Callable, Sequence
from random import Random
from typing import Final

from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.lazy import FunctionSet, Powerset, Product, RecordSet, Sequences
from tlaverify.models.evaluate.parts import Cup
from tlaverify.models.evaluate.sorts import Sort
from tlaverify.models.evaluate.values import Model, Undefined, Value, boolean, function, is_lazy
from tlaverify.models.evaluate.work import Work

_SIZES: Final = (0, 1, 1, 2, 2, 2, 3)
"""Repeated sizes are drawn more often.  Small sets make it likely that premises hold and elements
coincide."""
_MAX_DEPTH: Final = 4
"""Sorts may be cyclic, so values are nested at most this deep."""
_FEW: Final = 4
"""An infinite set yields one of its first few samples, so that values often coincide."""


class Lookup:
    """An operator whose results are drawn when they are first needed.

    constant  whether it has one result for all arguments.  Only then can the evaluator decide a quantifier
              over infinitely many of them.
    """

    def __init__(self, draw: Callable[[], Value], constant: bool) -> None:
        self.results: Final[dict[tuple[Value, ...], Value]] = {}
        self._draw: Final = draw
        self._constant: Final = constant

    def __call__(self, args: tuple[Value, ...]) -> Value | Undefined:
        key = () if self._constant else args
        if is_lazy(key):  # such a value has many forms, which must not get different results
            return Undefined("an argument that is not fully known")
        if key not in self.results:
            self.results[key] = self._draw()
        return self.results[key]


class Values:
    """The source of values for one interpretation.  It uses few atoms, so that equalities often hold."""

    def __init__(self, random: Random, literals: Sequence[Value], work: Work, count: int) -> None:
        """literals: the numbers and strings that the theorem mentions.  count: how many atoms."""
        self.random: Final = random
        self._work: Final = work
        # Draws repeat, so a set needs several for each atom to be nearly full.
        self._sizes: Final = _SIZES if count <= max(_SIZES) else (1, count, 4 * count, 4 * count)
        mentioned = [n for n in literals if isinstance(n, int)]
        self._numbers: list[Value] = [*range(count)]
        if random.random() < 0.5:
            near = random.choice(mentioned or [0])
            self._numbers += [near, near + random.choice((-1, 1))]
        self._strings: Sequence[Value] = [s for s in literals if isinstance(s, str)] or ("a", "b")
        models = tuple(Model(f"m{n + 1}") for n in range(count))
        self.atoms: Final[Sequence[Value]] = models if random.random() < 0.5 else range(count)

    def draw_value(self, sort: Sort, depth: int = _MAX_DEPTH) -> Value:
        """A value of the sort; an atom if the sort is not known."""
        sort, random = sort.representative, self.random
        if sort.shape == "integer":
            return random.choice(self._numbers)
        if sort.shape == "Boolean":
            return boolean(random.random() < 0.5)
        if sort.shape == "string":
            return random.choice(self._strings)
        if not sort.shape or not depth:
            return random.choice(self.atoms)
        if sort.shape == "tuple":
            return tuple(self.draw_value(part, depth - 1) for part in sort.parts)
        if sort.shape == "record":
            return function({name: self.draw_value(part, depth - 1) for name, part in sort.fields.items()})
        elements = [self.draw_value(sort.parts[0], depth - 1) for _ in range(random.choice(self._sizes))]
        if sort.shape == "set":
            return frozenset(elements)
        if sort.parts[0].representative.shape == "integer" and random.random() < 0.5:
            elements = [*range(1, len(elements) + 1)]  # a sequence
        return function({key: self.draw_value(sort.parts[1], depth - 1) for key in elements})

    def draw_operator(self, sort: Sort) -> Lookup:
        """An operator with results of the sort."""
        return Lookup(lambda: self.draw_value(sort), constant=self.random.random() < 0.3)

    def draw_element(self, among: Value) -> Value | None:
        """An element of a set, which may be huge or infinite; None if none was found."""
        self._work.spend()
        if isinstance(among, Powerset):
            return frozenset(self._draw_some(among.base))
        if isinstance(among, Sequences):
            return tuple(self._draw_some(among.base))
        if isinstance(among, Cup):
            first, second = self.random.sample((among.left, among.right), 2)
            found = self.draw_element(first)
            return self.draw_element(second) if found is None else found
        if isinstance(among, (Product, RecordSet)):
            return self._draw_function([*among.sets().items()])
        if isinstance(among, FunctionSet):
            keys = compare.elements(among.domain, self._work)
            if not isinstance(keys, Undefined):
                return self._draw_function([(key, among.codomain) for key in keys])
        count = len(among) if isinstance(among, frozenset) else _FEW
        samples = compare.some(among, self._work, count)
        return self.random.choice(samples) if samples else None

    def _draw_some(self, among: Value) -> list[Value]:
        drawn = (self.draw_element(among) for _ in range(self.random.choice(self._sizes)))
        return [value for value in drawn if value is not None]

    def _draw_function(self, ranges: Sequence[tuple[Value, Value]]) -> Value | None:
        items = {}
        for key, among in ranges:
            item = self.draw_element(among)
            if item is None:
                return None
            items[key] = item
        return function(items)
