"""A single result of the check of vacuity, as a diagnostic and as a phrase."""

from collections.abc import Iterable
from typing import Final

from msgspec import Struct

from tlaverify.check.session.vacuity.consistency import (
    BOUNDED,
    CONTRADICTORY,
    UNDECIDED,
    VACUOUS,
    contradiction,
    name_facts,
)
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.premise import PremiseFindings, merge_findings
from tlaverify.kernel.sequent import Hypothesis, Place
from tlaverify.kernel.structs import replace
from tlaverify.models.modelcheck.results import Check

EXAMPLE_HINT: Final = (
    "give an example: values for the constants with --set NAME=VALUE, or in a .cfg file beside the module"
)


class Vacuity(Struct, frozen=True):
    """Evidence that a proof is vacuous, a doubt, or a bound on a set.

    code     CONTRADICTORY or VACUOUS for evidence, UNDECIDED for a doubt, BOUNDED for a bound.
    lacking  ASSUMPTIONS, INITIAL or FAIRNESS: what has no example.
    facts    the assumptions that are to blame, or for which no constants were found.
    reason   a sentence about the specification or the constants; empty if ``facts`` say it all.
    notes    further lines, such as a counterexample.
    """

    code: str
    lacking: Check
    facts: tuple[Hypothesis, ...] = ()
    reason: str = ""
    hint: str = ""
    notes: tuple[str, ...] = ()

    @property
    def is_evidence(self) -> bool:
        return self.code in (CONTRADICTORY, VACUOUS)

    @property
    def phrase(self) -> str:
        if self.reason:
            return self.reason
        names = name_facts(self.facts)
        if self.is_evidence:
            return f"{names} cannot hold"
        return f"no constants were found for which {names} {'holds' if len(self.facts) == 1 else 'hold'}"

    def describe(self, what: str, place: Place) -> Diagnostic:
        """An error for evidence, a warning for a doubt, and a note for a bound.

        what  the theorem or specification.
        """
        here = Annotation(place)
        if self.code == CONTRADICTORY:
            error = contradiction(what, here, self.facts)
            return replace(error, notes=(*error.notes, *self.notes))
        marks = tuple(Annotation(h.place, "assumed here") for h in self.facts if h.place not in (None, place))
        places = marks or (here,)
        hints = (self.hint,) if self.hint else ()
        if self.is_evidence:
            return Diagnostic(VACUOUS, f"a proof about {what} is vacuous: {self.phrase}", places, hints=hints)
        if self.code == BOUNDED:
            message = f"a proof about {what} does not cover every size: {self.phrase}"
            causes = (f"that follows from {name_facts(self.facts)}",) if self.facts else ()
            return Diagnostic(BOUNDED, message, places, "note", notes=causes)
        note = "no contradiction was found either; if no such constants exist, the proof is worthless"
        notes = ("a property may hold vacuously" if self.reason else note, *self.notes)
        return Diagnostic(UNDECIDED, self.phrase, places, "warning", notes=notes, hints=hints)


def summarise(found: Iterable[Vacuity]) -> PremiseFindings:
    """The findings for a premise that has an example of everything else."""
    return merge_findings(
        PremiseFindings(
            evidence=(one.phrase,) if one.is_evidence else (),
            doubts=(one.phrase,) if one.code == UNDECIDED else (),
            bounds=(one.phrase,) if one.code == BOUNDED else (),
        )
        for one in found
    )
