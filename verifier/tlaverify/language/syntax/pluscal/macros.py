"""Replace macro calls by the statements of the macros.

Example: macro add(x, n) { x := x + n }     add(sum, a * b)     gives     sum := sum + (a * b)
"""

from collections.abc import Mapping
from typing import Final

from tlaverify.kernel.words import plural
from tlaverify.language.syntax.ast import Span
from tlaverify.language.syntax.pluscal.expressions import Expression, expression
from tlaverify.language.syntax.pluscal.parse import NotPlusCal
from tlaverify.language.syntax.pluscal.tokens import Token
from tlaverify.language.syntax.pluscal.tree import Algorithm, Block, Macro, Statement, statements_in

HIDDEN: Final = "§"
"""Marks a name in a called macro, so that the caller's parameter of that name does not capture it."""


def expand_macros(algorithm: Algorithm) -> list[tuple[Span, str]]:
    """Expand all calls.  A macro may call earlier macros.  Raises NotPlusCal.

    Returns a warning for each call in which ``pcal.trans`` lets a parameter capture a name.
    """
    before: dict[str, Macro] = {}
    warnings: list[tuple[Span, str]] = []
    shown: dict[str, Expression] = {}
    for name, macro in algorithm.macros.items():
        if not macro.body:
            raise NotPlusCal(f"the macro {name} has no statement")
        for statement in statements_in(macro.body):
            if statement.label:
                raise NotPlusCal("a macro cannot contain a label", statement.label_origin)
        if len(set(macro.parameters)) < len(macro.parameters):
            raise NotPlusCal(f"two parameters of {name} have the same name", macro.body[0].origin)
        _expand(macro.body, _hide_captured(name, before, algorithm, warnings), {})
        shown |= {parameter + HIDDEN: _name(parameter) for parameter in macro.parameters}
        before[name] = macro
    for body in algorithm.bodies:
        _expand(body, before, shown)
    return warnings


def _hide_captured(
    caller: str, macros: Mapping[str, Macro], algorithm: Algorithm, warnings: list[tuple[Span, str]]
) -> dict[str, Macro]:
    """The macros as ``caller`` sees them.  Adds to ``warnings``."""
    outer, found = algorithm.macros[caller], dict(macros)
    replaced = _replaced_parameters(caller, algorithm)
    variables = {d.name for d in algorithm.variables}.union(*(unit.declared for unit in algorithm.units))
    for statement in statements_in(outer.body):
        if statement.kind == "with" and statement.names[0] in replaced:
            raise NotPlusCal(
                f"{statement.names[0]} is a parameter of {caller}", statement.origin, "rename it"
            )
        if statement.kind != "macro" or (inner := macros.get(called := statement.names[0])) is None:
            continue
        inside, hidden = [*statements_in(inner.body)], {}
        for name in sorted({n for s in inside for n in s.mentioned(replaced)} - {*inner.parameters}):
            what = f"replaces {name} in {called} by the argument of {caller}"
            if name in variables or any(s.kind == "with" and s.names[0] == name for s in inside):
                hidden[name] = _name(name + HIDDEN)
                warnings.append((statement.origin, f"pcal.trans {what}; our translation does not"))
            else:  # the name may have no other meaning
                warnings.append((statement.origin, f"the translation {what}"))
        found[called] = Macro(inner.parameters, [_with_arguments(s, hidden) for s in inner.body])
    return found


def _replaced_parameters(name: str, algorithm: Algorithm) -> set[str]:
    """The parameters of a macro, except those for which each call passes the parameter's own name."""
    bodies = (*algorithm.bodies, *(macro.body for macro in algorithm.macros.values()))
    calls = (s for s in statements_in(*bodies) if s.kind == "macro" and s.names[0] == name)
    direct = set(statements_in(*algorithm.bodies))
    return {
        parameter
        for call in calls
        for parameter, value in zip(algorithm.macros[name].parameters, call.values, strict=False)
        if value.words != [parameter] or call not in direct
    }


def _name(text: str) -> Expression:
    return expression([Token(text, 0)])


def _expand(block: Block, macros: Mapping[str, Macro], shown: Mapping[str, Expression]) -> None:
    found: Block = []
    for statement in block:
        for inner in statement.blocks:
            _expand(inner, macros, shown)
        found += _called(statement, macros, shown) if statement.kind == "macro" else [statement]
    block[:] = found


def _called(call: Statement, macros: Mapping[str, Macro], shown: Mapping[str, Expression]) -> Block:
    macro = macros.get(call.names[0])
    if macro is None:
        raise NotPlusCal(f"there is no macro {call.names[0]}", call.origin, "a procedure needs the word call")
    if len(macro.parameters) != len(call.values):
        raise NotPlusCal(f"{call.names[0]} takes {plural(len(macro.parameters), 'argument')}", call.origin)
    given = dict(zip(macro.parameters, call.values, strict=True), **shown)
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
