"""Axioms for recursion over sequences, applied to a concatenation or to a sequence with one more element.

Before: ``Rev(s) == IF s = <<>> THEN <<>> ELSE Append(Rev(Tail(s)), Head(s))``.
After:  ``Rev(s \\o t) = Append(Rev(Tail(s) \\o t), Head(s))`` if s is not empty.

These axioms are needed because a solver does not simplify ``Tail(s \\o t)`` to ``Tail(s) \\o t`` in the terms
that it generates itself.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final

from tlaverify.kernel.binders import fresh
from tlaverify.kernel.rewrite import replace_terms, substitute
from tlaverify.kernel.term import Apply, Bound, Num, Term, builtin, ref
from tlaverify.obligations.recursion.definition import Axiom, Recursion
from tlaverify.obligations.recursion.order import IS_SEQUENCE, ByLength

_SUFFIX: Final = ref(fresh("t"))
_EMPTY: Final = builtin("<<>>")
_FALSE: Final = builtin("FALSE")


def longer(recursion: Recursion) -> Iterator[Axiom]:
    """Instantiate the defining equation with ``Append(s, t)`` and ``s \\o t``, and simplify Head and Tail.

    Side condition: s is a sequence, and so is t in ``s \\o t``.  Nothing is known about ``Append(None, t)``,
    not even that it is not empty.

    Under this condition, the axiom is the definition's equation for the longer sequence, which is in the
    domain by a premise.  The simplifications of Head, Tail and the like are theorems about sequences.
    """
    order = recursion.order
    if not isinstance(order, ByLength):
        return
    own = ref(order.parameter)
    more = (Apply(IS_SEQUENCE, (_SUFFIX,)),)
    not_empty = builtin("~", builtin("=", own, _EMPTY))
    for whole, rest, given in (
        (builtin("Append", own, _SUFFIX), builtin("Append", builtin("Tail", own), _SUFFIX), ()),
        (builtin("\\o", own, _SUFFIX), builtin("\\o", builtin("Tail", own), _SUFFIX), more),
    ):
        known = _nonempty_rewrites(whole, builtin("Head", own), rest)
        if not given:  # for Append, the last element is known, too
            length = builtin("Len", whole)
            known[builtin("APPLY", whole, length)] = _SUFFIX
            known[builtin("SubSeq", whole, Num(1), builtin("-", length, Num(1)))] = own
        yield _equation(recursion, order, whole, same=whole, known=known, given=(*given, not_empty))
    one = builtin("<<>>", _SUFFIX)
    yield _equation(
        recursion,
        order,
        whole=builtin("Append", own, _SUFFIX),
        same=one,
        known=_nonempty_rewrites(one, _SUFFIX, _EMPTY),
        given=(builtin("=", own, _EMPTY),),
    )
    joined = substitute(recursion.applied, {order.parameter: builtin("\\o", own, _SUFFIX)})
    plain = substitute(recursion.applied, {order.parameter: _SUFFIX})
    nothing = (*more, builtin("=", own, _EMPTY))  # the empty sequence is a sequence
    yield Axiom.of(joined, (*recursion.bounds, Bound(_SUFFIX.op, None)), nothing, builtin("=", joined, plain))


def _nonempty_rewrites(whole: Term, head: Term, tail: Term) -> dict[Term, Term]:
    """The values of Head, Tail and similar terms for a sequence that is not empty."""
    return {
        builtin("Head", whole): head,
        builtin("APPLY", whole, Num(1)): head,
        builtin("Tail", whole): tail,
        builtin("=", whole, _EMPTY): _FALSE,
        builtin("=", builtin("Len", whole), Num(0)): _FALSE,
    }


def _equation(
    recursion: Recursion,
    order: ByLength,
    whole: Term,
    same: Term,
    known: Mapping[Term, Term],
    given: tuple[Term, ...],
) -> Axiom:
    """The definition's equation for the argument ``whole``, which is written as ``same`` in the body."""
    body = replace_terms(substitute(recursion.body, {order.parameter: same}), known)
    applied = substitute(recursion.applied, {order.parameter: whole})
    (domain,) = (b.domain for b in recursion.bounds if b.symbol == order.parameter)
    inside = () if domain is None else (builtin("\\in", whole, domain),)
    bounds = (*recursion.bounds, Bound(_SUFFIX.op, None))
    known_of = (*recursion.within, *recursion.type_premises(), *given, *inside)
    return Axiom.of(applied, bounds, known_of, builtin("=", applied, body), unfolds=True)
