"""Suggest the premises of a table's cells, or refute the cells.  The prover of the graph does the rest.

A cell begins with the premises that it needs for fixed constants, and gets those that exclude its
counterexamples (ADR 045).  ``ladder.py`` gives the order of these sweeps, and their reasons.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import chain, takewhile
from typing import TYPE_CHECKING, Final

from tlaverify.induction.engine.effort import FIRST_PASSES
from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.graph.attempts import LONGER, MOST_PASSES, UNTYPED, Depth
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import INIT, NEXT, WHOLE, CellKey, CellPlan
from tlaverify.induction.graph.facts.operators import find_uses
from tlaverify.induction.graph.prover import MAX_OPEN_STEPS, CellProver
from tlaverify.induction.problem.counting import eliminate_counting
from tlaverify.induction.problem.families import guess_family_facts, guess_family_operator_facts
from tlaverify.induction.table.counterexamples import PremiseTest, Scopes
from tlaverify.induction.table.fixed_cells import FixedCells
from tlaverify.induction.table.options import InductiveOptions
from tlaverify.induction.table.rounds import Round
from tlaverify.induction.table.written.theorems import UserTheorems
from tlaverify.kernel.term import Term, is_builtin
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.problems import NotExplored

if TYPE_CHECKING:
    from tlaverify.induction.table.ground.search import GroundSearch

_FEW_CELLS: Final = 36
"""So many cells take less than a second.  Each shows which conjuncts it needs, and survives more edits."""
_FEW_PREMISES: Final = 5
"""A cell that needs more conjuncts is slow to decide, and seldom has a proof without a lemma."""
_MAX_GROUND_FAILURES: Final = 12
"""Each takes a few seconds.  After so many in a row, the other cells probably need another kind of proof."""
_FIRST_WASTE: Final = 0.5
"""The nominal seconds for a series of failures on the first rungs."""
_WASTE_PER_ROW: Final = 2.0
_MAX_WASTE: Final = 8.0
"""The nominal seconds for failures in one of the ladder's costly rows, and in all of them."""


@dataclass
class PremiseSearch:
    """The sweeps over the cells of a graph. The attributes are valid at any time, also after Ctrl-C.

    typed     the conjuncts that give variables their types.
    last      the round before this one.
    new_rows  the conjuncts that it did not have.
    keys      the cells that the user has asked for.
    skipped   the open cells that get no further attempt.
    """

    builder: CellBuilder
    prover: CellProver
    fixed: FixedCells
    theorems: UserTheorems
    typed: Sequence[str]
    last: Round
    new_rows: Container[str]
    keys: Sequence[CellKey]
    options: InductiveOptions
    skipped: set[CellKey] = field(default_factory=set)

    def __post_init__(self) -> None:
        self._graph, self._search = self.builder.graph, self.fixed.search
        self._wasted: float | None = None  # None while the attempts are cheap
        self._consequences: list[CellKey] = []
        self._waiting: list[CellKey] = []  # these get no other attempt
        self._all = tuple(self._graph.rows)
        self._columns = range(self._graph.stuttering_column + 1)
        self._graph.plans.update({CellKey(name, i): CellPlan() for name in self._all for i in self._columns})

    @property
    def is_large(self) -> bool:
        return len(self.keys) > _FEW_CELLS

    @property
    def _has_cores(self) -> bool:
        """Whether most open cells know their premises, so that they are cheap to prove one by one."""
        keys = self.list_open()
        return 2 * sum(map(self.fixed.is_unrefuted, keys)) > len(keys)

    def decide_new_rows(self) -> None:
        self.fixed.decide_briefly(key for key in self.keys if key.conjunct in self.new_rows)

    def replay_counterexamples(self) -> None:
        for key in self.list_open():
            if key in self.last.counterexamples and key not in self.fixed.answers:
                self.fixed.replay(key, self.last.counterexamples[key])

    def decide_old_rows(self) -> None:
        self.fixed.decide_briefly(key for key in self.list_open() if key.conjunct not in self.new_rows)

    def decide_hard_cells(self) -> None:
        self._plan(filter(self.fixed.is_unrefuted, self.fixed.decide_patiently(self.list_open())))
        self._wasted = 0.0

    def skip_proofs(self) -> None:
        if self.options.fixed_constants:
            self.skipped.update(self.keys)

    def skip_answered_unless_easy(self) -> None:
        system = self._graph.system
        terms = (system.init, system.next, *self.fixed.invariant.values())
        if self.is_large or self.builder.sizes.matter or any(find_uses(term, system) for term in terms):
            self._skip_answered()

    def _skip_answered(self) -> None:
        if not self.options.wants_proof:
            self.skipped.update(filter(self.fixed.suffices, self.keys))

    def skip_unrefuted(self) -> None:
        self._skip_answered()
        if self.fixed.refuted:
            # A cell with an undefined value may well be false, for example if a variable gets no next value.
            self.skipped.update(key for key, answer in self.fixed.answers.items() if not answer.reason)

    def skip_after_counterexample(self) -> None:
        if self.fixed.refuted:
            self.skipped.update(self.keys)

    def plan_cells(self) -> None:
        """Give each open cell the premises in its unsat core, or else the fewest."""
        self._plan(self.list_open())

    def _plan(self, keys: Iterable[CellKey]) -> None:
        for key in keys:
            known = self.fixed.answers[key] if self.fixed.is_unrefuted(key) else self.last.plans.get(key)
            self._graph.plans[key] = self._suggest(key, known.premises if known else ())

    @cached_property
    def _has_quorums(self) -> bool:
        """Prove the facts about quorums that hold in small instances.  They mention no variable."""
        problem = self.builder.problem
        with suppress(NotExplored):
            instances = [small_instances(problem.system, size, explores=False)[0] for size in (3, 2)]
            of_operators = guess_family_operator_facts(instances, problem.typing.types)
            self.prover.prove_conjectures(
                self.builder, of_operators | guess_family_facts(instances, [problem.goal])
            )
        return bool(self._graph.families)

    def prove_open(self, depth: Depth) -> None:
        for batch in self._ration():
            if self.is_large and self._wasted is None:
                self._prove_while_it_pays(depth, batch)
            else:
                self._prove(depth, batch)

    def _prove_while_it_pays(self, depth: Depth, keys: Sequence[CellKey]) -> None:
        """A failure on the first rungs can cost more than a ground proof.  A later sweep tries the rest."""
        self._prove(Depth.PLAIN, keys)
        patience = self.prover.trials.prover.options.budget * _FIRST_WASTE
        last_proof = get_seconds_spent()
        for key in keys:
            failure = self._graph.failures.get(key)
            is_promising = failure is not None and not failure.is_cut_short
            if is_promising and get_seconds_spent() - last_proof < patience:
                self._prove(depth, [key])
                if key in self._graph.proved:
                    last_proof = get_seconds_spent()

    def _ration(self) -> Iterator[list[CellKey]]:
        """Yield the open cells in batches, those with few premises first, until failures have cost too much.

        If many true cells resist the solvers, they need a lemma, and the user should hear that soon.
        """
        keys = sorted(self.list_open(), key=lambda key: len(self._graph.plans[key].premises))
        true = list(filter(self.fixed.is_unrefuted, keys))
        if self._wasted is None or self.options.only or len(true) <= MAX_OPEN_STEPS:
            yield keys
            return
        yield [key for key in keys if key not in true]
        budget = self.prover.trials.prover.options.budget
        limit = self._wasted + budget * _WASTE_PER_ROW
        for key in true:
            began, plan = get_seconds_spent(), self._graph.plans[key]
            is_deep = len(plan.premises) > _FEW_PREMISES
            if self._wasted >= limit or (is_deep and self._wasted >= budget * _MAX_WASTE):
                return
            yield [key]
            if key in self.list_open() and self._graph.plans[key].premises == plan.premises:
                self._wasted += get_seconds_spent() - began

    def prove_remembered(self) -> None:
        if self.options.fixed_constants:
            return
        plans = {
            key: replace(plan, quorums=plan.quorums and self._has_quorums)
            for key, plan in self.last.plans.items()
            if set(plan.premises) <= set(self._all)
        }
        self._try_plans(Depth.GLANCE, {k: p for k, p in plans.items() if k.conjunct == WHOLE})
        self._try_plans(Depth.GLANCE, {key: plans[key] for key in self.list_open() if key in plans})

    def prove_from_cores(self) -> None:
        for effort in (replace(UNTYPED, factor=MOST_PASSES.factor), LONGER):
            for batch in self._ration():
                plans = {key: self._graph.plans[key] for key in batch if self.fixed.is_unrefuted(key)}
                self._try_plans(
                    Depth.GLANCE, {key: replace(plan, effort=effort) for key, plan in plans.items()}
                )

    def cite_stated_cells(self) -> None:
        self._try_in_turn(self.theorems.list_direct_plans, self.list_open())

    def cite_theorems(self) -> None:
        if not self.fixed.refuted:
            self._try_in_turn(self.theorems.list_plans, self.list_open())

    @cached_property
    def _ground(self) -> GroundSearch:
        from tlaverify.induction.table.ground.search import GroundSearch  # imported late: few tables need it

        return GroundSearch(self.builder, self.prover.trials, self.fixed, self.typed)

    def derive_in_one_state(self) -> None:
        if not self.options.only:
            self._try_ground(self._ground.derive_in_one_state)
            rows = set(filter(self._ground.is_consequence, self._all))
            self._consequences = self._waiting = [
                key for key in self.list_open() if key.conjunct in rows and key.column != INIT
            ]

    def prove_waiting(self) -> None:
        """Prove the cells of the conjuncts that others imply, for each action that preserves those."""
        for key in reversed(self._consequences):  # an earlier consequence may rest on a later one
            if not self._graph.find_proved_plan(key) and key not in self.fixed.refuted:
                self._try_in_turn(self._ground.derive_in_one_state, [key])

    def release_waiting(self) -> None:
        self._waiting = []

    def instantiate_at_constants(self) -> None:
        self._try_ground(self._ground.instantiate_at_constants)

    def prove_by_stability(self) -> None:
        self._try_ground(self._ground.prove_by_stability)

    def split_into_cases(self) -> None:
        self._try_ground(self._ground.split_into_cases)

    def keep_quantifiers(self) -> None:
        self._try_ground(self._ground.keep_quantifiers)

    def keep_quantifiers_in_first_rows(self) -> None:
        """Leave out the cells that assume an earlier row which is open for the same action."""
        keys = self.list_open()

        def is_first(key: CellKey) -> bool:
            earlier = takewhile(lambda name: name != key.conjunct, self._graph.plans[key].premises)
            return all(CellKey(name, key.column) not in keys for name in earlier)

        self._try_ground(self._ground.keep_quantifiers, is_first)

    def assume_next_state(self) -> None:
        self._try_ground(self._ground.assume_next_state)

    def _try_ground(
        self,
        suggest: Callable[[CellKey], Iterable[CellPlan]],
        is_due: Callable[[CellKey], bool] = lambda _: True,
    ) -> None:
        """Begin with the cells that have few premises, and stop after a series of failures."""
        self._skip_answered()
        failures, limit = 0, _MAX_GROUND_FAILURES * self.prover.trials.prover.options.budget
        for key in sorted(
            filter(is_due, self.list_open()), key=lambda key: len(self._graph.plans[key].premises)
        ):
            if self.fixed.refuted or failures >= limit:
                return
            self._try_in_turn(suggest, [key])
            failures = 0 if key in self._graph.proved else failures + 1

    def _try_in_turn(self, suggest: Callable[[CellKey], Iterable[CellPlan]], keys: Iterable[CellKey]) -> None:
        """Each cell may rest on those that were proved before it."""
        for key in keys:
            for plan in suggest(key):
                self._try_plans(Depth.GLANCE, {key: replace(plan, effort=plan.effort or FIRST_PASSES)})
                if key in self._graph.proved:
                    break

    def prove_plainly(self) -> None:
        if not self.fixed.refuted and not self._has_cores and not self._do_conjuncts_mislead():
            self.prove_from_all_conjuncts()

    def refine_small_cores(self) -> None:
        self._skip_answered()
        plans, failures = self._graph.plans, self._graph.failures
        for key in filter(self.fixed.is_unrefuted, self.list_open()):
            is_small = len(plans[key].premises) <= _FEW_PREMISES and not failures[key].is_cut_short
            if is_small and self.fixed.answers[key].bounds and not self.fixed.refuted:
                self._refine_and_prove(key)

    def refine_without_cores(self) -> None:
        for key in () if self.is_large or self.builder.sizes.matter else self.list_open():
            if key not in self.fixed.answers and not self.fixed.refuted:
                self._refine_and_prove(key)

    def _refine_and_prove(self, key: CellKey) -> None:
        def proves(premises: Sequence[str], depth: Depth = Depth.PLAIN) -> bool:
            self._graph.plans[key] = self._suggest(key, premises)
            self._prove(depth, [key])
            return key in self._graph.proved

        # A plain proof takes a fraction of the time of a search that finds no counterexample.
        premises = self._refute(key, self._graph.plans[key].premises, Scopes.FIRST, proves)
        if key not in self.fixed.refuted and key not in self._graph.proved:
            proves(premises, Depth.GLANCE)

    def refine_in_first_scope(self) -> None:
        self._refine_premises(Scopes.FIRST)
        self.prove_open(Depth.GLANCE)

    def refine_in_smallest_scopes(self) -> None:
        self._refine_premises(Scopes.SMALLEST)

    def refine_in_larger_scopes(self) -> None:
        self._refine_premises(Scopes.LARGER)
        self.skip_after_counterexample()
        self.prove_open(Depth.BRIEF)

    def prove_from_fewest_conjuncts(self) -> None:
        for batch in self._ration():
            self._try_plans(Depth.BRIEF, {key: self._suggest_fewest(key) for key in batch})

    def refute_with_all_numbers(self) -> None:
        plans = self._graph.plans
        keys = (k for k in self.list_open() if self.options.only or len(plans[k].premises) <= _FEW_PREMISES)
        self.fixed.decide_for_all_numbers(keys)
        self.skip_after_counterexample()

    def refute_with_other_thresholds(self) -> None:
        if not self.fixed.refuted and not self.fixed.decider.is_decisive:
            self.fixed.refute_with_other_thresholds(self.list_open())

    def refute_in_all_scopes(self) -> None:
        for key in chain.from_iterable(self._ration()):
            self._refute(key, self._list_premises(key, self._all), Scopes.ALL)
        self.skip_after_counterexample()

    def search_proofs(self) -> None:
        may_be_inductive = len(self.list_open()) <= MAX_OPEN_STEPS and not self.fixed.refuted
        if may_be_inductive and self.options.prove_steps is not None:
            for key in self.list_open():
                self.prover.search_cell(self.builder, key, self.options.prove_steps)

    def list_open(self) -> list[CellKey]:
        done = self.skipped.union(self.fixed.refuted, self._waiting)
        return [key for key in self.keys if key not in done and not self._graph.find_proved_plan(key)]

    def _prove(self, depth: Depth, keys: Iterable[CellKey]) -> None:
        self.prover.prove_cells(self.builder, depth, keys, exhaustive=True)

    def _try_plans(self, depth: Depth, plans: Mapping[CellKey, CellPlan]) -> None:
        """Keep only those of the plans that lead to a proof."""
        graph, before = self._graph, dict(self._graph.plans)
        failures = dict(graph.failures)
        graph.plans.update(plans)
        self._prove(depth, plans)
        for key in plans.keys() - graph.proved:
            if key in before:
                graph.plans[key] = before[key]
                if plans[key].draft and key in failures:  # a search begins with the plan of the last failure
                    graph.failures[key] = failures[key]
            else:
                del graph.plans[key], graph.failures[key]

    def prove_trivial_columns(self) -> None:
        self._prove_columns((INIT, self._graph.stuttering_column), frozenset(), Depth.GLANCE)

    def prove_columns(self) -> None:
        if self.fixed.refuted:
            return
        assumptions = self._list_harmless_assumptions()
        self._prove_columns([1], assumptions, Depth.PLAIN if self._has_cores else Depth.BRIEF)
        if CellKey(WHOLE, 1) in self._graph.proved or not self._has_cores:  # else the others would fail, too
            self._prove_columns(self._columns, assumptions, Depth.BRIEF)

    def _prove_columns(self, columns: Iterable[int], assumptions: frozenset[Term], depth: Depth) -> None:
        open_cells = Counter(key.column for key in self.list_open())
        # Theorems about sizes slow down every query, so only the single cells that need them cite them.
        plan = CellPlan(self._all, assumptions=assumptions, quorums=self._has_quorums)
        self._try_plans(depth, {CellKey(WHOLE, i): plan for i in columns if open_cells[i] == len(self._all)})

    def _list_harmless_assumptions(self) -> frozenset[Term]:
        """A switch such as ``Lossy = FALSE`` narrows the theorem, so a cell gets it only if it needs it."""
        return frozenset(formula for formula in self.builder.scope.optional if not is_builtin(formula, "="))

    def _do_conjuncts_mislead(self) -> bool:
        """Whether an action preserves the types quickly only if the other conjuncts are not assumed.

        Their quantifiers then slow down every cell, and it pays to select premises from the start.
        """
        cells = [key for key in self.keys if key.column != INIT and key.conjunct in self.typed]
        open_cells = [key for key in self.list_open() if key in cells]
        self._try_plans(Depth.GLANCE, {key: self._suggest_all(key) for key in open_cells})
        self._prove(Depth.GLANCE, open_cells)
        return any(plan and plan.premises != self._all for plan in map(self._graph.find_proved_plan, cells))

    def prove_from_all_conjuncts(self) -> None:
        counting = self._list_counting_rows()
        for batch in self._ration():
            self._try_plans(
                Depth.PATIENT, {k: self._suggest_all(k) for k in batch if k.conjunct not in counting}
            )
        self._derive_rows(self._all)
        for batch in self._ration():
            self._try_plans(Depth.PATIENT, {key: self._suggest_all(key) for key in batch})

    def derive_counting_rows(self) -> None:
        self._derive_rows(self._list_counting_rows())

    def _list_counting_rows(self) -> set[str]:
        rows, definitions = self._graph.rows, self._graph.system.definitions
        return {name for name, row in rows.items() if eliminate_counting(row.formula, definitions)}

    def _derive_rows(self, names: Container[str]) -> None:
        # Only finished rows imply others, so that no two rows rest on each other.
        unfinished = {key.conjunct for key in self._graph.list_open_cells()}
        if finished := tuple(name for name in self._all if name not in unfinished):
            keys = (
                CellKey(key.conjunct, NEXT)
                for key in self.list_open()
                if key.column != INIT and key.conjunct in names
            )
            plan = CellPlan(primed=finished, implied=True, quorums=self._has_quorums)
            self._try_plans(Depth.BRIEF, dict.fromkeys(keys, plan))

    def _refine_premises(self, scopes: Scopes) -> None:
        plans = self._graph.plans
        for key in chain.from_iterable(self._ration()):
            plans[key] = self._suggest(key, self._refute(key, plans[key].premises, scopes))

    def _refute(
        self, key: CellKey, premises: Sequence[str], scopes: Scopes, suffice: PremiseTest | None = None
    ) -> tuple[str, ...]:
        """Record a counterexample if there is one.  Returns the premises that exclude the spurious ones."""
        found = self._search.refine(key, premises, scopes, suffice)
        if found.refutation is not None:
            self.fixed.refute(key, found.refutation)
        return found.premises

    def _list_premises(self, key: CellKey, names: Sequence[str]) -> tuple[str, ...]:
        """The named conjuncts that exist, with the cell's own. An action also assumes the types."""
        if key.column == INIT:
            return ()
        wanted = {key.conjunct, *names}
        if key.column != self._graph.stuttering_column:
            wanted.update(self.typed)
        return tuple(name for name in self._all if name in wanted)

    def _suggest(self, key: CellKey, names: Sequence[str]) -> CellPlan:
        premises = self._list_premises(key, names)
        facts = self.builder.sizes.choose_first(key, premises)
        # Finding out which assumptions a cell needs doubles the cost of each failure.
        assumptions = self._list_harmless_assumptions() if self.is_large else frozenset()
        return CellPlan(premises, assumptions=assumptions, facts=facts, quorums=self._has_quorums)

    def _suggest_all(self, key: CellKey) -> CellPlan:
        plan = self._suggest(key, self._all)
        return replace(plan, assumptions=self._list_harmless_assumptions())

    def _suggest_fewest(self, key: CellKey) -> CellPlan:
        premises = self._graph.plans[key].premises
        return self._suggest(key, self._search.minimise_premises(key, premises, self._list_premises(key, ())))
