"""The list of unproved steps at the end of a run: one line for each, with its place and the failing part."""

from collections.abc import Iterator
from typing import Final

from tlaverify.check.session.files import shown_path, shown_place
from tlaverify.check.session.outcome.results import rank
from tlaverify.check.session.outcome.transcript import CheckedModule, CheckedTheorem, Transcript
from tlaverify.check.session.suggestions import find_proof
from tlaverify.kernel.structs import replace
from tlaverify.report.failures import conditional_diagnostic, unfinished_diagnostic
from tlaverify.report.tree import Line

_MAX_LINES: Final = 8


def not_proved(transcript: Transcript) -> list[Line]:
    """List the unproved steps in text order, one line each.

    Example: ``refuted  Counter.tla:13  Next breaks Inv  <1>2 of THEOREM Correct``.

    Two groups come first: the omitted proofs (one line per module, with a command that searches for the first
    proof), and the conditionally proved theorems.  The cited theorems add their failures, and a stopped run
    adds one line for each module that it has not finished.
    """
    omitted = [
        Line("omitted", 0, place, find_proof(_first_omitted(module)))
        for module in transcript.modules
        if (place := omitted_at(module))
    ]
    whole = transcript.with_cited()
    failed = [line for theorem in transcript.theorems for line in _conditional_lines(theorem)]
    failed += (line for theorem in whole.theorems for line in _failure_lines(theorem))
    failed += (line for module in whole.modules for line in _unfinished_lines(module))
    column = max((len(line.verdict) for line in (*omitted, *failed)), default=0)
    return [replace(line, column=column) for line in (*omitted, *failed)]


def omitted_at(module: CheckedModule) -> str:
    """The places of omitted proofs in the module: ``Counter.tla:12, 40``; empty if there are none."""
    omitted = [o.place.line for t in module.theorems for o in t.obligations if o.verdict == "omitted"]
    lines = list(dict.fromkeys(map(str, omitted)))
    if not lines:
        return ""
    more = f" and {len(lines) - _MAX_LINES} more" if len(lines) > _MAX_LINES else ""
    return f"{shown_path(module.path)}:{', '.join(lines[:_MAX_LINES])}{more}"


def _first_omitted(module: CheckedModule) -> str:
    """The id of the first step whose proof is omitted."""
    return next(o.step for t in module.theorems for o in t.obligations if o.verdict == "omitted")


def _failure_lines(theorem: CheckedTheorem) -> Iterator[Line]:
    for obligations in theorem.by_step.values():
        finished = (obligation for obligation in obligations if not obligation.is_unfinished)
        one = max(finished, key=lambda o: rank(o.verdict), default=None)
        if one is None or one.verdict in ("proved", "omitted"):
            continue
        has_reason = one.verdict == "error" or one.is_unanswered
        why = one.failing or (" ".join(one.reason.split()) if has_reason else "")
        yield Line(one.verdict, 0, f"{shown_place(one.place)}  {why or one.where}", one.where if why else "")


def _unfinished_lines(module: CheckedModule) -> Iterator[Line]:
    if (found := unfinished_diagnostic(module)) is not None:
        yield Line("unknown", 0, f"{shown_place(found.annotations[0].place)}  {found.message}")


def _conditional_lines(theorem: CheckedTheorem) -> Iterator[Line]:
    if (found := conditional_diagnostic(theorem)) is not None:
        place = shown_place(theorem.root.head)
        yield Line("conditional", 0, f"{place}  {found.message}", next(iter(found.hints), ""))
