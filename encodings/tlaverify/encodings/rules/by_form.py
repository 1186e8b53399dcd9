"""Encode equality, application and DOMAIN for every form of value.  The three are mutually recursive."""

from collections.abc import Callable, Iterable
from functools import partial

from tlaverify.encodings import smt
from tlaverify.encodings.encoder import Encoder, Rule
from tlaverify.encodings.forms import build, sorts, type_of
from tlaverify.encodings.named import name_equations
from tlaverify.encodings.smt import BOOL, FALSE, INT, TRUE, Expr, U, var
from tlaverify.encodings.types import AnyT, IntT, Type, flat, merge
from tlaverify.encodings.values import (
    BoolVal,
    FunVal,
    IntVal,
    IteVal,
    RecVal,
    RelVal,
    SeqVal,
    SetVal,
    StrVal,
    TupVal,
    UVal,
    Value,
)
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Term, is_builtin


def apply(enc: Encoder, f: Value, x: Value) -> Value:
    """``f[x]``: the function's value if x is in its domain, otherwise an unknown value."""
    if isinstance(f, IteVal):
        return enc.ite(f.test, lambda: apply(enc, f.then, x), lambda: apply(enc, f.other, x))
    match f:
        case RecVal(fields):
            return _select(enc, f, x, [(StrVal(n), v) for n, v in fields])
        case TupVal(items):
            return _select(enc, f, x, [(IntVal(smt.integer(i + 1)), v) for i, v in enumerate(items)])
        case FunVal():
            if f.total:
                return f.apply(x)
            outside = f.outside or (lambda g, v: apply_uninterpreted(enc, g, v))
            return enc.ite(enc.member(x, f.domain), lambda: f.apply(x), lambda: outside(f, x))
        case SeqVal():
            guard, index = as_integer(enc, x)
            inside = smt.conj((guard, smt.le(smt.integer(1), index), smt.le(index, f.length)))
            return enc.ite(inside, lambda: f.at(index), lambda: apply_uninterpreted(enc, f, x))
    return apply_uninterpreted(enc, f, x)


def by_cases(use: Callable[[Value], Expr]) -> Callable[[Value], Expr]:
    """Extend ``use`` to conditional values by applying it to each branch.

    The recursion is in a function of its own: a local function that calls itself would leave a reference
    cycle behind after each use.
    """
    return lambda x: _by_cases(use, x)


def _by_cases(use: Callable[[Value], Expr], x: Value) -> Expr:
    if isinstance(x, IteVal):
        return smt.ite(x.test, _by_cases(use, x.then), _by_cases(use, x.other))
    return use(x)


def lifted(
    enc: Encoder, use: Callable[[tuple[Value, ...]], Value], args: tuple[Value, ...], count: int
) -> Value:
    """Apply ``use``, lifting IF-THEN-ELSE out of the first ``count`` arguments.

    ``use(IF c THEN a ELSE b)`` becomes ``IF c THEN use(a) ELSE use(b)``.
    """
    for i, a in enumerate(args[:count]):
        if isinstance(a, IteVal):
            then, other = ((*args[:i], v, *args[i + 1 :]) for v in (a.then, a.other))
            return enc.ite(
                a.test, partial(lifted, enc, use, then, count), partial(lifted, enc, use, other, count)
            )
    return use(args)


def strict(encode: Callable[..., Value]) -> Rule:
    """The rule that evaluates the operands from left to right, and passes their values to ``encode``."""
    return lambda enc, t, env: encode(enc, *[enc.value(a, env) for a in t.args])


def unspecified(enc: Encoder, name: str, args: Iterable[Value]) -> Value:
    """The operator ``name`` applied to arguments for which its value is not specified."""
    return UVal(enc.call(f"{name}!", tuple(map(enc.to_u, args)), U))


def as_integer(enc: Encoder, x: Value) -> tuple[Expr, Expr]:
    """The condition under which ``x`` is an integer, and the integer."""
    if isinstance(x, IntVal):
        return TRUE, x.e
    u = enc.to_u(x)
    return enc.is_int(u), enc.u2i(u)


def apply_uninterpreted(enc: Encoder, f: Value, x: Value) -> Value:
    """``f[x]`` as an application of ``app!``, without assumptions about f or x."""
    return UVal(enc.app_u(enc.to_u(f), enc.to_u(x)))


def _select(enc: Encoder, f: Value, x: Value, parts: list[tuple[Value, Value]], first: int = 0) -> Value:
    """Encode ``f[x]`` for a record or tuple by comparing x with each key in ``parts[first:]``."""
    if first == len(parts):
        return apply_uninterpreted(enc, f, x)
    key, v = parts[first]
    return enc.ite(equal(enc, x, key), lambda: v, lambda: _select(enc, f, x, parts, first + 1))


def interval(enc: Encoder, lo: Expr, hi: Expr) -> SetVal:
    @by_cases
    def member(x: Value) -> Expr:
        guard, i = as_integer(enc, x)
        return FALSE if guard == FALSE else smt.conj((guard, smt.le(lo, i), smt.le(i, hi)))

    return SetVal(member, lambda: (IntT(),), name=lambda: enc.interval_u(lo, hi))


def enumeration(enc: Encoder, items: tuple[Value, ...]) -> SetVal:
    def over(universal: bool, body: Callable[[Value], Expr]) -> Expr:
        return smt.conj(map(body, items)) if universal else smt.disj(map(body, items))

    return SetVal(
        lambda x: smt.disj(equal(enc, x, i) for i in items),
        lambda: merge(type_of(enc, i) for i in items),
        over,
        lambda: enc.set_u(lambda x: smt.disj(smt.eq(x, enc.to_u(i)) for i in items)),
    )


def domain(enc: Encoder, f: Value) -> Value:
    """Encode ``DOMAIN f``, using the form of ``f`` if it has one."""
    match f:
        case IteVal(test, a, b):
            return enc.ite(test, lambda: domain(enc, a), lambda: domain(enc, b))
        case RecVal(fields):
            return enumeration(enc, tuple(StrVal(n) for n, _ in fields))
        case TupVal(items):
            return interval(enc, smt.integer(1), smt.integer(len(items)))
        case SeqVal(length):
            return interval(enc, smt.integer(1), length)
        case FunVal():
            return f.domain
    u = enc.to_u(f)
    known = enc.domains.get(u)
    return UVal(enc.dom_u(u)) if known is None else known


def domain_equation(t: Term) -> tuple[Term, Term] | None:
    """The pair of f and S if ``t`` is ``DOMAIN f = S`` and f does not occur in S, otherwise None."""
    if is_builtin(t, "="):
        for a, b in (t.args, t.args[::-1]):
            if is_builtin(a, "DOMAIN") and a.args[0] not in subterms(b):
                return a.args[0], b
    return None


def asserted(enc: Encoder, t: Term) -> Expr:
    """Encode a top-level hypothesis.  After ``DOMAIN f = S``, the domain of f is known in the formulas
    that are encoded later."""
    equation = domain_equation(t)
    if equation is not None:
        f, s = (enc.value(x, {}) for x in equation)
        if isinstance(f, UVal):
            enc.domains.setdefault(f.e, s)
            return smt.eq(enc.dom_u(f.e), enc.to_u(s))
    return enc.formula(name_equations(t), {})


def is_function(enc: Encoder, f: Value) -> Expr:
    """The formula that says that ``f`` is a function: ``f = [x \\in DOMAIN f |-> f[x]]``."""
    match f:
        case IteVal(test, a, b):
            return smt.ite(test, is_function(enc, a), is_function(enc, b))
        case RecVal() | TupVal() | SeqVal() | FunVal():
            return TRUE
    return enc.is_fcn_u(enc.to_u(f))


def equal(enc: Encoder, a: Value, b: Value) -> Expr:
    """Encode ``a = b`` as a formula, using the forms of both values."""
    if a is b:
        return TRUE
    same_form = type(a) is type(b)
    if same_form and isinstance(a, StrVal):
        return TRUE if a == b else FALSE
    if same_form and isinstance(a, UVal):
        return smt.eq(a.e, b.e)  # type: ignore[union-attr]
    if same_form and a == b:
        return TRUE
    if isinstance(a, IteVal):
        return _split(enc, a, b)
    if isinstance(b, IteVal):
        return _split(enc, b, a)
    match a, b:
        case IntVal(x), IntVal(y):
            return smt.eq(x, y)
        case BoolVal(x), BoolVal(y):
            return smt.iff(x, y)
        case (IntVal(x), UVal(y)) | (UVal(y), IntVal(x)):
            return smt.conj((enc.is_int(y), smt.eq(x, enc.u2i(y))))
        case RecVal(f), RecVal(g):
            if [n for n, _ in f] != [n for n, _ in g]:
                return FALSE
            return smt.conj(equal(enc, x, y) for (_, x), (_, y) in zip(f, g, strict=True))
        case TupVal(f), TupVal(g):
            if len(f) != len(g):
                return FALSE
            return smt.conj(equal(enc, x, y) for x, y in zip(f, g, strict=True))
    sets = (SetVal, RelVal)
    if isinstance(a, sets) and isinstance(b, (*sets, UVal)):
        return equal_sets(enc, a, b)
    if isinstance(b, sets) and isinstance(a, UVal):
        return equal_sets(enc, b, a)
    seqs = (SeqVal, TupVal)
    if isinstance(a, seqs) and isinstance(b, seqs):
        return _equal_sequences(enc, a, b)
    functions = (FunVal, SeqVal, RecVal, TupVal)
    if isinstance(a, functions) and isinstance(b, functions):
        return _equal_functions(enc, a, b)
    return smt.eq(enc.to_u(a), enc.to_u(b))


def _split(enc: Encoder, a: IteVal, b: Value) -> Expr:
    test = enc.simplify(a.test)
    if test == TRUE:
        return equal(enc, a.then, b)
    if test == FALSE:
        return equal(enc, a.other, b)
    with enc.assuming(test):
        x = equal(enc, a.then, b)
    with enc.assuming(smt.not_(test)):
        y = equal(enc, a.other, b)
    return smt.ite(test, x, y)


def subset(enc: Encoder, a: Value, b: Value) -> Expr:
    """Encode ``a \\subseteq b`` as ``\\A x \\in a : x \\in b``."""
    return enc.each(True, "x", a, lambda x: enc.member(x, b))


def equal_sets(enc: Encoder, a: Value, b: Value) -> Expr:
    """Equality by extensionality.  It is correct for all values, because every TLA+ value is a set."""
    if isinstance(b, RelVal) and not isinstance(a, RelVal):
        a, b = b, a
    if isinstance(a, RelVal):
        return _define(enc, a, b)
    return smt.conj((subset(enc, a, b), subset(enc, b, a)))


def _define(enc: Encoder, a: RelVal, b: Value) -> Expr:
    """Encode ``a = b`` as one equivalence for each relation of ``a``, with both sides as triggers.

    If ``b`` casts a bound variable to Int, add a copy of the equivalence that is quantified over Int, so that
    the integer terms of ``b`` match its triggers.
    """
    out: list[Expr] = []
    for name, t in a.parts:
        with enc.deeper():
            bound = [enc.fresh_var(f"x{suffix}", sort) for suffix, sort in sorts(t)]
            out.append(_definition(enc, a, name, t, b, bound=tuple(bound), leaves=tuple(bound)))
            cast = [v for v in bound if v.sort == U and enc.casts(out[-1].args[0], v)] if out[-1].args else []
            if cast:
                ints = {v: var(f"{v.name}.i", INT) for v in cast}
                leaves = tuple(enc.to_u(IntVal(ints[v])) if v in ints else v for v in bound)
                out.append(
                    _definition(enc, a, name, t, b, bound=tuple(ints.get(v, v) for v in bound), leaves=leaves)
                )
    covered = {t for _, t in a.parts}
    if not any(isinstance(t, AnyT) for t in covered):
        left_over = tuple(t for t in enc.types(b) if flat(t) not in covered)
        if left_over:
            rest = SetVal(lambda x: enc.member(x, b), lambda: left_over)
            out.append(subset(enc, rest, a))
    return smt.conj(out)


def _definition(
    enc: Encoder, a: RelVal, name: str, t: Type, b: Value, bound: tuple[Expr, ...], leaves: tuple[Expr, ...]
) -> Expr:
    left = enc.call(name, (*a.params, *leaves), BOOL)
    right = enc.member(build(t, iter(leaves)), b)
    triggers = tuple((e,) for e in [left, *_atoms(right, frozenset(bound))])
    return smt.forall(bound, smt.iff(left, right), triggers)


def _atoms(e: Expr, bound: frozenset[Expr]) -> list[Expr]:
    """The relational atoms in ``e`` that contain all variables in ``bound``."""
    if e.op is smt.APPLY and e.sort == BOOL and bound <= e.free:
        return [e]
    if e.sort == BOOL and e.op in (smt.AND, smt.OR, smt.NOT, smt.ITE, smt.EQ):
        return [x for a in e.args for x in _atoms(a, bound)]
    return []


def _equal_sequences(enc: Encoder, a: SeqVal | TupVal, b: SeqVal | TupVal) -> Expr:
    la, lb = _length(a), _length(b)
    same = smt.eq(la, lb)
    if isinstance(a, TupVal) or isinstance(b, TupVal):
        n = next(len(side.items) for side in (a, b) if isinstance(side, TupVal))
        with enc.assuming(same):
            parts = [
                equal(enc, apply(enc, a, i), apply(enc, b, i))
                for i in (IntVal(smt.integer(k + 1)) for k in range(n))
            ]
        return smt.conj((same, *parts))
    with enc.deeper():
        i = enc.fresh_var("i", smt.INT)
        inside = smt.conj((smt.le(smt.integer(1), i), smt.le(i, la)))
        with enc.assuming(smt.conj((same, inside))):
            each = equal(enc, a.at(i), b.at(i))
        return smt.conj((same, smt.forall((i,), smt.implies(inside, each))))


def _length(v: SeqVal | TupVal) -> Expr:
    return v.length if isinstance(v, SeqVal) else smt.integer(len(v.items))


def _equal_functions(enc: Encoder, a: Value, b: Value) -> Expr:
    da, db = domain(enc, a), domain(enc, b)
    same = equal(enc, da, db)
    if same == FALSE:
        return FALSE
    with enc.assuming(same):
        each = enc.each(True, "x", da, lambda x: _equal_at(enc, a, b, x, db))
    return smt.conj((same, each))


def _equal_at(enc: Encoder, a: Value, b: Value, x: Value, db: Value) -> Expr:
    with enc.assuming(enc.member(x, db)):
        return equal(enc, apply(enc, a, x), apply(enc, b, x))
