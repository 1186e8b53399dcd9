"""Select the pairs of sets and functions to which the axiom of extensionality should apply."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations

from tlaverify.encodings import smt
from tlaverify.encodings.encoder import Encoder
from tlaverify.encodings.smt import BOOL, Expr, U

_MAX_COMPARED_TERMS = 6


def compare_arguments(enc: Encoder) -> list[Expr]:
    """Marks for pairs of sets or functions that are arguments of one operator, or tested against one set.

    ``Cardinality(S) = Cardinality(T)`` follows if S and T have the same elements; without the mark the solver
    does not compare their elements.
    """
    out: list[Expr] = []
    places: dict[tuple[str, int], dict[Expr, bool]] = {}
    for name, i, argument, by_form in enc.arguments:
        found = places.setdefault((name, i), {})
        found[argument] = by_form or found.get(argument, False)
    for found in places.values():
        if len(found) > _MAX_COMPARED_TERMS:
            continue
        for (a, by_form), (b, also) in combinations(found.items(), 2):
            if by_form or also:
                out.append(smt.app("ext!", (a, b), BOOL))
    return out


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
    if e.op is smt.EQ and not positive and e.args[0].sort == U and not any(map(_is_scalar, e.args)):
        return smt.disj((e, *(smt.not_(smt.app("ext!", pair, BOOL)) for pair in _to_compare(*e.args))))
    return e


def _to_compare(a: Expr, b: Expr) -> Iterator[tuple[Expr, Expr]]:
    """The pair ``a, b`` itself; if both apply the same operator, also the pairs of their arguments."""
    yield a, b
    if a.op is b.op is smt.APPLY and a.name == b.name:
        for pair in zip(a.args, b.args, strict=True):
            if pair[0] != pair[1] and pair[0].sort == U and not any(map(_is_scalar, pair)):
                yield pair


def _is_scalar(e: Expr) -> bool:
    """Whether ``e`` is a number, a string or a Boolean.  Extensionality does not help with these."""
    return e.name in ("i2u!", "true!", "false!") or e.name.startswith('"')
