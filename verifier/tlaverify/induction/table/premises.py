"""Suggest the premises of a table's cells, or refute the cells.  The prover of the graph does the rest.

A cell begins with few premises, and gets those that exclude its counterexamples (ADR 045).
``ladder.py`` gives the order of these sweeps, and their reasons.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Final

from tlaverify.explain.refute import Refutation
from tlaverify.induction.engine.effort import FIRST_PASSES
from tlaverify.induction.graph.attempts import Depth
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import INIT, NEXT, WHOLE, CellKey, CellPlan
from tlaverify.induction.graph.prover import MAX_OPEN_STEPS, CellProver, StepSearch
from tlaverify.induction.problem.counting import eliminate_counting
from tlaverify.induction.table.counterexamples import CounterexampleSearch, Scopes
from tlaverify.kernel.term import Term


class PremiseSearch:
    """The sweeps over the cells of a graph. The attributes are valid at any time, also after Ctrl-C.

    typed       the conjuncts that give variables their types.
    types       finds a type invariant that the candidate lacks, if any. Counterexamples prefer to satisfy it.
    remembered  the plans of an earlier run.
    keys        the cells of the table.
    refuted     the cells with counterexamples.
    lack_types  the cells that are proved only with ``types``.
    """

    def __init__(
        self,
        builder: CellBuilder,
        prover: CellProver,
        search: CounterexampleSearch,
        typed: Sequence[str],
        types: Callable[[], Sequence[Term]],
        *,
        remembered: Mapping[CellKey, CellPlan],
        prove_steps: StepSearch | None,
    ) -> None:
        self._remembered, self._prove_steps = remembered, prove_steps
        self._builder, self._graph, self._prover = builder, builder.graph, prover
        self._search, self._typed, self._types = search, typed, types
        self._all: Final = tuple(self._graph.rows)
        self._columns: Final = range(self._graph.stuttering_column + 1)
        self.keys: Final = [CellKey(name, column) for name in self._all for column in self._columns]
        self.refuted: Final[dict[CellKey, Refutation]] = {}
        self.lack_types: Final[set[CellKey]] = set()

    def plan_cells(self) -> None:
        """Give each cell the plan of an earlier run, or else the fewest premises."""
        for key in self.keys:
            plan = self._remembered.get(key) or self._suggest(key, ())
            self._graph.plans[key] = replace(plan, premises=self._list_premises(key, plan.premises))

    def prove_open(self, depth: Depth) -> None:
        self._prove(depth, self.list_open())

    def prove_remembered(self) -> None:
        self._prove(Depth.GLANCE, [key for key in self.list_open() if key in self._remembered])

    def prove_plainly(self) -> None:
        if not self._do_conjuncts_mislead():
            self.prove_from_all_conjuncts()

    def refine_in_first_scope(self) -> None:
        self._refine_premises(Scopes.FIRST)
        self.prove_open(Depth.GLANCE)

    def refine_in_smallest_scopes(self) -> None:
        self._refine_premises(Scopes.SMALLEST)

    def refine_in_larger_scopes(self) -> None:
        self._refine_premises(Scopes.LARGER)
        self.prove_open(Depth.BRIEF)
        self.blame_missing_types()

    def prove_from_fewest_conjuncts(self) -> None:
        self._try_plans(Depth.BRIEF, {key: self._suggest_fewest(key) for key in self.list_open()})

    def refute_in_all_scopes(self) -> None:
        for key in self.list_open():
            self._refute(key, self._list_premises(key, self._all), Scopes.ALL)

    def search_proofs(self) -> None:
        may_be_inductive = len(self.list_open()) <= MAX_OPEN_STEPS and not (self.refuted or self.lack_types)
        if may_be_inductive and self._prove_steps is not None:
            for key in self.list_open():
                self._prover.search_cell(self._builder, key, self._prove_steps)

    def list_open(self) -> list[CellKey]:
        return [
            key
            for key in self._graph.list_open_cells()
            if key not in self.refuted and key not in self.lack_types
        ]

    def _prove(self, depth: Depth, keys: Iterable[CellKey]) -> None:
        self._prover.prove_cells(self._builder, depth, keys, exhaustive=True)

    def _try_plans(self, depth: Depth, plans: Mapping[CellKey, CellPlan]) -> None:
        """Keep only those of the plans that lead to a proof."""
        graph, before = self._graph, dict(self._graph.plans)
        graph.plans.update(plans)
        self._prove(depth, plans)
        for key in plans.keys() - graph.proved:
            if key in before:
                graph.plans[key] = before[key]
            else:
                del graph.plans[key], graph.failures[key]

    def prove_trivial_columns(self) -> None:
        plan = CellPlan(self._all, quorums=bool(self._graph.families))
        self._prove_columns((INIT, self._graph.stuttering_column), plan, Depth.GLANCE)

    def prove_columns(self) -> None:
        # Theorems about sizes slow down every query, so only the single cells that need them cite them.
        plan = CellPlan(
            self._all, assumptions=frozenset(self._builder.scope.optional), quorums=bool(self._graph.families)
        )
        self._prove_columns(self._columns, plan, Depth.BRIEF)

    def _prove_columns(self, columns: Iterable[int], plan: CellPlan, depth: Depth) -> None:
        # A column that was split last time would fail again as a whole.
        wanted = {key.column for key in self.list_open()} - {key.column for key in self._remembered}
        self._try_plans(depth, {CellKey(WHOLE, column): plan for column in columns if column in wanted})

    def _do_conjuncts_mislead(self) -> bool:
        """Whether an action preserves the types quickly only if the other conjuncts are not assumed.

        Their quantifiers then slow down every cell, and it pays to select premises from the start.
        """
        cells = [key for key in self.keys if key.column != INIT and key.conjunct in self._typed]
        open_cells = [key for key in self.list_open() if key in cells]
        self._try_plans(Depth.GLANCE, {key: self._suggest_all(key) for key in open_cells})
        self._prove(Depth.GLANCE, open_cells)
        return any(plan and plan.premises != self._all for plan in map(self._graph.find_proved_plan, cells))

    def prove_from_all_conjuncts(self) -> None:
        # Induction about ``Cardinality(S) <= 1`` is slow, and another conjunct usually implies it.
        rows, definitions = self._graph.rows, self._graph.system.definitions
        counting = {name for name, row in rows.items() if eliminate_counting(row.formula, definitions)}
        first = [key for key in self.list_open() if key.conjunct not in counting]
        self._try_plans(Depth.PATIENT, {key: self._suggest_all(key) for key in first})
        # Only finished rows imply others, so that no two rows rest on each other.
        unfinished = {key.conjunct for key in self._graph.list_open_cells()}
        if finished := tuple(name for name in self._all if name not in unfinished):
            keys = (CellKey(key.conjunct, NEXT) for key in self.list_open() if key.column != INIT)
            plan = CellPlan(primed=finished, implied=True, quorums=bool(self._graph.families))
            self._try_plans(Depth.BRIEF, dict.fromkeys(keys, plan))
        self._try_plans(Depth.PATIENT, {key: self._suggest_all(key) for key in self.list_open()})

    def _refine_premises(self, scopes: Scopes) -> None:
        plans = self._graph.plans
        for key in self.list_open():
            plans[key] = self._suggest(key, self._refute(key, plans[key].premises, scopes, self._types()))

    def blame_missing_types(self) -> None:
        """Look for an ill-typed counterexample, and then for a quick proof from the missing types."""
        if not self.list_open() or not self._types():
            return
        for key in self.list_open():
            premises = self._graph.plans[key].premises
            self._refute(key, premises, Scopes.SMALLEST)
            typed = self._search.build_obligation(key, premises, self._types())
            if key not in self.refuted and self._prover.trials.check([typed], FIRST_PASSES)[0].proved:
                self.lack_types.add(key)

    def _refute(
        self, key: CellKey, premises: Sequence[str], scopes: Scopes, given: Sequence[Term] = ()
    ) -> tuple[str, ...]:
        """Record a counterexample if there is one.  Returns the premises that exclude the spurious ones."""
        found = self._search.refine(key, premises, scopes, given)
        if found.refutation is not None:
            self.refuted[key] = found.refutation
        return found.premises

    def _list_premises(self, key: CellKey, names: Sequence[str]) -> tuple[str, ...]:
        """The named conjuncts that exist, with the cell's own. An action also assumes the types."""
        if key.column == INIT:
            return ()
        wanted = {key.conjunct, *names}
        if key.column != self._graph.stuttering_column:
            wanted.update(self._typed)
        return tuple(name for name in self._all if name in wanted)

    def _suggest(self, key: CellKey, names: Sequence[str], are_selected: bool = True) -> CellPlan:
        premises = self._list_premises(key, names)
        facts = self._builder.sizes.choose_first(key, premises, are_selected)
        return CellPlan(premises, facts=facts, quorums=bool(self._graph.families))

    def _suggest_all(self, key: CellKey) -> CellPlan:
        plan = self._suggest(key, self._all, are_selected=False)
        return replace(plan, assumptions=frozenset(self._builder.scope.optional))

    def _suggest_fewest(self, key: CellKey) -> CellPlan:
        premises = self._graph.plans[key].premises
        return self._suggest(key, self._search.minimise_premises(key, premises, self._list_premises(key, ())))
