"""The form of the result of each built-in operator, from the forms of its operands."""

from collections.abc import Callable, Mapping, Sequence
from typing import Final

from tlaverify.induction.assumptions.forms import (
    INTEGER,
    NATURAL,
    NOTHING,
    UNKNOWN,
    Fields,
    FunctionForm,
    TypeForm,
    as_function,
    is_tuple,
    join,
)
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Num, Str, Term, builtin

BOOLEAN: Final = TypeForm((builtin("BOOLEAN"),))
PREFIX: Final = builtin("..")
"""In place of ``TypeForm.exactly``: the set is ``1..n`` for some n, so a function on it is a sequence."""


def get_members(form: TypeForm) -> TypeForm:
    return UNKNOWN if form.is_unknown else form.members or NOTHING


def make_function(domain: TypeForm, values: TypeForm) -> TypeForm:
    if domain.exactly == PREFIX:
        return TypeForm(items=values)
    return TypeForm(function=FunctionForm(get_members(domain), values, domain.exactly))


def make_tuple(parts: Sequence[TypeForm]) -> TypeForm:
    return TypeForm(records=(tuple((Num(position), part) for position, part in enumerate(parts, 1)),))


def _make_record(term: Apply, values: Sequence[TypeForm]) -> TypeForm:
    fields = sorted(zip(term.args[::2], values, strict=True), key=lambda field: repr(field[0]))
    return TypeForm(records=(tuple(fields),))


def _may_select(key: Term, name: Term) -> bool:
    return key == name or not isinstance(key, Num | Str)


def _apply(term: Apply, args: Sequence[TypeForm]) -> TypeForm:
    """A null value, and a record without the field, add nothing: a guard usually excludes them."""
    selected = (
        form for fields in args[0].records for name, form in fields if _may_select(term.args[1], name)
    )
    return join([*selected, as_function(replace(args[0], records=())).values])


def _update(term: Apply, args: Sequence[TypeForm]) -> TypeForm:
    """The old values stay in the form, as they do in the variable's."""
    f, _, new = args

    def update_fields(fields: Fields) -> Fields:
        return tuple((n, join([old, new]) if _may_select(term.args[1], n) else old) for n, old in fields)

    return TypeForm(
        records=tuple(map(update_fields, f.records)),
        items=f.items and join([f.items, new]),
        function=f.function and replace(f.function, values=join([f.function.values, new])),
        is_unknown=f.is_unknown,
    )


def _take_domain(term: Apply, args: Sequence[TypeForm]) -> TypeForm:
    (f,) = args
    if f.function is not None:
        exactly = None if f.records or f.items else f.function.domain
    else:
        is_sequence = (f.items is not None or any(f.records)) and all(map(is_tuple, f.records))
        exactly = PREFIX if is_sequence else None
    return TypeForm(members=as_function(f).keys, exactly=exactly)


def _unite(term: Apply, args: Sequence[TypeForm]) -> TypeForm:
    """A constant set stays the same if it gets its own elements, as in ``(p :> v) @@ f``."""
    members = join(map(get_members, args))
    whole = (s.exactly for s in args if s.exactly is not None and members.atoms == (s.exactly,))
    return TypeForm(members=members, exactly=next(whole, None))


def _calculate(term: Apply, args: Sequence[TypeForm]) -> TypeForm:
    may_be_negative = any(form.is_unknown or INTEGER.atoms[0] in form.atoms for form in args)
    return INTEGER if may_be_negative else NATURAL


def _make_interval(term: Apply, args: Sequence[TypeForm]) -> TypeForm:
    return TypeForm(members=_calculate(term, args[:1]), exactly=PREFIX if term.args[0] == Num(1) else None)


def _concatenate(term: Apply, args: Sequence[TypeForm]) -> TypeForm:
    if any(isinstance(operand, Str) for operand in term.args):
        return TypeForm((builtin("STRING"),))
    return _make_sequence(args)


def _make_sequence(sequences: Sequence[TypeForm], added: TypeForm = NOTHING) -> TypeForm:
    return TypeForm(items=join([*(as_function(sequence).values for sequence in sequences), added]))


_Rule = Callable[[Apply, Sequence[TypeForm]], TypeForm]
RULES: Final[Mapping[str, _Rule]] = {
    **dict.fromkeys(("Nat", "Int", "BOOLEAN", "STRING"), lambda t, a: TypeForm(members=TypeForm((t,)))),
    **dict.fromkeys(("+", "*", "\\div", "^"), _calculate),
    **dict.fromkeys(("-", "-."), lambda t, a: INTEGER),
    **dict.fromkeys(("%", "Len"), lambda t, a: NATURAL),
    **dict.fromkeys(("\\", "\\cap"), lambda t, a: TypeForm(members=get_members(a[0]))),
    **dict.fromkeys(("Tail", "SubSeq"), lambda t, a: _make_sequence(a[:1])),
    "'": lambda t, a: a[0],
    "..": _make_interval,
    "{}": lambda t, a: TypeForm(members=join(a)),
    "\\cup": _unite,
    "SUBSET": lambda t, a: TypeForm(members=TypeForm(members=get_members(a[0]))),
    "UNION": lambda t, a: TypeForm(members=get_members(get_members(a[0]))),
    "<<>>": lambda t, a: make_tuple(a),
    "\\X": lambda t, a: TypeForm(members=make_tuple([*map(get_members, a)])),
    "REC": lambda t, a: _make_record(t, a[1::2]),
    "RECSET": lambda t, a: TypeForm(members=_make_record(t, [*map(get_members, a[1::2])])),
    "[->]": lambda t, a: TypeForm(members=make_function(a[0], get_members(a[1]))),
    "APPLY": _apply,
    "EXCEPT": _update,
    "DOMAIN": _take_domain,
    "Seq": lambda t, a: TypeForm(members=TypeForm(items=get_members(a[0]))),
    "Head": lambda t, a: as_function(a[0]).values,
    "Append": lambda t, a: _make_sequence(a[:1], a[1]),
    "\\o": _concatenate,
}
"""By the operator's name.  Formulas, IF and CASE are not here, because only some of their operands matter."""
