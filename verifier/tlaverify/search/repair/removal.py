"""Remove the parts of proofs and invariants that mention a name.  Their comments stay."""

from collections.abc import Callable, Collection, Iterator, Sequence, Set

from tlaverify.check.proofs.edit import Edit, ModuleEditor
from tlaverify.language.syntax import ast
from tlaverify.search.repair.statements import (
    Provable,
    collect_names,
    get_predicate,
    list_premises,
    list_substeps,
)


def remove_steps(
    editor: ModuleEditor, node: Provable, doomed: Callable[[ast.Step], bool], names: Set[str] = frozenset()
) -> Iterator[Edit]:
    """Remove the doomed steps below the node, and all citations of these steps and of ``names``."""
    if isinstance(node.proof, ast.By) and (gone := _find_citations(node.proof, names)):
        yield from editor.uncite(node.proof, gone)
    for step in list_substeps(node):
        if doomed(step):
            names = {*names, step.id.text}
            yield editor.remove(step)
        elif isinstance(step.body, ast.UseHide):
            yield from remove_citations(editor, step, step.body, names)
        else:
            yield from remove_steps(editor, step, doomed, names)


def remove_citations(editor: ModuleEditor, node: ast.Node, use: ast.UseHide, names: Set[str]) -> list[Edit]:
    """Remove the names from a USE or HIDE, or its step ``node`` if nothing else is left."""
    gone = _find_citations(use, names)
    if len(gone) == len(use.facts) + len(use.defs):
        return [editor.remove(node)]
    return editor.uncite(use, gone) if gone else []


def remove_lemmas(editor: ModuleEditor, node: Provable, lemmas: Set[str]) -> Iterator[Edit]:
    """Remove the steps that prove the lemmas, and the lemmas from premises and citations."""
    yield from remove_steps(editor, node, lambda step: get_predicate(step) in lemmas, lemmas)
    todo = list(list_substeps(node))
    for step in todo:  # grows during the iteration
        todo += list_substeps(step)
        given = list_premises(step)
        gone = [i for i, p in enumerate(given) if collect_names(p) - {"'"} <= lemmas and collect_names(p)]
        if 0 < len(gone) < len(given):
            yield from editor.remove_items(given, gone)


def remove_conjuncts(editor: ModuleEditor, items: Sequence[ast.Expr], gone: Collection[int]) -> list[Edit]:
    """Remove conjuncts of a definition.  A conjunct on lines of its own goes with these lines."""

    def find_bullet(item: ast.Expr) -> int | None:
        line = editor.offset(item.span.line)
        head = editor.code[line : editor.start(item)]
        return line + head.index("/") if head.strip() == "/\\" else None

    bullets = {i: find_bullet(items[i]) for i in gone}
    if None in bullets.values():
        return list(editor.remove_items(items, gone))
    return [editor.replace(at, editor.end(items[i])) for i, at in bullets.items() if at is not None]


def remove_theorems(editor: ModuleEditor, kept: ast.Theorem | None, definitions: Set[str]) -> Iterator[Edit]:
    """Remove all proofs, all theorems but one, and these definitions."""
    for unit in editor.tree.units:
        if unit is kept:
            yield Edit(editor.end(kept.statement), editor.end(kept))
        elif isinstance(unit, ast.Theorem | ast.UseHide) or getattr(unit, "name", None) in definitions:
            yield editor.remove(unit)


def _find_citations(proof: ast.By | ast.UseHide, names: Set[str]) -> set[int]:
    return {id(x) for x in (*proof.facts, *proof.defs) if collect_names(x) & names}
