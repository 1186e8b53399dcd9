"""A normal form for integer polynomials.

If a formula has a product of two non-literals, each maximal term over ``+``, ``-`` and ``*`` is expanded to a
sum of sorted monomials, and each (in)equality between such terms is normalised via their difference::

    f(x * (y + 1))       f(x * y + x)
    x * (y + 1) <= x     x * y <= 0

All other expressions of sort Int (applications, ``div``, ``mod``, ``ite``, variables) are indeterminates.
They are certainly integers: the encoder only makes expressions of sort Int where this is known
(docs/encoding.md).

sympy expands the terms.  Z3 confirms each rewrite, for arbitrary integer values of the indeterminates, before
it is used.  See docs/adr/005.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from functools import cache
from math import gcd, prod
from typing import Any, Final, TypeAlias

from tlaverify.encodings import smt
from tlaverify.encodings.names import symbol_text
from tlaverify.encodings.smt import FALSE, INT, TRUE, Expr
from tlaverify.kernel.dataclass import dataclass

_MAX_MONOMIALS: Final = 60
_MAX_DEGREE: Final = 12
_MAX_RESOURCE_UNITS: Final = 200_000
"""Z3's rlimit for one confirmation: a few milliseconds."""

_ARITHMETIC: Final = (smt.PLUS, smt.MINUS, smt.TIMES)


def normalize(assertions: Iterable[Expr], expand: Expand | None = None) -> list[Expr]:
    """The assertions with their nonlinear integer terms in normal form; each is equivalent to the original.

    Assertions without a product of two non-literals are returned unchanged, and sympy is not imported for
    them. Triggers are not rewritten: they contain no arithmetic.

    expand  expands a term, given its indeterminates in order; by default with sympy.
    """
    kept = list(assertions)  # keeps the expressions alive: they are compared by identity
    if not any(map(multiplies, kept)):
        return kept
    work = _Normalizer(expand or expanded)
    return [work.rewrite(a) for a in kept]


def confirmed(before: Expr, after: Expr) -> bool:
    """Whether Z3 proves that both expressions are equal for all integer values of their indeterminates.

    No hypotheses are used, so the answer is valid in every context.  False also if Z3 gives no answer within
    its resource limit, which counts steps and not time.
    """
    if before.sort != after.sort:
        return False
    names = {e: smt.app(f"x{i}", (), INT) for i, e in enumerate(_indeterminates((before, after)))}
    return _equal(_text(before, names), _text(after, names), len(names))


@dataclass(frozen=True, slots=True)
class Polynomial:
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
            return TRUE if (self.constant == 0 if op is smt.EQ else self.constant <= 0) else FALSE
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


Expand: TypeAlias = Callable[[Expr, tuple[Expr, ...]], Polynomial]


def expanded(e: Expr, indeterminates: tuple[Expr, ...]) -> Polynomial:
    """Expand ``e`` to a polynomial over its ``indeterminates``; their order determines that of monomials."""
    from sympy import ZZ
    from sympy.polys.orderings import grlex
    from sympy.polys.rings import ring

    made, *generators = ring([f"x{i}" for i in range(len(indeterminates))], ZZ, grlex)
    values = dict(zip(indeterminates, generators, strict=True))

    def value(e: Expr) -> Any:
        if e in values:
            return values[e]
        if e.op is smt.LITERAL:
            return made(int(e.name))
        out, *rest = (value(a) for a in e.args)
        if e.op is smt.MINUS and not rest:
            return -out
        for r in rest:
            out = out + r if e.op is smt.PLUS else out - r if e.op is smt.MINUS else out * r
        return out

    monomials: list[tuple[Expr, int]] = []
    constant = 0
    for powers, coefficient in value(e).terms():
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
        if _is_arithmetic(e) or _is_comparison(e):
            todo.extend(e.args)
        elif e.op is not smt.LITERAL:
            found[e] = None
    return tuple(sorted(found, key=lambda e: (len(text := repr(e)), text)))


def _is_arithmetic(e: Expr) -> bool:
    return e.sort == INT and e.op in _ARITHMETIC


def _is_comparison(e: Expr) -> bool:
    return (e.op is smt.LE or (e.op is smt.EQ and e.args[0].sort == INT))


def _is_product(e: Expr) -> bool:
    return _is_arithmetic(e) and e.op is smt.TIMES and sum(a.op is not smt.LITERAL for a in e.args) > 1


def multiplies(expression: Expr) -> bool:
    """Whether a product of two non-literals occurs in the expression."""
    seen: set[int] = set()
    todo = [expression]
    while todo:
        e = todo.pop()
        if e.args and id(e) not in seen:
            seen.add(id(e))
            if e.op is smt.TIMES and _is_product(e):
                return True
            todo.extend(e.args)
    return False


def _size(e: Expr) -> tuple[int, int]:
    """Upper bounds for the number of monomials and for the degree after expansion."""
    if e.op is smt.LITERAL:
        return 1, 0
    if not _is_arithmetic(e):
        return 1, 1
    sizes = [_size(a) for a in e.args]
    if e.op is not smt.TIMES:
        return sum(n for n, _ in sizes), max(d for _, d in sizes)
    return prod(n for n, _ in sizes), sum(d for _, d in sizes)


class _Normalizer:
    """Rewrites expressions bottom-up; equal subexpressions are rewritten once."""

    def __init__(self, expand: Expand) -> None:
        self._expand: Final = expand
        self._done: Final[dict[Expr, Expr]] = {}
        self._products: Final[dict[int, bool]] = {}

    def rewrite(self, e: Expr) -> Expr:
        if not self._has_product(e):
            return e
        found = self._done.get(e)
        if found is None or found.pats != e.pats:  # in case equal expressions have different triggers
            found = self._done[e] = self._rewritten(e)
        return found

    def _rewritten(self, e: Expr) -> Expr:
        if e.bound:
            body = self.rewrite(e.args[0])
            # keep all bound variables, even those that cancelled out: triggers may contain them
            return smt.quantified(e.op, body, e.bound, e.pats) if body.op is not smt.LITERAL else body
        if _is_arithmetic(e) or _is_comparison(e):
            shell = self._shell(e)
            return self._normal_form(shell) if _is_arithmetic(shell) or _is_comparison(shell) else shell
        return smt.rebuild(e, tuple(map(self.rewrite, e.args)))

    def _shell(self, e: Expr) -> Expr:
        """``e`` with its indeterminates rewritten."""
        if _is_arithmetic(e) or _is_comparison(e):
            return smt.rebuild(e, tuple(map(self._shell, e.args)))
        return self.rewrite(e)

    def _normal_form(self, e: Expr) -> Expr:
        terms = e.args if _is_comparison(e) else (e,)
        if not any(map(_is_nonlinear, terms)):
            return e
        difference = Expr(smt.MINUS, terms, INT) if len(terms) == 2 else e
        count, degree = _size(difference)
        if count > _MAX_MONOMIALS or degree > _MAX_DEGREE:
            return e
        polynomial = self._expand(difference, _indeterminates(terms))
        form = polynomial.comparison(e.op) if _is_comparison(e) else polynomial.term()
        return form if form == e or confirmed(e, form) else e

    def _has_product(self, e: Expr) -> bool:
        if not e.args:
            return False
        found = self._products.get(id(e))
        if found is None:
            found = _is_product(e) or any(map(self._has_product, e.args))
            self._products[id(e)] = found
        return found


def _is_nonlinear(e: Expr) -> bool:
    """Whether the polynomial itself has a product, rather than only its indeterminates."""
    return _is_arithmetic(e) and (_is_product(e) or any(map(_is_nonlinear, e.args)))


def _text(e: Expr, names: Mapping[Expr, Expr]) -> str:
    if e in names:
        return symbol_text(names[e].name)
    if e.op is smt.LITERAL:
        return f"(- {e.name[1:]})" if e.name.startswith("-") else e.name
    return f"({e.op} {' '.join(_text(a, names) for a in e.args)})"


@cache
def _equal(before: str, after: str, variables: int) -> bool:
    """Whether Z3 proves that the two SMT-LIB terms over ``x0``, ``x1``, ... are equal, in a new context."""
    import z3

    declared = "".join(f"(declare-const {symbol_text(f'x{i}')} Int)" for i in range(variables))
    script = f"{declared}(assert (not (= {before} {after})))"
    z3.reset_params()  # a script that ran earlier in this process may have set global parameters
    context = z3.Context()
    try:
        goal = z3.Goal(ctx=context)
        goal.add(z3.parse_smt2_string(script, ctx=context))
        sums = z3.With(z3.Tactic("simplify", ctx=context), som=True)
        solver = z3.Then(sums, z3.Tactic("smt", ctx=context), ctx=context).solver()
        solver.set("rlimit", _MAX_RESOURCE_UNITS)
        solver.add(goal)
        return bool(solver.check() == z3.unsat)
    except z3.Z3Exception:
        return False
    finally:
        del context
