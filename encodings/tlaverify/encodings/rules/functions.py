"""Functions: application, DOMAIN, constructors, EXCEPT and function sets."""

from tlaverify.encodings import smt
from tlaverify.encodings.encoder import BindRule, Encoder, Env, Rule
from tlaverify.encodings.forms import type_of
from tlaverify.encodings.rules.by_form import (
    apply,
    apply_uninterpreted,
    by_cases,
    domain,
    equal,
    is_function,
    strict,
    unspecified,
)
from tlaverify.encodings.rules.sets import product
from tlaverify.encodings.smt import FALSE, TRUE, Expr
from tlaverify.encodings.types import ANY, FunT, Type, closed, flat, join
from tlaverify.encodings.values import FunVal, IntVal, IteVal, RecVal, SetVal, StrVal, TupVal, UVal, Value
from tlaverify.kernel.term import Apply, Bind


def _apply(enc: Encoder, t: Apply, env: Env) -> Value:
    return apply(enc, enc.value(t.args[0], env), enc.value(t.args[1], env))


def _function_set(enc: Encoder, source: Value, target: Value) -> Value:
    named = isinstance(source, UVal) and source.e.op is smt.VARIABLE

    def member(f: Value) -> Expr:
        own = domain(enc, f)
        if isinstance(source, UVal) and named:
            same = smt.eq(enc.to_u(own), source.e)  # so that the one-point rule applies
        else:
            same = equal(enc, own, source)
        shape = smt.conj((is_function(enc, f), same))
        if shape == FALSE:
            return FALSE
        with enc.assuming(shape):
            each = enc.each(True, "x", source, lambda x: enc.member(_inside(enc, f, x), target))
        return smt.conj((shape, each))

    def types() -> tuple[Type, ...]:
        return (FunT(source, join(map(flat, enc.types(source))), join(enc.types(target))),)

    return SetVal(member if named else by_cases(member), types)


def _inside(enc: Encoder, f: Value, x: Value) -> Value:
    """``f[x]`` for an x that is known to be in the domain of f."""
    with enc.assuming(enc.member(x, domain(enc, f))):
        return apply(enc, f, x)


def _update(enc: Encoder, f: Value, key: Value, new: Value) -> Value:
    """``[f EXCEPT ![key] = new]``, which is ``[x \\in DOMAIN f |-> IF x = key THEN new ELSE f[x]]``."""
    if isinstance(f, IteVal):
        return enc.ite(
            f.test, lambda: _update(enc, f.then, key, new), lambda: _update(enc, f.other, key, new)
        )
    if isinstance(f, RecVal) and isinstance(key, StrVal):
        return RecVal(tuple((n, new if n == key.text else v) for n, v in f.fields))
    if isinstance(f, TupVal):
        items = tuple(
            enc.ite(equal(enc, _literal(i + 1), key), lambda: new, lambda v=v: v)  # type: ignore[misc]
            for i, v in enumerate(f.items)
        )
        return TupVal(items)
    base = domain(enc, f)

    def value(x: Value) -> Value:
        return enc.ite(equal(enc, x, key), lambda: new, lambda: _inside(enc, f, x))

    def outside(updated: Value, x: Value) -> Value:
        # if f is a function and key is not in its domain, [f EXCEPT ![key] = new] equals f
        at_key = equal(enc, x, key)
        unchanged = TRUE if at_key == TRUE else smt.disj((at_key, smt.not_(enc.member(key, base))))
        same = smt.conj((is_function(enc, f), unchanged))
        return enc.ite(same, lambda: apply(enc, f, x), lambda: apply_uninterpreted(enc, updated, x))

    def result() -> Type:
        old = f.result() if isinstance(f, FunVal) else ANY
        return join((old, closed(type_of(enc, new))))

    return FunVal(base, value, result, outside=outside)


def _literal(i: int) -> Value:

    return IntVal(smt.integer(i))


def _function(enc: Encoder, t: Bind, env: Env) -> Value:
    """``[x \\in S, y \\in T |-> e]``; with several variables, it is a function on tuples."""
    symbols = [b.symbol for b in t.bounds]
    domains = [enc.value(b.domain, env) for b in t.bounds if b.domain is not None]

    def at(values: tuple[Value, ...]) -> Value:
        return enc.value_at(t, env, values)

    def value(x: Value) -> Value:
        if len(symbols) == 1:
            return at((x,))
        if isinstance(x, TupVal) and len(x.items) == len(symbols):
            return at(x.items)
        return at(tuple(apply(enc, x, _literal(i + 1)) for i in range(len(symbols))))

    def result() -> Type:
        found: list[Type] = []
        binds = tuple((s.name, d) for s, d in zip(symbols, domains, strict=True))

        def note(values: tuple[Value, ...]) -> Expr:
            found.append(closed(type_of(enc, at(values))))
            return FALSE

        enc.quantify(False, binds, note)
        return join(found)

    return FunVal(domains[0] if len(symbols) == 1 else _pairs(enc, domains), value, result)


def _pairs(enc: Encoder, domains: list[Value]) -> Value:
    """The product of the domains.  A value that is no tuple by its form is compared with its items."""
    tuples = product(enc, *domains)

    @by_cases
    def member(x: Value) -> Expr:
        if isinstance(x, TupVal):
            return tuples.member(x)
        items = TupVal(tuple(apply(enc, x, _literal(i + 1)) for i in range(len(domains))))
        same = equal(enc, x, items)
        return smt.conj((same, *(enc.member(v, s) for v, s in zip(items.items, domains, strict=True))))

    return SetVal(member, tuples.types)


RULES: dict[str, Rule] = {
    "APPLY": _apply,
    "UNSPECIFIED": strict(lambda enc, *args: unspecified(enc, "unspecified", args)),
    "DOMAIN": strict(domain),
    "[->]": strict(_function_set),
    "EXCEPT": strict(_update),
}
BINDERS: dict[str, BindRule] = {"FUNCTION": _function}
