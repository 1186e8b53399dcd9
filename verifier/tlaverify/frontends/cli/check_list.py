"""``verify check --list``: list theorems, steps and obligations without proving them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Any

from tlaverify.check.session.exits import exit_for
from tlaverify.frontends.cli.flags import Flags, with_flags

if TYPE_CHECKING:
    from tlaverify.check.session.project import Project, SelectedModule, SelectedTheorem
    from tlaverify.obligations.step_outline import StepOutline
    from tlaverify.report.document import Document


def verify_list(selectors: Sequence[str], flags: Flags) -> int:
    """List theorems, steps and obligations without proving them."""
    from tlaverify.frontends.cli.reply import reply
    from tlaverify.frontends.cli.selected import open_selected

    _, console, project = open_selected(selectors, flags)
    if console.machine:
        return reply(_document(project))
    console.lines(_lines(project))
    return exit_for(project, nothing=not project.obligations)


command = with_flags(Flags, verify_list, "SELECTOR", "What to list; without any, everything.")


def _lines(project: Project) -> Iterator[str]:
    from tlaverify.check.session.files import shown_path
    from tlaverify.check.session.transcribe import step_title
    from tlaverify.kernel.words import plural

    for module in project.modules:
        if not module.theorems:
            continue
        yield f"{module.name}  {shown_path(str(module.path))}"
        for theorem in module.theorems:
            counts = _counts(theorem)
            for step, depth in _walk(theorem.outline, 0):
                if step.id in counts:
                    name = step_title(step, depth)
                    count = plural(counts[step.id], "obligation")
                    yield f"  {'  ' * depth}{name}  line {step.place.line}, {count}"


def _walk(step: StepOutline, depth: int) -> Iterator[tuple[StepOutline, int]]:
    yield step, depth
    for child in step.children:
        yield from _walk(child, depth + 1)


def _counts(theorem: SelectedTheorem) -> Counter[str]:
    """The number of selected obligations of each step, including the steps below it."""
    counts: Counter[str] = Counter()
    for obligation in theorem.obligations:
        name = obligation.step
        while name.startswith(theorem.outline.id):
            counts[name] += 1
            if name == theorem.outline.id:
                break
            name = name.rpartition("!")[0]
    return counts


def _document(project: Project) -> Document:
    from tlaverify.api.documents.project import list_unread
    from tlaverify.report.document import Document

    modules = project.modules
    body = {
        "selected": "partial" if project.partial else "all",
        "summary": {
            "modules": len(modules),
            "theorems": sum(len(m.theorems) for m in modules),
            "steps": sum(len(_counts(t)) - 1 for m in modules for t in m.theorems),
            "obligations": len(project.obligations),
        },
        "modules": [_module(m) for m in modules],
    }
    code = exit_for(project, nothing=not project.obligations)
    return Document(
        schema="list",
        exit=code,
        body=body,
        diagnostics=project.diagnostics,
        next=(),
        not_checked=list_unread(project),
    )


def _module(module: SelectedModule) -> dict[str, Any]:
    from tlaverify.check.session.files import shown_path

    return {
        "name": module.name,
        "path": shown_path(str(module.path)),
        "readable": module.info is not None,
        "theorems": [
            {
                "name": t.outline.name,
                "id": t.outline.id,
                "keyword": t.outline.keyword,
                "line": t.outline.place.line,
                "end_line": t.outline.place.end_line,
                "steps": [
                    {"id": s.id, "keyword": s.keyword, "line": s.place.line, "end_line": s.place.end_line}
                    for s in t.outline.walk()
                    if s is not t.outline
                ],
                "obligations": [
                    {
                        "id": o.id,
                        "step": o.step,
                        "kind": o.kind,
                        "line": o.place.line,
                        "column": o.place.column,
                        "omitted": o.omitted,
                        "backends": sorted(o.backends),
                    }
                    for o in t.obligations
                ],
            }
            for t in module.theorems
        ],
    }
