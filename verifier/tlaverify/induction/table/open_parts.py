"""Say which parts of an unproved cell are open.  This is only advice, and changes no status."""

from __future__ import annotations

from tlaverify.induction.engine.effort import FIRST_PASSES
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import CellKey
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.solvers.schedule.parts import parts_of


def describe_open_parts(builder: CellBuilder, trials: CellTrials, key: CellKey) -> tuple[str, ...]:
    """Such as ``open for x < n; holds for x > 0``.  Empty if the cell has one part, or none is proved."""
    cell = builder.build_cell(key, replace(builder.graph.plans[key], draft=None))
    lemma = builder.find_lemma(key)
    try:
        obligations = trials.elaborate_cells(builder.graph, builder.outline, {lemma: {key: cell}})[key]
    except DiagnosticError:
        return ()

    def is_proved(part: Obligation) -> bool:
        return trials.check([part], FIRST_PASSES)[0].proved

    return tuple(str(parts) for whole in obligations[-1:] for parts in parts_of(whole, is_proved, deep=True))
