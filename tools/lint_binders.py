"""Check that only the kernel makes binders and bound variables (ADR 030): ``python tools/lint_binders.py``.

Outside ``kernel/``, the program may not call the constructors of ``Bind``, ``Lambda`` and ``Let``, and may
call ``Symbol`` only with a literal kind other than BOUND.  Exits with 1 and prints each violation.
"""

from __future__ import annotations

import ast
import re
import sys
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
SOURCES = ("verifier", "encodings", "obligations")
TERMS = "tlaverify.kernel.term"
INSTEAD = {"Bind": "bind, forall or exists", "Lambda": "lambda_", "Let": "let"}


def violations(source: str) -> Iterator[tuple[int, str]]:
    """The line and a message for each violation in the text of a Python module."""
    tree = ast.parse(source)
    names: dict[str, str] = {}
    for node in ast.walk(tree):
        if isinstance(node, ast.ImportFrom):
            names |= {a.asname or a.name: a.name for a in node.names if node.module == TERMS}
        if isinstance(node, ast.Import | ast.ImportFrom):
            package = f"{node.module}." if isinstance(node, ast.ImportFrom) else ""
            if any(package + a.name == TERMS for a in node.names):
                yield node.lineno, f"import names from {TERMS}, not the module"
    for node in ast.walk(tree):
        if not isinstance(node, ast.Call):
            continue
        called = _name(node.func, names)
        passed = [_name(a, names) for a in node.args] if ast.unparse(node.func) in ("map", "partial") else []
        for name in (called, *passed):
            if name in INSTEAD:
                yield node.lineno, f"{name}(...) may capture a variable: use kernel.binders.{INSTEAD[name]}"
        if "Symbol" in passed or (called == "Symbol" and not _has_declared_kind(node)):
            yield node.lineno, "Symbol(...) may make a bound variable: use fresh or declared_symbol"


def _name(node: ast.expr, names: dict[str, str]) -> str:
    return names.get(node.id, "") if isinstance(node, ast.Name) else ""


def _has_declared_kind(call: ast.Call) -> bool:
    kinds = [*call.args[1:2], *(k.value for k in call.keywords if k.arg == "kind")]
    return any(re.fullmatch(r"Kind\.(?!BOUND)\w+", ast.unparse(kind)) for kind in kinds)


def main() -> int:
    """Print the violations in the program; returns the exit code."""
    files = (f for root in SOURCES for f in sorted((ROOT / root).rglob("*.py")) if f.parent.name != "kernel")
    found = [
        f"{file.relative_to(ROOT)}:{line}: {message}"
        for file in files
        for line, message in violations(file.read_text(encoding="utf-8"))
    ]
    print("\n".join(found) or "Only the kernel makes binders and bound variables.")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
