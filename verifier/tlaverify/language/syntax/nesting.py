"""Build the expression tree of a flat chain of operators and operands, using the published precedences.

The grammar's own tree is not used: it parses ``~(a) = c`` as ``(~a) = c`` and accepts ``a = b = c``.  A chain
has the operands and operators in the order of the text.  ``nest`` builds the tree, or raises ``Conflict`` if
the language requires parentheses.

Source: "Specifying Systems", section 15.2.1: if the precedence ranges of two operators around an operand
overlap, the expression is illegal, unless both are the same left-associative operator.
"""

from collections.abc import Callable, Sequence

from msgspec import Struct

from tlaverify.language.syntax import ast
from tlaverify.language.syntax.ast import Expr, Span
from tlaverify.language.syntax.operators import BY_THE_BOOK, Fix, OperatorSyntax


class ChainOperator(Struct, frozen=True):
    """A prefix, infix or postfix operator in a chain.

    ``[e1, ..., en]`` after a function and ``.f`` after a record count as postfix operators.  Their ``build``
    creates the node from the operand and the keyword argument ``span``.
    """

    operator: OperatorSyntax
    span: Span
    build: Callable[..., Expr] | None = None


class OpenConstruct(Struct, frozen=True):
    """The first part of a construct whose last part extends to the right as far as possible.

    Examples are ``\\A x \\in S :``, ``IF p THEN e ELSE``, ``LET ... IN`` and ``lab ::``.  ``build`` creates
    the node from the last part and the keyword argument ``span``.
    """

    build: Callable[..., Expr]
    span: Span
    label: bool = False


Element = Expr | ChainOperator | OpenConstruct
Chain = Sequence[Element]


class Conflict(Exception):
    """Two operators that must be separated by parentheses."""

    def __init__(self, left: ChainOperator, right: ChainOperator) -> None:
        super().__init__(f"{left.operator.name} {right.operator.name}")
        self.left = left
        self.right = right


def join(first: Span, last: Span) -> Span:
    """The span from the start of ``first`` to the end of ``last``."""
    return Span(first.line, first.column, last.end_line, last.end_column)


def nest(chain: Chain, *, like_tlapm: bool = False) -> Expr:
    """Build the expression of a chain.

    The order of operands and operators must be as in the grammar (operands between infix operators, and so
    on).  Raises Conflict.

    like_tlapm  whether ``=>`` groups to the right, and a mix of conjunctions and disjunctions to the left.
    """
    rest = list(chain)
    for index in range(len(chain) - 1, -1, -1):
        if isinstance(element := chain[index], OpenConstruct):
            last = _nest_closed(rest[index + 1 :], like_tlapm)
            rest[index:] = [element.build(last, span=join(element.span, last.span))]
    return _nest_closed(rest, like_tlapm)


#: The pending operators below the current operand: prefix operators, and infix ones with their left operand.
_Pending = list[tuple[ChainOperator, Expr | None]]


def _nest_closed(chain: Sequence[Element], like_tlapm: bool) -> Expr:
    pending: _Pending = []
    operand: Expr | None = None
    for element in chain:
        if isinstance(element, ChainOperator):
            operator = element.operator
            if operator.fix is Fix.PREFIX:
                _check_minus(pending, element)
                pending.append((element, None))
                continue
            assert operand is not None
            operand = _reduce(pending, operand, element, like_tlapm)
            if operator.fix is Fix.INFIX:
                pending.append((element, operand))
                operand = None
            elif element.build is not None:
                operand = element.build(operand, span=join(operand.span, element.span))
            else:
                operand = _application(element, operand)
        else:
            assert not isinstance(element, OpenConstruct)
            operand = element
    assert operand is not None
    while pending:
        operand = _close(pending, operand)
    return operand


def _check_minus(pending: _Pending, symbol: ChainOperator) -> None:
    # SANY restricts only this prefix operator on the left: a * -b is refused, a + -b is not.
    if symbol.operator.name == "-." and pending and pending[-1][0].operator.low > symbol.operator.high:
        raise Conflict(pending[-1][0], symbol)


def _reduce(pending: _Pending, operand: Expr, right: ChainOperator, like_tlapm: bool) -> Expr:
    """Apply the pending operators that bind the operand more tightly than the operator to its right."""
    while pending:
        left = pending[-1][0]
        if (left.operator.name, right.operator.name) in BY_THE_BOOK:
            break
        if left.operator.low > right.operator.high or (
            left.operator is right.operator and left.operator.left
        ):
            operand = _close(pending, operand)
        elif left.operator.high < right.operator.low:
            break
        elif like_tlapm and {left.operator.name, right.operator.name} == {"/\\", "\\/"}:
            operand = _close(pending, operand)
        elif like_tlapm and left.operator.name == right.operator.name == "=>":
            break
        else:
            raise Conflict(left, right)
    return operand


def _close(pending: _Pending, operand: Expr) -> Expr:
    symbol, left = pending.pop()
    if left is None:
        return _application(symbol, operand)
    if symbol.operator.name == "\\X":
        factors = left.factors if isinstance(left, ast.Times) else (left,)
        return ast.Times((*factors, operand), span=join(left.span, operand.span))
    return _application(symbol, left, operand)


def _application(symbol: ChainOperator, *args: Expr) -> Expr:
    first = args[0].span if symbol.operator.fix is not Fix.PREFIX else symbol.span
    last = args[-1].span if symbol.operator.fix is not Fix.POSTFIX else symbol.span
    name = ast.Name(symbol.operator.name, args, span=symbol.span)
    return ast.OpApp((name,), span=join(first, last))
