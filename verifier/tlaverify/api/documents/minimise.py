"""The body of the document of ``verify prove --minimise``."""

from collections.abc import Sequence
from pathlib import Path

from msgspec import Struct

from tlaverify.check.proofs.edit import ModuleEditor
from tlaverify.explain.citations.needed import NeededCitations


class MinimisedProof(Struct, frozen=True):
    step: str
    path: str
    line: int
    column: int
    only: bool
    facts: Sequence[str]
    definitions: Sequence[str]
    spare_facts: Sequence[str]
    spare_definitions: Sequence[str]


class MinimiseSummary(Struct, frozen=True):
    citations: int
    not_needed: int
    written: bool


class MinimiseJson(Struct, frozen=True):
    summary: MinimiseSummary
    not_proved: Sequence[str]
    contradictory: Sequence[str]
    proofs: Sequence[MinimisedProof]


def describe_citations(path: Path, editor: ModuleEditor, needed: NeededCitations) -> MinimisedProof:
    node = needed.node
    return MinimisedProof(
        step=needed.step,
        path=str(path),
        line=node.span.line,
        column=node.span.column,
        only=node.only,
        facts=[editor.one_line(node.facts[i]) for i in needed.facts],
        definitions=[editor.one_line(node.defs[i]) for i in needed.defs],
        spare_facts=[editor.one_line(f) for i, f in enumerate(node.facts) if i not in needed.facts],
        spare_definitions=[editor.one_line(d) for i, d in enumerate(node.defs) if i not in needed.defs],
    )
