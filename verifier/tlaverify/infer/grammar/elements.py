r"""Find comparisons inside terms of the specification that mention elements of sets in the state.

>>> # \E v \in msgs : known' = [known EXCEPT ![n] = [m \in Node |-> Max(@[m], v[m])]]
>>> # gives   \E v \in msgs : known[n][m] < v[m]
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from tlaverify.infer.problem.atoms import Template, read_off
from tlaverify.infer.problem.type_structure import TypeStructure
from tlaverify.kernel.binders import exists, open_bind, placeholder
from tlaverify.kernel.mentions import mentions_next, variables_in
from tlaverify.kernel.operators import RELATIONS
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Bound,
    Kind,
    Let,
    Symbol,
    Term,
    builtin,
    free_name,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.semantics.load import library_modules
from tlaverify.semantics.unfold import without_let
from tlaverify.systems.opened import opened
from tlaverify.systems.system import TransitionSystem

_MAX_CHOSEN: Final = 2


def formulas_of_elements(system: TransitionSystem, texts: Sequence[Term]) -> Iterator[Template]:
    """The comparisons in the formulas, also inside terms.

    A variable that ranges over a set in the state is bound by an existential quantifier.  Others become
    parameters.
    """
    reader = _Reader(system)
    for text in texts:
        yield from reader.read(text, {}, ())


def has_sets_of_functions(shapes: TypeStructure, types: Mapping[Symbol, Term]) -> bool:
    """Whether the state has sets of functions.  Atoms cannot name their elements, because there are too
    many functions."""
    sets = (shapes.opened(t) for v, own in types.items() for _, t in shapes.parts(ref(v), own))
    return any(
        is_builtin(s, "SUBSET") and is_builtin(shapes.opened(s.args[0]), "[->]")
        for s in sets
    )


class _Reader:
    def __init__(self, system: TransitionSystem) -> None:
        self._definitions = system.definitions
        self._library = frozenset(library_modules())
        self._seen: set[tuple[Term, tuple[Bound, ...]]] = set()

    def read(self, term: Term, sorts: dict[Symbol, Term], chosen: tuple[Bound, ...]) -> Iterator[Template]:
        """Read a term.

        sorts   the domains of bound variables, if they are constant.
        chosen  the other bound variables, outermost first.
        """
        if (term, chosen) in self._seen:
            return
        self._seen.add((term, chosen))
        if isinstance(term, Let):
            yield from self.read(without_let(term), sorts, chosen)
        elif isinstance(term, Bind):
            inner = dict(sorts)
            taken = {s.name for s in term.free} | {b.symbol.name for b in chosen}
            bounds, body = open_bind(term, lambda s: placeholder(free_name(s.name, taken.__contains__, "$")))
            for bound in bounds:
                if bound.domain is None:
                    continue
                yield from self.read(bound.domain, inner, chosen)
                if variables_in(bound.domain, self._definitions):
                    chosen = (*chosen, bound)
                else:
                    inner[bound.symbol] = bound.domain
            yield from self.read(body, inner, chosen)
        elif isinstance(term, Apply):
            yield from self._read(term, sorts, chosen)

    def _read(self, term: Apply, sorts: dict[Symbol, Term], chosen: tuple[Bound, ...]) -> Iterator[Template]:
        if term.op.kind is Kind.DEFINED:
            told = term.free or variables_in(term, self._definitions)
            body = opened(term, self._definitions) if told and term.op.scope not in self._library else term
            if body != term:
                yield from self.read(body, sorts, chosen)
                return
        if is_builtin_of(term, RELATIONS) and not mentions_next(term, self._definitions):
            for said in _both_ways(term):
                used = _used(said, chosen)
                if len(used) <= _MAX_CHOSEN:
                    whole = exists(used, said)
                    yield from read_off(whole, sorts, self._definitions)
        for part in term.args:
            yield from self.read(part, sorts, chosen)


def _both_ways(term: Apply) -> Iterator[Term]:
    """The comparison and its negation; for numbers, also the other of ``<`` and ``<=``."""
    yield term
    yield builtin("~", term)
    if term.op.name in ("<", "<="):
        left, right = term.args
        other = builtin("<=" if term.op.name == "<" else "<", left, right)
        yield other
        yield builtin("~", other)


def _used(term: Term, chosen: tuple[Bound, ...]) -> tuple[Bound, ...]:
    """The variables that the term mentions, and those that their domains mention."""
    out: list[Bound] = []
    free = set(term.free)
    for bound in reversed(chosen):
        if bound.symbol in free and bound.domain is not None:
            out.insert(0, bound)
            free |= bound.domain.free
    return tuple(out)
