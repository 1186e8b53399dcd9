"""Search among short clauses only, and learn from those that are not inductive.

Where few of the reachable states can be listed, many clauses are true of them by chance.  The ordinary search
builds on these, and always finds a longer clause for the next counterexample to induction.

This search has few clauses to choose from.  If none of them excludes a state, every invariant made of them
holds in that state, and thus in its successor.  So both count as reachable from then on, and refute all
clauses that are false in them.  If the short clauses contain an inductive invariant, one is found.

Source: D. Neider, S. Saha, P. Garg and P. Madhusudan, "Sorcar: property-driven algorithms for learning
conjunctive invariants", SAS 2019.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import chain
from typing import Final

from tlaverify.infer.clauses.lemma import Lemma
from tlaverify.infer.cti.oracle import CtiOracle
from tlaverify.infer.grammar.conjuncts import formulas_of_conjuncts
from tlaverify.infer.grammar.from_types import (
    constant_relations,
    formulas_of_sets,
    formulas_of_text,
    formulas_of_types,
)
from tlaverify.infer.grammar.sequences import formulas_of_sequences
from tlaverify.infer.grammar.units import AbstractTypes
from tlaverify.infer.grammar.vocabulary import AtomTable
from tlaverify.infer.learn.cover import Refute, covers
from tlaverify.infer.learn.finder import Finder
from tlaverify.infer.learn.proof_graph import ProofGraph
from tlaverify.infer.learn.synthesis import Search
from tlaverify.infer.learn.written import written_lemmas
from tlaverify.infer.problem.type_structure import TypeStructure
from tlaverify.infer.samples.sample import Sample, ones
from tlaverify.infer.samples.sampling import spread
from tlaverify.kernel.term import is_builtin
from tlaverify.states.explore import State
from tlaverify.states.problems import NotListed

_MAX_ATOMS: Final = 3
_MAX_ELEMENTS: Final = 3
_CANDIDATES: Final = 12
_MAX_ROUNDS: Final = 300
"""The largest number of counterexamples to induction."""
_AFTER: Final = 200
"""The number of random walks from a state that counts as reachable from now on."""
_STEPS: Final = 400_000
"""The largest number of formulas for the steps of an instance."""


class ShortFinder(Finder):
    """Searches long behaviours with few atoms: none about a single number, and none about any subset."""

    def _first_samples(self) -> list[Sample]:
        first, *self._held = self.instances.deep()
        return [first]

    def _search(self, samples: Sequence[Sample], budget: float) -> Search:
        problem, system, types = self.problem, self.problem.system, self.problem.typing.types
        texts = (system.next, problem.searched, *problem.additions.hints, *problem.steps)
        samples = [*samples, *self._held]
        self.vocabulary = AtomTable(samples, [self._trials(self.inductions[0]), *([] for _ in self._held)])
        of_types = chain(formulas_of_types(system, types, ()), formulas_of_sequences(system, types))
        plain = chain(
            filter(AbstractTypes(problem).agree, of_types), formulas_of_sets(system, types),
            formulas_of_text(system, texts, types),
        )
        variants = formulas_of_text(system, texts, types, variants=True)
        numeric = TypeStructure(system.definitions).is_number
        varied = chain(
            formulas_of_conjuncts(system, types),
            (f for f in variants if not any(b.domain and numeric(b.domain) for b in f.parameters)),
        )
        for tier, formulas in enumerate((plain, varied)):
            few = (f for f in formulas if not any(is_builtin(b.domain, "SUBSET") for b in f.parameters))
            self.vocabulary.add(few, tier)
        self.vocabulary.relate(constant_relations(system, texts, types))
        written = written_lemmas(problem, self.vocabulary, samples)
        return _ShortSearch(self.inductions, lambda: False, written=written, budget=budget, held=self._held)

    def _refuted(self, argument: ProofGraph) -> bool:
        return self._fails_in_larger(argument)

    def _induction(self, sample: Sample, steps: int = _STEPS) -> CtiOracle:
        problem, typing = self.problem, self.problem.typing
        return CtiOracle(sample, typing.types, problem.searched, _STEPS, typing.frozen, problem.steps, True)


class _ShortSearch(Search):
    def _spent(self) -> bool:
        return self.rounds >= _MAX_ROUNDS * self.budget

    def _turn_to_causes(self) -> bool:
        return False

    def _candidates(self, where: CtiOracle, state: State, target: Lemma | None) -> list[Lemma]:
        """The shortest clauses that exclude the state; about the variables of its step, if there are any."""
        sample = where.sample
        row = sample.row(state)
        if known := [x for x in self.written if x not in self.banned and x.excludes(sample, row)]:
            return known
        for variables in dict.fromkeys((where.slice(state, target), None)):
            allowed = sum(
                1 << i for i, (atom, _) in enumerate(sample.ground)
                if atom.tier <= 1 and atom.index not in self.misread
                and (variables is None or sample.variables(atom) <= variables)
            )
            refute = self._refuter(sample, row, allowed)
            for size in range(1, _MAX_ATOMS + 1):
                found = covers(sample, row, allowed, size, _MAX_ELEMENTS, _CANDIDATES, refute)
                lemmas = dict.fromkeys(self.generaliser.lemma(sample, row, cover) for cover in found)
                if new := [x for x in lemmas if x and x not in self.banned and x.excludes(sample, row)]:
                    return sorted(new, key=lambda x: x.weight)
        return []

    def _refuter(self, sample: Sample, row: int, allowed: int) -> Refute:
        """Refutes a clause in any sample and for any elements.  Each refutation counts for later clauses."""
        known: list[int] = []

        def refute(chosen: tuple[int, ...]) -> int | None:
            bits = sum(1 << bit for bit in chosen)
            alike = next((a for a in reversed(known) if not bits & ~a), None)
            if alike is None:
                elements = frozenset().union(*(sample.named[bit] for bit in chosen))
                others = (bit for bit in ones(allowed) if sample.named[bit] <= elements)
                if (found := self.generaliser.refutation(sample, row, chosen, others)) is None:
                    return None
                known.append(alike := sum(1 << bit for bit in found))
            return alike

        return refute

    def _admit(self, where: CtiOracle, state: State, target: Lemma | None) -> bool:
        if target is None:
            return False
        sample, both = where.sample, (state, where.successor())
        try:
            sample.add(*spread(sample.instance, _AFTER, sample.bounds, both))
        except NotListed:
            sample.add(*both)
        self.banned.add(target)
        self.restart([x for x in self.lemmas if x != target and x.holds_in(where.sample)])
        return True
