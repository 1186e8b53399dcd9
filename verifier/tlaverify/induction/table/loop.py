"""The one loop that decides cells, for every command (ADR 116).

It follows ``tactics/order.py``, with three rules.

- Each tactic goes over all open cells before the next one starts.
- A tactic that keeps failing in this table is postponed until the others are done or prove those cells.
- Refuters do not wait for their place in the list: they get a share of the work that failed proofs have cost.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Hashable, Iterator, Mapping, Sequence
from itertools import chain, takewhile
from math import inf
from typing import Final

from tlaverify.induction.engine.trace import TRACE
from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.graph.cells import INIT, NEXT, WHOLE, CellKey, CellPlan
from tlaverify.induction.graph.prover import MAX_OPEN_STEPS
from tlaverify.induction.table.columns import list_columns
from tlaverify.induction.table.open_table import OpenTable
from tlaverify.induction.table.tactics.order import ORDER, CellRefuter, Tactic

_PATIENCE: Final = 3.0
"""The nominal seconds that a tactic may fail in a row, once it has failed for a few cells."""
_REFUTING_SHARE: Final = 0.5
"""The refuters may spend this much for each second of failed proofs, before their turn has come."""
_READ_AHEAD: Final = 12
"""Reading a module has a fixed cost, but the cells after a failure are read in vain."""

type Method = Tactic | CellRefuter


class CellLoop:
    """Each call goes on where the last one has ended, and repeats nothing.

    table         the cells, which ``add_rows`` replaces.
    types_price   the nominal seconds that finding the missing types would take; 0 if none are missing.
    awaits_types  whether the last call has ended because a refuter needs those types.
    """

    def __init__(self, table: OpenTable, types_price: float = 0.0) -> None:
        self.table = table
        self.types_price = types_price
        self.awaits_types = False
        self._order: Final = [method for method in ORDER if method.run.__name__ not in TRACE.without]
        # A smaller budget shortens the solvers' searches, but not the reading and the encoding.
        self._factor: Final = max(1.0, table.prover.trials.prover.options.budget)
        self._tried: Final[dict[tuple[Method, CellKey], Hashable]] = {}
        """What was known about a cell when a method was last tried for it."""
        self._series: Final[defaultdict[Method, list[tuple[CellKey, float]]]] = defaultdict(list)
        """The failures of a method since its last success, with their nominal seconds."""
        self._lost: Final[dict[CellKey, float]] = {}
        """The nominal seconds of the failed proofs of each cell that has had one."""
        self._failing = 0.0
        self._refuting = 0.0
        self._most_failing = inf

    def add_rows(self, table: OpenTable) -> None:
        """Go on with a table that has other added rows.  The proofs that rest on none of these stay."""
        old = self.table.graph
        same = {name for name, row in old.rows.items() if table.graph.rows.get(name) == row}
        for key in filter(old.proved.__contains__, old.plans):
            plan = old.plans[key]
            if {key.conjunct, *plan.premises, *plan.primed} - {WHOLE} <= same and plan.is_portable:
                table.trials.accept(key, plan)
        table.graph.families.update(old.families)
        table.graph.premises_of_facts.update(old.premises_of_facts)
        self.table = table
        self.types_price = 0.0
        self.awaits_types = False
        self._tried.clear()
        self._series.clear()

    def decide(self, budget: float = inf) -> None:
        """Work on all open cells.  Raises KeyboardInterrupt; the graph then has the results so far.

        budget  the highest price of a tactic, in nominal seconds.  A cell that has lost twice as much in
                failed proofs gets only those without a price.
        """
        self._most_failing = inf
        self._decide((), budget)

    def find_open_cell(self, budget: float, patience: float = inf) -> CellKey | None:
        """Like ``decide``, for a guess: stop at the first cell that is false or stays open, and return it.

        patience  the nominal seconds that all failed proofs together may take.
        """
        self._most_failing = self._failing + patience * self._factor
        streak = 0
        while groups := _group(self.table, self.table.list_open()):
            # A guess that fails usually fails early, so the batches grow with the successes.
            batch = list(chain(*groups[: max(1, streak // 2)]))
            failing = self._failing
            self._decide(batch, budget)
            if (key := next(chain(self.table.refuted, filter(self.table.is_open, batch)), None)) is not None:
                self.table.prover.blame[key] += 1
                return key
            streak = streak + max(1, streak // 2) if self._failing == failing else 0
        return None

    def _decide(self, batch: Collection[CellKey], budget: float) -> None:
        """Work on the batch, or else on all cells.  Give up after a second round without a proof."""
        is_first = True
        while True:
            proofs = len(self.table.graph.proved)
            while not self.awaits_types and (turn := self._find_turn(batch, budget)):
                self._take_turn(*turn, budget)
            is_useful = is_first or len(self.table.graph.proved) > proofs
            # No cell may go without the attempts that are nearly free, or without a search for its bug.
            resumed = [
                method
                for method in self._order
                if self._is_postponed(method)
                and (is_useful or isinstance(method, CellRefuter) or not method.price)
            ]
            if self.awaits_types or not resumed or not self._list_open(batch):
                return
            for method in resumed:
                del self._series[method]
            is_first = False

    def _list_open(self, batch: Collection[CellKey]) -> list[CellKey]:
        return list(filter(self.table.is_open, batch or self.table.keys))

    def _find_turn(self, batch: Collection[CellKey], budget: float) -> tuple[Method, list[CellKey]] | None:
        """The first method that has something left to try, with its cells."""
        keys = self._list_open(batch)
        for method in self._order if keys else ():
            if pending := self._list_pending(method, keys, budget):
                return method, pending
        return None

    def _list_pending(self, method: Method, keys: Sequence[CellKey], budget: float) -> list[CellKey]:
        if not self._may_run(method, budget):
            return []
        if isinstance(method, Tactic) and method.for_columns:
            keys = self._list_columns(keys)
        if method.price:
            keys = [key for key in keys if self._lost.get(key, 0.0) <= 2 * budget * self._factor]
        return [key for key in keys if self._tried.get((method, key)) != self._describe(method, key)]

    def _may_run(self, method: Method, budget: float) -> bool:
        table = self.table
        if self._failing > self._most_failing:
            return False
        if method.price > budget or self._is_postponed(method) or (table.refuted and not method.is_urgent):
            return False
        if isinstance(method, Tactic):
            return True
        if table.fixed is None or self.types_price > budget:
            return False
        return not method.comes_first or bool(table.suspects) or table.fixed.decider.is_decisive

    def _is_postponed(self, method: Method) -> bool:
        """Once others have proved the cells at which it failed, the rest may be of another kind."""
        cells = 0
        seconds = 0.0
        for key, lost in self._series.get(method, ()):
            own = list(self._list_cells(key))
            if not all(map(self.table.graph.find_proved_plan, own)):
                cells += len(own)
                seconds += lost
        return cells >= MAX_OPEN_STEPS and seconds > _PATIENCE * self._factor

    def _list_columns(self, keys: Sequence[CellKey]) -> list[CellKey]:
        """The columns of these cells for which all rows are asked."""
        table = self.table
        if table.knows_premises:
            return []
        asked = Counter(key.column for key in table.keys)
        numbers = dict.fromkeys(key.column for key in keys)
        return [CellKey(WHOLE, number) for number in numbers if asked[number] == len(table.graph.asked)]

    def _describe(self, method: Method, key: CellKey) -> Hashable:
        """All that may make another attempt at the cell succeed."""
        if isinstance(method, CellRefuter) or key.conjunct == WHOLE:
            return ()
        graph = self.table.graph
        if not method.reads_finished:
            return graph.plans[key].premises
        finished = sum(bool(graph.find_proved_plan(CellKey(name, key.column))) for name in graph.rows)
        return graph.plans[key].premises, finished

    def _take_turn(self, method: Method, keys: Sequence[CellKey], budget: float) -> None:
        """Go over the cells in batches, which share a text and the workers."""
        groups = _group(self.table, keys)
        if isinstance(method, CellRefuter) and method.comes_first:
            groups = [list(keys)]
        elif isinstance(method, Tactic) and method.price:  # so that it can be postponed after each cell
            groups = [
                [key] for key in sorted(keys, key=lambda key: len(self.table.graph.plans[key].premises))
            ]
        size = len(groups) if self.table.knows_premises and not method.price else 1
        while groups and self._may_run(method, budget) and not self.awaits_types:
            batch = [key for key in chain(*groups[:size]) if key.conjunct == WHOLE or self.table.is_open(key)]
            groups = groups[size:]
            has_failed = self._apply(method, batch)
            size = 1 if has_failed or (isinstance(method, Tactic) and method.price) else 2 * size
            if has_failed and isinstance(method, Tactic):
                self._refute_if_due(budget)

    def _refute_if_due(self, budget: float) -> None:
        """Give the first refuter the column in which proofs have lost most, if it has not had its share."""
        if self.table.fixed is None:
            return
        resisting = [key for key in self.table.list_open() if key in self._lost]
        # With types, all open cells begin again.  The cells that are proved by now are no reason for that.
        if self.types_price * self._factor > _REFUTING_SHARE * sum(map(self._lost.__getitem__, resisting)):
            return
        for method in self._order:
            if isinstance(method, CellRefuter) and (pending := self._list_pending(method, resisting, budget)):
                price = (method.price + self.types_price) * self._factor
                if self._refuting + price <= _REFUTING_SHARE * self._failing:
                    column = max(pending, key=self._lost.__getitem__).column
                    self._apply(method, [key for key in pending if key.column == column])
                    if method.price or self.awaits_types:
                        return

    def _apply(self, method: Method, keys: Sequence[CellKey]) -> bool:
        """Try the method for the cells, and keep the accounts.  Returns whether it has failed for one."""
        if isinstance(method, CellRefuter) and self.types_price:
            self.awaits_types = True
            return False
        known = {key: self._describe(method, key) for key in keys}
        began = get_seconds_spent()
        results: dict[CellKey, str] = {}
        work: Mapping[CellKey, float] = {}
        if isinstance(method, Tactic):
            results, work = self._prove(method, keys)
        elif keys:
            results = self._refute(method, keys)
        seconds = get_seconds_spent() - began
        self._tried.update({(method, key): known[key] for key in keys})
        if seconds and not results:  # a structured proof fails before it has a plan
            results = dict.fromkeys(keys, "failed")
        shared = max(0.0, seconds - sum(work.values())) / max(1, len(results))
        for key, result in results.items():
            self._note_result(method, key, result, work.get(key, 0.0) + shared)
        if set(results.values()) - {"failed"}:
            self._series.pop(method, None)
        return "failed" in results.values()

    def _prove(
        self, tactic: Tactic, keys: Sequence[CellKey]
    ) -> tuple[dict[CellKey, str], dict[CellKey, float]]:
        """The result and the solvers' work for each cell that has had an attempt."""
        table = self.table
        graph = table.graph
        before = {key: graph.plans[key] for key in keys if key in graph.proved}
        deadline = get_seconds_spent() + self._most_failing - self._failing
        plans = {
            key: takewhile(lambda _: get_seconds_spent() <= deadline, tactic.run(table, key)) for key in keys
        }
        work = table.trials.try_plans(plans, self._list_upcoming)
        results = {key: "split" for key in keys if key.column == NEXT and key not in graph.plans}
        for key in work:
            results[key] = (
                "proved" if key in graph.proved and graph.plans[key] != before.get(key) else "failed"
            )
        return results, work

    def _list_upcoming(self) -> dict[CellKey, CellPlan]:
        table = self.table
        untried = [key for key in table.list_open() if key not in self._lost] if table.knows_premises else []
        return {key: table.complete_suggestion(key) for key in untried[:_READ_AHEAD]}

    def _refute(self, refuter: CellRefuter, keys: Sequence[CellKey]) -> dict[CellKey, str]:
        """The new answer of each cell that has got one."""
        fixed = self.table.fixed
        assert fixed is not None
        answered = {key for key in keys if fixed.is_unrefuted(key)}
        try:
            refuter.run(self.table, fixed, keys)
        except BaseException:  # the first counterexample may end the run
            for key in filter(fixed.refuted.__contains__, keys):
                TRACE.record(self._name_cell(key), refuter.run.__name__, 0.0, "counterexample")
            raise
        new = (key for key in keys if fixed.is_unrefuted(key) and key not in answered)
        results = {key: fixed.answers[key].result.value for key in new}
        return results | {key: "counterexample" for key in keys if key in fixed.refuted}

    def _note_result(self, method: Method, key: CellKey, result: str, seconds: float) -> None:
        if TRACE.write is not None:
            TRACE.record(self._name_cell(key), method.run.__name__, seconds, result)
        if isinstance(method, CellRefuter):
            self._refuting += seconds
        if result != "failed":
            return
        self._series[method].append((key, seconds))
        if isinstance(method, Tactic):
            cells = list(self._list_cells(key))
            self._failing += seconds
            for cell in cells:
                self._lost[cell] = self._lost.get(cell, 0.0) + seconds / len(cells)

    def _list_cells(self, key: CellKey) -> Iterator[CellKey]:
        names = self.table.graph.asked if key.conjunct == WHOLE else [key.conjunct]
        return (CellKey(name, key.column) for name in names)

    def _name_cell(self, key: CellKey) -> str:
        column = "Next" if key.column == NEXT else list_columns(self.table.graph.system)[key.column].name
        return f"{key.conjunct}/{column}"


def _group(table: OpenTable, keys: Sequence[CellKey]) -> list[list[CellKey]]:
    """The cells of each column, the actions first because they fail most.  A search has its own order."""
    if table.knows_premises:
        return [[key] for key in keys]
    last = table.graph.stuttering_column
    groups: dict[int, list[CellKey]] = {column: [] for column in (*range(1, last), INIT, last)}
    for key in keys:
        groups[key.column].append(key)
    return list(filter(None, groups.values()))
