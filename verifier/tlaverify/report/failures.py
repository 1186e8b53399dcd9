"""Diagnostics for unproved steps."""

from collections.abc import Sequence
from typing import Final

from tlaverify.check.audit.dependencies import OpenFact
from tlaverify.check.session.outcome.transcript import (
    CheckedModule,
    CheckedObligation,
    CheckedTheorem,
    Transcript,
)
from tlaverify.check.session.suggestions import check_fact, explain_failure, explain_in_full
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.words import plural
from tlaverify.report.diagnostics import cut_text


def failures(transcript: Transcript) -> list[Diagnostic]:
    """A diagnostic for each unproved obligation, and for each theorem that depends on one, in order.

    The obligations that a stopped run has not finished get one for each module.
    """
    diagnostics: list[Diagnostic | None] = []
    for theorem in transcript.theorems:
        diagnostics += (failure(o) for o in theorem.obligations if not o.is_unfinished)
        diagnostics.append(conditional_diagnostic(theorem))
    diagnostics += map(unfinished_diagnostic, transcript.modules)
    return [d for d in diagnostics if d is not None]


def unfinished_diagnostic(module: CheckedModule) -> Diagnostic | None:
    """The error at the first obligation that a stopped run has not finished; None if there is none."""
    left = [o for theorem in module.theorems for o in theorem.obligations if o.is_unfinished]
    if not left:
        return None
    message = f"the run was stopped with {plural(len(left), 'obligation')} of {module.name} unfinished"
    return Diagnostic("unproved", message, (Annotation(left[0].place, left[0].where),))


def qualified_passes(transcript: Transcript) -> list[Diagnostic]:
    """A note for each pass that says less than a plain one, for the formats that list only problems."""
    results = [(theorem.judgement, theorem.root.head) for theorem in transcript.theorems]
    results += ((row.judgement, row.place) for table in transcript.models for row in table.rows)
    return [
        Diagnostic(
            "qualified",
            f"{judgement.question}: {judgement.verdict.value}",
            (Annotation(place),),
            "warning" if judgement.doubts else "note",
            notes=tuple(judgement.list_conditions()),
        )
        for judgement, place in results
        if judgement.passes and (judgement.list_conditions() or not judgement.is_established)
    ]


FAILED: Final = ("refuted", "unknown", "error", "contradictory", "vacuous", "misread")
"""The states of facts that were checked but are not proved."""

_MAX_NAMED_FACTS: Final = 4


def conditional_diagnostic(theorem: CheckedTheorem) -> Diagnostic | None:
    """The diagnostic for a theorem that is proved only if something else holds; None for any other theorem.

    It is an error if the other fact was checked and failed, and a warning if it has no proof or was not
    checked.
    """
    if not theorem.open or any(o.verdict != "proved" for o in theorem.obligations):
        return None
    name = f"{theorem.keyword} {theorem.name}"
    what = name if theorem.verdict == "conditional" else f"the checked part of {name}"
    hints = [check_fact(f.id, f.state in FAILED) for f in theorem.open if f.state in _CHECKABLE]
    return Diagnostic(
        "conditional",
        conditional_message(what, theorem.open),
        (Annotation(theorem.root.head, name),),
        severity="error" if any(fact.state in FAILED for fact in theorem.open) else "warning",
        hints=tuple(hints[:1]),
    )


def conditional_message(what: str, open_facts: Sequence[OpenFact]) -> str:
    """Word a conditional verdict: ``THEOREM T is proved if I!Bad holds, which is refuted``.

    For contradictory assumptions: ``... from a contradiction: A and B cannot both hold``.
    """
    absurd = [fact.name for fact in open_facts if fact.state == "contradictory"]
    if absurd:
        cannot = {1: "cannot hold", 2: "cannot both hold"}.get(len(absurd), "cannot hold together")
        return f"{what} is proved from a contradiction: {' and '.join(absurd)} {cannot}"
    if vacuous := [fact.name for fact in open_facts if fact.state == "vacuous"]:
        return f"{what} is proved only vacuously, because of {' and '.join(vacuous)}"
    named = open_facts[:_MAX_NAMED_FACTS]
    more = len(open_facts) - len(named)
    conditions = [
        f"{fact.name} holds, which {_STATE_PHRASES.get(fact.state, f'is {fact.state}')}" for fact in named
    ]
    return f"{what} is proved if {', and if '.join(conditions)}" + (f", and {more} more" if more else "")


_STATE_PHRASES: Final = {"error": "has an error", "misread": "was checked with other modules"}
_CHECKABLE: Final = ("refuted", "unknown", "error", "not checked")


def failure(obligation: CheckedObligation) -> Diagnostic | None:
    """The diagnostic for one obligation; None if it is proved, or explained by a diagnostic of the input.

    It is a warning for an omitted proof, otherwise an error.
    """
    places = (Annotation(obligation.place, obligation.where),)
    if not obligation.code:
        return None
    match obligation.verdict:
        case "omitted":
            return Diagnostic(obligation.code, obligation.reason, places, severity="warning")
        case "refuted":
            text = obligation.counterexample
            return Diagnostic(
                obligation.code,
                f"{_goal(obligation)} does not follow",
                places,
                notes=(
                    "a counterexample was found and checked",
                    *(["\n".join(text)] if text else []),
                    *map(str, obligation.parts),
                ),
                hints=(explain_in_full(obligation.id),) if text else (),
            )
        case "error":
            return Diagnostic(obligation.code, obligation.reason, places)
    return Diagnostic(
        obligation.code,
        f"cannot prove {_goal(obligation)}",
        places,
        notes=(*map(str, obligation.parts), f"unknown: {obligation.reason}", *_describe_attempts(obligation)),
        hints=(explain_failure(obligation.id),),
    )


def _goal(obligation: CheckedObligation) -> str:
    return cut_text(" ".join(obligation.goal.split()), 60) or "this step"


def _describe_attempts(obligation: CheckedObligation) -> tuple[str, ...]:
    if obligation.solver is None:
        return ()
    encodings = (obligation.encoding or "").replace("+", ", ")
    words = f"tried {obligation.solver.replace('+', ', ')} on {encodings}"
    return (f"{words}, {obligation.budget}" if obligation.budget else words,)
