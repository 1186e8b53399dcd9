"""Examine the facts of a premise about the constants, and the sizes that they leave to its sets."""

from collections.abc import Iterator, Sequence
from functools import partial
from math import inf
from typing import Final

from msgspec import Struct

from tlaverify.check.session.vacuity.consistency import BOUNDED, CONTRADICTORY, UNDECIDED, VACUOUS, name_facts
from tlaverify.check.session.vacuity.examples import ExampleSearch
from tlaverify.check.session.vacuity.finding import EXAMPLE_HINT, Vacuity
from tlaverify.check.session.vacuity.refuter import Refuter
from tlaverify.explain.vacuity.assumptions import list_sets, states_emptiness, without_fixed_values
from tlaverify.explain.vacuity.contradiction import with_facts
from tlaverify.explain.vacuity.sets import ConstantSet
from tlaverify.kernel.deep import deeply
from tlaverify.kernel.hypotheses import assume
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import Hypothesis, Obligation
from tlaverify.kernel.term import Kind, Term, ref
from tlaverify.kernel.verdict import Refuted
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.modelcheck.results import ASSUMPTIONS
from tlaverify.models.states.constants.sizes import list_bounded
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts

_WORK_AFTER_DOUBT: Final = 0.2
"""In nominal seconds."""


class _Core(Struct, frozen=True):
    """Facts that are proved to contradict a wish; ``is_hard`` if that took a thorough search."""

    facts: tuple[Hypothesis, ...]
    is_hard: bool


class ConstantsCheck:
    """The facts of one context.  A *wish* is a further formula that a good example satisfies.

    system    supplies instances, as for ``ExampleSearch.find``.
    ranged    the sets that the property ranges over.  The other sets of the facts need only one element.
    is_brief  whether to leave a doubt instead of searching long.
    """

    def __init__(
        self,
        context: Obligation,
        system: TransitionSystem | None,
        ranged: Sequence[ConstantSet],
        examples: ExampleSearch,
        refuter: Refuter,
        *,
        is_brief: bool,
    ) -> None:
        self._context: Final = context
        self._facts: Final = context.hypotheses
        self._system: Final = system
        self._examples: Final = examples
        self._refuter: Final = refuter
        self._is_brief = is_brief
        declared = deeply(partial(list_sets, self._facts, context.definitions))
        others = (ConstantSet(symbol.name, ref(symbol)) for symbol in declared)
        sets = dict.fromkeys((*ranged, *others))
        self._sets: Final = [one for one in sets if not self._is_plainly_empty(one)]
        self._ranged: Final = [one for one in ranged if one in self._sets and one.needs_two]
        self.plain_bounds: Final = tuple(_bound_to_nothing(one) for one in ranged if one not in self._sets)

    def _is_plainly_empty(self, one: ConstantSet) -> bool:
        """Whether a fact says so, or no constant can change it.  Such a set is meant to be empty."""
        definitions = self._context.definitions
        if all(symbol.kind is not Kind.CONSTANT for symbol in symbols_in(one.term, definitions)):
            return True
        return any(states_emptiness(fact, one.term, definitions) for fact in self._facts)

    def has_good_example(self) -> bool:
        """Whether one example satisfies the facts and all wishes.  Then there are only ``plain_bounds``."""
        wishes = [one.has_two if one in self._ranged else one.has_one for one in self._sets]
        return self._examples.find(self._add(wishes), self._system)

    def check_facts(self) -> Vacuity | None:
        """The contradiction among the facts, or a doubt; None if they have any example."""
        found = self._decide([])
        if isinstance(found, _Core):
            return Vacuity(CONTRADICTORY, ASSUMPTIONS, found.facts)
        return None if found else Vacuity(UNDECIDED, ASSUMPTIONS, self._facts, hint=EXAMPLE_HINT)

    def check_sets(self) -> list[Vacuity]:
        """What keeps the sets from having the wished sizes, for facts that have an example."""
        findings = [*self.plain_bounds]
        free = []
        end = inf
        for one in self._sets:
            found = self._check_set(one)
            if found is not None:
                findings.append(found)
            elif one in self._ranged:
                free.append(one)
            if found is not None and found.code == UNDECIDED:
                # The other sets mostly have the same obstacle, so only cheap evidence is worth looking for.
                self._is_brief = True
                end = min(end, self._refuter.spent + _WORK_AFTER_DOUBT)
            if self._refuter.spent > end or (found is not None and found.is_evidence):
                return findings
        return [*findings, *self._check_together(free)]

    def _check_set(self, one: ConstantSet) -> Vacuity | None:
        is_ranged = one in self._ranged
        if is_ranged and self._examples.knows(self._add([one.has_two])):
            return None
        found = self._decide([one.has_one])
        if isinstance(found, _Core) and not self._is_meant_to_be_empty(one, found):
            cause = f", because of {name_facts(found.facts)}" if found.facts else ""
            hint = f"correct that, or write ASSUME {one.name} = {{}} if the set is meant to be empty"
            return Vacuity(VACUOUS, ASSUMPTIONS, found.facts, f"{one.name} must be empty{cause}", hint)
        if isinstance(found, _Core):
            return _bound_to_nothing(one, found.facts) if is_ranged else None
        if not found:
            return self._doubt_size(one, "an element")
        found = self._decide([one.has_two]) if is_ranged else True
        if isinstance(found, _Core):
            return Vacuity(BOUNDED, ASSUMPTIONS, found.facts, f"{one.name} has at most 1 element")
        return None if found else self._doubt_size(one, "two elements")

    def _check_together(self, sets: Sequence[ConstantSet]) -> Iterator[Vacuity]:
        """Each of the sets can have two elements, but perhaps only at the cost of another."""
        wanted = self._add([one.has_two for one in sets])
        if len(sets) < 2 or self._examples.find(wanted, self._system):
            return
        if self._refuter.ask(wanted, wanted.hypotheses).proved:
            core = self._refuter.minimise(wanted, wanted.hypotheses)
            names = [one.name for one in sets if one.has_two in {fact.statement for fact in core}]
            blamed = tuple(fact for fact in core if fact in self._facts)
            yield Vacuity(BOUNDED, ASSUMPTIONS, blamed, f"{' or '.join(names)} has at most 1 element")

    def _doubt_size(self, one: ConstantSet, wanted: str) -> Vacuity:
        """A doubt, unless a fact plainly bounds the set.  ``Cardinality(S) = 1`` alone proves no bound."""
        for fact in self._facts:
            if isinstance(fact.statement, Term) and self._system is not None:
                for part in all_conjuncts(fact.statement, self._system.own):
                    if any(one.term == ref(symbol) for symbol in list_bounded(part, self._system)):
                        return Vacuity(BOUNDED, ASSUMPTIONS, (fact,), show(part, ONE_LINE))
        reason = f"no example was found in which {one.name} has {wanted}"
        return Vacuity(UNDECIDED, ASSUMPTIONS, (), reason, EXAMPLE_HINT)

    def _is_meant_to_be_empty(self, one: ConstantSet, core: _Core) -> bool:
        """Whether the set is empty only because the module plainly fixes a value."""
        definitions = self._context.definitions
        wanted = self._add([one.has_one])
        general = [without_fixed_values(fact, definitions) for fact in wanted.hypotheses]
        return not self._refuter.ask(wanted, general, core.is_hard).proved

    def _decide(self, wishes: Sequence[Term]) -> _Core | bool:
        """The facts that contradict the wishes; else whether an example of all was found."""
        wanted = self._add(wishes)
        if self._examples.find(wanted, self._system):
            return True
        is_hard = not self._refuter.ask(wanted, wanted.hypotheses).proved
        if is_hard:
            if self._is_brief or self._examples.is_hopeless(wanted):
                return False
            if self._examples.find_large(wanted, self._system):
                return True
            result = self._refuter.ask(wanted, wanted.hypotheses, thoroughly=True)
            if isinstance(result.verdict, Refuted):
                self._examples.admit(wanted)
            if not result.proved:
                return isinstance(result.verdict, Refuted)
        core = self._refuter.minimise(wanted, wanted.hypotheses, is_hard)
        return _Core(tuple(fact for fact in core if fact in self._facts), is_hard)

    def _add(self, wishes: Sequence[Term]) -> Obligation:
        wished = [assume(wish, self._context.definitions) for wish in wishes]
        return with_facts(self._context, [*self._facts, *wished])


def _bound_to_nothing(one: ConstantSet, facts: tuple[Hypothesis, ...] = ()) -> Vacuity:
    return Vacuity(BOUNDED, ASSUMPTIONS, facts, f"{one.name} is empty")
