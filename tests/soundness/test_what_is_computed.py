"""What ``literal.computed`` makes of a term has its value, also where operators give no Booleans.

Random closed terms over a few values, in which formulas stand as values (``(\\A x \\in {a} : F(x)) = FALSE``)
and F gives numbers as well as Booleans.  A value that is no Boolean counts as not TRUE, as in TLAPS.
"""

import random
from collections.abc import Mapping, Sequence
from itertools import product
from typing import Final

from tlaverify.kernel.compute import fold_constants
from tlaverify.kernel.term import Apply, Bind, Binder, Bound, Kind, Num, Symbol, Term, builtin, ref

type Value = object
"""A number, "TRUE", "FALSE", a frozenset, or a function as a tuple of pairs."""

A, B, S = (Symbol(n, Kind.CONSTANT, 0, scope="M") for n in "abS")
F = Symbol("F", Kind.CONSTANT, 1, scope="M")
X, Y = (Symbol(n, Kind.BOUND) for n in "xy")
VALUES: Final[tuple[Value, ...]] = (0, 1, "TRUE", "FALSE")
TERMS: Final = 4000


class Terms:
    """Random terms; ``known`` are the variables that are bound around."""

    def __init__(self, seed: int) -> None:
        self.rng: Final = random.Random(seed)

    def value(self, depth: int, known: Sequence[Symbol]) -> Term:
        simple = (ref(A), ref(B), Num(1), *map(ref, known))
        if depth == 0:
            return self.rng.choice(simple)
        match self.rng.randrange(6):
            case 0 | 1:
                return Apply(F, (self.value(depth - 1, known),))
            case 2:
                return builtin("APPLY", self.function(depth - 1, known), self.rng.choice(simple))
            case 3:
                return self.formula(depth - 1, known)
        return self.rng.choice(simple)

    def set(self, depth: int, known: Sequence[Symbol]) -> Term:
        if self.rng.randrange(3) == 0:
            return ref(S)
        listed = builtin("{}", *(self.value(0, known) for _ in range(self.rng.randint(0, 2))))
        less = depth and self.rng.random() < 0.4
        return builtin("\\", listed, self.set(depth - 1, known)) if less else listed

    def function(self, depth: int, known: Sequence[Symbol]) -> Term:
        name = self.rng.choice((X, Y))
        return Bind(Binder.FUNCTION, (Bound(name, self.set(0, known)),), self.value(depth, (*known, name)))

    def formula(self, depth: int, known: Sequence[Symbol]) -> Term:
        smaller = max(depth - 1, 0)
        match self.rng.randrange(6):
            case 0 | 1 | 2:
                binder, name = self.rng.choice((Binder.FORALL, Binder.EXISTS)), self.rng.choice((X, Y))
                return Bind(binder, (Bound(name, self.set(1, known)),), self.value(smaller, (*known, name)))
            case 3:
                functions = builtin("[->]", self.set(0, known), self.set(0, known))
                return builtin("\\in", self.function(smaller, known), functions)
            case 4:
                return builtin("=", self.set(1, known), self.set(1, known))
        return builtin("=", self.value(smaller, known), self.rng.choice((builtin("FALSE"), ref(A))))


def meaning(t: Term, of: Mapping[Symbol, Value], table: Mapping[Value, Value]) -> Value:
    """The value of a term; F is what ``table`` says, and 0 elsewhere."""
    if isinstance(t, Num):
        return t.value
    if isinstance(t, Bind):
        (bound,) = t.bounds
        assert bound.domain is not None
        domain = meaning(bound.domain, of, table)
        assert isinstance(domain, frozenset)
        each = {v: meaning(t.body, {**of, bound.symbol: v}, table) for v in domain}
        if t.binder is Binder.FUNCTION:
            return tuple(sorted(each.items(), key=repr))
        holds = [v == "TRUE" for v in each.values()]
        return _truth(all(holds) if t.binder is Binder.FORALL else any(holds))
    assert isinstance(t, Apply)
    if t.op == F:
        return table.get(meaning(t.args[0], of, table), 0)
    if t.op.kind is not Kind.BUILTIN:
        return of[t.op]
    if t.op.name in ("TRUE", "FALSE"):
        return t.op.name
    if t.op.name == "\\in" and t.args[1].op.name == "[->]":  # type: ignore[attr-defined]
        function = dict(meaning(t.args[0], of, table))  # type: ignore[call-overload]
        domain, codomain = (meaning(a, of, table) for a in t.args[1].args)  # type: ignore[attr-defined]
        return _truth(function.keys() == domain and all(v in codomain for v in function.values()))  # type: ignore[operator]
    args = [meaning(a, of, table) for a in t.args]
    match t.op.name:
        case "/\\":
            return _truth(all(a == "TRUE" for a in args))
        case "=":
            return _truth(args[0] == args[1])
        case "\\in":
            return _truth(args[0] in args[1])  # type: ignore[operator]
        case "{}":
            return frozenset(args)
        case "\\":
            return args[0] - args[1]  # type: ignore[operator]
        case "APPLY":
            return dict(args[0]).get(args[1], ("no value", args[0], args[1]))  # type: ignore[call-overload]
    raise AssertionError(t.op.name)


def _truth(holds: bool) -> Value:
    return "TRUE" if holds else "FALSE"


def test_it_means_the_same() -> None:
    made, changed = Terms(0), 0
    for _ in range(TERMS):
        term = made.formula(3, ())
        other = fold_constants(term)
        changed += other != term
        for a, b in product(VALUES[:2], VALUES[:3]):
            table = {v: made.rng.choice(VALUES) for v in VALUES}
            of = {A: a, B: b, S: frozenset(v for v in VALUES if made.rng.random() < 0.5)}
            assert meaning(term, of, table) == meaning(other, of, table), (term, other, of, table)
    assert changed > TERMS // 10
