"""Find lemmas that make the goal inductive in small instances."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain
from typing import Final

from tlaverify.explain.counterexample.finite_search import Counterexample
from tlaverify.infer.clauses.lemma import Lemma
from tlaverify.infer.cti.oracle import CtiOracle
from tlaverify.infer.cti.refusal import TOO_LARGE, refusal
from tlaverify.infer.grammar.conjuncts import formulas_of_conjuncts
from tlaverify.infer.grammar.elements import formulas_of_elements, has_sets_of_functions
from tlaverify.infer.grammar.equations import formulas_of_equations
from tlaverify.infer.grammar.families import families_in, formulas_of_families
from tlaverify.infer.grammar.from_types import (
    constant_relations,
    formulas_of_text,
    formulas_of_types,
    relations_of_subsets,
)
from tlaverify.infer.grammar.numbers import formulas_of_numbers
from tlaverify.infer.grammar.sequences import formulas_of_common_elements, formulas_of_sequences
from tlaverify.infer.grammar.tiers import Tier, tiers
from tlaverify.infer.grammar.units import AbstractTypes
from tlaverify.infer.grammar.variants import with_numerals
from tlaverify.infer.grammar.vocabulary import AtomTable
from tlaverify.infer.learn.proof_graph import ProofGraph, argue
from tlaverify.infer.learn.synthesis import Gap, Search
from tlaverify.infer.learn.written import inductive_together, written_lemmas
from tlaverify.infer.problem.problem import Problem
from tlaverify.infer.problem.type_structure import TypeStructure
from tlaverify.infer.problem.types import INDICES
from tlaverify.infer.samples.instances import Instances
from tlaverify.infer.samples.sample import Sample
from tlaverify.kernel.term import Term, is_builtin_of, ref
from tlaverify.states.explore import State
from tlaverify.states.instance import Instance
from tlaverify.states.problems import NotListed
from tlaverify.systems.numerals import numerals_in
from tlaverify.systems.opened import opened

_TRIALS: Final = 200
_LESS: Final = 1200
"""The number of states that are listed of instances that only test the result."""
_MAX_INSTANCES: Final = 700
_STEPS: Final = 40_000
_OTHERS: Final = 5
"""The first instances may take so many times ``_STEPS`` if there is one to search already."""
_FOR_LOGS: Final = 1_000
"""The largest number of ground instances of an atom in a system with replicated logs: for each server, index
and term."""
_INSIDE: Final = 2
"""The tier that adds comparisons inside terms."""
_GROUNDED: Final = 20_000_000
"""The largest number of formulas for the steps of an instance.  The limit is ``_STEPS`` for instances that
only test the result."""


def needs_lemmas(instances: Instances) -> bool:
    """Whether the goal has a counterexample to induction in the smallest instance.  Raises Violated."""
    problem = instances.problem
    try:
        sample = instances.smallest() if len(problem.typing.types) == len(problem.system.variables) else None
        return sample is not None and not _induction(problem, sample, _STEPS).preserves((), None)
    except (NotListed, *TOO_LARGE):
        return False


def _induction(problem: Problem, sample: Sample, steps: int) -> CtiOracle:
    typing = problem.typing
    return CtiOracle(sample, typing.types, problem.searched, steps, typing.frozen, problem.steps)


class Finder:
    """Searches one problem; ``budget`` multiplies the limits of the search.

    written_in  instances in which only the module's own predicates are tried; None for the whole search.
    """

    def __init__(
        self, problem: Problem, told: Callable[[str], None] = lambda _: None, budget: float = 1.0,
        written_in: Instances | None = None,
    ) -> None:
        self.problem: Final = problem
        self.instances: Final = written_in or Instances(problem)
        self.only_written: Final = written_in is not None
        self._steps: Final = _STEPS if written_in else _GROUNDED
        self.told: Final = told
        self.inductions: Final = self._first_inductions()
        self._passed: Final[list[Sample]] = []
        self._tiers: list[Tier] = []
        self._tier = 0
        self.search: Final = self._search([i.sample for i in self.inductions], budget)
        self.search.restart(inductive_together(self.inductions, self.search.written))

    def _search(self, samples: Sequence[Sample], budget: float) -> Search:
        """Make the vocabulary, and the search that uses it."""
        trials = [[] if self.only_written else self._trials(i) for i in self.inductions]
        logs = self.instances.logs
        held = self.instances.larger() if logs else self.instances.smaller()
        trials += [[] for _ in held]
        if logs:
            self.vocabulary = AtomTable([*samples, *held], trials, _FOR_LOGS)
            self._add_for_logs(samples[0].instance)
        else:
            self.vocabulary = AtomTable([*samples, *held], trials)
            if not self.only_written:
                self._add(samples)
        written = written_lemmas(self.problem, self.vocabulary, [*samples, *held])
        return Search(self.inductions, self._wider, written=written, budget=budget, held=held, causes=logs)

    def _add(self, samples: Sequence[Sample]) -> None:
        """Add atoms of the types, the specification and the property, and prepare the next tiers."""
        problem, system = self.problem, self.problem.system
        texts = (system.next, problem.searched, *problem.additions.hints, *problem.steps)
        types = problem.typing.types
        of_types = [*formulas_of_types(system, types, ()), *formulas_of_sequences(system, types)]
        self.vocabulary.add(filter(AbstractTypes(problem).agree, of_types), 0)
        self.vocabulary.add(formulas_of_text(system, texts, types), 0)
        self.vocabulary.relate(constant_relations(system, texts, types))
        self.vocabulary.relate(relations_of_subsets(of_types))
        self.vocabulary.add(of_types, 1)
        self.vocabulary.add(formulas_of_text(system, texts, types, variants=True), 1)
        self.vocabulary.add(formulas_of_conjuncts(system, types), 1)
        self.vocabulary.add(formulas_of_numbers(system, texts, types), 1)
        shapes, numerals = TypeStructure(system.definitions), numerals_in(system, (system.init, *texts))
        for formula in list(formulas_of_types(system, types, ())):
            self.vocabulary.add(with_numerals(formula, shapes, numerals), 1)
        equations = formulas_of_equations(
            system, types, problem.searched, lambda: [*samples, *self._others()]
        )
        self.vocabulary.add(equations, 1)
        self._inside = formulas_of_elements(system, texts)
        if has_sets_of_functions(shapes, types):
            self.vocabulary.add(self._inside, 1)
        self._tiers = list(tiers(self._families(samples[0]), self._infinite))

    def _add_for_logs(self, instance: Instance) -> None:
        """Add atoms of the types and of families of sets."""
        system, types = self.problem.system, self.problem.typing.types
        formulas = [
            *formulas_of_types(system, types, ()),
            *formulas_of_sequences(system, types, INDICES),
            *formulas_of_common_elements(system, types, INDICES),
        ]
        units = AbstractTypes(self.problem)
        formulas = list(units.with_indices(filter(units.agree, formulas)))
        self.vocabulary.add(formulas, 0)
        self.vocabulary.add(formulas_of_families(formulas, families_in(instance), instance), 0)

    def run(self, proved: Callable[[ProofGraph], bool] = lambda _: False) -> ProofGraph | Gap:
        """Lemmas that make the goal inductive in all instances searched; or a state that no lemma
        excludes.

        proved  whether a quick proof succeeds for constants of every size.  Then no other instance is
                searched.
        """
        while True:
            gap = self.search.run()
            if gap is not None:
                return gap
            argument = argue(self.inductions, self.search.lemmas)
            if proved(argument) or not self._refuted(argument):
                return argument

    def _refuted(self, argument: ProofGraph) -> bool:
        """Whether the argument fails in another instance.  That instance is then added to the search."""
        if self.instances.logs:
            return self._fails_in_larger(argument)
        for size in self.instances.others(self.instances.largest):
            sample = self.instances.sample(size, _LESS)
            if sample is None or sample in self._passed:
                continue
            atoms = {x.atom.index: x.atom for lemma in argument.lemmas for x in lemma.literals}
            if any(sample.count(a.sorts) > _MAX_INSTANCES for a in atoms.values()):
                continue
            sample.extend([a for a in atoms.values() if not sample.knows(a)])
            false = [x for x in argument.lemmas if not x.holds_in(sample)]
            try:
                induction = self._induction(sample, _STEPS)
                if not false and all(
                    induction.preserves((*needs, *([] if target is None else [target])), target)
                    for target, needs in argument.needs.items()
                ):
                    continue
            except TOO_LARGE:
                continue
            what = ", ".join(f"{n} for {s.name}" for s, n in size.sets) or f"{size.numbers} numbers"
            self.told(f"{'false' if false else 'not inductive'} with {what}: the search continues")
            self._join(sample, induction, [x for x in argument.lemmas if x not in false])
            return True
        return False

    def learn(self, found: Counterexample) -> bool:
        """Add the instance in which a step of the proof failed to the search; False if that is impossible.

        Raises Violated if the goal is false in one of its reachable states.
        """
        sample = self.instances.like(found)
        if sample is None:
            return False
        try:
            induction = self._induction(sample, _STEPS)
        except TOO_LARGE:
            return False
        self._join(sample, induction, self.search.lemmas)
        return True

    def _join(self, sample: Sample, induction: CtiOracle, lemmas: Sequence[Lemma]) -> None:
        """Add an instance, and search on with those of the lemmas that are true in it."""
        self._passed.append(sample)
        self.vocabulary.join(sample, self._trials(induction))
        self.inductions.append(induction)
        self.search.overfits = len(self._passed) > 1
        self.search.restart([x for x in lemmas if x.holds_in(sample)])

    def _fails_in_larger(self, argument: ProofGraph) -> bool:
        """Whether the lemmas are not inductive in a larger instance, which is then added to the search."""
        for sample in self.search.held:
            if sample in self._passed:
                continue
            try:
                induction = self._induction(sample)
                inductive = all(
                    induction.preserves((*needs, *([] if target is None else [target])), target)
                    for target, needs in argument.needs.items()
                )
            except TOO_LARGE:
                continue
            self._passed.append(sample)
            if not inductive:
                self.told("not inductive in a larger instance: the search continues")
                self.inductions.append(induction)
                self.search.restart(argument.lemmas)
                return True
        return False

    def _first_inductions(self) -> list[CtiOracle]:
        """The instances whose steps can be searched.  Raises DiagnosticError if there is none."""
        samples = self._first_samples()
        out: list[CtiOracle] = []
        for sample in samples:
            try:
                out.append(self._induction(sample, _STEPS * _OTHERS if out else self._steps))
            except TOO_LARGE:
                continue
        if not out:
            raise refusal(self.problem, samples[-1], self._steps)
        return out

    def _first_samples(self) -> list[Sample]:
        return self.instances.first()

    def _others(self) -> Iterator[Sample]:
        """Instances with other values for constants that are numbers, and with fewer elements in sets."""
        largest, constants = self.instances.largest, self.inductions[0].sample.instance.constants
        # ``self.instances`` must not see these samples, because it makes each one only once
        aside = Instances(self.problem)
        sizes = [replace(largest, sets=tuple((s, min(n, 2)) for s, n in largest.sets))]
        for symbol, _ in largest.sets:
            value = constants[symbol]
            if isinstance(value, int):
                sizes.append(largest.with_set(symbol, value + 1))
        return (s for size in sizes if (s := aside.sample(size, _LESS)) is not None)

    def _induction(self, sample: Sample, steps: int = _GROUNDED) -> CtiOracle:
        return _induction(self.problem, sample, steps)

    def _trials(self, induction: CtiOracle) -> list[State]:
        """States to compare formulas in: reachable ones, and random ones that are probably unreachable."""
        states = induction.sample.states
        return [*states[:: max(1, len(states) // (_TRIALS // 2))], *induction.random_states(_TRIALS)]

    def _families(self, sample: Sample) -> Mapping[Term, Term]:
        """For each constant set S, the constant whose elements are subsets of S, such as Quorum for Node."""
        values = {s: sample.instance.constants[s] for s in self.problem.system.constants if not s.arity}
        natives = {s: sample.instance.value(ref(s)) for s in values}
        sets = {s: v for s, v in natives.items() if isinstance(v, frozenset) and v}
        out: dict[Term, Term] = {}
        for family, value in sets.items():
            if all(isinstance(e, frozenset) for e in value):
                members = frozenset().union(*(e for e in value if isinstance(e, frozenset)))
                for s, v in sets.items():
                    if v == members:
                        out[ref(s)] = ref(family)
        return out

    def _infinite(self, sort: Term) -> bool:
        found = opened(sort, self.problem.system.definitions)
        return is_builtin_of(found, ("Nat", "Int", "Seq"))

    def _wider(self) -> bool:
        """Add the next tier of atoms; False if there is none."""
        if not self._tiers:
            return False
        tier = self._tiers.pop(0)
        self._tier += 1
        formulas = tier(self.vocabulary.telling())
        if self._tier == _INSIDE:
            formulas = chain(self._inside, formulas)
        new = self.vocabulary.add(formulas, self._tier)
        if new:
            self.told(f"{len(new)} more predicates to build lemmas from")
        return True
