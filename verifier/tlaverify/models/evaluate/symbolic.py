"""Symbolic values that stand for infinitely many values, to decide quantifiers over infinite sets.

``Ray``: a polynomial in an integer ``w``, for all sufficiently large ``w``.  In the evaluation of ``P(ray)``,
each comparison gets the result that it has for all sufficiently large ``w``.  The ``Horizon`` records the
smallest ``w`` for which this is known.  If ``P(ray)`` is TRUE, then P holds for all integers beyond the
horizon.  The finitely many other integers are tried one by one.  Operations that are not defined here make
the result Undefined.

``Generic``: a value that differs from all values with which it is compared.  If ``P(generic)`` is TRUE, then
P holds for all values except perhaps those in the comparisons.  These are finitely many, and are tried one by
one.
"""

from itertools import zip_longest
from typing import Final

from tlaverify.models.evaluate.values import Model, Symbolic, Truth, Undefined, Value, is_lazy


class Horizon:
    """Comparisons with a ray are valid for ``w >= bound``. Each comparison may raise the bound."""

    __slots__ = ("bound",)

    def __init__(self) -> None:
        self.bound = 0

    def push(self, bound: int) -> None:
        self.bound = max(self.bound, bound)


class Ray(Symbolic):
    """``c0 + c1 * w + c2 * w^2 + ...`` for every integer ``w >= horizon.bound``.

    terms  the coefficients c0, c1, ...  There are at least two, and the last one is not 0.
    """

    __slots__ = ("horizon", "terms")

    def __init__(self, horizon: Horizon, terms: tuple[int, ...]) -> None:
        self.horizon: Final = horizon
        self.terms: Final = terms

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Ray) and self.horizon is other.horizon and self.terms == other.terms

    def __hash__(self) -> int:
        return hash(("ray", id(self.horizon), self.terms))

    def __repr__(self) -> str:
        return "(" + " + ".join(f"{c} * w^{i}" for i, c in enumerate(self.terms) if c) + ")"

    def above(self, n: int) -> bool:
        """Whether the ray is eventually above ``n``. Raises the horizon to where that is decided."""
        first, *middle, last = self.terms[0] - n, *self.terms[1:]
        if middle:  # Cauchy's bound on the roots
            self.horizon.push(2 + max(map(abs, (first, *middle))) // abs(last))
        else:
            self.horizon.push(-first // last + 1)
        return last > 0


def compute(name: str, a: Value, b: Value) -> Value | None:
    """Apply the operator ``name`` to two rays with the same horizon, or to a ray and an integer.

    None if the result is neither a ray nor an integer.
    """
    horizon = next((v.horizon for v in (a, b) if isinstance(v, Ray)), None)
    one, two = (_terms(v, horizon) for v in (a, b))
    if horizon is None or one is None or two is None:
        return None
    if name in ("+", "-"):
        sign = 1 if name == "+" else -1
        return _value(horizon, [x + sign * y for x, y in zip_longest(one, two, fillvalue=0)])
    if name == "*":
        out = [0] * (len(one) + len(two) - 1)
        for i, x in enumerate(one):
            for j, y in enumerate(two):
                out[i + j] += x * y
        return _value(horizon, out)
    if name in ("%", "\\div") and len(two) == 1 and two[0] > 0 and not any(c % two[0] for c in one[1:]):
        return (one[0] % two[0]) if name == "%" else _value(horizon, [c // two[0] for c in one])
    return None


def _terms(value: Value, horizon: Horizon | None) -> tuple[int, ...] | None:
    if isinstance(value, int):
        return (value,)
    return value.terms if isinstance(value, Ray) and value.horizon is horizon else None


def _value(horizon: Horizon, terms: list[int]) -> Value:
    while len(terms) > 1 and not terms[-1]:
        terms.pop()
    return Ray(horizon, tuple(terms)) if len(terms) > 1 else terms[0]


class Generic(Symbolic):
    """Any value except those in ``met``."""

    __slots__ = ("met",)

    def __init__(self) -> None:
        self.met: dict[Value, None] = {}

    def __repr__(self) -> str:
        return "(any other value)"


def int_less(a: Value, b: Value) -> Truth:
    """``a < b`` for integers and rays."""
    if isinstance(a, int) and isinstance(b, int):
        return a < b
    apart = compute("-", a, b)
    if isinstance(apart, int):
        return apart < 0
    if isinstance(apart, Ray):
        return not apart.above(0)
    return Undefined("a comparison by < of values that may not be integers")


def symbolic_equal(a: Value, b: Value) -> Truth:
    """``a = b``, where at least one of them is symbolic."""
    if a is b or (isinstance(a, Ray) and a == b):
        return True
    if isinstance(a, Generic) or isinstance(b, Generic):
        generic, other = (a, b) if isinstance(a, Generic) else (b, a)
        if not isinstance(generic, Generic) or is_lazy(other):
            return Undefined("an equality of two arbitrary values")
        generic.met[other] = None
        return False
    less, more = int_less(a, b), int_less(b, a)
    if isinstance(less, Undefined) or isinstance(more, Undefined):
        # A ray is an integer, so it differs from a model value. For other kinds, TLA+ does not determine the
        # answer.
        if isinstance(a, Model) or isinstance(b, Model):
            return False
        return Undefined("an equality of an integer and a value of another kind")
    return not less and not more
