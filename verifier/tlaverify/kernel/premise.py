"""What is known of a premise: all that a theorem or a question takes for granted (ADR 012).

A proof from a premise that cannot hold is valid, and worthless.  So a pass needs an example of its premise.
"""

from collections.abc import Iterable
from typing import Final

from msgspec import Struct

VACUITY_CODES: Final = ("contradictory", "vacuous", "undecided-context", "bounded-set", "idle-action")
"""The codes of the diagnostics that the check of vacuity adds to a run's verdicts."""


class PremiseFindings(Struct, frozen=True):
    """The result of the check of vacuity.  Its phrases name no file or line, so a ledger can keep them.

    evidence  why the premise cannot hold, or is only about empty sets: ``Pos and Neg cannot hold``.
    doubts    what has neither an example nor such evidence: ``no initial state was found``.  A check that was
              skipped or cancelled leaves a doubt, too, so that is the default.
    bounds    the proved limits on sets that the property ranges over: ``Proc has at most 1 element``.
    """

    evidence: tuple[str, ...] = ()
    doubts: tuple[str, ...] = ("the premise was not examined",)
    bounds: tuple[str, ...] = ()

    @property
    def has_example(self) -> bool:
        """Whether the whole premise is known to hold in some example."""
        return not self.evidence and not self.doubts


UNEXAMINED: Final = PremiseFindings()
HAS_EXAMPLE: Final = PremiseFindings(doubts=())
"""Also the findings if there is no premise."""


def merge_findings(findings: Iterable[PremiseFindings]) -> PremiseFindings:
    """The findings of several premises, or of the parts of one, with each phrase once."""
    parts = [*findings]
    return PremiseFindings(
        evidence=tuple(dict.fromkeys(phrase for part in parts for phrase in part.evidence)),
        doubts=tuple(dict.fromkeys(phrase for part in parts for phrase in part.doubts)),
        bounds=tuple(dict.fromkeys(phrase for part in parts for phrase in part.bounds)),
    )
