"""Mark the pairs of sets and functions to which the axiom of extensionality should apply."""

from __future__ import annotations

from tlaverify.encodings import smt
from tlaverify.encodings.comparisons import arguments_to_compare, sides_to_compare
from tlaverify.encodings.encoder import Encoder
from tlaverify.encodings.smt import BOOL, Expr, U


def compare_arguments(enc: Encoder) -> list[Expr]:
    """Marks for pairs of sets or functions that are arguments of one operator, or tested against one set."""
    return [
        smt.app("ext!", (a, b), BOOL)
        for a, b in arguments_to_compare(tuple(enc.arguments), enc.derives_types)
    ]


def mark_extensionality(enc: Encoder, e: Expr) -> Expr:
    """Replace ``~(a = b)`` of sort U by ``~(a = b) /\\ ext!(a, b)``.

    ``ext!`` is true for all pairs in the intended model.  It only triggers the axiom of extensionality for
    this pair.
    """
    return _mark(enc, e, positive=True)


def _mark(enc: Encoder, e: Expr, *, positive: bool) -> Expr:
    if e.bound:
        return smt.quantified(e.op, _mark(enc, e.args[0], positive=positive), e.bound, e.pats)
    if e.op is smt.NOT:
        return smt.not_(_mark(enc, e.args[0], positive=not positive))
    if e.op is smt.AND:
        return smt.conj(_mark(enc, a, positive=positive) for a in e.args)
    if e.op is smt.OR:
        return smt.disj(_mark(enc, a, positive=positive) for a in e.args)
    if e.op is smt.EQ and not positive and e.args[0].sort == U:
        return smt.disj((e, *(smt.not_(smt.app("ext!", pair, BOOL)) for pair in sides_to_compare(*e.args))))
    return e
