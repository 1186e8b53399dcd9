"""What else a user needs to know about a table without an answer: false conjuncts, and open cases."""

from collections.abc import Set
from functools import partial
from textwrap import indent
from typing import Final

from tlaverify.induction.assumptions.consistency import require_consistent
from tlaverify.induction.table.filling import CandidateCells, Filling
from tlaverify.induction.table.table import NOT_FINITE
from tlaverify.induction.table.tactics.structured import split_into_cases
from tlaverify.induction.table.view import CellView
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.term import builtin
from tlaverify.models.modelcheck.decision import ModelAnswer
from tlaverify.models.modelcheck.results import Check, CheckKind
from tlaverify.models.systems.verification_conditions import implication
lazy from tlaverify.induction.table.reachable import find_violations
lazy from tlaverify.induction.tactics.infinite_sets import list_missing_finiteness

SEARCHED_STATES: Final = 5_000
"""The number of states in which false conjuncts are sought, unless the user gives another.

They take about as long as a small table.
"""
_FEW_STATES: Final = 1_000
"""The same if no cell has a counterexample for the fixed constants."""
_SPLIT_CELLS: Final = 3
"""The number of open cells that are narrowed down by default.  A report explains as many."""


def check_assumptions(filling: Filling) -> None:
    """Raise DiagnosticError if the assumptions are contradictory.  A counterexample satisfies them."""
    cells = filling.cells
    has_given_constants = filling.options.fixed_constants and filling.decider.constants.is_given
    if has_given_constants or cells.fixed.refuted:
        return
    system = filling.decider.system
    key = implication(system, builtin("/\\", system.init, system.next), cells.problem.typing.formula)
    check = partial(require_consistent, cells.problem, filling.context.prover)
    filling.trials.checker.search_unless_failed("contradiction", key, check)


def find_false_conjuncts(filling: Filling, violated: dict[str, ModelAnswer]) -> None:
    """Enter each conjunct that is false in a reachable state, as soon as that is known."""
    fixed = filling.cells.fixed
    table = filling.cells.table
    if filling.options.fail_fast or (fixed.decider.is_decisive and all(map(fixed.is_unrefuted, table.keys))):
        return
    # The first conjunct to become false in a behaviour has a cell that fails.
    failed = fixed.refuted or set(table.keys).intersection(table.graph.list_open_cells())
    failing = {key.conjunct for key in failed}
    _explore(filling, failing, violated)
    if violated:
        asked = {key.conjunct for key in table.keys}
        _explore(filling, asked - {*failing, *table.graph.find_inductive_subset()}, violated)


def narrow_open_cells(view: CellView, narrows_all: bool) -> None:
    """Give the open cells the lemmas that would close them.  A cell may turn out to need none."""
    table = view.cells.table
    cells = {key: view.build_cell(key) for key in table.keys if key in table.graph.failures}
    tried = [key for key, cell in cells.items() if cell.is_open and not cell.was_skipped]
    for key in tried if narrows_all else tried[:_SPLIT_CELLS]:
        split = split_into_cases(table, key, view.cells.theorems.cite_for_cases(key))
        if plan := split.prove():
            table.trials.try_plans({key: iter([plan])})
        name = view.cells.proof.name_lemma(key)
        invariant = _print_invariant(view.cells)
        lemmas = [
            f"LEMMA {name}_{number} ==\n{indent(split.state_open_case(found, invariant), '  ')}"
            for number, found in enumerate(split.open, 1)
        ]
        with table.structured.open_theory(table.builder) as theory:
            missing = dict.fromkeys(list_missing_finiteness(theory.notation, key))
        advice = [NOT_FINITE + text for text in missing]
        view.parts[key] = (*lemmas, *advice, *filter(None, [view.cells.theorems.describe_use(key)]))


def _print_invariant(cells: CandidateCells) -> list[str]:
    """All that a cell assumes, without the names that only the proof module has."""
    candidate = cells.candidate
    rows = cells.table.graph.rows
    others = [rows[name].formula for name in (candidate.added, *candidate.proved) if name]
    return list(
        dict.fromkeys(map(cells.table.builder.scope.print_line, (*conjuncts(candidate.formula), *others)))
    )


def _explore(filling: Filling, names: Set[str], violated: dict[str, ModelAnswer]) -> None:
    cells = filling.cells
    options = filling.options
    conjuncts = (c for c in cells.candidate.conjuncts if c.name in names - {cells.candidate.added})
    seems_true = all(map(cells.fixed.is_unrefuted, cells.table.graph.list_open_cells()))
    find_violations(
        filling.context,
        options.fixed_constants or cells.fixed.is_refuted_in_model,
        [Check(CheckKind.INVARIANT, conjunct.name, conjunct.formula) for conjunct in conjuncts],
        options.max_states or (_FEW_STATES if seems_true else SEARCHED_STATES),
        lambda answer: violated.update({answer.check.name: answer}),
    )
