"""The symbols that terms mention, directly and through definitions."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from tlaverify.kernel.rewrite import children, subterms
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import Apply, Kind, Symbol, Term, is_builtin, is_builtin_of


def reached(terms: Iterable[Term], definitions: Mapping[Symbol, Definition]) -> Iterator[Term]:
    """The terms and the bodies of all definitions that they use, directly or not; each once.

    Terms that are used more directly come first.
    """
    todo = list(terms)
    seen: set[Symbol] = set()
    for term in todo:  # grows during the iteration
        yield term
        for t in subterms(term):
            if isinstance(t, Apply) and t.op.kind is Kind.DEFINED and t.op not in seen:
                seen.add(t.op)
                if t.op in definitions:
                    todo.append(definitions[t.op].body)


def reached_subterms(terms: Iterable[Term], definitions: Mapping[Symbol, Definition]) -> Iterator[Term]:
    """The subterms of all that is ``reached``."""
    for whole in reached(terms, definitions):
        yield from subterms(whole)


def symbols_in(term: Term, definitions: Mapping[Symbol, Definition] | None = None) -> dict[Symbol, None]:
    """The operators, constants and variables that are applied in the term, in the order of the text.

    definitions  definitions whose bodies are searched, too; None: only the term itself.
    """
    wholes = reached([term], definitions) if definitions else [term]
    return dict.fromkeys(t.op for whole in wholes for t in subterms(whole) if isinstance(t, Apply))


def variables_in(term: Term, definitions: Mapping[Symbol, Definition]) -> tuple[Symbol, ...]:
    """The variables that the term mentions, directly or through definitions."""
    return tuple(s for s in symbols_in(term, definitions) if s.kind is Kind.VARIABLE)


def mentions_next(term: Term, definitions: Mapping[Symbol, Definition]) -> bool:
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
