r"""Facts about the finite sums in a sequent.

Before: ``Sum(f, S)``, ``Sum(f', S)`` and ``f' = [f EXCEPT ![x] = e]`` occur in the sequent.
After:  ``Sum(f', S) + f[x] = Sum(f, S) + f'[x]`` is added, under the premise that f and f' agree elsewhere.

Each law is an instance of a theorem of ImplicitSums.  Only closed terms get laws, so a sum under a quantifier
needs an instance first, or the same call in the other state.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import combinations, islice
from typing import Final

from tlaverify.encodings.cardinality import derive_size
from tlaverify.encodings.instances import list_closed_calls
from tlaverify.encodings.lemmas import Lemmas
from tlaverify.encodings.sum_definitions import Sum, SumDefinition, apply_lemma, read_sum
from tlaverify.kernel import rules
from tlaverify.kernel.instantiation import NotInstantiable
from tlaverify.kernel.mentions import symbols_in, variables_in
from tlaverify.kernel.rewrite import all_subterms, canonical, children, replace_terms, subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.shapes import is_function
from tlaverify.kernel.term import Apply, Kind, Num, Term, builtin, is_builtin, is_builtin_of
from tlaverify.obligations.recursion import Unfolding

_MAX_SUMS: Final = 10
"""State laws for at most this many sums, the goal's first.  Each gives the solver premises to prove."""
_MAX_PAIRS: Final = 12
_MAX_TRIPLES: Final = 6
_MAX_PLACES: Final = 3
"""Two sums get a law for each two of the places where they may differ."""


def sum_facts(
    recursive: Sequence[Unfolding], known: Sequence[Term], goal: Term, lemmas: Lemmas
) -> Iterator[Fact]:
    """Facts that follow from the lemmas and from the ``equation`` of each recursive definition."""
    statements = (goal, *known)
    definitions = [definition for unfolding in recursive if (definition := read_sum(unfolding))]
    adding = [definition for definition in definitions if not definition.unites]
    # The kernel may refuse an operator that chooses its element by the state.
    with suppress(NotInstantiable):
        if adding and (sums := _find_sums(adding, statements, lemmas)):
            yield from _relate_sums(sums, statements, lemmas)
    for definition in definitions:
        if definition.unites:
            with suppress(NotInstantiable):
                yield from _list_union_members(definition, statements, lemmas)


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


def _relate_sums(sums: Sequence[Sum], statements: Sequence[Term], lemmas: Lemmas) -> Iterator[Fact]:
    laws = []
    for one in sums:
        constants = _list_constant_summands(one, statements)
        if one.is_over_set or constants:
            yield from derive_size(one.indices, lemmas)
        own = [_state_law("SumOfEquals", [one], lemmas, constant) for constant in constants]
        laws.append(_add_conditions([one], _state_law("SumBounds", [one], lemmas), *own))

    related = (pair for pair in combinations(sums, 2) if _are_related(*pair))
    for pair in islice(related, _MAX_PAIRS):
        places = _list_places(pair, statements)
        own = [_state_law("SumChanged", pair, lemmas, *two) for two in combinations(places, 2)]
        own += (_state_law("SumDominated", ordered, lemmas) for ordered in (pair, pair[::-1]))
        laws.append(_add_conditions(pair, *own))
    laws += islice(_divide(sums, lemmas), _MAX_TRIPLES)

    # Many sums share a link, so the solver proves each once, for all laws.
    fact = rules.conjoin(*laws)
    for link in reversed(dict.fromkeys(premise for one in sums for premise in one.link)):
        fact = rules.imply(link, fact)
    yield fact


def _find_sums(definitions: Sequence[SumDefinition], statements: Sequence[Term], lemmas: Lemmas) -> list[Sum]:
    """The sums in the statements, and those from which a step or an operator has made them."""
    found: dict[Term, Sum] = {}
    terms: list[Term] = [*list_closed_calls(statements)]
    for term in terms:  # grows during the iteration
        for definition in definitions:
            values = definition.match(term)
            if values is None or canonical(term) in found or len(found) == _MAX_SUMS:
                continue
            found[canonical(term)] = definition.derive_sum(values, lemmas)
            terms += (
                definition.apply_to(values, part) for part in _list_parts(values[definition.fold.collection])
            )
            primed = (part for part in subterms(term) if is_builtin(part, "'"))
            terms.append(replace_terms(term, {part: part.args[0] for part in primed}))
            terms += _list_twin_calls(term, definition, definitions)
    return list(found.values())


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


def _list_parts(collection: Term) -> Sequence[Term]:
    if is_builtin(collection, "{}") and collection.args:
        return [builtin("{}", *collection.args[:-1])]
    if is_builtin_of(collection, ("Append", "\\")) or _list_single_elements(collection):
        return list(children(collection))[:1]
    return collection.args if is_builtin_of(collection, ("\\o", "\\cup")) else ()


def _list_single_elements(term: Term) -> Sequence[Term]:
    r"""The elements in ``S \cup {x}`` and ``S \ {x, y}``."""
    if is_builtin_of(term, ("\\cup", "\\")) and is_builtin(term.args[1], "{}"):
        return term.args[1].args
    return ()


def _list_constant_summands(one: Sum, statements: Sequence[Term]) -> list[Term]:
    r"""The values c of the functions ``[x \in S |-> c]`` that the summand reads, as in an initial state."""
    read = list(subterms(one.summand))
    read += (h.args[1] for h in list_closed_calls(statements) if is_builtin(h, "=") and h.args[0] in read)
    functions = (term for term in read if is_function(term))
    values = (one.summand.body, *(function.body for function in functions))
    return [value for value in dict.fromkeys(values) if not value.free and value != Num(0)]


def _are_related(one: Sum, other: Sum) -> bool:
    if one.is_over_set != other.is_over_set:
        return False
    return one.indices == other.indices or {*variables_in(one.summand, {})} == {
        *variables_in(other.summand, {})
    }


def _list_places(pair: Sequence[Sum], statements: Sequence[Term]) -> list[Term]:
    """Two or more indices at which the sums may differ: updated entries, and moved ends of the range."""
    parts = builtin("<<>>", *(term for one in pair for term in (one.summand, one.indices)))
    read = {symbol for symbol in symbols_in(parts) if symbol.kind is not Kind.BUILTIN}
    places: list[Term] = []
    # Only the place must be closed: ``[r \in R |-> [held[r] EXCEPT ![t] = 0]]`` changes each row at t.
    calls = (term for term in all_subterms(statements) if isinstance(term, Apply))
    # Few places are kept.  Sums with the same indices differ by updates, so these come first; for other sums,
    # the elements of sets do.  Among each, closed terms come first.
    updates_first = pair[0].indices == pair[1].indices
    for term in sorted(calls, key=lambda t: (is_builtin(t, "EXCEPT") != updates_first, bool(t.free))):
        changed = term.args[1:2] if is_builtin(term, "EXCEPT") else _list_single_elements(term)
        if changed and not read.isdisjoint(symbols_in(term.args[0])):
            places += (place for place in changed if not place.free)
    first, second = (_list_ends(one.indices) for one in pair)
    places += (end for end in (*first, *second) if (end in first) != (end in second))
    places = list(dict.fromkeys(places))[:_MAX_PLACES] or [Num(0)]
    return places if len(places) > 1 else places * 2


def _list_ends(indices: Term) -> list[Term]:
    r"""The bounds in ``a .. b`` and in ``{i \in S : a <= i}``, and the elements in ``{a, b}``."""
    limits = (term for term in subterms(indices) if is_builtin_of(term, ("..", "<=", "<", "{}")))
    return [end for term in limits for end in term.args if not end.free]


def _divide(sums: Sequence[Sum], lemmas: Lemmas) -> Iterator[Fact]:
    """The laws for a sum that may consist of two others."""
    by_collection = {(one.collection, one.base): one for one in sums}
    for whole in sums:
        if is_builtin(whole.collection, "\\o"):
            halves = [by_collection.get((part, whole.base)) for part in whole.collection.args]
            if len(three := [*filter(None, halves), whole]) == 3:
                lengths = (builtin("Len", one.collection) for one in three)
                yield _add_conditions(three, _state_law("SumConcatenated", three, lemmas, *lengths))
        elif whole.is_over_set:
            summand = canonical(whole.summand)
            alike = (one for one in sums if one is not whole and canonical(one.summand) == summand)
            for parts in combinations(alike, 2):
                yield _add_conditions([*parts, whole], _state_law("SumDivided", [*parts, whole], lemmas))


def _state_law(name: str, sums: Sequence[Sum], lemmas: Lemmas, *more: Term) -> Fact:
    """The conclusion of a lemma about these sums.  ``more`` has the values of its last NEW symbols."""
    values = (term for one in sums for term in (one.call, one.base, one.indices))
    lemma = lemmas.instance(name, *(one.summand for one in sums), *values, *more)
    return apply_lemma(lemma, *(one.fact for one in sums))


def _add_conditions(sums: Sequence[Sum], *laws: Fact) -> Fact:
    fact = rules.conjoin(*laws)
    for one in reversed(sums):
        fact = rules.imply(one.condition, fact)
    return fact
