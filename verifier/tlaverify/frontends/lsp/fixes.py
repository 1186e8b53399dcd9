"""The edits for quick fixes: add citations, rename steps, replace changed lines."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence

from lsprotocol import types

from tlaverify.check.proofs.edit import ModuleEditor
from tlaverify.check.proofs.write import node_of
from tlaverify.explain.citations.missing import MissingCitations
from tlaverify.frontends.lsp.merge import changed_parts
from tlaverify.frontends.lsp.names import Word
from tlaverify.frontends.lsp.text import TextLines, text_of
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.sequent import Obligation
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.source import Source
from tlaverify.obligations.generate import ProofContext


def leaf_proof(theorem: ProofContext, step: str) -> ast.Proof | None:
    """The proof of the step with this id; None if it has none."""
    node = node_of(theorem, step)
    return None if node is None else node.proof


def added_citations(text: TextLines, proof: ast.Proof, missing: MissingCitations) -> list[types.TextEdit]:
    """The edits that add missing citations to a BY proof, or replace OBVIOUS by one."""
    if not isinstance(proof, ast.By | ast.Obvious):
        return []
    editor = ModuleEditor("\n".join(text.lines))
    # Insertions at the same place become one edit, so that no client can change their order.
    merged: defaultdict[tuple[int, int], str] = defaultdict(str)
    for edit in editor.cite(proof, missing.facts, missing.definitions):
        merged[edit.start, edit.end] += edit.text

    def position(offset: int) -> types.Position:
        before = editor.text[:offset].split("\n")
        return text.position(len(before), len(before[-1]) + 1)

    return [
        types.TextEdit(types.Range(position(start), position(end)), new)
        for (start, end), new in merged.items()
    ]


def with_citations(theorem: ProofContext, step: str, missing: MissingCitations) -> tuple[Obligation, ...]:
    """The obligations of the theorem after ``added_citations`` has been applied to the step."""
    proof, source = leaf_proof(theorem, step), text_of(theorem.module.source.text)
    edits = [] if proof is None else added_citations(source, proof, missing)
    if not edits or not isinstance(theorem.unit, TheoremUnit):
        return ()
    lines, span = apply_text_edits(source, edits).split("\n"), theorem.unit.node.span
    first = " " * (span.column - 1) + lines[span.line - 1][span.column - 1 :]
    added = len(lines) - len(source.lines)  # a long list of citations is wrapped
    own = (first, *lines[span.line : span.end_line + added])
    try:
        module = parse_module(Source("", "\n".join(("---- MODULE Alone ----", *own, "===="))))
    except DiagnosticError:  # another unit ends on the theorem's last line
        return ()
    made, _ = theorem.prove(next(u.proof for u in module.units if isinstance(u, ast.Theorem)))
    return made.obligations


def apply_text_edits(text: TextLines, edits: Sequence[types.TextEdit]) -> str:
    """Apply the edits to the text as an editor does."""
    lines = [*text.lines]
    for edit in sorted(edits, key=lambda e: (e.range.start.line, e.range.start.character), reverse=True):
        start, end = edit.range.start, edit.range.end
        head = lines[start.line][: text.column(start) - 1]
        tail = lines[end.line][text.column(end) - 1 :] if end.line < len(lines) else ""
        lines[start.line : end.line + 1] = [head + edit.new_text + tail]
    return "\n".join(lines)


def edits_of_names(text: TextLines, names: Mapping[Word, str]) -> list[types.TextEdit]:
    """The edits that rename words."""
    return [types.TextEdit(word.range(text), name) for word, name in names.items()]


def changed_lines(old: TextLines, new: str) -> list[types.TextEdit]:
    """The edits that turn the old text into ``new``; they replace only the changed lines."""
    return [_replace_lines(old, *part) for part in changed_parts(old.lines, TextLines(new).lines)]


def _replace_lines(old: TextLines, first: int, end: int, lines: Sequence[str]) -> types.TextEdit:
    """The edit that replaces the lines from ``first`` (from 0) to before ``end`` by ``lines``."""
    if end == len(old.lines):  # the last line has no line end
        if first:
            where = types.Range(old.position(first, len(old.lines[first - 1]) + 1), _end(old))
            return types.TextEdit(where, "".join(f"\n{line}" for line in lines))
        return types.TextEdit(types.Range(types.Position(0, 0), _end(old)), "\n".join(lines))
    where = types.Range(types.Position(first, 0), types.Position(end, 0))
    return types.TextEdit(where, "".join(f"{line}\n" for line in lines))


def _end(text: TextLines) -> types.Position:
    return text.position(len(text.lines), len(text.lines[-1]) + 1)
