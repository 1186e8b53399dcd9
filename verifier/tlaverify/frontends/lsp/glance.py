"""The first state of a module that is opened, before it has been read completely."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Final

from tlaverify.frontends.lsp.state import EditorStatus, ModuleState, StepState, worst_status
from tlaverify.kernel.structs import replace
from tlaverify.obligations.step_outline import StepOutline
from tlaverify.solvers.schedule.module_cache import LastVerdict

_SAYS_NOTHING: Final = ("DEFINE", "USE", "INSTANCE")
"""Keywords of steps without obligations; a USE that cites facts is an exception."""

_STATUS: Final = {
    "proved": EditorStatus.PROVED,
    "omitted": EditorStatus.OMITTED,
    "failed": EditorStatus.FAILED,
}


def first_state(
    path: Path, text: str, version: int, theorems: Sequence[StepOutline], known: Mapping[str, LastVerdict]
) -> ModuleState:
    """The state of a module from the places of its steps.

    known  the verdicts of its obligations in the last run, by id.  If empty, every step that may have an
           obligation is pending.
    """
    if not known:
        return ModuleState(path, text, version, theorems=tuple(map(_pending, theorems)))
    own: dict[str, list[LastVerdict]] = {}
    for name, verdict in known.items():
        own.setdefault(name.rpartition("/")[0], []).append(verdict)
    found = {theorem.id: step for theorem in theorems if (step := _step(theorem, own)) is not None}
    cited = {
        name: {fact for s in step.walk() for one in own.get(s.outline.id, ()) for fact in one.cited}
        for name, step in found.items()
    }
    states = (_with_cited(name, found, cited) for name in found)
    return ModuleState(path, text, version, theorems=tuple(states))


def _pending(outline: StepOutline) -> StepState:
    children = (_pending(child) for child in outline.children if child.keyword not in _SAYS_NOTHING)
    return StepState(outline, EditorStatus.PENDING, (), tuple(children))


def _step(outline: StepOutline, own: Mapping[str, Sequence[LastVerdict]]) -> StepState | None:
    """The state of a step; None if it has no obligations."""
    children = tuple(step for child in outline.children if (step := _step(child, own)) is not None)
    every = [child.status for child in children]
    for verdict in own.get(outline.id, ()):
        missing = verdict.word == "omitted" and outline.head == outline.place
        every.append(EditorStatus.MISSING if missing else _STATUS.get(verdict.word, EditorStatus.PENDING))
    return StepState(outline, worst_status(every), (), children) if every else None


def _with_cited(theorem: str, found: Mapping[str, StepState], cited: Mapping[str, set[str]]) -> StepState:
    """Adjust the status of a proved theorem to the theorems on which it depends.

    Those of other modules count as pending.  Unchecked ones of this module have their own mark.
    """
    step, todo, seen, states = found[theorem], [theorem], {theorem}, set[EditorStatus]()
    while todo:
        if (name := todo.pop()) not in found:
            states.add(EditorStatus.PENDING)
        elif (status := found[name].status) is not EditorStatus.PENDING:
            states.add(EditorStatus.OMITTED if status is EditorStatus.MISSING else status)
            todo += cited[name] - seen
            seen |= cited[name]
    worst = (s for s in (EditorStatus.FAILED, EditorStatus.OMITTED, EditorStatus.PENDING) if s in states)
    return replace(step, status=next(worst, step.status)) if step.status is EditorStatus.PROVED else step
