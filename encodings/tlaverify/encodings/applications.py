r"""Instantiate the user's lemmas about folded operators, wherever the sequent calls these operators.

Before: ``\A C, s : Ids(Remove(C, s)) = Ids(C)`` and ``votes' = [votes EXCEPT ![i] = Remove(votes[i], j)]``.
After:  ``Ids(Remove(votes[i], j)) = Ids(votes[i])`` replaces the lemma.

The triggers of a lemma are its innermost calls that have all its variables.  A lemma such as
``IsQuorum(Q) /\ Q \subseteq R => IsQuorum(R)`` needs two calls.  It gets each call in the next state together
with its twin in this state, which also shows that equal views have equal values.

A solver would go on with the terms that the instances create, and mostly without end.
"""

import sys
from collections.abc import Iterable, Iterator, Sequence
from enum import Enum, auto
from functools import lru_cache
from itertools import chain, combinations, islice, product
from typing import Final

from msgspec import Struct

from tlaverify.encodings.instances import instance
from tlaverify.encodings.patterns import Aliases, match_trigger
from tlaverify.encodings.sites import TermSite, generalise, list_sites, remove_primes
from tlaverify.kernel import rules
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import canonical, subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.shapes import is_declared
from tlaverify.kernel.term import Apply, Bound, Kind, Symbol, Term
from tlaverify.kernel.work import at_most

_MAX_INSTANCES: Final = 200
"""For one sequent.  The pairs grow with the square of the calls, so single calls come first."""


class Pairs(Enum):
    """The calls that a lemma with two triggers gets.

    TWINS   a call in the next state, and the same call in this state.
    CLOSED  also each call without bound variables, with another such call or with one that a lemma names.
    """

    TWINS = auto()
    CLOSED = auto()


class _Lemma(Struct, frozen=True):
    """Each trigger consists of one or two calls."""

    fact: Fact
    variables: tuple[Symbol, ...]
    triggers: tuple[tuple[Apply, ...], ...]


def apply_lemmas(hypotheses: Sequence[Term], goal: Term, pairs: Pairs) -> tuple[list[Term], list[Fact]]:
    """The hypotheses with lemmas, and the facts that take their place."""
    stated = [hypothesis for hypothesis in hypotheses if _read_lemmas(hypothesis)]
    lemmas = [*chain(*map(_read_lemmas, stated))]
    operators = {call.op for lemma in lemmas for call in chain(*lemma.triggers)}
    sites = _list_calls([goal, *(h for h in hypotheses if h not in stated)], operators)
    twins = ((site, TermSite(remove_primes(site.term), site.bounds)) for site in sites)
    couples = [(site, twin) for site, twin in twins if twin != site]
    if pairs is Pairs.CLOSED:
        closed = [site for site in sites if not site.bounds]
        couples += combinations(closed, 2)
        couples += product(closed, (s for s in _list_calls(stated, operators) if _is_special_case(s.bounds)))
    groups: list[Sequence[TermSite]] = [*zip(sites), *couples, *(couple[::-1] for couple in couples)]
    aliases = Aliases(hypotheses)
    facts = (fact for group in groups for lemma in lemmas for fact in _instantiate(lemma, group, aliases))
    general = {lemma.fact.term for lemma in lemmas if not _is_special_case(rules.prefix(lemma.fact.term)[0])}
    kept = [part for h in stated for part in rules.split(rules.assume(h)) if part.term not in general]
    instances = {canonical(fact.term): fact for fact in islice(facts, _MAX_INSTANCES)}
    return stated, [*kept, *instances.values()]


def has_lemmas(hypotheses: Iterable[Term]) -> bool:
    """Whether one of the hypotheses is a lemma about a folded operator."""
    return any(map(_read_lemmas, hypotheses))


def _list_calls(formulas: Iterable[Term], operators: set[Symbol]) -> list[TermSite]:
    def is_call(term: Term) -> bool:
        return isinstance(term, Apply) and term.op in operators

    found = (site for formula in formulas for site in list_sites(formula, is_call))
    sites = (site if site.term.free else TermSite(site.term) for site in found)
    return [*{(canonical(site.term), site.bounds): site for site in sites}.values()]


def _is_special_case(bounds: Iterable[Bound]) -> bool:
    r"""Whether a lemma is like ``\A s \in Server : IsQuorum({s}) => ...``.  Such terms are seldom written."""
    return all(bound.domain is not None and is_declared(bound.domain) for bound in bounds)


def _instantiate(lemma: _Lemma, sites: Sequence[TermSite], aliases: Aliases) -> Iterator[Fact]:
    """Two sites have the same bound variables, or only one has any."""
    bounds = max((site.bounds for site in sites), key=len)
    operators = [site.term.op for site in sites if isinstance(site.term, Apply)]
    for trigger in lemma.triggers:
        if [call.op for call in trigger] == operators:
            calls = zip(trigger, sites, strict=True)
            matches = (match_trigger(call, site.term, lemma.variables, aliases) for call, site in calls)
            for found in product(*matches):
                values = {variable: value for part in found for variable, value in part.items()}
                yield generalise(instance(lemma.fact, values), bounds)


@lru_cache(1024)  # obligations share most of their hypotheses
def _read_lemmas(hypothesis: Term) -> tuple[_Lemma, ...]:
    """The conjuncts of a hypothesis that have triggers."""
    with at_most(sys.maxsize, "read a lemma"):  # the caller's budget must not depend on what is cached
        if variables_in(hypothesis, {}):
            return ()
        lemmas = []
        for part in rules.split(rules.assume(hypothesis)):
            variables = tuple(bound.symbol for bound in rules.prefix(part.term)[0])
            if triggers := _choose_triggers(part.term, frozenset(variables)):
                lemmas.append(_Lemma(part, variables, triggers))
        return tuple(lemmas)


def _choose_triggers(lemma: Term, variables: frozenset[Symbol]) -> tuple[tuple[Apply, ...], ...]:
    """A variable that no call has stays quantified."""
    parts = dict.fromkeys(subterms(lemma))
    calls = [part for part in parts if isinstance(part, Apply) and _is_folded_call(part, variables)]
    wanted = frozenset[Symbol]().union(*(call.free for call in calls))
    if whole := [call for call in calls if call.free == wanted]:
        outer = {call for call in whole for other in whole if other != call and other in subterms(call)}
        return tuple((call,) for call in whole if call not in outer)
    return tuple(islice((two for two in combinations(calls, 2) if two[0].free | two[1].free == wanted), 1))


def _is_folded_call(term: Apply, variables: frozenset[Symbol]) -> bool:
    """The sizes of sets have their own laws."""
    is_folded = term.op.kind is Kind.DEFINED and term.op.scope != "FiniteSets"
    return is_folded and bool(term.free) and term.free <= variables
