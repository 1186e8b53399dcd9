"""What a project contributes to a document: goals, diffs, and the things that were asked for."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from tlaverify.check.session.files import shown_path
from tlaverify.check.session.outcome.transcribe import Goal, transcribe
from tlaverify.check.session.outcome.transcript import Circumstances, Transcript
from tlaverify.check.session.selection.project import Project, SelectedModule
from tlaverify.kernel.structs import replace
from tlaverify.report.document import INTERRUPTED

if TYPE_CHECKING:
    from tlaverify.api.checking import CheckResult


def transcribe_check(result: CheckResult, made: Circumstances, texts: Mapping[str, str]) -> Transcript:
    """All that a report says of the proofs and models.  ``texts`` are the sources to show, by path."""
    return replace(
        transcribe(result.run, made, goals(result.project.modules), texts),
        unread=list_unread(result.project),
        diagnostics=result.diagnostics,
        advice=result.advice,
        models=tuple(report.table for report in result.models),
    )


def list_unread(project: Project) -> tuple[tuple[str, str], ...]:
    """The selected things that have no obligations, each with the reason."""
    files = (shown_path(str(m.path)) for m in project.modules if not m.readable)
    return (
        *((file, "the module cannot be read") for file in files),
        *((text, "the selector matches nothing") for text in project.unmatched),
    )


def list_unanswered(project: Project, ids: Iterable[str]) -> tuple[tuple[str, str], ...]:
    """``list_unread``, and the ids that an interruption has left without an answer."""
    return (*list_unread(project), *((name, INTERRUPTED) for name in ids))


def selected_ids(project: Project) -> Iterator[str]:
    """The ids of the selected obligations, after the things that have none."""
    yield from (name for name, _ in list_unread(project))
    yield from (name for module in project.modules for theorem in module.theorems for name in theorem.ids)


def goals(modules: Sequence[SelectedModule]) -> Goal:
    """A function that prints the goal of an obligation, given its id."""
    by_id = {o.id: o for m in modules for t in m.theorems for o in t.obligations}
    printed = {name: text for m in modules if m.record is not None for name, text in m.record.goals.items()}

    def goal(name: str) -> str:
        if name not in by_id:
            return printed.get(name, "")
        from tlaverify.language.semantics.printing import show

        return show(by_id[name].goal, names=by_id[name].names)

    return goal


def diff_lines(path: Path, before: str, after: str) -> Iterator[str]:
    """The unified diff between two texts of a module."""
    import difflib

    name, old, new = shown_path(str(path)), before.split("\n"), after.split("\n")
    return difflib.unified_diff(old, new, f"a/{name}", f"b/{name}", n=2, lineterm="")
