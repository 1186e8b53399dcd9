"""Iterate over the nodes of a syntax tree."""

from collections.abc import Callable, Iterator
from functools import cache
from typing import Any, Final, get_type_hints

from tlaverify.kernel.structs import list_fields, replace
from tlaverify.language.syntax import ast

_LEAVES: Final = (ast.Span, str, str | None, int, bool)


@cache
def _list_parts(kind: type) -> tuple[str, ...]:
    """The fields of a node type that may hold nodes.  Reading all annotations would slow the start."""
    return tuple(name for name, type_ in get_type_hints(kind).items() if type_ not in _LEAVES)


def nodes(root: ast.Node) -> Iterator[ast.Node]:
    """The node and all nodes below it, in no particular order."""
    todo: list[object] = [root]
    while todo:
        n = todo.pop()
        if type(n) is tuple:
            todo.extend(n)
            continue
        if not isinstance(n, ast.Node):  # a name or a number
            continue
        yield n
        for name in _list_parts(type(n)):
            if part := getattr(n, name):
                todo.append(part)


def children(node: ast.Node) -> Iterator[ast.Node]:
    """The nodes directly below a node, in the order of its fields."""
    todo: list[object] = [getattr(node, name) for name in reversed(_list_parts(type(node)))]
    while todo:
        part = todo.pop()
        if type(part) is tuple:
            todo.extend(reversed(part))
        elif isinstance(part, ast.Node):
            yield part


def move_spans(part: Any, move: Callable[[ast.Span], ast.Span]) -> Any:
    """A copy of a syntax tree with other positions."""
    if isinstance(part, ast.Span):
        return move(part)
    if isinstance(part, tuple):
        return tuple(move_spans(item, move) for item in part)
    if isinstance(part, ast.Node):
        return type(part)(**{name: move_spans(getattr(part, name), move) for name in list_fields(part)})
    return part


def map_parts(node: ast.Node, change: Callable[[Any], Any]) -> ast.Node:
    """The node with changed values in the fields that may hold nodes; itself if they stay the same."""
    changed = {}
    for name in _list_parts(type(node)):
        if (old := getattr(node, name)) and (new := change(old)) is not old:
            changed[name] = new
    return replace(node, **changed) if changed else node
