"""The learner that proposes only short clauses, and learns from the ones that are not inductive.

If no short clause excludes a state, every invariant of short clauses holds in that state, and therefore in
its successor. Both states then join the sample, where they refute clauses that held only by chance.

Source: Neider et al., "Sorcar: property-driven algorithms for learning conjunctive invariants" (SAS 2019).
"""

from __future__ import annotations

from tlaverify.models.states.problems import NotExplored
from tlaverify.models.states.walks import spread
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.clauses.statement import state_lemma
from tlaverify.search.infer.clauses.without_numbers import keeps_numbers
from tlaverify.search.infer.cti.oracle import CTI
from tlaverify.search.infer.learn.cover import CoverSearch
from tlaverify.search.infer.learn.generalise import make_refuter
from tlaverify.search.infer.learn.learner import Learner, SynthesisState


class Sorcar(Learner, frozen=True, kw_only=True):
    """``walks`` is the number of random walks that start from the states of an abandoned lemma's CTI."""

    max_atoms: int
    max_elements: int
    max_candidates: int
    walks: int

    def propose_candidates(self, cti: CTI, state: SynthesisState) -> list[Lemma]:
        """Return the shortest clauses that exclude the CTI; within its slice, if possible."""
        if written := state.select_written(cti):
            return written
        sample, row = cti.oracle.sample, cti.row
        with_numbers: list[Lemma] = []  # the last resort, because solvers have no trigger for a number
        for variables in dict.fromkeys((cti.oracle.slice(cti), frozenset(sample.instance.system.variables))):
            usable = state.select_usable(sample, 1, variables)
            refute = make_refuter(state.generaliser, sample, row, usable)
            for size in range(1, self.max_atoms + 1):
                search = CoverSearch(sample, row, self.max_elements, refute, self.max_candidates)
                found = search.run(usable, size)
                lemmas = dict.fromkeys(state.generaliser.build_lemma(sample, row, cover) for cover in found)
                allowed = cti.list_violated(x for x in lemmas if x and x not in state.banned)
                new = sorted(allowed, key=lambda x: x.weight)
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
