"""Convert expressions with a fixed start and end: references, literals, brackets, bulleted lists."""

import re
from abc import abstractmethod
from collections.abc import Callable, Iterable
from typing import Final

from tree_sitter import Node

from tlaverify.language.syntax import ast
from tlaverify.language.syntax.ast import Args, Expr, Name, OpApp, Select, Span
from tlaverify.language.syntax.chains import Chains
from tlaverify.language.syntax.limits import MAX_DIGITS
from tlaverify.language.syntax.nesting import join

_OPERATOR_SYMBOLS: Final = frozenset({"prefix_op_symbol", "infix_op_symbol", "postfix_op_symbol"})
_BASE: Final = {"b": 2, "o": 8, "h": 16}
_ESCAPE: Final = re.compile(r"\\(.)")
_ESCAPES: Final = {"t": "\t", "n": "\n", "f": "\f", "r": "\r", '"': '"', "\\": "\\"}


class Expressions(Chains):
    def primary(self, node: Node, kind: str) -> Expr:
        if kind == "identifier_ref":
            return self._reference(node)
        self.enter(node)
        method = _METHODS.get(kind)
        result = self._from_parts(node, kind) if method is None else method(self, node)
        self.leave()
        return result

    def _from_parts(self, node: Node, kind: str) -> Expr:  # noqa: RET503 -- ``fail`` raises
        """An expression that only puts its parts together."""
        parts, span = node.named_children, self.span(node)
        match kind:
            case "parentheses":
                return ast.Paren(self.expression(parts[0]), span=span)
            case "finite_set_literal":
                return ast.SetEnum(self.expressions(parts), span=span)
            case "tuple_literal":
                return ast.Tuple(self.expressions(parts[1:-1]), span=span)
            case "boolean" | "string_set" | "boolean_set":
                return OpApp((Name(self.text(node), span=span),), span=span)
            case "subexpression" | "prefixed_op":
                prefix, last = parts
                return OpApp(tuple(map(self._component, (*prefix.named_children, last))), span=span)
            case "except":
                function, *updates = parts
                return ast.Except(self.expression(function), tuple(map(self._update, updates)), span=span)
            case "prev_func_val":
                return ast.At(span=span)
            case "set_filter":
                generator, body = parts
                return ast.SetFilter(self._bound(generator), self.expression(body), span=span)
            case "function_literal":
                *binds, _, body = parts
                return ast.FnCons(self.binds(binds), self.expression(body), span=span)
            case "set_of_functions":
                domain, _, codomain = parts
                return ast.FnSet(self.expression(domain), self.expression(codomain), span=span)
            case "set_of_records":
                return ast.RecSet(self._fields(parts), span=span)
            case "step_expr_or_stutter":
                action, sub = parts
                return ast.Box(self.expression(action), self._subscript(sub), span=span)
            case "step_expr_no_stutter":
                _, action, _, sub = parts
                return ast.Angle(self.expression(action), self._subscript(sub), span=span)
            case "fairness":
                sub, action = parts
                keyword = self.text(node.children[0])
                return ast.Fairness(keyword, self.expression(sub), self.expression(action), span=span)
            case "lambda":
                *params, body = parts
                arities = tuple(ast.Arity(self.identifier(param), span=self.span(param)) for param in params)
                return ast.LambdaExpr(arities, self.expression(body), span=span)
            case _:
                self.fail(node, f"unexpected {self.text(node)[:40]!r} in an expression")

    def _reference(self, node: Node) -> OpApp:
        span = self.span(node)
        return OpApp((Name(self.identifier(node), span=span),), span=span)

    def _one_component(self, node: Node) -> OpApp:
        """An application or a reference without ``!``."""
        name = self._component(node)
        return OpApp((name,), span=name.span)

    def nonfix_application(self, node: Node) -> OpApp:
        self.check_minus(node.named_children[0])
        return self._one_component(node)

    def check_minus(self, symbol: Node) -> None:
        """Refuse a ``-`` that is used as an operator's name."""
        # At the start of an expression, SANY takes - as the prefix operator, which needs an operand.
        if self.text(symbol) == "-":
            self.fail(symbol, "unexpected -", "the prefix operator's name is -.")

    def argument(self, node: Node) -> Expr:
        """An argument of an operator: an expression, or an operator's name, or a LAMBDA."""
        return self._one_component(node) if node.type in _OPERATOR_SYMBOLS else self.expression(node)

    def _component(self, node: Node) -> Name | Select | Args:
        kind = node.type
        if kind == "subexpr_component":
            return self._component(node.named_children[0])
        if kind == "subexpr_tree_nav":
            inner = node.named_children[0]
            span = self.span(inner)
            if inner.type == "operator_args":
                return Args(tuple(self.argument(arg) for arg in inner.named_children), span=span)
            text = {"langle_bracket": "<<", "rangle_bracket": ">>"}.get(inner.type) or self.text(inner)
            return Select(text, span=span)
        if kind == "bound_op":
            name, *args = node.named_children
            return Name(self.identifier(name), tuple(map(self.argument, args)), span=self.span(node))
        if kind == "bound_nonfix_op":
            symbol, *args = node.named_children
            return Name(self.operator_name(symbol), tuple(map(self.expression, args)), span=self.span(node))
        if kind == "proof_step_ref":
            return Name(self.step_reference(node), span=self.span(node))
        if kind in _OPERATOR_SYMBOLS:
            return Name(self.operator_name(node), span=self.span(node))
        return Name(self.identifier(node), span=self.span(node))

    @abstractmethod
    def step_reference(self, node: Node) -> str:
        """The name of the step that ``<1>2`` or ``<*>2`` references."""

    def _number(self, node: Node) -> Expr:
        text = self.text(node)
        based = int(text[2:], _BASE[text[1].lower()]) if text[0] == "\\" else None
        if len(text) > MAX_DIGITS if based is None else based >= 10**MAX_DIGITS:
            self.fail(node, f"this number has more than {MAX_DIGITS} digits")
        if based is not None:
            return ast.NumberLiteral(based, span=self.span(node))
        if not text.isdecimal():  # the parser takes the level of ``<+>`` for a number
            self.fail(node, f"unexpected {text}")
        return ast.NumberLiteral(int(text), span=self.span(node))

    def _decimal(self, node: Node) -> Expr:
        if len(self.text(node)) > MAX_DIGITS + len("."):
            self.fail(node, f"this number has more than {MAX_DIGITS} digits")
        if self.text(node).startswith("."):
            hint = "write 0 before the dot"
            self.fail(node, "numbers must start with a digit", hint)
        return ast.DecimalLiteral(self.text(node), span=self.span(node))

    def _string(self, node: Node) -> Expr:
        inside = self.text(node)[1:-1]
        span = self.span(node)
        if span.line in self.blanked.tabs:  # the blanked text has spaces in place of the string's tabs
            inside = self.source.line(span.line)[span.column : span.end_column - 2]
        for escape in _ESCAPE.findall(inside):
            if escape not in _ESCAPES:
                self.fail(
                    span, f"\\{escape} is not an escape sequence", 'the escapes are \\" \\\\ \\t \\n \\f \\r'
                )
        value = _ESCAPE.sub(lambda match: _ESCAPES[match[1]], inside)
        return ast.StringLiteral(value, span=span)

    def expressions(self, nodes: Iterable[Node]) -> tuple[Expr, ...]:
        return tuple(self.expression(node) for node in nodes)

    def _junction(self, node: Node) -> Expr:
        items: list[Expr] = []
        for item in node.named_children:
            bullet, body = item.named_children
            items.append(self.expression(body))
            self._check_indentation(bullet.start_point[1] >> 1, items[-1].span)
        op = "/\\" if node.type == "conj_list" else "\\/"
        first_bullet = node.named_children[0].named_children[0]
        return ast.Junction(op, tuple(items), span=join(self.span(first_bullet), items[-1].span))

    def _check_indentation(self, bullet: int, item: Span) -> None:
        """Refuse an item that is not to the right of its bullet; the grammar accepts this inside brackets."""
        for line in range(item.line + 1, item.end_line + 1):
            indent = self.indents[line - 1]
            if 0 <= indent <= bullet:
                start = self.blanked.starts[line - 1] + indent
                self.fail(
                    self.blanked.span(start, start + 1),
                    "this belongs to an item of a bulleted list, but is to the left of its text",
                    "indent it further than the bullet, or close the open bracket before it",
                    label=f"the bullet is in column {bullet + 1}",
                )

    def _set_map(self, node: Node) -> Expr:
        body, *binds = node.named_children
        value = self.expression(body)
        if isinstance(value, OpApp) and isinstance(value.path[0], Name) and value.path[0].name == "\\in":
            self.fail(
                value.span, "{a \\in b : c \\in d} can be read in two ways", "put a \\in b in parentheses"
            )
        return ast.SetMap(value, self.binds(binds), span=self.span(node))

    def _fields(self, children: list[Node]) -> tuple[tuple[str, Expr], ...]:
        pairs = zip(children[::2], children[1::2], strict=True)
        return tuple((self.identifier(name), self.expression(value)) for name, value in pairs)

    def _record_literal(self, node: Node) -> Expr:
        # Only the first field may be a reserved word, because of SANY's lookahead.
        children = [child for child in node.named_children if child.type != "all_map_to"]
        name = self.field_name(children[0])
        value = self.expression(children[1])
        return ast.RecCons(((name, value), *self._fields(children[2:])), span=self.span(node))

    def _update(self, node: Node) -> ast.Update:
        specifier, value = node.named_children
        path: list[tuple[Expr, ...] | str] = []
        for part in specifier.named_children:
            if part.type == "except_update_fn_appl":
                path.append(self.expressions(part.named_children))
            else:
                path.append(self.field_name(part.named_children[0]))
        return ast.Update(tuple(path), self.expression(value), span=self.span(node))

    def _subscript(self, node: Node) -> Expr:
        """The subscript of an action.  A name in it can have arguments only inside parentheses."""
        sub = self.expression(node)
        if isinstance(sub, OpApp) and isinstance(sub.path[-1], Name) and sub.path[-1].args:
            self.fail(
                sub.span,
                "the subscript of an action ends before the arguments",
                "put all of it in parentheses: [A]_(F(x))",
            )
        return sub


#: The types of expression nodes that have a method of their own.
_METHODS: Final[dict[str, Callable[[Expressions, Node], Expr]]] = {
    **dict.fromkeys(("nat_number", "binary_number", "octal_number", "hex_number"), Expressions._number),
    **dict.fromkeys(("nat_number_set", "int_number_set", "real_number_set"), Expressions._reference),
    **dict.fromkeys(("bound_op", "proof_step_ref"), Expressions._one_component),
    **dict.fromkeys(("conj_list", "disj_list"), Expressions._junction),
    "real_number": Expressions._decimal,
    "string": Expressions._string,
    "set_map": Expressions._set_map,
    "record_literal": Expressions._record_literal,
}
