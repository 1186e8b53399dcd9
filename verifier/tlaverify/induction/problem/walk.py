"""The walk over the text of a specification that the sources of atoms filter."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping

from tlaverify.induction.problem.formulas import is_call
from tlaverify.kernel.binders import open_bind, placeholder
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import Apply, Bind, Let, Symbol, Term, free_name
from tlaverify.language.semantics.unfold import without_let
from tlaverify.models.systems.unfold import unfold_head

Domains = dict[Symbol, Term]
"""The domains of the variables that are bound around a subterm, the outermost first."""


def walk(
    texts: Iterable[Term],
    definitions: Mapping[Symbol, Definition],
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
