"""Choose the user's lemmas about the operators of a cell.  Those operators stay folded.

Such a lemma mentions no variable.  It says what a definition is good for, which the solver could not find out
from a CHOOSE, a count or a recursion.
"""

from collections.abc import Container, Mapping, Sequence

from msgspec import Struct

from tlaverify.induction.problem.formulas import is_hard_operator
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.term import Bind, Kind, Level, Symbol, Term, conjunction


class Folding(Struct, frozen=True):
    """The names of the lemmas to cite, the operators to keep folded, and the definitions to expand."""

    lemmas: tuple[str, ...]
    folded: frozenset[Symbol]
    expanded: tuple[Symbol, ...]


def choose_folding(
    terms: Sequence[Term], lemmas: Mapping[str, Term], own: Definitions, *, only_hard: bool
) -> Folding:
    """The lemmas that call an operator which the terms call, too.

    only_hard  whether an operator is expanded after all if the solver can use its definition.
    """
    used = symbols_in(conjunction(terms), own)
    subjects = {symbol for statement in lemmas.values() for symbol in symbols_in(statement) if symbol in used}
    operators = (s for s in subjects if s in own and s.arity and s.level is Level.CONSTANT)
    foldable = {symbol for symbol in operators if not only_hard or is_hard_operator(symbol, own)}
    folded = frozenset(foldable.intersection(_list_visible(terms, foldable, own)))
    cited = {name: lemma for name, lemma in lemmas.items() if not folded.isdisjoint(symbols_in(lemma))}
    cited |= {name: lemma for name, lemma in lemmas.items() if _is_fact_about(lemma, used)}
    visible = _list_visible([*terms, *cited.values()], folded, own)
    return Folding(tuple(cited), folded, tuple(symbol for symbol in visible if symbol not in folded))


def _is_fact_about(lemma: Term, symbols: Container[Symbol]) -> bool:
    """Whether it is like ``Request # Response``.  It needs no instances, so it cannot mislead the solver."""
    own = [symbol for symbol in symbols_in(lemma) if symbol.kind is not Kind.BUILTIN]
    has_binder = any(isinstance(term, Bind) for term in subterms(lemma))
    return not has_binder and any(symbol in symbols for symbol in own) and not any(s.arity for s in own)


def _list_visible(terms: Sequence[Term], folded: Container[Symbol], own: Definitions) -> list[Symbol]:
    """The symbols that are left, or are passed, when all other definitions are expanded."""
    opened = {symbol: definition for symbol, definition in own.items() if symbol not in folded}
    return [*symbols_in(conjunction(terms), opened)]
