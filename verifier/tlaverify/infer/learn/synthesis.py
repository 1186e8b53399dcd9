"""Search for an invariant: add a lemma for each counterexample to induction, until there is none."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Final

from tlaverify.infer.clauses.lemma import Lemma
from tlaverify.infer.cti.oracle import CtiOracle
from tlaverify.infer.learn.cover import covers
from tlaverify.infer.learn.directed import violating_state
from tlaverify.infer.learn.generalise import Generaliser
from tlaverify.infer.learn.proof_graph import needed_so_far
from tlaverify.infer.learn.unsat_cores import lemmas_from_causes
from tlaverify.infer.learn.written import inductive_together
from tlaverify.infer.samples.sample import Sample
from tlaverify.kernel.term import Symbol, is_builtin
from tlaverify.states.explore import State

_MAX_ATOMS: Final = (4, 5)
"""The largest number of atoms in a clause.  The second number is used after the first search has failed."""
_MAX_ELEMENTS: Final = (4, 4, 5, 5)
"""The largest number of different elements in a clause, by the tier of its atoms."""
_TIER_COSTS: Final = (0, 1, 4, 5)
_MAX_COST: Final = (6, 9)
_MANY: Final = 6
"""The number of lemmas from which on unneeded ones are removed."""
_MAX_WORK: Final = 25_000_000
"""The largest number of gates, added over all queries: some minutes of solving."""
_FOR_CAUSES: Final = 4
"""How much more work there may be if causes are looked for, with many queries that are answered at once."""
_BEFORE_CAUSES: Final = 0.4
"""The part of the work after which causes are looked for.  Most searches that succeed need a hundredth."""
_MAX_GATES: Final = 1_500_000
"""The largest number of gates in the circuits of all instances together: half a gigabyte."""
_TRIED: Final = 15
"""The number of candidates that are tested for being inductive."""


@dataclass(frozen=True, slots=True)
class Gap:
    """A state that no lemma excludes, and from which a step makes the goal false.

    spent  whether the search ended because its budget was used up.
    """

    where: CtiOracle
    state: State
    spent: bool = False


@dataclass
class Search:
    """Finds lemmas that make a goal inductive in all instances.

    wider    adds atoms to the vocabulary; returns False if there are none left.
    told     called with each new lemma and the number of candidates.
    written  lemmas from the module's text and from hints, which are tried first.
    misread  atoms that lemmas must not use, because their value in the circuit is wrong.
    held     samples that only test whether lemmas are true.
    causes   whether lemmas have to exclude what makes a step go wrong (``from_causes``), if they can.
    longer   whether to allow longer clauses; this is so after the first search has failed.
    overfits whether larger instances have refuted the lemmas repeatedly.  Then lemmas for single sizes may
             hide an invariant among the others.
    budget   multiplies the limit on the SAT solver's work.
    last     the counterexample to induction that was looked at last.
    rounds   the number of counterexamples to induction for which a lemma was looked for.
    pause    the number of rounds after which ``run`` returns; it can be called again with another one.
    """

    instances: list[CtiOracle]
    wider: Callable[[], bool]
    told: Callable[[Lemma, int], None] = lambda lemma, count: None
    written: list[Lemma] = field(default_factory=list)
    lemmas: list[Lemma] = field(default_factory=list)
    banned: set[Lemma] = field(default_factory=set)
    misread: set[int] = field(default_factory=set)
    held: list[Sample] = field(default_factory=list)
    causes: bool = False
    tier: int = 0
    longer: bool = False
    overfits: bool = False
    budget: float = 1.0
    found_for: dict[Lemma, Lemma | None] = field(default_factory=dict)
    last: Gap | None = None
    rounds: int = 0
    pause: int | None = None
    _many: int = _MANY

    def __post_init__(self) -> None:
        self.restart([])

    def restart(self, lemmas: Sequence[Lemma]) -> None:
        """Start again with these lemmas; ``instances`` may have changed."""
        self.lemmas = list(lemmas)
        self.written = [x for x in self.written if all(x.holds_in(i.sample) for i in self.instances)]
        self.generaliser = Generaliser([*(i.sample for i in self.instances), *self.held])

    def run(self, most: int = 80) -> Gap | None:
        """Add lemmas until the goal and all lemmas are inductive; else return a state that no clause
        excludes."""
        while True:
            found = self._counterexample()
            if found is None:
                return None
            where, target, state = found
            self.last = Gap(where, state)
            if self.rounds == self.pause:
                return Gap(where, state, spent=True)
            if self._spent():
                if self._turn_to_causes():
                    continue
                return Gap(where, state, spent=True)
            if self._misread(where, state):
                continue
            if target is not None and len(self.lemmas) >= self._many:
                self.lemmas = self._needed()
                self._many = max(_MANY, len(self.lemmas) + _MANY // 2)
                continue
            self.rounds += 1
            candidates = self._candidates(where, state, target)
            if candidates:
                best = self._choice(candidates)
                if best is not None and not self._is_refuted(best):
                    self.lemmas.append(best)
                    self.found_for[best] = target
                    self.told(best, len(candidates))
            elif not self._admit(where, state, target):
                return Gap(where, state)
            if len(self.lemmas) > most and not self._turn_to_causes():
                return Gap(where, state)

    def _admit(self, where: CtiOracle, state: State, target: Lemma | None) -> bool:
        """Go on although no clause excludes a counterexample to induction; False if that is impossible."""
        if target is not None:
            self.lemmas.remove(target)
            self.banned.add(target)
        elif not self.longer:
            self.longer = True  # start again, because the short clauses were unsuitable
            self._forget_lemmas()
        else:
            return self._turn_to_causes()
        return True

    def _needed(self) -> list[Lemma]:
        """The largest inductive subset of the lemmas if it is enough (Houdini); else what the goal needs."""
        if self.overfits:
            kept = inductive_together(self.instances, self.lemmas)
            if all(i.preserves(kept, None) for i in self.instances):
                return list(kept)
        return needed_so_far(self.instances, self.lemmas, self.found_for)

    def _is_refuted(self, lemma: Lemma) -> bool:
        """Whether a directed search reaches a state in which the lemma is false.  The sample then gets it."""
        for sample in dict.fromkeys((*(i.sample for i in self.instances), *self.held)):
            if not sample.complete and (state := violating_state(lemma, sample)) is not None:
                sample.add(state)
                self.banned.add(lemma)
                self.restart([x for x in self.lemmas if x.holds_in(sample)])
                return True
        return False

    def _turn_to_causes(self) -> bool:
        """Start again with lemmas from causes; False if that was tried."""
        if self.causes:
            return False
        self.causes, self.longer = True, False
        self._forget_lemmas()
        return True

    def _forget_lemmas(self) -> None:
        self.lemmas.clear()
        self.banned.clear()

    def _misread(self, where: CtiOracle, state: State) -> bool:
        """Drop lemmas that are false in this state although they are true in the circuit; returns whether
        there are any."""
        row = where.sample.row(state)
        wrong = {x for x in self.lemmas if x.excludes(where.sample, row)}
        if wrong:
            self.misread |= where.misread(row)
            wrong |= {x for x in self.lemmas if any(y.atom.index in self.misread for y in x.literals)}
            self.banned |= wrong
            self.lemmas = [x for x in self.lemmas if x not in wrong]
        return bool(wrong)

    def _spent(self) -> bool:
        """Whether the search has used up its budget, or that for lemmas without causes.

        It counts gates, not seconds and bytes, so that the search ends with the same lemmas on every machine.
        """
        if not self.causes and self._work > _BEFORE_CAUSES * _MAX_WORK * self.budget:
            return True
        return not self.left or sum(i.size for i in self.instances) > _MAX_GATES

    @property
    def left(self) -> float:
        """The part of the budget that is left, from 1 to 0."""
        return max(0.0, 1 - self._work / (_FOR_CAUSES * _MAX_WORK * self.budget))

    @property
    def _work(self) -> int:
        return sum(i.work for i in self.instances)

    def _counterexample(self) -> tuple[CtiOracle, Lemma | None, State] | None:
        for where in self.instances:
            for target in (None, *self.lemmas):
                state = where.counterexample(self.lemmas, target)
                if state is not None:
                    return where, target, state
        return None

    def _candidates(self, where: CtiOracle, state: State, target: Lemma | None) -> list[Lemma]:
        """Lemmas that exclude the state, the best ones first."""
        here = where.sample.row(state)
        known = [x for x in self.written if x not in self.banned and x.excludes(where.sample, here)]
        if fitting := [x for x in known if self._is_inductive(x)]:
            return fitting
        if self.causes:
            causes = lemmas_from_causes(where, state, target, self.generaliser, self.misread)
            if found := [x for x in causes if x not in self.banned]:
                return found
        relevant = where.slice(state, target)
        near = [x for x in known if where.sample.variables(x.literals[0].atom) & relevant]
        return near or self._any(where, state, relevant) or known

    def _any(self, where: CtiOracle, state: State, relevant: frozenset[Symbol]) -> list[Lemma]:
        """The lemmas of lowest cost that exclude the state.

        Each atom costs 1.  Atoms of higher tiers cost more, and so do variables that are not ``relevant``.
        """
        every, out = frozenset(where.sample.instance.system.variables), dict[Lemma, None]()
        for cost in range(1, _MAX_COST[self.longer] + 2):
            enough = bool(out)
            if cost <= _MAX_COST[self.longer]:
                out.update(dict.fromkeys(self._of_cost(where, state, relevant, cost)))
            if not out and relevant != every:
                out.update(dict.fromkeys(self._of_cost(where, state, every, cost - 1)))
            # a lemma about all subsets is hard to prove, and mostly has a simpler form of the next cost
            subsets = any(is_builtin(s, "SUBSET") for x in out if len(x.literals) > cost for s in x.sorts)
            if enough or (out and not subsets):
                break
        return sorted(out, key=lambda x: x.weight)

    def _of_cost(
        self, where: CtiOracle, state: State, variables: frozenset[Symbol], cost: int
    ) -> Iterator[Lemma]:
        sample = self._widest(where.sample)
        for tier, own in enumerate(_TIER_COSTS):
            if not 0 < cost - own <= _MAX_ATOMS[self.longer]:
                continue
            while self.tier < tier and self.wider():
                self.tier += 1
                self.generaliser.forget()
            if self.tier < tier:
                break
            row, here = sample.row(state), where.sample.row(state)
            allowed = sum(
                1 << i for i, (atom, _) in enumerate(sample.ground)
                if atom.tier <= tier and atom.index not in self.misread
                and sample.variables(atom) <= variables
            )
            for cover in covers(sample, row, allowed, cost - own, _MAX_ELEMENTS[tier]):
                lemma = self.generaliser.lemma(sample, row, cover)
                if lemma and lemma not in self.banned and lemma.excludes(where.sample, here):
                    yield lemma

    def _widest(self, sample: Sample) -> Sample:
        """The sample with the same constants and the largest range of numbers.

        It contains the state, too, and fewer formulas are true in it by chance.
        """
        constants = sample.instance.constants
        same = [i.sample for i in self.instances if i.sample.instance.constants == constants]
        return max(same, key=lambda s: len(s.bounds.numbers))

    def _choice(self, candidates: Sequence[Lemma]) -> Lemma | None:
        """The first candidate that is inductive relative to the present lemmas, else the simplest one.

        None if the circuits cannot express any of the tested candidates; these are banned.
        """
        others = []
        for lemma in candidates[:_TRIED]:
            inductive = self._is_inductive(lemma)
            if inductive:
                return lemma
            if inductive is None:
                self.banned.add(lemma)
            else:
                others.append(lemma)
        for lemma in others:
            if all(i.can_say(lemma) for i in self.instances):
                return lemma
            self.banned.add(lemma)
        return None

    def _is_inductive(self, lemma: Lemma) -> bool | None:
        """Whether the lemma is inductive relative to the present lemmas; None if a circuit cannot express it.

        Most candidates fail in the first instance, so that the other circuits need not contain them.
        """
        for where in self.instances:
            if not where.can_say(lemma):
                return None
            if not where.preserves((*self.lemmas, lemma), lemma):
                return False
        return True
