"""The results of a whole module as JSON, for the upper level of the cache.

Only results that another run would reach, too, are stored (``is_reproducible``).  A verdict ``proved`` is
written by
``kernel.verdict.seal`` and read by ``restore`` only.  A text that is not exactly what was written raises
ValueError; the module is then read and proved again.
"""

from __future__ import annotations

import hashlib
import json
import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Final, cast

from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.sequent import Cited, Place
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
)
from tlaverify.obligations.step_outline import StepOutline
from tlaverify.solvers.schedule.cache import is_cacheable
from tlaverify.solvers.schedule.result import Attempt, Parts, Result
from tlaverify.solvers.schedule.sqlite_cache import pack_outcome, unpack_outcome

FORMAT: Final = 7


def position_of(place: Place) -> str:
    """Name a declaration within one program, in which no two files have the same name."""
    return f"{os.path.basename(place.path)}:{place.line}:{place.column}"  # noqa: PTH119 -- much faster


@dataclass(frozen=True, slots=True)
class Meanings:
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


@dataclass(frozen=True, slots=True)
class ModuleRecord:
    """The results of a run of a module.

    outlines     all its theorems and module-level USEs; ``results`` has their results by the outline's id.
    diagnostics  warnings about its text.
    goals        the goals of the unproved obligations as text, by the obligation's id.
    files        the module files that were read, except the package library.
    whole        false if ``results`` has only the theorems that other modules have cited.
    keys         by id, what each theorem's obligations depend on (``session.unchanged.theorem_keys``).
    notes        by id, the notes about theorems whose assumptions could not be decided.
    searched     by id, the digests of the assumptions among which no contradiction was found.
    """

    name: str
    outlines: tuple[StepOutline, ...]
    results: Mapping[str, tuple[Result, ...]]
    diagnostics: tuple[Diagnostic, ...]
    goals: Mapping[str, str]
    files: tuple[str, ...] = ()
    meanings: Meanings = field(default_factory=Meanings)
    whole: bool = True
    keys: Mapping[str, str] = field(default_factory=dict)
    notes: Mapping[str, Diagnostic] = field(default_factory=dict)
    searched: Mapping[str, frozenset[str]] = field(default_factory=dict)


def is_reproducible(result: Result) -> bool:
    """Whether the result is reproducible: no timeout, no crash, and no defect of this program.

    A refutation is never stored, because each run finds and checks its counterexample again.
    """
    match result.verdict:
        case Proved() | Omitted():
            return True
        case Unknown():
            return bool(result.attempts) and all(_lasts(a) for a in result.attempts)
        case Refuted() | Error():
            return False


def _lasts(attempt: Attempt) -> bool:
    outcome = attempt.outcome
    if outcome is None:
        return attempt.cause is Cause.INAPPLICABLE
    if outcome.solver == "ptl":
        return outcome.answer is not Answer.ERROR and outcome.cause not in (Cause.MEMORY, Cause.TIMEOUT)
    return is_cacheable(outcome)


def pack(record: ModuleRecord, key: str) -> str:
    """Serialise ``record``, sealed with ``key``. Raises ValueError if it is not reproducible."""
    if not all(is_reproducible(r) for results in record.results.values() for r in results):
        raise ValueError("results may differ between runs")
    cited = {
        c: n
        for n, c in enumerate(
            dict.fromkeys(c for results in record.results.values() for r in results for c in r.rests_on)
        )
    }

    def plain(value: object) -> list[Any]:
        """Convert a value that JSON cannot represent. Called for one part at a time, to save memory."""
        match value:
            case Result():
                return _result(value, cited, key)
            case StepOutline():
                return _outline(value)
            case frozenset():
                return sorted(value)
        raise TypeError(f"{type(value).__name__} is not for a record")

    body = json.dumps(
        {
            "format": FORMAT,
            "name": record.name,
            "outlines": record.outlines,
            "cited": [[c.name, c.kind, c.fact, _place(c.place)] for c in cited],
            "results": record.results,
            "diagnostics": [_diagnostic(d) for d in record.diagnostics],
            "goals": record.goals,
            "files": record.files,
            "statements": record.meanings.statements,
            "assumptions": record.meanings.assumptions,
            "scopes": record.meanings.scopes,
            "of_library": record.meanings.of_library,
            "searched": record.searched,
            "whole": record.whole,
            "keys": record.keys,
            "notes": {name: _diagnostic(note) for name, note in record.notes.items()},
        },
        default=plain,
    )
    return f"{_digest(body, key)}\n{body}"


def unpack(text: str, key: str) -> ModuleRecord:
    """The inverse of ``pack``, with the same key.  Raises ValueError for any other text."""
    mark, _, body = text.partition("\n")
    if mark != _digest(body, key):
        raise ValueError("damaged, or the key differs")
    try:
        data = json.loads(body)
        if data["format"] != FORMAT:
            raise ValueError("of another format")
        cited = [
            Cited(str(name), str(kind), str(fact), _to_place(at)) for name, kind, fact, at in data["cited"]
        ]
        scopes = {position: frozenset(digests) for position, digests in data["scopes"].items()}
        return ModuleRecord(
            name=str(data["name"]),
            outlines=tuple(_to_outline(o) for o in data["outlines"]),
            results={
                str(i): tuple(_to_result(r, cited, key) for r in rs) for i, rs in data["results"].items()
            },
            diagnostics=tuple(_to_diagnostic(d) for d in data["diagnostics"]),
            goals={str(name): str(goal) for name, goal in data["goals"].items()},
            files=tuple(str(path) for path in data["files"]),
            meanings=Meanings(data["statements"], data["assumptions"], scopes, frozenset(data["of_library"])),
            searched={name: frozenset(digests) for name, digests in data["searched"].items()},
            whole=bool(data["whole"]),
            keys=dict(data["keys"]),
            notes={name: _to_diagnostic(note) for name, note in data["notes"].items()},
        )
    except (KeyError, TypeError, AttributeError, IndexError) as problem:
        raise ValueError(f"not a record: {problem}") from problem


def _digest(body: str, key: str) -> str:
    return hashlib.sha256(f"{key}\0{body}".encode()).hexdigest()


def _result(result: Result, cited: Mapping[Cited, int], key: str) -> list[Any]:
    """Serialise a result. ``cited`` numbers all facts that the results use."""
    attempts = pack_attempts(result.attempts)
    return [
        result.id,
        result.step,
        result.kind,
        _place(result.place),
        _verdict(result, key),
        attempts,
        [cited[fact] for fact in result.rests_on],
        pack_parts(result.parts),
    ]


def _to_result(values: Any, cited: Sequence[Cited], key: str) -> Result:
    name, step, kind, place, verdict, attempts, rests_on, parts = values
    ran = unpack_attempts(attempts)
    return Result(
        id=str(name),
        step=str(step),
        kind=str(kind),
        place=_to_place(place),
        verdict=_to_verdict(verdict, str(name), ran, key),
        attempts=ran,
        rests_on=tuple(cited[number] for number in rests_on),
        parts=unpack_parts(parts),
    )


def pack_parts(parts: Sequence[Parts]) -> list[Any]:
    return [[part.holds, part.open, part.uncited] for part in parts]


def unpack_parts(values: Any) -> tuple[Parts, ...]:
    """The inverse of ``pack_parts``.  Raises ValueError or TypeError for other values."""
    return tuple(
        Parts(*(tuple(map(str, names)) for names in (holds, rest, uncited)))
        for holds, rest, uncited in values
    )


def _verdict(result: Result, key: str) -> list[Any]:
    match result.verdict:
        case Proved() as proved:
            return ["proved", seal(proved, key)]
        case Unknown() as unknown:
            return ["unknown", unknown.reason, unknown.budget, unknown.seconds]
        case Omitted() as omitted:
            return ["omitted", omitted.reason]
        case Refuted() | Error():
            raise ValueError("not to be kept")


def _to_verdict(values: Any, obligation: str, ran: tuple[Attempt, ...], key: str) -> Verdict:
    match values:
        case ["proved", sealed]:
            proved = restore(sealed, obligation, key)
            if proved is None:
                raise ValueError("a broken seal")
            return proved
        case ["unknown", str(reason), str(budget), float(seconds)]:
            return Unknown(reason, budget, seconds, tuple(a.outcome for a in ran if a.outcome is not None))
        case ["omitted", str(reason)]:
            return Omitted(reason)
    raise ValueError("not a verdict")


def pack_attempts(attempts: Sequence[Attempt]) -> list[Any]:
    return [_attempt(a) for a in attempts]


def unpack_attempts(values: Any) -> tuple[Attempt, ...]:
    """The inverse of ``pack_attempts``; the attempts are marked as cached.

    Raises ValueError or TypeError for other values.
    """
    return tuple(_to_attempt(a) for a in values)


def _attempt(attempt: Attempt) -> list[Any]:
    plain = None if attempt.outcome is None else pack_outcome(attempt.outcome)
    return [
        attempt.name,
        attempt.encoding,
        attempt.solver,
        attempt.part,
        attempt.parts,
        attempt.budget,
        attempt.digest,
        plain,
        attempt.note,
        attempt.cause.value,
    ]


def _to_attempt(values: Any) -> Attempt:
    name, encoding, solver, part, parts, budget, digest, result, note, cause = values
    outcome = None if result is None else unpack_outcome(result)
    return Attempt(
        name,
        encoding,
        solver,
        part,
        parts,
        budget=budget,
        digest=digest,
        outcome=outcome,
        note=note,
        cached=True,
        cause=Cause(cause),
    )


def _place(place: Place) -> list[Any]:
    return [place.path, place.line, place.column, place.end_line, place.end_column]


def _to_place(values: Any) -> Place:
    path, line, column, end_line, end_column = values
    return Place(str(path), int(line), int(column), int(end_line), int(end_column))


def _outline(step: StepOutline) -> list[Any]:
    return [
        step.id,
        step.name,
        step.keyword,
        _place(step.head),
        _place(step.place),
        step.alias,
        step.children,
    ]


def _to_outline(values: Any) -> StepOutline:
    name, own, keyword, head, place, alias, children = values
    return StepOutline(
        id=name,
        name=own,
        keyword=keyword,
        head=_to_place(head),
        place=_to_place(place),
        alias=alias,
        children=tuple(_to_outline(child) for child in children),
    )


def _diagnostic(d: Diagnostic) -> list[Any]:
    places = [[_place(a.place), a.label] for a in d.annotations]
    return [d.code, d.message, places, d.severity, d.notes, d.hints]


def _to_diagnostic(values: Any) -> Diagnostic:
    code, message, places, severity, notes, hints = values
    annotations = tuple(Annotation(_to_place(place), label) for place, label in places)
    return Diagnostic(
        code, message, annotations, severity=cast(Any, severity), notes=tuple(notes), hints=tuple(hints)
    )
