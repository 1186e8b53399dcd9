r"""Restate lemmas without the bound numbers that only stand for a term.

The search says ``\A s \in Server, i \in Nat : term[s] = i => P(i)``.  Solvers have no trigger for ``i``, and
people prefer ``\A s \in Server : P(term[s])``.  The proof is checked for the restated lemmas, so nothing here
is trusted.
"""

from collections.abc import Callable

from tlaverify.induction.problem.formulas import NUMBERS
from tlaverify.induction.problem.types import INDICES
from tlaverify.kernel.binders import forall, map_body, open_bind
from tlaverify.kernel.rewrite import conjuncts, substitute
from tlaverify.kernel.shapes import is_quantified, is_universal
from tlaverify.kernel.term import (
    Bind,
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
    if (clause := _open_clause(formula)) is None:
        return formula
    bounds, given, shown = clause
    ranged = {b.symbol for b in bounds if b.domain in (builtin("Nat"), INDICES)}
    plain: dict[Term, Bound] = {ref(b.symbol): b for b in bounds}
    indices = []
    for premise in list(given):
        if is_builtin(premise, "\\in") and is_builtin(interval := premise.args[1], ".."):
            is_index = premise.args[0] in plain and plain[premise.args[0]].symbol in ranged
            if is_index and interval.args[0] == Num(1) and ranged.isdisjoint(interval.free):
                given.remove(premise)
                indices.append(Bound(plain.pop(premise.args[0]).symbol, interval))
    restated = build_implication(given, shown) if given or shown else builtin("FALSE")
    return forall([*plain.values(), *indices], restated) if indices else formula


def _open_clause(formula: Term) -> tuple[list[Bound], list[Term], list[Term]] | None:
    """The variables, the premises and the conclusions of a quantified implication or negation."""
    if not is_universal(formula):
        return None
    bounds, body = open_bind(formula)
    if not is_builtin_of(body, ("=>", "~")):
        return None
    shown = body.args[1:]  # a negation has no conclusion
    if shown and is_builtin(shown[0], "\\/"):
        shown = shown[0].args
    return list(bounds), list(conjuncts(body.args[0])), list(shown)


def eliminate_numbers(formula: Term, holds: Callable[[Term], bool]) -> Term:
    """The lemma with fewer bound numbers; a formula of another form is returned unchanged.

    holds  whether a state predicate is true in all known states.  The restated lemma need not be, because
           the term that replaces a variable may be outside the variable's domain.
    """
    if (clause := _open_clause(formula)) is None:
        return formula
    variables, given, shown = clause
    bounds = list(variables)
    for bound in (b for b in variables if is_builtin_of(b.domain, NUMBERS)):
        number = bound.symbol
        found = _instantiate_at_bound(number, given, shown) or _instantiate_greatest(number, given, shown)
        if found:
            given, shown = found
            bounds.remove(bound)
    shown = [conjunction([c for c in conjuncts(t) if c not in given]) for t in shown]
    restated = forall(bounds, build_implication(list(dict.fromkeys(given)), shown))
    return restated if len(bounds) == len(variables) or holds(restated) else formula


def keeps_numbers(formula: Term) -> bool:
    """Whether the lemma still quantifies over all numbers after ``eliminate_numbers``."""
    restated = eliminate_numbers(formula, lambda _: True)
    return isinstance(restated, Bind) and any(is_builtin_of(b.domain, NUMBERS) for b in restated.bounds)


def _instantiate_at_bound(number: Symbol, given: list[Term], shown: list[Term]) -> _Clause | None:
    """``t = i => P(i)`` as ``P(t)`` (the one-point rule); also ``t <= i => P(i)`` if P is monotone.

    The premises that guard ``t`` stay before it.
    """
    for premise in sorted(given, key=lambda t: not is_builtin(t, "=")):
        if not is_builtin_of(premise, ("=", "<=")) or ref(number) not in premise.args:
            continue
        term = premise.args[premise.args[0] == ref(number)]
        rest = sorted((t for t in given if t != premise), key=lambda t: number in t.free)
        slopes = _find_slopes(number, build_implication(rest, shown))
        if number not in term.free and slopes <= _find_slopes(number, premise):
            value = {number: term}
            return [substitute(t, value) for t in rest], [substitute(t, value) for t in shown]
    return None


def _find_slopes(number: Symbol, formula: Term) -> set[int]:
    """The polarities of ``number`` in the formula: 1 for increasing, -1 for decreasing."""
    if number not in formula.free:
        return set()
    if is_quantified(formula):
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
        if is_quantified(premise):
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
