"""Convert operator chains, binders, and the constructs that extend to the right as far as possible."""

from abc import abstractmethod
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Final, NoReturn

from tree_sitter import Node

from tlaverify.language.syntax import ast
from tlaverify.language.syntax.ast import Expr, Span
from tlaverify.language.syntax.nesting import ChainOperator, Conflict, Element, OpenConstruct, join, nest
from tlaverify.language.syntax.operators import CANONICAL, OPERATORS, Fix
from tlaverify.language.syntax.reader import Reader

#: The maximal number of operators in one chain, which has no parentheses or bullets between them.
MAX_CHAIN: Final = 1_000


class Chains(Reader):
    """The part of the conversion that flattens chains of operators and nests them again."""

    def expression(self, node: Node) -> Expr:
        kind = node.type
        return self._chain(node) if kind in _CHAIN_KINDS else self.primary(node, kind)

    @abstractmethod
    def primary(self, node: Node, kind: str) -> Expr:
        """An expression with a fixed start and end, such as a bracket or a literal."""

    @abstractmethod
    def nonfix_application(self, node: Node) -> Expr:
        """``+(a, b)``."""

    @abstractmethod
    def unit(self, node: Node) -> ast.Unit:
        """A unit of a module, or a definition or RECURSIVE declaration of a LET."""

    def _chain(self, node: Node) -> Expr:
        elements: list[Element] = []
        todo: list[Node | Element] = [node]
        while todo:
            item = todo.pop()
            if not isinstance(item, Node):
                elements.append(item)
                continue
            kind = item.type
            flatten = _CHAIN_KINDS.get(kind)
            if flatten is None:
                elements.append(self.primary(item, kind))
            else:
                todo.extend(reversed(flatten(self, item)))
        if len(elements) > MAX_CHAIN and _depth(elements) > MAX_CHAIN:
            self.fail(
                node,
                f"more than {MAX_CHAIN} operators are chained here",
                "name parts of it with definitions",
                code="nesting",
            )
        try:
            if any(isinstance(element, OpenConstruct) and element.label for element in elements[1:]):
                self._check_labels(elements)
            return nest(elements)
        except Conflict as conflict:
            if _is_in_theorem(node) and not any(isinstance(e, OpenConstruct) and e.label for e in elements):
                with suppress(Conflict):
                    return nest(elements, like_tlapm=True)  # ``semantics.readings`` warns of it
            self._fail_conflict(conflict)

    def _check_labels(self, elements: list[Element]) -> None:
        """Refuse a label that changes how the surrounding expression is parsed."""
        labels = [element for element in elements if isinstance(element, OpenConstruct) and element.label]
        try:
            without: Expr | None = nest([element for element in elements if element not in labels])
        except Conflict:
            without = None
        bare = [
            OpenConstruct(lambda body, span: body, element.span) if element in labels else element
            for element in elements
        ]
        if nest(bare) != without:
            self.fail(
                labels[-1].span,
                "this label would change how the expression is parsed",
                "put the labelled expression in parentheses",
                code="precedence",
            )

    def _fail_conflict(self, conflict: Conflict) -> NoReturn:
        left, right = conflict.left.operator, conflict.right.operator
        shown = [{"[": "[...]", "-.": "-"}.get(operator.name, operator.name) for operator in (left, right)]
        if left is right:
            message = f"{shown[0]} does not associate"
        elif {left.name, right.name} == {"/\\", "\\/"}:
            message = "/\\ and \\/ bind equally tightly"
        else:
            message = f"the precedences of {shown[0]} and {shown[1]} conflict"
        mistyped = right.name == "=" and conflict.left.span.line < conflict.right.span.line
        hint = "perhaps == was meant here" if mistyped else "add parentheses"
        self.fail(conflict.right.span, message, hint, code="precedence", label=f"after {shown[0]}")

    def _infix(self, node: Node) -> list[Node | Element]:
        left, symbol, right = node.named_children
        return [left, self._symbol(symbol, Fix.INFIX), right]

    def _prefix(self, node: Node) -> list[Node | Element]:
        symbol, operand = node.named_children
        return [self._symbol(symbol, Fix.PREFIX), operand]

    def _postfix(self, node: Node) -> list[Node | Element]:
        operand, symbol = node.named_children
        return [operand, self._symbol(symbol, Fix.POSTFIX)]

    def _symbol(self, node: Node, fix: Fix) -> ChainOperator:
        text = self.text(node)
        self.check_longest(node, text)
        name = "-." if text == "-" and fix is Fix.PREFIX else CANONICAL[text]
        return ChainOperator(OPERATORS[name], self.span(node))

    def _nonfix(self, node: Node) -> list[Node | Element]:
        # op(e): for a prefix operator, the operator before a parenthesis; else a plain application.
        children = node.named_children
        symbol = children[0]
        if symbol.type == "prefix_op_symbol":
            inner = self.expression(children[1])
            begin = self.span(node.children[1])
            return [self._symbol(symbol, Fix.PREFIX), ast.Paren(inner, span=join(begin, self.span(node)))]
        return [self.nonfix_application(node)]

    def _function_evaluation(self, node: Node) -> list[Node | Element]:
        function, bracket, *rest = node.children
        args = tuple(self.expression(child) for child in rest if child.is_named)
        span = join(self.span(bracket), self.span(rest[-1]))
        return [function, ChainOperator(OPERATORS["["], span, partial(ast.FnApp, args=args))]

    def _record_value(self, node: Node) -> list[Node | Element]:
        record, name = node.named_children
        build = partial(ast.Field, name=self.field_name(name))
        return [record, ChainOperator(OPERATORS["."], self.span(name), build)]

    def _quantification(self, node: Node) -> list[Node | Element]:
        quantifier, *middle, body = node.named_children
        text = self.text(quantifier)
        kind = {"\\AA": "\\AA", "\\EE": "\\EE", "\\E": "\\E", "\\exists": "\\E", "∃": "\\E"}.get(text, "\\A")
        return [OpenConstruct(partial(ast.Quant, kind, self.binds(middle)), self.span(quantifier)), body]

    def _choose(self, node: Node) -> list[Node | Element]:
        children = [child for child in node.named_children if child.type != "set_in"]
        intro, body = children[0], children[-1]
        domain = self.expression(children[1]) if len(children) == 3 else None
        bind = self._bind_group([intro], domain, self.span(intro))
        return [OpenConstruct(partial(ast.Choose, bind), self.span(node.children[0])), body]

    def _if(self, node: Node) -> list[Node | Element]:
        test, then, other = node.named_children
        build = partial(ast.If, self._inner(test), self._inner(then))
        return [OpenConstruct(build, self.span(node.children[0])), other]

    def _case(self, node: Node) -> list[Node | Element]:
        arms = [child for child in node.named_children if child.type != "case_box"]
        done: list[tuple[Expr, Expr]] = []
        for arm in arms[:-1]:
            test, _, value = arm.named_children
            done.append((self._inner(test), self._inner(value)))
        start = self.span(node.children[0])
        last = arms[-1]
        body = last.named_children[-1]
        if last.type == "other_arm":
            return [OpenConstruct(partial(ast.Case, tuple(done)), start), body]
        last_test = self._inner(last.named_children[0])

        def build(value: Expr, span: Span) -> Expr:
            return ast.Case((*done, (last_test, value)), None, span=span)

        return [OpenConstruct(build, start), body]

    def _let(self, node: Node) -> list[Node | Element]:
        *definitions, body = node.named_children
        self.enter(node)
        units = tuple(self.unit(unit) for unit in definitions)
        self.leave()
        return [OpenConstruct(partial(ast.LetIn, units), self.span(node.children[0])), body]

    def _label(self, node: Node) -> list[Node | Element]:
        children = [child for child in node.named_children if child.type != "label_as"]
        name, *params, body = children
        label = self.identifier(name)
        names = tuple(self.identifier(param) for param in params)
        return [OpenConstruct(partial(ast.Label, label, names), self.span(name), label=True), body]

    def _inner(self, node: Node) -> Expr:
        self.enter(node)
        result = self.expression(node)
        self.leave()
        return result

    def binds(self, nodes: list[Node]) -> tuple[ast.BindGroup, ...]:
        """The groups of a list of bounds; for a plain list of identifiers, a single unbounded group."""
        if nodes and nodes[0].type == "identifier":
            return (self._bind_group(nodes, None, join(self.span(nodes[0]), self.span(nodes[-1]))),)
        return tuple(self._bound(node) for node in nodes)

    def _bound(self, node: Node) -> ast.BindGroup:
        *intro, _, domain = node.named_children
        bound = self.expression(domain)
        return self._bind_group(intro, bound, join(self.span(node), bound.span))

    def _bind_group(self, names: list[Node], domain: Expr | None, span: Span) -> ast.BindGroup:
        if tupled := names[0].type == "tuple_of_identifiers":
            names = [child for child in names[0].named_children if child.type == "identifier"]
        return ast.BindGroup(
            tuple(self.identifier(name) for name in names),
            domain,
            tupled,
            tuple(self.span(name) for name in names),
            span=span,
        )


def _is_in_theorem(node: Node) -> bool:
    return node.type == "theorem" or (node.parent is not None and _is_in_theorem(node.parent))


def _depth(elements: list[Element]) -> int:
    r"""The maximum depth of a chain's expression. A run of /\ or of \/ counts as one list."""
    opened = row = longest = 0
    for item in elements:
        if isinstance(item, OpenConstruct):
            opened += 1
        elif isinstance(item, ChainOperator) and item.operator.name in ("/\\", "\\/"):
            row = 0
        elif isinstance(item, ChainOperator):
            row += 1
            longest = max(longest, row)
    return opened + longest


_Flatten = Callable[[Chains, Node], "list[Node | Element]"]

#: The node types in a chain, with the elements that they become.
_CHAIN_KINDS: Final[dict[str, _Flatten]] = {
    "bound_infix_op": Chains._infix,
    "bound_prefix_op": Chains._prefix,
    "bound_postfix_op": Chains._postfix,
    "bound_nonfix_op": Chains._nonfix,
    "function_evaluation": Chains._function_evaluation,
    "record_value": Chains._record_value,
    "bounded_quantification": Chains._quantification,
    "unbounded_quantification": Chains._quantification,
    "choose": Chains._choose,
    "if_then_else": Chains._if,
    "case": Chains._case,
    "let_in": Chains._let,
    "label": Chains._label,
}
