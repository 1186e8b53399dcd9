"""Add names to the EXTENDS of a module's text."""

from collections.abc import Sequence

from tlaverify.language.syntax import ast


def extending(module: ast.Module, text: str, names: Sequence[str]) -> str:
    """The module's text with ``names`` added to its EXTENDS; nothing else changes."""
    known = {module.name, *(name for name, _ in module.extends)}
    new = ", ".join(name for name in names if name not in known)
    lines = text.split("\n")
    if not new:
        return text
    if not module.extends:
        line = module.span.line
        return "\n".join([*lines[:line], f"EXTENDS {new}", *lines[line:]])
    span = module.extends[-1][1]
    old = lines[span.end_line - 1]
    lines[span.end_line - 1] = f"{old[: span.end_column - 1]}, {new}{old[span.end_column - 1 :]}"
    return "\n".join(lines)
