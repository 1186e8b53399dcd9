"""The document of ``verify repair``."""

from collections.abc import Iterator, Sequence

from msgspec import Struct

from tlaverify.check.session.exits import Exit, first_of
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.module_files import diff_lines
from tlaverify.check.session.outcome.transcribe import checked
from tlaverify.explain.render.trace_text import PrintedTrace, print_trace
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.escapes import join_words, quote_path
from tlaverify.language.semantics.printing import show
from tlaverify.report.document import INTERRUPTED, Document, Suggestion
from tlaverify.report.json_report import OpenStepJson, describe_open_step
from tlaverify.search.repair.records import ModuleRepair


class ViolationAfterRepair(Struct, frozen=True):
    check: str
    trace: PrintedTrace | None


class RepairJson(Struct, frozen=True):
    """The edits of one module.

    proved  whether all theorems of the new text are proved.
    diff    a unified diff.
    open    the ids of the open steps.
    """

    path: str
    proved: bool
    changes: Sequence[str]
    diff: str
    written: bool
    open: Sequence[str]
    open_steps: Sequence[OpenStepJson]
    violations: Sequence[ViolationAfterRepair]
    notes: Sequence[str]


class RepairsJson(Struct, frozen=True):
    modules: Sequence[RepairJson]


def repair_document(results: Sequence[ModuleRepair], written: Sequence[ModuleRepair] = ()) -> Document:
    """The repairs of the modules.  ``written`` are those whose files have been changed."""
    code = first_of(map(repair_exit, results)) if results else Exit.NOTHING
    saved = {result.path for result in written}
    left = (
        (shown_path(r.path), INTERRUPTED if r.interrupted else "the module has errors")
        for r in results
        if r.interrupted or (r.run is None and not r.violations)
    )
    return Document(
        schema="repair",
        exit=code,
        body=RepairsJson([_describe_repair(r, r.path in saved) for r in results]),
        diagnostics=tuple(d for r in results for d in _list_diagnostics(r)),
        next=tuple(step for r in results for step in _next(r, r.path in saved)),
        not_checked=tuple(left),
    )


def repair_exit(result: ModuleRepair) -> Exit:
    if result.interrupted or (result.run is not None and result.run.interrupted):
        return Exit.INTERRUPTED
    if any(violation.decision.contradictory for violation in result.violations):
        return Exit.INTERNAL
    is_vacuous = any(error.code == "contradictory" for error in result.errors)
    if result.violations or is_vacuous or (result.run is not None and result.run.contradictory):
        return Exit.FAILED
    done = result.proved and not result.unfinished
    if result.unreadable or any(error.code == "module-name" for error in result.errors):
        return Exit.UNREADABLE
    return Exit.PROVED if done else Exit.INCOMPLETE


def _list_diagnostics(result: ModuleRepair) -> tuple[Diagnostic, ...]:
    return (result.refuted.diagnostic, *result.errors) if result.refuted else result.errors


def hand_over(result: ModuleRepair) -> Suggestion | None:
    """The next step if the invariant lacks a lemma that the repair has not found."""
    if result.refuted is None or not result.refuted.command:
        return None
    advice = "if the change is right, exclude the counterexample's first state with --lemma FORMULA"
    return Suggestion(advice, result.refuted.command)


def _next(result: ModuleRepair, written: bool) -> Iterator[Suggestion]:
    for violation in result.violations:
        yield Suggestion(f"{violation.check.name} is false: the specification needs a fix, not the proof")
    if result.after != result.before and not written:
        command = f"verify repair {quote_path(shown_path(result.path))} --write"
        yield Suggestion(f"{command} makes these changes", command)
    if lemma := hand_over(result):
        yield lemma
    for step in () if lemma else _open(result):
        command = join_words(["verify", "explain", step])
        yield Suggestion(f"{command} shows why the step stays open", command)


def _open(result: ModuleRepair) -> list[str]:
    return list(dict.fromkeys(r.step for r in (result.run.results if result.run else ()) if not r.proved))


def _describe_repair(result: ModuleRepair, written: bool) -> RepairJson:
    theorems = () if result.run is None else result.run.theorems
    found = ((v.check.name, v.finding.violation) for v in result.violations)
    stated = {o.id: o for o in result.open}

    def goal(name: str) -> str:
        return show(stated[name].goal, names=stated[name].names) if name in stated else ""

    return RepairJson(
        path=shown_path(result.path),
        proved=result.proved,
        changes=result.changes,
        diff="\n".join(diff_lines(result.path, result.before, result.after)),
        written=written,
        open=_open(result),
        open_steps=[
            describe_open_step(checked(t.outline, r, goal), stated.get(r.id))
            for t in theorems
            for r in t.results
            if not r.proved
        ],
        violations=[ViolationAfterRepair(name, print_trace(v.trace) if v else None) for name, v in found],
        notes=result.notes,
    )
