"""Replace macro calls by the statements of the macros.

Example: macro add(x, n) { x := x + n }     add(sum, a * b)     gives     sum := sum + (a * b)
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Final

from tlaverify.kernel.words import plural
from tlaverify.language.syntax.ast import Span
from tlaverify.language.syntax.pluscal.expressions import Expression, expression
from tlaverify.language.syntax.pluscal.parse import NotPlusCal
from tlaverify.language.syntax.pluscal.tokens import Token
from tlaverify.language.syntax.pluscal.tree import Algorithm, Block, Macro, Statement, statements_in

_BINDERS: Final = ("\\A", "\\E", "\\forall", "\\exists", "CHOOSE", "LAMBDA", "LET")
_HIDDEN: Final = "§"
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
        shown |= {parameter + _HIDDEN: _name(parameter) for parameter in macro.parameters}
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
                hidden[name] = _name(name + _HIDDEN)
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
    _refuse_capture(call, macro, given)
    found = [_with_arguments(statement, given) for statement in macro.body]
    found[0].label, found[0].label_origin = call.label, call.label_origin
    for statement in statements_in(found):
        statement.called_at = call.origin
    return found


def _refuse_capture(call: Statement, macro: Macro, given: Mapping[str, Expression]) -> None:
    """Raise NotPlusCal if a quantifier of the macro would bind a name in an argument."""
    for value in (value for statement in statements_in(macro.body) for value in statement.values):
        words = list(value.words)
        for name, scope in _list_declarations(words):
            inside = (given[words[place]] for place in scope if words[place] in given)
            if name not in given and any(_is_free(name, argument) for argument in inside):
                message = f"{call.names[0]} binds {name}, which would capture the {name} in an argument"
                raise NotPlusCal(message, call.origin, "rename one of them")


def _is_free(name: str, argument: Expression) -> bool:
    """Whether the argument uses the name outside its own declarations of it, and not as a field."""
    words = ["", *argument.words, ""]
    bound = {place for own, scope in _list_declarations(words) if own == name for place in scope}
    uses = (place for place, word in enumerate(words) if word == name and place not in bound)
    return not all(_is_field(words, place) for place in uses)


def _is_field(words: list[str], place: int) -> bool:
    before, after = words[place - 1], words[place + 1]
    return before == "." or (before in ("[", ",") and after in ("|->", ":"))


def _list_declarations(words: list[str]) -> Iterator[tuple[str, Sequence[int]]]:
    """Each bound name, with the places of its declaration and of the words in its scope."""
    for start, word in enumerate(words):
        if word not in (*_BINDERS, "[", "{"):
            continue
        outer, end = _list_unbracketed(words, start + 1)
        mark = {"[": "|->", "LET": "IN"}.get(word, ":")
        if not (marks := [place for place in outer if words[place] == mark]):
            continue
        head, body = range(start + 1, marks[0]), range(marks[0] + 1, end)
        if word == "{" and words[outer[0] + 1 : outer[0] + 2] != ["\\in"]:  # {e : x \in S}
            head, body = range(marks[-1] + 1, end), range(start + 1, marks[-1])
        for previous, place in pairwise([start, *outer]):
            if place not in head:
                continue
            is_listed = previous + 1 == head[0] or words[previous] == ","
            follows = words[place + 1 : place + 2]
            if follows == ["=="]:  # the parameters of a definition end before IN
                body = range(place, head.stop if words[place] == ")" else end)
            if follows == ["=="] or (word != "LET" and is_listed and follows in (["\\in"], [","], [":"])):
                # One name, or all those in <<x, y>> or in F(x, y).
                for own in range(previous + 1, place + 1):
                    if words[own].isidentifier():
                        yield words[own], [own, *body]


def _list_unbracketed(words: Sequence[str], start: int) -> tuple[list[int], int]:
    """The places from ``start`` on after which no further bracket is open, and the end of the expression."""
    depth, places = 0, list[int]()
    for place in range(start, len(words)):
        word = words[place]
        depth += (word in ("(", "[", "{", "<<", "IF")) - (word in (")", "]", "}", ">>", "ELSE"))
        if depth < 0 or (depth == 0 and word == "THEN"):
            return places, place
        if depth == 0:
            places.append(place)
    return places, len(words)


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
