"""Recognise and build the forms of terms that the searches meet everywhere."""

from collections.abc import Container, Iterable, Iterator
from functools import partial, reduce
from typing import Final

from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.mentions import reached_subterms, symbols_in, variables_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_choose, is_universal
from tlaverify.kernel.term import Apply, Bind, Bound, Kind, Symbol, Term, builtin, is_builtin
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head

NUMBERS: Final = ("Nat", "Int")
_HARD_OPERATORS: Final = frozenset({"Cardinality", "BagCardinality", "SelectSeq", "SortSeq"})


def is_constant(term: Term, definitions: Definitions) -> bool:
    """Whether the term mentions neither variables nor parameters."""
    return not term.free and not variables_in(term, definitions)


def list_constants(term: Term, definitions: Definitions) -> list[Symbol]:
    """The declared constants that the term mentions, also through definitions."""
    return [symbol for symbol in symbols_in(term, definitions) if symbol.kind is Kind.CONSTANT]


def uses_operator(term: Term, definitions: Definitions, names: Container[str]) -> bool:
    """Whether the term applies an operator with one of these names, also through definitions."""
    return any(symbol.name in names for symbol in symbols_in(term, definitions))


def unfold_conjuncts(formula: Term, definitions: Definitions) -> list[Term]:
    """The conjuncts, also behind definitions, each unfolded until its form shows."""
    return [unfold_head(part, definitions) for part in all_conjuncts(formula, definitions)]


def list_bounds(terms: Iterable[Term]) -> Iterator[Bound]:
    """The variables and domains of those of the terms that are binders."""
    return (bound for term in terms if isinstance(term, Bind) for bound in term.bounds)


def state_empty(members: Term) -> Term:
    return builtin("=", members, builtin("{}"))


def state_nonempty(members: Term) -> Term:
    return builtin("~", state_empty(members))


def unite(sets: Iterable[Term]) -> Term | None:
    """None if there is no set."""
    parts = list(sets)
    return reduce(partial(builtin, "\\cup"), parts) if parts else None


def split_clause(lemma: Term) -> tuple[list[Bound], list[Term], list[Term]]:
    """The variables of the leading quantifiers, the premises, and the formulas one of which they imply."""
    bounds: list[Bound] = []
    while is_universal(lemma):
        own, lemma = open_bind(lemma)
        bounds += own
    return bounds, *_split_sides(lemma)


def _split_sides(clause: Term) -> tuple[list[Term], list[Term]]:
    """The premises, and the formulas one of which they imply."""
    if is_builtin(clause, "~"):
        return [*conjuncts(clause.args[0])], []
    if is_builtin(clause, "=>"):
        given, shown = _split_sides(clause.args[1])
        return [*conjuncts(clause.args[0]), *given], shown
    return [], [*clause.args] if is_builtin(clause, "\\/") else [clause]


def is_hard_operator(operator: Symbol, own: Definitions) -> bool:
    """Whether it is defined by a CHOOSE, a count, a selection or a recursion.  Solvers follow those badly."""
    for term in reached_subterms([own[operator].body], own):
        symbol = term.op if isinstance(term, Apply) else operator
        if is_choose(term) or symbol.name in _HARD_OPERATORS or (symbol in own and own[symbol].recursive):
            return True
    return False
