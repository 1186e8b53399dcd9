"""Sums that a recursive definition describes, and how they differ from one another.

Before: ``Sum(f, S) == IF S = {} THEN 0 ELSE LET x == CHOOSE x \\in S : TRUE IN f[x] + Sum(f, S \\ {x})``.
After:  ``Sum(g, S) = Sum(f, S) + (g[d] - f[d])`` if f and g only differ at d, for a finite S with d in S.

So the sum of a variable's values is known after a step that changes the variable at one or two indices.  The
axiom is a property of finite sums of integers: both sums have the same indices, and their other
summands are equal.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from tlaverify.kernel.binders import fresh
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.term import Apply, Bound, Num, Term, builtin, is_builtin_of, ref
from tlaverify.obligations.recursion.calls import conjoined, every
from tlaverify.obligations.recursion.definition import ELEMENT, Axiom, Recursion, Sum, Unfolding
from tlaverify.obligations.recursion.folds import fold_of
from tlaverify.obligations.recursion.order import ByInclusion, ByNumber

_ONE = fresh("d")
_TWO = fresh("e")
_INT = builtin("Int")


def sum_of(recursion: Recursion) -> Sum | None:
    """The sum that a recursive definition describes, or None.

    Side condition: the argument is a natural number, a sequence or a finite set.  A domain ``Seq(X)`` or
    ``SUBSET X`` guarantees this.  For a number, ``n \\in Nat`` is added to ``Sum.given``, and the termination
    condition puts the smaller numbers in the domain.
    """
    order = recursion.order
    fold = fold_of(recursion)
    if fold is None or fold.operator != "+":
        return None
    own, summand, given = fold.own, fold.summand, recursion.within
    assert isinstance(own, Apply)
    domain = next(b.domain for b in recursion.bounds if b.symbol == own.op)
    if isinstance(order, ByNumber):
        indices: Term = builtin("..", Num(1), own)
        given = (*given, builtin("\\in", own, builtin("Nat")))
    elif domain is not None and not is_builtin_of(domain, ("SUBSET", "Seq")):
        return None
    elif isinstance(order, ByInclusion):
        indices = own
    else:
        indices = builtin("..", Num(1), builtin("Len", own))
        summand = substitute(summand, {ELEMENT: builtin("APPLY", own, ref(ELEMENT))})
    return Sum(recursion.bounds, given, recursion.applied, base=fold.first, summand=summand, indices=indices)


def natural(one: Sum) -> Axiom:
    """Axiom: a sum of natural numbers is in Nat and is at least each summand; a sum of zeros is zero."""
    nat, d = builtin("Nat"), (Bound(_ONE, one.indices),)
    each = every(d, (), builtin("\\in", one.at(_ONE), nat))
    given = (*one.given, builtin("\\in", one.base, nat), each)
    least = every(d, (), builtin("<=", one.at(_ONE), one.applied))
    zeros = every(d, (), builtin("=", one.at(_ONE), Num(0)))
    nothing = builtin("=>", zeros, builtin("=", one.applied, one.base))
    conclusion = conjoined((builtin("\\in", one.applied, nat), least, nothing))
    return Axiom.of(one.applied, one.bounds, given, conclusion)


def differences(one: Sum, other: Sum) -> Iterator[Axiom]:
    """The axioms that compare two sums.

    If the summands differ at no more than two indices, the axioms give the difference of the sums.  If each
    summand of one sum is at most that of the other, they give an inequality.

    Side condition: both are sums of integers over the same indices.
    """
    other = other.renamed()
    pairs = (one.indices, other.indices), (other.indices, one.indices)
    same_places = (every((Bound(_ONE, a),), (), builtin("\\in", ref(_ONE), b)) for a, b in pairs)
    given = (*one.given, *other.given, *same_places, *_integers(one), *_integers(other))
    start = builtin("+", one.applied, builtin("-", other.base, one.base))
    first, second = (builtin("-", other.at(p), one.at(p)) for p in (_ONE, _TWO))
    two = builtin("+", builtin("+", start, first), second)
    for changed, total in ((), start), ((_ONE,), builtin("+", start, first)), ((_ONE, _TWO), two):
        inside = tuple(builtin("\\in", ref(p), one.indices) for p in changed)
        distinct = (builtin("~", builtin("=", *map(ref, changed))),) if len(changed) > 1 else ()
        outside = tuple(builtin("~", builtin("=", ref(ELEMENT), ref(p))) for p in changed)
        equal = builtin("=", one.at(ELEMENT), other.at(ELEMENT))
        alike = every((Bound(ELEMENT, one.indices),), outside, equal)
        bounds = (*one.bounds, *other.bounds, *(Bound(p, None) for p in changed))
        conclusion = builtin("=", other.applied, total)
        axiom = Axiom.of(one.applied, bounds, (*given, *inside, *distinct, alike), conclusion)
        yield replace(axiom, other=other.applied, changed=changed)
    for less, more in ((one, other), (other, one)):
        smaller = every((Bound(ELEMENT, one.indices),), (), builtin("<=", less.at(ELEMENT), more.at(ELEMENT)))
        total = builtin("<=", less.applied, builtin("+", more.applied, builtin("-", less.base, more.base)))
        axiom = Axiom.of(one.applied, (*one.bounds, *other.bounds), (*given, smaller), total)
        yield replace(axiom, other=other.applied)


def with_differences(found: Sequence[Unfolding]) -> Iterator[Unfolding]:
    """Add the axioms of ``differences`` for each pair of sums, including each sum paired with itself."""
    for n, own in enumerate(found):
        axioms = list(own.axioms)
        for other in found[n:]:
            if own.sum is not None and other.sum is not None:
                axioms.extend(differences(own.sum, other.sum.under((), (other.termination_condition,))))
        yield replace(own, axioms=tuple(axioms))


def _integers(one: Sum) -> tuple[Term, ...]:
    """The condition that all summands are integers."""
    each = every((Bound(_ONE, one.indices),), (), builtin("\\in", one.at(_ONE), _INT))
    return builtin("\\in", one.base, _INT), each
