"""Resolve the identifiers of a module to their binders, so that a renaming changes one symbol only.

This needs no elaboration, so it also works on a module that mentions names which no longer exist.
"""

import re
from collections.abc import Iterable, Mapping

from msgspec import Struct

from tlaverify.check.proofs.edit import Edit, ModuleEditor
from tlaverify.language.syntax import ast

type _Scope = Mapping[str, int]
"""For each local name, the offset at which it is bound."""


class Occurrence(Struct, frozen=True):
    """An identifier in the text.

    binder     the offset of the occurrence that binds it; None if it names something at the module's level.
    qualifier  ``I!J!`` for the Op of ``I!J!Op``, which is another symbol than a plain Op.
    """

    name: str
    start: int
    binder: int | None
    qualifier: str = ""

    def rename(self, new: str) -> Edit:
        return Edit(self.start, self.start + len(self.name), new)


def list_occurrences(editor: ModuleEditor) -> list[Occurrence]:
    """The identifiers that are used, bound or defined, in the order of the text; not fields or comments."""
    resolver = _Resolver(editor)
    resolver.visit(editor.tree, {})
    return sorted(resolver.found, key=lambda occurrence: occurrence.start)


def resolve_bindings(editor: ModuleEditor) -> list[int | None]:
    """For each identifier, the number of the one that binds it.  A correct renaming does not change this."""
    found = list_occurrences(editor)
    numbers: dict[int | None, int] = {occurrence.start: i for i, occurrence in enumerate(found)}
    return [numbers.get(occurrence.binder) for occurrence in found]


class _Resolver:
    def __init__(self, editor: ModuleEditor) -> None:
        self._editor = editor
        self.found: list[Occurrence] = []

    def _start(self, name: str | None, span: ast.Span) -> int | None:
        """Where the identifier stands, at or after the beginning of the span; None for other names."""
        if not name or not span.line or not re.fullmatch(r"\w+", name):
            return None
        offset = self._editor.offset(span.line, span.column)
        word = re.compile(rf"(?<![^\W_]){name}\b").search(self._editor.code, offset)
        return None if word is None else word.start()

    def _use(self, name: str | None, span: ast.Span, scope: _Scope, qualifier: str = "") -> None:
        if name and (start := self._start(name, span)) is not None:
            self.found.append(Occurrence(name, start, scope.get(name), qualifier))

    def _bind(self, name: str | None, span: ast.Span, scope: _Scope) -> _Scope:
        if not name or (start := self._start(name, span)) is None:
            return scope
        self.found.append(Occurrence(name, start, start))
        return {**scope, name: start}

    def _bind_groups(self, groups: Iterable[ast.BindGroup], scope: _Scope) -> _Scope:
        inner = scope
        for group in groups:
            self.visit(group.domain, scope)
            for name, span in zip(group.names, group.name_spans, strict=True):
                inner = self._bind(name, span, inner)
        return inner

    def _bind_parameters(self, parameters: Iterable[ast.Arity], scope: _Scope) -> _Scope:
        for parameter in parameters:
            scope = self._bind(parameter.name, parameter.span, scope)
        return scope

    def visit(self, node: object, scope: _Scope) -> None:
        match node:
            case ast.OpApp():
                self.visit(node.path[0], scope)
                for i, part in enumerate(node.path[1:], 1):  # in ``I!Op``, Op belongs to another module
                    if isinstance(part, ast.Name):
                        outer = (p.name if isinstance(p, ast.Name) else "" for p in node.path[:i])
                        self._use(part.name, part.span, {}, "!".join(outer) + "!")
                    self.visit(tuple(part.list_parts()), scope)
            case ast.Name() | ast.Arity() | ast.Assumption():
                self._use(node.name, node.span, scope)
                self.visit(tuple(node.list_parts()), scope)
            case ast.Quant() | ast.SetMap() | ast.FnCons():
                self.visit(node.body, self._bind_groups(node.binds, scope))
            case ast.Choose() | ast.SetFilter():
                self.visit(node.body, self._bind_groups([node.bind], scope))
            case ast.LambdaExpr():
                self.visit(node.body, self._bind_parameters(node.params, scope))
            case ast.LetIn():
                self.visit(node.body, self._define(node.units, scope))
            case ast.OpDef() | ast.FnDef() | ast.InstanceDef():
                self._use(node.name, node.span, scope)
                self._visit_definition(node, scope)
            case ast.AssumeProve():
                self._state(node, scope)
            case ast.Theorem():
                self._use(node.name, node.span, scope)
                self.visit(node.proof, self._state(node.statement, scope))
            case ast.Steps():
                for step in node.steps:
                    scope = self._visit_step(step, scope)
            case ast.Node():
                self.visit(tuple(node.list_parts()), scope)
            case tuple():
                for item in node:
                    self.visit(item, scope)

    def _visit_definition(self, unit: ast.OpDef | ast.FnDef | ast.InstanceDef, scope: _Scope) -> None:
        if isinstance(unit, ast.FnDef):
            self.visit(unit.body, self._bind_groups(unit.binds, scope))
        elif isinstance(unit, ast.OpDef):
            self.visit(unit.body, self._bind_parameters(unit.params, scope))
        else:
            self.visit(unit.substitutions, self._bind_parameters(unit.params, scope))

    def _define(self, units: Iterable[ast.Node], scope: _Scope) -> _Scope:
        """Visit local definitions.  Returns the scope after them."""
        declared: set[str] = set()
        for unit in units:
            if isinstance(unit, ast.RecursiveDecl):
                scope = self._bind_parameters(unit.ops, scope)
                declared.update(op.name for op in unit.ops)
            elif isinstance(unit, ast.OpDef | ast.FnDef | ast.InstanceDef) and unit.name not in declared:
                after = self._bind(unit.name, unit.span, scope)
                self._visit_definition(unit, after if isinstance(unit, ast.FnDef) else scope)
                scope = after
            else:
                self.visit(unit, scope)
        return scope

    def _state(self, statement: ast.Node, scope: _Scope) -> _Scope:
        """Visit a formula or an ASSUME/PROVE.  Returns the scope with its NEW symbols."""
        if isinstance(statement, ast.Label):
            return self._state(statement.body, scope)
        if not isinstance(statement, ast.AssumeProve):
            self.visit(statement, scope)
            return scope
        for assumption in statement.assumes:
            if isinstance(assumption, ast.NewDecl):
                self.visit(assumption.domain, scope)
                scope = self._bind_parameters([assumption.op], scope)
            else:
                self.visit(assumption, scope)
        self.visit(statement.prove, scope)
        return scope

    def _visit_step(self, step: ast.Step, scope: _Scope) -> _Scope:
        """Visit a step with its proof.  Returns the scope of the following steps."""
        body, inside, after = step.body, scope, scope
        if isinstance(body, ast.Assertion):
            inside = self._state(body.statement, scope)
        elif isinstance(body, ast.Suffices):
            after = self._state(body.statement, scope)
        elif isinstance(body, ast.Pick):
            after = self._bind_groups(body.binds, scope)
            self.visit(body.body, after)
        elif isinstance(body, ast.Take):
            after = self._bind_groups(body.binds, scope)
        elif isinstance(body, ast.Define | ast.InstanceDef):
            after = self._define(body.units if isinstance(body, ast.Define) else [body], scope)
        else:
            self.visit(body, scope)
        self.visit(step.proof, inside)
        return after
