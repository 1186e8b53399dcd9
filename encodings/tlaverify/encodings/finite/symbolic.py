"""Values that depend on the inputs of a circuit.

For given inputs, a symbolic value is either the term's value in TLA+, or *undefined*: nothing is known of it.
None is undefined for all inputs.  A ``Choice`` or ``Cases`` is undefined if none of its guards is true, and
at most one is.  The other classes are always defined, although their parts need not be.
"""

from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property
from typing import Final, NamedTuple

from msgspec import Struct, field

from tlaverify.encodings.finite.circuit import FALSE, TRUE, Assignment, Lit
from tlaverify.kernel.term import Term
from tlaverify.models.evaluate.steps import StepFunction, nearest
from tlaverify.models.evaluate.values import NO_VALUE, Value, function


class TooLarge(Exception):
    """A value has too many alternatives to list.  ``term`` is the innermost term that needed them."""

    term: Term | None = None


@dataclass(eq=False)
class _Guarded:
    items: dict[Value, Lit]

    @cached_property
    def keys(self) -> frozenset[Value]:
        return frozenset(self.items)


class Choice(_Guarded):
    """One of several concrete values, each with its guard."""


class SymbolicSet(_Guarded):
    """A set with concrete possible elements.  The guard of each says whether it is in the set."""


class Cases(Struct, eq=False):
    """One of several symbolic values of different kinds, such as a record or a null value."""

    items: list[tuple[Lit, Symbolic]]


class SymbolicInt(Struct, frozen=True):
    """An integer node of the circuit."""

    node: int


class ListedSet(Struct, eq=False):
    """A set whose elements have too many possible values for a ``SymbolicSet``.  They may be equal."""

    items: list[tuple[Symbolic, Lit]]


class OpaqueSequence(Struct, eq=False):
    """A sequence of which only the length is known."""

    length: SymbolicInt


class RecursiveFunction(Struct, eq=False):
    """A function inside its own definition.  ``at`` computes a value; ``domain`` has the guards."""

    domain: dict[Value, Lit]
    at: Callable[[Value], Symbolic | None]


class SymbolicFunction(Struct, eq=False):
    """A function. ``guards`` has the condition for each argument that may be outside the domain.

    numbers  Nat or Int if this is the domain, of which ``items`` only contains a few numbers.  Any other
             number has the value at the nearest smaller one (``evaluate.steps``).
    is_sequence  whether the domain is known to be ``1..n`` for some n.
    """

    items: dict[Value, Symbolic]
    guards: dict[Value, Lit] = field(default_factory=dict)
    numbers: Value | None = None
    is_sequence: bool = False

    def at(self, key: Value) -> Symbolic | None:
        """The value at ``key``; None if it is outside the domain."""
        if self.numbers is None or key in self.items or not isinstance(key, int):
            return self.items.get(key)
        known = {k: k for k in self.items if isinstance(k, int)}
        return self.items[known[nearest(key, known)]]

    def domain(self) -> dict[Value, Lit]:
        """The possible arguments, with the conditions under which they are in the domain."""
        return {k: self.guards.get(k, TRUE) for k in self.items}


class Entry(NamedTuple):
    """An argument of a function, its value, and the condition that it is in the domain."""

    key: Symbolic
    value: Symbolic
    guard: Lit


class ListedFunction(Struct, eq=False):
    """A function whose arguments have too many possible values for a ``SymbolicFunction``, such as a bag.

    Entries whose guards are true may have equal keys, but then they have equal values.
    """

    entries: list[Entry]


class Ternary(NamedTuple):
    """A three-valued formula: TRUE if ``holds``, FALSE if ``fails``, otherwise undefined."""

    holds: Lit
    fails: Lit


ALWAYS: Final = Ternary(TRUE, FALSE)
NEVER: Final = Ternary(FALSE, TRUE)
UNDEFINED: Final = Ternary(FALSE, FALSE)


def negate(formula: Ternary) -> Ternary:
    return Ternary(formula.fails, formula.holds)


def two_valued(lit: Lit) -> Ternary:
    return Ternary(lit, -lit)


class Space(Struct, eq=False):
    r"""A set that is not listed: ``op`` is SUBSET, [->], RECSET, \X, Seq, \cup, .., "filter" or "partial".

    The parts of "partial" are a set of domains and a codomain.  It has the functions on each of the domains.

    test  for a filter, the condition on an element of its only part.
    most  for a filter, the size or length beyond which no element passes the test, if that is known.
    """

    op: str
    parts: tuple[Symbolic, ...]
    test: Callable[[Symbolic], Ternary] | None = None
    most: int | None = None


Symbolic = (
    Value
    | Choice
    | Cases
    | SymbolicInt
    | SymbolicSet
    | ListedSet
    | Space
    | SymbolicFunction
    | ListedFunction
    | OpaqueSequence
    | RecursiveFunction
)
Elements = list[tuple[Symbolic, Lit]]
"""The possible elements of a set, each with the condition that it is one."""


def or_undefined(value: Symbolic | None) -> Symbolic:
    """A value for a container.  Each undefined one is a new object, since results are cached by identity."""
    return Choice({}) if value is None else value


def split(value: Symbolic) -> list[tuple[Lit, Symbolic]]:
    """The cases of a value, with their guards."""
    if isinstance(value, Choice):
        return [(guard, item) for item, guard in value.items.items()]
    return value.items if isinstance(value, Cases) else [(TRUE, value)]


def decode(value: Symbolic, model: Assignment) -> Value:
    """The concrete value in a model.  An undefined part becomes the model value ``undefined``."""
    if isinstance(value, Value):
        return value
    if isinstance(value, Choice | Cases):
        return next((decode(item, model) for guard, item in split(value) if model.holds(guard)), NO_VALUE)
    if isinstance(value, SymbolicInt):
        return model.evaluate(value.node)
    if isinstance(value, SymbolicSet):
        return frozenset(item for item, guard in value.items.items() if model.holds(guard))
    if isinstance(value, ListedSet):
        return frozenset(decode(item, model) for item, guard in value.items if model.holds(guard))
    if isinstance(value, ListedFunction):
        present = (entry for entry in value.entries if model.holds(entry.guard))
        return function({decode(entry.key, model): decode(entry.value, model) for entry in present})
    if not isinstance(value, SymbolicFunction):
        return NO_VALUE
    items = {
        k: decode(item, model) for k, item in value.items.items() if model.holds(value.guards.get(k, TRUE))
    }
    if value.numbers is None:
        return function(items)
    return StepFunction(value.numbers, {k: item for k, item in items.items() if isinstance(k, int)})
