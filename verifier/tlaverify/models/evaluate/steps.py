r"""Piecewise constant functions on Nat or Int.

    [x \in Int |-> IF x < 2 THEN 0 ELSE IF x < 5 THEN 7 ELSE 1]

A counterexample only determines the values of ``f \in [Int -> Int]`` at a few numbers.  Any other number gets
the value at the nearest smaller one of these.  So a function that is monotonic at these numbers is monotonic
everywhere.
"""

from collections.abc import Mapping
from itertools import pairwise
from typing import Final

from tlaverify.models.evaluate.lazy import INT, NAT
from tlaverify.models.evaluate.symbolic import Ray
from tlaverify.models.evaluate.values import LazyFunction, Undefined, Value, to_text


class StepFunction(LazyFunction):
    """The function on Nat or Int with the values of ``table`` at its keys, and constant between them."""

    __slots__ = ("table",)

    def __init__(self, domain: Value, table: Mapping[int, Value]) -> None:
        numbers = sorted(table)
        kept = {numbers[0]: table[numbers[0]]}
        kept |= {n: table[n] for before, n in pairwise(numbers) if table[n] != table[before]}
        self.table: Final[Mapping[int, Value]] = kept
        super().__init__(domain, self._at)

    def __reduce__(self) -> tuple[object, ...]:
        return StepFunction, (self.domain, dict(self.table))

    def _at(self, x: Value) -> Value | Undefined:
        if isinstance(x, int):
            return self.table[nearest(x, self.table)]
        if isinstance(x, Ray):
            last = max(self.table) if x.above(max(self.table)) else min(self.table)
            x.above(last)
            return self.table[last]
        return Undefined(f"a function on numbers applied to {to_text(x)}")

    def __eq__(self, other: object) -> bool:
        return (
            isinstance(other, StepFunction)
            and self.domain == other.domain
            and [*self.table.items()][1:] == [*other.table.items()][1:]
            and self.table[min(self.table)] == other.table[min(other.table)]
        )

    def __hash__(self) -> int:
        return hash((self.domain, *[*self.table.items()][1:]))

    def __repr__(self) -> str:
        name = "Nat" if self.domain == NAT else "Int"
        *before, last = self.table.values()
        tests = [
            f"IF x < {n} THEN {to_text(value)} ELSE "
            for n, value in zip([*self.table][1:], before, strict=True)
        ]
        return f"[x \\in {name} |-> {''.join(tests)}{to_text(last)}]"


def nearest(number: int, table: Mapping[int, object]) -> int:
    """The largest key of ``table`` that is at most ``number``; if there is none, the smallest key."""
    return max((n for n in table if n <= number), default=min(table))


def is_unbounded(domain: object) -> bool:
    """Whether the domain is Nat or Int."""
    return domain in (NAT, INT)
