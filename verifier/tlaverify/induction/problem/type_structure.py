r"""Find the parts of a state from its types: ``owner[x]`` for ``owner \in [Lock -> Client]``."""

from collections.abc import Iterator, Mapping
from itertools import count, product
from typing import Final

from msgspec import Struct

from tlaverify.induction.problem.formulas import is_constant
from tlaverify.kernel.binders import placeholder
from tlaverify.kernel.operators import BUILDERS
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_filter
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Bound,
    Kind,
    Num,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.models.evaluate.partial_functions import match_partial_functions
from tlaverify.models.systems.unfold import unfold_head

_BASIC: Final = ("..", "Nat", "Int", "SUBSET")


class Template(Struct, frozen=True):
    r"""A state predicate whose parameters range over constant sets, called sorts.

    <<a, b>> \in votes     for a \in Node, b \in Node
    """

    term: Term
    parameters: tuple[Bound, ...] = ()


def read_fields(records: Term) -> dict[Term, Term]:
    """The set for each field of a set of records, or for each position of a product; else empty."""
    if is_builtin(records, "\\X"):
        return {Num(index): factor for index, factor in enumerate(records.args, 1)}
    if is_builtin(records, "RECSET"):
        return dict(zip(records.args[::2], records.args[1::2], strict=True))
    return {}


class TypeStructure:
    """The structure of values in a constant set."""

    def __init__(self, definitions: Definitions) -> None:
        self.definitions: Final = definitions
        self._numbers: Final = count()

    def make_variable(self, sort: Term) -> tuple[Term, tuple[Bound, ...]]:
        """A new parameter that ranges over the set."""
        symbol = placeholder(f"x{next(self._numbers)}")
        return ref(symbol), (Bound(symbol, sort),)

    def rename_apart(self, term: Term, bounds: tuple[Bound, ...]) -> tuple[Term, tuple[Bound, ...]]:
        """Rename the term's parameters apart. Returns (term, new parameters)."""
        new = {b.symbol: self.make_variable(b.domain) for b in bounds if b.domain is not None}
        renaming = {old: variable for old, (variable, _) in new.items()}
        parameters = tuple(bound for _, own in new.values() for bound in own)
        return substitute(term, renaming), parameters

    def unfold(self, type_: Term) -> Term:
        r"""Unfold the name of a type if its definition shows more structure.

        For ``(SUBSET S) \ {{}}`` and ``{f \in [S -> T] : ...}``, the result is the set on the left.
        """
        found = unfold_head(type_, self.definitions)
        whole = found
        while is_filter(whole) and whole.bounds[0].domain:
            whole = unfold_head(whole.bounds[0].domain, self.definitions)
        while is_builtin(whole, "\\"):
            whole = unfold_head(whole.args[0], self.definitions)
        if whole is not found and is_builtin_of(whole, BUILDERS):
            found = whole if not (isinstance(found, Bind) and is_builtin(whole, "SUBSET")) else found
        if isinstance(found, Apply) and found.op.kind is Kind.BUILTIN and found.op.name not in _BASIC:
            return found
        return found if is_builtin(found, "SUBSET") else type_

    def list_members(self, type_: Term, inside: bool = False) -> Iterator[tuple[Term, tuple[Bound, ...]]]:
        r"""The forms of the elements: ``<<"ack", x0>>`` for ``{"ack"} \X Node``.

        inside  whether the elements are parts of tuples or records, which may contain sets.
        """
        found = self.unfold(type_)
        args = found.args if isinstance(found, Apply) else ()
        if is_builtin(found, "{}"):
            yield from ((a, ()) for a in args)
        elif is_builtin(found, "BOOLEAN"):
            yield from ((builtin(b), ()) for b in ("TRUE", "FALSE"))
        elif is_builtin(found, "\\cup"):
            for a in args:
                yield from self.list_members(a, inside)
        elif is_builtin_of(found, ("\\X", "RECSET")):
            fields = args[::2] if is_builtin(found, "RECSET") else ()
            sets = args[1::2] if fields else args
            for row in product(*(list(self.list_members(s, inside=True)) for s in sets)):
                parts = [self.rename_apart(*one) for one in row]
                values = [t for t, _ in parts]
                bounds = tuple(b for _, own in parts for b in own)
                record = (x for pair in zip(fields, values, strict=False) for x in pair)
                yield builtin("REC", *record) if fields else builtin("<<>>", *values), bounds
        elif not is_builtin_of(found, ("[->]", "Seq") if inside else ("SUBSET", "[->]", "Seq")):
            yield self.make_variable(type_)

    def list_state_parts(self, types: Mapping[Symbol, Term]) -> list[tuple[Template, Term]]:
        """The parts of all variables."""
        return [part for variable, type_ in types.items() for part in self.list_parts(ref(variable), type_)]

    def list_parts(
        self, value: Term, type_: Term, bounds: tuple[Bound, ...] = ()
    ) -> Iterator[tuple[Template, Term]]:
        """Yield the leaves of a value's functions, tuples and records, each with its type."""
        found = self.unfold(type_)
        args = found.args if isinstance(found, Apply) else ()
        if is_builtin(found, "[->]"):
            for argument, own in self.list_members(args[0]):
                yield from self.list_parts(builtin("APPLY", value, argument), args[1], (*bounds, *own))
        elif fields := read_fields(found):
            for field, own_type in fields.items():
                yield from self.list_parts(builtin("APPLY", value, field), own_type, bounds)
        else:
            yield Template(value, bounds), type_

    def match_partial(self, type_: Term) -> tuple[Term, Term] | None:
        r"""K and V if the set is ``UNION {[D -> V] : D \in SUBSET K}``."""
        parts = match_partial_functions(type_.args[0]) if is_builtin(type_, "UNION") else None
        if parts is None:
            return None
        domains, values = parts
        return (domains.args[0], values) if is_builtin(domains, "SUBSET") else None

    def is_number(self, type_: Term) -> bool:
        """Whether the set contains integers, according to its definition."""
        found = unfold_head(type_, self.definitions)
        if is_builtin(found, "\\cup"):
            return any(self.is_number(a) for a in found.args)
        return is_builtin_of(found, ("Nat", "Int", ".."))

    def is_constant(self, term: Term) -> bool:
        """Whether the term mentions neither variables nor parameters."""
        return is_constant(term, self.definitions)
