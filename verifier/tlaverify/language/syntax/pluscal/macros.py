"""Replace macro calls by the statements of the macros.

Example: macro add(x, n) { x := x + n }     add(sum, a * b)     gives     sum := sum + (a * b)
"""

from __future__ import annotations

from collections.abc import Mapping

from tlaverify.language.syntax.pluscal.expressions import Expression
from tlaverify.language.syntax.pluscal.parse import NotPlusCal
from tlaverify.language.syntax.pluscal.tree import Algorithm, Block, Macro, Statement


def expand_macros(algorithm: Algorithm) -> None:
    """Expand all calls.  A macro may call earlier macros.  Raises NotPlusCal."""
    before: dict[str, Macro] = {}
    for name, macro in algorithm.macros.items():
        _expand(macro.body, before)
        before[name] = macro
    for unit in (*algorithm.procedures, *algorithm.processes):
        _expand(unit.body, before)
    _expand(algorithm.body, before)


def _expand(block: Block, macros: Mapping[str, Macro]) -> None:
    found: Block = []
    for statement in block:
        for inner in statement.blocks:
            _expand(inner, macros)
        found += _called(statement, macros) if statement.kind == "macro" else [statement]
    block[:] = found


def _called(call: Statement, macros: Mapping[str, Macro]) -> Block:
    macro = macros.get(call.names[0])
    if macro is None or len(macro.parameters) != len(call.values):
        raise NotPlusCal(f"there is no such macro: {call.names[0]}")
    given = dict(zip(macro.parameters, call.values, strict=True))
    found = [_with_arguments(statement, given) for statement in macro.body]
    if found:
        found[0].label = call.label
    return found


def _with_arguments(statement: Statement, given: Mapping[str, Expression]) -> Statement:
    values = [value.copy() for value in statement.values]
    for value in values:
        value.replace(given)
    blocks = [[_with_arguments(inner, given) for inner in block] for block in statement.blocks]
    names = list(statement.names)
    if statement.kind == "assignment":
        for n, name in enumerate(names):
            if name in given:  # the argument may be ``x[i]``
                target = given[name].copy()
                names[n] = target.lines[0][0].text
                target.drop_first()
                target.append(values[2 * n])
                values[2 * n] = target
    return Statement(statement.kind, names, values, blocks)
