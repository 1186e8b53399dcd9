"""Convert the state of proofs to messages for editors.

Marks and ``details`` are those of the TLA+ extension of VS Code (``tlaplus/tlaps/...``).
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any, Final

from lsprotocol import types
from msgspec import Struct

from tlaverify.check.session.outcome.transcribe import checked
from tlaverify.check.session.vacuity.consistency import BOUNDED, UNDECIDED
from tlaverify.explain.refute import refutation_of
from tlaverify.frontends.lsp.merge import places, together
from tlaverify.frontends.lsp.state import EditorStatus, ModuleState, ObligationState, StepState
from tlaverify.frontends.lsp.text import TextLines, text_of
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.printing import show
from tlaverify.obligations.step_outline import StepOutline
from tlaverify.report.failures import conditional_message, failure
from tlaverify.report.sequent import sequent_lines
from tlaverify.solvers.schedule.result import Result

_NOWHERE: Final = Place("", 1, 1, 1, 1)
_SEVERITY = {
    "error": types.DiagnosticSeverity.Error,
    "warning": types.DiagnosticSeverity.Warning,
    "note": types.DiagnosticSeverity.Information,
}


class Messages:
    """The marks and diagnostics of a module; those of unchanged steps are reused.

    uri  the editor's name for the module.
    """

    def __init__(self, uri: str) -> None:
        self._uri: Final = uri
        self._made: dict[int, _Made] = {}

    def of(self, state: ModuleState) -> tuple[list[Mark], list[types.Diagnostic]]:
        """The marks and the diagnostics.

        There is a mark for each theorem and step, from its name to the end of its statement.  There are
        diagnostics for errors in the text and for steps whose proofs have failed.
        """
        before, self._made = self._made, {}
        for step in state.steps():
            made = before.get(id(step))
            if made is None or made.step is not step:
                where = plain_range(state.lines.range(step.outline.head))
                mark = {"status": str(step.status), "range": where, "hover": _status(step)}
                made = _Made(step, mark, tuple(_failures(state, step, self._uri)))
            self._made[id(step)] = made
        every = self._made.values()
        return [m.mark for m in every], [*_problems(state), *(d for m in every for d in m.diagnostics)]


Mark = dict[str, Any]


class _Made(Struct, frozen=True):
    """The messages for a step.  They keep a reference to the step, so that its id stays unique."""

    step: StepState
    mark: Mark
    diagnostics: tuple[types.Diagnostic, ...]


def plain_range(where: types.Range) -> dict[str, dict[str, int]]:
    """A range as plain JSON, because hundreds of them are sent frequently."""
    return {
        name: {"line": at.line, "character": at.character}
        for name, at in (("start", where.start), ("end", where.end))
    }


def _status(step: StepState) -> str:
    """The step's status in a few words; the reason is in the diagnostic."""
    counts = Counter(o.status for s in step.walk() for o in s.obligations)
    tally = ", ".join(f"{counts[status]} {status}" for status in EditorStatus if counts[status])
    return f"{step.outline.name}: {step.status}" + (f" ({tally})" if sum(counts.values()) > 1 else "")


def hover(step: StepState) -> str:
    """The status, with the reason if the step is not proved."""
    lines = [_status(step)]
    lines += [conditional_message(step.outline.name, step.open)] if step.open else []
    lines += (*step.premise.doubts, *step.premise.bounds)
    for one in step.obligations:
        lines += [describe_failure(one).message] if one.status is EditorStatus.FAILED else []
        lines += _advice(one)
    return "\n".join(lines)


def _advice(one: ObligationState) -> list[str]:
    cite = [] if one.missing is None else [one.missing.advice()]
    return [*cite, *(f"an inductive invariant has this lemma too: {lemma}" for lemma in one.lemmas)]


def describe_failure(one: ObligationState) -> Diagnostic:
    """The diagnostic of an unproved obligation, as the command line reports it."""
    obligation = one.obligation
    if one.result is None:
        return Diagnostic("error", obligation.refused or "it is not proved yet")
    step = StepOutline(obligation.step, "", "", _NOWHERE, _NOWHERE)
    checked_step = checked(step, one.result, lambda _: show(obligation.goal, names=obligation.names))
    found = failure(replace(checked_step, solver=None))  # only the command line lists the encodings
    return found or Diagnostic("error", obligation.refused or "it could not be read")


def _problems(state: ModuleState) -> Iterator[types.Diagnostic]:
    for problem in state.problems:
        here = next((a.place for a in problem.annotations if a.place.path == str(state.path)), None)
        found = _convert(problem, state.lines.range(here or _NOWHERE))
        if here is None and problem.annotations:  # the error is in an imported module
            place = problem.annotations[0].place
            found.message = f"{Path(place.path).name}, line {place.line}: {found.message}"
        yield found


def _failures(state: ModuleState, step: StepState, uri: str) -> Iterator[types.Diagnostic]:
    if step.open:
        severity = _SEVERITY["error" if step.status is EditorStatus.FAILED else "warning"]
        where, said = state.lines.range(step.outline.head), conditional_message(step.outline.name, step.open)
        yield types.Diagnostic(where, said, severity, code="conditional", source="verify")
    if step.status is EditorStatus.PROVED:
        where = state.lines.range(step.outline.head)
        for code, phrases in ((UNDECIDED, step.premise.doubts), (BOUNDED, step.premise.bounds)):
            for phrase in phrases:
                yield types.Diagnostic(
                    where,
                    f"{step.outline.name} is proved, but {phrase}",
                    _SEVERITY["note"],
                    code=code,
                    source="verify",
                )
    for one in step.obligations:
        if one.status is EditorStatus.FAILED and one.result is not None:
            found = _convert(describe_failure(one), state.lines.range(one.obligation.place), *_advice(one))
            found.related_information = [*_mark_violated_conjuncts(state, one.result, uri)] or None
            yield found


def _convert(problem: Diagnostic, where: types.Range, *advice: str) -> types.Diagnostic:
    said = "\n".join((problem.message, *problem.notes, *problem.hints, *advice))
    return types.Diagnostic(where, said, _SEVERITY[problem.severity], code=problem.code, source="verify")


def _mark_violated_conjuncts(
    state: ModuleState, result: Result, uri: str
) -> Iterator[types.DiagnosticRelatedInformation]:
    """The conjuncts that a counterexample violates, at their places in the definitions; innermost
    definitions first."""
    found = refutation_of(result.verdict)
    places = None if state.snapshot is None else state.snapshot.places
    if found is None or places is None:
        return
    after = " after the step" if found.reading.inductive else ""
    for symbol, part in reversed(found.reading.violated):
        if (place := places.of(part, symbol)) is not None:
            said = f"{symbol.name} requires this, but it is false{after}"
            yield types.DiagnosticRelatedInformation(state.locate(place, uri), said)


def details(state: ModuleState, uri: str, line: int) -> dict[str, Any] | None:
    """The step at a line (from 1) for the view "Current Proof Step"; if there is none, the module."""
    step = state.at(line)
    if step is None and not state.theorems:
        return None
    if step is None:
        kind, status, below = "module", state.status, state.theorems
        where = types.Range(types.Position(0, 0), types.Position(0, 0))
    else:
        kind, status, below = "struct" if step.children else "leaf", step.status, step.children
        where = state.lines.range(step.outline.head)
    own = () if step is None else step.obligations
    bare = all(one.obligation.omitted for one in own)
    if kind == "leaf" and bare and status in (EditorStatus.OMITTED, EditorStatus.MISSING):
        kind = "omitted"
    counts = Counter(child.status for child in below)
    return {
        "kind": kind,
        "status": str(status),
        "location": {"uri": uri, "range": where},
        "obligations": [_obligation(one, state.lines, number == 0) for number, one in enumerate(own)],
        "sub_count": {str(s): counts[s] for s in EditorStatus},
    }


def _obligation(one: ObligationState, text: TextLines, main: bool) -> dict[str, Any]:
    notes = []
    results = []
    if one.status is EditorStatus.FAILED:
        finding = describe_failure(one)
        lines = (line for note in (finding.message, *finding.notes) for line in note.splitlines())
        # the extension joins the lines of a single note
        notes = [{"level": "error", "text": line} for line in lines]
        notes += [{"level": "info", "text": hint} for hint in finding.hints]
    notes += [{"level": "info", "text": advice} for advice in _advice(one)]
    if one.result is not None:
        prover = next((a.solver for a in reversed(one.result.attempts) if a.solver), "verify")
        results = [
            {"prover": prover, "meth": None, "status": str(one.status), "reason": None, "obligation": None}
        ]
    return {
        "role": "main" if main else "aux",
        "range": text.range(one.obligation.place),
        "status": str(one.status),
        "normalized": "\n".join(sequent_lines(one.obligation)),
        "results": results,
        "notes": notes,
    }


class Marked:
    """The marks that the editor has, with the lines of their steps.  They follow a text that is not read."""

    def __init__(self, state: ModuleState, marks: Sequence[Mark]) -> None:
        self._state, self._marks = state, marks

    def after(self, text: str) -> list[Mark]:
        """The marks at their new lines; changed steps are pending."""
        old, new = self._state.lines.lines, text_of(text).lines
        same, now = places(old, new), places(old, new, changed=True)
        out = []
        for mark, step in zip(self._marks, self._state.steps(), strict=True):
            first, last = step.outline.place.line - 1, step.outline.place.end_line - 1
            if first not in now:
                continue  # the line was deleted
            # a proof may begin on the next line
            whole = together(same, range(first, min(last + 2, len(old))))
            by = now[first] - first
            moved = {name: {**at, "line": at["line"] + by} for name, at in mark["range"].items()}
            out.append(
                {**mark, "status": mark["status"] if whole else str(EditorStatus.PENDING), "range": moved}
            )
        return out
