"""The quick counterexample search that workers run for each unproved obligation."""

from typing import Final

from msgspec import Struct

from tlaverify.encodings.finite.scope import SearchBounds
from tlaverify.explain.counterexample.finite_search import Counterexample, find_counterexample
from tlaverify.explain.counterexample.reading import Reading, read_counterexample
from tlaverify.explain.render.json_object import counterexample_object
from tlaverify.explain.render.json_types import CounterexampleObject
from tlaverify.explain.render.text import short_lines, violation_text
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Refuted, Verdict

_MAX_STEPS: Final = 60_000
"""This search runs for every failing step of every run, so it must be short; ``verify explain`` goes
further."""
QUICK: Final = (
    SearchBounds(2, 2, steps=_MAX_STEPS),
    SearchBounds(2, 2, loose=True, steps=_MAX_STEPS),
    SearchBounds(2, 2, descending=True, steps=_MAX_STEPS),
    SearchBounds(0, 2, steps=_MAX_STEPS),
    SearchBounds(2, 3, steps=_MAX_STEPS),
    SearchBounds(3, 2, steps=_MAX_STEPS),
)


class Refutation(Struct, frozen=True):
    """A confirmed counterexample with its reading; ``Refuted`` contains it."""

    counterexample: Counterexample
    reading: Reading

    @property
    def code(self) -> str:
        """Return "not-inductive" if the false formula is about the next state, else "refuted"."""
        return "not-inductive" if self.reading.inductive else "refuted"

    @property
    def breaks(self) -> str:
        """A short phrase such as ``Note(w2) breaks Fenced``; empty if no false formula has a name."""
        return violation_text(self.reading)

    def lines(self, width: int) -> list[str]:
        """The short explanation, in lines of at most ``width`` columns."""
        return short_lines(self.reading, width)

    def as_object(self) -> CounterexampleObject:
        """The counterexample as plain values for JSON."""
        return counterexample_object(self.reading)


def refute(obligation: Obligation) -> Refutation | None:
    """A counterexample in the smallest scopes, or in a few wider ones; or None."""
    found = find_counterexample(obligation, QUICK)
    if found is None:
        return None
    return Refutation(found, read_counterexample(obligation, found))


def refutation_of(verdict: Verdict) -> Refutation | None:
    """The counterexample that ``refute`` has found, if the verdict has one."""
    found = verdict.counterexample if isinstance(verdict, Refuted) else None
    return found if isinstance(found, Refutation) else None
