"""Restating the quantifiers over indices does not change the value of a formula."""

import operator
from collections.abc import Callable, Mapping
from functools import cache
from itertools import product
from random import Random

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tlaverify.encodings import smt
from tlaverify.encodings.indices import with_plain_indices
from tlaverify.encodings.smt import BOOL, INT, Expr, U

VARIABLES = [("?i", INT), ("?j", INT), ("?u", U), ("?v", U)]
"""They are few, so that quantifiers often shadow them.  All of them may also be free."""
VALUES = {BOOL: range(2), INT: range(4), U: range(3)}
RANGES = VALUES | {INT: range(-3, 7)}
"""A bound integer is guarded by ``0 <= i <= 3``, and a shift moves that by at most 2."""
OPERATORS: dict[str, Callable[..., int]] = {
    "not": operator.not_,
    "=": operator.eq,
    "<=": operator.le,
    "+": operator.add,
}


def formula(rng: Random, depth: int, tests: list[Expr]) -> Expr:
    """A formula that often repeats the ``tests`` of the enclosing quantifiers."""
    i, j, u, v = (smt.var(*variable) for variable in VARIABLES)
    if depth == 0:
        index = smt.add(rng.choice((i, j)), smt.integer(rng.choice((0, 1, 1, -2))))
        atoms = (smt.app("p", (index,), BOOL), smt.app("q", (index, rng.choice((u, v))), BOOL))
        return rng.choice((*atoms, smt.app("r", (rng.choice((u, v)),), BOOL)))
    bound = rng.sample((i, j, u, v), rng.choice((1, 1, 2)))
    guards, tests = list[Expr](), list(tests)
    for x in bound:
        if x.sort == INT:
            n = rng.choice((smt.app("n", (), INT), smt.integer(1), i, j, smt.app("len", (u,), INT)))
            n = rng.choice((n, n, smt.ite(formula(rng, 0, []), n, smt.integer(2))))
            last = smt.add(n, smt.integer(rng.choice((1, 1, 1, 2))))
            limit = smt.le(x, last)
            limit = rng.choice((limit, limit, smt.ite(formula(rng, 0, []), limit, smt.le(x, n))))
            guards += [smt.le(smt.integer(0), x), smt.le(x, smt.integer(3)), limit]
            tests.append(smt.le(x, n))
        else:
            tests.append(formula(rng, rng.choice((0, 0, depth - 1)), []))
            changed = smt.ite(tests[-1], smt.app("s", (), U), smt.app("t", (), U))
            guards.append(smt.app("in!", (x, smt.app("dom!", (changed,), U)), BOOL))
    a, b = formula(rng, depth - 1, tests), formula(rng, rng.randrange(depth), tests)
    body = rng.choice((smt.ite(rng.choice(tests), a, b), smt.ite(tests[-1], a, b), smt.iff(a, b)))
    if rng.random() < 0.5:
        return smt.forall(bound, smt.implies(smt.conj(guards), body))
    return smt.exists(bound, smt.conj((*guards, body)))


@cache
def variables_in(e: Expr) -> frozenset[Expr]:
    """The free variables, computed without the program's ``Expr.free``."""
    if e.op is smt.VARIABLE:
        return frozenset([e])
    return frozenset[Expr]().union(*map(variables_in, e.args)).difference(e.bound)


def value(whole: Expr, variables: Mapping[Expr, int], meaning: Callable[..., int]) -> int:
    """Evaluate each subformula once for the same values of its free variables."""
    done: dict[tuple[object, ...], int] = {}

    def of(e: Expr, known: Mapping[Expr, int]) -> int:
        key = e, *[known[x] for x in variables_in(e)]
        if key not in done:
            done[key] = compute(e, known)
        return done[key]

    def compute(e: Expr, known: Mapping[Expr, int]) -> int:
        args = (of(a, known) for a in e.args)
        match e.op:
            case smt.VARIABLE:
                return known[e]
            case smt.LITERAL:
                return e == smt.TRUE if e.sort == BOOL else int(e.name)
            case smt.FORALL | smt.EXISTS:
                rows = product(*(RANGES[x.sort] for x in e.bound))
                cases = (of(e.args[0], {**known, **dict(zip(e.bound, row, strict=True))}) for row in rows)
                return all(cases) if e.op is smt.FORALL else any(cases)
            case smt.APPLY:
                return meaning(e.name, e.sort, *args)
            case smt.ITE:
                return of(e.args[1] if next(args) else e.args[2], known)
            case smt.AND:
                return all(args)
            case smt.OR:
                return any(args)
        return OPERATORS[e.op.text](*args)

    return of(whole, variables)


@pytest.mark.slow
@settings(max_examples=250, deadline=None)
@given(st.randoms(use_true_random=True))
def test_restated_formulas_have_the_same_value(rng: Random) -> None:
    before = formula(rng, 2, [])
    after = with_plain_indices(before)
    for _ in range(4):
        meaning = cache(lambda _name, sort, *_args: rng.choice(VALUES[sort]))
        variables = {smt.var(name, sort): rng.choice(VALUES[sort]) for name, sort in VARIABLES}
        assert value(before, variables, meaning) == value(after, variables, meaning), (before, after)


def test_a_test_that_becomes_constant_ends_the_splitting() -> None:
    i, u, one = smt.var("?i", INT), smt.var("?u", U), smt.integer(1)
    positive = smt.le(smt.integer(0), smt.ite(smt.le(i, one), smt.app("h", (i,), INT), smt.integer(0)))
    always = smt.exists([i], smt.conj([smt.le(i, smt.integer(2)), positive]))
    domain = smt.app("dom!", (smt.ite(always, smt.app("s", (), U), smt.app("t", (), U)),), U)
    before = smt.forall([u], smt.implies(smt.app("in!", (u, domain), BOOL), smt.app("r", (u,), BOOL)))
    assert with_plain_indices(before).quantified
