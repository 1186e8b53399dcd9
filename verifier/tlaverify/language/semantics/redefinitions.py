"""Find the bound names that hide another meaning.  TLA+ forbids them, but tlapm accepts them."""

from collections.abc import Iterable, Mapping, Sequence
from functools import lru_cache

from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.language.semantics.operands import Binding, binds
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.scope import Scope, place_of
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.walk import children

_Bound = Mapping[str, ast.Span]


@lru_cache(maxsize=4)  # the check of a translation and the warnings both ask
def list_redefinitions(module: ModuleInfo) -> list[tuple[ast.Unit, Diagnostic]]:
    """An error for each such name in the module's own units, with its unit."""
    found = []
    for unit, scope in module.scopes:
        finder = _Hiding(scope)
        finder.visit(unit, {})
        found += [(unit, error) for error in finder.errors]
    return found


class _Hiding:
    """Finds the bound names in a unit that hide other names.

    It reads the syntax tree, because a proof is elaborated only if it is checked.
    """

    def __init__(self, scope: Scope) -> None:
        self._scope = scope
        self.errors: list[Diagnostic] = []

    def visit(self, node: ast.Node, bound: _Bound) -> _Bound:
        """Search the node.  Returns the names that are bound for the nodes after it."""
        match node:
            case ast.OpApp(path=(ast.Name(args=args),)):  # most nodes: these two cases only save time
                self._in_order(args, bound)
            case ast.FnApp() | ast.Field() | ast.Junction() | ast.Paren() | ast.OpApp():
                self._in_order(children(node), bound)
            case ast.Module():
                pass
            case ast.Arity():
                return self._bind([(node.name, node.span)], bound)
            case ast.NewDecl():
                self._in_order(filter(None, [node.domain]), bound)
                return self._bind([(node.op.name, node.span)], bound)
            case ast.RecursiveDecl():
                return {**bound, **{op.name: op.span for op in node.ops}}
            case ast.OpDef() | ast.InstanceDef():
                self._in_order(children(node), bound)
                return {**bound, node.name or "": node.span}
            case ast.FnDef():
                bound = {**bound, node.name: node.span}
                self.visit(node.body, self._groups(node.binds, bound))
            case ast.Take():
                return self._groups(node.binds, bound)
            case ast.Pick():
                return self.visit(node.body, self._groups(node.binds, bound))
            case ast.Define():
                return self._in_order(node.units, bound)
            case ast.Assertion() | ast.Suffices():
                return self._statement(node.statement, bound)
            case ast.Theorem():
                self._in_order(filter(None, [node.proof]), self._statement(node.statement, bound))
            case ast.Step():
                inner = self.visit(node.body, bound)
                asserts = isinstance(node.body, ast.Assertion)
                self._in_order(filter(None, [node.proof]), inner if asserts else bound)
                return bound if asserts else inner
            case _ if isinstance(node, Binding):
                self.visit(node.body, self._groups(binds(node), bound))
            case _:
                self._in_order(children(node), bound)
        return bound

    def _in_order(self, parts: Iterable[ast.Node], bound: _Bound) -> _Bound:
        for part in parts:
            bound = self.visit(part, bound)
        return bound

    def _statement(self, node: ast.Node, bound: _Bound) -> _Bound:
        return self._in_order(children(node) if isinstance(node, ast.AssumeProve) else [node], bound)

    def _groups(self, groups: Sequence[ast.BindGroup], bound: _Bound) -> _Bound:
        self._in_order((g.domain for g in groups if g.domain is not None), bound)
        return self._bind([pair for g in groups for pair in zip(g.names, g.name_spans, strict=False)], bound)

    def _bind(self, names: Sequence[tuple[str, ast.Span]], bound: _Bound) -> _Bound:
        scope = self._scope
        for name, span in names:
            if name in bound or name in scope.names:
                old = scope.place(bound[name]) if name in bound else place_of(scope.lookup(name))
                places = filter(None, (scope.place(span), old))
                marks = tuple(map(Annotation, places, ("declared again", "its first meaning")))
                message = f"`{name}` hides another meaning of this name"
                self.errors.append(Diagnostic("redefinition", message, marks, hints=("rename it",)))
        return {**bound, **dict(names)}
