"""The document of ``verify check --list``."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Literal

from msgspec import Struct

from tlaverify.check.session.exits import exit_for
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.outcome.results import list_enclosing
from tlaverify.check.session.selection.project import Project, SelectedModule, SelectedTheorem
from tlaverify.report.document import Document
from tlaverify.report.serialise import if_unanswered


class ListedObligation(Struct, frozen=True):
    id: str
    step: str
    kind: str
    line: int
    column: int
    omitted: bool
    backends: Sequence[str]


class ListedStep(Struct, frozen=True):
    id: str
    keyword: str
    line: int
    end_line: int


class ListedTheorem(Struct, frozen=True):
    name: str
    id: str
    keyword: str
    line: int
    end_line: int
    steps: Sequence[ListedStep]
    obligations: Sequence[ListedObligation]


class ListedModule(Struct, frozen=True):
    name: str
    path: str
    readable: bool
    theorems: Sequence[ListedTheorem]


class ListSummary(Struct, frozen=True):
    modules: int
    theorems: int
    steps: int
    obligations: int


@dataclass(frozen=True, slots=True)
class ListJson:
    selected: Literal["all", "partial"] = field(metadata=if_unanswered("partial"))
    summary: ListSummary
    modules: Sequence[ListedModule]


def list_document(project: Project) -> Document:
    theorems = project.theorems
    steps = sum(len(count_obligations(theorem)) - 1 for theorem in theorems)
    body = ListJson(
        selected="partial" if project.partial else "all",
        summary=ListSummary(len(project.modules), len(theorems), steps, len(project.obligations)),
        modules=[_describe_module(module) for module in project.modules],
    )
    code = exit_for(project, nothing=not project.obligations)
    return Document("list", code, body, project.diagnostics, not_checked=project.unread)


def count_obligations(theorem: SelectedTheorem) -> Counter[str]:
    """The number of selected obligations of each step, including the steps below it."""
    return Counter(name for o in theorem.obligations for name in list_enclosing(o.step, theorem.outline.id))


def _describe_module(module: SelectedModule) -> ListedModule:
    theorems = [_describe_theorem(theorem) for theorem in module.theorems]
    return ListedModule(module.name, shown_path(module.path), module.info is not None, theorems)


def _describe_theorem(theorem: SelectedTheorem) -> ListedTheorem:
    outline = theorem.outline
    steps = (step for step in outline.walk() if step is not outline)
    return ListedTheorem(
        name=outline.name,
        id=outline.id,
        keyword=outline.keyword,
        line=outline.place.line,
        end_line=outline.place.end_line,
        steps=[ListedStep(s.id, s.keyword, s.place.line, s.place.end_line) for s in steps],
        obligations=[
            ListedObligation(
                id=o.id,
                step=o.step,
                kind=o.kind,
                line=o.place.line,
                column=o.place.column,
                omitted=o.omitted,
                backends=sorted(o.backends),
            )
            for o in theorem.obligations
        ],
    )
