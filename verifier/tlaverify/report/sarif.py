"""SARIF, the format of code-scanning services.

Source: OASIS, "Static Analysis Results Interchange Format (SARIF) Version 2.1.0".  GitHub asks for more
than the standard does: GitHub Docs, "SARIF support for code scanning".
"""

import hashlib
from pathlib import Path
from typing import Any
from urllib.parse import quote

from tlaverify.check.session.files import repository_path
from tlaverify.check.session.outcome.transcript import Transcript
from tlaverify.kernel.codes import CODES
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.sequent import start_of
from tlaverify.kernel.structs import replace
from tlaverify.models.states.tlc.settings_file import SETTINGS_FILES
from tlaverify.report.document import to_json
from tlaverify.report.failures import failures, qualified_passes

_SCHEMA = "https://docs.oasis-open.org/sarif/sarif/v2.1.0/os/schemas/sarif-schema-2.1.0.json"
_MAX_RESULTS = 25_000
"""GitHub rejects a run with more."""


def to_sarif(run: Transcript) -> str:
    """A log with one run.  It has a result for each diagnostic, unproved obligation and qualified pass."""
    diagnostics = [*run.diagnostics, *failures(run), *qualified_passes(run)]
    if len(diagnostics) > _MAX_RESULTS:
        diagnostics = sorted(diagnostics, key=lambda d: d.severity != "error")[:_MAX_RESULTS]
    # GitHub rejects the whole file if one result has no location.
    whole = (Annotation(start_of(_name_project(run))),)
    diagnostics = [d if d.annotations else replace(d, annotations=whole) for d in diagnostics]
    codes = sorted({d.code for d in diagnostics})
    log = {
        "tool": {"driver": {"name": "tlaverify", "version": run.made.version, "rules": [*map(_rule, codes)]}},
        "columnKind": "unicodeCodePoints",
        "invocations": [_invocation(run)],
        "artifacts": [
            {"location": {"uri": _uri(s.path)}, "hashes": {"sha-256": s.digest}} for s in run.sources
        ],
        "results": [_result(d, codes.index(d.code)) for d in diagnostics],
    }
    return to_json({"$schema": _SCHEMA, "version": "2.1.0", "runs": [log]})


def _name_project(run: Transcript) -> str:
    """The file for a result that is about no place in particular."""
    settings = (name for name in SETTINGS_FILES if Path(name).is_file())
    return next(settings, run.sources[0].path if run.sources else ".")


def _rule(code: str) -> dict[str, Any]:
    meaning = CODES.get(code, code)
    return {
        "id": code,
        "shortDescription": {"text": meaning},
        "fullDescription": {"text": f"tlaverify reports `{code}` in this case: {meaning}."},
        "help": {"text": "The message of each result has the details, and ends with hints on what to do."},
    }


def _invocation(run: Transcript) -> dict[str, Any]:
    made = run.made
    out: dict[str, Any] = {
        "executionSuccessful": not run.interrupted,
        "commandLine": made.command,
        "exitCode": made.exit,
    }
    if made.began:
        out["startTimeUtc"] = made.began.replace("+00:00", "Z")
    return out


def _uri(path: str) -> str:
    shown = repository_path(path)
    return Path(shown).as_uri() if Path(shown).is_absolute() else quote(shown, errors="replace")


def _result(diagnostic: Diagnostic, rule: int) -> dict[str, Any]:
    labels = [diagnostic.message, *(a.label for a in diagnostic.annotations[:1] if a.label)]
    text = "\n".join([*labels, *diagnostic.notes, *diagnostic.hints])
    out: dict[str, Any] = {
        "ruleId": diagnostic.code,
        "ruleIndex": rule,
        "level": diagnostic.severity,
        "message": {"text": text},
        "partialFingerprints": {"statement/v1": _fingerprint(diagnostic)},
        "locations": [_location(diagnostic.annotations[0])],
    }
    if diagnostic.annotations[1:]:
        out["relatedLocations"] = [
            {"id": n, **_location(a)} for n, a in enumerate(diagnostic.annotations[1:], 1)
        ]
    return out


def _fingerprint(diagnostic: Diagnostic) -> str:
    """A fingerprint of the problem that stays the same when lines are added above it."""
    places = [f"{repository_path(a.place.path)} {a.label}" for a in diagnostic.annotations[:1]]
    text = "\n".join([diagnostic.code, diagnostic.message, *places])
    return hashlib.sha256(text.encode("utf-8", "replace")).hexdigest()[:32]


def _location(annotation: Annotation) -> dict[str, Any]:
    place = annotation.place
    out: dict[str, Any] = {
        "physicalLocation": {
            "artifactLocation": {"uri": _uri(place.path)},
            "region": {
                "startLine": place.line,
                "startColumn": place.column,
                "endLine": place.end_line,
                "endColumn": place.end_column,
            },
        }
    }
    if annotation.label:
        out["message"] = {"text": annotation.label}
    return out
