"""The efforts and the assumptions with which the plans of cells are attempted."""

from typing import Final

from tlaverify.encodings.encode import INSTANTIATED
from tlaverify.induction.engine.effort import FIRST_PASSES, Effort
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import NEXT, CellKey, CellPlan
from tlaverify.induction.graph.sizes import mentions_sizes
from tlaverify.kernel.structs import replace

_ACTION_FACTOR: Final = 1.5
"""A single action gets more than a row, because it cannot be split if it fails."""
LONGER: Final = Effort("first", 4.75, ("typed-def",))
"""Just below what the first pass has in the whole portfolio, so that ``verify check`` succeeds, too."""
UNTYPED: Final = Effort("", 0.1, ("untyped",))
BUILT: Final = Effort("", 0.3, ("typed-built",))
FROM_MODELS: Final = Effort("", 0.3, (INSTANTIATED,))
MOST_PASSES: Final = Effort("", 0.3)
"""A failure with this effort takes about one turn of a search."""


def choose_first_effort(builder: CellBuilder, key: CellKey) -> Effort:
    """The pass for cardinalities takes five times as long as the plain one, so most cells begin without."""
    if builder.sizes.concern(key.conjunct):
        return FIRST_PASSES
    return Effort("first", 1.0 if key.column == NEXT else _ACTION_FACTOR, ("typed-def",))


def add_assumptions(builder: CellBuilder, key: CellKey, plan: CellPlan) -> CellPlan:
    """Cite all assumptions from the TLC model that may matter.  A proof keeps only those that it needs."""
    # An obligation has equal facts only once, so a trial without the assumption would lose the theorem, too.
    optional = frozenset(builder.scope.optional).difference(builder.scope.outsiders.values())
    if optional and not builder.sizes.occur_in(builder.list_terms(key, plan)):
        optional = frozenset(f for f in optional if not mentions_sizes(f, builder.graph.system))
    return replace(plan, assumptions=plan.assumptions | optional)
