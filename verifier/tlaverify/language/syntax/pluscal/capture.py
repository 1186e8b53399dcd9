"""Find the names in a macro's arguments that a binder in its body would capture.

Example: macro m(v) { await \\E n \\in S : v > n }     m(n + 1)     captures     n
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from typing import Final

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.pluscal.boxes import Part, beside
from tlaverify.language.syntax.pluscal.expressions import Expression
from tlaverify.language.syntax.pluscal.tree import Statement
from tlaverify.language.syntax.source import Source
from tlaverify.language.syntax.walk import children

HIDDEN: Final = "§"
"""Marks a name in a called macro, so that the caller's parameter of that name does not capture it."""

_Use = tuple[str, frozenset[str]]
"""An occurrence of a name, and the names that are bound there."""


def find_captured(
    statement: Statement, given: Mapping[str, Expression], outer: Sequence[str] = ()
) -> set[str]:
    """The names that get another binder if the arguments in ``given`` replace the parameters.

    ``outer`` has the variables of the macro's ``with`` statements around it.
    """
    # An argument may be an infix operator, without which the body is no expression.
    symbols = {name: a for name, a in given.items() if a.single and not re.match(r"\w", a.single.text)}
    uses: list[_Use] = []
    if statement.kind == "assignment":
        uses += ((target, frozenset()) for target in statement.names)
    for index, value in enumerate(statement.values):
        body = value.copy()
        body.replace(symbols)
        is_subscript = statement.kind == "assignment" and index % 2 == 0
        uses += _list_uses("<<>>" if is_subscript else "", body)
    captured: set[str] = set()
    for name, inner in uses:
        if others := inner.union(outer) - {name}:
            # A bound name that is a parameter gets the name of its argument.
            bound = {"".join(given[other].words) if other in given else other for other in others}
            captured |= bound & (_list_free(given[name]) if name in given else {name})
    if statement.kind == "with":
        outer = (*outer, statement.names[0])
    for block in statement.blocks:
        for nested in block:
            captured |= find_captured(nested, given, outer)
    return captured


def _list_free(argument: Expression) -> set[str]:
    return {name for name, bound in _list_uses(argument) if name not in bound}


def _list_uses(*parts: Part) -> Sequence[_Use]:
    # The replacement has the same width, so lists of conjuncts stay aligned.
    return _read_uses(beside("E == ", *parts).text.replace(HIDDEN, "_"))


@lru_cache(maxsize=1024)
def _read_uses(definition: str) -> Sequence[_Use]:
    try:
        module = parse_module(Source("", f"---- MODULE M ----\n{definition}\n====\n"))
    except DiagnosticError:
        return ()  # the translation has the same error, and it is reported there
    return tuple(_walk(module, frozenset()))


def _walk(node: ast.Node, bound: frozenset[str]) -> Iterator[_Use]:
    if isinstance(node, ast.Name):
        yield node.name, bound
    parts = list(children(node))
    declared = [name for part in parts if isinstance(part, ast.BindGroup) for name in part.names]
    declared += [part.name for part in parts if isinstance(part, ast.Arity)]
    if isinstance(node, ast.FnDef):
        declared.append(node.name)
    inner = bound.union(declared)
    for part in parts:
        yield from _walk(part, bound if isinstance(part, ast.BindGroup) else inner)
        if isinstance(part, ast.RecursiveDecl):
            inner = inner.union(op.name for op in part.ops)
        elif isinstance(part, ast.OpDef | ast.FnDef | ast.InstanceDef) and part.name:
            inner |= {part.name}
