"""Read the definitions and theorems that are written into generated modules from a fixed text."""

from collections.abc import Iterator

from tlaverify.check.proofs.draft import OBVIOUS, ByProof, Draft, DraftStep, StepsProof
from tlaverify.check.proofs.edit import ModuleEditor
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.language.syntax import ast


def read_units(editor: ModuleEditor) -> Iterator[ModuleUnit]:
    """The definitions, assumptions and theorems of a module."""
    for unit in editor.tree.units:
        if isinstance(unit, ast.Theorem):
            yield ModuleUnit(
                unit.keyword, unit.name or "", editor.source(unit.statement), _draft(editor, unit.proof)
            )
        elif isinstance(unit, ast.Assumption):
            yield ModuleUnit("ASSUME", unit.name or "", editor.source(unit.body))
        elif isinstance(unit, ast.OpDef):
            yield ModuleUnit("", editor.source(unit).partition(" ==")[0], editor.source(unit.body))


def _draft(editor: ModuleEditor, proof: ast.Proof | None) -> Draft | None:
    if isinstance(proof, ast.Steps):
        steps = (
            DraftStep(s.id.label or "", _statement(editor, s), _draft(editor, s.proof)) for s in proof.steps
        )
        return StepsProof(tuple(steps))
    if isinstance(proof, ast.By):
        return ByProof(tuple(map(editor.source, proof.facts)), tuple(map(editor.source, proof.defs)))
    return None if proof is None else OBVIOUS


def _statement(editor: ModuleEditor, step: ast.Step) -> str:
    """The text between the step's name and its proof."""
    start = editor.text.index(" ", editor.start(step)) + 1
    end = editor.end(step) if step.proof is None else editor.start(step.proof)
    return editor.text[start:end].rstrip().replace("\n" + " " * (start - editor.offset(step.span.line)), "\n")
