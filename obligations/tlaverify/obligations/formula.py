"""Convert sequents to formulas: ``ASSUME NEW x \\in S, P PROVE Q`` becomes ``\\A x \\in S : P => Q``.

First, the parts of the sequent are converted to first-order logic (``prepare``).  Then a declared symbol of
arity 0 is an ordinary value, rigid or not, and can be quantified: the sequent is valid for every value of
``x``, and, if ``x`` is primed in it, for every value of ``x'``.  With a declared operator of arity > 0, the
sequent is a schema.
"""

from collections.abc import Callable
from functools import lru_cache
from typing import Final

from msgspec import Struct

from tlaverify.kernel.binders import forall, fresh, open_bind
from tlaverify.kernel.rewrite import replace_terms, with_symbols
from tlaverify.kernel.sequent import New, Sequent
from tlaverify.kernel.shapes import is_universal
from tlaverify.kernel.term import Bound, Kind, Level, Symbol, Term, builtin, conjunction, is_builtin, ref
from tlaverify.kernel.work import at_most
from tlaverify.obligations.replace import symbols_of

_MAX_STEPS: Final = 4_000_000
"""The largest number of steps for quantifying one sequent: as many as a whole obligation may take."""


class Schema(Struct, frozen=True):
    """A first-order sequent that is valid for all values of ``operators``.

    elements  its assumptions and declarations.
    goal      its conclusion.
    """

    operators: tuple[Symbol, ...]
    elements: tuple[New | Term, ...]
    goal: Term


Hidden = Callable[[Symbol], frozenset[Symbol]]
"""Maps an opaque symbol to the declared symbols inside the term that it replaced."""


def matrix(sequent: Sequent, prepared: Callable[[Term], Term], hidden: Hidden) -> Schema | None:
    """The sequent with all terms prepared, and with nested sequents in its assumptions converted to formulas.

    None if that is impossible: for a boxed sequent, a temporal declaration, or a nested sequent that declares
    operators.
    """
    if sequent.boxed:
        return None
    operators: list[Symbol] = []
    elements: list[New | Term] = []
    for element in sequent.context:
        if isinstance(element, New):
            if element.symbol.level is Level.TEMPORAL:
                return None
            if element.symbol.arity:
                operators.append(element.symbol)
            domain = None if element.domain is None else prepared(element.domain)
            elements.append(New(element.symbol, domain))
        elif isinstance(element, Sequent):
            formula = as_formula(element, prepared, hidden)
            if formula is None:
                return None
            elements.append(formula)
        else:
            elements.append(prepared(element))
    return Schema(tuple(operators), tuple(elements), prepared(sequent.goal))


def as_formula(sequent: Sequent, prepared: Callable[[Term], Term], hidden: Hidden) -> Term | None:
    """The closed ``matrix`` of a sequent that declares no operators; None if there is none."""
    schema = matrix(sequent, prepared, hidden)
    return None if schema is None or schema.operators else close(schema, hidden)


def has_schema(sequent: Sequent) -> bool:
    """Whether the sequent declares an operator of arity > 0."""
    return any(isinstance(e, New) and e.symbol.arity > 0 for e in sequent.context)


def close(schema: Schema, hidden: Hidden) -> Term | None:
    """The universal closure over the declared symbols of arity 0; None if an opaque symbol hides one."""
    formula, symbols = _quantify(schema)
    covered = {e.symbol for e in schema.elements if isinstance(e, New) and e.symbol.arity == 0}
    for symbol in symbols:
        if symbol in covered or not covered.isdisjoint(hidden(symbol)):
            return None
    return formula


@lru_cache(256)  # many steps of a module cite the same lemmas
def _quantify(schema: Schema) -> tuple[Term, frozenset[Symbol]]:
    """The schema as a formula, and the symbols that are left in it."""
    formula = schema.goal
    # The caller's budget must not depend on what is cached.
    with at_most(_MAX_STEPS, "convert a cited ASSUME/PROVE to a formula"):
        for element in reversed(schema.elements):
            if not isinstance(element, New):
                formula = implication((element,), formula)
            elif not element.symbol.arity:
                formula = _forall(element, formula)
    return formula, symbols_of(formula)


def implication(premises: tuple[Term, ...], conclusion: Term) -> Term:
    """``p1 /\\ ... => c``; if c is an implication, its premises are merged with the others."""
    if not premises:
        return conclusion
    if is_builtin(conclusion, "=>"):
        first, last = conclusion.args
        others = first.args if is_builtin(first, "/\\") else (first,)
        return builtin("=>", builtin("/\\", *premises, *others), last)
    return builtin("=>", conjunction(premises), conclusion)


def _forall(declared: New, body: Term) -> Term:
    """``\\A x \\in S : body``; if ``x`` is a variable that is primed in the body, also over ``x'``."""
    symbol = declared.symbol
    stand_in = Symbol(f"{symbol.name}'", Kind.OPAQUE, 0, Level.ACTION, symbol.scope)
    if symbol.kind is Kind.VARIABLE:
        body = replace_terms(body, {builtin("'", ref(symbol)): ref(stand_in)})
    used = symbols_of(body)
    symbols = [symbol] if symbol in used or declared.domain is not None else []
    if symbol.kind in (Kind.VARIABLE, Kind.OPAQUE) and stand_in in used:
        symbols.append(stand_in)
    if not symbols:
        return body
    names = {s: fresh(s.name) for s in symbols}
    bounds = tuple(Bound(names[s], declared.domain if s is symbol else None) for s in symbols)
    body = with_symbols(body, names)
    if is_universal(body):
        inner, matrix_ = open_bind(body)
        if all(b.domain is None or b.domain.free.isdisjoint(names.values()) for b in inner):
            return forall((*bounds, *inner), matrix_)
    return forall(bounds, body)
