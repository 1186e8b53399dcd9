"""Decide the cells of a table: cheap proofs first, and counterexamples before costly proofs (ADR 116)."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import chain
from typing import Final

from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.graph.cells import INIT, WHOLE, CellKey, CellPlan
from tlaverify.induction.graph.prover import MAX_OPEN_STEPS
from tlaverify.induction.table import tactics
from tlaverify.induction.table.counterexamples import Scopes
from tlaverify.induction.table.open_table import OpenTable

type CellTactic = Callable[[OpenTable, CellKey], Iterator[CellPlan]]

FIRST: Final[list[CellTactic]] = [tactics.reuse_proof, tactics.prove_column]
CHEAP: Final[list[CellTactic]] = [tactics.assume_no_witnesses, tactics.assume_all_conjuncts]
WITH_CORES: Final[list[CellTactic]] = [
    tactics.assume_core,
    tactics.prove_by_stability,
    tactics.cite_theorems,
    tactics.instantiate_from_models,
    tactics.derive_in_one_state,
    tactics.instantiate_at_constants,
]
PATIENT: Final[list[CellTactic]] = [
    tactics.instantiate_longer,
    tactics.keep_quantifiers,
    tactics.assume_next_state,
]
COSTLY: Final[list[CellTactic]] = [tactics.wait_longer]

_PATIENCE: Final = 3.0
"""The nominal seconds that a tactic may fail in a row, once it has failed for a few cells."""
_FEW_CELLS: Final = 36
"""So many cells have their proofs in less than a second."""


class CellLoop:
    """The only owner of a table's state and budget.

    find_types  is given if variables lack types, and is called once a cell resists.  It raises an exception
                if the table should begin again with more types.
    """

    def __init__(self, table: OpenTable, find_types: Callable[[], None] | None) -> None:
        self._table, self._graph, self._fixed, self._find_types = table, table.graph, table.fixed, find_types
        self._tried: Final[dict[tuple[CellTactic, CellKey], object]] = {}
        """What was known about a cell when a tactic last failed for it."""

    def decide_cells(self) -> None:
        """Raises KeyboardInterrupt, and what ``find_types`` raises."""
        table, fixed = self._table, self._fixed
        if table.suspects or table.last.counterexamples:  # the user waits for the next counterexample
            self._require_types()
            fixed.replay(table.last.counterexamples, table.keys)
            self._decide(fixed.decide_briefly, table.suspects)
        if fixed.decider.is_decisive:
            self._decide(fixed.decide_briefly, table.keys)
            if table.options.fixed_constants:
                table.skipped.update(table.keys)
            elif len(table.keys) > _FEW_CELLS or table.builder.sizes.matter:
                self._skip_answered()
        self._prove_cheaply()
        self._skip_answered()
        if table.suspects and not fixed.refuted:
            self._refute(Scopes.SMALLEST)
        self._prove_in_turn(WITH_CORES)
        self._decide(fixed.decide_patiently, table.keys)
        self._refute(Scopes.SMALLEST)
        self._prove_in_turn(WITH_CORES, PATIENT)
        if not fixed.refuted:
            fixed.refute_with_more_numbers(table.list_open())
        if not fixed.refuted:
            self._refute(Scopes.LARGER)
        self._prove_in_turn(WITH_CORES, PATIENT, COSTLY)
        if fixed.refuted:
            table.skipped.update(table.keys)
        elif table.options.wants_proof:
            self._shorten()

    def _shorten(self) -> None:
        """Join the easy cells of each column, and drop what the lemmas of the hard ones do not need."""
        table = self._table
        columns = (CellKey(WHOLE, column) for column in range(self._graph.stuttering_column + 1))
        joined = {key: tactics.join_cells(table, key) for key in columns if key not in self._graph.proved}
        table.prover.try_plans(table.builder, joined)
        if any(plan.units for plan in self._graph.plans.values()):
            table.structured.shorten_lemmas()

    def _prove_cheaply(self) -> None:
        """Prove whole columns, or else single cells.  A cell that resists is decided for fixed constants."""
        table, last = self._table, self._graph.stuttering_column
        asked = [[key for key in table.keys if key.column == column] for column in range(last + 1)]
        columns, size, may_glance = [*range(1, last), INIT, last], 1, True
        lacks_types = self._find_types is not None
        while batch := [list(filter(table.is_open, asked[column])) for column in columns[:size]]:
            whole = [CellKey(WHOLE, own[0].column) for own in batch if len(own) == len(self._graph.rows)]
            for tactic in FIRST:
                self._try_together(tactic, whole)
            failed = list(filter(table.is_open, chain(*batch)))
            if may_glance and not lacks_types:
                may_glance = self._fixed.glance(failed)
            for tactic in (*FIRST, *CHEAP):
                if tactic is CHEAP[-1] and any(map(table.is_open, failed)):
                    self._require_types()
                self._try_together(tactic, failed)
            if not lacks_types:
                self._decide(self._fixed.decide_briefly, failed)
            if any(map(table.is_open, failed)):  # the table may now end without a proof anyway
                self._skip_answered()
            # Several workers can share a batch, but a failure should not have to wait for it.
            columns, size = columns[size:], 1 if failed else 2 * size
        if lacks_types:  # such a circuit gives cores, but hardly a counterexample, so it has waited
            self._decide(self._fixed.decide_briefly, table.keys)

    def _require_types(self) -> None:
        if self._find_types:
            self._find_types()
            self._find_types = None

    def _prove_in_turn(self, *groups: Sequence[CellTactic]) -> None:
        """Give each cell the next tactic.  It first gets those before, if it has new premises."""
        table, listed = self._table, list(chain(*groups))
        if self._fixed.refuted:  # the next lemma may make a hard proof easy
            self._try_together(listed[0], table.list_open())
            return
        for count in range(len(listed) - len(groups[-1]), len(listed)):
            while self._try_each(listed[: count + 1]):
                pass

    def _try_each(self, listed: Sequence[CellTactic]) -> bool:
        """Stop after a series of failures, as the other cells need something else.  True after a proof."""
        table, has_proved = self._table, False
        failures, began = 0, get_seconds_spent()
        for key in sorted(table.list_open(), key=lambda key: len(self._graph.plans[key].premises)):
            known = self._graph.plans[key].premises, self._graph.list_finished(key)
            for tactic in listed:
                if table.is_open(key) and self._tried.get((tactic, key)) != known:
                    self._tried[tactic, key] = known
                    self._try_together(tactic, [key])
            failures += 1
            if not table.is_open(key):
                has_proved, failures, began = True, 0, get_seconds_spent()
            patience = _PATIENCE * table.prover.trials.prover.options.budget
            if failures >= MAX_OPEN_STEPS and get_seconds_spent() - began > patience:
                break
        return has_proved

    def _try_together(self, tactic: CellTactic, keys: Sequence[CellKey]) -> None:
        table = self._table
        table.prover.try_plans(table.builder, {key: tactic(table, key) for key in keys if table.is_open(key)})

    def _decide(self, decide: Callable[[Sequence[CellKey]], None], keys: Iterable[CellKey]) -> None:
        """Refute open cells for fixed constants, or give them the premises in their unsat cores."""
        table, fixed = self._table, self._fixed
        keys = list(filter(table.is_open, keys))
        decide([key for key in keys if key not in fixed.answers])
        for key in filter(table.is_open, keys):
            known = fixed.answers[key] if fixed.is_unrefuted(key) else table.last.plans.get(key)
            plan = table.make_plan(key, known.premises if known else ())
            if table.finite and table.builder.sizes.are_counted_in(table.builder.list_terms(key, plan)):
                plan = table.make_plan(key, [*plan.premises, *table.finite])
            self._graph.plans[key] = plan

    def _refute(self, scopes: Scopes) -> None:
        """Refute open cells with other constants, or find the premises that exclude their counterexamples."""
        table, fixed = self._table, self._fixed
        for key in table.list_open():
            # A cell with an undefined value may well be false, for example if a variable gets no next value.
            seems_true = key in fixed.answers and not fixed.answers[key].reason
            if not (fixed.refuted and seems_true):
                premises = fixed.refine(key, self._graph.plans[key].premises, scopes)
                self._graph.plans[key] = table.make_plan(key, premises)

    def _skip_answered(self) -> None:
        """If the module allows no other constants, a proof adds nothing."""
        if not self._table.options.wants_proof:
            self._table.skipped.update(filter(self._fixed.suffices, self._table.keys))
