"""The one value that says what a result has shown: for a theorem, a check of a model, or a table of cells.

Exit codes, reports, ledgers and the editor are made from it, so that none can say more than another.
"""

from collections.abc import Iterable
from enum import Enum
from typing import Final

from msgspec import Struct

from tlaverify.kernel.verdict import Error, Omitted, Proved, Refuted, Unknown, Verdict


class Grade(Enum):
    """From the strongest pass to the gravest failure.  The values are their names in JSON."""

    PROVED = "proved"
    """For all constants that the question allows."""
    HOLDS = "holds"
    """In all states of a model, or in all steps for its constants."""
    BOUNDED = "bounded"
    """There is no violation within bounds that the user has chosen."""
    SAMPLED = "sampled"
    """There is no violation in some random behaviours."""
    SKIPPED = "skipped"
    """The user has not asked for it, or not for all of it."""
    OPEN = "open"
    VIOLATED = "violated"
    """The evaluator has confirmed a counterexample."""
    CONTRADICTORY = "contradictory"
    """FALSE is proved from the assumptions."""
    UNREADABLE = "unreadable"
    DEFECT = "defect"
    """This program or a solver has failed, which says nothing about the claim."""


_PASSES: Final = (Grade.PROVED, Grade.HOLDS, Grade.BOUNDED, Grade.SAMPLED)


class Judgement(Struct, frozen=True):
    """A verdict with all that qualifies it.  The phrases name no folder or line, so a ledger can keep them.

    question  what was asked: a theorem, or a check with its specification and model.
    switches  the values of the model's Booleans and modes on which the verdict rests.
    guesses   the assumptions on which it rests, although the user has not stated them.
    bounds    the sizes, constants, constraints and depths to which it is limited.
    doubts    why a proof may be about nothing.
    """

    verdict: Grade
    question: str
    switches: tuple[str, ...] = ()
    guesses: tuple[str, ...] = ()
    bounds: tuple[str, ...] = ()
    doubts: tuple[str, ...] = ()

    @property
    def passes(self) -> bool:
        return self.verdict in _PASSES

    @property
    def is_established(self) -> bool:
        """Whether it passes, without being a mere sample and without a doubt."""
        return self.verdict in (Grade.PROVED, Grade.HOLDS) and not self.doubts

    def list_conditions(self) -> list[str]:
        """A line for each kind of thing that qualifies the verdict."""
        kinds = {
            "with": self.switches,
            "guessed": self.guesses,
            "within": self.bounds,
            "in doubt": self.doubts,
        }
        return [f"{kind}: {'; '.join(phrases)}" for kind, phrases in kinds.items() if phrases]


def gravest(grades: Iterable[Grade]) -> Grade:
    """The grade of a whole that has parts with these grades; PROVED if there are none."""
    return max(grades, key=[*Grade].index, default=Grade.PROVED)


def grade_of(verdict: Verdict) -> Grade:
    """Only a counterexample says that an obligation is false.  An error says nothing about it."""
    match verdict:
        case Proved():
            return Grade.PROVED
        case Refuted():
            return Grade.VIOLATED
        case Error():
            return Grade.UNREADABLE if verdict.reported else Grade.DEFECT
        case Unknown() | Omitted():
            return Grade.OPEN
