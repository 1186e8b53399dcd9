"""JSON Lines: one object for each obligation as soon as its verdict is known, and the summary at the end."""

from __future__ import annotations

import json
from collections.abc import Iterator

from tlaverify.check.session.outcome.transcript import CheckedObligation, Transcript
from tlaverify.report.json_report import describe_obligation, describe_open_facts, run_document
from tlaverify.report.serialise import serialise


def result_line(obligation: CheckedObligation) -> str:
    """``{"type": "obligation", ...}``, with the same keys as an obligation in ``--json``."""
    return json.dumps({"type": "obligation", **serialise(describe_obligation(obligation))})


def summary_json_line(transcript: Transcript) -> str:
    """``{"type": "summary", ...}``: ``--json`` without modules and open steps, with conditional theorems."""
    whole = run_document(transcript).as_object()
    rest = {k: v for k, v in whole.items() if k not in ("schema", "modules", "open_steps")}
    conditional = [
        {"id": t.root.id, "open": serialise(describe_open_facts(t))} for t in transcript.theorems if t.open
    ]
    return json.dumps({"type": "summary"} | rest | {"conditional": conditional})


def json_lines(transcript: Transcript) -> Iterator[str]:
    """The lines for a complete run, in the order of the text."""
    yield from (result_line(o) for o in transcript.obligations)
    yield summary_json_line(transcript)
