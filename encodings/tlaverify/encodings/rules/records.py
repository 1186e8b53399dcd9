"""Tuples, records and record sets."""

from tlaverify.encodings import smt
from tlaverify.encodings.encoder import Encoder, Env, Rule, Unencodable
from tlaverify.encodings.forms import match
from tlaverify.encodings.rules.by_form import apply, by_cases, enumeration, equal, strict
from tlaverify.encodings.smt import FALSE, Expr
from tlaverify.encodings.types import ANY, RecT, SeqT, Type, combine, flat, merge
from tlaverify.encodings.values import FunVal, RecVal, SetVal, StrVal, TupVal, UVal, Value
from tlaverify.kernel.term import Apply, Str


def _fields(t: Apply) -> list[tuple[str, int]]:
    """The field names, each with the index of its argument, sorted by name."""
    out: list[tuple[str, int]] = []
    for i in range(0, len(t.args), 2):
        name = t.args[i]
        if not isinstance(name, Str):
            raise Unencodable("field name")
        out.append((name.value, i + 1))
    return sorted(out)


def _record(enc: Encoder, t: Apply, env: Env) -> Value:
    return RecVal(tuple((f, enc.value(t.args[i], env)) for f, i in _fields(t)))


def _record_set(enc: Encoder, t: Apply, env: Env) -> Value:
    sets = [(f, enc.value(t.args[i], env)) for f, i in _fields(t)]
    names = tuple(f for f, _ in sets)

    def has_fields(f: FunVal) -> Expr:
        """For an EXCEPT of a record without a form.  An equation with a record would need extensionality."""
        shape = equal(enc, f.domain, enumeration(enc, tuple(map(StrVal, names))))
        if shape == FALSE:
            return FALSE
        with enc.assuming(shape):
            return smt.conj((shape, *(enc.member(apply(enc, f, StrVal(name)), s) for name, s in sets)))

    @by_cases
    def member(x: Value) -> Expr:
        if isinstance(x, RecVal):
            if tuple(f for f, _ in x.fields) != names:
                return FALSE
            return smt.conj(enc.member(v, s) for (_, v), (_, s) in zip(x.fields, sets, strict=True))
        if isinstance(x, FunVal):
            return has_fields(x)
        guard, leaves = match(enc, RecT(tuple((f, ANY) for f in names)), x)
        if guard == FALSE:
            return FALSE
        with enc.assuming(guard):
            return smt.conj(
                (guard, *(enc.member(UVal(v), s) for v, (_, s) in zip(leaves, sets, strict=True)))
            )

    def types() -> tuple[Type, ...]:
        # A queue in a process's record keeps its form, so that its length is known to be a number.
        choices = [tuple(t if isinstance(t, SeqT) else flat(t) for t in enc.types(s)) for _, s in sets]
        return merge(RecT(tuple(zip(names, c, strict=True))) for c in combine(choices))

    return SetVal(member, types)


RULES: dict[str, Rule] = {
    "<<>>": strict(lambda enc, *items: TupVal(items)),
    "REC": _record,
    "RECSET": _record_set,
}
