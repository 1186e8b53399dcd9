"""The JSON object of a run, format 1."""

from __future__ import annotations

import json
from collections.abc import Iterable
from typing import Any

from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.report.confirmed import confirmation_object
from tlaverify.report.diagnostics import shown_path
from tlaverify.report.transcript import CheckedModule, CheckedObligation, CheckedTheorem, Transcript

FORMAT = 1
"""The number in ``format``.  It changes if a key is removed or changes its meaning, not if one is added."""


def to_json(value: object) -> str:
    """Indented JSON in ASCII, which every terminal and pipe can handle."""
    return json.dumps(value, indent=2, ensure_ascii=True)


def document_with(diagnostics: Iterable[Diagnostic], **rest: object) -> str:
    """Build a command's JSON document from the format number, the diagnostics and any further fields."""
    return to_json({"format": FORMAT, "diagnostics": [diagnostic_object(d) for d in diagnostics], **rest})


def run_object(run: Transcript) -> dict[str, Any]:
    """The whole run as plain values, with keys in a fixed order."""
    figures = run.summary
    confirmed = confirmation_object(run.obligations)
    return {
        "format": FORMAT,
        "selected": "partial" if run.partial else "all",
        "interrupted": run.interrupted,
        "run": {
            "version": run.made.version,
            "command": run.made.command,
            "began": run.made.began,
            "exit": run.made.exit,
            "digest": run.digest,
        },
        "diagnostics": [diagnostic_object(d) for d in run.diagnostics],
        "summary": {
            "modules": figures.modules,
            "theorems": figures.theorems,
            "steps": figures.steps,
            "obligations": figures.obligations,
            **figures.verdicts,
            "theorems_proved": figures.theorems_proved,
            "theorems_conditional": figures.conditional,
            "steps_proved": figures.steps_proved,
            "wall_s": round(figures.wall_s, 3),
            "solver_s": round(figures.solver_s, 3),
            **({} if confirmed is None else {"confirmed": confirmed}),
        },
        "modules": [_module(m) for m in run.modules],
    }


def diagnostic_object(diagnostic: Diagnostic) -> dict[str, Any]:
    return {
        "code": diagnostic.code,
        "severity": diagnostic.severity,
        "message": diagnostic.message,
        "annotations": [
            {
                "path": shown_path(a.place.path),
                "line": a.place.line,
                "column": a.place.column,
                "end_line": a.place.end_line,
                "end_column": a.place.end_column,
                "label": a.label,
            }
            for a in diagnostic.annotations
        ],
        "notes": list(diagnostic.notes),
        "hints": list(diagnostic.hints),
    }


def _module(module: CheckedModule) -> dict[str, Any]:
    return {
        "name": module.name,
        "path": shown_path(module.path),
        "readable": module.readable,
        "theorems": [_theorem(t) for t in module.theorems],
    }


def _theorem(theorem: CheckedTheorem) -> dict[str, Any]:
    return {
        "name": theorem.name,
        "line": theorem.root.place.line,
        "verdict": theorem.verdict,
        "rests_on": [*(fact.name for fact in theorem.open), *theorem.rests_on],
        "open": open_objects(theorem),
        "steps": [
            {"id": step.id, "verdict": step.verdict, "obligations": step.obligations}
            for step in theorem.root.walk()
            if step.verdict and step is not theorem.root
        ],
        "obligations": [obligation_object(o) for o in theorem.obligations],
    }


def open_objects(theorem: CheckedTheorem) -> list[dict[str, Any]]:
    """The unproved theorems that the theorem depends on, with their states."""
    return [
        {
            "name": fact.name,
            "id": fact.id,
            "state": fact.state,
            "path": shown_path(fact.place.path),
            "line": fact.place.line,
        }
        for fact in theorem.open
    ]


def obligation_object(obligation: CheckedObligation) -> dict[str, Any]:
    parts = [{"holds": p.holds, "open": p.open, "uncited": p.uncited} for p in obligation.parts]
    return {
        "id": obligation.id,
        "step": obligation.step,
        "kind": obligation.kind,
        "line": obligation.place.line,
        "column": obligation.place.column,
        "verdict": obligation.verdict,
        "reason": obligation.reason,
        **({"parts": parts} if parts else {}),
        "solver": obligation.solver,
        "solver_version": obligation.version,
        "encoding": obligation.encoding,
        "budget": obligation.budget,
        "solver_s": round(obligation.seconds, 4),
    }
