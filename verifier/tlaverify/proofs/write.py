"""Insert a proof into a module's text, for a theorem or step that has none."""

from __future__ import annotations

from collections.abc import Sequence

from tlaverify.obligations.outline import step_names
from tlaverify.proofs.draft import Draft, Steps, lines
from tlaverify.syntax import ast
from tlaverify.syntax.source import Source


def node_of(theorem: ast.Theorem, names: Sequence[str]) -> ast.Theorem | ast.Step | None:
    """The step that a path of step names, such as ``<1>2`` and ``<2>QED``, leads to from the theorem."""
    node: ast.Theorem | ast.Step | None = theorem
    for name in names:
        steps = node.proof.steps if node is not None and isinstance(node.proof, ast.Steps) else ()
        node = next((s for n, s in zip(step_names(steps), steps, strict=True) if n == name), None)
    return node


def has_proof(node: ast.Theorem | ast.Step) -> bool:
    """Whether there is a proof other than OBVIOUS or OMITTED, even one that cannot be parsed."""
    return isinstance(node.proof, ast.By | ast.Steps | ast.Unreadable)


def with_proof(source: Source, theorem: ast.Theorem | ast.Step, draft: Draft) -> str:
    """The module's text with the draft in place of OBVIOUS, OMITTED or no proof; the rest is unchanged.

    Raises ValueError if the theorem or step ``has_proof``.
    """
    if has_proof(theorem):
        raise ValueError("it has a proof")
    indent, level = theorem.span.column - 1, 1
    if isinstance(theorem, ast.Step):
        indent, level = indent + 2 * isinstance(draft, Steps), theorem.id.level + 1
    proof = "\n".join(lines(draft, level, indent))
    if theorem.proof is None:
        at = _offset(source, theorem.span.end_line, theorem.span.end_column)
        return f"{source.text[:at]}\n{proof}{source.text[at:]}"
    span = theorem.proof.span
    start, end = _offset(source, span.line, span.column), _offset(source, span.end_line, span.end_column)
    return f"{source.text[:start].rstrip()}\n{proof}{source.text[end:]}"


def _offset(source: Source, line: int, column: int) -> int:
    """The offset of a line and column, both counted from 1, in the text."""
    before = source.text.split("\n", line - 1)[: line - 1]
    return sum(len(text) + 1 for text in before) + column - 1
