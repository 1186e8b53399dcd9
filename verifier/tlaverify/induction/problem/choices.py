"""Read and write a CHOOSE of a least or a greatest element."""

from collections.abc import Iterator, Sequence
from functools import lru_cache

from msgspec import Struct

from tlaverify.induction.problem.formulas import state_nonempty
from tlaverify.induction.problem.sites import Site, find_sites, walk
from tlaverify.kernel.binders import bind, exists, forall, fresh, instantiate, lambda_, open_bind
from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.rewrite import beta, conjuncts, expand_call, subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_choose, is_filter, is_quantified
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Lambda,
    Term,
    builtin,
    conjunction,
    is_builtin_of,
    ref,
)
from tlaverify.models.systems.system import TransitionSystem


def choose_extremum(candidates: Term, measure: Lambda, least: bool) -> Bind:
    """The element with the least or greatest measure, spelled so that the encoder knows a witness."""
    best, other = fresh("best"), fresh("other")
    lower, upper = (best, other) if least else (other, best)
    order = builtin("<=", beta(measure, (ref(lower),)), beta(measure, (ref(upper),)))
    return bind(Binder.CHOOSE, [Bound(best, candidates)], forall([Bound(other, candidates)], order))


class ChoiceOperator(Struct, frozen=True):
    """A CHOOSE that compares an element with the others.  The site's term is the CHOOSE, or a call for it."""

    site: Site
    choose: Bind

    @property
    def candidates(self) -> Term:
        """The elements that satisfy the conjuncts without a quantifier."""
        (bound,), condition = open_bind(self.choose)
        assert bound.domain is not None
        filters = [part for part in conjuncts(condition) if not _has_quantifier(part)]
        return bind(Binder.FILTER, [bound], conjunction(filters)) if filters else bound.domain

    @property
    def has_candidate(self) -> Term:
        candidates = self.candidates
        if is_filter(candidates):
            return exists(*open_bind(candidates))
        return state_nonempty(candidates)

    def accepts(self, element: Term) -> Term:
        """The formula that the element is a witness."""
        domain = self.choose.bounds[0].domain
        assert domain is not None
        return conjunction([builtin("\\in", element, domain), instantiate(self.choose, [element])])

    @property
    def source(self) -> Term:
        """The set from which comprehensions compute the candidates."""
        whole = self.candidates
        while isinstance(whole, Bind) and len(whole.bounds) == 1 and whole.bounds[0].domain is not None:
            whole = whole.bounds[0].domain
        return whole

    def list_limits(self, definitions: Definitions, types: Sequence[Term]) -> list[Term]:
        """Possible upper bounds of the candidates, from their filters and from the intervals of the types."""
        parts = walk([self.candidates, *types], definitions, lambda _: True, lambda _: True, domains=True)
        limits = (term.args[1] for term, _ in parts if is_builtin_of(term, ("<", "<=", "..")))
        return list(dict.fromkeys(limit for limit in limits if limit.free <= self.choose.free))

    def list_orders(self, definitions: Definitions) -> Iterator[tuple[Lambda, bool]]:
        """The last two arguments of ``choose_extremum``, for each number that the CHOOSE compares."""
        (bound,), condition = open_bind(self.choose)
        parts = (term for term, _ in walk([condition], definitions, lambda _: True, lambda _: True))
        sides = (side for term in parts if is_builtin_of(term, ("<", "<=")) for side in term.args)
        for side in dict.fromkeys(sides):
            if side.free - self.choose.free == {bound.symbol}:
                for least in (False, True):
                    yield lambda_([bound.symbol], side), least


@lru_cache(64)
def find_choices(texts: tuple[Term, ...], system: TransitionSystem) -> list[ChoiceOperator]:
    """The choices among parts of the state that the texts mention, directly or through definitions."""

    def read(term: Term) -> Bind | None:
        definition = system.definitions.get(term.op) if isinstance(term, Apply) else None
        if isinstance(term, Apply) and definition is not None and isinstance(definition.body, Bind):
            term = expand_call(definition, term.args)
        if is_choose(term) and term.bounds[0].domain is not None:
            return term if _has_quantifier(term.body) else None
        return None

    if not any(map(read, (t for t in reached_subterms(texts, system.definitions) if isinstance(t, Bind)))):
        return []
    return [
        ChoiceOperator(site, choose)
        for site in find_sites(texts, system.definitions, read)
        if (choose := read(site.term))
    ]


def _has_quantifier(formula: Term) -> bool:
    return any(is_quantified(t) for t in subterms(formula))
