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

from tlaverify.encodings.cardinality import CARDINALITY, FINITE, derive_size, simplify_domains
from tlaverify.encodings.changes import Changes, list_places
from tlaverify.encodings.finiteness import derive_finiteness, is_finite_by_form, list_finite_supersets
from tlaverify.encodings.instances import list_closed_calls
from tlaverify.encodings.laws import BAGS, PICKS, SIZES, Triggers, instantiate_laws
from tlaverify.encodings.lemmas import Lemmas
from tlaverify.encodings.patterns import Aliases
from tlaverify.encodings.sites import Site, add_bound, drop_unused_bounds, generalise, list_sites
from tlaverify.encodings.sum_definitions import (
    Sum,
    SumDefinition,
    apply_lemma,
    is_count,
    read_sum_fact,
    read_sum,
)
from tlaverify.kernel import rules
from tlaverify.kernel.binders import bind, open_lambda
from tlaverify.kernel.instantiation import NotInstantiable
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import beta, canonical, children, replace_terms, substitute, subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.shapes import is_choose, is_filter, is_function, is_universal
from tlaverify.kernel.term import Apply, Binder, Bound, Num, Term, builtin, conjunction, is_builtin, is_builtin_of, ref
from tlaverify.obligations.recursion import Unfolding

_MAX_SUMS: Final = 10
"""Compare at most this many sums, the goal's first.  Each gives the solver premises to prove."""
_MAX_LAWS: Final = 64
"""No further inner sums get laws after this many."""
_MAX_PAIRS: Final = 12
_MAX_TRIPLES: Final = 6
_MAX_COUNTS: Final = 4
"""The counts outside of sums that are compared with those before the step."""
_PLACES: Final = 3
"""SumChanged has this many places at which two sums may differ."""


def sum_facts(recursive: Sequence[Unfolding], known: Sequence[Term], goal: Term, lemmas: Lemmas) -> Iterator[Fact]:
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


def count_facts(recursive: Sequence[Unfolding], known: Sequence[Term], goal: Term, lemmas: Lemmas) -> Iterator[Fact]:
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
    for values in islice(calls, _MAX_SUMS):
        collection = values[definition.fold.collection]
        if definition.fold.removal.over == "set":
            yield from derive_size(collection, lemmas)
        elif is_builtin(collection, "\\o"):  # no solver finds the shifted index
            yield lemmas.instance("UnionConcatenated", definition.abstract_summand(values), *collection.args)
        yield rules.imply(
            definition.unfolding.termination_condition, definition.instantiate_lemma(values, lemmas)
        )


class _Chooser:
    def __init__(
        self, definitions: Sequence[SumDefinition], known: Sequence[Term], goal: Term, lemmas: Lemmas
    ) -> None:
        self._definitions = definitions
        self._known = known
        self._goal = goal
        self._lemmas = lemmas
        self._aliases = Aliases(known)
        has_sizes = SIZES.is_needed((goal, *known), lemmas)
        self._sizes = Triggers(SIZES, self._aliases, lemmas) if has_sizes else None
        self._calls = list_closed_calls((goal, *known))
        self._sums: dict[Term, Sum] = {}
        self._changes: dict[Sum, Changes] = {}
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

    def _list_outer(self) -> Iterator[Site]:
        """The hypotheses have their open sums mostly in lemmas and in the axioms of definitions."""
        yield from (Site(call) for call in self._calls if self._is_sum(call))
        yield from (site for site in list_sites(self._goal, self._is_sum, is_deep=False) if site.term.free)

    def _list_facts(self) -> Iterator[Fact]:
        yield from self._facts
        if self._laws:
            # Many sums share a link, so the solver proves each once, for all laws.
            fact = rules.conjoin(*self._laws)
            links = dict.fromkeys(link for one in self._sums.values() for link in one.links)
            for link in reversed(links):
                fact = rules.imply(link, fact) if link in fact.hypotheses else fact
            yield fact
            if ordered := [link for link in links if any(map(_is_ordered_pick, subterms(link)))]:
                yield from instantiate_laws(PICKS, (), conjunction(ordered), self._lemmas)

    def _is_sum(self, term: Term) -> bool:
        if self._sizes and self._sizes.is_site(term):
            return True
        return any(definition.match(term) is not None for definition in self._definitions)

    def _is_changed_count(self, site: Site) -> bool:
        """``cardinality`` knows the sizes of variables, and compares two closed sets that differ by one."""
        if not is_count(site.term):
            return False
        (counted,) = site.term.args
        if any(map(self._is_sum, subterms(counted))):
            return True
        if is_builtin(counted, "'") or (before := _remove_primes(counted)) == counted:
            return False
        old, new = (Changes(one, self._aliases, self._derive_sum) for one in (before, counted))
        steps = len(list_places((old, new), (), counted.free)) + old.is_shifted_to(new)
        return steps > (1 if Apply(site.term.op, (before,)) in self._calls else 0)

    def _keep_finite(self, after: Term) -> None:
        """A set stays finite if a step adds a few elements, however it is written."""
        sets = _remove_primes(after), after
        changes = [Changes(one, self._aliases, self._derive_sum) for one in sets]
        if len(places := list_places(changes, (), frozenset())) > 1:
            self._facts.append(self._lemmas.instance("FiniteIfExtended", *sets, *_repeat_places(places)))

    def _relate(self, sites: Iterable[Site]) -> None:
        """State the laws of sums that may be related, after those of the sums inside them."""
        if len(self._laws) >= _MAX_LAWS:
            return
        sums = self._find_sums(sites)
        pairs = islice((pair for pair in combinations(sums, 2) if _are_related(*pair)), _MAX_PAIRS)
        places = {pair: self._choose_places(pair) for pair in pairs}

        inner = [(site, len(bounds)) for one, bounds in sums.items() for site in self._list_inner(one, bounds)]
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

    def _find_sums(self, sites: Iterable[Site]) -> dict[Sum, tuple[Bound, ...]]:
        """The sums at the sites, and those from which a step or an operator has made them."""
        found: dict[Sum, tuple[Bound, ...]] = {}
        todo = list(sites)
        for site in todo:  # grows during the iteration
            if len(found) == _MAX_SUMS:
                break
            one = self._derive_sum(site.term)
            if one is not None and one not in found:
                found[one] = site.bounds if site.term.free else ()
                todo += (Site(term, site.bounds) for term in self._list_origins(one, site.term))
        return found

    def _derive_sum(self, term: Term) -> Sum | None:
        if not self._is_sum(term):
            return None
        key = canonical(term)
        if key not in self._sums:
            for law in self._sizes.instantiate_at(term) if self._sizes else ():
                self._sums[key] = read_sum_fact(law)
            for definition in self._definitions:
                if (values := definition.match(term)) is not None:
                    self._sums[key] = definition.derive_sum(values, self._lemmas)
                    break
        return self._sums.get(key)

    def _list_origins(self, one: Sum, call: Term) -> Iterator[Term]:
        for definition in self._definitions:
            if (values := definition.match(call)) is not None:
                parts = _list_subsets(values[definition.fold.collection])
                yield from (definition.apply_to(values, part) for part in parts)
                yield from _list_twin_calls(call, definition, self._definitions)
        yield _remove_primes(call)
        for sequence, form in self._read_changes(one).sequences:
            if sequence.free <= form.free:  # otherwise the form is a guess for one index
                yield from (replace_terms(call, {sequence: part}) for part in _list_operands(form))

    def _read_changes(self, one: Sum) -> Changes:
        if one not in self._changes:
            (index,), summand = open_lambda(one.summand, rigid=True)
            function = bind(Binder.FUNCTION, [Bound(index, one.indices)], summand)
            self._changes[one] = Changes(function, self._aliases, self._derive_sum)
        return self._changes[one]

    def _list_inner(self, one: Sum, bounds: tuple[Bound, ...]) -> Iterator[Site]:
        indices = simplify_domains(one.indices)
        inner = add_bound(bounds, indices)
        summand = beta(one.summand, (ref(inner[-1].symbol),))
        for term, around in ((indices, bounds), (summand, inner)):
            for site in list_sites(term, self._is_sum, around, is_deep=False):
                yield drop_unused_bounds(site, len(bounds))

    def _choose_places(self, pair: Sequence[Sum]) -> list[Term]:
        variables = pair[0].call.free | pair[1].call.free
        return list_places([*map(self._read_changes, pair)], self._known, variables)[:_PLACES]

    def _bound_sum(self, one: Sum, bounds: tuple[Bound, ...], *, is_compared: bool) -> None:
        constants = [] if one.is_count else _list_constant_summands(one, self._calls)
        if one.is_over_set or constants:
            facts = [] if self._is_plainly_finite(one) else self._cover(_remove_filters(one.indices))
            facts += derive_size(simplify_domains(one.indices), self._lemmas)
            self._facts += (generalise(fact, bounds) for fact in facts)
        laws: list[_Law] = [("SumBounds", [one], ()), *(("SumOfEquals", [one], [c]) for c in constants)]
        if not (bounds and is_compared):  # that law has an instance for each outer and inner index
            laws.append(("SumAboveSummands", [one], ()))
        self._state(laws, bounds)

    def _cover(self, indices: Term) -> list[Fact]:
        wholes = [indices] if is_finite_by_form(indices, self._known) else list_finite_supersets(self._known)
        facts = [fact for whole in wholes for fact in derive_finiteness(whole, self._lemmas)]
        return facts + [self._lemmas.instance("FiniteSubset", indices, s) for s in wholes if s != indices]

    def _is_plainly_finite(self, one: Sum) -> bool:
        whole = _remove_filters(one.indices)
        is_listed = is_builtin_of(whole, ("..", "{}")) or bool(self._read_changes(one).sequences)
        return is_listed or Apply(FINITE, (whole,)) in self._known

    def _compare_sums(self, pair: Sequence[Sum], places: Sequence[Term], bounds: tuple[Bound, ...]) -> None:
        three = _repeat_places(places)
        orders = [*permutations(pair)]
        laws: list[_Law] = [
            ("SumShifted", (one, other), ())
            for one, other in orders
            if self._read_changes(one).is_shifted_to(self._read_changes(other))
        ]
        if places or not laws or bounds:
            laws.append(("SumChanged", pair, three))
        if not (pair[0].is_count or (bounds and places)):
            laws += (("SumDominated", order, ()) for order in orders)
        self._state(laws, bounds)
        for order in orders:
            first, second = (_remove_filters(one.indices) for one in order)
            if places and first != second and not self._is_plainly_finite(order[1]):
                fact = self._lemmas.instance("FiniteIfExtended", first, second, *three)
                self._facts.append(generalise(fact, bounds))

    def _list_divisions(
        self, sums: Iterable[Sum]
    ) -> Iterator[tuple[Sequence[Sum], str, Sequence[Term]]]:
        """Two sums and a third that may consist of them, with the law and its further values."""
        for whole in sums:
            for sequence, form in self._read_changes(whole).sequences:
                calls = (replace_terms(whole.call, {sequence: part}) for part in form.args)
                halves = [*filter(None, (self._sums.get(canonical(call)) for call in calls))]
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
            self._laws.append(generalise(fact, bounds))
            return
        fact = rules.conjoin(*(apply_lemma(lemma, *map(_assume_condition, own)) for lemma, own in lemmas))
        for one in reversed(sums):
            fact = rules.imply(one.condition, fact)
        self._laws.append(fact)


type _Law = tuple[str, Sequence[Sum], Sequence[Term]]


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
        fact = apply_lemma(lemmas.instance("Chained", one.condition, premises, *children(rest)), one.fact, fact)
    return fact


def _repeat_places(places: Sequence[Term]) -> list[Term]:
    return [*islice(cycle(places or [Num(0)]), _PLACES)]


def _remove_filters(indices: Term) -> Term:
    whole = simplify_domains(indices)
    return _remove_filters(whole.domains[0]) if is_filter(whole) and whole.domains else whole


def _is_ordered_pick(term: Term) -> bool:
    return is_choose(term) and is_universal(term.body)


def _remove_primes(term: Term) -> Term:
    return replace_terms(term, {part: part.args[0] for part in subterms(term) if is_builtin(part, "'")})


def _fix_index(site: Site, depth: int, place: Term) -> Site:
    """The inner sum at one index of the outer sum, which has ``depth`` variables around it."""
    if len(site.bounds) == depth:
        return site
    values = {site.bounds[depth].symbol: place}
    bounds = (Bound(b.symbol, b.domain and substitute(b.domain, values)) for b in site.bounds)
    return Site(substitute(site.term, values), tuple(bounds))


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
