"""The code actions at a place: checks, citations, proofs, and ways to decompose a step."""

from collections.abc import Iterator
from itertools import islice
from typing import Final

from lsprotocol import types

from tlaverify.check.proofs.draft import ByProof
from tlaverify.explain.citations.additions import definitions_around
from tlaverify.explain.citations.missing import MissingCitations
from tlaverify.frontends.lsp.apply import edit_of
from tlaverify.frontends.lsp.fixes import added_citations, changed_lines, edits_of_names
from tlaverify.frontends.lsp.induction import list_tables
from tlaverify.frontends.lsp.invariants import question_at
from tlaverify.frontends.lsp.lsp import Server
from tlaverify.frontends.lsp.names import renumber_steps
from tlaverify.frontends.lsp.proposals import insert_draft
from tlaverify.frontends.lsp.repair import can_repair
from tlaverify.frontends.lsp.state import EditorStatus, ModuleState, StepCursor, find_cursor
from tlaverify.frontends.lsp.text import lines_of
from tlaverify.language.semantics.printing import called
from tlaverify.language.syntax import ast
from tlaverify.search.proof_search.decompose import list_decompositions

CHECK: Final = "tlaplus.tlaps.check-step.lsp"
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


def check_command(title: str, uri: str, version: int, where: types.Range) -> types.Command:
    return types.Command(title, CHECK, arguments=[{"uri": uri, "version": version}, where])


def offers(ls: Server, state: ModuleState, uri: str, where: types.Range) -> Iterator[Offer]:
    """The commands and edits for a selection or the cursor's place."""
    first, last = lines_of(where)
    chosen = state.selected(first, last)
    what = "the selected steps" if len(chosen) > 1 else _name(state, chosen)
    yield check_command(f"Check {what}", uri, state.version, where)
    if ls.checker.busy:
        yield types.Command("Stop checking", STOP)
    given = [{"uri": uri, "version": state.version}, where]
    repair = types.Command(_REPAIR_TITLE, REPAIR, arguments=given)
    fix = types.CodeAction(_REPAIR_TITLE, types.CodeActionKind.QuickFix, command=repair)
    fixes = [fix] if can_repair(state, first) else []
    if (cursor := find_cursor(state, first)) is None:
        yield from fixes
        for title, invariants, choices in list_tables(state, first):
            yield types.Command(title, INDUCTIVE, arguments=[*given, invariants, choices])
        return
    for title, kind, preferred, edits in (*_citations(cursor), *_expose_definitions(cursor)):
        edit = edit_of(ls, uri, state.version, edits)
        yield types.CodeAction(title, kind, is_preferred=preferred, edit=edit)
    yield from fixes
    yield from _searches(cursor, given)
    proofs = (step.outline for step in reversed([*cursor.whole.walk()]) if step.children)
    proof = next((p for p in proofs if p.place.line <= first <= p.place.end_line), None)
    if proof and (names := renumber_steps(state.lines, proof)):
        edit = edit_of(ls, uri, state.version, edits_of_names(state.lines, names))
        title = "Renumber the steps of this proof"
        yield types.CodeAction(title, types.CodeActionKind.RefactorRewrite, edit=edit)


def _name(state: ModuleState, chosen: frozenset[str]) -> str:
    return next((f"step {s.outline.name}" for s in state.steps() if s.outline.id in chosen), "module")


def _searches(cursor: StepCursor, given: list[object]) -> Iterator[types.Command]:
    """The commands whose result needs a search with solvers."""
    if question := question_at(cursor):
        what = "proves this theorem" if question.claimed else f"implies {question.name}"
        yield types.Command(f"Find an inductive invariant that {what}", INVARIANT, arguments=given)
    if cursor.is_open:
        what = "theorem" if cursor.step is cursor.whole else "step"
        yield types.Command(f"Find a proof of this {what}", FIND, arguments=given)
        yield types.Command(f"Split this {what} into steps", SPLIT, arguments=given)
        for one in cursor.step.obligations[:1]:
            for way in list_decompositions(one.obligation):
                yield types.Command(way.title, DECOMPOSE, arguments=[*given, way.title])
    elif cursor.whole.status is EditorStatus.PROVED or cursor.whole.open:
        yield types.Command("Drop citations that this proof does not need", DROP_UNUSED, arguments=given)


def _citations(cursor: StepCursor) -> Iterator[Edits]:
    """The edits that add missing citations."""
    for missing in (one.missing for one in cursor.step.obligations):
        if missing and isinstance(cursor.node.proof, ast.By | ast.Obvious):
            edits = added_citations(cursor.state.lines, cursor.node.proof, missing)
            but = "".join(f" ({name} is {state})" for name, state in missing.unproved)
            yield f"Cite {missing.text()}{but}", types.CodeActionKind.QuickFix, not but, edits


def _expose_definitions(cursor: StepCursor) -> Iterator[Edits]:
    """The edits that make a definition visible in the proof of an unproved step which mentions it."""
    step, proof, text = cursor.step, cursor.node.proof, cursor.state.lines
    if step.children or step.status in (EditorStatus.PROVED, EditorStatus.PROGRESS):
        return
    if isinstance(proof, ast.By) and step.status is not EditorStatus.FAILED:
        return  # its citations may suffice
    obligation = step.obligations[0].obligation
    for symbol in islice(definitions_around(obligation)[0], _MAX_DEFINITIONS):
        name = called(symbol, obligation.names)
        if isinstance(proof, ast.By | ast.Obvious):
            edits = added_citations(text, proof, MissingCitations((), (name,)))
        elif cursor.is_open:
            edits = changed_lines(text, insert_draft(cursor, ByProof((), (name,))))
        else:
            return
        yield f"Open the definition of {name}", types.CodeActionKind.RefactorRewrite, False, edits
