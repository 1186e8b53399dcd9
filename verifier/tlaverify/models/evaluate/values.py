"""The values of TLA+, as hashable Python objects.

| TLA+ | here |
|---|---|
| integer, string | ``int``, ``str`` |
| TRUE, FALSE | ``TRUE``, ``FALSE``: never ``bool``, because ``True == 1`` in Python |
| model value | ``Model``, one object for each name |
| finite set | ``frozenset`` |
| function on ``1..n``: tuple, sequence | ``tuple`` |
| any other function, record | ``Function``, a ``dict`` that is never changed |
| infinite or large set | ``LazySet`` |
| function on such a set | ``LazyFunction`` |

Records, tuples and sequences are functions, as in "Specifying Systems", sections 16.1.7 to 16.1.10.

Two values that are built alike are equal in TLA+, and are equal objects.  The converse holds for values of
one kind only (``kinds.py``): TLA+ does not determine whether an integer equals a string, for example.
``compare.equal`` returns ``Undefined`` for these.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from decimal import Decimal
from operator import attrgetter
from typing import TYPE_CHECKING, Any, ClassVar, Final, Self

from msgspec import Struct

from tlaverify.kernel.escapes import quote_string
lazy from tlaverify.models.evaluate.work import Work


class Undefined(Struct, frozen=True):
    """TLA+ does not determine the value, or the evaluator cannot find it; ``reason`` says why."""

    reason: str


class Unlisted(Exception):
    """A value cannot be computed, or a set is too large to be enumerated.

    A caller that knows the place in the module raises ``states.problems.NotExplored`` instead.
    """


class Undecided(Unlisted):
    """TLA+ leaves a value unspecified, or enumeration cannot find it.

    The evaluator might still find a value that depends on it, because it can reason about infinite sets.

    hint  a change to the module that would determine the value.
    """

    def __init__(self, reason: str, hint: str = "") -> None:
        super().__init__(reason)
        self.reason = reason
        self.hint = hint


class NoValue(Unlisted):
    """An operator is applied outside its domain, as in ``f[x]`` for an x that is not in ``DOMAIN f``."""


Truth = bool | Undefined

_FIELD: Final = re.compile(r"[A-Za-z_][A-Za-z0-9_]*\Z")
"""The syntax of a record field's name."""


_KNOWN_HASH: Final = attrgetter("known_hash")


class Boolean:
    """TRUE or FALSE; each is a single object."""

    __slots__ = ("value",)

    def __init__(self, value: bool) -> None:
        self.value: Final = value

    def __bool__(self) -> bool:
        return self.value

    def __repr__(self) -> str:
        return "TRUE" if self.value else "FALSE"

    def __reduce__(self) -> tuple[object, ...]:
        return boolean, (self.value,)


TRUE: Final = Boolean(True)
FALSE: Final = Boolean(False)


def boolean(value: bool) -> Boolean:
    return TRUE if value else FALSE


class Model:
    """A model value.  It equals only itself, and nothing else is known about it.

    It interprets a declared constant, or an element of one.  Such a value exists, because no set contains all
    values.  There is one object for each name.
    """

    __slots__ = ("name",)
    _interned: ClassVar[dict[str, Model]] = {}
    name: str

    def __new__(cls, name: str) -> Self:
        found = cls._interned.get(name)
        if found is None:
            found = super().__new__(cls)
            found.name = name
            found = cls._interned.setdefault(name, found)
        return found  # type: ignore[return-value]

    def __repr__(self) -> str:
        return self.name

    def __sub__(self, other: int) -> int:
        """Never 0: generated code writes ``x = 3`` as ``not x - 3``, which must be false here."""
        return 1

    def __reduce__(self) -> tuple[object, ...]:
        return Model, (self.name,)


class Function(dict["Value", "Value"]):
    """A function with a finite domain that is not ``1..n``.  ``function`` makes it; its hash is cached."""

    __slots__ = ("known_hash",)
    known_hash: int | None
    """Hot code sets it to None at once, because the AttributeError takes longer than the hash."""

    def __hash__(self) -> int:  # type: ignore[override]
        try:
            known = self.known_hash
        except AttributeError:
            known = None
        if known is None:
            known = self.known_hash = hash(frozenset(self._hashed_pairs()))
        return known

    def _hashed_pairs(self) -> Iterable[object]:
        """In a bag of messages, the arguments know their hashes.  Asking each for it would take a call."""
        if type(next(iter(self), None)) is Function and {*map(type, self)} == {Function}:
            return zip(map(_KNOWN_HASH, self), self.values(), strict=True)
        return self.items()

    def __reduce__(self) -> tuple[object, ...]:
        return Function, (dict(self),)


NO_VALUE: Final = Model("undefined")
"""Stands where TLA+ does not say what the value is."""


class LazySet:
    """A set given by its membership test; the subclasses are in ``lazy.py`` and ``parts.py``."""

    __slots__ = ()

    def contains(self, value: Value, work: Work) -> Truth:
        raise NotImplementedError

    def size(self) -> int | None:
        """An upper bound on the number of elements; None if there is none, or if it is unknown."""
        return None

    def each(self, work: Work) -> Iterable[Value]:
        """The elements in the order of ``work.order``, perhaps with repetitions.

        Raises Undecided if the set may be infinite, or if TLA+ does not determine an element, and Unlisted if
        the set is too large.
        """
        raise Undecided(f"{self!r} is infinite")

    def limit(self, work: Work) -> None:
        """Raise Undecided if the number of elements is unknown, and Unlisted if it is above ``work.size``."""
        size = self.size()
        if size is None:
            raise Undecided(f"{self!r} may be infinite")
        if size > work.size:
            raise Unlisted(f"{self!r} has too many elements")

    def samples(self, work: Work) -> Iterator[Value]:
        """Finitely many elements, among which to search for a witness."""
        return iter(())

    def for_all(self, test: Callable[[Value], Truth], work: Work) -> Truth | None:
        r"""``\A x \in self : test(x)``, reduced to quantifiers over the sets from which this one is built.

        None if there is no such reduction.
        """
        return None

    def rays(self) -> tuple[int, ...] | None:
        """The directions (1, -1) in which the set may be unbounded; None if it may hold non-integers."""
        return None

    def inside(self, other: Value, work: Work) -> bool:
        """Whether this is a subset of ``other`` by structure alone. False means "not known"."""
        return False

    def includes(self, other: Value, work: Work) -> bool:
        """Like ``inside``, with ``other`` as the subset."""
        return False

    def map(self, change: Callable[[Value], Value]) -> LazySet:
        """Rebuild the set with ``change`` applied to its component sets."""
        return self


class Unpicklable:
    """A value that holds Python functions and cannot be pickled. Other processes receive only its text."""

    __slots__ = ()

    def __reduce__(self) -> tuple[object, ...]:
        return Model, (repr(self),)


class LazyFunction(Unpicklable):
    """A function that is not tabulated, because its domain is infinite or large."""

    __slots__ = ("call", "domain")

    def __init__(self, domain: Value, call: Callable[[Value], Value | Undefined]) -> None:
        self.domain: Final = domain
        self.call: Final = call

    def __repr__(self) -> str:
        return f"[x \\in {to_text(self.domain)} |-> ...]"


class Symbolic:
    """A value that stands for all but finitely many elements of a set; see ``symbolic.py``."""

    __slots__ = ()


if TYPE_CHECKING:
    FiniteFunction = tuple["Value", ...] | Function
    Value = (
        int | str | Boolean | Model | frozenset["Value"] | FiniteFunction | LazySet | LazyFunction | Symbolic
    )
else:  # the same for ``isinstance``
    FiniteFunction = tuple | Function
    Value = int | str | Boolean | Model | frozenset | FiniteFunction | LazySet | LazyFunction | Symbolic
type Result = Value | Undefined


def function(items: Mapping[Any, Value] | Iterable[tuple[Value, Value]]) -> FiniteFunction:
    """The function with these pairs of argument and value."""
    out = Function(items)
    out.known_hash = None
    if not out:
        return ()
    if 1 in out:
        n = len(out)
        if all(i in out for i in range(2, n + 1)):
            return tuple([out[i] for i in range(1, n + 1)])
    return out


def pairs(f: FiniteFunction) -> Mapping[Value, Value]:
    """The value for each argument."""
    return dict(enumerate(f, 1)) if isinstance(f, tuple) else f


def domain(f: FiniteFunction) -> frozenset[Value]:
    # A set takes over the hashes of a plain dict, but not those of a subclass.
    return frozenset(range(1, len(f) + 1) if isinstance(f, tuple) else f.copy())


_MAX_CACHED: Final = 20_000
"""Size of the cache of sort keys. The cache is cleared when it is full."""

Key = tuple[object, ...]


class Order:
    """TLC's order of values, in which CHOOSE and quantifiers try them, and in which they are shown.

    It is: the reserved values of CHOOSE, FALSE, TRUE, model values, integers, strings, sets, functions.  Sets
    are ordered by size, then by their elements.  Functions are ordered by size, then by their domains, and
    last by their values.

    names  the strings and model values, as TLC first reads them: in the configuration, then in the modules.
           Others follow, the shorter names of model values first.
    """

    def __init__(self, names: Iterable[str] = ()) -> None:
        self._ranks = {name: i for i, name in enumerate(dict.fromkeys(names))}
        self._keys: dict[Value, Key] = {}
        self._sorted: dict[frozenset[Value], tuple[Value, ...]] = {}

    def extend(self, names: Iterable[str]) -> bool:
        """Rank further names after the known ones.  Returns whether one of them is new."""
        known = len(self._ranks)
        for name in names:
            self._ranks.setdefault(name, len(self._ranks))
        self._keys.clear()
        self._sorted.clear()
        return len(self._ranks) > known

    def key(self, value: Value) -> Key:
        if isinstance(value, int):
            return 2, value
        found = self._keys.get(value)
        if found is None:
            if len(self._keys) >= _MAX_CACHED:
                self._keys.clear()
            found = self._keys[value] = self._find(value)
        return found

    def _find(self, value: Value) -> Key:
        last = len(self._ranks)
        if isinstance(value, Model):
            if value.name.startswith("choice!"):
                return -1, value.name
            return 1, self._ranks.get(value.name, last), len(value.name), value.name
        if isinstance(value, Boolean):
            return 0, value.value
        if isinstance(value, str):
            return 3, self._ranks.get(value, last), value
        if isinstance(value, frozenset):
            return 4, len(value), *map(self.key, self.sorted(value))
        if isinstance(value, tuple):
            return 5, len(value), *map(self.key, range(1, len(value) + 1)), *map(self.key, value)
        if isinstance(value, Function):
            arguments = self.sorted(frozenset(value))
            return 5, len(value), *map(self.key, arguments), *[self.key(value[x]) for x in arguments]
        return 6, type(value).__name__, repr(value)

    def sorted(self, values: frozenset[Value]) -> tuple[Value, ...]:
        if len(values) < 2:
            return tuple(values)
        found = self._sorted.get(values)
        if found is None:
            if len(self._sorted) >= _MAX_CACHED:
                self._sorted.clear()
            found = self._sorted[values] = tuple(sorted(values, key=self.key))
        return found


ORDER: Final[Order] = Order()
"""The default order, with no ranked names."""


def to_text(value: Value) -> str:
    """The value as a TLA+ expression: ``{1, 2}``, ``<<a, b>>``, ``[f |-> 1]``, ``(k :> v @@ ...)``."""
    if isinstance(value, str):
        return quote_string(value)
    if isinstance(value, frozenset):
        return "{" + ", ".join(map(to_text, ORDER.sorted(value))) + "}"
    if isinstance(value, tuple):
        return "<<" + ", ".join(map(to_text, value)) + ">>"
    if isinstance(value, Function):
        keys = ORDER.sorted(frozenset(value))
        if all(isinstance(k, str) and _FIELD.match(k) for k in keys):
            return "[" + ", ".join(f"{k} |-> {to_text(value[k])}" for k in keys) + "]"
        return "(" + " @@ ".join(f"{to_text(k)} :> {to_text(value[k])}" for k in keys) + ")"
    if isinstance(value, int):
        return str(Decimal(value))  # ``repr`` refuses integers of more than 4,300 digits
    return repr(value)


def atoms_of(value: Value) -> Iterator[Value]:
    """The numbers, strings and model values in a value."""
    if isinstance(value, frozenset):
        for v in ORDER.sorted(value):
            yield from atoms_of(v)
    elif isinstance(value, FiniteFunction):
        for k, v in pairs(value).items():
            yield from atoms_of(k)
            yield from atoms_of(v)
    else:
        yield value


def is_lazy(value: Value) -> bool:
    """Whether the value is or contains a lazy set, a lazy function or a symbolic value."""
    if isinstance(value, (frozenset, tuple)):
        return any(map(is_lazy, value))
    if isinstance(value, Function):
        return any(is_lazy(k) or is_lazy(v) for k, v in value.items())
    return not isinstance(value, (int, str, Boolean, Model))


def replace_models(value: Value, new: Mapping[Value, Value]) -> Value:
    if isinstance(value, frozenset):
        return frozenset(replace_models(element, new) for element in value)
    if isinstance(value, FiniteFunction):
        return function({replace_models(k, new): replace_models(v, new) for k, v in pairs(value).items()})
    return new.get(value, value) if isinstance(value, Model) else value
