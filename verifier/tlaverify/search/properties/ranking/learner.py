"""Learn a ranking from the state graphs of small instances.

The learner adds the simplest component whose premise holds on the remaining steps and that excludes one of
them, until no state is left. It then drops the components that the others do not need.
"""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from functools import cache, cached_property
from graphlib import TopologicalSorter
from itertools import chain
from typing import Final

from tlaverify.induction.problem.type_structure import Template
from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Bound, Num, Term, builtin, conjunction, is_builtin, negation, ref
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.houdini import houdini
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head
from tlaverify.search.infer.clauses.statement import state_one_of
from tlaverify.search.properties.enabling import eliminate_enabled, extract_guard
from tlaverify.search.properties.graphs import StepTable
from tlaverify.search.properties.parts import TRUE, FairAction, Liveness, for_some, prime
from tlaverify.search.properties.ranking.rules import (
    Component,
    Helpful,
    Measure,
    Monotone,
    Position,
    Ranking,
    Shrinking,
    needs_finite_bounds,
)
from tlaverify.search.properties.vocabulary import ELEMENT, RankingVocabulary

_MAX_COMPONENTS: Final = 60
"""The length of a ranking before its unneeded components are dropped.

A longer one only enumerates the states of the small instances.
"""
_MAX_CASES: Final = 24
"""The number of predicates that are tried as the case of a measure.  Each is combined with each measure."""


type _Term = tuple[tuple[Bound, ...], Term]
"""A term with the variables over which a component quantifies it."""


class RankingLearner:
    """Learns rankings for one liveness property.

    table  the steps of the instances, for each value of the property's ``bounds``.
    """

    def __init__(
        self, claim: Liveness, bounds: tuple[Bound, ...], table: StepTable, vocabulary: RankingVocabulary
    ) -> None:
        self._bounds, self._table, self._vocabulary = bounds, table, vocabulary
        self._system, definitions = vocabulary.system, vocabulary.system.definitions
        trigger, *pending = (eliminate_enabled(t, definitions) for t in (claim.trigger, *claim.pending))
        later = tuple(eliminate_enabled(formula, definitions) for formula, _ in claim.later)
        self._empty: Final = Ranking(trigger, tuple(pending), (), later, ())
        self._steps: Final = conjunction(claim.steps)
        self._excludes, self._breaks = cache(self._find_excluded), cache(self._find_broken)
        self._helpful, self._cases = cache(self._make_helpful), cache(self._add_cases)
        # Each kind of candidate is computed when it is first needed, with quantifiers or without.
        self._atoms, self._labels = cache(self._list_atoms), cache(self._list_labels)
        self._numbers, self._positions = cache(self._list_numbers), cache(self._list_positions)
        self._unranked = 0
        """The steps that the last failed ranking has left."""

    def learn(self, fairness: Sequence[FairAction]) -> Ranking | None:
        """A ranking that uses only these fairness conditions; None if none is found."""
        fairness = [*(one for fair in fairness for one in fair.list_instances(self._bounds)), *fairness]
        helpful = [h for fair in fairness if (h := self._helpful(fair)) is not None]
        own = [t for t in all_conjuncts(self._empty.trigger, self._system.definitions) if t != TRUE]
        own = [] if self._system.init in conjuncts(self._empty.trigger) else own
        own += [builtin("<=", *sides) for t in own if is_builtin(t, "=") for sides in (t.args, t.args[::-1])]
        unequal = (unfold_head(negation(t), self._system.definitions) for t in self._empty.pending)
        own += [
            builtin("<", *sides) for t in unequal if is_builtin(t, "=") for sides in (t.args, t.args[::-1])
        ]
        tried: set[int] = set()
        for candidates in (
            lambda: (),
            lambda: own,
            lambda: [*own, *self._list_label_sets(), *self._literals],
            lambda: [*own, *self._list_label_sets(), *self._literals, *self._list_witnesses()],
        ):
            ranking = replace(self._empty, kept=self._select_inductive(candidates()))
            if (left := self._find_first_steps(ranking)) in tried:
                continue
            tried.add(left)
            components: list[Component] = []
            while left and len(components) < _MAX_COMPONENTS:
                if (component := self._choose(helpful, left)) is None:
                    break
                components.append(component)
                left &= ~self._excludes(component)
            if not left:
                return self._shorten_ranking(replace(ranking, components=tuple(components)))
            self._unranked = left
        return None

    def list_unranked_actions(self) -> tuple[str, ...]:
        """After ``learn`` has failed: the actions whose steps may repeat for ever, as far as it can tell."""
        truth = self._table.compute_truth
        moving = self._unranked & truth(builtin("UNCHANGED", self._system.subscript)).false
        return tuple(dict.fromkeys(a.name for a in self._system.actions if moving & truth(a.closed).true))

    def _find_first_steps(self, ranking: Ranking) -> int:
        """The steps that are left before the first component."""
        left = self._table.every
        for fact in (*ranking.pending, *ranking.kept, *ranking.later):
            left &= ~self._find_falsifying(self._table, fact)
        return left

    def _find_falsifying(self, table: StepTable, fact: Term) -> int:
        """The steps on which an action is false, or before or after which a state predicate is false."""
        false = table.compute_truth(fact).false
        if mentions_next(fact, self._system.definitions):
            return false
        return false | table.compute_truth(prime(fact)).false

    def _select_inductive(self, candidates: Iterable[Term]) -> tuple[Term, ...]:
        """The largest set of candidates that hold from the trigger on, without those that always hold."""

        def select_steps(formula: Term) -> int:
            return self._table.compute_truth(formula).true

        def find_broken(kept: list[Term]) -> list[Term]:
            inside = steps & select_steps(conjunction(kept))
            return [c for c in kept if inside & ~select_steps(prime(c))]

        pending = select_steps(stays := conjunction(self._empty.pending))
        triggered = pending & select_steps(self._empty.trigger)
        steps = pending & select_steps(prime(stays)) & ~self._table.compute_truth(self._steps).false
        first = [c for c in candidates if not triggered & ~select_steps(c) and pending & ~select_steps(c)]
        return tuple(houdini(dict.fromkeys(first), find_broken))

    def _choose(self, helpful: Sequence[Helpful], left: int) -> Component | None:
        """The first candidate that applies. Those that need no finite set come first."""
        plain = [action for action in helpful if not needs_finite_bounds(action)]
        finite = filter(needs_finite_bounds, helpful)
        candidates = chain(
            plain,
            self._list_measures(left, quantified=False),
            (case for action in plain for case in self._cases(action)),
            self._list_monotone(quantified=False),
            self._list_measures_with_cases(left, quantified=False),
            (case for action in finite for case in (action, *self._cases(action))),
            self._list_measures(left, quantified=True),
            self._list_monotone(quantified=True),
            self._list_shrinking(),
            self._list_measures_with_cases(left, quantified=True),
            self._list_frontiers(),
            self._list_ring_measures(),
        )
        return next((c for c in candidates if left & self._excludes(c) and not left & self._breaks(c)), None)

    def _find_excluded(self, component: Component) -> int:
        table = self._table.extend(component.bounds)
        return table.to_parent(self._find_falsifying(table, component.conclusion))

    def _find_broken(self, component: Component) -> int:
        """The steps on which the premise is not true, or on which the conclusion has no value."""
        table = self._table.extend(component.bounds)
        defined = sum(table.compute_truth(component.conclusion))
        return table.to_parent(table.every & ~(table.compute_truth(component.premise).true & defined))

    def _shorten_ranking(self, ranking: Ranking) -> Ranking:
        def is_valid(shorter: Ranking) -> bool:
            left = self._find_first_steps(shorter)
            for component in shorter.components:
                if left & self._breaks(component):
                    return False
                left &= ~self._excludes(component)
            return not left

        for _ in range(2):  # a dropped component may have been the only user of a later one
            for component in sorted(ranking.components, key=needs_finite_bounds)[::-1]:
                shorter = replace(ranking, components=tuple(c for c in ranking.components if c != component))
                ranking = shorter if is_valid(shorter) else ranking
            for predicate in ranking.kept[::-1]:
                shorter = replace(
                    ranking, kept=self._select_inductive(p for p in ranking.kept if p != predicate)
                )
                ranking = shorter if is_valid(shorter) else ranking
        return ranking

    def _make_helpful(self, fair: FairAction) -> Helpful | None:
        """The component for a fairness condition. Its guard is the written one if that enables the action."""
        definitions = self._system.definitions
        with suppress(NotExplored):
            table, guard = self._table.extend(fair.bounds), extract_guard(fair.taken, definitions)
            if not is_builtin(fair.enabled, "ENABLED") or not table.is_enabled(guard, fair.taken):
                guard = eliminate_enabled(fair.enabled, definitions)
            return Helpful(fair, guard)
        return None

    def _add_cases(self, helpful: Helpful) -> list[Helpful]:
        table, given = self._table.extend(helpful.bounds), (*helpful.bounds, *self._bounds)
        instances = (self._vocabulary.list_instances(p, table, given) for p in self._vocabulary.predicates)
        atoms = [atom for _, atom in chain.from_iterable(instances)]
        atoms += [p.present for p in self._positions(False) if not p.last]
        atoms += self._list_identities(helpful.bounds)
        cases = _drop_equivalent(table, (t for atom in atoms for t in (atom, negation(atom))))
        return [replace(helpful, case=case) for case in cases]

    def _list_identities(self, bounds: Sequence[Bound]) -> list[Term]:
        """``q = p`` for the property's variable p, which separates its process from all others."""
        pairs = ((q, p) for q in bounds for p in self._bounds if q.domain == p.domain)
        return [builtin("=", ref(q.symbol), ref(p.symbol)) for q, p in pairs]

    def _list_measures(self, left: int, quantified: bool) -> Iterator[Component]:
        yield from self._rank_labels(left, quantified)
        yield from self._numbers(quantified)
        yield from self._positions(quantified)

    def _list_monotone(self, quantified: bool) -> Iterator[Component]:
        for bounds, atom in self._atoms(quantified):
            yield from (Monotone(bounds, atom), Monotone(bounds, negation(atom)))

    def _list_frontiers(self) -> Iterator[Component]:
        """Monotone components for items that move along numbered stages, as in a pipeline."""
        for quantified in (False, True):
            for bounds, atom in self._instantiate(self._vocabulary.cumulative, quantified):
                yield from (Monotone(bounds, negation(atom)), Monotone(bounds, atom))

    def _list_ring_measures(self) -> Iterator[Component]:
        for place in self._bounds:
            conditions = _drop_equivalent(self._table, self._literals)[:_MAX_CASES]
            for distance in self._vocabulary.list_ring_distances(place, conditions):
                yield _make_measure((), distance)

    def _list_shrinking(self) -> Iterator[Component]:
        for quantified in (False, True):
            yield from (Shrinking(*found) for found in self._instantiate(self._vocabulary.sets, quantified))

    def _list_measures_with_cases(self, left: int, quantified: bool) -> Iterator[Component]:
        """Measures under the predicates that the remaining steps do not make true."""

        @cache
        def list_stable(bounds: tuple[Bound, ...]) -> list[Term]:
            table = self._table.extend(bounds)
            steps = table.from_parent(left)
            atoms = self._list_identities(bounds)
            atoms += (a for own, a in (*self._atoms(quantified), *self._atoms(False)) if own in (bounds, ()))
            found = {}
            for atom in reversed(atoms):
                for literal in (atom, negation(atom)):
                    before = table.compute_truth(literal).true
                    becomes_true = table.compute_truth(prime(literal)).true & ~before
                    if not steps & becomes_true:
                        found[steps & before] = literal
            dividing = [literal for bits, literal in reversed(found.items()) if bits not in (0, steps)]
            return dividing[:_MAX_CASES]

        for bounds in dict.fromkeys(own for (own, _), _ in self._labels(quantified)):
            for case in list_stable(bounds):
                yield from self._rank_labels(left, quantified, case, bounds)
        for measure in self._numbers(quantified):
            if left & self._excludes(measure):
                yield from (replace(measure, case=case) for case in list_stable(measure.bounds))

    def _rank_labels(
        self, left: int, quantified: bool, case: Term = TRUE, only: tuple[Bound, ...] | None = None
    ) -> Iterator[Measure]:
        """Rank the values of a label by the longest path in the graph of its remaining changes."""
        for (bounds, label), values in self._labels(quantified):
            if only not in (None, bounds):
                continue
            table = self._table.extend(bounds)
            later = self._find_later_values(
                table, label, values, table.from_parent(left) & table.compute_truth(case).true
            )
            cycles = {v: frozenset(w for w in later[v] if v in later[w]) for v in later}
            below = {cycles[v]: {cycles[w] for w in later[v]} - {cycles[v]} for v in later}
            height: dict[frozenset[Term], int] = {}
            for cycle in TopologicalSorter(below).static_order():
                height[cycle] = 1 + max((height[c] for c in below[cycle]), default=-1)
            if top := max(height.values(), default=0):
                rank: Term = Num(top)
                for level in reversed(range(top)):
                    own = [v for v in later if height[cycles[v]] == level]
                    # A larger instance may reach further final values in these steps.
                    if bounds and not level:
                        anywhere = self._find_later_values(table, label, values, table.every)
                        own += (v for v in anywhere if anywhere[v] == {v} and v not in later)
                    rank = builtin("IF", state_one_of(label, own), Num(level), rank)
                yield Measure(bounds, rank, label, case)

    def _list_label_sets(self) -> Iterator[Term]:
        """For each label, that it has one of the values that may follow the trigger."""
        table = self._table
        steps = self._find_first_steps(replace(self._empty, later=()))
        for (_, label), values in self._labels(False):
            later = self._find_later_values(table, label, values, steps)
            triggered = steps & table.compute_truth(self._empty.trigger).true
            first = (v for v in later if triggered & table.compute_truth(builtin("=", label, v)).true)
            reached = {w for v in first for w in later[v]}
            yield state_one_of(label, [v for v in values if v in reached])

    def _list_witnesses(self) -> Iterator[Term]:
        """Existential candidates: some process satisfies a literal, or is at or after a given label."""
        steps = self._find_first_steps(replace(self._empty, later=()))
        for (bounds, label), values in self._labels(True):
            table = self._table.extend(bounds)
            for later in self._find_later_values(table, label, values, table.from_parent(steps)).values():
                yield for_some(bounds, state_one_of(label, [v for v in values if v in later]))
        for bounds, atom in self._atoms(True):
            yield from (for_some(bounds, atom), for_some(bounds, negation(atom)))

    @staticmethod
    def _find_later_values(
        table: StepTable, label: Term, values: Sequence[Term], steps: int
    ) -> dict[Term, set[Term]]:
        """For each value that the label has in these steps, the values that it can reach, itself too."""
        before = {
            v: bits for v in values if (bits := steps & table.compute_truth(builtin("=", label, v)).true)
        }
        after = {v: table.compute_truth(prime(builtin("=", label, v))).true for v in before}
        later = {v: {v, *(w for w in after if before[v] & after[w])} for v in before}
        for middle in later:
            for own in later.values():
                own |= later[middle] if middle in own else set()
        return later

    def _instantiate(self, templates: Iterable[Template], quantified: bool) -> list[_Term]:
        found = (self._vocabulary.list_instances(t, self._table, self._bounds, quantified) for t in templates)
        return list(dict.fromkeys(chain.from_iterable(found)))

    @cached_property
    def _literals(self) -> list[Term]:
        return [t for _, atom in self._atoms(False) for t in (atom, negation(atom))]

    def _list_atoms(self, quantified: bool) -> list[_Term]:
        atoms = self._instantiate(self._vocabulary.predicates, quantified)
        return atoms + [(p.bounds, p.present) for p in self._positions(quantified) if not p.last]

    def _list_labels(self, quantified: bool) -> list[tuple[_Term, list[Term]]]:
        labels = self._vocabulary.labels
        return [(one, values) for label, values in labels for one in self._instantiate([label], quantified)]

    def _list_numbers(self, quantified: bool) -> list[Measure]:
        numbers = [
            (bounds, term)
            for bounds, term in self._instantiate(self._vocabulary.numbers, quantified)
            if self._system.find_variables(term)
            and self._table.extend(bounds).holds_initially(builtin("\\in", term, builtin("Int")))
        ]
        successors = [(bounds, builtin("+", term, Num(1))) for bounds, term in numbers]
        return [_make_measure(bounds, value) for bounds, value in (*numbers, *successors)]

    def _list_positions(self, quantified: bool) -> list[Position]:
        found = []
        for queue, elements in self._vocabulary.queues:
            for one in elements:
                both = Template(builtin("<<>>", queue.term, one.term), (*queue.parameters, *one.parameters))
                for bounds, pair in self._instantiate([both], quantified):
                    if is_builtin(pair, "<<>>") and ELEMENT in pair.free:
                        found += [
                            Position(bounds, pair.args[0], pair.args[1], last) for last in (False, True)
                        ]
        return found


def _make_measure(bounds: tuple[Bound, ...], value: Term) -> Measure:
    """The rank is a natural number in every state, so the proof needs no invariant for that."""
    return Measure(bounds, builtin("IF", builtin("\\in", value, builtin("Nat")), value, Num(0)), value)


def _drop_equivalent(table: StepTable, predicates: Iterable[Term]) -> list[Term]:
    """The first of the predicates that are true on the same steps, unless they are constant."""
    found: dict[int, Term] = {}
    for predicate in predicates:
        found.setdefault(table.compute_truth(predicate).true, predicate)
    return [predicate for bits, predicate in found.items() if bits not in (0, table.every)]
