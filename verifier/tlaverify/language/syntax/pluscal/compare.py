"""Compare two translations by their parsed definitions.

Layout, parentheses, and the nesting of conjunctions and of disjunctions never count.  Versions of the
official translator also differ in the order of variables, in how they write UNCHANGED, and in whether
``Terminating`` has a name.  No such difference changes the behaviours.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Any, Final

from msgspec import Struct

from tlaverify.language.syntax import ast
from tlaverify.language.syntax.walk import map_parts, nodes

_JUNCTIONS: Final = ("/\\", "\\/")
_PROCESSES: Final = (ast.BindGroup(("self",), ast.OpApp((ast.Name("ProcSet"),))),)
_TRUE: Final = ast.OpApp((ast.Name("TRUE"),))
_ASSERTION: Final = re.compile(r"Failure of assertion at line \d+, column \d+.*")
INLINED: Final = "Terminating"
"""Old translators write this disjunct of Next without a name."""
_NAMES_AT_END: Final = re.compile(r"<< \w+(?:,\s+\w+)* >>$", re.MULTILINE)


class Difference(Struct, frozen=True):
    """The declaration or definition ``name`` differs.  A span is None if that side lacks it."""

    name: str
    expected: ast.Span | None
    actual: ast.Span | None


def is_same_text(one: str, other: str) -> bool:
    """Whether two definitions differ at most in trailing spaces, and in where a tuple of names is wrapped."""

    def unwrap(text: str) -> str:
        trimmed = "\n".join(line.rstrip(" ") for line in text.split("\n"))
        return _NAMES_AT_END.sub(lambda names: " ".join(names[0].split()), trimmed)

    return unwrap(one) == unwrap(other)


def differences(expected: Sequence[ast.Unit], actual: Sequence[ast.Unit]) -> list[Difference]:
    """The names with different meanings in a new translation and in the ``actual`` one."""
    ours, theirs = _meanings(expected), _meanings(actual)
    found = []
    for name in ours | theirs:
        one, other = ours.get(name), theirs.get(name)
        if one and other and one != other:
            one, other = _narrow(one, other)
        if one != other:
            found.append(Difference(name, one.span if one else None, other.span if other else None))
    return found


def counterpart(span: ast.Span, expected: Sequence[ast.Unit], actual: Sequence[ast.Unit]) -> ast.Span | None:
    """The span in ``expected`` of the smallest node of ``actual`` around ``span``, if they agree there."""
    ours, found = _meanings(expected), None
    for name, theirs in _meanings(actual).items():
        if _contains(theirs.span, span) and ours.get(name) == theirs:
            smallest = theirs.span
            for one, other in zip(nodes(ours[name]), nodes(theirs), strict=True):
                if _contains(smallest, other.span) and _contains(other.span, span):
                    found, smallest = one.span, other.span
    return found


def _contains(outer: ast.Span, inner: ast.Span) -> bool:
    begins = (outer.line, outer.column) <= (inner.line, inner.column)
    return begins and (inner.end_line, inner.end_column) <= (outer.end_line, outer.end_column)


def flatten(part: Any) -> Any:
    """A syntax tree without parentheses, and with one flat list for nested conjunctions or disjunctions."""
    if isinstance(part, tuple):
        return tuple(map(flatten, part))
    match part:
        case ast.Paren(body):
            return flatten(body)
        case ast.Junction(op, items) | ast.OpApp((ast.Name(op, items),)) if op in _JUNCTIONS and items:
            return _junction(op, flatten(items), part.span)
        case ast.Node():
            return map_parts(part, flatten)
    return part


def _junction(op: str, items: Iterable[ast.Expr], span: ast.Span) -> ast.Expr:
    flat = [*(item.items if isinstance(item, ast.Junction) and item.op == op else [item]) for item in items]
    return flat[0] if len(flat) == 1 else ast.Junction(op, tuple(flat), span=span)


def _meanings(units: Sequence[ast.Unit]) -> dict[str, ast.Node]:
    """The translator's ``Terminating`` is the last one, and counts as a part of Next.  A user's stays."""
    pairs, inlined = list(_named(flatten(tuple(units)))), {}
    terminating, step = dict(pairs).get(INLINED), dict(pairs).get("Next")
    if isinstance(terminating, ast.OpDef) and step and ast.Name(INLINED) in nodes(step):
        inlined[INLINED] = terminating.body
        pairs.remove((INLINED, terminating))
    return {name: _normalise(node, inlined if name == "Next" else {}) for name, node in pairs}


def _named(units: Sequence[ast.Unit]) -> Iterator[tuple[str, ast.Node]]:
    unnamed = 0
    for unit in units:
        match unit:
            case ast.VariableDecl(declared):
                yield from ((f"the variable {one.name}", one) for one in declared)
            case ast.ConstantDecl(declared):
                yield from ((f"the constant {one.name}", one) for one in declared)
            case ast.OpDef(name) | ast.FnDef(name):
                yield name, unit
            case ast.Separator():
                pass
            case _:
                unnamed += 1
                yield f"unnamed declaration {unnamed}", unit


def _normalise(part: Any, inlined: dict[str, ast.Expr]) -> Any:
    if isinstance(part, tuple):
        return tuple(_normalise(item, inlined) for item in part)
    if not isinstance(part, ast.Node):
        return part
    node = map_parts(part, lambda inner: _normalise(inner, inlined))
    match node:
        case ast.OpApp((ast.Name(name, ()),)) if name in inlined:
            node = _normalise(inlined[name], {})
        case ast.StringLiteral(text) if _ASSERTION.fullmatch(text):
            node = ast.StringLiteral("Failure of assertion", span=node.span)
        case ast.OpApp((ast.Name("=", (ast.OpApp((ast.Name("'", (new,)),)), old)),)) if new == old:
            node = _unchanged([old], node.span)
        case ast.OpApp((ast.Name("UNCHANGED", (ast.Tuple(items),)),)):
            node = _unchanged(items, node.span)
        case ast.OpDef("Init", (), ast.Junction(op, items)):  # the order of the declarations does not count
            node = _junction(op, sorted(items, key=repr), node.span)
        case ast.OpDef("vars", (), ast.Tuple(items)):
            node = _unchanged(items, node.span)
        case ast.FnCons(binds, ast.Case(((_, ast.StringLiteral() as label),), None)) if binds == _PROCESSES:
            node = ast.FnCons(binds, label, span=node.span)  # the first pc, if there is one kind of process
        case ast.Junction("/\\", items):  # an empty branch gets no TRUE from the official translator
            node = _junction("/\\", [item for item in items if item != _TRUE] or [_TRUE], node.span)
        case ast.Junction(op, items):
            node = _junction(op, items, node.span)
    return node


def _unchanged(items: Iterable[ast.Expr], span: ast.Span) -> ast.Expr:
    each = (ast.OpApp((ast.Name("UNCHANGED", (item,), span=span),), span=span) for item in items)
    return _junction("/\\", sorted(each, key=repr), span)


def _narrow(one: ast.Node, other: ast.Node) -> tuple[ast.Node, ast.Node]:
    """The first parts in which two different nodes differ."""
    if type(one) is type(other) and getattr(one, "name", None) == getattr(other, "name", None):
        for left, right in zip(_children(one), _children(other), strict=False):
            if left != right:
                return _narrow(left, right)
    return one, other


def _children(node: ast.Node) -> Iterator[ast.Node]:
    for value in node.list_parts():
        parts = value if isinstance(value, tuple) else (value,)
        yield from (part for part in parts if isinstance(part, ast.Node))
