r"""The forms that a value may have: an abstract domain whose elements can be written as types.

    join(form of <<>>, form of <<3>>)   is written as   Seq(Nat)

Source: P. Cousot, "Types as abstract interpretations", POPL 1997.
"""

from collections.abc import Iterable, Iterator, Mapping
from functools import reduce
from typing import Final

from msgspec import Struct

from tlaverify.induction.problem.formulas import unite
from tlaverify.induction.problem.types import write_partial_functions
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Num, Term, builtin, is_builtin, is_builtin_of

type Fields = tuple[tuple[Term, TypeForm], ...]
"""The names of a record's fields in a fixed order, or the positions of a tuple, each with its form."""


class FunctionForm(Struct, frozen=True):
    """``domain`` is the constant set on which all these functions are defined, if there is one."""

    keys: TypeForm
    values: TypeForm
    domain: Term | None = None


class TypeForm(Struct, frozen=True):
    r"""A union of the following.  Without any, no value has the form.

    atoms     constant sets whose elements have no known parts, such as ``Proc``, ``{"idle"}`` and ``Nat``.
    members   the elements of a set.  ``exactly`` is the constant set that it equals, if there is one.
    records   records and tuples, one for each combination of fields.
    items     the elements of a sequence.
    is_unknown  whether the value may also be anything else.
    """

    atoms: tuple[Term, ...] = ()
    members: TypeForm | None = None
    exactly: Term | None = None
    records: tuple[Fields, ...] = ()
    items: TypeForm | None = None
    function: FunctionForm | None = None
    is_unknown: bool = False

    def list_parts(self) -> Iterator[TypeForm]:
        yield from filter(None, (self.members, self.items))
        yield from (form for fields in self.records for _, form in fields)
        if self.function is not None:
            yield from (self.function.keys, self.function.values)

    def measure_depth(self) -> int:
        return 1 + max((part.measure_depth() for part in self.list_parts()), default=0)

    def has_unknown_part(self) -> bool:
        return self.is_unknown or any(part.has_unknown_part() for part in self.list_parts())


NOTHING: Final = TypeForm()
UNKNOWN: Final = TypeForm(is_unknown=True)
NATURAL: Final = TypeForm((builtin("Nat"),))
INTEGER: Final = TypeForm((builtin("Int"),))
EMPTY_FUNCTION: Final = TypeForm(records=((),))


def is_tuple(fields: Fields) -> bool:
    return all(isinstance(name, Num) for name, _ in fields)


def join(forms: Iterable[TypeForm]) -> TypeForm:
    """The least form that has all values of these."""
    return reduce(_join_two, forms, NOTHING)


def _join_two(a: TypeForm, b: TypeForm) -> TypeForm:
    if b in (a, NOTHING):
        return a
    if a == NOTHING:
        return b
    if a.is_unknown or b.is_unknown:
        return UNKNOWN
    exactly = {form.exactly for form in (a, b) if form.members is not None}
    joined = TypeForm(
        atoms=_join_atoms((*a.atoms, *b.atoms)),
        members=_join_optional(a.members, b.members),
        exactly=exactly.pop() if len(exactly) == 1 else None,
        records=_join_records((*a.records, *b.records)),
        items=_join_optional(a.items, b.items),
        function=_join_functions(a.function, b.function),
    )
    return _absorb_tuples(joined)


def _join_optional(a: TypeForm | None, b: TypeForm | None) -> TypeForm | None:
    return (a or b) if a is None or b is None else _join_two(a, b)


def _join_atoms(atoms: tuple[Term, ...]) -> tuple[Term, ...]:
    for widest in (*INTEGER.atoms, *NATURAL.atoms):
        if widest in atoms:
            return tuple(dict.fromkeys(widest if _is_numeric(atom) else atom for atom in atoms))
    return tuple(dict.fromkeys(atoms))


def _is_numeric(atom: Term) -> bool:
    return is_builtin_of(atom, ("Nat", "Int", ".."))


def _join_records(records: Iterable[Fields]) -> tuple[Fields, ...]:
    by_names: dict[tuple[Term, ...], Fields] = {}
    for fields in records:
        names = tuple(name for name, _ in fields)
        known = dict(by_names.get(names, fields))
        by_names[names] = tuple((name, _join_two(known[name], form)) for name, form in fields)
    return tuple(by_names.values())


def _join_functions(f: FunctionForm | None, g: FunctionForm | None) -> FunctionForm | None:
    if f is None or g is None:
        return f or g
    domain = f.domain if f.domain == g.domain else None
    return FunctionForm(_join_two(f.keys, g.keys), _join_two(f.values, g.values), domain)


def _absorb_tuples(form: TypeForm) -> TypeForm:
    """``<<>>`` is the first value of a sequence, and also of a function whose domain grows."""
    tuples = [fields for fields in form.records if is_tuple(fields)]
    others = tuple(fields for fields in form.records if not is_tuple(fields))
    if form.items is not None or (() in tuples and len(tuples) > 1):
        items = join([form.items or NOTHING, *(item for fields in tuples for _, item in fields)])
        return replace(form, records=others, items=items)
    if form.function is not None and tuples == [()]:
        return replace(form, records=others, function=replace(form.function, domain=None))
    return form


def as_function(form: TypeForm) -> FunctionForm:
    """The arguments and the values of all functions of this form, including records and sequences."""
    if form.is_unknown:
        return FunctionForm(UNKNOWN, UNKNOWN)
    pairs = [(_name_key(name), value) for fields in form.records for name, value in fields]
    if form.items is not None:
        pairs.append((NATURAL, form.items))
    if form.function is not None:
        pairs.append((form.function.keys, form.function.values))
    return FunctionForm(join(key for key, _ in pairs), join(value for _, value in pairs))


def _name_key(name: Term) -> TypeForm:
    return NATURAL if isinstance(name, Num) else TypeForm((builtin("{}", name),))


def is_covered(form: TypeForm, other: TypeForm) -> bool:
    """Whether the other form has all of its labels and structures.  Sets of numbers all count as equal."""
    if form.is_unknown or other.is_unknown:
        return True
    has_numbers = any(map(_is_numeric, other.atoms))
    if not all(atom in other.atoms or (has_numbers and _is_numeric(atom)) for atom in form.atoms):
        return False
    if form.members is not None and not (other.members and is_covered(form.members, other.members)):
        return False
    if other.function is not None or other.items is not None:  # a record may be written as a function
        own = as_function(form)
        wider = as_function(other)
        return is_covered(own.keys, wider.keys) and is_covered(own.values, wider.values)
    if form.function is not None or form.items is not None:
        return False
    kinds = [dict(fields) for fields in other.records]
    return all(any(_has_fields(dict(fields), kind) for kind in kinds) for fields in form.records)


def _has_fields(fields: Mapping[Term, TypeForm], other: Mapping[Term, TypeForm]) -> bool:
    return fields.keys() == other.keys() and all(is_covered(fields[name], other[name]) for name in fields)


def write_type(form: TypeForm, integers: Term) -> Term:
    """The set of all values of a form without unknown parts, with ``integers`` in place of Int."""

    def write(part: TypeForm) -> Term:
        return write_type(part, integers)

    labels = [label for atom in form.atoms if is_builtin(atom, "{}") for label in atom.args]
    cases = [integers if atom in INTEGER.atoms else atom for atom in form.atoms if not is_builtin(atom, "{}")]
    if labels:
        cases.append(builtin("{}", *labels))
    if form.members is not None:
        cases.append(builtin("SUBSET", write(form.members)))
    for fields in form.records:
        if not is_tuple(fields):
            cases.append(builtin("RECSET", *(term for name, own in fields for term in (name, write(own)))))
        elif len(fields) > 1:
            cases.append(builtin("\\X", *(write(own) for _, own in fields)))
        else:
            cases.append(builtin("Seq", write(join(own for _, own in fields))))
    if form.items is not None:
        cases.append(builtin("Seq", write(form.items)))
    if (f := form.function) is not None and f.domain is not None:
        cases.append(builtin("[->]", f.domain, write(f.values)))
    elif f is not None:
        cases.append(write_partial_functions(builtin("SUBSET", write(f.keys)), write(f.values)))
    return unite(cases) or builtin("{}")
