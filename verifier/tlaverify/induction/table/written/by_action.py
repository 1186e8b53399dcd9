r"""Write the lemmas that prove a table's invariant inductive, with one step for each column.

LEMMA Inductive == IndInv /\ [Next]_vars => IndInv'
<1>Send. IndInv /\ Send => IndInv'                                 a column that is proved at once
<1>Receive. IndInv /\ Receive => IndInv'
  <2>1. TypeOK /\ Order /\ Receive => (TypeOK /\ Order)'           its easy cells
  <2>Fresh. TypeOK /\ Order /\ Fresh /\ Receive => Fresh'
  <2> QED BY <2>1, <2>Fresh, BoundAfterReceive                     a cell that is a lemma
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

from tlaverify.check.proofs.comments import Comment
from tlaverify.check.proofs.draft import ByProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import INIT, WHOLE, CellKey, CellPlan, CellProof, join_steps
from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.induction.table.columns import list_columns
from tlaverify.kernel.structs import replace
from tlaverify.models.systems.system import TransitionSystem


def list_labels(system: TransitionSystem) -> tuple[str, ...]:
    """A label for each column.  With numbers, a new action would change the ids of all later steps."""
    labels: list[str] = []
    for column in list_columns(system):
        labels.append(
            pick_unused_name("_".join(re.findall(r"[A-Za-z0-9]+", column.name)) or "Action", labels)
        )
    return tuple(labels)


def write_lemmas(builder: CellBuilder, omitted: Mapping[CellKey, str]) -> tuple[ModuleUnit, ModuleUnit]:
    """Initiation and consecution.  What they cite is added to the builder's outline.

    omitted  the cells that cite a lemma without a proof, each with the name of its lemma.
    """
    text, whole = builder.outline.system, builder.whole
    labels = builder.outline.labels
    initial, *actions = (_prove_column(builder, column, omitted) for column in range(len(labels)))
    steps = (action.as_step(labels[action.column]) for action in actions)
    claim = CellProof(whole, (whole,), text.step)
    return (
        ModuleUnit("LEMMA", builder.initiation, initial.statement, initial.proof),
        ModuleUnit("LEMMA", builder.consecution, claim.statement, join_steps(steps, text.above_actions)),
    )


def _prove_column(builder: CellBuilder, column: int, omitted: Mapping[CellKey, str]) -> CellProof:
    whole = builder.state_cell(CellKey(WHOLE, column), CellPlan(tuple(builder.graph.rows)))
    cells = list(_list_cells(builder, column, omitted))
    if cells[0].statement == whole.statement:
        return cells[0]
    # A cell that only restates a lemma needs no step.
    lemmas = {cell: name for cell in cells if (name := _find_lemma(builder, cell))}
    own = (cell for cell in cells if cell not in lemmas)
    steps = (cell.as_step(cell.conjunct if cell.conjunct in builder.graph.rows else "1") for cell in own)
    proof = join_steps(steps, [builder.whole], lemmas.values(), level=1 if column == INIT else 2)
    return replace(whole, proof=proof if proof.steps[1:] else ByProof((*lemmas.values(),), (builder.whole,)))


def _list_cells(builder: CellBuilder, column: int, omitted: Mapping[CellKey, str]) -> Iterator[CellProof]:
    graph, outline = builder.graph, builder.outline
    if (joined := CellKey(WHOLE, column)) in graph.proved:
        yield builder.build_cell(joined, graph.plans[joined])
    for key in (CellKey(name, column) for name in graph.rows):
        if lemma := omitted.get(key):
            cell = builder.state_cell(key, CellPlan(tuple(graph.rows)))
            if all(unit.name != lemma for unit in outline.own):
                outline.on_own[lemma] = ModuleUnit("LEMMA", lemma, cell.statement, comment=Comment.OPEN)
            yield replace(cell, proof=ByProof((lemma,)))
        elif not graph.is_in_proved_column(key):
            yield builder.build_cell(key, graph.plans[key])


def _find_lemma(builder: CellBuilder, cell: CellProof) -> str:
    """The generated lemma that has the statement of the cell, and is its whole proof; else empty."""
    if not isinstance(cell.proof, ByProof) or len(cell.proof.facts) != 1:
        return ""
    name, outline = cell.proof.facts[0], builder.outline
    unit = outline.above.get(name) or outline.on_own.get(name)
    return name if unit and unit.statement == cell.statement else ""
