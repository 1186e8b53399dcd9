"""The parts of an expression in the syntax tree: operands, bound groups, subexpressions."""

from tlaverify.language.syntax import ast
from tlaverify.language.syntax.walk import children

Binding = ast.Quant | ast.Choose | ast.SetFilter | ast.SetMap | ast.FnCons
# The operands of these nodes are their parts, in the order of their fields.
_Listing = ast.Junction | ast.SetEnum | ast.Tuple | ast.Times | ast.RecCons | ast.RecSet
_Fixed = ast.FnSet | ast.If | ast.Box | ast.Angle | ast.Fairness


def bare(node: ast.Expr | ast.NewDecl) -> ast.Expr | ast.NewDecl:
    while isinstance(node, (ast.Paren, ast.Label)):
        node = node.body
    return node


def binds(node: Binding) -> tuple[ast.BindGroup, ...]:
    return (node.bind,) if isinstance(node, (ast.Choose, ast.SetFilter)) else node.binds


def operands(node: ast.Expr | ast.NewDecl) -> tuple[ast.Expr, ...] | None:
    """The operands that ``!1``, ``!2`` ... reference; None if there are none."""
    if isinstance(node, ast.OpApp):
        if any(not isinstance(c, ast.Name) for c in node.path):
            return None
        return tuple(a for c in node.path if isinstance(c, ast.Name) for a in c.args) or None
    if isinstance(node, ast.FnApp):
        argument = node.args[0] if len(node.args) == 1 else ast.Tuple(node.args, span=node.span)
        return (node.fn, argument)
    if isinstance(node, ast.Field):
        return (node.record, ast.StringLiteral(node.name, span=node.span))
    if isinstance(node, ast.Except):
        return (node.fn,)
    return _parts(node) if isinstance(node, _Listing | _Fixed) else None


def subexpressions(node: ast.Expr) -> tuple[ast.Expr, ...]:
    if isinstance(node, ast.OpApp):
        return tuple(a for c in node.path if not isinstance(c, ast.Select) for a in c.args)
    return _parts(node) if isinstance(node, ast.Case) else operands(node) or ()


def _parts(node: ast.Node) -> tuple[ast.Expr, ...]:
    return tuple(part for part in children(node) if isinstance(part, ast.Expr))
