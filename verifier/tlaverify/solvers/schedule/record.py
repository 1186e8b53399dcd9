"""The results of a whole module as JSON, for the upper level of the cache.

Only results that another run would reach, too, are stored (``is_reproducible``).  A verdict ``proved`` is
written by
``kernel.verdict.seal`` and read by ``restore`` only.  A text that is not exactly what was written raises
ValueError; the module is then read and proved again.
"""

import json
import os
from collections.abc import Mapping
from typing import Any

from msgspec import Struct, field

from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.premise import PremiseFindings
from tlaverify.kernel.sequent import Cited, Place
from tlaverify.kernel.structs import list_fields, replace
from tlaverify.kernel.verdict import (
    Answer,
    Cause,
    Error,
    Omitted,
    Proved,
    Refuted,
    Unknown,
    Verdict,
    restore,
    seal,
    text_digest,
)
from tlaverify.obligations.step_outline import StepOutline
from tlaverify.solvers.schedule.cache import is_cacheable
from tlaverify.solvers.schedule.result import CANCELLED, Attempt, Parts, Result
from tlaverify.solvers.schedule.stored import structure, to_json


def position_of(place: Place) -> str:
    """Name a declaration within one program, in which no two files have the same name."""
    return f"{os.path.basename(place.path)}:{place.line}:{place.column}"  # noqa: PTH119 -- much faster


class Meanings(Struct, frozen=True):
    """How a module reads its own theorems and those that it imports.  The keys come from ``position_of``.

    statements   the digest of each theorem, with all definitions that it uses.
    assumptions  the same for each ASSUME and AXIOM outside the package library.
    scopes       for each theorem, the digests of the assumptions before it.
    of_library   the digests of the library's assumptions about constants.
    """

    statements: Mapping[str, str] = field(default_factory=dict)
    assumptions: Mapping[str, str] = field(default_factory=dict)
    scopes: Mapping[str, frozenset[str]] = field(default_factory=dict)
    of_library: frozenset[str] = frozenset()

    def assumed_before(self, theorem: Place) -> frozenset[str]:
        """The digests of the assumptions that the proof of this theorem may use."""
        return self.scopes.get(position_of(theorem), frozenset())


class _ModuleFacts(Struct, frozen=True, kw_only=True):
    """What a run has found out about a module, apart from the results.

    outlines     all its theorems and module-level USEs.
    diagnostics  warnings about its text.
    goals        the goals of the unproved obligations as text, by the obligation's id.
    files        the module files that were read, except the package library.
    whole        false if only the theorems that other modules have cited have results.
    keys         by id, what each theorem's obligations depend on (``modules.unchanged.theorem_keys``).
    lemmas       the theorems whose own premises were not examined, because a proof cites them.
    premises     by id, what is known of each theorem's premise.
    searched     by id, the digests of the assumptions among which no contradiction was found.
    """

    name: str
    outlines: tuple[StepOutline, ...]
    diagnostics: tuple[Diagnostic, ...]
    goals: Mapping[str, str]
    files: tuple[str, ...] = ()
    meanings: Meanings = field(default_factory=Meanings)
    whole: bool = True
    keys: Mapping[str, str] = field(default_factory=dict)
    lemmas: frozenset[str] = frozenset()
    premises: Mapping[str, PremiseFindings] = field(default_factory=dict)
    searched: Mapping[str, frozenset[str]] = field(default_factory=dict)


class ModuleRecord(_ModuleFacts, frozen=True):
    """The results of a run of a module, by the id of each outline."""

    results: Mapping[str, tuple[Result, ...]]


def is_reproducible(result: Result) -> bool:
    """Whether the result is reproducible: no timeout, no crash, and no defect of this program.

    A refutation is never stored, because each run finds and checks its counterexample again.
    """
    match result.verdict:
        case Proved() | Omitted():
            return True
        case Unknown(reason):  # a cancelled obligation has the attempts of its finished rounds
            return reason != CANCELLED and bool(result.attempts) and all(_lasts(a) for a in result.attempts)
        case Refuted() | Error():
            return False


def _lasts(attempt: Attempt) -> bool:
    outcome = attempt.outcome
    if outcome is None:
        return attempt.cause is Cause.INAPPLICABLE
    if outcome.solver == "ptl":
        return outcome.answer is not Answer.ERROR and outcome.cause not in (Cause.MEMORY, Cause.TIMEOUT)
    return is_cacheable(outcome)


class StoredResult(Struct, frozen=True):
    """A reproducible result without its obligation.  It has one of the first three fields.

    sealed   the values of ``kernel.verdict.seal``.
    unknown  without the outcomes, which ``attempts`` has.
    """

    sealed: Any
    unknown: Unknown | None
    omitted: Omitted | None
    attempts: tuple[Attempt, ...]
    parts: tuple[Parts, ...]

    def restore_verdict(self, obligation: str, key: str) -> Verdict:
        """The verdict of the obligation with this id.  Raises ValueError if the seal does not fit."""
        if self.unknown is not None:
            return replace(self.unknown, attempts=tuple(a.outcome for a in self.attempts if a.outcome))
        if (verdict := self.omitted or restore(self.sealed, obligation, key)) is None:
            raise ValueError("a broken seal")
        return verdict


def store_result(result: Result, key: str) -> StoredResult:
    """Seal the result with ``key``.  Raises ValueError if it is not reproducible."""
    if not is_reproducible(result):
        raise ValueError("results may differ between runs")
    verdict = result.verdict
    return StoredResult(
        sealed=seal(verdict, key) if isinstance(verdict, Proved) else None,
        unknown=replace(verdict, attempts=()) if isinstance(verdict, Unknown) else None,
        omitted=verdict if isinstance(verdict, Omitted) else None,
        attempts=tuple(replace(attempt, cached=True) for attempt in result.attempts),
        parts=result.parts,
    )


class _StoredObligation(Struct, frozen=True):
    """``rests_on`` has indices into the module's ``cited``, because many obligations share each fact."""

    id: str
    step: str
    kind: str
    place: Place
    rests_on: tuple[int, ...]
    result: StoredResult


class _StoredModule(_ModuleFacts, frozen=True):
    """It has no ``Result``, whose verdict needs a seal.

    The key covers the program, so the format needs no number.
    """

    results: Mapping[str, tuple[_StoredObligation, ...]]
    cited: tuple[Cited, ...]


def pack(record: ModuleRecord, key: str) -> str:
    """Serialise ``record``, sealed with ``key``. Raises ValueError if it is not reproducible."""
    cited: dict[Cited, int] = {}

    def store(result: Result) -> _StoredObligation:
        rests_on = tuple(cited.setdefault(fact, len(cited)) for fact in result.rests_on)
        return _StoredObligation(
            result.id, result.step, result.kind, result.place, rests_on, result=store_result(result, key)
        )

    results = {name: tuple(map(store, own)) for name, own in record.results.items()}
    body = to_json(_StoredModule(results, tuple(cited), **_copy_facts(record)))
    return f"{_digest(body, key)}\n{body}"


def unpack(text: str, key: str) -> ModuleRecord:
    """The inverse of ``pack``, with the same key.  Raises ValueError for any other text."""
    mark, _, body = text.partition("\n")
    if mark != _digest(body, key):
        raise ValueError("damaged, or the key differs")
    module = structure(json.loads(body), _StoredModule)

    def read(stored: _StoredObligation) -> Result:
        if not all(0 <= number < len(module.cited) for number in stored.rests_on):
            raise ValueError("a cited fact is missing")
        return Result(
            stored.id,
            stored.step,
            stored.kind,
            stored.place,
            verdict=stored.result.restore_verdict(stored.id, key),
            attempts=stored.result.attempts,
            rests_on=tuple(module.cited[number] for number in stored.rests_on),
            parts=stored.result.parts,
        )

    results = {name: tuple(map(read, own)) for name, own in module.results.items()}
    return ModuleRecord(results, **_copy_facts(module))


def _copy_facts(module: _ModuleFacts) -> dict[str, Any]:
    return {name: getattr(module, name) for name in list_fields(_ModuleFacts)}


def _digest(body: str, key: str) -> str:
    return text_digest(f"{key}\0{body}")
