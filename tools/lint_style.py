"""Report three forms of code that are hard to read, which ruff accepts: ``python tools/lint_style.py``.

Exits with 1 and prints each violation.
"""

import ast
import sys
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
SOURCES = ("verifier", "encodings", "obligations")
MAX_POSITIONAL = 5
VARIADIC = ("chain", "tag", "_laid_out")
"""Functions that take any number of arguments of one kind, so that these have no names."""
PREDICATES = ("bool", "isinstance", "any", "all", "startswith", "endswith")


def violations(source: str) -> Iterator[tuple[int, str]]:
    """The line and a message for each violation in the text of a Python module."""
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Call) and len(node.args) > MAX_POSITIONAL and _callee(node) not in VARIADIC:
            yield node.lineno, f"more than {MAX_POSITIONAL} positional arguments: name them"
        if isinstance(node, ast.IfExp) and _is_nested(node):
            yield node.lineno, "a nested conditional expression: use if statements"
        if isinstance(node, ast.BinOp) and _multiplies_by_condition(node):
            yield node.lineno, "a product with a condition: use if"


def _callee(call: ast.Call) -> str:
    return ast.unparse(call.func).rpartition(".")[2]


def _is_nested(choice: ast.IfExp) -> bool:
    return any(isinstance(part, ast.IfExp) for part in (choice.test, choice.body, choice.orelse))


def _multiplies_by_condition(node: ast.BinOp) -> bool:
    return isinstance(node.op, ast.Mult) and (_is_condition(node.left) or _is_condition(node.right))


def _is_condition(node: ast.expr) -> bool:
    """Whether the form of the expression shows that it is Boolean.  A plain name shows nothing."""
    if isinstance(node, ast.Call):
        return _callee(node) in PREDICATES or _callee(node).lstrip("_").startswith(("is_", "has_"))
    if isinstance(node, ast.UnaryOp):
        return isinstance(node.op, ast.Not)
    if isinstance(node, ast.BoolOp):
        return any(map(_is_condition, node.values))
    return isinstance(node, ast.Compare)


def main() -> int:
    """Print the violations in the program; returns the exit code."""
    found = []
    for root in SOURCES:
        for file in sorted((ROOT / root).rglob("*.py")):
            for line, message in violations(file.read_text(encoding="utf-8")):
                found.append(f"{file.relative_to(ROOT)}:{line}: {message}")
    print("\n".join(found) or "No long calls, nested conditional expressions or products with conditions.")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
