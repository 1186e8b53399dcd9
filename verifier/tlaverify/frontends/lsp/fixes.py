"""The edits for quick fixes: add citations, rename steps, replace changed lines."""

from collections import defaultdict
from collections.abc import Mapping, Sequence

from lsprotocol import types

from tlaverify.check.proofs.edit import ModuleEditor
from tlaverify.explain.citations.missing import MissingCitations
from tlaverify.frontends.lsp.merge import changed_parts
from tlaverify.frontends.lsp.names import Word
from tlaverify.frontends.lsp.text import TextLines
from tlaverify.language.syntax import ast


def added_citations(
    text: TextLines, proof: ast.By | ast.Obvious, missing: MissingCitations
) -> list[types.TextEdit]:
    """The edits that add missing citations to a BY proof, or replace OBVIOUS by one."""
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


def edits_of_names(text: TextLines, names: Mapping[Word, str]) -> list[types.TextEdit]:
    """The edits that rename words."""
    return [types.TextEdit(word.range(text), name) for word, name in names.items()]


def changed_lines(old: TextLines, new: str) -> list[types.TextEdit]:
    """The edits that turn the old text into ``new``; they replace only the changed lines."""
    return [_replace_lines(old, *part) for part in changed_parts(old.lines, TextLines(new).lines)]


def _replace_lines(old: TextLines, first: int, end: int, lines: Sequence[str]) -> types.TextEdit:
    """The edit that replaces the lines from ``first`` (from 0) to before ``end`` by ``lines``."""
    if end < len(old.lines):
        where = types.Range(types.Position(first, 0), types.Position(end, 0))
        return types.TextEdit(where, "".join(f"{line}\n" for line in lines))
    last = old.position(end, len(old.lines[-1]) + 1)  # the last line has no line end
    if not first:
        return types.TextEdit(types.Range(types.Position(0, 0), last), "\n".join(lines))
    where = types.Range(old.position(first, len(old.lines[first - 1]) + 1), last)
    return types.TextEdit(where, "".join(f"\n{line}" for line in lines))
