r"""Restate lemmas about records in a set as lemmas about the elements of the set.

A lemma such as ``\A b \in Ballot : [type |-> "1a", bal |-> b] \in sent => ...`` is hard for solvers to apply
to a message ``m``: they must first write ``m`` as such a record.  People prefer
``\A m \in sent : m.type = "1a" => ...``, and solvers can apply it directly.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator

from tlaverify.kernel.binders import bind, forall, fresh, instantiate, open_bind
from tlaverify.kernel.rewrite import conjuncts, substitute
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Str,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)


def of_elements(formula: Term, holds: Callable[[Term], bool], taken: Iterable[str] = ()) -> Term:
    r"""``\A x \in X : [f |-> x] \in S => P(x)`` as ``\A m \in S : m.f \in X => P(m.f)``.

    A formula of another form is returned unchanged.

    holds  whether a state predicate is true in all known states; conditions that always hold are left out.
    taken  names that the bound variables must not have.
    """
    if not isinstance(formula, Bind) or formula.binder is not Binder.FORALL:
        return formula
    variables, body = open_bind(formula)
    if not is_builtin_of(body, ("=>", "~")):
        return formula
    bounds = {b.symbol: b.domain for b in variables}
    given = list(_without_exists(body.args[0], bounds))
    records = [t for t in given if _is_record_in_set(t, bounds)]
    if not records:
        return formula
    names = _names(len(records), {*taken, *(s.name for s in bounds)})
    elements: list[Bound] = []
    conditions: list[Term] = []
    meaning: dict[Symbol, Term] = {}
    for name, membership in zip(names, records, strict=True):
        assert isinstance(membership, Apply)
        record, whole = membership.args
        assert isinstance(record, Apply)
        element = Bound(fresh(name), whole)
        parts, domains = _parts(element, record, bounds, meaning)
        elements.append(element)
        conditions += parts
        conditions += [d for d in domains if not holds(_always(element, parts, d))]
    rest = [substitute(t, meaning) for t in given if t not in records]
    left = (Bound(s, d and substitute(d, meaning)) for s, d in bounds.items() if s not in meaning)
    premises = [*conditions, *rest]
    conclusion = (substitute(body.args[1], meaning),) if is_builtin(body, "=>") else ()
    if premises:
        restated: Term = Apply(body.op, (conjunction(premises), *conclusion))
    else:
        restated = conclusion[0] if conclusion else builtin("FALSE")
    return forall((*elements, *left), restated)


def _without_exists(premise: Term, bounds: dict[Symbol, Term | None]) -> Iterator[Term]:
    """Skolemise a premise: yield its conjuncts, and add its existential variables to ``bounds``."""
    for part in conjuncts(premise):
        if isinstance(part, Bind) and part.binder is Binder.EXISTS:
            values: list[Term] = []
            for bound in part.bounds:
                name = bound.symbol.name
                while any(s.name == name for s in bounds):
                    name += "_"
                new = fresh(name)
                bounds[new] = bound.domain
                values.append(ref(new))
            yield from _without_exists(instantiate(part, values), bounds)
        else:
            yield part


def _is_record_in_set(term: Term, bounds: Iterable[Symbol]) -> bool:
    r"""Whether the term is ``[f |-> e, ...] \in S``, where S mentions no bound variable."""
    if not is_builtin(term, "\\in"):
        return False
    return is_builtin(term.args[0], "REC") and term.args[1].free.isdisjoint(bounds)


def _names(count: int, taken: set[str]) -> list[str]:
    out: list[str] = []
    for i in range(1, count + 1):
        name = "m" if count == 1 else f"m{i}"
        while name in taken:
            name += "_"
        out.append(name)
    return out


def _parts(
    element: Bound, record: Apply, bounds: dict[Symbol, Term | None], meaning: dict[Symbol, Term]
) -> tuple[list[Term], list[Term]]:
    """The conditions on the element's fields: equations for terms, and domains for variables.

    meaning  the field that replaces each variable; variables that occur first in this record are added.
    """
    equal: list[Term] = []
    inside: list[Term] = []
    for key, value in zip(record.args[::2], record.args[1::2], strict=True):
        own = builtin("APPLY", ref(element.symbol), key)
        if isinstance(value, Apply) and not value.args and value.op in bounds and value.op not in meaning:
            domain = bounds[value.op]
            meaning[value.op] = own
            if domain is not None:
                inside.append(builtin("\\in", own, domain))
        else:
            equal.append(builtin("=", own, substitute(value, meaning)))
    # the type of the message first
    equal.sort(key=lambda t: not (isinstance(t, Apply) and isinstance(t.args[1], Str)))
    return equal, inside


def _always(element: Bound, parts: list[Term], condition: Term) -> Term:
    """State ``condition`` for all elements that have the same constant fields."""
    plain = [t for t in parts if t.free <= {element.symbol}]
    body = builtin("=>", conjunction(plain), condition) if plain else condition
    return bind(Binder.FORALL, (element,), body)
