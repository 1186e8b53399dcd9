"""Link a theorem without a proof to a theorem of another module that means the same (ADR 073).

Before: ``THEOREM T == P`` in X is omitted, and X_proofs proves ``THEOREM T == P``.
After:  ``X!T`` has one obligation of the kind "link", which rests on ``X_proofs!T`` like a citation.

Validity does not depend on the names of definitions.  So the proof carries over if the statements have the
same digest, and X makes each assumption that the proof uses before T.  ``selection.cited`` proposes links.
``audit.citations`` checks them, and ``audit.dependencies`` rules out circles.
"""

from __future__ import annotations

from tlaverify.check.audit.citations import LINK
from tlaverify.kernel.sequent import Cited, Obligation, Place
from tlaverify.kernel.term import builtin
from tlaverify.obligations.step_outline import StepOutline


def link_obligation(stated: StepOutline, place: Place, proved: StepOutline) -> Obligation:
    """The obligation that replaces an omitted proof.  All its content is what it rests on."""
    return Obligation(
        id=f"{stated.id}/goal",
        step=stated.id,
        kind=LINK,
        place=place,
        declared=(),
        hypotheses=(),
        goal=builtin("TRUE"),
        definitions={},
        visible=frozenset(),
        rests_on=(Cited(proved.id, "theorem", proved.id, proved.place),),
    )
