"""``verify check --list``: list theorems, steps and obligations without proving them."""

from collections.abc import Iterator, Sequence

from tlaverify.api.documents.listing import count_obligations, list_document
from tlaverify.check.session.exits import exit_for
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.outcome.transcribe import depth_of, step_title
from tlaverify.check.session.selection.project import Project
from tlaverify.frontends.cli.flags import Flags
from tlaverify.frontends.cli.output.reply import reply
from tlaverify.frontends.cli.selected import open_selected
from tlaverify.kernel.words import plural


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
            for step in theorem.outline.walk():
                if step.id in counts:
                    name = "  " * depth_of(step) + step_title(step)
                    count = plural(counts[step.id], "obligation")
                    yield f"  {name}  line {step.place.line}, {count}"
