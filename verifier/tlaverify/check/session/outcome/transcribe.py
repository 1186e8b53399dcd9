"""Convert a run to its transcript."""

import json
from collections.abc import Callable, Iterable, Mapping, Sequence
from pathlib import Path
from typing import Final

from tlaverify.check.session.outcome.results import ModuleRun, Run, StepFigures, TheoremRun, reason
from tlaverify.check.session.outcome.transcript import (
    CheckedModule,
    CheckedObligation,
    CheckedStep,
    CheckedTheorem,
    Circumstances,
    SourceDigest,
    Transcript,
)
from tlaverify.check.session.selection.project import SelectedModule
from tlaverify.kernel.verdict import Error, Omitted, Proved, Refuted, Unknown, Verdict, text_digest, word
from tlaverify.obligations.step_outline import StepOutline
from tlaverify.solvers.schedule.result import Result
lazy from tlaverify.explain.refute import Refutation, refutation_of
lazy from tlaverify.language.semantics.printing import show

Goal = Callable[[str], str]
"""Returns the goal of the obligation with this id as TLA+ text; empty if it is not known."""

_WIDTH: Final = 80
_GUTTER: Final = 6


def transcribe(
    run: Run,
    made: Circumstances | None = None,
    goal: Goal = lambda _: "",
    texts: Mapping[str, str] = frozendict(),
) -> Transcript:
    """The run as plain data.

    goal   returns goals; it is called for unproved obligations only.
    texts  the texts of the module files that were read, by path.
    """
    return Transcript(
        modules=tuple(_module(m, goal, texts) for m in run.modules),
        summary=run.summary(),
        diagnostics=run.diagnostics,
        partial=run.partial,
        interrupted=run.interrupted,
        made=made or Circumstances(),
        sources=tuple(
            SourceDigest(str(Path(p).absolute()), text_digest(text)) for p, text in sorted(texts.items())
        ),
        tested=run.tested,
        cited=tuple(_module(m, goal, texts) for m in run.cited),
    )


def _module(module: ModuleRun, goal: Goal, texts: Mapping[str, str]) -> CheckedModule:
    theorems = tuple(checked_theorem(t, goal) for t in module.theorems)
    path = str(Path(module.path).absolute())
    return CheckedModule(module.name, path, module.readable, texts.get(module.path, ""), theorems)


def checked_theorem(
    theorem: TheoremRun, goal: Goal = lambda _: "", width: int | None = None
) -> CheckedTheorem:
    """A theorem as plain data.  width: as for ``checked``."""
    outline = theorem.outline
    return CheckedTheorem(
        outline.name,
        outline.keyword,
        theorem.verdict,
        root=_step(outline, theorem.steps),
        rests_on=theorem.dependencies.trusted,
        total=theorem.total,
        obligations=tuple(checked(outline, r, goal, width) for r in theorem.results),
        judgement=theorem.judgement,
        open=theorem.open,
    )


def _step(outline: StepOutline, figures: Mapping[str, StepFigures]) -> CheckedStep:
    own = figures.get(outline.id) or StepFigures("", 0, 0.0)
    return CheckedStep(
        outline.id,
        title=step_title(outline),
        head=outline.head,
        place=outline.place,
        verdict=own.verdict,
        obligations=own.obligations,
        seconds=own.solver_s,
        children=tuple(_step(child, figures) for child in outline.children),
    )


def checked(
    theorem: StepOutline, result: Result, goal: Goal = lambda _: "", width: int | None = None
) -> CheckedObligation:
    """One result as plain data.

    theorem  the theorem that it belongs to.
    width    the terminal's number of columns, to which a counterexample's lines are fitted; None: no
             terminal.
    """
    solver, version, encoding, budget = _provenance(result)
    explained = _find_refutation(result.verdict)
    return CheckedObligation(
        result.id,
        result.step,
        result.kind,
        result.place,
        where=_where(theorem, result),
        verdict=word(result.verdict),
        reason=reason(result.verdict),
        solver=solver,
        version=version,
        encoding=encoding,
        budget=budget,
        seconds=result.solver_seconds,
        goal="" if result.proved else goal(result.id),
        code=explained.code if explained is not None else _code(result.verdict),
        counterexample=tuple(explained.lines((width or _WIDTH) - _GUTTER)) if explained is not None else (),
        tried=result.attempts,
        confirmation=result.confirmation,
        breaks=explained.breaks if explained is not None else "",
        parts=result.parts,
        values=json.dumps(explained.as_object()) if explained is not None else "",
    )


def _find_refutation(verdict: Verdict) -> Refutation | None:
    if not isinstance(verdict, Refuted) or verdict.counterexample is None:
        return None
    return refutation_of(verdict)


def _code(verdict: Verdict) -> str:
    match verdict:
        case Proved() | Error(reported=True):
            return ""
        case Refuted():
            return "refuted"
        case Unknown():
            return "unproved"
        case Omitted():
            return "omitted"
        case Error():
            return "obligation-error"


def _where(theorem: StepOutline, result: Result) -> str:
    title = f"{theorem.keyword} {theorem.name}".strip()
    if result.step == theorem.id:
        return title
    return f"{result.step[len(theorem.id) + 1 :]} of {title}"


def _provenance(result: Result) -> tuple[str | None, str | None, str | None, str | None]:
    """The solver, version, encoding and budget of the verdict. An unknown verdict lists all attempts."""
    match result.verdict:
        case Proved() as proof:
            return proof.solver, proof.version, proof.encoding, proof.budget
        case Unknown() as unknown:
            ran = [a for a in result.attempts if a.outcome is not None]
            outcomes = [a.outcome for a in ran if a.outcome is not None]
            return (
                _join_with_plus(o.solver for o in outcomes),
                _join_with_plus(o.version for o in outcomes),
                _join_with_plus(a.encoding for a in ran),
                unknown.budget or None,
            )
        case Refuted() | Omitted() | Error():
            return None, None, None, None


def _join_with_plus(parts: Iterable[str]) -> str | None:
    return "+".join(dict.fromkeys(p for p in parts if p)) or None


def depth_of(step: StepOutline) -> int:
    """0 for a theorem, 1 for the steps of its proof, and so on."""
    return step.id.count("!") - 1


def step_title(step: StepOutline) -> str:
    """``THEOREM Invariant`` at depth 0, ``<1>2 CASE`` below."""
    if not depth_of(step):
        return f"{step.keyword} {step.name}"
    return step.name if step.keyword in ("", "QED") else f"{step.name} {step.keyword}"


def goals(modules: Sequence[SelectedModule]) -> Goal:
    """A function that prints the goal of an obligation, given its id."""
    by_id = {o.id: o for m in modules for t in m.known for o in t.obligations}
    printed = {name: text for m in modules if m.record is not None for name, text in m.record.goals.items()}

    def goal(name: str) -> str:
        if name not in by_id:
            return printed.get(name, "")
        return show(by_id[name].goal, names=by_id[name].names)

    return goal
