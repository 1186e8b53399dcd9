"""The document of ``verify explain``."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Literal

from msgspec import Struct

from tlaverify.api.explaining import ExplainResult
from tlaverify.check.audit.citations import LINK
from tlaverify.check.session.advice.explanation import Explanation
from tlaverify.check.session.exits import Exit, exit_for
from tlaverify.check.session.outcome.transcribe import checked, goals
from tlaverify.check.session.suggestions import find_proof
from tlaverify.explain.claim import ClaimSearch
from tlaverify.explain.render.json_object import counterexample_object
from tlaverify.explain.render.json_types import CounterexampleObject
from tlaverify.explain.render.text import WIDTH
from tlaverify.explain.render.trace_text import PrintedTrace, print_trace
from tlaverify.kernel.verdict import Error, Omitted, Proved, word
from tlaverify.report.document import INTERRUPTED, Document, next_steps
from tlaverify.report.explanations import advice_lines, found_lines
from tlaverify.report.json_report import OpenStepJson, VerdictWord, describe_open_step
from tlaverify.solvers.schedule.result import Parts


class ClaimJson(Struct, frozen=True):
    """The result of the search for a reachable state in which the theorem's invariant is false."""

    theorem: str
    trace: PrintedTrace | None
    states: int
    complete: bool
    state_before_reachable: bool | None


class MissingJson(Struct, frozen=True):
    """Citations that prove the step."""

    facts: Sequence[str]
    definitions: Sequence[str]
    unproved: Mapping[str, str]


class ExplanationJson(Struct, frozen=True):
    id: str
    step: str
    verdict: Literal["refuted", "unknown"]
    counterexample: CounterexampleObject | None
    claim: ClaimJson | None
    parts: Sequence[Parts]
    missing: MissingJson | None
    text: str


class ExplainJson(Struct, frozen=True):
    """Why steps are not proved.

    verdicts       by the id of each answered obligation.
    contradictory  the obligations whose hypotheses are contradictory.
    links          for each theorem without a proof of its own, the theorem of another module that has one.
    """

    verdicts: Mapping[str, VerdictWord]
    open_steps: Sequence[OpenStepJson]
    explanations: Sequence[ExplanationJson]
    contradictory: Sequence[str]
    links: Mapping[str, str]


def explain_exit(found: ExplainResult) -> Exit:
    verdicts = [r.verdict for r in found.results]
    return exit_for(
        found.project,
        verdicts,
        interrupted=found.interrupted,
        failed=bool(found.has_counterexample or found.contradictory or found.vacuous),
        incomplete=bool(found.explanations or found.conditions),
        nothing=not verdicts,
    )


def explain_document(found: ExplainResult) -> Document:
    project = found.project
    settled = {r.id for r in found.results if isinstance(r.verdict, Proved | Omitted | Error)}
    answered = settled | {e.obligation.id for e in found.explanations}
    results, goal = {r.id: r for r in found.results if r.id in answered}, goals(project.modules)
    selected = ((t.outline, o) for t in project.theorems for o in t.obligations)
    body = ExplainJson(
        verdicts={name: word(result.verdict) for name, result in results.items()},
        open_steps=[
            describe_open_step(checked(outline, results[o.id], goal), o)
            for outline, o in selected
            if o.id in results and not results[o.id].proved
        ],
        explanations=[_describe_explanation(e) for e in found.explanations],
        contradictory=found.contradictory,
        links={o.step: o.rests_on[0].fact for o in project.obligations if o.kind == LINK},
    )
    left = [o.id for o in project.obligations if o.id not in answered]
    if found.interrupted and not left:  # their contexts and the theorems that they cite come last
        left = [t.outline.id for t in project.theorems]
    errors = ((r.id, r.verdict.reason) for r in found.results if isinstance(r.verdict, Error))
    return Document(
        schema="explain",
        exit=explain_exit(found),
        body=body,
        diagnostics=(*project.diagnostics, *found.conditions),
        next=next_steps(_hints(found)),
        not_checked=(*project.unread, *((name, INTERRUPTED) for name in left), *errors),
    )


def _hints(found: ExplainResult) -> Iterator[str]:
    for one in found.explanations:
        hints = [line for line in advice_lines(one, WIDTH) if line.startswith("hint: ")]
        hints += [one.premises.advice()] if one.premises else []
        if hints:
            yield from (f"{one.obligation.step}: {hint.removeprefix('hint: ')}" for hint in hints)
        elif one.claim is not None and one.claim.trace is not None:
            yield f"{one.claim.claim.theorem.id} is false in a reachable state: fix the specification"
        elif one.reading is not None:
            yield f"{one.obligation.step} has a counterexample: add a fact or a conjunct that excludes it"
    yield from (f"{name}: remove the contradiction among its facts" for name in found.contradictory)
    yield from (hint for condition in found.conditions for hint in condition.hints)
    yield from (find_proof(r.step) for r in found.results if isinstance(r.verdict, Omitted))


def _describe_explanation(explanation: Explanation) -> ExplanationJson:
    missing = explanation.missing
    cause = [f"hint: {explanation.premises.advice()}"] if explanation.premises else []
    return ExplanationJson(
        id=explanation.obligation.id,
        step=explanation.obligation.step,
        verdict="refuted" if explanation.counterexample is not None else "unknown",
        counterexample=counterexample_object(explanation.reading) if explanation.reading else None,
        claim=_describe_claim(explanation.claim) if explanation.claim else None,
        parts=explanation.result.parts,
        missing=None
        if missing is None
        else MissingJson(missing.facts, missing.definitions, dict(missing.unproved)),
        text="\n".join([*cause, *found_lines(explanation, WIDTH), *advice_lines(explanation, WIDTH)]),
    )


def _describe_claim(found: ClaimSearch) -> ClaimJson:
    coverage = found.finding.coverage
    violating = 0 if found.finding.violation is None else 1  # the coverage ends before that state
    return ClaimJson(
        theorem=found.claim.theorem.id,
        trace=print_trace(found.trace) if found.trace else None,
        states=coverage.states + violating,
        complete=coverage.complete,
        state_before_reachable=found.reached,
    )
