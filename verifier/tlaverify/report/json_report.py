"""The JSON document of a run (the schema ``check``).

As JSON Lines, it has one object for each obligation as soon as its verdict is known, and the summary last.
"""

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from typing import Annotated, Literal, TypedDict

from msgspec import Struct

from tlaverify.check.session.exits import Exit
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.outcome.judgement import Judgement
from tlaverify.check.session.outcome.transcript import (
    ActionRow,
    CheckedModule,
    CheckedObligation,
    CheckedTheorem,
    Sequents,
    Transcript,
)
from tlaverify.check.session.suggestions import find_proof
from tlaverify.explain.render.json_types import CounterexampleObject
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.report.confirmed import ConfirmedProofs, TestedTheorems, count_confirmed, count_tested
from tlaverify.report.document import INTERRUPTED, Document, next_steps
from tlaverify.report.failures import failures
from tlaverify.report.serialise import INLINE, OPTIONAL, if_unanswered, serialise
from tlaverify.solvers.schedule.result import STOPPED, Parts
lazy from tlaverify.report.sequent import sequent_formula

type Verdicts = Literal["proved", "refuted", "unknown", "omitted", "error"]
type VerdictWord = Annotated[str, Verdicts]
type TheoremVerdictWord = Annotated[str, Literal[Verdicts, "conditional", "partial"]]


class VerdictCounts(TypedDict):
    proved: int
    refuted: int
    unknown: int
    omitted: int
    error: int


@dataclass(frozen=True, slots=True)
class ObligationJson:
    id: str
    step: str
    kind: str
    line: int
    column: int
    verdict: VerdictWord
    reason: str
    parts: Sequence[Parts] | None = field(metadata=OPTIONAL)
    solver: str | None
    solver_version: str | None
    encoding: str | None
    budget: str | None
    solver_s: float


class OpenStepJson(Struct, frozen=True):
    """An unproved obligation.

    formula  the whole statement in TLA+; null if it cannot be stated, or the module has changed since.
    """

    id: str
    step: str
    path: str
    line: int
    verdict: VerdictWord
    reason: str
    goal: str
    formula: str | None
    parts: Sequence[Parts]
    counterexample: CounterexampleObject | None


class OpenFactJson(Struct, frozen=True):
    """An unproved theorem on which another one depends."""

    name: str
    id: str
    state: str
    path: str
    line: int


class StepJson(Struct, frozen=True):
    id: str
    verdict: TheoremVerdictWord
    obligations: int


class TheoremJson(Struct, frozen=True):
    """A checked theorem.

    verdict  conditional: it rests on an unproved theorem; partial: only a part was selected.
    open     the unproved theorems that it rests on.
    """

    name: str
    id: str
    line: int
    verdict: TheoremVerdictWord
    judgement: Judgement
    rests_on: Sequence[str]
    open: Sequence[OpenFactJson]
    steps: Sequence[StepJson]
    obligations: Sequence[ObligationJson]


class ModuleJson(Struct, frozen=True):
    name: str
    path: str
    readable: bool
    theorems: Sequence[TheoremJson]


@dataclass(frozen=True, slots=True)
class SummaryJson:
    """The counts of a run.  The verdicts count obligations."""

    modules: int
    theorems: int
    steps: int
    obligations: int
    verdicts: Annotated[Mapping[str, int], VerdictCounts] = field(metadata=INLINE)
    theorems_proved: int
    theorems_conditional: int
    steps_proved: int
    wall_s: float
    solver_s: float
    confirmed: ConfirmedProofs | None = field(metadata=OPTIONAL)
    tested: TestedTheorems | None = field(metadata=OPTIONAL)


class CitedJson(Struct, frozen=True):
    """The theorems that were not selected, but on which the selected ones rest."""

    summary: SummaryJson
    open_steps: Sequence[OpenStepJson]
    modules: Sequence[ModuleJson]


class CircumstancesJson(Struct, frozen=True):
    """How the run came about.  ``digest`` is that of the texts of all modules."""

    version: str
    command: str
    began: str
    exit: int
    digest: str


class ModelCheckJson(Struct, frozen=True):
    """A check of a TLC model.

    model   the path of the configuration.
    status  as in the checks of verify infer.
    trace   the violating behaviour as text, or empty.
    states  the distinct states that the exploration has found.
    """

    model: str
    check: str
    status: str
    effect: Literal["holds", "violated", "open", "skipped"]
    judgement: Judgement
    summary: str
    trace: str
    states: int


@dataclass(frozen=True, slots=True)
class RunJson:
    """The verdicts of the proofs and models.

    cited           absent if all cited theorems are selected.
    model_checks    absent if no model is selected.
    model_coverage  by the path of the configuration; absent if no model is selected.
    """

    selected: Literal["all", "partial"] = field(metadata=if_unanswered("partial"))
    run: CircumstancesJson
    summary: SummaryJson
    open_steps: Sequence[OpenStepJson]
    modules: Sequence[ModuleJson]
    cited: CitedJson | None = field(metadata=OPTIONAL)
    model_checks: Sequence[ModelCheckJson] | None = field(metadata=OPTIONAL)
    model_coverage: Mapping[str, Sequence[ActionRow]] | None = field(metadata=OPTIONAL)


def run_document(run: Transcript, sequents: Sequents = dict, with_proved: bool = True) -> Document:
    """The whole run.

    sequents     is called only if a step is open.
    with_proved  whether to list the proved steps and obligations; otherwise they are only counted.
    """
    made = run.made
    sequents = cache(sequents)
    body = RunJson(
        selected="partial" if run.partial else "all",
        run=CircumstancesJson(made.version, made.command, made.began, made.exit, run.digest),
        summary=_describe_summary(run),
        open_steps=_describe_open_steps(run, sequents),
        modules=[_describe_module(module, with_proved) for module in run.modules],
        cited=_describe_cited(run, sequents, with_proved),
        model_checks=_describe_model_checks(run) if run.models else None,
        model_coverage={table.title: table.coverage for table in run.models} or None,
    )
    hints = [hint for d in failures(run) for hint in d.hints if not run.interrupted]
    omitted = (find_proof(step.step) for step in body.open_steps if step.verdict == "omitted")
    gaps = (find_proof(f.id) for t in run.theorems for f in t.open if f.state == "omitted")
    return Document(
        schema="check",
        exit=Exit(made.exit),
        body=body,
        diagnostics=run.diagnostics,
        next=next_steps((*run.advice, *hints, *omitted, *gaps)),
        not_checked=tuple(_not_checked(run)),
        timed_out=run.interrupted and made.exit != Exit.INTERRUPTED,
    )


def _not_checked(run: Transcript) -> Iterator[tuple[str, str]]:
    yield from run.unread
    for table in run.models:
        yield from ((f"{table.title}:{row.name}", row.summary) for row in table.rows if row.effect == "open")
    unanswered = (o for o in run.obligations if o.is_unanswered)
    yield from ((o.id, STOPPED if o.reason == STOPPED else INTERRUPTED) for o in unanswered)
    yield from ((o.id, o.reason) for o in run.obligations if o.verdict == "error")
    for fact in (fact for theorem in run.theorems for fact in theorem.open):
        if fact.state == "not checked":
            yield fact.id, "a selected theorem cites it, but it was not selected"
        elif fact.state == "unknown" and run.interrupted:
            yield fact.id, INTERRUPTED


def _describe_cited(run: Transcript, sequents: Sequents, with_proved: bool) -> CitedJson | None:
    if run.summary.cited is None:
        return None
    cited = Transcript(run.cited, replace(run.summary.cited, wall_s=run.summary.wall_s))
    modules = [_describe_module(module, with_proved) for module in cited.modules]
    return CitedJson(_describe_summary(cited), _describe_open_steps(cited, sequents), modules)


def _describe_model_checks(run: Transcript) -> list[ModelCheckJson]:
    return [
        ModelCheckJson(
            model=table.title,
            check=row.name,
            status=row.status,
            effect=row.effect,
            judgement=row.judgement,
            summary=row.summary,
            trace=row.trace,
            states=row.states,
        )
        for table in run.models
        for row in table.rows
    ]


def _describe_summary(run: Transcript) -> SummaryJson:
    figures = run.summary
    return SummaryJson(
        modules=figures.modules,
        theorems=figures.theorems,
        steps=figures.steps,
        obligations=figures.obligations,
        verdicts=figures.verdicts,
        theorems_proved=figures.theorems_proved,
        theorems_conditional=figures.conditional,
        steps_proved=figures.steps_proved,
        wall_s=round(figures.wall_s, 3),
        solver_s=round(figures.solver_s, 3),
        confirmed=count_confirmed(run.obligations),
        tested=count_tested(run),
    )


def _describe_open_steps(run: Transcript, sequents: Sequents) -> list[OpenStepJson]:
    """The obligations that have an answer but no proof.  ``sequents`` is called only if there is one."""
    unproved = [o for o in run.obligations if o.verdict != "proved" and not o.is_unanswered]
    obligations = sequents() if unproved else {}
    return [describe_open_step(o, obligations.get(o.id)) for o in unproved]


def describe_open_step(checked: CheckedObligation, obligation: Obligation | None) -> OpenStepJson:
    return OpenStepJson(
        id=checked.id,
        step=checked.step,
        path=shown_path(checked.place.path),
        line=checked.place.line,
        verdict=checked.verdict,
        reason=checked.reason,
        goal=checked.goal,
        formula=None if obligation is None else sequent_formula(obligation),
        parts=checked.parts,
        counterexample=json.loads(checked.values) if checked.values else None,
    )


def _describe_module(module: CheckedModule, with_proved: bool) -> ModuleJson:
    theorems = [_describe_theorem(theorem, with_proved) for theorem in module.theorems]
    return ModuleJson(module.name, shown_path(module.path), module.readable, theorems)


def _describe_theorem(theorem: CheckedTheorem, with_proved: bool) -> TheoremJson:
    steps = (step for step in theorem.root.walk() if step.verdict and step is not theorem.root)
    return TheoremJson(
        name=theorem.name,
        id=theorem.root.id,
        line=theorem.root.place.line,
        verdict=theorem.verdict,
        judgement=theorem.judgement,
        rests_on=[*(fact.name for fact in theorem.open), *theorem.rests_on],
        open=describe_open_facts(theorem),
        steps=[
            StepJson(s.id, s.verdict, s.obligations) for s in steps if with_proved or s.verdict != "proved"
        ],
        obligations=[
            describe_obligation(o) for o in theorem.obligations if with_proved or o.verdict != "proved"
        ],
    )


def describe_open_facts(theorem: CheckedTheorem) -> list[OpenFactJson]:
    return [OpenFactJson(f.name, f.id, f.state, shown_path(f.place.path), f.place.line) for f in theorem.open]


def describe_obligation(obligation: CheckedObligation) -> ObligationJson:
    return ObligationJson(
        id=obligation.id,
        step=obligation.step,
        kind=obligation.kind,
        line=obligation.place.line,
        column=obligation.place.column,
        verdict=obligation.verdict,
        reason=obligation.reason,
        parts=obligation.parts or None,
        solver=obligation.solver,
        solver_version=obligation.version,
        encoding=obligation.encoding,
        budget=obligation.budget,
        solver_s=round(obligation.seconds, 4),
    )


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
    if cited := rest.get("cited"):
        rest["cited"] = {key: value for key, value in cited.items() if key != "modules"}
    return json.dumps({"type": "summary"} | rest | {"conditional": conditional})


def json_lines(transcript: Transcript) -> Iterator[str]:
    """The lines for a complete run, in the order of the text."""
    yield from (result_line(o) for o in transcript.obligations)
    yield summary_json_line(transcript)
