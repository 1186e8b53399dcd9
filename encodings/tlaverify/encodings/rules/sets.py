"""Sets: membership, inclusion, enumeration, union, filter, map, powerset, products."""

from collections.abc import Callable
from typing import Final

from tlaverify.encodings import smt
from tlaverify.encodings.encoder import BindRule, Encoder, Env, Rule
from tlaverify.encodings.forms import match, type_of
from tlaverify.encodings.rules.by_form import by_cases, enumeration, equal, strict, subset
from tlaverify.encodings.smt import FALSE, TRUE, Expr
from tlaverify.encodings.types import ANY, AnyT, SetT, TupT, Type, combine, flat, merge
from tlaverify.encodings.values import BoolVal, SetVal, TupVal, UVal, Value
from tlaverify.kernel.term import Apply, Bind, Term, is_builtin_of

type _Over = Callable[[bool, Callable[[Value], Expr]], Expr]

_SET_CONSTRUCTORS: Final = frozenset(
    ("{}", "..", "\\X", "RECSET", "[->]", "SUBSET", "UNION", "\\cup", "\\cap", "\\")
)


def _in(enc: Encoder, t: Apply, env: Env) -> Value:
    return BoolVal(enc.member(enc.value(t.args[0], env), enc.value(t.args[1], env)))


def _union(enc: Encoder, a: Value, b: Value) -> Value:

    def member(x: Value) -> Expr:
        first = enc.member(x, a)
        return TRUE if first == TRUE else smt.disj((first, enc.member(x, b)))

    def over(universal: bool, body: Callable[[Value], Expr]) -> Expr:
        parts = (enc.each(universal, "x", a, body), enc.each(universal, "x", b, body))
        return smt.conj(parts) if universal else smt.disj(parts)

    return SetVal(
        member,
        lambda: merge((*enc.types(a), *enc.types(b))),
        over if _listed(a, b) else None,
        lambda: enc.set_u(lambda x: smt.disj((enc.in_u(x, enc.to_u(a)), enc.in_u(x, enc.to_u(b))))),
    )


def _listed(*sets: Value) -> bool:
    """Whether one of the sets lists its elements.  A quantifier should then follow its structure."""
    return any(isinstance(s, SetVal) and s.over is not None for s in sets)


def _over_part(enc: Encoder, hint: str, base: Value, condition: Callable[[Value], Expr]) -> _Over | None:
    """The ``over`` of the elements of ``base`` that satisfy the condition; None unless it lists them."""

    def over(universal: bool, body: Callable[[Value], Expr]) -> Expr:
        def one(x: Value) -> Expr:
            guard = condition(x)
            with enc.assuming(guard):
                inner = body(x)
            return smt.implies(guard, inner) if universal else smt.conj((guard, inner))

        return enc.each(universal, hint, base, one)

    return over if _listed(base) else None


def _intersection(enc: Encoder, a: Value, b: Value) -> Value:

    def member(x: Value) -> Expr:
        first = enc.member(x, a)
        return FALSE if first == FALSE else smt.conj((first, enc.member(x, b)))

    return SetVal(
        member,
        lambda: _narrower(enc.types(a), enc.types(b)),
        _over_part(enc, "x", a, lambda x: enc.member(x, b)),
        name=lambda: enc.set_u(lambda x: smt.conj((enc.in_u(x, enc.to_u(a)), enc.in_u(x, enc.to_u(b))))),
    )


def _difference(enc: Encoder, a: Value, b: Value) -> Value:

    def member(x: Value) -> Expr:
        first = enc.member(x, a)
        return FALSE if first == FALSE else smt.conj((first, smt.not_(enc.member(x, b))))

    return SetVal(
        member,
        lambda: enc.types(a),
        _over_part(enc, "x", a, lambda x: smt.not_(enc.member(x, b))),
        name=lambda: enc.set_u(
            lambda x: smt.conj((enc.in_u(x, enc.to_u(a)), smt.not_(enc.in_u(x, enc.to_u(b)))))
        ),
    )


def _narrower(a: tuple[Type, ...], b: tuple[Type, ...]) -> tuple[Type, ...]:
    return b if any(isinstance(t, AnyT) for t in a) else a


def _powerset(enc: Encoder, base: Value) -> Value:

    def name() -> Expr:
        whole = UVal(enc.to_u(base))
        return enc.set_u(lambda x: subset(enc, UVal(x), whole))

    return SetVal(lambda x: subset(enc, x, base), lambda: (SetT(enc.types(base)),), name=name)


def _big_union(enc: Encoder, family: Value) -> Value:

    def member(x: Value) -> Expr:
        return enc.each(False, "S", family, lambda s: enc.member(x, s))

    def types() -> tuple[Type, ...]:
        out: list[Type] = []
        for s in enc.types(family):
            if not isinstance(s, SetT):
                return (ANY,)
            out.extend(s.elements)
        return merge(out)

    def over(universal: bool, body: Callable[[Value], Expr]) -> Expr:
        return enc.each(universal, "S", family, lambda s: enc.each(universal, "x", s, body))

    return SetVal(member, types, over)


def product(enc: Encoder, *factors: Value) -> SetVal:

    @by_cases
    def member(x: Value) -> Expr:
        if isinstance(x, TupVal):
            if len(x.items) != len(factors):
                return FALSE
            return smt.conj(enc.member(v, s) for v, s in zip(x.items, factors, strict=True))
        guard, leaves = match(enc, TupT((ANY,) * len(factors)), x)
        if guard == FALSE:
            return FALSE
        with enc.assuming(guard):
            return smt.conj((guard, *(enc.member(UVal(v), s) for v, s in zip(leaves, factors, strict=True))))

    def types() -> tuple[Type, ...]:
        return merge(TupT(c) for c in combine([tuple(map(flat, enc.types(s))) for s in factors]))

    return SetVal(member, types)


def _filter(enc: Encoder, t: Bind, env: Env) -> Value:
    (bound,) = t.bounds
    assert bound.domain is not None
    base = enc.value(bound.domain, env)

    def member(x: Value) -> Expr:
        inside = enc.simplify(enc.member(x, base))
        if inside == FALSE:
            return FALSE
        with enc.assuming(inside):
            return smt.conj((inside, enc.truth(enc.value_at(t, env, [x]))))

    def types() -> tuple[Type, ...]:
        # leave out types without a value that can satisfy the predicate
        out = []
        for s in enc.types(base):
            with enc.deeper():
                v, _ = enc.bound_value(flat(s), bound.symbol.name)
                if member(v) != FALSE:
                    out.append(s)
        return tuple(out)

    def name() -> Expr:
        whole = enc.to_u(base)

        def chosen(x: Expr) -> Expr:
            inside = enc.in_u(x, whole)
            with enc.assuming(smt.conj((inside, enc.member(UVal(x), base)))):
                return smt.conj((inside, enc.formula(t.body, {**env, bound.symbol: UVal(x)})))

        return enc.set_u(chosen)

    over = _over_part(enc, bound.symbol.name, base, lambda x: enc.formula(t.body, {**env, bound.symbol: x}))
    return SetVal(member, types, over, name)


def _map(enc: Encoder, t: Bind, env: Env) -> Value:
    binds = tuple((b.symbol.name, enc.value(b.domain, env)) for b in t.bounds if b.domain is not None)
    symbols = [b.symbol for b in t.bounds]

    def image(values: tuple[Value, ...]) -> Value:
        return enc.value(t.body, {**env, **dict(zip(symbols, values, strict=True))})

    def member(x: Value) -> Expr:
        return enc.quantify(False, binds, lambda v: equal(enc, x, image(v)))

    def types() -> tuple[Type, ...]:
        out: list[Type] = []

        def note(values: tuple[Value, ...]) -> Expr:
            out.append(flat(type_of(enc, image(values))))
            return FALSE

        enc.quantify(False, binds, note)
        return merge(out)

    def over(universal: bool, body: Callable[[Value], Expr]) -> Expr:
        return enc.quantify(universal, binds, lambda v: body(image(v)))

    def name() -> Expr:
        """One symbol whatever the forms of the domains are, so that equal sets have equal images."""
        wholes = tuple((hint, UVal(enc.to_u(base))) for hint, base in binds)
        return enc.set_u(lambda x: enc.quantify(False, wholes, lambda v: equal(enc, UVal(x), image(v))))

    # The elements of a domain that is written out have forms, which they would lose as values of U.
    is_written = any(_is_written_set(b.domain) for b in t.bounds)
    return SetVal(member, types, over, None if is_written else name)


def _is_written_set(term: Term | None) -> bool:
    """Whether the term builds a set from its parts, unlike a variable or the value of a function."""
    return isinstance(term, Bind) or is_builtin_of(term, _SET_CONSTRUCTORS)


RULES: dict[str, Rule] = {
    "\\in": _in,
    "\\subseteq": strict(lambda enc, a, b: BoolVal(subset(enc, a, b))),
    "{}": strict(lambda enc, *items: enumeration(enc, items)),
    "\\cup": strict(_union),
    "\\cap": strict(_intersection),
    "\\": strict(_difference),
    "SUBSET": strict(_powerset),
    "UNION": strict(_big_union),
    "\\X": strict(product),
}
BINDERS: dict[str, BindRule] = {"FILTER": _filter, "MAP": _map}
