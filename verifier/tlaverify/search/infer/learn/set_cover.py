"""The learners that find clauses by set cover.  These exclude a CTI and hold in all sampled states."""

from collections.abc import Iterator, Sequence
from typing import Final

from tlaverify.kernel.term import Symbol, is_builtin
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.states.walks import spread
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.clauses.statement import state_lemma
from tlaverify.search.infer.clauses.without_numbers import keeps_numbers
from tlaverify.search.infer.cti.oracle import CTI
from tlaverify.search.infer.learn.cover import CoverSearch
from tlaverify.search.infer.learn.generalise import make_refuter
from tlaverify.search.infer.learn.learner import Learner, SynthesisState

_MAX_REFUTATIONS: Final = 60
"""Each refutation evaluates a clause in the samples, so one counterexample gets a limited number."""


class SetCover(Learner, frozen=True, kw_only=True):
    """Proposes the cheapest clauses.

    A clause costs 1 for each atom, plus the cost of its highest tier, plus 1 if it leaves the CTI's slice.

    max_elements  for each tier, the largest number of distinct elements in a clause.
    """

    max_atoms: int
    max_cost: int
    tier_costs: Sequence[int]
    max_elements: Sequence[int]

    def propose_clauses(self, cti: CTI, state: SynthesisState, written: list[Lemma]) -> list[Lemma]:
        # a written predicate may be much harder to prove than the clause that this CTI needs
        if resolving := [x for x in super().propose_clauses(cti, state, written) if state.resolves(x, cti)]:
            return resolving
        relevant, every = cti.oracle.slice(cti), frozenset(cti.oracle.sample.instance.system.variables)
        out: dict[Lemma, None] = {}
        for cost in range(1, self.max_cost + 2):
            enough = bool(out)
            if cost <= self.max_cost:
                out.update(dict.fromkeys(self._list_clauses_of_cost(cti, state, relevant, cost)))
            if not out and relevant != every:
                out.update(dict.fromkeys(self._list_clauses_of_cost(cti, state, every, cost - 1)))
            # a lemma over all subsets is hard to prove; the next cost level usually has a simpler one
            subsets = any(is_builtin(s, "SUBSET") for x in out if len(x.literals) > cost for s in x.sorts)
            if enough or (out and not subsets):
                break
        return sorted(out)

    def _list_clauses_of_cost(
        self, cti: CTI, state: SynthesisState, variables: frozenset[Symbol], cost: int
    ) -> Iterator[Lemma]:
        constants = cti.oracle.sample.instance.constants
        same = (o.sample for o in state.oracles if o.sample.instance.constants == constants)
        sample = max(same, key=lambda s: len(s.bounds.numbers))  # more numbers: fewer chance matches
        for tier, tier_cost in enumerate(self.tier_costs):
            if not 0 < cost - tier_cost <= self.max_atoms:
                continue
            while state.grammar.tier < tier:
                if not state.grammar.extend():
                    return
                state.generaliser.forget()
            row, usable = sample.compute_row(cti.before), state.select_usable(sample, tier, variables)
            refuter = make_refuter(state.generaliser, sample, row, usable, _MAX_REFUTATIONS)
            refute = refuter if state.model in state.held else lambda _: None
            found = CoverSearch(sample, row, self.max_elements[tier], refute).run(usable, cost - tier_cost)
            lemmas = (state.generaliser.build_lemma(sample, row, cover) for cover in found)
            allowed = (x for x in lemmas if x and x not in state.banned)
            # A lemma excludes the state from which it was generalised, but perhaps not in other bounds.
            yield from allowed if sample is cti.oracle.sample else cti.list_violated(allowed)


class Sorcar(Learner, frozen=True, kw_only=True):
    """Proposes only short clauses, and learns from the ones that are not inductive.

    If no short clause excludes a state, every invariant of short clauses holds in that state, and therefore
    in its successor. Both states then join the sample, where they refute clauses that held only by chance.
    ``walks`` is the number of random walks that start from them.

    Source: Neider et al., "Sorcar: property-driven algorithms for learning conjunctive invariants" (SAS'19).
    """

    max_atoms: int
    max_elements: int
    max_candidates: int
    walks: int

    def propose_candidates(self, cti: CTI, state: SynthesisState) -> list[Lemma]:
        """Return the shortest clauses that exclude the CTI; within its slice, if possible."""
        if written := state.select_excluding(cti, state.written):
            return written
        sample, row = cti.oracle.sample, cti.row
        with_numbers: list[Lemma] = []  # the last resort, because solvers have no trigger for a number
        for variables in dict.fromkeys((cti.oracle.slice(cti), frozenset(sample.instance.system.variables))):
            usable = state.select_usable(sample, 1, variables)
            refute = make_refuter(state.generaliser, sample, row, usable)
            for size in range(1, self.max_atoms + 1):
                search = CoverSearch(sample, row, self.max_elements, refute, self.max_candidates)
                found = search.run(usable, size)
                lemmas = (state.generaliser.build_lemma(sample, row, cover) for cover in found)
                new = sorted(state.select_excluding(cti, lemmas))
                if provable := [x for x in new if not keeps_numbers(state_lemma(x))]:
                    return provable
                with_numbers = with_numbers or new
        return with_numbers

    def abandon(self, lemma: Lemma, cti: CTI, state: SynthesisState) -> None:
        super().abandon(lemma, cti, state)
        sample, both = cti.oracle.sample, (cti.before, cti.oracle.read_successor(cti))
        try:
            sample.add(*spread(sample.instance, self.walks, sample.bounds, both))
        except NotExplored:
            sample.add(*both)
        state.restart(x for x in state.lemmas if x.holds_in(sample))
