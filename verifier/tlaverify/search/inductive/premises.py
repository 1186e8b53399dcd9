"""Suggest the premises of a table's cells, or refute the cells.  The prover of the graph does the rest.

A cell begins with few premises, and gets those that exclude its counterexamples (ADR 045).  A large table
begins with the plain proof instead: one step for each column.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Final

from tlaverify.explain.refute import Refutation
from tlaverify.kernel.term import Term
from tlaverify.search.engine.effort import FIRST_PASSES
from tlaverify.search.graph.attempts import Depth
from tlaverify.search.graph.builder import CellBuilder
from tlaverify.search.graph.cells import INIT, NEXT, WHOLE, CellKey, CellPlan
from tlaverify.search.graph.open_steps import MAX_OPEN_STEPS
from tlaverify.search.graph.prover import CellProver
from tlaverify.search.inductive.counterexamples import CounterexampleSearch, Scopes
from tlaverify.search.infer.problem.counting import eliminate_counting

_FEW_CELLS: Final = 36
"""So many cells take less than a second.  Each shows which conjuncts it needs, and survives more edits."""


class PremiseSearch:
    """Decides the cells of the builder's graph. The attributes are valid at any time, also after Ctrl-C.

    typed       the conjuncts that give variables their types.
    types       finds a type invariant that the candidate lacks, if any. Counterexamples prefer to satisfy it.
    cells       the keys of the table.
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
    ) -> None:
        self._builder, self._graph, self._prover = builder, builder.graph, prover
        self._search, self._typed, self._types = search, typed, types
        self._all: Final = tuple(self._graph.rows)
        self._columns: Final = range(self._graph.stuttering_column + 1)
        self.cells: Final = [CellKey(name, column) for name in self._all for column in self._columns]
        self.refuted: Final[dict[CellKey, Refutation]] = {}
        self.lack_types: Final[set[CellKey]] = set()

    def decide_cells(self, remembered: Mapping[CellKey, CellPlan]) -> None:
        """Begin with the plans of an earlier run. Raises KeyboardInterrupt."""
        plans, is_large = self._graph.plans, len(self.cells) > _FEW_CELLS
        for key in self.cells:
            plan = remembered.get(key) or self._suggest(key, ())
            plans[key] = replace(plan, premises=self._list_premises(key, plan.premises))
        if is_large:
            # A column that was split last time would fail again as a whole.
            self._prove_columns(skipped={key.column for key in remembered})
            self._prove(Depth.GLANCE, [key for key in self._list_open() if key in remembered])
            if not self._do_conjuncts_mislead():
                self._prove_from_all_conjuncts()
        self._prove(Depth.GLANCE, self._list_open())
        self._refine_premises(Scopes.SMALLEST)
        self._refine_premises(Scopes.LARGER)
        self._prove(Depth.THOROUGH, self._list_open())
        self._try_plans(Depth.BRIEF, {key: self._suggest_fewest(key) for key in self._list_open()})
        if is_large:
            self._prove_from_all_conjuncts()
        for key in self._list_open():
            self._refute(key, self._list_premises(key, self._all), Scopes.ALL)
        self._prove(Depth.FULL, self._list_open())
        if len(self._list_open()) <= MAX_OPEN_STEPS and not (self.refuted or self.lack_types):
            for key in self._list_open():
                self._prover.search_cell(self._builder, key)

    def _list_open(self) -> list[CellKey]:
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

    def _prove_columns(self, skipped: set[int]) -> None:
        # Theorems about sizes slow down every query, so only the single cells that need them cite them.
        plan = CellPlan(
            self._all, assumptions=frozenset(self._builder.scope.optional), quorums=bool(self._graph.families)
        )
        keys = [CellKey(WHOLE, column) for column in self._columns if column not in skipped]
        self._try_plans(Depth.BRIEF, dict.fromkeys(keys, plan))

    def _do_conjuncts_mislead(self) -> bool:
        """Whether an action preserves the types quickly only if the other conjuncts are not assumed.

        Their quantifiers then slow down every cell, and it pays to select premises from the start.
        """
        cells = [key for key in self.cells if key.column != INIT and key.conjunct in self._typed]
        open_cells = [key for key in self._list_open() if key in cells]
        self._try_plans(Depth.GLANCE, {key: self._suggest_all(key) for key in open_cells})
        self._prove(Depth.GLANCE, open_cells)
        return any(plan and plan.premises != self._all for plan in map(self._graph.find_proved_plan, cells))

    def _prove_from_all_conjuncts(self) -> None:
        """This takes less time than the circuits that select premises."""
        # Induction about ``Cardinality(S) <= 1`` is slow, and another conjunct usually implies it.
        rows, definitions = self._graph.rows, self._graph.system.definitions
        counting = {name for name, row in rows.items() if eliminate_counting(row.formula, definitions)}
        first = [key for key in self._list_open() if key.conjunct not in counting]
        self._try_plans(Depth.PATIENT, {key: self._suggest_all(key) for key in first})
        # Only finished rows imply others, so that no two rows rest on each other.
        unfinished = {key.conjunct for key in self._graph.list_open_cells()}
        if finished := tuple(name for name in self._all if name not in unfinished):
            keys = (CellKey(key.conjunct, NEXT) for key in self._list_open() if key.column != INIT)
            plan = CellPlan(primed=finished, implied=True, quorums=bool(self._graph.families))
            self._try_plans(Depth.BRIEF, dict.fromkeys(keys, plan))
        self._try_plans(Depth.PATIENT, {key: self._suggest_all(key) for key in self._list_open()})

    def _refine_premises(self, scopes: Scopes) -> None:
        plans = self._graph.plans
        for key in self._list_open():
            plans[key] = self._suggest(key, self._refute(key, plans[key].premises, scopes, self._types()))
        self._prove(Depth.BRIEF, self._list_open())
        for key in self._list_open():
            if self._types():
                self._blame_missing_types(key)

    def _blame_missing_types(self, key: CellKey) -> None:
        """Look for an ill-typed counterexample, and then for a quick proof from the missing types."""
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
