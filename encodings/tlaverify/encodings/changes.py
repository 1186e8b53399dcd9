r"""Guess where the summands of two sums differ.

Before: the summands ``f[i].size`` and ``f'[i].size``, and the hypothesis ``f' = (x :> m) @@ f``.
After:  the place x.

A wrong guess gives a law with a false premise.
"""

from collections.abc import Callable, Iterator, Sequence, Set
from typing import Final

from tlaverify.encodings.patterns import Aliases
from tlaverify.encodings.sites import list_sites
from tlaverify.encodings.sum_definitions import Sum, is_count
from tlaverify.kernel.binders import instantiate, open_bind, open_lambda
from tlaverify.kernel.operators import SET_OPERATIONS
from tlaverify.kernel.rewrite import children, subterms
from tlaverify.kernel.shapes import is_call, is_filter, is_function, is_image, is_universal
from tlaverify.kernel.term import Apply, Num, Symbol, Term, builtin, is_builtin, is_builtin_of, ref

_MAX_SOURCES: Final = 64
"""Equations such as ``f = [i \\in S |-> f[i + 1]]`` lead to further sources without end."""
_USES: Final = "=", "<", "<=", "APPLY", "\\in"
_SEQUENCE_OPERATIONS: Final = "Append", "Tail", "SubSeq", "\\o"


class Changes:
    """How the functions, sets and sequences that a sum reads were made from others.

    places     the indices that were treated specially, each with the term that did so.
    sequences  each sequence, with a form such as ``Tail(q)`` that it may be equal to.
    sources    all functions, sets and sequences that were found.
    """

    def __init__(self, source: Term, aliases: Aliases, read_sum: Callable[[Term], Sum | None]) -> None:
        self.places: Final[list[tuple[Term, Term | None]]] = []
        self.sequences: Final[list[tuple[Term, Apply]]] = []
        self.sources: Final[set[Term]] = set()
        self._aliases: Final = aliases
        self._read_sum: Final = read_sum
        self._read_source(source)

    def read_other(self, source: Term) -> Changes:
        return Changes(source, self._aliases, self._read_sum)

    def is_shifted_to(self, other: Changes) -> bool:
        """Whether the other sum may read a sequence of this one without its first element."""
        shortened = (form.args[0] for _, form in other.sequences if _drops_head(form))
        extended = (form.args[1] for _, form in self.sequences if _adds_head(form))
        return not (self.sources.isdisjoint(shortened) and other.sources.isdisjoint(extended))

    def _read_uses(self, body: Term, index: Symbol) -> None:
        own = ref(index)
        for site in list_sites(body, lambda t: index in t.free and (is_builtin_of(t, _USES) or is_call(t))):
            term = site.term
            if is_builtin_of(term, ("=", "<", "<=")) and own in term.args:
                self.places.extend((side, None) for side in term.args if index not in side.free)
            elif is_call(term) and not is_count(term) and (inner := self._read_sum(term)):
                _, summand = open_lambda(inner.summand, rigid=True)  # it has the lookups of the definition
                self._read_uses(builtin("<<>>", summand, inner.indices), index)
            elif is_builtin(term, "APPLY"):
                self._read_lookup(term.args[0], term.args[1], own)
            elif is_builtin(term, "\\in"):
                self._read_lookup(term.args[1], term.args[0], own)

    def _read_lookup(self, source: Term, key: Term, index: Term) -> None:
        """The key may be a tuple, of which the sum varies only one part."""
        is_part = is_builtin(key, "<<>>") and index in key.args
        if key != index and not is_part:
            return
        start = len(self.places)
        self._read_source(source)
        if is_part:
            parts = [*children(key)]
            tuples = (
                p for p, _ in self.places[start:] if is_builtin(p, "<<>>") and len(p.args) == len(parts)
            )
            self.places[start:] = [(place.args[parts.index(index)], place) for place in tuples]

    def _read_source(self, source: Term) -> None:
        if source in self.sources or len(self.sources) == _MAX_SOURCES:
            return
        self.sources.add(source)
        if is_builtin_of(source, ("DOMAIN", "Len")):
            self._read_source(source.args[0])
            return
        for form in (source, *self._aliases.list_aliases(source)):
            self._read_form(source, form)

    def _read_form(self, source: Term, form: Term) -> None:
        if is_builtin(form, "EXCEPT"):
            self.places.append((form.args[1], form))
            self._read_source(form.args[0])
        elif is_builtin_of(form, ("{}", "..")):
            self.places.extend((element, None) for element in form.args)
        elif is_builtin_of(form, SET_OPERATIONS):
            for operand in form.args:
                self._read_source(operand)
        elif is_builtin_of(form, _SEQUENCE_OPERATIONS):
            self.sequences.append((source, form))
            self.places.extend((end, form) for end in _list_new_ends(source, form))
        elif (is_function(form) or is_filter(form) or is_universal(form)) and len(form.bounds) == 1:
            (bound,), body = open_bind(form)
            self._read_uses(body, bound.symbol)
            for domain in form.domains:
                self._read_source(domain)
        elif is_image(form) and len(form.bounds) == 1:
            start = len(self.places)
            self._read_source(*form.domains)
            self.places[start:] = [(instantiate(form, (p,)), origin) for p, origin in self.places[start:]]


def _drops_head(form: Apply) -> bool:
    return is_builtin(form, "Tail") or (is_builtin(form, "SubSeq") and form.args[1] == Num(2))


def _adds_head(form: Apply) -> bool:
    return is_builtin(form, "\\o") and is_builtin(form.args[0], "<<>>") and len(form.args[0].args) == 1


def _list_new_ends(sequence: Term, form: Apply) -> Iterator[Term]:
    first, *others = form.args
    if is_builtin(form, "Append"):
        yield builtin("Len", sequence)
    elif is_builtin(form, "SubSeq"):
        yield builtin("Len", first)
    elif others and is_builtin(others[0], "<<>>"):
        yield from (builtin("+", builtin("Len", first), Num(n + 1)) for n in range(len(others[0].args)))


def list_places(pair: Sequence[Changes], known: Sequence[Term], variables: Set[Symbol]) -> list[Term]:
    """The indices that only one of the sums treats specially.  They have only these free variables."""
    first, second = pair
    own = [p for p in (*first.places, *second.places) if (p in first.places) != (p in second.places)]
    # The lengths of sequences differ only through the operations that made them, if any were found.
    own = [p for p in own if p[1] or not is_builtin(p[0], "Len")] or own
    if not own:  # a hypothesis may compare them, as in ``\A i \in S \ {x} : f[i] = g[i]``
        sides = first.sources - second.sources, second.sources - first.sources
        comparing = (
            h for h in known if is_universal(h) and not any(s.isdisjoint(subterms(h)) for s in sides)
        )
        own = [place for h in comparing for place in first.read_other(h).places]
    return list(dict.fromkeys(place for place, _ in own if place.free <= variables))
