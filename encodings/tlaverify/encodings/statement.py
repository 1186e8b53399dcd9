"""Assertions in the form in which scripts contain them: with triggers, as text."""

from collections.abc import Iterable
from functools import cache, cached_property
from typing import Final

from tlaverify.encodings import smt
from tlaverify.encodings.identities import normalize
from tlaverify.encodings.indices import with_plain_indices
from tlaverify.encodings.names import symbol_text
from tlaverify.encodings.polynomials import multiplies
from tlaverify.encodings.quantifiers import add_triggers
from tlaverify.encodings.smt import Expr
from tlaverify.kernel.reachable import reachable

MAX_TEXT: Final = 8_000_000
"""The largest number of characters for the axioms of a script, and also for its other assertions.

An expression is a graph that shares subterms, but its text is a tree, which can be exponentially larger."""

_UNMEASURED_TEXT: Final = 100_000
"""A longer text is measured before it is written, because the texts of all its parts can fill the memory."""


class TooLong(Exception):
    """The text would have more than ``MAX_TEXT`` characters."""

    def __init__(self) -> None:
        super().__init__(f"in SMT-LIB it has more than {MAX_TEXT // 1_000_000} million characters")


def require_short(scripts: Iterable[str]) -> None:
    """Raise TooLong if the scripts of one obligation together exceed twice the limit for a single one.

    Cases multiply with the types of constants, and no budget would suffice to read so much.
    """
    if sum(map(len, scripts)) > 2 * MAX_TEXT:
        raise TooLong


class SmtAssertion:
    """An assertion with its text and symbols, which are computed once, even if several scripts contain it."""

    def __init__(self, assertion: Expr) -> None:
        self.assertion: Final = assertion

    @cached_property
    def multiplies(self) -> bool:
        """Whether it contains a product of two non-literals."""
        return multiplies(self.assertion)

    @cached_property
    def triggered(self) -> Expr:
        """The assertion with triggers."""
        return add_triggers(with_plain_indices(self.assertion))

    @cached_property
    def symbols(self) -> frozenset[str]:
        """The symbols that occur, including those in triggers."""
        parts = list_subterms(self.triggered)
        triggers = [term for e in parts for pattern in e.pats for term in pattern]
        return frozenset(e.name for e in (*parts, *list_subterms(*triggers)))

    @cached_property
    def text(self) -> str:
        """The assertion in SMT-LIB."""
        return text(self.triggered)


@cache
def assertion_of(expression: Expr) -> SmtAssertion:
    """One object for each expression, because most recur in many scripts.  Clear it with ``smt.forget``."""
    return SmtAssertion(expression)


def stated(statements: Iterable[SmtAssertion]) -> list[SmtAssertion]:
    """The statements, with nonlinear integer terms in normal form (see ``identities``)."""
    kept = list(statements)
    if not any(s.multiplies for s in kept):
        return kept
    return [assertion_of(e) for e in normalize([s.assertion for s in kept])]


def list_subterms(*expressions: Expr) -> list[Expr]:
    """The distinct subexpressions, outer ones first."""
    return list(reachable(expressions, lambda e: e.args))


def text(e: Expr) -> str:
    """The expression in SMT-LIB.  Raises TooLong."""
    try:
        return _text(e, {}, _UNMEASURED_TEXT)
    except TooLong:
        if count_characters(e, {}) > MAX_TEXT:
            raise
    return _text(e, {}, MAX_TEXT)


def count_characters(e: Expr, counted: dict[int, int]) -> int:
    """A lower bound for the length of the text: its names, and a space before each argument."""
    if id(e) not in counted:
        own = 0 if e.bound else len(e.name or e.op.text)
        counted[id(e)] = own + sum([1 + count_characters(a, counted) for a in e.args])
    return counted[id(e)]


def _text(e: Expr, made: dict[int, str], limit: int) -> str:
    """``made`` maps the ids of subexpressions to their texts, because many occur several times."""
    known = made.get(id(e))
    if known is not None:
        return known
    if e.op is smt.LITERAL:
        return f"(- {e.name[1:]})" if e.name.startswith("-") else e.name
    if e.bound:
        bound = " ".join(f"({symbol_text(b.name)} {b.sort})" for b in e.bound)
        body = _text(e.args[0], made, limit)
        if e.pats:
            pats = " ".join(f":pattern ({' '.join(_text(t, made, limit) for t in p)})" for p in e.pats)
            body = f"(! {body} {pats})"
        out = f"({e.op} ({bound}) {body})"
    else:
        head = symbol_text(e.name) if e.name else e.op.text
        out = f"({head} {' '.join([_text(a, made, limit) for a in e.args])})" if e.args else head
    if len(out) > limit:
        raise TooLong
    made[id(e)] = out
    return out
