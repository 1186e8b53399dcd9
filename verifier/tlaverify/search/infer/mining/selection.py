"""Add lemmas to an invariant until no spliced state is a counterexample to induction."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import chain, cycle, islice
from typing import Final

from tlaverify.induction.assumptions.missing_assumptions import IS_FINITE
from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.evidence.splicing import TRIES, Spliced
from tlaverify.induction.problem.counting import list_counted_sets
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.meter import checkpoint
from tlaverify.kernel.term import Apply, Symbol, Term, ref
from tlaverify.models.systems.unfold import all_conjuncts
from tlaverify.search.infer.mining.mine import GROUP, Mine, split_universal, spread

_RETRIES: Final = 2 * TRIES
"""After a failure of the prover, the counterexample is one that ``TRIES`` states have missed."""
_MAX_TRIALS: Final = 3
"""An action seldom breaks a conjunct for three reasons, so more lemmas in a row mostly fit by chance."""
_MAX_BOUNDS: Final = 8
"""Each costs the prover a row, whether the goal needs it or not."""
_MAX_LEMMAS: Final = 16
_MAX_ROUNDS: Final = 20
"""A selection that needs more lemmas or rounds is probably enumerating special cases."""
_MAX_SECONDS: Final = 8.0
"""The nominal seconds for which one goal may select lemmas while the others wait.  Most need less."""
_MAX_DROPPED: Final = 5
"""After so many lemmas have turned out hopeless, the goal probably needs one that is no short clause."""
_MAX_SUPPORT: Final = 5
"""A mined lemma that needs more lemmas than this is usually false in a state that no walk has reached."""
_CLOSE_SECOND: Final = 0.9
"""A candidate that excludes this share of what the best one excludes is as good.

The counterexamples are only a sample.
"""


class FactSelection:
    """The lemmas for one goal.

    known    formulas that are proved, and that each step may assume.
    list_proved  returns the lemmas that other goals have proved so far.  The search prefers them.
    types    for some variables, ever weaker types.  A conjunct needs one for each variable that it depends
             on.
    support  for the goal and each lemma, the lemmas that were added for its sake.
    spare    lemmas that no counterexample has called for.  They are dropped as soon as they fail.
    banned   formulas that must not become lemmas.
    """

    def __init__(
        self,
        mine: Mine,
        goal: Term,
        known: Sequence[Term],
        types: Mapping[Symbol, Sequence[Term]],
        list_proved: Callable[[], Sequence[Term]],
    ) -> None:
        self._is_guessing = False
        """Whether the last lemmas that were added have left counterexamples."""
        self.seconds = _MAX_SECONDS
        self.is_late = False
        """Whether ``complete`` has last failed because of ``seconds`` or of a setback.  It can then go on."""
        self._mine, self._goal, self._known, self._types = mine, goal, known, types
        self._list_proved = list_proved
        self.support: Final[dict[Term, list[Term]]] = {goal: []}
        self.banned: Final = {goal}
        self.spare: Final[set[Term]] = set()
        self._witnesses: list[Spliced] = []
        """The counterexamples for which lemmas were added.  The pool may have forgotten them."""
        self._spliced: set[Term] = set()
        self._rounds = self._dropped = 0
        self._required: set[Term] = set()
        """The lemmas that were added after a failure of the prover."""

    @property
    def proved(self) -> Sequence[Term]:
        return self._list_proved()

    @property
    def lemmas(self) -> list[Term]:
        """The lemmas on which the goal depends, the nearest first."""
        found = [self._goal]
        for target in found:  # grows during the iteration
            needed = [*self.support.get(target, ()), *self._list_types(target)]
            found += (x for x in dict.fromkeys(needed) if x not in found and x not in self.banned)
        return found[1:]

    def _list_types(self, target: Term) -> Iterator[Term]:
        system = self._mine.system
        needed = get_dependencies(system).reach(variables_in(target, system.definitions))
        for counted in list_counted_sets(target, system.definitions):
            if counted in [*map(ref, system.variables)]:  # no counterexample can show that it must be finite
                yield Apply(IS_FINITE, (counted,))
        for variable, types in self._types.items():
            if variable in needed:
                allowed = [type_ for type_ in types if type_ not in self.banned]
                yield from sorted(allowed, key=lambda type_: type_ not in self.proved)[:1]

    def list_unused_proved(self, target: Term) -> list[Term]:
        """The proved formulas that the invariant lacks, and that share a variable with the target."""
        definitions, lemmas = self._mine.system.definitions, self.lemmas
        own = set(variables_in(target, definitions))
        unused = (x for x in self.proved if x not in lemmas and x not in self.banned)
        return [x for x in unused if not own.isdisjoint(variables_in(x, definitions))]

    def add_bounds(self, action: int | None) -> None:
        """Add bounds that need no lemma.  The counterexamples that call for them may lie beyond all walks."""
        mine, goal, definitions = self._mine, self._goal, self._mine.system.definitions
        causes = mine.splicer.find_causes(goal, [] if action is None else [action])
        known = {*self.banned, *self.lemmas, *chain(*map(split_universal, all_conjuncts(goal, definitions)))}
        related = (
            b for b in mine.bounds if b not in known and causes.issuperset(variables_in(b, definitions))
        )
        new = list(islice(filter(self._is_inductive, related), _MAX_BOUNDS))
        self.spare.update(new)
        self.require(goal, new)

    def require(self, target: Term, lemmas: Sequence[Term]) -> None:
        """Add lemmas that the prover may need, although no counterexample calls for them."""
        self.support.setdefault(target, []).extend(lemmas)
        self._required.update(lemmas)

    @property
    def invariant(self) -> list[Term]:
        return [self._goal, *self.lemmas, *self._known]

    def is_inductive(self) -> bool:
        """Whether splicing finds no counterexample to the present invariant."""
        return next(self._list_failures(), None) is None

    def complete(self) -> bool:
        """Add and drop lemmas until no counterexample is left.  Returns False if the goal keeps one."""
        deadline = get_seconds_spent() + self.seconds
        self.is_late = self._is_guessing = False
        while (failure := next(self._list_failures(), None)) is not None:
            checkpoint()
            self._rounds += 1
            if self._is_exhausted():
                return False
            if get_seconds_spent() > deadline or self._is_guessing:
                self.is_late = True
                return False
            target = failure[0]
            is_excluded = not self._is_hopeless(target) and self._exclude(*failure)
            if not is_excluded and not self.drop(target):
                return False
        self._prune()
        return True

    def _is_exhausted(self) -> bool:
        own_lemmas = {*self.lemmas} - self.spare - {*self.proved}
        return self._rounds > _MAX_ROUNDS or len(own_lemmas) > _MAX_LEMMAS or self._dropped > _MAX_DROPPED

    def _is_hopeless(self, target: Term) -> bool:
        """Whether a conjunct with a counterexample is worth no further lemma."""
        if target in self.spare:
            return True
        is_mined = target not in (self._goal, *self._known, *self._mine.written)
        return is_mined and len(self.support.get(target, ())) >= _MAX_SUPPORT

    def drop(self, lemma: Term) -> bool:
        """Ban a lemma.  Returns False if it is the goal, or if all steps assume it."""
        self.banned.add(lemma)
        if lemma not in self.spare:
            self._dropped += 1
        return lemma != self._goal and lemma not in self._known

    def strengthen(self, target: Term, action: int | None, exact: Sequence[Spliced]) -> bool:
        """Look harder for a missing lemma, because the prover has failed for this target and action.

        exact  states that a solver has found.  Splicing misses those that need several changes at once.
        """
        splicer = self._mine.splicer
        for number in splicer.list_actions_on(target) if action is None else [action]:
            splicer.splice(self.invariant, splicer.find_causes(target, [number]), _RETRIES)
            states = splicer.select_satisfying(self.invariant, exact)
            states += splicer.select_satisfying(self.invariant)
            for undefined in (False, True):
                found = splicer.find_counterexamples(target, states, number, undefined)
                if found and self._exclude(target, number, found):
                    self._required.add(self.support[target][-1])
                    return True
        return False

    def is_consequence(self) -> bool:
        """Whether the lemmas seem to imply the goal in each single state."""
        others, splicer = self.invariant[1:], self._mine.splicer
        splicer.splice(others, set(variables_in(self._goal, self._mine.system.definitions)), TRIES)
        states = splicer.select_satisfying(others)
        return splicer.select_satisfying([self._goal], states) == states

    def _list_failures(self) -> Iterator[tuple[Term, int, list[Spliced]]]:
        """Triples of a conjunct, an action, and the counterexamples to its consecution."""
        splicer, invariant = self._mine.splicer, self.invariant
        witnesses = splicer.select_satisfying(invariant, self._witnesses)
        states = witnesses + splicer.select_satisfying(invariant)
        # The newest lemma comes first: if it is hopeless, the search should not build on it.
        for target in (x for x in reversed((self._goal, *self.lemmas)) if x not in self.proved):
            actions = splicer.list_actions_on(target)
            if target not in self._spliced:
                self._spliced.add(target)
                splicer.splice(invariant, splicer.find_causes(target, actions), TRIES)
                states = witnesses + splicer.select_satisfying(invariant)
            for action in actions:
                if found := splicer.find_counterexamples(target, states, action):
                    yield target, action, found

    def _exclude(self, target: Term, action: int, found: list[Spliced]) -> bool:
        """Add lemmas that exclude these counterexamples and those nearby.  Returns False if none does.

        The first lemma often fits by chance.  Then counterexamples nearby satisfy it, and the lemma that
        excludes those makes it unnecessary.  So it is gone before the search tries to make it inductive.
        """
        splicer, invariant = self._mine.splicer, self.invariant
        known = self._mine.remedies.get((target, action), [])
        if self.banned.isdisjoint(known) and not splicer.select_satisfying(known, found):
            self._witnesses += spread(found)
            self.support.setdefault(target, []).extend(known)
            return True
        causes = splicer.find_causes(target, [action])
        chosen: list[Term] = []
        seen: list[Spliced] = []
        deadline = get_seconds_spent() + self.seconds / 2  # one search for a clause can take seconds
        while found and len(chosen) < _MAX_TRIALS:
            if get_seconds_spent() > deadline:
                break
            group = self._vary_counterexamples(target, action, found, [*chosen, *invariant])
            seen += group
            if (lemma := self._choose_best(group, seen, causes)) is None:
                break
            chosen.append(lemma)
            near = splicer.splice([*chosen, *invariant], causes, TRIES, around=seen)
            found = splicer.find_counterexamples(
                target, near + splicer.select_satisfying(chosen, [*group, *found]), action
            )
        for lemma in list(chosen):
            others = [other for other in chosen if other != lemma]
            if splicer.select_satisfying(others, seen) == splicer.select_satisfying(chosen, seen):
                chosen = others
        self._witnesses += seen
        self._is_guessing = bool(found)
        self._mine.remedies[target, action] = chosen
        self.support.setdefault(target, []).extend(chosen)
        return bool(chosen)

    def _choose_best(self, group: list[Spliced], seen: list[Spliced], causes: set[Symbol]) -> Term | None:
        """The lemma that excludes most of the group, and then most of all counterexamples seen."""
        mine = self._mine

        def count(candidates: Sequence[Term], states: list[Spliced] = group) -> dict[Term, int]:
            allowed = (c for c in candidates if c not in self.banned)
            return {c: len(states) - len(mine.splicer.select_satisfying([c], states)) for c in allowed}

        counts = count([*self.proved, *mine.written])
        states = [(spliced.walks, spliced.state) for spliced in group]

        # The first state's instance compiles all conjectures, so prefer the same one.
        order = {walks: number for number, walks in enumerate(mine.evidence, 1)}
        group = sorted(group, key=lambda spliced: -order.get(spliced.walks, 0))
        if not any(excluded == len(group) and self._is_inductive(c) for c, excluded in counts.items()):
            counts |= count(mine.find_conjectures(group, causes, self.banned))
        if len(group) not in counts.values():
            laws = filter(mine.is_true, mine.conjectures.laws)
            counts |= count([*mine.clauses.find_excluding(states, causes, self.banned), *laws])
        if not any(counts.values()):
            counts |= count(mine.find_conjectures(group, set(mine.system.variables), self.banned))
        if not any(counts.values()):
            counts |= count(mine.clauses.find_excluding(states, set(mine.system.variables), self.banned))
        if not any(counts.values()):
            return None
        best = _list_leaders(count(_list_leaders(counts), seen))
        return self._choose_strongest(next(filter(self._is_inductive, best), best[0]), best)

    def _choose_strongest(self, lemma: Term, candidates: Sequence[Term]) -> Term:
        """Of the candidates that imply the lemma in the pool and read no other variable, the strongest."""
        splicer, definitions = self._mine.splicer, self._mine.system.definitions
        if lemma in self.proved or lemma in self._mine.written:
            return lemma
        own, allowed = {*variables_in(lemma, definitions)}, {*splicer.select_satisfying([lemma])}
        for other in candidates:
            if (
                own.issuperset(variables_in(other, definitions))
                and (fewer := {*splicer.select_satisfying([other])}) < allowed
            ):
                lemma, allowed = other, fewer
        return lemma

    def _vary_counterexamples(
        self, target: Term, action: int, found: list[Spliced], invariant: list[Term]
    ) -> list[Spliced]:
        """Counterexamples that differ in all that does not matter.

        A lemma excludes them only for a reason.
        """
        kept = spread(found)
        starts = islice(cycle(kept), GROUP - len(kept))
        return kept + [self._mine.splicer.vary(start, invariant, target, action) for start in starts]

    def _is_inductive(self, lemma: Term) -> bool:
        """Whether the lemma would need no further lemma, as far as the pool shows."""
        if lemma in self.proved:
            return True
        splicer = self._mine.splicer
        pool = splicer.select_satisfying(self.invariant)
        states = splicer.select_satisfying([lemma], pool[-TRIES:])
        return not any(splicer.find_counterexamples(lemma, states, n) for n in splicer.list_actions_on(lemma))

    def _prune(self) -> None:
        """Drop the lemmas that later ones have made unnecessary."""
        for lemma in self.lemmas:
            users = [own for own in self.support.values() if lemma in own]
            if lemma in self._required or not users:
                continue
            before = {target: list(own) for target, own in self.support.items()}
            # The lemmas that it needed may still serve others.
            for own in users:
                own.remove(lemma)
                own += (x for x in before.get(lemma, ()) if x not in own)
            if next(self._list_failures(), None) is not None:
                self.support.update(before)


def _list_leaders(counts: Mapping[Term, int]) -> list[Term]:
    """The candidates that exclude about as many states as the best one."""
    return [c for c, excluded in counts.items() if excluded >= _CLOSE_SECOND * max(counts.values())]
