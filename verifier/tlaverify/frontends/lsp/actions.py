"""The code actions at a place: checks, citations, proofs, and ways to decompose a step."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice
from typing import TYPE_CHECKING, Final

from lsprotocol import types

from tlaverify.check.proofs.draft import ByProof
from tlaverify.check.proofs.write import has_proof, node_of
from tlaverify.explain.citations.additions import definitions_around
from tlaverify.explain.citations.missing import MissingCitations
from tlaverify.frontends.lsp.apply import edit_of
from tlaverify.frontends.lsp.arguments import check_command, lines_of
from tlaverify.frontends.lsp.fixes import added_citations, changed_lines, edits_of_names, leaf_proof
from tlaverify.frontends.lsp.induction import candidates_at, list_variants
from tlaverify.frontends.lsp.invariants import question_at
from tlaverify.frontends.lsp.names import renumber_steps
from tlaverify.frontends.lsp.proposals import insert_draft
from tlaverify.frontends.lsp.repair import can_repair
from tlaverify.frontends.lsp.state import EditorStatus, ModuleState, StepState
from tlaverify.frontends.lsp.text import TextLines, text_of
from tlaverify.language.semantics.printing import called
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.language.syntax import ast
from tlaverify.search.proof_search.decompose import list_decompositions

if TYPE_CHECKING:
    from tlaverify.frontends.lsp.lsp import Server
    from tlaverify.obligations.generate import ProofContext

STOP: Final = "tlaverify.stop"
FIND: Final = "tlaverify.findProof"
SPLIT: Final = "tlaverify.splitStep"
DROP_UNUSED: Final = "tlaverify.dropSpareCitations"
INVARIANT: Final = "tlaverify.findInvariant"
INDUCTIVE: Final = "tlaverify.checkInductive"
REPAIR: Final = "tlaverify.repair"
DECOMPOSE: Final = "tlaverify.decompose"

_REPAIR_TITLE: Final = "Repair the proofs of this module"
_MAX_DEFINITIONS: Final = 5
"""The largest number of definitions that are offered for expansion."""

Offer = types.CodeAction | types.Command
Edits = tuple[str, types.CodeActionKind, bool, list[types.TextEdit]]
"""The title, the kind, whether the action is preferred, and its edits."""


def theorem_at(state: ModuleState, line: int) -> ProofContext | None:
    """The theorem whose text or proof covers a line (from 1)."""
    if state.snapshot is None:
        return None
    for theorem in state.snapshot.theorems.values():
        place = theorem.outline.place
        if place.line <= line <= place.end_line and isinstance(theorem.context.unit, TheoremUnit):
            return theorem.context
    return None


def open_step(state: ModuleState, theorem: ProofContext, line: int) -> StepState | None:
    """The innermost step at a line, or the theorem, if it is not proved and has no written proof."""
    step = state.at(line)
    if step is None or step.status is EditorStatus.PROVED:
        return None
    node = node_of(theorem, step.outline.id)
    return None if node is None or has_proof(node) else step


def offers(ls: Server, state: ModuleState, uri: str, where: types.Range) -> Iterator[Offer]:
    """The commands and edits for a selection or the cursor's place."""
    first, last = lines_of(where)
    chosen, step = state.selected(first, last), state.at(first)
    what = "the selected steps" if len(chosen) > 1 else _name(state, chosen)
    yield check_command(f"Check {what}", uri, state.version, where)
    if ls.checker.busy:
        yield types.Command("Stop checking", STOP)
    given = [{"uri": uri, "version": state.version}, where]
    repair = types.Command(_REPAIR_TITLE, REPAIR, arguments=given)
    fix = types.CodeAction(_REPAIR_TITLE, types.CodeActionKind.QuickFix, command=repair)
    fixes = [fix] if can_repair(state, first) else []
    theorem = theorem_at(state, first)
    if theorem is None or step is None:
        yield from fixes
        for candidate in candidates_at(state, first):
            title = "Check whether {} is inductive".format(" /\\ ".join(candidate))
            yield types.Command(title, INDUCTIVE, arguments=[*given, [*candidate], {}])
        for title, invariant, choices in list_variants(state, first):
            yield types.Command(title, INDUCTIVE, arguments=[*given, [invariant], choices])
        return
    text = text_of(state.text)
    for title, kind, preferred, edits in (
        *_citations(text, theorem, step),
        *_expose_definitions(state, theorem, first),
    ):
        edit = edit_of(ls, uri, state.version, edits)
        yield types.CodeAction(title, kind, is_preferred=preferred, edit=edit)
    yield from fixes
    yield from _searches(state, theorem, step, first, given)
    proof = next((s for s in _steps(state, theorem.id) if first in _lines(s) and s.children), None)
    names = renumber_steps(text, proof.outline) if proof is not None else {}
    if names:
        edit = edit_of(ls, uri, state.version, edits_of_names(text, names))
        title = "Renumber the steps of this proof"
        yield types.CodeAction(title, types.CodeActionKind.RefactorRewrite, edit=edit)


def _name(state: ModuleState, chosen: frozenset[str]) -> str:
    return next((f"step {s.outline.name}" for s in state.steps() if s.outline.id in chosen), "module")


def _searches(
    state: ModuleState, theorem: ProofContext, step: StepState, line: int, given: list[object]
) -> Iterator[types.Command]:
    """The commands whose result needs a search with solvers."""
    question = question_at(state, theorem, step)
    if question is not None:
        what = "proves this theorem" if question.claimed else f"implies {question.name}"
        yield types.Command(f"Find an inductive invariant that {what}", INVARIANT, arguments=given)
    bare, whole = open_step(state, theorem, line), _steps(state, theorem.id)[-1]
    if bare is not None:
        what = "theorem" if bare.outline.id == theorem.id else "step"
        yield types.Command(f"Find a proof of this {what}", FIND, arguments=given)
        yield types.Command(f"Split this {what} into steps", SPLIT, arguments=given)
        for one in bare.obligations[:1]:
            for way in list_decompositions(one.obligation):
                yield types.Command(way.title, DECOMPOSE, arguments=[*given, way.title])
    elif whole.status is EditorStatus.PROVED or whole.open:
        yield types.Command("Drop citations that this proof does not need", DROP_UNUSED, arguments=given)


def _steps(state: ModuleState, theorem: str) -> list[StepState]:
    """The theorem and its steps, innermost steps first."""
    return [s for t in state.theorems if t.outline.id == theorem for s in reversed([*t.walk()])]


def _lines(step: StepState) -> range:
    return range(step.outline.place.line, step.outline.place.end_line + 1)


def _citations(text: TextLines, theorem: ProofContext, step: StepState) -> Iterator[Edits]:
    """The edits that add missing citations."""
    for one in step.obligations:
        proof = leaf_proof(theorem, step.outline.id)
        edits = [] if one.missing is None or proof is None else added_citations(text, proof, one.missing)
        if edits and one.missing is not None:
            but = "".join(f" ({name} is {state})" for name, state in one.missing.unproved)
            yield f"Cite {one.missing.text()}{but}", types.CodeActionKind.QuickFix, not but, edits


def _expose_definitions(state: ModuleState, theorem: ProofContext, line: int) -> Iterator[Edits]:
    """The edits that make a definition visible in the proof of an unproved step which mentions it."""
    step, text = state.at(line), text_of(state.text)
    if step is None or step.children or not step.obligations:
        return
    if step.status in (EditorStatus.PROVED, EditorStatus.PROGRESS):
        return
    obligation, proof = step.obligations[0].obligation, leaf_proof(theorem, step.outline.id)
    if isinstance(proof, ast.By) and step.status is not EditorStatus.FAILED:
        return  # its citations may suffice
    for symbol in islice(definitions_around(obligation)[0], _MAX_DEFINITIONS):
        name = called(symbol, obligation.names)
        if isinstance(proof, ast.By | ast.Obvious):
            edits = added_citations(text, proof, MissingCitations((), (name,)))
        elif open_step(state, theorem, line) is not None:
            edits = changed_lines(text, insert_draft(state, theorem, step.outline.id, ByProof((), (name,))))
        else:
            return
        yield f"Open the definition of {name}", types.CodeActionKind.RefactorRewrite, False, edits
