"""The JSON document of a run."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any

from tlaverify.check.session.exits import Exit
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.run import STOPPED
from tlaverify.check.session.suggestions import find_proof
from tlaverify.check.session.transcript import (
    CheckedModule,
    CheckedObligation,
    CheckedTheorem,
    Sequents,
    Transcript,
)
from tlaverify.kernel.sequent import Obligation
from tlaverify.report.confirmed import confirmation_object, tested_object
from tlaverify.report.document import INTERRUPTED, Document, next_steps
from tlaverify.report.failures import failures

_UNANSWERED = {INTERRUPTED: INTERRUPTED, "cancelled": INTERRUPTED, STOPPED: STOPPED}
"""The reasons of unknown obligations that no solver has finished."""


def run_document(run: Transcript, sequents: Sequents = dict) -> Document:
    """The whole run, with keys in a fixed order.  ``sequents`` is called only if a step is open."""
    figures = run.summary
    confirmed = confirmation_object(run.obligations)
    tested = tested_object(run)
    left = [o for o in run.obligations if o.verdict != "proved" and o.reason not in _UNANSWERED]
    stated = sequents() if left else {}
    body = {
        "selected": "partial" if run.partial else "all",
        "run": {
            "version": run.made.version,
            "command": run.made.command,
            "began": run.made.began,
            "exit": run.made.exit,
            "digest": run.digest,
        },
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
            **({} if tested is None else {"tested": tested}),
        },
        "open_steps": [open_step_object(o, stated.get(o.id)) for o in left],
        "modules": [_module(m) for m in run.modules],
    }
    hints = [hint for d in failures(run) for hint in d.hints if not run.interrupted]
    omitted = (find_proof(o.step) for o in left if o.verdict == "omitted")
    gaps = (find_proof(f.id) for t in run.theorems for f in t.open if f.state == "omitted")
    steps = next_steps((*run.advice, *hints, *omitted, *gaps))
    return Document(
        schema="check",
        exit=Exit(run.made.exit),
        body=body,
        diagnostics=run.diagnostics,
        next=steps,
        not_checked=tuple(_not_checked(run)),
    )


def _not_checked(run: Transcript) -> Iterator[tuple[str, str]]:
    yield from run.unread
    yield from ((o.id, _UNANSWERED[o.reason]) for o in run.obligations if o.reason in _UNANSWERED)
    yield from ((o.id, o.reason) for o in run.obligations if o.verdict == "error")
    for fact in (fact for theorem in run.theorems for fact in theorem.open):
        if fact.state == "not checked":
            yield fact.id, "a selected theorem cites it, but it was not selected"
        elif fact.state == "unknown" and run.interrupted:
            yield fact.id, INTERRUPTED


def open_step_object(checked: CheckedObligation, obligation: Obligation | None) -> dict[str, Any]:
    """An unproved obligation with its formula; ``obligation`` is None if the module has changed since."""
    formula = None
    if obligation is not None:
        from tlaverify.report.sequent import sequent_formula

        formula = sequent_formula(obligation)
    return {
        "id": checked.id,
        "step": checked.step,
        "path": shown_path(checked.place.path),
        "line": checked.place.line,
        "verdict": checked.verdict,
        "reason": checked.reason,
        "goal": checked.goal,
        "formula": formula,
        "parts": [{"holds": p.holds, "open": p.open, "uncited": p.uncited} for p in checked.parts],
        "counterexample": json.loads(checked.values) if checked.values else None,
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
        "id": theorem.root.id,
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
