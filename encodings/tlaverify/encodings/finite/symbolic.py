"""Values that depend on the inputs of a circuit.

- ``Choice``: one of several concrete values, each with a guard.  At most one guard is true.  If none is, the
  value is undefined.
- ``SymbolicSet``: a set with fixed possible elements.  Each has a guard, which says whether it is in the set.
- ``SymbolicFunction``: a function with fixed possible arguments and symbolic values.  Arguments can also have
  guards.
"""

from __future__ import annotations

from dataclasses import dataclass, field

from tlaverify.encodings.finite.circuit import TRUE, Lit
from tlaverify.models.evaluate.steps import nearest
from tlaverify.models.evaluate.values import Value


@dataclass(eq=False, slots=True)
class Choice:
    items: dict[Value, Lit]


@dataclass(eq=False, slots=True)
class SymbolicSet:
    items: dict[Value, Lit]


@dataclass(eq=False, slots=True)
class SymbolicFunction:
    """A function. ``guards`` has the condition for each argument that may be outside the domain.

    numbers  Nat or Int if this is the domain, of which ``items`` only contains a few numbers.  Any other
             number has the value at the nearest smaller one (``evaluate.steps``).
    """

    items: dict[Value, Symbolic]
    guards: dict[Value, Lit] = field(default_factory=dict)
    numbers: Value | None = None

    def at(self, key: Value) -> Symbolic | None:
        """The value at ``key``; None if it is outside the domain."""
        if self.numbers is None or key in self.items or not isinstance(key, int):
            return self.items.get(key)
        known = {k: k for k in self.items if isinstance(k, int)}
        return self.items[known[nearest(key, known)]]

    def domain(self) -> dict[Value, Lit]:
        """The possible arguments, with the conditions under which they are in the domain."""
        return {k: self.guards.get(k, TRUE) for k in self.items}


@dataclass(frozen=True, slots=True)
class Ternary:
    """A three-valued formula: TRUE if ``holds``, FALSE if ``fails``, otherwise undefined."""

    holds: Lit
    fails: Lit


@dataclass(eq=False, slots=True)
class Space:
    """A set built by ``op`` (SUBSET, [->], RECSET, \\X, Seq, \\cup) from symbolic parts."""

    op: str
    parts: tuple[Symbolic, ...]


Symbolic = Value | Choice | SymbolicSet | SymbolicFunction | Space
