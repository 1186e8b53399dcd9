"""Sequences: functions with a domain 1..n."""

from collections.abc import Callable

from tlaverify.encodings import smt
from tlaverify.encodings.encoder import Encoder, Env, Rule
from tlaverify.encodings.forms import type_of
from tlaverify.encodings.rules.by_form import apply, by_cases, lifted, strict, unspecified
from tlaverify.encodings.smt import FALSE, INT, TRUE, Expr, U, var
from tlaverify.encodings.types import ANY, SeqT, Type, join
from tlaverify.encodings.values import BoolVal, IntVal, SeqVal, SetVal, TupVal, UVal, Value
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply
from tlaverify.obligations.recursion import IS_SEQUENCE


def _view(enc: Encoder, v: Value) -> tuple[Expr, SeqVal]:
    """The condition under which ``v`` is a sequence, and its form as a sequence in that case."""
    if isinstance(v, SeqVal):
        return TRUE, v
    if isinstance(v, TupVal):
        items = v.items

        def at(i: Expr) -> Value:
            with enc.assuming(smt.conj((smt.le(smt.integer(1), i), smt.le(i, smt.integer(len(items)))))):
                return _nth(enc, items, i)

        return TRUE, SeqVal(smt.integer(len(items)), at, lambda: join(type_of(enc, x) for x in items))
    u = enc.to_u(v)  # even a record: it could be a sequence if strings were numbers, which TLA+ leaves open
    return enc.simplify(enc.is_seq_u(u)), _view_u(enc, u)


def _nth(enc: Encoder, items: tuple[Value, ...], i: Expr) -> Value:
    if not items:
        return UVal(enc.constant("none!", U))
    out = items[-1]
    for k in range(len(items) - 1, 0, -1):
        item, rest = items[k - 1], out
        out = enc.ite(smt.eq(i, smt.integer(k)), lambda item=item: item, lambda rest=rest: rest)  # type: ignore[misc]
    return out


def _view_u(enc: Encoder, u: Expr) -> SeqVal:
    return SeqVal(enc.len_u(u), lambda i: UVal(enc.app_u(u, enc.to_u(IntVal(i)))), lambda: ANY)


def _view_by_length(enc: Encoder, v: Value) -> tuple[Expr, SeqVal]:
    r"""The condition ``Len(v) \in Nat``, and the sequence ``[i \in 1..Len(v) |-> v[i]]``.

    The definitions of Append, Tail and ``\o`` read no more of v than that, so v need not be a sequence.
    """
    guard, s = _view(enc, v)
    if guard == TRUE:
        return guard, s
    length = enc.to_u(unspecified(enc, "Len", (v,)))
    is_natural = smt.conj((enc.is_int(length), smt.le(smt.integer(0), enc.u2i(length))))
    return smt.disj((guard, is_natural)), replace(s, length=smt.ite(guard, s.length, enc.u2i(length)))


def _length(enc: Encoder, t: Apply, env: Env) -> Value:
    def measure(args: tuple[Value, ...]) -> Value:
        guard, s = _view(enc, *args)
        return enc.ite(guard, lambda: IntVal(s.length), lambda: unspecified(enc, "Len", args))

    return lifted(enc, measure, (enc.value(t.args[0], env),), 1)


def _on_sequences(
    name: str, use: Callable[..., SeqVal], count: int, condition: Callable[..., Expr] = lambda *_: TRUE
) -> Rule:
    """The rule for an operator whose first ``count`` operands must have lengths, and meet ``condition``."""

    def rule(enc: Encoder, t: Apply, env: Env) -> Value:
        return lifted(enc, lambda args: applied(enc, args), tuple(enc.value(a, env) for a in t.args), count)

    def applied(enc: Encoder, args: tuple[Value, ...]) -> Value:
        guards, seqs = zip(*(_view_by_length(enc, a) for a in args[:count]), strict=True)
        are_sequences = smt.conj(guards) == TRUE

        def made() -> Value:
            return replace(use(enc, *seqs, *args[count:]), name=lambda: named(enc, args, are_sequences))

        return enc.ite(smt.conj((*guards, condition(*seqs))), made, lambda: unspecified(enc, name, args))

    def named(enc: Encoder, args: tuple[Value, ...], are_sequences: bool) -> Expr:
        """The operator's symbol applied to the operands; its axioms are stated at the first use."""
        shape = enc.call(f"{name}!", tuple(var(f"p{n}", U) for n in range(len(args))), U)
        if (shape, are_sequences) not in enc.described:
            enc.described[shape, are_sequences] = enc.described[shape, True] = None
            with enc.without_assumptions():
                describe(enc, shape, are_sequences)
        return enc.to_u(unspecified(enc, name, args))

    def describe(enc: Encoder, shape: Expr, are_sequences: bool) -> None:
        """State the axioms of the operator's symbol.  Those for sequences alone are cheaper."""
        operands = shape.args[:count]
        if are_sequences:
            views = [(enc.is_seq_u(p), _view_u(enc, p)) for p in operands]
        else:
            views = [_view_by_length(enc, UVal(p)) for p in operands]
        guards, seqs = zip(*views, strict=True)
        whole = use(enc, *seqs, *map(UVal, shape.args[count:]))
        guard, i = smt.conj((*guards, condition(*seqs))), var("i", INT)
        enc.describe_sequence(shape, guard, i, whole.length, enc.to_u(whole.at(i)))

    return rule


def _append(enc: Encoder, s: SeqVal, e: Value) -> SeqVal:
    def at(i: Expr) -> Value:
        return enc.ite(smt.le(i, s.length), lambda: s.at(i), lambda: e)

    return SeqVal(smt.add(s.length, smt.integer(1)), at, lambda: join((s.element(), type_of(enc, e))))


def _head(enc: Encoder, t: Apply, env: Env) -> Value:
    """``Head(s)``, which is ``s[1]`` for every value s."""
    return apply(enc, enc.value(t.args[0], env), IntVal(smt.integer(1)))


def _tail(enc: Encoder, s: SeqVal) -> SeqVal:
    return SeqVal(smt.sub(s.length, smt.integer(1)), lambda i: s.at(smt.add(i, smt.integer(1))), s.element)


def _nonempty(s: SeqVal) -> Expr:
    return smt.le(smt.integer(1), s.length)


def _concatenate(enc: Encoder, s: SeqVal, t: SeqVal) -> SeqVal:
    def at(i: Expr) -> Value:
        return enc.ite(smt.le(i, s.length), lambda: s.at(i), lambda: t.at(smt.sub(i, s.length)))

    return SeqVal(smt.add(s.length, t.length), at, lambda: join((s.element(), t.element())))


def _subsequence(enc: Encoder, s: Value, m: Value, n: Value) -> Value:
    """``SubSeq(s, m, n)``, which is ``[i \\in 1..(1+n-m) |-> s[i+m-1]]``, even beyond the ends of s."""

    if not (isinstance(m, IntVal) and isinstance(n, IntVal)):
        lo, hi = enc.to_u(m), enc.to_u(n)
        guard = smt.conj((enc.is_int(lo), enc.is_int(hi)))
        return enc.ite(
            guard,
            lambda: _slice(enc, s, enc.u2i(lo), enc.u2i(hi)),
            lambda: unspecified(enc, "SubSeq", (s, m, n)),
        )
    return _slice(enc, s, m.e, n.e)


def _slice(enc: Encoder, s: Value, m: Expr, n: Expr) -> Value:
    size = smt.add(smt.sub(n, m), smt.integer(1))
    length = smt.ite(smt.le(smt.integer(0), size), size, smt.integer(0))

    def at(i: Expr) -> Value:
        return apply(enc, s, IntVal(smt.sub(smt.add(i, m), smt.integer(1))))

    def element() -> Type:
        # elements beyond the ends of s have no known type
        if not isinstance(s, SeqVal):
            return ANY
        within = smt.conj((smt.le(smt.integer(1), m), smt.le(n, s.length)))
        return s.element() if enc.simplify(within) == TRUE else ANY

    return SeqVal(length, at, element)


def _seq(enc: Encoder, base: Value) -> Value:

    @by_cases
    def member(x: Value) -> Expr:
        if isinstance(x, TupVal):
            return smt.conj(enc.member(v, base) for v in x.items)
        guard, s = _view(enc, x)
        if guard == FALSE:
            return FALSE
        positive = smt.le(smt.integer(0), s.length)
        with enc.deeper():
            i = enc.fresh_var("i", INT)
            inside = smt.conj((smt.le(smt.integer(1), i), smt.le(i, s.length)))
            with enc.assuming(smt.conj((guard, inside))):
                each = smt.forall((i,), smt.implies(inside, enc.member(s.at(i), base)))
        return smt.conj((guard, positive, each))

    def types() -> tuple[Type, ...]:
        return (SeqT(join(enc.types(base))),)

    return SetVal(member, types)


def _is_sequence(enc: Encoder, t: Apply, env: Env) -> Value:
    return BoolVal(by_cases(lambda x: _view(enc, x)[0])(enc.value(t.args[0], env)))


RULES: dict[str, Rule] = {
    IS_SEQUENCE.name: _is_sequence,
    "Seq": strict(_seq),
    "Len": _length,
    "Append": _on_sequences("Append", _append, 1),
    "Head": _head,
    "Tail": _on_sequences("Tail", _tail, 1, _nonempty),
    "\\o": _on_sequences("\\o", _concatenate, 2),
    "SubSeq": strict(_subsequence),
}
