r"""Find the sums of a sequent, those before the step, and those inside them.

Before: ``Sum([r \in Room |-> Cardinality(held'[r])], Room)``.
After:  this sum and the one without the prime.  Inside is the sum of ones ``Cardinality(held'[r])``.
"""

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from typing import Final

from tlaverify.encodings.cardinality import simplify_domains
from tlaverify.encodings.changes import Changes
from tlaverify.encodings.laws import SIZES, Triggers
from tlaverify.encodings.lemmas import Lemmas
from tlaverify.encodings.patterns import Aliases
from tlaverify.encodings.sites import TermSite, add_bound, drop_unused_bounds, list_sites, remove_primes
from tlaverify.encodings.sum_definitions import Sum, SumDefinition, is_count, read_sum_fact
from tlaverify.kernel.binders import bind, open_lambda
from tlaverify.kernel.rewrite import beta, canonical, children, replace_terms
from tlaverify.kernel.term import Apply, Binder, Bound, Term, builtin, is_builtin, is_builtin_of, ref

MAX_SUMS: Final = 10
"""Compare at most this many sums, the goal's first.  Each gives the solver premises to prove."""


class SumReader:
    """Reads the terms of one sequent as sums.

    sums  all that it has read, by their canonical calls.
    """

    def __init__(
        self, definitions: Sequence[SumDefinition], known: Sequence[Term], lemmas: Lemmas, *, has_bags: bool
    ) -> None:
        self.sums: Final[dict[Term, Sum]] = {}
        self._definitions = definitions
        self._known = known
        self._lemmas = lemmas
        self._has_bags = has_bags
        self._changes: dict[Sum, Changes] = {}

    @cached_property
    def _aliases(self) -> Aliases:
        return Aliases(self._known)

    @cached_property
    def _sizes(self) -> Triggers:
        """Reading the module takes longer than most queries."""
        return Triggers(SIZES, self._aliases, self._lemmas)

    def _is_size(self, term: Term) -> bool:
        return is_count(term) or (self._has_bags and self._sizes.is_site(term))

    def is_sum(self, term: Term) -> bool:
        return self._is_size(term) or any(d.match(term) is not None for d in self._definitions)

    def read_source(self, source: Term) -> Changes:
        return Changes(source, self._aliases, self._derive_sum)

    def find_sums(self, sites: Iterable[TermSite]) -> dict[Sum, tuple[Bound, ...]]:
        """The sums at the sites, and those from which a step or an operator has made them."""
        found: dict[Sum, tuple[Bound, ...]] = {}
        todo = list(sites)
        for site in todo:  # grows during the iteration
            if len(found) == MAX_SUMS:
                break
            one = self._derive_sum(site.term)
            if one is not None and one not in found:
                found[one] = site.bounds if site.term.free else ()
                todo += (TermSite(term, site.bounds) for term in self._list_origins(one, site.term))
        return found

    def _derive_sum(self, term: Term) -> Sum | None:
        if not self.is_sum(term):
            return None
        key = canonical(term)
        if key not in self.sums:
            for law in self._sizes.instantiate_at(term) if self._is_size(term) else ():
                self.sums[key] = read_sum_fact(law)
            for definition in self._definitions:
                if (values := definition.match(term)) is not None:
                    self.sums[key] = definition.derive_sum(values, self._lemmas)
                    break
        return self.sums.get(key)

    def _list_origins(self, one: Sum, call: Term) -> Iterator[Term]:
        for definition in self._definitions:
            if (values := definition.match(call)) is not None:
                parts = _list_subsets(values[definition.fold.collection])
                yield from (definition.apply_to(values, part) for part in parts)
                yield from _list_twin_calls(call, definition, self._definitions)
        yield remove_primes(call)
        for sequence, form in self.read_changes(one).sequences:
            if sequence.free <= form.free:  # otherwise the form is a guess for one index
                yield from (replace_terms(call, {sequence: part}) for part in _list_operands(form))

    def read_changes(self, one: Sum) -> Changes:
        if one not in self._changes:
            (index,), summand = open_lambda(one.summand, rigid=True)
            function = bind(Binder.FUNCTION, [Bound(index, one.indices)], summand)
            self._changes[one] = self.read_source(function)
        return self._changes[one]

    def list_inner(self, one: Sum, bounds: tuple[Bound, ...]) -> Iterator[TermSite]:
        """The sums in its indices and in its summand.  Their first variables are the ``bounds``."""
        indices = simplify_domains(one.indices)
        inner = add_bound(bounds, indices)
        summand = beta(one.summand, (ref(inner[-1].symbol),))
        for term, around in ((indices, bounds), (summand, inner)):
            for site in list_sites(term, self.is_sum, around, is_deep=False):
                yield drop_unused_bounds(site, len(bounds))


def _list_twin_calls(call: Term, own: SumDefinition, definitions: Sequence[SumDefinition]) -> Iterator[Term]:
    r"""The same call in the other state.  An operator that reads a variable has a symbol for each state.

    The sequent may have that call only under a quantifier, as in ``\A c \in C : Total(c) = N``.
    """
    arguments = tuple(children(call))
    for other in definitions:
        pattern = other.unfolding.axioms[0].pattern
        is_twin = other is not own and other.unfolding.name == own.unfolding.name
        if is_twin and isinstance(pattern, Apply) and len(pattern.args) == len(arguments):
            yield Apply(pattern.op, arguments)


def _list_subsets(collection: Term) -> Sequence[Term]:
    if is_builtin(collection, "{}") and collection.args:
        return [builtin("{}", *collection.args[:-1])]
    if not is_builtin_of(collection, ("\\", "\\cup")):
        return ()
    first, second = collection.args
    return [first] if is_builtin(collection, "\\") or is_builtin(second, "{}") else [first, second]


def _list_operands(sequence: Apply) -> Sequence[Term]:
    return sequence.args if is_builtin(sequence, "\\o") else sequence.args[:1]
