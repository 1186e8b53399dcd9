"""A normal form for integer polynomials.

If a formula has a product of two non-literals, each maximal term over ``+``, ``-`` and ``*`` is expanded to a
sum of sorted monomials, and each (in)equality between such terms is normalised via their difference::

    f(x * (y + 1))       f(x * y + x)
    x * (y + 1) <= x     x * y <= 0

All other expressions of sort Int (applications, ``div``, ``mod``, ``ite``, variables) are indeterminates.
They are certainly integers: the encoder only makes expressions of sort Int where this is known
(docs/encoding.md).

sympy expands the terms.  Its results are proposals: ``identities`` has Z3 confirm each before it is used.
See docs/adr/005.
"""

from collections.abc import Callable, Iterable
from math import gcd, prod
from typing import Any, Final

from msgspec import Struct
lazy from sympy import ZZ, grlex, ring

from tlaverify.encodings import smt
from tlaverify.encodings.smt import FALSE, INT, TRUE, Expr

_MAX_MONOMIALS: Final = 60
_MAX_DEGREE: Final = 12


def normal_form(e: Expr, expand: Expand | None = None) -> Expr:
    """Propose a normal form for an integer term or a comparison; ``e`` itself if it is linear or too large.

    expand  expands a term, given its indeterminates in order; by default ``expanded``.
    """
    terms = e.args if smt.is_comparison(e) else (e,)
    if not any(map(_is_nonlinear, terms)):
        return e
    difference = Expr(smt.MINUS, terms, INT) if len(terms) == 2 else e
    count, degree = _size(difference)
    if count > _MAX_MONOMIALS or degree > _MAX_DEGREE:
        return e
    polynomial = (expand or expanded)(difference, _indeterminates(terms))
    return polynomial.comparison(e.op) if smt.is_comparison(e) else polynomial.term()


class Polynomial(Struct, frozen=True):
    """A sum of sorted monomials with integer coefficients, and a constant."""

    monomials: tuple[tuple[Expr, int], ...]
    constant: int

    def term(self) -> Expr:
        """The polynomial as a term."""
        up, down = self.sides()
        total = smt.sub(up, down) if up != smt.integer(0) else smt.neg(down)
        return smt.add(total, smt.integer(self.constant))

    def sides(self) -> tuple[Expr, Expr]:
        """The sum of the monomials with positive coefficients, and the negated sum of the others."""
        up, down = smt.integer(0), smt.integer(0)
        for m, c in self.monomials:
            part = smt.mul(smt.integer(abs(c)), m)
            if c > 0:
                up = smt.add(up, part)
            else:
                down = smt.add(down, part)
        return up, down

    def comparison(self, op: smt.Op) -> Expr:
        """The formula ``self op 0``, where op is ``=`` or ``<=``, divided by the greatest common divisor."""
        if not self.monomials:
            holds = self.constant == 0 if op is smt.EQ else self.constant <= 0
            return TRUE if holds else FALSE
        divisor = gcd(*(c for _, c in self.monomials))
        if op is smt.EQ:
            if self.constant % divisor:
                return FALSE
            if self.monomials[0][1] < 0:
                divisor = -divisor
        rest = -self.constant // divisor  # rounded down, because the left side is an integer
        up, down = Polynomial(tuple((m, c // divisor) for m, c in self.monomials), 0).sides()
        if up == smt.integer(0) and op is smt.LE:
            return smt.le(smt.integer(-rest), down)
        right = smt.add(down, smt.integer(rest))
        return smt.eq(up, right) if op is smt.EQ else smt.le(up, right)


type Expand = Callable[[Expr, tuple[Expr, ...]], Polynomial]


def expanded(e: Expr, indeterminates: tuple[Expr, ...]) -> Polynomial:
    """Expand ``e`` to a polynomial over its ``indeterminates``; their order determines that of monomials."""
    polynomials, *generators = ring([f"x{i}" for i in range(len(indeterminates))], ZZ, grlex)
    generator_of = dict(zip(indeterminates, generators, strict=True))

    def convert(term: Expr) -> Any:
        if not smt.is_arithmetic(term):
            return polynomials(int(term.name)) if term.op is smt.LITERAL else generator_of[term]
        first, *others = map(convert, term.args)
        if term.op is smt.MINUS:
            return first - sum(others) if others else -first
        return sum(others, first) if term.op is smt.PLUS else prod(others, start=first)

    monomials: list[tuple[Expr, int]] = []
    constant = 0
    for powers, coefficient in convert(e).terms():  # by falling degree, and then lexicographically
        product = smt.integer(1)
        for x, power in zip(indeterminates, powers, strict=True):
            for _ in range(power):
                product = smt.mul(product, x)
        if product.op is smt.LITERAL:
            constant = int(coefficient)
        else:
            monomials.append((product, int(coefficient)))
    return Polynomial(tuple(monomials), constant)


def _indeterminates(terms: Iterable[Expr]) -> tuple[Expr, ...]:
    """The maximal subterms that are not integer arithmetic, sorted by their text."""
    found: dict[Expr, None] = {}
    todo = list(terms)
    while todo:
        e = todo.pop()
        if smt.is_arithmetic(e) or smt.is_comparison(e):
            todo.extend(e.args)
        elif e.op is not smt.LITERAL:
            found[e] = None
    return tuple(sorted(found, key=lambda e: (len(text := repr(e)), text)))


def _is_product(e: Expr) -> bool:
    return smt.is_arithmetic(e) and e.op is smt.TIMES and sum(a.op is not smt.LITERAL for a in e.args) > 1


def multiplies(e: Expr, known: dict[Expr, bool] | None = None) -> bool:
    """Whether a product of two non-literals occurs in the expression; calls may share the cache ``known``."""
    if not e.args:
        return False
    known = {} if known is None else known
    if e not in known:
        known[e] = (e.op is smt.TIMES and _is_product(e)) or any(multiplies(a, known) for a in e.args)
    return known[e]


def _size(e: Expr) -> tuple[int, int]:
    """Upper bounds for the number of monomials and for the degree after expansion."""
    if e.op is smt.LITERAL:
        return 1, 0
    if not smt.is_arithmetic(e):
        return 1, 1
    sizes = [_size(a) for a in e.args]
    if e.op is not smt.TIMES:
        return sum(n for n, _ in sizes), max(d for _, d in sizes)
    return prod(n for n, _ in sizes), sum(d for _, d in sizes)


def _is_nonlinear(e: Expr) -> bool:
    """Whether the polynomial itself has a product, rather than only its indeterminates."""
    return smt.is_arithmetic(e) and (_is_product(e) or any(map(_is_nonlinear, e.args)))
