"""Axioms about the type of a recursive operator's values, by induction along its recursion.

Before: ``Sum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1)``, on Nat.
After:  ``\\A n \\in Nat : Sum(n) \\in Nat``, if ``IF n = 0 THEN 0 ELSE n + v`` is in Nat for all such n, v.
"""

from collections.abc import Iterator

from tlaverify.kernel.binders import fresh, fresh_like
from tlaverify.kernel.operators import NUMBERS, SEQUENCES
from tlaverify.kernel.rewrite import substitute, subterms
from tlaverify.kernel.shapes import split_arms
from tlaverify.kernel.term import (
    Apply,
    Bound,
    Kind,
    Num,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.obligations.recursion.calls import every, with_calls
from tlaverify.obligations.recursion.definition import Axiom, Recursion
from tlaverify.obligations.recursion.order import IS_SEQUENCE, ByLength, ByNumber


def results(recursion: Recursion) -> Iterator[Axiom]:
    """Type axioms: all values are in Nat, are in Int, or are sequences.  Chosen by the form of the body."""
    leaves = list(_leaves(recursion.body))
    if any(c.inner for c in recursion.calls):
        return
    if any(is_builtin_of(t, SEQUENCES) for t in leaves):
        yield _sequences(recursion)
    elif any(isinstance(t, Num) or is_builtin_of(t, NUMBERS) for t in leaves):
        yield from _numbers(recursion)


def _abstract_calls(recursion: Recursion) -> tuple[Term, tuple[Symbol, ...]]:
    """The body with a variable in place of each call, and these variables."""
    values: dict[Term, Symbol] = {}

    def value(call: Apply) -> Term:
        return ref(values.setdefault(call, fresh("v")))

    body = with_calls(recursion.body, recursion.operator, value)
    return body, tuple(values.values())


def _sequences(recursion: Recursion) -> Axiom:
    """Axiom: if the body is a sequence whenever its calls are sequences, then all values are sequences.

    There is no side condition on the arguments.  The premise is about the whole domain D, and the induction
    follows the calls, which stay in D.  A call that does not affect the result need not return a sequence;
    for such a call, the premise is instantiated with an arbitrary sequence.
    """
    body, values = _abstract_calls(recursion)
    known = tuple(Apply(IS_SEQUENCE, (ref(v),)) for v in values)
    bounds = (*recursion.bounds, *(Bound(v, None) for v in values))
    premise = every(bounds, (*recursion.within, *known), Apply(IS_SEQUENCE, (body,)))
    return _under_premise(recursion, premise, Apply(IS_SEQUENCE, (recursion.applied,)))


def _under_premise(recursion: Recursion, premise: Term, result: Term) -> Axiom:
    return Axiom(recursion.applied, result).under(recursion.bounds, recursion.within).under((), (premise,))


def _numbers(recursion: Recursion) -> Iterator[Axiom]:
    body, values = _abstract_calls(recursion)
    for numbers in ("Nat", "Int"):
        kind = builtin(numbers)
        known = tuple(Bound(v, kind) for v in values)
        inside = builtin("\\in", body, kind)
        result = builtin("\\in", recursion.applied, kind)
        if isinstance(recursion.order, ByLength):
            yield _of_sequences(recursion, recursion.order, known, inside, result, kind=kind)
        elif isinstance(recursion.order, ByNumber):
            yield _of_numbers(recursion, recursion.order, known, inside, result)


def _of_numbers(
    recursion: Recursion, order: ByNumber, known: tuple[Bound, ...], inside: Term, result: Term
) -> Axiom:
    """The axiom for numbers, in one of two forms.

    If the body only consists of built-in operators on numbers, the premise is about all arguments at once.
    There is no side condition, as in ``_sequences``.

    Otherwise, the premise for an argument x is about all arguments with a measure up to m(x).  Side
    condition: the measure m is an integer for x and for the arguments in the premise.  Then x is among these
    arguments, and so are the arguments of all calls that start from x: their measures are integers
    (``Recursion.termination_condition``) smaller than m(x), and ``<=`` is an order on the integers.  For
    other values, such as x = None, ``x <= x`` need not hold, and the premise would not cover x.
    """
    calls = (t for t in subterms(inside) if isinstance(t, Apply))
    plain = all(t.op.kind in (Kind.BUILTIN, Kind.BOUND) and not is_builtin(t, "APPLY") for t in calls)
    if plain and not recursion.fixed:
        premise = every((*recursion.bounds, *known), recursion.within, inside)
        return _under_premise(recursion, premise, result)
    fixed = recursion.fixed
    moving = (p for p in recursion.params if p not in fixed)
    below = {p: ref(fresh_like(p)) for p in moving}
    bounds = tuple(Bound(below[b.symbol].op, b.domain) for b in recursion.bounds if b.symbol not in fixed)
    smaller = builtin("<=", substitute(order.measure, below), order.measure)
    integers = recursion.type_premises()
    within = (*(substitute(t, below) for t in (*recursion.within, *integers)), smaller)
    premise = every((*bounds, *known), within, substitute(inside, below))
    return Axiom(recursion.applied, result).under(recursion.bounds, (*recursion.within, *integers, premise))


def _of_sequences(
    recursion: Recursion, order: ByLength, known: tuple[Bound, ...], inside: Term, result: Term, kind: Term
) -> Axiom:
    """The type axiom for arguments in ``Seq(kind)``, under the premise that all calls stay in that set.

    Side condition: the argument is in ``Seq(kind)``, both in the premises and in the conclusion.  The
    induction is over the recursive calls; the premises after the first keep their arguments in ``Seq(kind)``.
    """
    domain = builtin("Seq", kind)
    own = order.parameter
    fixed = tuple(b for b in recursion.bounds if b.symbol in recursion.fixed)
    moving = tuple(
        Bound(own, domain) if b.symbol == own and b.domain is None else b
        for b in recursion.bounds
        if b not in fixed
    )
    known_to_be = any(b == Bound(own, domain) for b in moving)
    within = () if known_to_be else (builtin("\\in", ref(own), domain),)
    n = recursion.params.index(own)
    premises = [every((*moving, *known), within, inside)]
    premises += [
        every(moving, (*within, *c.given), builtin("\\in", c.args[n], domain)) for c in recursion.calls
    ]
    return Axiom(recursion.applied, result).under(moving, within).under(fixed, tuple(premises))


def _leaves(term: Term) -> Iterator[Term]:
    """The terms that the value can be, according to the cases of IF and CASE."""
    if is_builtin_of(term, ("IF", "CASE")):
        for value in split_arms(term.args)[1]:
            yield from _leaves(value)
    else:
        yield term
