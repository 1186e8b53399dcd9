"""Queries, the answers of solvers, and verdicts.

Only the functions below can create a ``Proved``: ``prove`` from the answer ``unsat`` to exact queries, and
``prove_trivial`` from a goal that is identical to a usable hypothesis.  ``restore`` recreates a ``Proved``
that one of them created and ``seal`` stored.

The evidence alone determines what is proved.  A query contains its obligation, an answer contains the digest
of the query's text, and a ``Proved`` contains the digest of the statement.  Evidence is valid only if
``kernel.exact`` created it, and only the encoder and the decision procedure may use that module.
"""

import hashlib
import json
from collections.abc import Sequence
from dataclasses import InitVar, dataclass, field
from enum import Enum
from typing import Final

from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.sequent import Sequent as _Sequent
from tlaverify.kernel.statement import obligation_digest
from tlaverify.kernel.term import is_builtin


@dataclass(frozen=True, slots=True)
class Query:
    """An SMT-LIB script, up to but not including ``(check-sat)``, and the obligation that it encodes.

    encoding  the encoding's name, version and options, ``typed/1 def``.
    part      the number of this query among ``parts`` queries, from 0 (a goal may be split).
    exact     if all ``parts`` queries of this encoding are unsatisfiable, the obligation is valid.  Callers
              cannot set it: see ``kernel.exact``.  A copy with another text or obligation
              (``dataclasses.replace``) is not exact.
    """

    obligation: Obligation = field(repr=False)
    text: str
    encoding: str
    part: int = 0
    parts: int = 1
    exact: bool = field(default=False, init=False)


def is_temporal_encoding(encoding: str) -> bool:
    """Whether queries of this encoding check a certificate of the temporal decision procedure."""
    return encoding.startswith("temporal/")


class Answer(Enum):
    UNSAT = "unsat"
    SAT = "sat"
    UNKNOWN = "unknown"
    ERROR = "error"  # crashed, was killed, or printed something that is not an answer


class Cause(Enum):
    """Why an attempt failed.  The program's decisions use this value, never the text beside it."""

    NONE = ""  # there is an answer, or only the text explains the failure
    BUDGET = "budget"  # the resources were used up: a larger budget may help
    INCOMPLETE = "incomplete"  # the search was complete: a larger budget does not help
    MEMORY = "memory"
    TIMEOUT = "timeout"
    REFUSED = "refused"  # the solver did not accept the query
    INAPPLICABLE = "inapplicable"  # the encoding or procedure does not apply to the obligation
    DEFECT = "defect"  # this program failed
    DISAGREES = "disagrees"  # the cache had another answer


class NotApplicable(Exception):
    """An encoding does not apply to the obligation; the argument says why.

    written  the number of characters of queries that were written before this was known.
    """

    def __init__(self, reason: str, written: int = 0) -> None:
        super().__init__(reason)
        self.written = written


@dataclass(frozen=True, slots=True)
class Outcome:
    """A solver's answer to one query.

    reason    for UNKNOWN and ERROR: which limit was reached, or the beginning of the error message.
    resources the solver's own deterministic count (Z3's rlimit, cvc5's), 0 if unknown.
    seconds   wall time, for reports only.
    asked     the ``text_digest`` of the query's text; without it, the answer is no evidence.
    cause     the meaning of ``reason``.
    """

    answer: Answer
    solver: str
    version: str
    reason: str = ""
    resources: int = 0
    seconds: float = 0.0
    core: tuple[str, ...] = ()
    asked: str = ""
    cause: Cause = Cause.NONE


def text_digest(text: str) -> str:
    """sha256 of a text, hexadecimal."""
    return hashlib.sha256(text.encode("utf-8", "surrogatepass")).hexdigest()


_KEY: Final = object()


@dataclass(frozen=True, slots=True, eq=False)
class Proved:
    """The obligation with this id and ``obligation_digest`` is valid.  Only this module can create one."""

    key: InitVar[object]
    obligation: str
    digest: str
    solver: str
    version: str
    encoding: str
    budget: str
    resources: int
    seconds: float

    def __post_init__(self, key: object) -> None:
        if key is not _KEY:
            raise TypeError("Proved is made by kernel.verdict only")

    def __repr__(self) -> str:
        return f"Proved({self.solver}, {self.encoding})"


@dataclass(frozen=True, slots=True)
class Refuted:
    """The obligation is false: the evaluator has confirmed a counterexample."""

    counterexample: object


@dataclass(frozen=True, slots=True)
class Unknown:
    """Neither proved nor refuted; ``reason`` names the limits reached, or says why nothing was tried."""

    reason: str
    budget: str = ""
    seconds: float = 0.0
    attempts: tuple[Outcome, ...] = ()


@dataclass(frozen=True, slots=True)
class Omitted:
    reason: str = "the proof is omitted"


@dataclass(frozen=True, slots=True)
class Error:
    """The obligation could not be generated or run.  If ``reported``, a diagnostic gives the reason."""

    reason: str
    reported: bool = False


Verdict = Proved | Refuted | Unknown | Omitted | Error


def verdict_on(obligation: Obligation, verdict: Verdict) -> Verdict:
    """Return ``verdict``, or an Error if it proves a statement other than that of ``obligation``."""
    if isinstance(verdict, Proved) and not _proves(verdict, obligation):
        return Error(f"internal error: this is the proof of another obligation ({verdict.obligation})")
    return verdict


def _proves(proved: Proved, obligation: Obligation) -> bool:
    return proved.obligation == obligation.id and proved.digest == obligation_digest(obligation)


def _proved(
    obligation: Obligation,
    solver: str,
    version: str,
    encoding: str,
    budget: str = "",
    resources: int = 0,
    seconds: float = 0.0,
) -> Proved | None:
    if obligation.omitted or obligation.refused:
        return None
    digest = obligation_digest(obligation)
    return Proved(
        key=_KEY,
        obligation=obligation.id,
        digest=digest,
        solver=solver,
        version=version,
        encoding=encoding,
        budget=budget,
        resources=resources,
        seconds=seconds,
    )


def prove(answered: Sequence[tuple[Query, Outcome]], budget: str) -> Proved | None:
    """``Proved`` if ``answered`` has an unsat for every part of one exact encoding of one obligation.

    budget: the budget of the queries in words, for the record.
    Returns None if a part is missing, belongs to another obligation or encoding, or is not exact, or if its
    answer is not unsat or belongs to another text.
    """
    if not answered:
        return None
    first = answered[0][0]
    for query, outcome in answered:
        if outcome.answer is not Answer.UNSAT or outcome.asked != text_digest(query.text):
            return None
        if not query.exact or query.obligation is not first.obligation:
            return None
        if (query.encoding, query.parts) != (first.encoding, first.parts):
            return None
    if {query.part for query, _ in answered} != set(range(first.parts)):
        return None
    solvers = sorted({outcome.solver for _, outcome in answered})
    versions = sorted({outcome.version for _, outcome in answered})
    return _proved(
        first.obligation,
        solver="+".join(solvers),
        version="+".join(versions),
        encoding=first.encoding,
        budget=budget,
        resources=sum(o.resources for _, o in answered),
        seconds=sum(o.seconds for _, o in answered),
    )


def prove_trivial(obligation: Obligation) -> Proved | None:
    """``Proved`` if the goal is TRUE or identical to a usable hypothesis (or one is FALSE), else None."""
    hit = is_builtin(obligation.goal, "TRUE") or any(
        not isinstance(h.statement, _Sequent)
        and (h.statement == obligation.goal or is_builtin(h.statement, "FALSE"))
        for h in obligation.hypotheses
    )
    return _proved(obligation, "trivial", "1", "trivial") if hit else None


Sealed = list[str | int | float]
"""The digest, solver, version, encoding, budget, resources and seconds of a ``Proved``, and a checksum."""


def seal(proved: Proved, key: str) -> Sealed:
    """``proved`` as plain values for a cache.

    key: a digest of everything that determines the verdict: the text of the module and of all modules that it
    depends on, this program, the solvers, the options.
    Raises TypeError for anything but a ``Proved``.
    """
    if type(proved) is not Proved:
        raise TypeError("only what is proved can be sealed")
    fields: Sealed = [
        proved.digest,
        proved.solver,
        proved.version,
        proved.encoding,
        proved.budget,
        int(proved.resources),
        float(proved.seconds),
    ]
    return [*fields, _seal(fields, proved.obligation, key)]


def restore(sealed: object, obligation: str, key: str) -> Proved | None:
    """The verdict that was sealed for this obligation's id under this key; None if the values do not match.

    The seal is a checksum against damage and mix-ups, not a signature.  Somebody who can write to the cache
    in order to deceive could change this program just as well.
    """
    kinds = [str, str, str, str, str, int, float, str]
    if not isinstance(sealed, list) or [type(v) for v in sealed] != kinds:
        return None
    *fields, mark = sealed
    if not key or mark != _seal(fields, obligation, key):
        return None
    return Proved(_KEY, obligation, *fields)


def _seal(fields: Sealed, obligation: str, key: str) -> str:
    return hashlib.sha256(json.dumps(["proved", key, obligation, fields]).encode()).hexdigest()


_RANK: Final = {Error: 4, Refuted: 3, Unknown: 2, Omitted: 1, Proved: 0}


def word(verdict: Verdict) -> str:
    """The verdict in one word: proved, refuted, unknown, omitted or error."""
    return type(verdict).__name__.lower()


def worst(verdicts: list[Verdict]) -> Verdict | None:
    """The worst verdict: error > refuted > unknown > omitted > proved; None if there are none."""
    return max(verdicts, key=lambda v: _RANK[type(v)]) if verdicts else None
