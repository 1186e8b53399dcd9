"""The exit codes and their priorities."""

from collections.abc import Iterable
from enum import IntEnum

from tlaverify.check.session.outcome.judgement import Grade, Judgement, grade_of
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Verdict
lazy from tlaverify.check.session.outcome.results import Run
lazy from tlaverify.check.session.selection.project import Project
lazy from tlaverify.kernel.diagnostic import Diagnostic


class Exit(IntEnum):
    """The exit codes of ``verify``.  They mean the same in every command."""

    PROVED = 0
    USAGE = 2  # also configuration
    INTERNAL = 3
    UNREADABLE = 4  # a module has a syntax or semantic error, or cannot be read
    FAILED = 10  # something is violated or refuted, or assumptions are contradictory
    INCOMPLETE = 11  # not settled: a step is unknown or omitted, or an exploration is unfinished
    NOTHING = 12  # nothing was selected
    REGRESSED = 13  # the ledger
    INTERRUPTED = 130  # Ctrl-C, as shells count it


_ORDER = (
    Exit.INTERRUPTED,
    Exit.USAGE,
    Exit.INTERNAL,
    Exit.UNREADABLE,
    Exit.REGRESSED,
    Exit.FAILED,
    Exit.INCOMPLETE,
    Exit.NOTHING,
)
_EXITS = {
    Grade.OPEN: Exit.INCOMPLETE,
    Grade.VIOLATED: Exit.FAILED,
    Grade.CONTRADICTORY: Exit.FAILED,
    Grade.UNREADABLE: Exit.UNREADABLE,
    Grade.DEFECT: Exit.INTERNAL,
}


def first_of(codes: Iterable[Exit]) -> Exit:
    """The exit code with the highest priority: the first of 130, 2, 3, 4, 13, 10, 11, 12 in ``codes``, or
    0."""
    held = set(codes)
    return next((code for code in _ORDER if code in held), Exit.PROVED)


def exit_of(judgements: Iterable[Judgement], strict: bool = False) -> Exit:
    """The exit code for some results.  strict: whether a pass with a doubt counts as incomplete."""
    return first_of(
        _EXITS.get(judgement.verdict, Exit.INCOMPLETE if strict and judgement.doubts else Exit.PROVED)
        for judgement in judgements
    )


def exit_for(
    project: Project,
    verdicts: Iterable[Verdict] = (),
    *,
    nothing: bool,
    failed: bool = False,
    incomplete: bool = False,
    interrupted: bool = False,
) -> Exit:
    """The exit code for the results of the selected steps; it is never 0 if nothing was checked.

    verdicts    those of the steps' obligations.
    nothing     whether there was nothing to check.
    failed      whether there is another counterexample, or a proof that the assumptions are contradictory.
    incomplete  whether something else is open, such as a theorem on which a proof depends.
    """
    held = {
        Exit.INTERRUPTED: interrupted,
        Exit.INTERNAL: project.internal,
        Exit.UNREADABLE: project.unreadable,
        Exit.FAILED: failed,
        Exit.INCOMPLETE: incomplete,
        Exit.NOTHING: nothing or bool(project.unmatched),
    }
    codes = (code for code, holds in held.items() if holds)
    return first_of([*codes, *(_EXITS.get(grade_of(verdict), Exit.PROVED) for verdict in verdicts)])


def exit_code(run: Run, project: Project, strict: bool = False) -> Exit:
    """The exit code for the results of a run; it is never 0 if nothing was checked.

    strict  whether a proof counts as incomplete if it is unconfirmed, or if its premise is in doubt.
    """
    unconfirmed = strict and any(r.confirmation and r.confirmation.reason for r in run.results)
    whole = exit_for(
        replace(project, diagnostics=run.diagnostics),
        interrupted=run.interrupted,
        incomplete=unconfirmed,
        nothing=not run.results,
    )
    return first_of([whole, exit_of((theorem.judgement for theorem in run.theorems), strict)])


def refusal_exit(diagnostics: Iterable[Diagnostic]) -> Exit:
    """The exit code for the errors that have kept a question about a model from being answered."""
    codes = {d.code for d in diagnostics if d.severity == "error"}
    if "internal" in codes:
        return Exit.INTERNAL
    if "usage" in codes:
        return Exit.USAGE
    if "free-choice" in codes or "vacuous" in codes:
        return Exit.INCOMPLETE
    return Exit.FAILED if "contradictory" in codes else Exit.UNREADABLE
