r"""Facts about the finite sums in a sequent.  The sizes of sets and bags are sums, too.

Before: ``Sum(f, S)``, ``Sum(f', S)`` and ``f' = [f EXCEPT ![x] = e]`` occur in the sequent.
After:  ``Sum(f', S) + f[x] = Sum(f, S) + f'[x]`` is added, under the premise that f and f' agree elsewhere.

Each law is an instance of a theorem of ImplicitSums.  Most relate two or three sums, so they have no trigger.
A sum inside a summand gets its laws for all indices, and again for each index at which the outer sum changes.
"""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from itertools import combinations, cycle, islice, permutations
from typing import Final

from tlaverify.encodings.cardinality import FINITE, derive_size
from tlaverify.encodings.changes import list_places
from tlaverify.encodings.finiteness import Finiteness
from tlaverify.encodings.instances import list_closed_calls
from tlaverify.encodings.laws import BAGS, PICKS, SIZES, instantiate_laws
from tlaverify.encodings.lemmas import Lemmas
from tlaverify.encodings.sites import TermSite, drop_unused_bounds, generalise, list_sites, remove_primes
from tlaverify.encodings.sum_definitions import Sum, SumDefinition, apply_lemma, is_count, read_sum
from tlaverify.encodings.sum_reader import MAX_SUMS, SumReader
from tlaverify.kernel import rules
from tlaverify.kernel.binders import free_variables
from tlaverify.kernel.instantiation import NotInstantiable
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import canonical, children, replace_terms, substitute, subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.shapes import is_choose, is_function, is_universal
from tlaverify.kernel.term import Apply, Bound, Num, Term, builtin, conjunction, is_builtin
from tlaverify.obligations.recursion import Unfolding

_MAX_LAWS: Final = 64
"""No further inner sums get laws after this many."""
_MAX_PAIRS: Final = 12
_MAX_TRIPLES: Final = 6
_MAX_COUNTS: Final = 4
"""The counts outside of sums that are compared with those before the step."""
_PLACES: Final = 3
"""SumChanged has this many places at which two sums may differ."""

type _Law = tuple[str, Sequence[Sum], Sequence[Term]]
"""The name of a lemma, the sums that it is about, and the values of its last NEW symbols."""


def sum_facts(
    recursive: Sequence[Unfolding], known: Sequence[Term], goal: Term, lemmas: Lemmas
) -> Iterator[Fact]:
    """Facts that follow from the lemmas and from the ``equation`` of each recursive definition."""
    definitions = [definition for unfolding in recursive if (definition := read_sum(unfolding))]
    adding = [definition for definition in definitions if not definition.unites]
    # The kernel may refuse an operator that chooses its element by the state.
    with suppress(NotInstantiable):
        if adding or BAGS.is_needed((goal, *known), lemmas):
            yield from _Chooser(adding, known, goal, lemmas).relate_sums()
    for definition in definitions:
        if definition.unites:
            with suppress(NotInstantiable):
                yield from _list_union_members(definition, (goal, *known), lemmas)


def count_facts(
    recursive: Sequence[Unfolding], known: Sequence[Term], goal: Term, lemmas: Lemmas
) -> Iterator[Fact]:
    """Like ``sum_facts``, for the counts that a step changes and that are in no other sum."""
    if SIZES.is_needed((goal, *known), lemmas):
        adding = [d for d in map(read_sum, recursive) if d and not d.unites]
        with suppress(NotInstantiable):
            yield from _Chooser(adding, known, goal, lemmas).relate_counts()


def _list_union_members(
    definition: SumDefinition, statements: Sequence[Term], lemmas: Lemmas
) -> Iterator[Fact]:
    """A union needs no laws, because a lemma says what its elements are."""
    calls = filter(None, map(definition.match, list_closed_calls(statements)))
    for values in islice(calls, MAX_SUMS):
        collection = values[definition.fold.collection]
        if definition.fold.removal.over == "set":
            yield from derive_size(collection, lemmas)
        elif is_builtin(collection, "\\o"):  # no solver finds the shifted index
            yield lemmas.instance("UnionConcatenated", definition.abstract_summand(values), *collection.args)
        yield rules.imply(
            definition.unfolding.termination_condition, definition.instantiate_lemma(values, lemmas)
        )


class _Chooser:
    """Collects the laws, which rest on the links of their sums, and the other facts."""

    def __init__(
        self, definitions: Sequence[SumDefinition], known: Sequence[Term], goal: Term, lemmas: Lemmas
    ) -> None:
        self._known = known
        self._goal = goal
        self._lemmas = lemmas
        self._reader = SumReader(definitions, known, lemmas, has_bags=BAGS.is_needed((goal, *known), lemmas))
        self._finiteness = Finiteness(known, lemmas)
        self._calls = list_closed_calls((goal, *known))
        self._facts: list[Fact] = []
        self._laws: list[Fact] = []
        self._related: set[frozenset[Sum]] = set()

    def relate_sums(self) -> Iterator[Fact]:
        self._relate(site for site in self._list_outer() if not is_count(site.term))
        return self._list_facts()

    def relate_counts(self) -> Iterator[Fact]:
        for site in islice(filter(self._is_changed_count, self._list_outer()), _MAX_COUNTS):
            self._relate([site])
        for call in list_closed_calls([self._goal]):
            if call.op == FINITE:
                self._keep_finite(*call.args)
        return self._list_facts()

    def _list_outer(self) -> Iterator[TermSite]:
        """The hypotheses have their open sums mostly in lemmas and in the axioms of definitions."""
        yield from map(TermSite, filter(self._reader.is_sum, self._calls))
        sites = list_sites(self._goal, self._reader.is_sum, is_deep=False)
        yield from dict.fromkeys(drop_unused_bounds(site, 0) for site in sites if site.term.free)

    def _list_facts(self) -> Iterator[Fact]:
        yield from self._facts
        if self._laws:
            # Many sums share a link, so the solver proves each once, for all laws.
            fact = rules.conjoin(*self._laws)
            links = dict.fromkeys(link for one in self._reader.sums.values() for link in one.links)
            for link in reversed(links):
                fact = rules.imply(link, fact) if link in fact.hypotheses else fact
            yield fact
            if ordered := [link for link in links if any(map(_is_ordered_pick, subterms(link)))]:
                yield from instantiate_laws(PICKS, (), conjunction(ordered), self._lemmas)

    def _is_changed_count(self, site: TermSite) -> bool:
        """``cardinality`` knows the sizes of variables, and compares two closed sets that differ by one."""
        if not is_count(site.term):
            return False
        (counted,) = site.term.args
        if any(map(self._reader.is_sum, subterms(counted))):
            return True
        if is_builtin(counted, "'") or (before := remove_primes(counted)) == counted:
            return False
        old, new = map(self._reader.read_source, (before, counted))
        steps = len(list_places((old, new), (), counted.free)) + old.is_shifted_to(new)
        return steps > (1 if Apply(site.term.op, (before,)) in self._calls else 0)

    def _keep_finite(self, after: Term) -> None:
        """A set stays finite if a step adds a few elements, however it is written."""
        sets = remove_primes(after), after
        changes = [*map(self._reader.read_source, sets)]
        if len(places := list_places(changes, (), frozenset())) > 1:
            self._facts.append(self._lemmas.instance("FiniteIfExtended", *sets, *_repeat_places(places)))

    def _relate(self, sites: Iterable[TermSite]) -> None:
        """State the laws of sums that may be related, after those of the sums inside them."""
        if len(self._laws) >= _MAX_LAWS:
            return
        sums = self._reader.find_sums(sites)
        pairs = islice((pair for pair in combinations(sums, 2) if _are_related(*pair)), _MAX_PAIRS)
        places = {pair: self._choose_places(pair) for pair in pairs}

        inner = [
            (site, len(bounds))
            for one, bounds in sums.items()
            for site in self._reader.list_inner(one, bounds)
        ]
        if inner:
            self._relate(site for site, _ in inner)
            for place in dict.fromkeys(place for own in places.values() for place in own):
                self._relate(_fix_index(site, depth, place) for site, depth in inner)

        for one, bounds in sums.items():
            if self._is_new(one):
                self._bound_sum(one, bounds, is_compared=any(one in pair for pair in places))
        for pair, own in places.items():
            if self._is_new(*pair):
                self._compare_sums(pair, own, max((sums[one] for one in pair), key=len))
        for three, name, more in islice(self._list_divisions(sums), _MAX_TRIPLES):
            if self._is_new(*three):
                self._state([(name, three, more)], sums[three[-1]])

    def _is_new(self, *sums: Sum) -> bool:
        count = len(self._related)
        self._related.add(frozenset(sums))
        return len(self._related) > count

    def _choose_places(self, pair: Sequence[Sum]) -> list[Term]:
        variables = pair[0].call.free | pair[1].call.free
        return list_places([*map(self._reader.read_changes, pair)], self._known, variables)[:_PLACES]

    def _bound_sum(self, one: Sum, bounds: tuple[Bound, ...], *, is_compared: bool) -> None:
        constants = [] if one.is_count else _list_constant_summands(one, self._calls)
        if one.is_over_set or constants:
            facts = self._finiteness.derive(one.indices, is_sequence=self._is_over_sequence(one))
            self._facts += (_close(fact, bounds) for fact in facts)
        laws: list[_Law] = [("SumBounds", [one], ()), *(("SumOfEquals", [one], [c]) for c in constants)]
        if not (bounds and is_compared):  # that law has an instance for each outer and inner index
            laws.append(("SumAboveSummands", [one], ()))
        self._state(laws, bounds)

    def _compare_sums(self, pair: Sequence[Sum], places: Sequence[Term], bounds: tuple[Bound, ...]) -> None:
        three = _repeat_places(places)
        orders = [*permutations(pair)]
        laws: list[_Law] = [
            ("SumShifted", (one, other), ())
            for one, other in orders
            if self._reader.read_changes(one).is_shifted_to(self._reader.read_changes(other))
        ]
        if places or not laws or bounds:  # under a quantifier, most rows are not shifted
            laws.append(("SumChanged", pair, three))
        # Each law slows the solver down.  ``cardinality`` compares counts, and rows mostly change at places.
        if not (pair[0].is_count or (bounds and places)):
            laws += (("SumDominated", order, ()) for order in orders)
        self._state(laws, bounds)
        for one, other in orders:
            if places and not self._is_over_sequence(other):
                facts = self._finiteness.extend(one.indices, other.indices, three)
                self._facts += (_close(fact, bounds) for fact in facts)

    def _is_over_sequence(self, one: Sum) -> bool:
        return bool(self._reader.read_changes(one).sequences)

    def _list_divisions(self, sums: Iterable[Sum]) -> Iterator[tuple[Sequence[Sum], str, Sequence[Term]]]:
        """Two sums and a third that may consist of them, with the law and its further values."""
        for whole in sums:
            for sequence, form in self._reader.read_changes(whole).sequences:
                calls = (replace_terms(whole.call, {sequence: part}) for part in form.args)
                halves = [*filter(None, (self._reader.sums.get(canonical(call)) for call in calls))]
                if is_builtin(form, "\\o") and len(halves) == 2 and whole not in halves:
                    yield [*halves, whole], "SumConcatenated", [builtin("Len", form.args[0])]
            if whole.is_over_set and not whole.is_count:
                summand = canonical(whole.summand)
                alike = (one for one in sums if one is not whole and canonical(one.summand) == summand)
                yield from (([*parts, whole], "SumDivided", ()) for parts in combinations(alike, 2))

    def _state(self, laws: Sequence[_Law], bounds: Sequence[Bound]) -> None:
        """Add laws about the same sums, under the conditions of these."""
        _, sums, _ = laws[0]
        lemmas = [(_instantiate_law(law, self._lemmas), law[1]) for law in laws]
        if any(lemma.term.free for lemma, _ in lemmas):
            fact = rules.conjoin(*(_chain_conditions(lemma, own, self._lemmas) for lemma, own in lemmas))
            self._laws.append(_close(fact, bounds))
            return
        fact = rules.conjoin(*(apply_lemma(lemma, *map(_assume_condition, own)) for lemma, own in lemmas))
        for one in reversed(sums):
            fact = rules.imply(one.condition, fact)
        self._laws.append(fact)


def _instantiate_law(law: _Law, lemmas: Lemmas) -> Fact:
    name, sums, more = law
    values = (term for one in sums for term in (one.call, one.base, one.indices))
    return lemmas.instance(name, *(one.summand for one in sums), *values, *more)


def _assume_condition(one: Sum) -> Fact:
    return rules.modus_ponens(one.fact, rules.assume(one.condition))


def _chain_conditions(lemma: Fact, sums: Sequence[Sum], lemmas: Lemmas) -> Fact:
    """The lemma with the condition of each sum in place of its IsSum."""
    fact = rules.imply(builtin("TRUE"), lemma)
    for one in sums:
        premises, rest = children(fact.term)
        fact = apply_lemma(
            lemmas.instance("Chained", one.condition, premises, *children(rest)), one.fact, fact
        )
    return fact


def _close(fact: Fact, bounds: Sequence[Bound]) -> Fact:
    """A place may have a variable of another sum, which these bounds lack."""
    fact = generalise(fact, bounds)
    return rules.generalise(fact, [Bound(variable, None) for variable in free_variables(fact.term)])


def _repeat_places(places: Sequence[Term]) -> list[Term]:
    return [*islice(cycle(places or [Num(0)]), _PLACES)]


def _is_ordered_pick(term: Term) -> bool:
    return is_choose(term) and is_universal(term.body)


def _fix_index(site: TermSite, depth: int, place: Term) -> TermSite:
    """The inner sum at one index of the outer sum, which has ``depth`` variables around it."""
    if len(site.bounds) == depth:
        return site
    values = {site.bounds[depth].symbol: place}
    bounds = (Bound(b.symbol, b.domain and substitute(b.domain, values)) for b in site.bounds)
    return TermSite(substitute(site.term, values), tuple(bounds))


def _list_constant_summands(one: Sum, calls: Iterable[Apply]) -> list[Term]:
    r"""The values c of the functions ``[x \in S |-> c]`` that the summand reads, as in an initial state."""
    read = list(subterms(one.summand))
    read += (h.args[1] for h in calls if is_builtin(h, "=") and h.args[0] in read)
    functions = (term for term in read if is_function(term))
    values = (one.summand.body, *(function.body for function in functions))
    return [c for c in dict.fromkeys(values) if not c.free and c != Num(0) and not is_function(c)]


def _are_related(one: Sum, other: Sum) -> bool:
    if (one.is_over_set, one.is_count) != (other.is_over_set, other.is_count):
        return False
    first, second = ({*variables_in(s.indices if s.is_count else s.summand, {})} for s in (one, other))
    return one.indices == other.indices or first == second
