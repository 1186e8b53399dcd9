r"""Restate lemmas without the bound numbers that only stand for a term.

The search says ``\A s \in Server, i \in Nat : term[s] = i => P(i)``.  Solvers have no trigger for ``i``, and
people prefer ``\A s \in Server : P(term[s])``.  The proof is checked for the restated lemmas, so nothing here
is trusted.
"""

from collections.abc import Callable

from tlaverify.infer.statement import implication
from tlaverify.kernel.rewrite import conjuncts, substitute
from tlaverify.kernel.term import (
    Bind,
    Binder,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)

_Clause = tuple[list[Term], list[Term]]
"""Premises, and conclusions of which one follows from them."""


def without_numbers(formula: Term, holds: Callable[[Term], bool]) -> Term:
    """The lemma with fewer bound numbers; a formula of another form is returned unchanged.

    holds  whether a state predicate is true in all known states.  The restated lemma need not be, because
           the term that replaces a variable may be outside the variable's domain.
    """
    if not isinstance(formula, Bind) or formula.binder is not Binder.FORALL:
        return formula
    body = formula.body
    if not is_builtin_of(body, ("=>", "~")):
        return formula
    given = list(conjuncts(body.args[0]))
    shown = [d for t in body.args[1:] for d in (t.args if is_builtin(t, "\\/") else (t,))]
    bounds = list(formula.bounds)
    for bound in formula.bounds:
        if is_builtin_of(bound.domain, ("Nat", "Int")) and (
            found := _one_point(bound.symbol, given, shown) or _greatest(bound.symbol, given, shown)
        ):
            given, shown = found
            bounds.remove(bound)
    shown = [conjunction([c for c in conjuncts(t) if c not in given]) for t in shown]
    said = implication(list(dict.fromkeys(given)), shown)
    said = Bind(Binder.FORALL, tuple(bounds), said) if bounds else said
    return said if len(bounds) == len(formula.bounds) or holds(said) else formula


def _one_point(number: Symbol, given: list[Term], shown: list[Term]) -> _Clause | None:
    """The one-point rule: ``t = i => P(i)`` as ``P(t)``.  The premises that guard ``t`` stay before it."""
    for premise in given:
        if (term := _left_of("=", number, premise)) is not None:
            rest = sorted((t for t in given if t != premise), key=lambda t: number in t.free)
            value = {number: term}
            return [substitute(t, value) for t in rest], [substitute(t, value) for t in shown]
    return None


def _greatest(number: Symbol, given: list[Term], shown: list[Term]) -> _Clause | None:
    """``u <= i => t <= i`` as ``~(u < t)``: it is enough to take the greatest ``i`` below ``t``."""
    about = [t for t in shown if number in t.free]
    if len(about) != 1 or (term := _left_of("<=", number, about[0])) is None:
        return None

    def strict(premise: Term) -> Term:
        if isinstance(premise, Bind) and premise.binder in (Binder.FORALL, Binder.EXISTS):
            return Bind(premise.binder, premise.bounds, strict(premise.body))
        lower = _left_of("<=", number, premise)
        return premise if lower is None else builtin("<", lower, term)

    premises = [strict(t) for t in given]
    if any(number in t.free for t in premises):
        return None
    return premises, [t for t in shown if t not in about]


def _left_of(relation: str, number: Symbol, formula: Term) -> Term | None:
    """``t`` if the formula is ``t relation number``, and ``t`` does not mention the number."""
    if is_builtin(formula, relation) and formula.args[1] == ref(number):
        return None if number in formula.args[0].free else formula.args[0]
    return None
