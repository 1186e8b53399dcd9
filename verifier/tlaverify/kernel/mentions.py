"""The symbols that terms mention, directly and through definitions."""

import sys
from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache

from tlaverify.kernel.rewrite import all_subterms, children, subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.term import Apply, Kind, Symbol, Term, is_builtin, is_builtin_of
from tlaverify.kernel.work import at_most


def reached(terms: Iterable[Term], definitions: Definitions) -> Iterator[Term]:
    """The terms and the bodies of all definitions that they use, directly or not; each once.

    Terms that are used more directly come first.
    """
    todo = list(terms)
    seen: set[Symbol] = set()
    for term in todo:  # grows during the iteration
        yield term
        for symbol in _list_applied(term, id(term)):
            if symbol.kind is Kind.DEFINED and symbol not in seen:
                seen.add(symbol)
                if symbol in definitions:
                    todo.append(definitions[symbol].body)


@lru_cache(4096)  # the searches ask about the same definitions again and again
def _list_applied(term: Term, identity: int) -> Mapping[Symbol, None]:
    """``identity`` is ``id(term)``, because equal terms may differ in the levels of their bound variables."""
    with at_most(sys.maxsize, "list symbols"):  # the caller's budget must not depend on what is cached
        return dict.fromkeys(t.op for t in subterms(term) if isinstance(t, Apply))


def reached_subterms(terms: Iterable[Term], definitions: Definitions) -> Iterator[Term]:
    """The subterms of all that is ``reached``."""
    return all_subterms(reached(terms, definitions))


def symbols_in(term: Term, definitions: Definitions | None = None) -> dict[Symbol, None]:
    """The operators, constants and variables that are applied in the term, in the order of the text.

    definitions  definitions whose bodies are searched, too; None: only the term itself.
    """
    if not definitions:
        return dict.fromkeys(t.op for t in subterms(term) if isinstance(t, Apply))
    return {**_list_applied(whole, id(whole)) for whole in reached([term], definitions)}


def symbols_under(terms: Iterable[Term], definitions: Definitions) -> dict[Symbol, None]:
    """The symbols in the terms and in the definitions that they use, also in those of replaced constants."""
    found: dict[Symbol, None] = {}
    todo = list(terms)
    for term in todo:  # grows during the iteration
        applied = _list_applied(term, id(term))
        todo += [definitions[s].body for s in applied if s not in found and s in definitions]
        found.update(applied)
    return found


def variables_in(term: Term, definitions: Definitions) -> tuple[Symbol, ...]:
    """The variables that the term mentions, directly or through definitions."""
    return tuple(s for s in symbols_in(term, definitions) if s.kind is Kind.VARIABLE)


def mentions_next(term: Term, definitions: Definitions) -> bool:
    """Whether the term refers to the next state, directly or by definitions.  ENABLED formulas do not."""
    todo, seen = [term], set[Symbol]()
    while todo:
        t = todo.pop()
        if is_builtin_of(t, ("'", "UNCHANGED", "[]_", "<<>>_")):
            return True
        if is_builtin(t, "ENABLED"):
            continue
        if isinstance(t, Apply) and t.op in definitions and t.op not in seen:
            seen.add(t.op)
            todo.append(definitions[t.op].body)
        todo.extend(children(t))
    return False
