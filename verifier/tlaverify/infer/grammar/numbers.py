"""Find comparisons with numbers that the specification computes: ``granted[c] <= now + Term``."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from tlaverify.infer.problem.atoms import Template, read_off
from tlaverify.infer.problem.type_structure import TypeStructure
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.operators import NUMBERS
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Kind,
    Let,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.semantics.unfold import without_let
from tlaverify.systems.opened import opened
from tlaverify.systems.system import TransitionSystem

_ORDERS: Final = ("<", "<=")


def formulas_of_numbers(
    system: TransitionSystem, texts: Sequence[Term], types: Mapping[Symbol, Term]
) -> Iterator[Template]:
    """The formulas ``a <= b`` where a is computed in the specification, and b is computed or in the state."""
    shapes = TypeStructure(system.definitions)
    parts = [part for v, t in types.items() for part in shapes.parts(ref(v), t)]
    stored = [part for part, own in parts if shapes.is_number(own)]
    computed = {f.term: f for f in _Reader(system).read_all(texts)}
    for part, own in parts:
        if is_builtin(shapes.opened(own), "Seq"):
            length = builtin("Len", part.term)
            computed.setdefault(length, Template(length, part.parameters))
    terms = list(computed.values())
    number, bounds = shapes.variable(builtin("Nat"))
    for i, one in enumerate(terms):
        for two in (*stored, *terms[:i], Template(number, bounds)):
            if variables_in(builtin("+", one.term, two.term), system.definitions):
                other, more = shapes.apart(two.term, two.parameters)
                yield Template(builtin("<=", one.term, other), (*one.parameters, *more))
                yield Template(builtin("<=", other, one.term), (*one.parameters, *more))


class _Reader:
    """Finds integer terms in formulas, and the constants that are compared with integers."""

    def __init__(self, system: TransitionSystem) -> None:
        self._definitions = system.own
        self._seen: set[Term] = set()

    def read_all(self, texts: Sequence[Term]) -> Iterator[Template]:
        for text in texts:
            yield from self._read(text, {})

    def _read(self, term: Term, sorts: dict[Symbol, Term]) -> Iterator[Template]:
        if term in self._seen:
            return
        self._seen.add(term)
        if isinstance(term, Let):
            yield from self._read(without_let(term), sorts)
        elif isinstance(term, Bind):
            inner = {**sorts, **{b.symbol: b.domain for b in term.bounds if b.domain is not None}}
            yield from self._read(term.body, inner)
        elif isinstance(term, Apply) and term.op.kind is Kind.DEFINED:
            body = opened(term, self._definitions) if term.op in self._definitions else term
            if body != term and variables_in(term, self._definitions):
                yield from self._read(body, sorts)
        elif isinstance(term, Apply):
            if is_builtin_of(term, NUMBERS) and variables_in(term, self._definitions):
                yield from read_off(term, sorts, self._definitions)
            for part in term.args:
                if term.op.name in _ORDERS and isinstance(part, Apply) and part.op.kind is Kind.CONSTANT:
                    yield Template(part)
                yield from self._read(part, sorts)
