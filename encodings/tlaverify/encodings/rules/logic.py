"""Propositional operators, quantifiers, IF and CASE, prime of a variable."""

from collections.abc import Sequence

from tlaverify.encodings import smt
from tlaverify.encodings.encoder import BindRule, Encoder, Env, Rule, Unencodable
from tlaverify.encodings.named import EQUAL_VALUES, NAMED_EQUAL
from tlaverify.encodings.rules.by_form import equal, strict
from tlaverify.encodings.smt import FALSE, TRUE, Expr, U
from tlaverify.encodings.twins import name_mark
from tlaverify.encodings.types import ANY, BoolT
from tlaverify.encodings.values import BoolVal, IntVal, IteVal, SetVal, StrVal, UVal, Value
from tlaverify.kernel.shapes import is_variable
from tlaverify.kernel.term import Apply, Bind, Term, builtin, is_builtin, ref
from tlaverify.obligations.recursion import IS_SEQUENCE


def _junction(enc: Encoder, parts: Sequence[Term], env: Env, zero: Expr) -> list[Expr]:
    """Encode each part under the assumption that those before it are not ``zero``.

    zero  FALSE for a conjunction, TRUE for a disjunction.
    """
    if not parts:
        return []
    e = enc.simplify(enc.formula(parts[0], env))
    if e == zero or len(parts) == 1:
        return [e]
    with enc.assuming(e if zero == FALSE else smt.not_(e)):
        return [e, *_junction(enc, parts[1:], env, zero)]


def _and(enc: Encoder, t: Apply, env: Env) -> Value:
    return BoolVal(smt.conj(_junction(enc, t.args, env, FALSE)))


def _or(enc: Encoder, t: Apply, env: Env) -> Value:
    return BoolVal(smt.disj(_junction(enc, t.args, env, TRUE)))


def _not(enc: Encoder, t: Apply, env: Env) -> Value:
    return BoolVal(smt.not_(enc.formula(t.args[0], env)))


def _implies(enc: Encoder, t: Apply, env: Env) -> Value:
    a = enc.simplify(enc.formula(t.args[0], env))
    if a == FALSE:
        return BoolVal(TRUE)
    with enc.assuming(a):
        b = enc.formula(t.args[1], env)
    return BoolVal(smt.implies(a, b))


def _iff(enc: Encoder, t: Apply, env: Env) -> Value:
    return BoolVal(smt.iff(enc.formula(t.args[0], env), enc.formula(t.args[1], env)))


def _eq(enc: Encoder, t: Apply, env: Env) -> Value:
    return BoolVal(equal(enc, enc.value(t.args[0], env), enc.value(t.args[1], env)))


def _eq_by_name(enc: Encoder, a: Value, b: Value) -> Value:
    """An asserted equation: between elements and, if one side has no form, also between values of sort U."""
    e = equal(enc, a, b)
    if e.op is smt.LITERAL or not (_is_set_and_opaque(a, b) or _is_set_and_opaque(b, a)):
        return BoolVal(e)
    return BoolVal(smt.conj((e, smt.eq(enc.to_u(a), enc.to_u(b)))))


def _eq_as_values(enc: Encoder, a: Value, b: Value) -> Value:
    """An asserted equation between sets, both between elements and between values of sort U."""
    if isinstance(a, IntVal | BoolVal | StrVal):  # the mark cannot know the type of ``f[p]``
        return BoolVal(equal(enc, a, b))
    return BoolVal(smt.conj((equal(enc, a, b), smt.eq(enc.to_u(a), enc.to_u(b)))))


def _is_set_and_opaque(a: Value, b: Value) -> bool:
    """Whether ``a`` is given by its elements, at least in one case, and ``b`` has no form."""
    if isinstance(a, IteVal):
        return _is_set_and_opaque(a.then, b) or _is_set_and_opaque(a.other, b)
    return isinstance(a, SetVal) and isinstance(b, UVal)


def _if(enc: Encoder, t: Apply, env: Env) -> Value:
    test = enc.formula(t.args[0], env)
    return enc.ite(test, lambda: enc.value(t.args[1], env), lambda: enc.value(t.args[2], env))


def _case(enc: Encoder, t: Apply, env: Env) -> Value:
    """CASE chooses among the arms whose guards hold; it does not take the first one.

    If exactly one guard holds, the value is that arm's.  If several hold, it is an unknown one of their
    values.
    """
    n = len(t.args) // 2
    guards = [enc.formula(t.args[2 * i], env) for i in range(n)]
    other = t.args[-1] if len(t.args) % 2 else None

    def alone(i: int) -> Expr:
        return smt.conj((guards[i], *(smt.not_(g) for j, g in enumerate(guards) if j != i)))

    def rest() -> Value:
        with enc.deeper():
            x = enc.fresh_var("case", U)
            arms = [
                smt.conj((g, equal(enc, UVal(x), enc.value(t.args[2 * i + 1], env))))
                for i, g in enumerate(guards)
            ]
        return UVal(enc.closure("choose", x, smt.disj(arms)))

    def arm(i: int) -> Value:
        if i == n:
            if other is None:
                return rest()
            none = smt.conj(smt.not_(g) for g in guards)
            return enc.ite(none, lambda: enc.value(other, env), rest)
        return enc.ite(alone(i), lambda: enc.value(t.args[2 * i + 1], env), lambda: arm(i + 1))

    return arm(0)


def _boolean(enc: Encoder, t: Apply, env: Env) -> Value:
    def member(x: Value) -> Expr:
        if isinstance(x, BoolVal):
            return TRUE
        u = enc.to_u(x)
        return smt.disj((smt.eq(u, enc.true_u()), smt.eq(u, enc.constant("false!", U))))

    return SetVal(member, lambda: (BoolT(),))


def _string(enc: Encoder, t: Apply, env: Env) -> Value:
    strings = UVal(enc.constant("STRING!", U))

    def member(x: Value) -> Expr:
        return TRUE if isinstance(x, StrVal) else enc.in_u(enc.to_u(x), strings.e)

    return SetVal(member, lambda: (ANY,))


def _prime(enc: Encoder, t: Apply, env: Env) -> Value:
    arg = t.args[0]
    if is_variable(arg):
        return enc.symbol(arg.op, primed=True)
    raise Unencodable("prime of an expression")


def _find_tested_sequence(t: Bind) -> Term | None:
    r"""The s in ``\E S : s \in Seq(S)``.  That says only that s is a sequence, and no trigger finds S."""
    bound = t.bounds[0]
    if len(t.bounds) > 1 or bound.domain is not None or not is_builtin(t.body, "\\in"):
        return None
    tested, space = t.body.args
    return tested if space == builtin("Seq", ref(bound.symbol)) and bound.symbol not in tested.free else None


def _quantifier(universal: bool) -> BindRule:
    def rule(enc: Encoder, t: Bind, env: Env) -> Value:
        if not universal and (tested := _find_tested_sequence(t)) is not None:
            return enc.value(Apply(IS_SEQUENCE, (tested,)), env)
        binds = tuple(
            (b.symbol.name, None if b.domain is None else enc.value(b.domain, env)) for b in t.bounds
        )
        symbols = [b.symbol for b in t.bounds]
        if any(s.arity for s in symbols):
            raise Unencodable("quantifier over operators")

        def body(values: tuple[Value, ...]) -> Expr:
            return enc.formula(t.body, {**env, **dict(zip(symbols, values, strict=True))})

        def bind_with_marks(values: tuple[Value, ...]) -> Expr:
            """Like ``enc.quantify``.  A listed element binds no variable, and gets no mark."""
            if len(values) == len(binds):
                return body(values)
            depth = len(enc.enclosing)

            def mark(value: Value) -> Expr:
                variables, inner = enc.enclosing[depth:], bind_with_marks((*values, value))
                if not variables or inner.op is smt.LITERAL:
                    return inner
                marked = enc.call(name_mark(t, len(values), variables), variables, smt.BOOL)
                return smt.implies(marked, inner) if universal else smt.conj((marked, inner))

            return enc.each(universal, *binds[len(values)], mark)

        return BoolVal(bind_with_marks(()) if enc.has_marks else enc.quantify(universal, binds, body))

    return rule


def _temporal(enc: Encoder, t: Bind, env: Env) -> Value:
    raise Unencodable("temporal quantifier")


RULES: dict[str, Rule] = {
    "TRUE": lambda enc, t, env: BoolVal(TRUE),
    "FALSE": lambda enc, t, env: BoolVal(FALSE),
    "/\\": _and,
    "\\/": _or,
    "~": _not,
    "=>": _implies,
    "<=>": _iff,
    "=": _eq,
    NAMED_EQUAL.name: strict(_eq_by_name),
    EQUAL_VALUES.name: strict(_eq_as_values),
    "IF": _if,
    "CASE": _case,
    "BOOLEAN": _boolean,
    "STRING": _string,
    "'": _prime,
}
BINDERS: dict[str, BindRule] = {
    "FORALL": _quantifier(True),
    "EXISTS": _quantifier(False),
    "TEMPORAL_FORALL": _temporal,
    "TEMPORAL_EXISTS": _temporal,
}
