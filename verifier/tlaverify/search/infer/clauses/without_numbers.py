r"""Restate lemmas without the bound numbers that only stand for a term.

The search says ``\A s \in Server, i \in Nat : term[s] = i => P(i)``.  Solvers have no trigger for ``i``, and
people prefer ``\A s \in Server : P(term[s])``.  The proof is checked for the restated lemmas, so nothing here
is trusted.
"""

from collections.abc import Callable

from tlaverify.induction.problem.types import INDICES
from tlaverify.kernel.binders import forall, map_body, open_bind
from tlaverify.kernel.rewrite import conjuncts, substitute
from tlaverify.kernel.term import (
    Bind,
    Binder,
    Bound,
    Num,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.search.infer.clauses.statement import build_implication

_Clause = tuple[list[Term], list[Term]]
"""Premises, and conclusions of which one follows from them."""


def make_readable(formula: Term, holds: Callable[[Term], bool]) -> Term:
    r"""Apply ``eliminate_numbers``, and write ``\A i \in 1..Len(q)`` for an index. ``holds`` is as there."""
    formula = eliminate_numbers(formula, holds)
    if not isinstance(formula, Bind) or formula.binder is not Binder.FORALL:
        return formula
    bounds, body = open_bind(formula)
    if not is_builtin_of(body, ("=>", "~")):
        return formula
    given, plain, indices = list(conjuncts(body.args[0])), list(bounds), list[Bound]()
    for premise in list(given):
        if is_builtin(premise, "\\in") and is_builtin(interval := premise.args[1], ".."):
            bound = next((b for b in plain if ref(b.symbol) == premise.args[0]), None)
            ranged = {b.symbol for b in bounds if b.domain in (builtin("Nat"), INDICES)}
            if (
                bound
                and bound.symbol in ranged
                and interval.args[0] == Num(1)
                and ranged.isdisjoint(interval.free)
            ):
                given.remove(premise)
                plain.remove(bound)
                indices.append(Bound(bound.symbol, interval))
    restated = build_implication(given, list(body.args[1:])) if given or body.args[1:] else builtin("FALSE")
    return forall([*plain, *indices], restated) if indices else formula


def eliminate_numbers(formula: Term, holds: Callable[[Term], bool]) -> Term:
    """The lemma with fewer bound numbers; a formula of another form is returned unchanged.

    holds  whether a state predicate is true in all known states.  The restated lemma need not be, because
           the term that replaces a variable may be outside the variable's domain.
    """
    if not isinstance(formula, Bind) or formula.binder is not Binder.FORALL:
        return formula
    variables, body = open_bind(formula)
    if not is_builtin_of(body, ("=>", "~")):
        return formula
    given = list(conjuncts(body.args[0]))
    shown = list(body.args[1:])  # a negation has no conclusion
    if shown and is_builtin(conclusion := shown[0], "\\/"):
        shown = list(conclusion.args)
    bounds = list(variables)
    for bound in variables:
        if not is_builtin_of(bound.domain, ("Nat", "Int")):
            continue
        if found := _instantiate_at_bound(bound.symbol, given, shown) or _instantiate_greatest(
            bound.symbol, given, shown
        ):
            given, shown = found
            bounds.remove(bound)
    shown = [conjunction([c for c in conjuncts(t) if c not in given]) for t in shown]
    restated = build_implication(list(dict.fromkeys(given)), shown)
    restated = forall(bounds, restated)
    return restated if len(bounds) == len(formula.bounds) or holds(restated) else formula


def keeps_numbers(formula: Term) -> bool:
    """Whether the lemma still quantifies over all numbers after ``eliminate_numbers``."""
    restated = eliminate_numbers(formula, lambda _: True)
    return isinstance(restated, Bind) and any(
        is_builtin_of(b.domain, ("Nat", "Int")) for b in restated.bounds
    )


def _instantiate_at_bound(number: Symbol, given: list[Term], shown: list[Term]) -> _Clause | None:
    """``t = i => P(i)`` as ``P(t)`` (the one-point rule); also ``t <= i => P(i)`` if P is monotone.

    The premises that guard ``t`` stay before it.
    """
    for premise in sorted(given, key=lambda t: not is_builtin(t, "=")):
        if not is_builtin_of(premise, ("=", "<=")) or ref(number) not in premise.args:
            continue
        term = premise.args[premise.args[0] == ref(number)]
        rest = sorted((t for t in given if t != premise), key=lambda t: number in t.free)
        if number not in term.free and _find_slopes(number, build_implication(rest, shown)) <= _find_slopes(
            number, premise
        ):
            value = {number: term}
            return [substitute(t, value) for t in rest], [substitute(t, value) for t in shown]
    return None


def _find_slopes(number: Symbol, formula: Term) -> set[int]:
    """The polarities of ``number`` in the formula: 1 for increasing, -1 for decreasing."""
    if number not in formula.free:
        return set()
    if isinstance(formula, Bind) and formula.binder in (Binder.FORALL, Binder.EXISTS):
        in_domain = any(b.domain is not None and number in b.domain.free for b in formula.bounds)
        return {1, -1} if in_domain else _find_slopes(number, formula.body)
    if is_builtin_of(formula, ("/\\", "\\/", "~", "=>")):
        first = -1 if formula.op.name in ("~", "=>") else 1
        slopes: set[int] = set()
        for place, part in enumerate(formula.args):
            sign = first if place == 0 else 1
            slopes.update(sign * slope for slope in _find_slopes(number, part))
        return slopes
    if is_builtin_of(formula, ("<", "<=")):
        for side, slope in enumerate((-1, 1)):
            if formula.args[side] == ref(number) and number not in formula.args[1 - side].free:
                return {slope}
    return {1, -1}


def _instantiate_greatest(number: Symbol, given: list[Term], shown: list[Term]) -> _Clause | None:
    """``u <= i => t <= i`` as ``~(u < t)``: it is enough to take the greatest ``i`` below ``t``."""
    below = [t for t in given if is_builtin(t, "<") and t.args[0] == ref(number)]
    given = [t for t in given if t not in below]
    shown = [*shown, *(builtin("<=", *t.args[::-1]) for t in below)]  # the same clause
    about = [t for t in shown if number in t.free]
    upper = [t.args[1] for t in about if is_builtin(t, "<=") and t.args[0] == ref(number)]
    lower = [bound for t in about if (bound := _lower_bound(number, t)) is not None]
    if len(lower) != 1 or len(upper) != len(about) - 1:
        return None
    (term,) = lower
    near = [builtin("<=", term, builtin("+", bound, Num(1))) for bound in upper]  # t - 1 <= u

    def make_strict(premise: Term) -> Term:
        if isinstance(premise, Bind) and premise.binder in (Binder.FORALL, Binder.EXISTS):
            return map_body(premise, make_strict)
        lower = _lower_bound(number, premise)
        return premise if lower is None else builtin("<", lower, term)

    premises = [make_strict(t) for t in given]
    if any(number in t.free for t in (*premises, *near)):
        return None
    return premises, [*(t for t in shown if t not in about), *near]


def _lower_bound(number: Symbol, formula: Term) -> Term | None:
    """Return t for ``t <= number`` and ``t < number + 1``, unless t mentions ``number``."""
    upper = builtin("+", ref(number), Num(1)) if is_builtin(formula, "<") else ref(number)
    if is_builtin_of(formula, ("<", "<=")) and formula.args[1] == upper:
        return None if number in formula.args[0].free else formula.args[0]
    return None
