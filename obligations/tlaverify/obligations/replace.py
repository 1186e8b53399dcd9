"""The declared symbols of terms, and the terms of statements."""

from collections.abc import Iterable, Iterator

from tlaverify.kernel.rewrite import children
from tlaverify.kernel.sequent import New, Sequent
from tlaverify.kernel.term import Apply, Kind, Symbol, Term

_NONE: frozenset[Symbol] = frozenset()


def symbols_of(term: Term, memo: dict[Term, frozenset[Symbol]] | None = None) -> frozenset[Symbol]:
    """The CONSTANT, VARIABLE, OPAQUE and DEFINED symbols in ``term``, at any depth.

    memo  a cache that several calls may share.
    """
    memo = {} if memo is None else memo
    known = memo.get(term)
    if known is not None:
        return known
    own = _NONE
    if isinstance(term, Apply) and term.op.kind not in (Kind.BOUND, Kind.BUILTIN):
        own = frozenset((term.op,))
    for part in children(term):
        inner = symbols_of(part, memo)
        if inner:
            own = own | inner if own else inner
    memo[term] = own
    return own


def terms_of(statements: Iterable[Term | Sequent]) -> Iterator[Term]:
    """The terms in the statements; for a sequent, its assumptions, domains and goal."""
    for statement in statements:
        if isinstance(statement, Term):
            yield statement
            continue
        yield statement.goal
        for element in statement.context:
            if not isinstance(element, New):
                yield from terms_of((element,))
            elif element.domain is not None:
                yield element.domain
