"""Find the recursive definitions that an obligation uses, and their axioms."""

from collections.abc import Callable, Iterable
from functools import lru_cache
from typing import Final

from tlaverify.kernel.binders import lambda_, open_lambda, release
from tlaverify.kernel.rewrite import canonical, subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_call
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Bind, Bound, Kind, Lambda, Level, Symbol, Term, builtin, ref
from tlaverify.kernel.work import OutOfWork, at_most
from tlaverify.obligations.distributed import Distributor
from tlaverify.obligations.opaque import Opaque
from tlaverify.obligations.prime import distribute_prime
from tlaverify.obligations.recursion.calls import NotWellFounded, every
from tlaverify.obligations.recursion.definition import Unfolding
from tlaverify.obligations.recursion.facts import facts_of_function, facts_of_operator, is_recursive_function
from tlaverify.obligations.recursion.specialise import Specialiser
from tlaverify.obligations.temporal.distribute import distribute_modalities

MAX_SUBTERMS: Final = 1_000_000
"""The largest number of subterms of one term with all definitions expanded.

Terms share subterms, so their number can be exponential in the memory used."""


def recursive_facts(
    terms: Iterable[Term],
    definitions: Definitions,
    distributor: Distributor,
    opaque: Opaque,
    specialiser: Specialiser,
) -> tuple[Unfolding, ...]:
    """The axioms of the visible RECURSIVE operators and recursive functions in ``terms``.

    terms  first-order terms; the axioms are first-order, too.

    Raises OutOfWork.
    """
    out: list[Unfolding] = []
    seen: set[Symbol | Term] = set()
    todo = list(terms)
    for term in todo:  # the loop appends to the list
        for part in _mentioned(term):
            key = part if isinstance(part, Symbol) else _up_to_names(part)
            if key in seen:
                continue
            seen.add(key)
            if isinstance(part, Bind):
                found = _function(part, definitions)
            else:
                found = _operator(part, definitions, distributor, specialiser)
                found = None if found is None else _mapped(found, opaque.hide)
            if found is not None:
                todo.append(found.always)
                out.append(found)
    return tuple(out)


def _up_to_names(term: Term) -> Term:
    """A canonical form of the term, independent of the names of its free and bound variables."""
    return canonical(lambda_(*release(term)))


def _unused(name: str, why: str) -> Unfolding:
    return Unfolding(name, builtin("TRUE"), builtin("TRUE"), (), why)


def _mapped(unfolding: Unfolding, change: Callable[[Term], Term]) -> Unfolding:
    axioms = tuple(w.mapped(change) for w in unfolding.axioms)
    return replace(
        unfolding,
        termination_condition=change(unfolding.termination_condition),
        always=change(unfolding.always),
        axioms=axioms,
    )


@lru_cache(20_000)
def _mentioned(term: Term) -> tuple[Symbol | Bind, ...]:
    """The defined operators in the term, which may be recursive, and its recursive functions.

    Raises OutOfWork.
    """
    found: dict[Symbol | Bind, None] = {}
    with at_most(4 * MAX_SUBTERMS, "find the recursive definitions"):  # what is kept has its own allowance
        for number, t in enumerate(subterms(term)):
            if number == MAX_SUBTERMS:
                raise OutOfWork("with all definitions expanded it has more than a million subterms")
            if isinstance(t, Apply):
                if t.op.kind in (Kind.DEFINED, Kind.OPAQUE):
                    found[t.op] = None
            elif is_recursive_function(t):
                assert isinstance(t, Bind)
                found[t] = None
    return tuple(found)


def _finite(definitions: Definitions) -> Symbol | None:
    """The operator IsFiniteSet, if the module FiniteSets is in use."""
    return next((s for s in definitions if s.name == "IsFiniteSet" and s.scope == "FiniteSets"), None)


def _function(choice: Bind, definitions: Definitions) -> Unfolding | None:
    name = choice.bounds[0].symbol.name
    if any(s.arity for s in choice.free):
        return None
    variables, opened = release(choice)
    assert isinstance(opened, Bind)
    bounds = tuple(Bound(s, None) for s in variables)
    try:
        found = facts_of_function(opened, _finite(definitions))
    except NotWellFounded as problem:
        return _unused(name, str(problem))
    if not bounds:
        return found
    axioms = tuple(w.under(bounds, (found.termination_condition,)) for w in found.axioms)
    return Unfolding(found.name, builtin("TRUE"), every(bounds, (), found.always), axioms)


def _operator(
    symbol: Symbol, definitions: Definitions, distributor: Distributor, specialiser: Specialiser
) -> Unfolding | None:
    """The axioms of a recursive operator; for ``Sum'``, those of Sum in the next state."""
    later = symbol.kind is Kind.OPAQUE
    if later:
        own = (s for s in definitions if s.arity == symbol.arity and s.scope == symbol.scope)
        symbol = next((s for s in own if f"{s.name}'" == symbol.name), symbol)
    definition = definitions.get(symbol) or specialiser.definitions.get(symbol)
    origin = specialiser.origins.get(symbol, symbol)
    if definition is None or not definition.recursive or not distributor.expands(origin):
        return None
    if symbol.level > Level.STATE:
        return None
    operator = distributor.distribute(definition.operator)
    assert isinstance(operator, Lambda)
    if any(p.arity for p in operator.params):
        return None  # its first-order forms have the axioms
    params, body = open_lambda(operator, rigid=True)
    body = distribute_modalities(distribute_prime(body, definitions))
    others = (t.op for t in subterms(body) if is_call(t) and t.op != symbol)
    if any(distributor.reaches(ref(other), origin) for other in others):
        return _unused(symbol.name, "it is mutually recursive")
    if any(isinstance(t, Lambda) and distributor.reaches(t, symbol) for t in subterms(body)):
        return _unused(symbol.name, "it is called inside an operator that is passed on")
    body = specialiser.specialise(body)
    try:
        found = facts_of_operator(symbol, params, body, _finite(definitions))
    except NotWellFounded as problem:
        return _unused(symbol.name, str(problem))
    return _mapped(found, lambda t: distribute_prime(builtin("'", t), definitions)) if later else found
