"""Tactics that prove a lemma of several steps for a cell, and yield the plan that cites it."""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Final

from tlaverify.check.proofs.draft import ByProof
from tlaverify.induction.engine.effort import FIRST_PASSES
from tlaverify.induction.finite.cells import FiniteResult
from tlaverify.induction.graph.attempts import LONGER, add_assumptions
from tlaverify.induction.graph.cells import INIT, NEXT, CellKey, CellPlan
from tlaverify.induction.table.open_table import OpenTable
from tlaverify.induction.table.tactics.core import CorePlan, read_core
from tlaverify.induction.table.tactics.premises import MARKS, make_plain_plan
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import is_builtin
from tlaverify.models.systems.unfold import unfold_head
lazy from tlaverify.induction.tactics import proof, recursion
lazy from tlaverify.induction.tactics.cases import CaseSplit
lazy from tlaverify.induction.tactics.claim import CellClaim

_CHEAP_ROWS: Final = 12
"""With so many conjuncts, an attempt that assumes them all takes about a second."""
_FEW_ROWS: Final = 6
"""So small an invariant is assumed as a whole, as a core for short queues may lack a conjunct."""


def prove_by_stability(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """No solver finds an induction, and most recursive predicates in invariants just stay true."""
    if key.column != NEXT:
        with table.structured.open_theory(table.builder) as theory:
            plans = list(recursion.prove_by_stability(theory.notation, key, _choose_premises(table, key)))
        yield from plans


def keep_views(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """An action may replace a record, and keep the set that the invariant counts.  That is shown once."""
    if table.knows_premises or not INIT < key.column < table.graph.stuttering_column:
        return
    with table.structured.open_theory(table.builder) as theory:
        plan = theory.views.cite_kept_views(key, make_plain_plan(table, key, table.graph.rows, MARKS))
    if plan:
        yield plan
        yield replace(plan, effort=LONGER)


def derive_in_one_state(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """A conjunct that others imply needs one proof, and none for each action."""
    name = key.conjunct
    open_rows = Counter(other.conjunct for other in table.graph.list_open_cells())
    is_worthwhile = open_rows[name] > 1 or len(table.graph.rows) <= _CHEAP_ROWS
    has_all_cells = set(table.graph.list_open_cells()) <= set(table.keys)
    if is_worthwhile and has_all_cells and name not in table.consequences and name not in table.typed:
        table.consequences[name] = _prove_consequence(table, name)
    plan = table.consequences.get(name)
    if plan and set(plan.primed) <= set(table.graph.list_finished(key)):
        yield plan


def instantiate_at_constants(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """Counts, sums and queues are easy once a proof has named its processes, and chosen instances."""
    premises = _choose_premises(table, key)
    yield from _prove(table, key, premises, (proof.INSTANCES, *proof.COUNTING, proof.MONOTONY))
    # An action changes little, so most cases of a large query need only the goal itself.
    claim = _state_claim(table, key, premises)
    if claim and table.structured.is_large(claim):
        longer = (replace(method, efforts=(LONGER,)) for method in proof.COUNTING)
        yield from _prove(table, key, premises, (proof.FRAME, proof.INSTANCES, *longer), by_cases=True)


def count_under_quantifiers(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """The encoder states no law about such a count, so no single query can succeed."""
    core = read_core(table, key).with_quorums()
    if table.builder.sizes.are_quantified_in(core.terms[1:]):
        yield from _count_briefly(core, core.is_cut_short)


def apply_counting_laws(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """Only quick queries, so that a false cell fails soon.  The core may lack a premise."""
    core = read_core(table, key).with_quorums()
    yield from _count_briefly(core, core.is_cut_short)
    yield from _count_briefly(core.with_all_premises(), core.is_cut_short)


def send_early(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """Show the goal before the action, from the conjuncts about its variables.  A large core has others."""
    premises = _choose_premises(table, key)
    if len(premises) > _FEW_ROWS:
        own = table.variables[key.conjunct]
        near = tuple(name for name in premises if name in table.typed or table.variables[name] <= own)
        methods = proof.FRAME, replace(proof.TWO_QUORUMS, is_early=True)
        yield from _prove(table, key, near, methods, by_cases=True)


def keep_quantifiers(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """An argument about quorums follows a chain of messages, whose numbers no trigger matches."""
    premises = _choose_premises(table, key)
    yield from _prove(table, key, premises, (proof.SAME_QUORUM, proof.TWO_QUORUMS, proof.ALL_LAWS))


def compare_thresholds(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """Two thresholds may be equal for the fixed constants, so that the core lacks a conjunct."""
    rows = tuple(table.graph.conjuncts)
    if table.builder.sizes.matter and len(rows) <= _CHEAP_ROWS and key.column != INIT:
        yield from _prove(table, key, rows, (proof.GENERAL_LAWS, proof.TWO_QUORUMS, proof.ALL_LAWS))


def assume_next_state(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """A conjunct that is proved for the action may already have the hard part of the argument."""
    if table.knows_premises:  # its rows are written one by one, and only the types come before the others
        return
    finished = tuple(table.graph.list_finished(key))
    if set(finished) <= set(table.typed):
        return
    yield add_assumptions(table.builder, key, CellPlan(primed=finished))
    premises = _choose_premises(table, key)
    primed = tuple(name for name in finished if name in premises)
    if not set(primed) <= set(table.typed):
        yield from _prove(table, key, premises, (proof.SAME_QUORUM, proof.TWO_QUORUMS), primed=primed)


def cite_in_cases(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """The user may have proved the one case of the cell that was open."""
    if table.theorems is not None and key.column != NEXT and (proofs := table.theorems.cite_for_cases(key)):
        yield from filter(None, [split_into_cases(table, key, proofs).prove()])


def split_into_cases(table: OpenTable, key: CellKey, theorems: Sequence[ByProof] = ()) -> CaseSplit:
    plans = (make_plain_plan(table, key, names, FIRST_PASSES) for names in ((), table.graph.rows))
    citations = dict.fromkeys(table.builder.build_cell(key, plan).citations for plan in plans)
    with table.structured.open_theory(table.builder) as theory:
        return CaseSplit(theory, key, [*citations], theorems)


def _count_briefly(core: CorePlan, is_cut_short: bool) -> Iterator[CellPlan]:
    table = core.table
    goal = unfold_head(table.graph.rows[core.key.conjunct].formula, table.graph.system.own)
    if is_cut_short and is_builtin(goal, "/\\"):  # its quantifiers would stay, and with them the loop
        return
    if core.has_counts and not core.cites_quorums:
        yield from _prove(table, core.key, core.plan.premises, proof.QUICK_COUNTING)


def _prove_consequence(table: OpenTable, name: str) -> CellPlan | None:
    # Two conjuncts must not wait for each other.
    others = [other for other in table.graph.rows if other != name and not table.consequences.get(other)]
    if table.fixed is None or not (premises := table.fixed.find_implying(name, others)):
        return None
    if len(others) < _FEW_ROWS:
        premises = others
    claim = CellClaim(name, tuple(other for other in others if other in premises or other in table.typed))
    methods = proof.SAME_QUORUM, proof.COUNTING[-1]
    return table.structured.prove(table.builder, claim, table.typed, methods, by_cases=False)


def _choose_premises(table: OpenTable, key: CellKey) -> tuple[str, ...]:
    """Those in the core, unless it is doubtful and the conjuncts are few."""
    answer = table.fixed.answers.get(key) if table.fixed else None
    is_exact = table.knows_premises or (answer is not None and answer.result is FiniteResult.HOLDS)
    if not is_exact and len(table.graph.rows) <= _FEW_ROWS and key.column != INIT:
        return tuple(table.graph.rows)
    return table.graph.plans[key].premises


def _state_claim(table: OpenTable, key: CellKey, premises: tuple[str, ...]) -> CellClaim | None:
    """None if the cell has several actions, or needs no lemma of its own."""
    graph = table.graph
    plan = graph.plans[key]
    # An action preserves a conjunct that others imply as soon as it preserves those.
    waits = key.column != INIT and table.consequences.get(key.conjunct)
    if waits or key.column == graph.stuttering_column:
        return None
    if key.column != NEXT:
        return CellClaim(key.conjunct, premises, key.column)
    if plan.implied or table.builder.names_its_action(key):
        return CellClaim(key.conjunct, plan.primed if plan.implied else premises)
    return CellClaim(key.conjunct, premises, 1) if len(graph.system.actions) == 1 else None


def _prove(
    table: OpenTable,
    key: CellKey,
    premises: tuple[str, ...],
    methods: Sequence[proof.CaseMethod],
    *,
    by_cases: bool = False,
    primed: tuple[str, ...] = (),
) -> Iterator[CellPlan]:
    if (claim := _state_claim(table, key, premises)) is None:
        return
    claim = replace(claim, primed=primed)
    plan = table.structured.prove(table.builder, claim, table.typed, tuple(methods), by_cases)
    if plan is None:
        return
    if key.column == NEXT and claim.column is not None:  # the lemma is about the only action of Next
        assert isinstance(plan.draft, ByProof)
        plan = replace(plan, draft=ByProof(plan.draft.facts, table.builder.outline.system.above_actions))
    yield replace(plan, implied=table.graph.plans[key].implied)
