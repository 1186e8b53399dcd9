"""Visit the subterms of a specification, with the variables that are bound there."""

from collections.abc import Callable, Iterable, Iterator, Sequence

from msgspec import Struct

from tlaverify.kernel.binders import forall, open_bind, placeholder
from tlaverify.kernel.mentions import mentions_next, variables_in
from tlaverify.kernel.rewrite import canonical, expand_call
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_call
from tlaverify.kernel.term import Apply, Bind, Bound, Let, Symbol, Term, free_name
from tlaverify.language.semantics.unfold import without_let
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.obligations.recursion.facts import is_recursive_function

_AXIOMATISED = ("Sequences", "FiniteSets", "TLC")
"""No proof looks into the recursions and choices of these modules."""
Domains = dict[Symbol, Term]
"""The domains of the variables that are bound around a subterm, the outermost first."""


class Site(Struct, frozen=True):
    """A state function.  ``scope`` has the bound variables that it needs, the outermost first."""

    term: Term
    scope: tuple[Bound, ...]

    def close(self, formula: Term) -> Term:
        """The claim that the formula holds for all values of the scope."""
        return forall(self.scope, formula)


def find_sites(
    texts: Iterable[Term], definitions: Definitions, is_wanted: Callable[[Term], object]
) -> list[Site]:
    """The wanted subterms that read the state, also in definitions.  A wanted call is not expanded."""
    seen: set[Term] = set()

    def visit(term: Term, scope: tuple[Bound, ...]) -> Iterator[Site]:
        if isinstance(term, Let):
            term = unfold_head(term, {})
        if term in seen or is_recursive_function(term):
            return
        seen.add(term)
        if wanted := is_wanted(term):
            yield Site(term, select_needed(scope, term))
        if isinstance(term, Bind):
            bounds, body = open_bind(term)
            for domain in filter(None, (bound.domain for bound in bounds)):
                yield from visit(domain, scope)
            yield from visit(body, (*scope, *bounds))
        elif isinstance(term, Apply):
            definition = definitions.get(term.op)
            if wanted or definition is None or definition.recursive or term.op.scope in _AXIOMATISED:
                parts = term.args
            else:
                parts = (expand_call(definition, term.args),)
            for part in parts:
                yield from visit(part, scope)

    found: dict[Term, Site] = {}
    for site in (site for text in texts for site in visit(text, ())):
        closed = site.close(site.term)
        is_bounded = not closed.free and all(bound.domain is not None for bound in site.scope)
        if is_bounded and variables_in(closed, definitions) and not mentions_next(closed, definitions):
            found.setdefault(canonical(closed), site)
    return list(found.values())


def select_needed(scope: Sequence[Bound], term: Term) -> tuple[Bound, ...]:
    """The variables of the scope that the term or their domains mention."""
    free, needed = set(term.free), list[Bound]()
    for bound in reversed(scope):
        if bound.symbol in free:
            needed.insert(0, bound)
            free.update(bound.domain.free if bound.domain else ())
    return tuple(needed)


def walk(
    texts: Iterable[Term],
    definitions: Definitions,
    unfold: Callable[[Apply], object],
    enter: Callable[[Term], bool],
    domains: bool = False,
) -> Iterator[tuple[Term, Domains]]:
    """Yield subterms in preorder, each with its ``Domains``. LETs are unfolded.

    unfold   whether to continue in the body of an applied definition.
    enter    whether to continue in the arguments of another application, or in the body of a binder.
    domains  whether to continue in the domains of binders, too.
    """
    seen: set[object] = set()

    def visit(term: Term, sorts: Domains) -> Iterator[tuple[Term, Domains]]:
        if isinstance(term, Let) and not any(d.recursive for d in term.defs):
            term = without_let(term)
        if (key := (term, *sorts.items())) in seen:
            return
        seen.add(key)
        yield term, sorts
        called = is_call(term) and unfold(term)
        if called and (body := unfold_head(term, definitions)) != term:
            yield from visit(body, sorts)
        elif isinstance(term, Apply) and enter(term):
            for argument in term.args:
                yield from visit(argument, sorts)
        elif isinstance(term, Bind) and enter(term):
            taken = {s.name for t in (term, *sorts.values()) for s in t.free}
            bounds, body = open_bind(term, lambda s: placeholder(free_name(s.name, taken.__contains__, "$")))
            inner = {b.symbol: b.domain for b in bounds if b.domain is not None}
            if domains:
                for domain in inner.values():
                    yield from visit(domain, sorts)
            outer = {s: d for s, d in sorts.items() if all(s != b.symbol for b in bounds)}
            yield from visit(body, outer | inner)

    for text in texts:
        yield from visit(text, {})
