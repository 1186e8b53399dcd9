"""``verify check --list``: list theorems, steps and obligations without proving them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tlaverify.api.documents.listing import count_obligations, list_document
from tlaverify.check.session.exits import exit_for
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.outcome.transcribe import step_title
from tlaverify.check.session.selection.project import Project
from tlaverify.frontends.cli.flags import Flags
from tlaverify.frontends.cli.output.reply import reply
from tlaverify.frontends.cli.selected import open_selected
from tlaverify.kernel.words import plural
from tlaverify.obligations.step_outline import StepOutline


def verify_list(selectors: Sequence[str], flags: Flags) -> int:
    """List theorems, steps and obligations without proving them."""
    _, console, project = open_selected(selectors, flags)
    if console.machine:
        return reply(list_document(project))
    console.lines(_lines(project))
    return exit_for(project, nothing=not project.obligations)


def _lines(project: Project) -> Iterator[str]:
    for module in project.modules:
        if not module.theorems:
            continue
        yield f"{module.name}  {shown_path(module.path)}"
        for theorem in module.theorems:
            counts = count_obligations(theorem)
            for step, depth in _walk(theorem.outline, 0):
                if step.id in counts:
                    name = step_title(step, depth)
                    count = plural(counts[step.id], "obligation")
                    yield f"  {'  ' * depth}{name}  line {step.place.line}, {count}"


def _walk(step: StepOutline, depth: int) -> Iterator[tuple[StepOutline, int]]:
    yield step, depth
    for child in step.children:
        yield from _walk(child, depth + 1)
