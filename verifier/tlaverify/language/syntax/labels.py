"""Check that labels are unique and can be referenced.

Labels are allowed in definitions, named theorems and named steps.

Source: L. Lamport, "TLA+2: A Preliminary Guide", section 6.1: a label names a subexpression of something
named, and labels must differ unless they are inside different labels.
"""

from tlaverify.kernel.diagnostic import error_at
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.source import Source
from tlaverify.language.syntax.walk import children


def check_labels(module: ast.Module, source: Source) -> None:
    """Raises DiagnosticError (code ``label``) for a label in something unnamed, and for a repeated one."""
    # A node, and the labels seen so far in its enclosing named unit or label (None if there is none).
    stack: list[tuple[ast.Node | None, dict[str, ast.Span] | None]] = [(module, None)]
    while stack:
        node, seen = stack.pop()
        if node is None:
            continue
        if isinstance(node, ast.Label):
            _note(node, seen, source)
            stack.append((node.body, {}))
        elif isinstance(node, ast.OpDef | ast.FnDef):
            stack.append((node.body, {}))
        elif isinstance(node, ast.Theorem):
            stack += [(node.proof, None), (node.statement, None if node.name is None else {})]
        elif isinstance(node, ast.Assumption):
            stack.append((node.body, None if node.name is None else {}))
        elif isinstance(node, ast.Step):
            stack += [(node.proof, None), (node.body, None if node.id.label is None else {})]
        elif isinstance(node, ast.By | ast.InstanceDef):
            stack += [(part, None) for part in reversed([*children(node)])]
        else:
            stack += [(part, seen) for part in reversed([*children(node)])]


def _note(label: ast.Label, seen: dict[str, ast.Span] | None, source: Source) -> None:
    hint = "name the theorem or the step, or leave out the label"
    if seen is None:
        message = f"the label `{label.name}` is not inside anything that has a name"
        raise error_at("label", message, source.place(label.span), hints=(hint,))
    first = seen.setdefault(label.name, label.span)
    if first is not label.span:
        message = f"the label `{label.name}` is used twice"
        hint = f"it is also in line {first.line}: rename one of them"
        raise error_at("label", message, source.place(label.span), hints=(hint,))
