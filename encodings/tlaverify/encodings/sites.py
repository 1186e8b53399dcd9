r"""Find the terms of a formula that get laws, also those under binders.

Before: ``\A r \in Room : Sum(stock[r], Shelf) <= N``.
After:  the site ``Sum(stock[r], Shelf)`` with ``r \in Room``.  Its laws are stated for all such r.
"""

from collections.abc import Callable, Iterator, Sequence

from msgspec import Struct

from tlaverify.kernel import rules
from tlaverify.kernel.binders import instantiate, placeholder
from tlaverify.kernel.rewrite import children, replace_terms, substitute, subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.shapes import is_image
from tlaverify.kernel.term import Bind, Bound, Symbol, Term, is_builtin, ref


class TermSite(Struct, frozen=True):
    """A term of the sequent, and the variables of the binders around it, outermost first."""

    term: Term
    bounds: tuple[Bound, ...] = ()


def add_bound(bounds: tuple[Bound, ...], domain: Term | None) -> tuple[Bound, ...]:
    """A variable is named by its depth, so that the sites of a formula and of its primed form share it."""
    return *bounds, Bound(placeholder(f"site${len(bounds)}"), domain)


def list_sites(
    term: Term, is_wanted: Callable[[Term], bool], bounds: tuple[Bound, ...] = (), *, is_deep: bool = True
) -> Iterator[TermSite]:
    """The wanted subterms, inner ones first.

    is_deep  whether to look inside a wanted term.
    """
    is_site = is_wanted(term)
    if is_deep or not is_site:
        parts = term.domains if isinstance(term, Bind) else children(term)
        for part in parts:
            yield from list_sites(part, is_wanted, bounds, is_deep=is_deep)
        if isinstance(term, Bind) and any(map(is_wanted, subterms(term.body))):
            inner = bounds
            for bound in term.bounds:
                inner = add_bound(inner, bound.domain)
            body = instantiate(term, [ref(bound.symbol) for bound in inner[len(bounds) :]])
            yield from list_sites(body, is_wanted, inner, is_deep=is_deep)
    if is_site:
        yield TermSite(term, bounds)


def drop_unused_bounds(site: TermSite, kept: int) -> TermSite:
    """Keep the first ``kept`` variables, and of the others only those that the term depends on."""
    used = site.term.free
    for bound in reversed(site.bounds):
        if bound.symbol in used and bound.domain is not None:
            used |= bound.domain.free
    bounds = site.bounds[:kept]
    names: dict[Symbol, Term] = {}
    for bound in site.bounds[kept:]:
        if bound.symbol in used:
            bounds = add_bound(bounds, bound.domain and substitute(bound.domain, names))
            names[bound.symbol] = ref(bounds[-1].symbol)
    return TermSite(substitute(site.term, names), bounds)


def remove_primes(term: Term) -> Term:
    """The same term in the state before the step."""
    return replace_terms(term, {part: part.args[0] for part in subterms(term) if is_builtin(part, "'")})


def generalise(fact: Fact, bounds: Sequence[Bound]) -> Fact:
    """A domain gives its variable a type and a trigger.  An image gives neither, so it is left out."""
    for bound in reversed(bounds):
        if bound.symbol in fact.term.free:
            fact = rules.generalise(fact, (Bound(bound.symbol, None) if is_image(bound.domain) else bound,))
    return fact
