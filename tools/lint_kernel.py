"""Check that only the kernel makes binders, variables and hypotheses: ``python tools/lint_kernel.py``.

Outside ``kernel/``, the program may not call the constructors of ``Bind``, ``Lambda`` and ``Let``, and may
call ``Symbol`` only with a literal kind other than BOUND (ADR 030).  It may not construct a hypothesis or set
its properties, and only the listed files of ``obligations/`` may use a rule that takes their word (ADR 049).
Exits with 1 and prints each violation.
"""

import ast
import re
import sys
from collections.abc import Iterator
from functools import lru_cache
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
SOURCES = ("verifier", "encodings", "obligations")
TERMS = "tlaverify.kernel.term"
INSTEAD = {"Bind": "bind, forall or exists", "Lambda": "lambda_", "Let": "let"}
KERNEL_ONLY = ("Hypothesis", "OpenAssumption")
COMPUTED = ("necessitable", "under")
"""The properties of a hypothesis that its assumptions determine."""
UNCHECKED_RULES = {
    "theorem": ("cite.py", "unused.py", "present.py"),
    "module_assumption": ("cite.py", "unused.py"),
    "restate": ("arbitrary.py", "substituted.py"),
    "replace_symbols": ("schema.py",),
}
"""The kernel's functions that check no side condition, with the files of ``obligations/`` that need them."""


@lru_cache(1)  # the checks go through each file four times
def _list_nodes(source: str) -> tuple[ast.AST, ...]:
    return tuple(ast.walk(ast.parse(source)))


def violations(source: str) -> Iterator[tuple[int, str]]:
    """The line and a message for each violation in the text of a Python module."""
    names: dict[str, str] = {}
    for node in _list_nodes(source):
        if isinstance(node, ast.ImportFrom):
            names |= {a.asname or a.name: a.name for a in node.names if node.module == TERMS}
        if isinstance(node, ast.Import | ast.ImportFrom):
            package = f"{node.module}." if isinstance(node, ast.ImportFrom) else ""
            if any(package + a.name == TERMS for a in node.names):
                yield node.lineno, f"import names from {TERMS}, not the module"
    for node in _list_nodes(source):
        if not isinstance(node, ast.Call):
            continue
        called = _name(node.func, names)
        passed = [_name(a, names) for a in node.args] if _passes_function(node) else []
        for name in (called, *passed):
            if name in INSTEAD:
                yield node.lineno, f"{name}(...) may capture a variable: use kernel.binders.{INSTEAD[name]}"
        if "Symbol" in passed or (called == "Symbol" and not _has_declared_kind(node)):
            yield node.lineno, "Symbol(...) may make a bound variable: use fresh or declared_symbol"


def hypothesis_violations(source: str, file: Path) -> Iterator[tuple[int, str]]:
    """The line and a message for each place in the text of ``file`` that could forge a hypothesis."""
    imported: dict[str, str] = {}
    for node in _list_nodes(source):
        if isinstance(node, ast.ImportFrom) and (node.module or "").startswith("tlaverify.kernel"):
            imported |= {a.asname or a.name: a.name for a in node.names}

    def kernel_name(node: ast.AST) -> str:
        if isinstance(node, ast.Attribute) and kernel_name(node.value):
            return node.attr
        return imported.get(node.id, "") if isinstance(node, ast.Name) else ""

    for node in _list_nodes(source):
        if isinstance(node, ast.Call):
            called = kernel_name(node.func)
            if called in KERNEL_ONLY or (called == "Antecedent" and (node.args or node.keywords)):
                yield node.lineno, f"{called}(...) bypasses the rules: use kernel.hypotheses"
            if _passes_function(node) and kernel_name(node.args[0]) in KERNEL_ONLY:
                yield node.lineno, "this constructor bypasses the rules: use kernel.hypotheses"
            if any(kernel_name(a) in KERNEL_ONLY for a in node.args) and "__new__" in ast.unparse(node.func):
                yield node.lineno, "__new__ bypasses the rules: use kernel.hypotheses"
        if isinstance(node, ast.expr) and any(name in COMPUTED for name in _assigned(node)):
            yield node.lineno, "only kernel.hypotheses computes when a hypothesis holds"
        if isinstance(node, ast.expr) and file.parts[0] == "obligations":
            allowed = UNCHECKED_RULES.get(kernel_name(node))
            if allowed is not None and file.name not in allowed:
                yield node.lineno, f"{kernel_name(node)} checks nothing: use Antecedent or Instantiation"


def _passes_function(call: ast.Call) -> bool:
    return isinstance(call.func, ast.Name) and call.func.id in ("map", "partial")


def _assigned(node: ast.expr) -> list[object]:
    """The attributes that an expression sets, directly or by ``replace`` or ``setattr``."""
    if isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store):
        return [node.attr]
    if isinstance(node, ast.Call) and re.search(r"replace|setattr", ast.unparse(node.func)):
        return [*(k.arg for k in node.keywords), *(a.value for a in node.args if isinstance(a, ast.Constant))]
    return []


def _name(node: ast.expr, names: dict[str, str]) -> str:
    return names.get(node.id, "") if isinstance(node, ast.Name) else ""


def _has_declared_kind(call: ast.Call) -> bool:
    kinds = [*call.args[1:2], *(k.value for k in call.keywords if k.arg == "kind")]
    return any(re.fullmatch(r"Kind\.(?!BOUND)\w+", ast.unparse(kind)) for kind in kinds)


def main() -> int:
    """Print the violations in the program; returns the exit code."""
    files = (f for root in SOURCES for f in sorted((ROOT / root).rglob("*.py")) if f.parent.name != "kernel")
    found = []
    for file in files:
        source, name = file.read_text(encoding="utf-8"), file.relative_to(ROOT)
        for line, message in (*violations(source), *hypothesis_violations(source, name)):
            found.append(f"{name}:{line}: {message}")
    print("\n".join(found) or "Only the kernel makes binders, bound variables and hypotheses.")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
