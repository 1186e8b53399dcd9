"""Convert the units of a module: declarations, definitions, instances, ASSUMEs, theorems."""

from abc import abstractmethod
from collections.abc import Iterable, Iterator

from tree_sitter import Node

from tlaverify.kernel.structs import replace
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.ast import Arity, Expr, Name, OpApp, Unit
from tlaverify.language.syntax.expressions import Expressions
from tlaverify.language.syntax.nesting import join
from tlaverify.language.syntax.rewrite import USE_ONLY


def _iter_children(node: Node) -> Iterator[Node]:
    """Iterate over ``node.named_children`` without keeping them.

    A node caches all children that were requested.  For a whole module, that would double the memory.
    """
    cursor = node.walk()
    more = cursor.goto_first_child()
    while more:
        child = cursor.node
        if child is not None and child.is_named:
            yield child
        del child
        more = cursor.goto_next_sibling()


class Units(Expressions):
    def module(self, node: Node) -> ast.Module:
        """A module with its EXTENDS and units; a line ``----`` is a Separator."""
        self.enter(node)
        name = ""
        extends: tuple[tuple[str, ast.Span], ...] = ()
        units: list[Unit] = []
        for child in _iter_children(node):
            kind = child.type
            if kind in ("header_line", "double_line"):
                self._check_line(child)
            elif kind == "identifier" and not name:
                name = self.identifier(child)
            elif kind == "extends":
                extends = tuple((self.identifier(item), self.span(item)) for item in child.named_children)
            else:
                units.append(self.unit(child))
        self.leave()
        return ast.Module(name, extends, tuple(units), span=self.span(node))

    def _check_line(self, node: Node) -> None:
        # The grammar may parse the first = of a line ==== as an operator.
        start = self.start(node)
        text = self.blanked.text
        if start > 0 and text[start - 1] == text[start]:
            shown = text[start : start + 4]
            self.fail(node, f"unexpected {shown}: the text before it is incomplete")

    def unit(self, node: Node) -> Unit:
        self.enter(node)
        result = self._convert_unit(node)
        self.leave()
        return result

    def _convert_unit(self, node: Node) -> Unit:  # noqa: RET503 -- ``fail`` raises
        match node.type:
            case "operator_definition":
                return self._operator(node)
            case "function_definition":
                return self._function(node)
            case "theorem":
                return self._theorem(node)
            case "assumption":
                return self._assumption(node)
            case "local_definition":
                return self._local(node)
            case "variable_declaration":
                return ast.VariableDecl(self._arities(node.named_children), span=self.span(node))
            case "constant_declaration":
                return ast.ConstantDecl(self._arities(node.named_children), span=self.span(node))
            case "recursive_declaration":
                return ast.RecursiveDecl(self._arities(node.named_children), span=self.span(node))
            case "instance":
                return self.instance(node)
            case "module_definition":
                name, *params, _, instance = node.named_children
                arities, spelled = self._arities(params), self.identifier(name)
                return replace(self.instance(instance), name=spelled, params=arities, span=self.span(node))
            case "use_or_hide":
                return self.use_or_hide(node)
            case "module":
                return self.module(node)
            case "single_line":
                self._check_line(node)
                return ast.Separator(span=self.span(node))
            case _:
                self.fail(node, f"unexpected {self.text(node)[:40]!r} in a module")

    def _arities(self, nodes: Iterable[Node]) -> tuple[Arity, ...]:
        return tuple(map(self._arity, nodes))

    def _arity(self, node: Node) -> Arity:
        span = self.span(node)
        if node.type != "operator_declaration":
            return Arity(self.identifier(node), span=span)
        children = node.named_children
        blanks = sum(child.type == "placeholder" for child in children)
        name = next(child for child in children if child.type != "placeholder")
        spelled = self.identifier(name) if name.type == "identifier" else self.operator_name(name)
        return Arity(spelled, blanks, span=span)

    def _operator(self, node: Node) -> Unit:
        *head, _, body = node.named_children
        names = [child for child in head if child.type.endswith("_op_symbol")]
        if names:
            name = self.operator_name(names[0])
            params = self._arities(child for child in head if child is not names[0])
        else:
            name = self.identifier(head[0])
            params = self._arities(head[1:])
        expr = self.expression(body)
        span = join(self.span(node), expr.span)
        return ast.OpDef(name, params, expr, pragma=self._pragma(body), span=span)

    def _pragma(self, body: Node) -> str | None:
        """The pragma between the body and the next token; None if there is none."""
        pragmas = self.blanked.pragmas
        if not pragmas:
            return None
        text = self.blanked.text
        start, end = self.start(body), self.end(body)
        end = start + len(text[start:end].rstrip())
        for at, pragma in pragmas:
            if at >= end:
                return pragma if not text[end:at].strip() else None
        return None

    def _function(self, node: Node) -> Unit:
        name, *binds, _, body = node.named_children
        expr = self.expression(body)
        return ast.FnDef(
            self.identifier(name), self.binds(binds), expr, span=join(self.span(node), expr.span)
        )

    def instance(self, node: Node) -> ast.InstanceDef:
        """``INSTANCE M WITH ...`` without a name."""
        module, *substitutions = node.named_children
        name = self.identifier(module)
        return ast.InstanceDef(
            None, (), name, tuple(map(self._substitution, substitutions)), span=self.span(node)
        )

    def _substitution(self, node: Node) -> ast.Substitution:
        name, _, value = node.named_children
        symbol = name.type.endswith("_op_symbol")
        spelled = self.operator_name(name) if symbol else self.identifier(name)
        return ast.Substitution(spelled, self.argument(value), span=self.span(node))

    def _local(self, node: Node) -> Unit:
        inner = node.named_children[0]
        unit = self.unit(inner)
        span = self.span(node)
        if not isinstance(unit, ast.OpDef | ast.FnDef | ast.InstanceDef):
            self.fail(span, "only definitions and instances can be LOCAL")
        return replace(unit, local=True, span=join(span, unit.span))

    def _assumption(self, node: Node) -> Unit:
        *name, body = [child for child in node.named_children if child.type != "def_eq"]
        expr = self.expression(body)
        keyword = self.text(node.children[0])
        spelled = self.identifier(name[0]) if name else None
        return ast.Assumption(keyword, spelled, expr, span=join(self.span(node), expr.span))

    def _theorem(self, node: Node) -> Unit:
        children = node.named_children
        name = None
        if len(children) > 1 and children[1].type == "def_eq":
            name = self.identifier(children[0])
            children = children[2:]
        statement = self.statement(children[0])
        proof = self.proof(children[1], -1) if len(children) > 1 else None
        last = statement.span if proof is None else proof.span
        keyword = self.text(node.children[0])
        return ast.Theorem(keyword, name, statement, proof, span=join(self.span(node), last))

    def statement(self, node: Node) -> Expr:
        """An expression or an ASSUME/PROVE."""
        if node.type == "assume_prove":
            return self._assume_prove(node)
        return self.expression(node)

    def _assume_prove(self, node: Node) -> ast.AssumeProve:
        self.enter(node)
        boxed = [self.start(word) in self.boxed for word in node.children if word.type in ("ASSUME", "PROVE")]
        if boxed[0] is not boxed[1]:
            self.fail(
                node.children[0],
                "[]ASSUME and []PROVE belong together",
                "write ASSUME ... PROVE or []ASSUME ... []PROVE",
            )
        *assumes, prove = node.named_children
        context = tuple(self._assume(child) for child in assumes)
        goal = self.expression(prove)
        self.leave()
        return ast.AssumeProve(context, goal, boxed[0], span=join(self.span(node), goal.span))

    def _assume(self, node: Node) -> ast.NewDecl | Expr:
        if node.type == "new":
            return self._new(node)
        if node.type == "inner_assume_prove":
            *label, inner = [child for child in node.named_children if child.type != "label_as"]
            body = self._assume_prove(inner)
            if label:
                return ast.Label(
                    self.identifier(label[0]), (), body, span=join(self.span(label[0]), body.span)
                )
            return body
        return self.expression(node)

    def _new(self, node: Node) -> ast.NewDecl:
        children = node.named_children
        kind = "CONSTANT"
        if children[0].type == "statement_level":
            kind = self.text(children[0])
            children = children[1:]
        op = self._arity(children[0])
        domain = self.expression(children[2]) if len(children) == 3 else None
        if kind == "VARIABLE" and op.arity:
            hint = f"declare an operator that depends on the state with NEW STATE {op.name}(_)"
            self.fail(op.span, "a variable takes no arguments", hint)
        if domain is not None and (kind != "CONSTANT" or op.arity):
            hint = "state the membership as an assumption of its own"
            self.fail(domain.span, "only a constant without arguments can have a domain", hint)
        last = op.span if domain is None else domain.span
        return ast.NewDecl(kind, op, domain, span=join(self.span(node), last))

    def use_or_hide(self, node: Node, *, step: bool = False) -> ast.UseHide:
        """``USE`` or ``HIDE``, as a unit or a step.  Only a step may have ``USE ONLY``."""
        keyword, body = node.children[0], node.named_children[0]
        only = USE_ONLY.match(self.blanked.text, self.start(keyword))
        if only is not None and not step:
            at = self.blanked.span(*only.span(1))
            self.fail(at, "USE ONLY can only be a step of a proof", "write USE")
        facts, defs = self.use_body(body)
        span = join(self.span(node), (*facts, *defs)[-1].span)
        return ast.UseHide(self.text(keyword) == "HIDE", facts, defs, only is not None, span=span)

    def use_body(self, node: Node) -> tuple[tuple[Expr, ...], tuple[OpApp, ...]]:
        """The facts and the definitions of BY, USE or HIDE."""
        facts: tuple[Expr, ...] = ()
        defs: tuple[OpApp, ...] = ()
        for part in node.named_children:
            if part.type == "use_body_expr":
                facts = tuple(self._fact(child) for child in part.named_children)
            else:
                defs = tuple(self._definition_name(child) for child in part.named_children)
        return facts, defs

    def _fact(self, node: Node) -> Expr:
        return self._module_reference(node) if node.type == "module_ref" else self.expression(node)

    def _module_reference(self, node: Node) -> OpApp:
        span = self.span(node)
        name = self.identifier(node.named_children[0])
        return OpApp((Name(f"MODULE {name}", span=span),), span=span)

    def _definition_name(self, node: Node) -> OpApp:
        if node.type == "module_ref":
            return self._module_reference(node)
        if node.type == "infix_op_symbol":
            self.check_minus(node)
        name = self.argument(node)
        if not isinstance(name, OpApp) or (isinstance(name.path[-1], Name) and name.path[-1].args):
            self.fail(
                node,
                "DEF takes names of definitions",
                "give the operator's name without arguments; facts come before DEF",
            )
        return name

    @abstractmethod
    def proof(self, node: Node, level: int) -> ast.Proof:
        """Convert a proof; ``level`` is the level of the enclosing proof (-1 for a theorem's proof)."""
