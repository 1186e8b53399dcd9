"""Replace macro calls by the statements of the macros.

Example: macro add(x, n) { x := x + n }     add(sum, a * b)     gives     sum := sum + (a * b)
"""

from __future__ import annotations

from collections.abc import Mapping

from tlaverify.kernel.words import plural
from tlaverify.language.syntax.pluscal.expressions import Expression
from tlaverify.language.syntax.pluscal.parse import NotPlusCal
from tlaverify.language.syntax.pluscal.tree import Algorithm, Block, Macro, Statement, statements_in


def expand_macros(algorithm: Algorithm) -> None:
    """Expand all calls.  A macro may call earlier macros.  Raises NotPlusCal."""
    before: dict[str, Macro] = {}
    for name, macro in algorithm.macros.items():
        if not macro.body:
            raise NotPlusCal(f"the macro {name} has no statement")
        for statement in statements_in(macro.body):
            if statement.label:
                raise NotPlusCal("a macro cannot contain a label", statement.label_origin)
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
    if macro is None:
        raise NotPlusCal(f"there is no macro {call.names[0]}", call.origin, "a procedure needs the word call")
    if len(macro.parameters) != len(call.values):
        raise NotPlusCal(f"{call.names[0]} takes {plural(len(macro.parameters), 'argument')}", call.origin)
    given = dict(zip(macro.parameters, call.values, strict=True))
    found = [_with_arguments(statement, given) for statement in macro.body]
    found[0].label, found[0].label_origin = call.label, call.label_origin
    for statement in statements_in(found):
        statement.called_at = call.origin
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
    return Statement(statement.kind, names, values, blocks, origin=statement.origin)
