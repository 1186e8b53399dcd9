"""Axioms for folds: recursion that adds, multiplies or unites values over a finite set or a sequence.

Before: ``Sum(S) == IF S = {} THEN 0 ELSE LET x == CHOOSE x \\in S : TRUE IN w[x] + Sum(S \\ {x})``.
After:  ``Sum(S \\cup {x}) = Sum(S) + w[x]`` for a finite S and x not in S, if all ``w[x]`` are integers.

Proof by induction: let c be the chosen element.  Then Sum(S) = w[c] + Sum(S \\ {c}), which is
w[c] + w[x] + Sum(S \\ {c, x}) = w[x] + Sum(S \\ {x}).  Likewise ``Sum(Append(s, x)) = Sum(s) + w[x]``.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

from tlaverify.kernel.binders import fresh
from tlaverify.kernel.rewrite import replace_terms, substitute
from tlaverify.kernel.term import Apply, Bind, Binder, Bound, Num, Term, builtin, is_builtin, ref
from tlaverify.obligations.recursion.calls import conjoined, every
from tlaverify.obligations.recursion.definition import ELEMENT, Axiom, Recursion
from tlaverify.obligations.recursion.order import ByInclusion, ByLength, ByNumber, Order

_CALL = fresh("v")
_OTHER = fresh("y")
_OTHER_SET = fresh("U")
_INT = builtin("Int")
_EMPTY_SET, _EMPTY_SEQUENCE = builtin("{}"), builtin("<<>>")
_NEUTRAL: Final[dict[str, Term]] = {"+": Num(0), "*": Num(1), "\\cup": _EMPTY_SET}
"""The commutative and associative operators (on integers, or on all sets), with their neutral elements."""


@dataclass(frozen=True, slots=True)
class Fold:
    """A fold: ``F(S)`` is ``first`` plus the sum of ``summand`` over all elements of S.

    ``own`` is the parameter S.  In ``summand``, the variable ``ELEMENT`` stands for the element.

    operator  "+", "*" or "\\cup".
    """

    recursion: Recursion
    own: Term
    first: Term
    summand: Term
    operator: str

    def fits(self, *terms: Term) -> tuple[Term, ...]:
        """The condition that the terms are integers; empty for a union, which is commutative for all sets."""
        if self.operator == "\\cup":
            return ()
        return tuple(builtin("\\in", t, _INT) for t in dict.fromkeys(terms))

    def at(self, element: Term) -> tuple[Term, ...]:
        """The condition that the summand for ``element`` is an integer."""
        return self.fits(substitute(self.summand, {ELEMENT: element}))

    def sum(self, whole: Term, part: Term, summand: Term) -> Term:
        """The formula ``whole = part + summand``, and that all three are integers."""
        equation = builtin("=", whole, builtin(self.operator, part, summand))
        return conjoined((*self.fits(whole, part, summand), equation))

    def of(self, value: Term) -> Term:
        """The operator applied to a set or sequence, with its other parameters unchanged."""
        assert isinstance(self.own, Apply)
        return substitute(self.recursion.applied, {self.own.op: value})

    def axiom(
        self,
        pattern: Term,
        more: tuple[Bound, ...],
        given: tuple[Term, ...],
        conclusion: Term,
        unfolds: bool = False,
    ) -> Axiom:
        """The axiom ``conclusion`` for all values of the parameters and of the variables ``more``."""
        known = (*self.recursion.within, *self.fits(self.first), *given)
        return Axiom.of(pattern, (*self.recursion.bounds, *more), known, conclusion, unfolds=unfolds)


def folds(recursion: Recursion) -> Iterator[Axiom]:
    """The axioms of a fold: its value after adding an element, and that its values are integers."""
    order = recursion.order
    if not isinstance(order, ByInclusion | ByLength):
        return
    fold = fold_of(recursion)
    if fold is None:
        return
    (domain,) = (b.domain for b in recursion.bounds if b.symbol == order.parameter)
    if isinstance(order, ByInclusion):
        if domain is None or is_builtin(domain, "SUBSET"):  # the axiom is about all subsets of a set
            yield from _of_sets(fold, domain)
    elif domain is None or is_builtin(domain, "Seq"):
        yield from _of_sequences(fold, domain)


def _of_sets(fold: Fold, domain: Term | None) -> Iterator[Axiom]:
    """Axioms for finite sets: the value for one more element, and for one element less.

    Side condition: the sets in the axioms are finite, and the recursion terminates on all their subsets.  For
    an operator, this is assumed of all finite sets (``Recursion.within``).  For a function, the domain is
    ``SUBSET X`` with a finite X (``Recursion.termination_condition``), and a premise says that the larger set
    is in it.

    For sums and products, a premise says that every summand is an integer, so that the order does not matter.
    """
    own, element = fold.own, ref(ELEMENT)
    each = tuple(every((Bound(_OTHER, own),), (), t) for t in fold.at(ref(_OTHER)))
    if each:
        yield fold.axiom(fold.of(own), (), each, builtin("\\in", fold.of(own), _INT))
    bound = (Bound(ELEMENT, None),)
    bigger, smaller = (builtin(op, own, builtin("{}", element)) for op in ("\\cup", "\\"))
    outside = (builtin("~", builtin("\\in", element, own)), *fold.at(element))
    inside = () if domain is None else (builtin("\\in", bigger, domain),)
    added = fold.sum(fold.of(bigger), fold.of(own), fold.summand)
    yield fold.axiom(fold.of(bigger), bound, (*each, *outside, *inside), added, True)
    within = (builtin("\\in", element, own), *fold.at(element))
    removed = fold.sum(fold.of(own), fold.of(smaller), fold.summand)
    yield fold.axiom(fold.of(smaller), bound, (*each, *within), removed)


def unions(recursion: Recursion) -> Iterator[Axiom]:
    """The axiom for the union of two disjoint sets, if the fold begins with the neutral element.

    Side condition: as in ``_of_sets``; the union is finite, and so are its parts.
    """
    fold = fold_of(recursion) if isinstance(recursion.order, ByInclusion) else None
    if fold is None or fold.first != _NEUTRAL[fold.operator]:
        return
    own, more = fold.own, ref(_OTHER_SET)
    assert isinstance(own, Apply)
    domain = next(b.domain for b in recursion.bounds if b.symbol == own.op)
    if domain is not None and not is_builtin(domain, "SUBSET"):
        return
    whole = builtin("\\cup", own, more)
    each = tuple(every((Bound(_OTHER, whole),), (), t) for t in fold.at(ref(_OTHER)))
    other = tuple(substitute(t, {own.op: more}) for t in recursion.within)
    inside = () if domain is None else (builtin("\\in", whole, domain),)
    apart = every((Bound(_OTHER, own),), (), builtin("~", builtin("\\in", ref(_OTHER), more)))
    both = fold.sum(fold.of(whole), fold.of(own), fold.of(more))
    yield fold.axiom(fold.of(whole), (Bound(_OTHER_SET, None),), (*other, *inside, apart, *each), both, True)


def _of_sequences(fold: Fold, domain: Term | None) -> Iterator[Axiom]:
    """Axioms for sequences: the value for one more element, and for the concatenation of two sequences.

    Side condition: the argument is a sequence, and the recursion terminates on all its subsequences.  For an
    operator, this is assumed of all sequences (``Recursion.within``).  For a function, the domain is
    ``Seq(X)``, which is closed under subsequences, and a premise says that the longer sequence is in it.
    Other domains may have elements that are not sequences.
    """
    own, element = fold.own, ref(ELEMENT)

    def inside(sequence: Term) -> tuple[Term, ...]:
        return () if domain is None else (builtin("\\in", sequence, domain),)

    def each(sequence: Term) -> tuple[Term, ...]:
        places = builtin("..", Num(1), builtin("Len", sequence))
        item = builtin("APPLY", sequence, ref(_OTHER))
        return tuple(every((Bound(_OTHER, places),), (), t) for t in fold.at(item))

    if each(own):
        yield fold.axiom(fold.of(own), (), each(own), builtin("\\in", fold.of(own), _INT))
    longer = builtin("Append", own, element)
    added = fold.sum(fold.of(longer), fold.of(own), fold.summand)
    bound = (Bound(ELEMENT, None),)
    known = (*inside(longer), *each(own), *fold.at(element))
    yield fold.axiom(fold.of(longer), bound, known, added, True)
    if fold.first == _NEUTRAL[fold.operator]:
        assert isinstance(own, Apply)
        other = (*(substitute(t, {own.op: element}) for t in fold.recursion.within), *inside(element))
        whole = fold.of(builtin("\\o", own, element))
        both = fold.sum(whole, fold.of(own), fold.of(element))
        yield fold.axiom(whole, bound, (*other, *each(own), *each(element)), both, True)


def fold_of(recursion: Recursion) -> Fold | None:
    """The fold that the definition describes, or None if it has another form.

    ``F(n) == IF n = 0 THEN first ELSE summand(n) + F(n - 1)`` is a fold over 1..n.
    """
    order = recursion.order
    own = order.measure if isinstance(order, ByNumber) else ref(order.parameter)
    body, call = recursion.body, recursion.calls[0]
    if not isinstance(own, Apply) or own.op not in recursion.params or not is_builtin(body, "IF"):
        return None
    if any(c.args != call.args or c.inner for c in recursion.calls):
        return None
    test, first, step = body.args
    if is_builtin(test, "~"):
        (test,), first, step = test.args, step, first
    taken = _removed_element(call.args[recursion.params.index(own.op)], own)
    if not taken or test not in _tests_for_none(own, order):
        return None
    changed = [p for p, a in zip(recursion.params, call.args, strict=True) if p != own.op and a != ref(p)]
    applied: Term = Apply(recursion.operator, call.args)
    if changed:  # a parameter holds the result so far: F(r, S) == IF S = {} THEN r ELSE F(r + x, S \\ {x})
        if len(changed) > 1 or first != ref(changed[0]) or step != applied:
            return None
        step, applied = call.args[recursion.params.index(changed[0])], first
    part = replace_terms(step, {applied: ref(_CALL)})
    part = replace_terms(part, dict.fromkeys(taken, ref(ELEMENT)))
    for operator in _NEUTRAL:
        summand = _summand(part, operator)
        if summand is not None and summand.free.isdisjoint((own.op, *changed)) and own.op not in first.free:
            return Fold(recursion, own, first, summand, operator)
    return None


def _tests_for_none(own: Term, order: Order) -> tuple[Term, ...]:
    """The usual ways to write the test for the base case, such as ``own = {}``."""
    if isinstance(order, ByNumber):
        return builtin("=", own, Num(0)), builtin("<=", own, Num(0))
    if isinstance(order, ByInclusion):  # Len has no known value for a set
        return (builtin("=", own, _EMPTY_SET),)
    return builtin("=", own, _EMPTY_SEQUENCE), builtin("=", builtin("Len", own), Num(0))


def _removed_element(rest: Term, own: Term) -> tuple[Term, ...]:
    """The ways to write the element that ``rest`` removes from ``own``; empty if none is known."""
    if rest == builtin("Tail", own):
        return builtin("Head", own), builtin("APPLY", own, Num(1))
    if rest == builtin("-", own, Num(1)):
        return (own,)
    length = builtin("Len", own)
    if rest == builtin("SubSeq", own, Num(1), builtin("-", length, Num(1))):
        return (builtin("APPLY", own, length),)
    if not is_builtin(rest, "\\") or rest.args[0] != own:
        return ()
    one = rest.args[1]
    if not is_builtin(one, "{}") or len(one.args) != 1:
        return ()
    chosen = one.args[0]
    if not isinstance(chosen, Bind) or chosen.binder is not Binder.CHOOSE:
        return ()
    (bound,) = chosen.bounds
    ours = bound.domain == own or chosen.body == builtin("\\in", ref(bound.symbol), own)
    return (chosen,) if ours else ()


def _summand(term: Term, operator: str) -> Term | None:
    """The t with ``term = t + v`` for all values v of the call; None if there is none."""
    if term == ref(_CALL):
        return _NEUTRAL[operator]
    if _CALL not in term.free or not isinstance(term, Apply):
        return None
    if is_builtin(term, operator):
        a, b = term.args
        one, other = (a, b) if _CALL in a.free else (b, a)
        return other if one == ref(_CALL) and _CALL not in other.free else None
    if is_builtin(term, "IF") and _CALL not in term.args[0].free:
        yes, no = (_summand(t, operator) for t in term.args[1:])
        return None if yes is None or no is None else builtin("IF", term.args[0], yes, no)
    return None
