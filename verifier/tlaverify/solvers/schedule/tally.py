"""What the passes of a portfolio have done for one obligation.  With it, any worker can do the others."""

from collections import defaultdict
from dataclasses import dataclass, field, fields
from typing import Any

from tlaverify.kernel.verdict import Outcome
from tlaverify.solvers.driver import OptionValue
from tlaverify.solvers.schedule.result import Attempt

type _Asked = tuple[str, str, tuple[tuple[str, OptionValue], ...], int]


@dataclass(slots=True, kw_only=True)
class Tally:
    """All that later passes depend on, so a pause between two passes changes no verdict.

    passes   the number of passes before the pause.
    texts    the digests of the queries of each encoding before the pause; none if it has failed.
    settled  the query texts with an answer sat or unsat, with outcome and budget; they are not asked again.
    asked    queries without an answer, with the largest budget tried; 0 if more budget would not help.
    spent    nominal seconds of solver work.
    written  nominal seconds for the queries' texts.  They are at most half of an obligation's total, and are
             subtracted from the solvers' share.
    extra    nominal seconds of the passes that do not count towards the total.
    counted  in a trial, the encodings and parts of the queries that ``written`` includes.
    wasted   by family of encodings, nominal seconds for those that were given up as too large.
    sought   the search for a counterexample has run.
    instances  the record of those that the search for instances has found, or is to use.
    uses_hints  false after a worker has died in using them.
    """

    passes: int = 0
    attempts: list[Attempt] = field(default_factory=list)
    texts: dict[str, frozenset[str]] = field(default_factory=dict)
    settled: dict[str, tuple[Outcome, int]] = field(default_factory=dict)
    asked: dict[_Asked, int] = field(default_factory=dict)
    spent: float = 0.0
    written: float = 0.0
    extra: float = 0.0
    counted: set[tuple[str, int]] = field(default_factory=set)
    wasted: defaultdict[str, float] = field(default_factory=lambda: defaultdict(float))
    sought: bool = False
    encode_seconds: float = 0.0
    instances: str = ""
    uses_hints: bool = True

    def as_arguments(self) -> dict[str, Any]:
        return {one.name: getattr(self, one.name) for one in fields(Tally)}
