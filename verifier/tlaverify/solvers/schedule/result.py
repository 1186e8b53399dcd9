"""The results of a run.  They are small values with all the information that reports need."""

from dataclasses import dataclass
from typing import Any, Final

from msgspec import Struct

from tlaverify.kernel.sequent import Cited, Obligation, Place
from tlaverify.kernel.verdict import Cause, Outcome, Proved, Unknown, Verdict, verdict_on

CANCELLED: Final = "cancelled"
INTERRUPTED: Final = "interrupted"
PAUSED: Final = "interrupted after the first passes had failed"
STOPPED: Final = "not run: an earlier obligation was not proved"
UNANSWERED: Final = (CANCELLED, INTERRUPTED, PAUSED, STOPPED)
"""The reasons of an ``Unknown`` whose passes were not all tried."""


@dataclass(frozen=True, slots=True)  # a test replaces its constructor, which a Struct does not allow
class Attempt:
    """One query given to one solver, or a pass that did not apply: ``outcome`` is None, ``note`` says why.

    name      the pass's name in the portfolio.
    encoding  the query's encoding, or the strategy's name if there was no query.
    part      the query's number among the ``parts`` queries of its encoding.
    budget    the solver's limit in its own resource units; 0 for unlimited.
    digest    sha256 of the query's text, hexadecimal.
    cached    the outcome came from the cache.
    cause     the reason in ``note`` as an enumeration value.
    in_series  the solver had seen earlier queries of the trial, so a new context may not repeat the outcome.
               The series of a pass does not count, because every run of that pass repeats it.
    """

    name: str
    encoding: str
    solver: str = ""
    part: int = 0
    parts: int = 1
    budget: int = 0
    digest: str = ""
    outcome: Outcome | None = None
    note: str = ""
    cached: bool = False
    cause: Cause = Cause.NONE
    in_series: bool = False

    @property
    def weakened(self) -> bool:
        """Whether the encoding drops facts, so that a model of the query is not a model of the obligation."""
        return self.encoding.partition("/")[0] in ("numeric", "uninterpreted", "sorted")

    @property
    def has_ended(self) -> bool:
        """A worker reports an attempt when it begins, and again with its outcome or note."""
        return self.outcome is not None or bool(self.note)


class Confirmation(Struct, frozen=True):
    """A second, independent proof of a proved obligation.

    solver     another solver that proved it; empty if none did.
    encoding   another encoding, with another text, from which it was proved; empty if none.
    alike      all encodings produce the same text, so that there is no other to try.
    reason     why there is no second solver, or no second encoding although the texts differ; else empty.
    disagrees  set if two solvers give contradictory answers to one query; normally empty.
    checker    another proof checker that was asked.  If it agrees, it is the solver and the encoding.
    """

    solver: str = ""
    encoding: str = ""
    alike: bool = False
    reason: str = ""
    disagrees: str = ""
    checker: str = ""


class Parts(Struct, frozen=True):
    """The cases of an unproved obligation, by name: those that are proved separately, and the open ones.

    uncited  the definitions of open cases that the proof may not expand.
    """

    holds: tuple[str, ...]
    open: tuple[str, ...]
    uncited: tuple[str, ...] = ()

    def __str__(self) -> str:
        if not self.open:
            return f"holds for each of {', '.join(self.holds)} by itself"
        missing = f" (not cited: DEF {', '.join(self.uncited)})" if self.uncited else ""
        return f"open for {', '.join(self.open)}{missing}; holds for {', '.join(self.holds)}"


class Result(Struct, frozen=True):
    """An obligation's verdict and how it was reached.

    id, step, kind, place  as in the obligation.
    rests_on               as in the obligation.
    encode_seconds         CPU time for producing the queries.
    solver_seconds         wall time in solvers.
    confirmation           the second proof; None if none was requested.
    parts                  for which actions and conjuncts an unproved obligation holds.
    work                   nominal seconds of solving and of reading the queries' texts; 0 if it was cached.
    hint                   the line for a file of hints (``schedule.hints``): what this proof needs, if known.
    """

    id: str
    step: str
    kind: str
    place: Place
    verdict: Verdict
    attempts: tuple[Attempt, ...] = ()
    rests_on: tuple[Cited, ...] = ()
    encode_seconds: float = 0.0
    solver_seconds: float = 0.0
    confirmation: Confirmation | None = None
    parts: tuple[Parts, ...] = ()
    work: float = 0.0
    hint: str = ""

    def __post_init__(self) -> None:
        if isinstance(self.verdict, Proved) and self.verdict.obligation != self.id:
            raise ValueError(f"the proof of {self.verdict.obligation} does not prove {self.id}")

    @property
    def proved(self) -> bool:
        return isinstance(self.verdict, Proved)

    @property
    def is_unanswered(self) -> bool:
        """Whether the run has ended before this obligation was decided or given up."""
        return isinstance(self.verdict, Unknown) and self.verdict.reason in UNANSWERED


def result_for(
    obligation: Obligation, verdict: Verdict, attempts: tuple[Attempt, ...] = (), **details: Any
) -> Result:
    """The result of ``obligation``; an Error if the verdict proves another obligation.

    details  further fields of the result.
    """
    return Result(
        obligation.id,
        obligation.step,
        obligation.kind,
        obligation.place,
        verdict=verdict_on(obligation, verdict),
        attempts=attempts,
        rests_on=obligation.rests_on,
        **details,
    )


class RunResult(Struct, frozen=True):
    """All results, in the order in which the obligations were given.

    interrupted  Ctrl-C (KeyboardInterrupt) stopped the run; the rest is unknown: INTERRUPTED or PAUSED.
    stopped      ``fail_fast`` stopped the run.
    restarts     how many worker processes died and were replaced.
    """

    results: tuple[Result, ...]
    interrupted: bool = False
    stopped: bool = False
    restarts: int = 0
