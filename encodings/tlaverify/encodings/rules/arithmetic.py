"""Integer operators: exact if the operands are integers, otherwise an unknown value."""

from collections.abc import Callable
from functools import partial, reduce

from tlaverify.encodings import smt
from tlaverify.encodings.encoder import Encoder, Env, Rule
from tlaverify.encodings.rules.by_form import as_integer, by_cases, interval, lifted, strict, unspecified
from tlaverify.encodings.smt import BOOL, FALSE, INT, TRUE, Expr, U
from tlaverify.encodings.types import ANY, IntT
from tlaverify.encodings.values import BoolVal, IntVal, SetVal, Value
from tlaverify.kernel.term import Apply

Operation = Callable[..., Expr]


def _integers(enc: Encoder, args: tuple[Value, ...]) -> tuple[Expr, tuple[Expr, ...]]:
    found = [as_integer(enc, a) for a in args]
    return smt.conj(guard for guard, _ in found), tuple(i for _, i in found)


def _by_case(encode: Callable[[Encoder, tuple[Value, ...]], Value]) -> Rule:
    """The rule that applies ``encode`` to each case of conditional operands."""
    return strict(lambda enc, *args: lifted(enc, partial(encode, enc), args, len(args)))


def _operator(name: str, operation: Operation, condition: Operation | None = None) -> Rule:
    def use(enc: Encoder, args: tuple[Value, ...]) -> Value:
        guard, ints = _integers(enc, args)
        if condition is not None:
            guard = smt.conj((guard, condition(*ints)))
        return enc.ite(guard, lambda: IntVal(operation(*ints)), lambda: unspecified(enc, name, args))

    return _by_case(use)


def _compare(name: str, operation: Operation, enc: Encoder, args: tuple[Value, ...]) -> Value:
    guard, ints = _integers(enc, args)

    def other() -> Value:
        a, b = (enc.to_u(v) for v in args)
        at_most = enc.call("<=!", (a, b), BOOL)
        # module Naturals defines a < b as a <= b /\\ a # b
        return BoolVal(at_most if name == "<=" else smt.conj((at_most, smt.not_(smt.eq(a, b)))))

    return enc.ite(guard, lambda: BoolVal(operation(*ints)), other)


def _range(enc: Encoder, low: Value, high: Value) -> Value:
    """``a .. b``, which is ``{i \\in Int : a <= i /\\ i <= b}`` for all values a and b (module Naturals)."""
    if isinstance(low, IntVal) and isinstance(high, IntVal):
        return interval(enc, low.e, high.e)

    @by_cases
    def member(x: Value) -> Expr:
        guard, i = as_integer(enc, x)
        if guard == FALSE:
            return FALSE
        with enc.assuming(guard):
            return smt.conj((guard, _at_most(enc, low, IntVal(i)), _at_most(enc, IntVal(i), high)))

    return SetVal(member, lambda: (IntT(),))


def _at_most(enc: Encoder, a: Value, b: Value) -> Expr:
    return enc.truth(lifted(enc, partial(_compare, "<=", smt.le, enc), (a, b), 2))


def _numbers(enc: Encoder, lower: int | None) -> Value:
    @by_cases
    def member(x: Value) -> Expr:
        guard, i = as_integer(enc, x)
        return smt.conj((guard, TRUE if lower is None else smt.le(smt.integer(lower), i)))

    return SetVal(member, lambda: (IntT(),))


def _real(enc: Encoder, t: Apply, env: Env) -> Value:
    reals = enc.constant("Real!", U)

    @by_cases
    def member(x: Value) -> Expr:
        if isinstance(x, IntVal):
            return TRUE
        u = enc.to_u(x)
        return smt.disj((enc.is_int(u), enc.in_u(u, reals)))

    return SetVal(member, lambda: (ANY,))


def _power(enc: Encoder, args: tuple[Value, ...]) -> Value:
    """``x ^ n``: a product if n is a small literal, otherwise an uninterpreted integer function."""
    guard, (x, n) = _integers(enc, args)
    otherwise = partial(unspecified, enc, "^", args)
    if n.op is smt.LITERAL and 1 <= int(n.name) <= 8:
        return enc.ite(guard, lambda: IntVal(reduce(smt.mul, [x] * int(n.name))), otherwise)
    guard = smt.conj((guard, smt.lt(smt.integer(0), n)))
    return enc.ite(guard, lambda: IntVal(enc.call("power!", (x, n), INT)), otherwise)


def _bitwise_and(enc: Encoder, args: tuple[Value, ...]) -> Value:
    """``x & y``: ``x % 2^k`` if y is the literal ``2^k - 1``, otherwise an uninterpreted integer function."""
    guard, ints = _integers(enc, args)
    natural = smt.conj((guard, *(smt.le(smt.integer(0), i) for i in ints)))
    x, y = ints if ints[1].op is smt.LITERAL else ints[::-1]
    mask = int(y.name) if y.op is smt.LITERAL else -1
    if x.op is smt.LITERAL:
        found = smt.integer(int(x.name) & mask)
    elif mask >= 0 and not mask & (mask + 1):
        found = smt.mod(x, smt.integer(mask + 1))
    else:
        found = enc.call("and!", ints, INT)
    return enc.ite(natural, lambda: IntVal(found), lambda: unspecified(enc, "&", args))


def _positive(_: Expr, b: Expr) -> Expr:
    return smt.lt(smt.integer(0), b)


RULES: dict[str, Rule] = {
    "+": _operator("+", smt.add),
    "-": _operator("-", smt.sub),
    "*": _operator("*", smt.mul),
    "-.": _operator("-.", smt.neg),
    # floored division; its divisor must be positive ("Specifying Systems", section 18.4)
    "\\div": _operator("div", smt.div, _positive),
    "%": _operator("mod", smt.mod, _positive),
    "<": _by_case(partial(_compare, "<", smt.lt)),
    "<=": _by_case(partial(_compare, "<=", smt.le)),
    "..": strict(_range),
    "Nat": lambda enc, t, env: _numbers(enc, 0),
    "Int": lambda enc, t, env: _numbers(enc, None),
    "Real": _real,
    "Infinity": lambda enc, t, env: unspecified(enc, "Infinity", ()),
    "/": strict(lambda enc, *args: unspecified(enc, "/", args)),
    "^": _by_case(_power),
    "&": _by_case(_bitwise_and),
}
