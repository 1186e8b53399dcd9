"""Compare an algorithm with its translation, step by step.

The comparison ignores layout, UNCHANGED, and the parentheses, bullets and primes that the translator adds:

Example: a: x := y + 1  matches  a == /\\ pc = "a" /\\ x' = y + 1 /\\ pc' = "b" /\\ UNCHANGED y
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from itertools import groupby, takewhile
from typing import Final

from tlaverify.language.syntax.pluscal.control import AtomicStep
from tlaverify.language.syntax.pluscal.expressions import Expression
from tlaverify.language.syntax.pluscal.tokens import Token, tokens
from tlaverify.language.syntax.pluscal.tree import Algorithm, Block, Declaration, Statement, Unit

_DEFINITION: Final = re.compile(r"^(\w+)(?:\(self\))? ==", re.MULTILINE)
_UNCHANGED: Final = re.compile(
    r"/\\ UNCHANGED (?:<<[^>]*>>|\w+)|\b(\w+)' = \1 *(?=\n\s*(?:/\\|\\/|ELSE\b|\n)|\s*\Z)"
)
_PLACE: Final = re.compile(r',\s*"Failure of assertion at [^"]*"')
_ADDED: Final = frozenset({"/\\", "\\/", "(", ")"})
_NOT_ACTIONS: Final = frozenset({"Init", "Next", "Spec", "Terminating", "Termination"})

_Text = Iterator[str | Token]


def first_difference(algorithm: Algorithm, actions: Iterable[AtomicStep], translation: str) -> int | None:
    """The first line of the algorithm that the translation contradicts (0 if unknown); None if they agree."""
    begin = re.search(r"^ProcSet ==" if algorithm.processes else r"^Init ==", translation, re.MULTILINE)
    at = begin.start() if begin else len(translation)
    before, after = translation[:at], translation[at:]
    text = _PLACE.sub("", _UNCHANGED.sub("", after))
    heads = list(_DEFINITION.finditer(text))
    ends = [*(head.start() for head in heads[1:]), len(text)]
    parts = {head[1]: _texts(text[head.end() : end]) for head, end in zip(heads, ends, strict=True)}
    control = "stack" if algorithm.procedures else "pc"  # the last variable in Init
    parts["Init"] = [*takewhile(lambda text: text != control, parts.get("Init", []))]
    definitions = [token for line in algorithm.definitions.lines for token in line]
    if " ".join(t.text for t in definitions if t.text != "'") not in " ".join(_texts(before)):
        return definitions[0].line
    says, names = _Expected(algorithm), {unit.name for unit in (*algorithm.procedures, *algorithm.processes)}
    expected = {"Init": says.init()} | {action.name: says.action(action) for action in actions}
    if algorithm.processes:
        expected["ProcSet"] = says.processes()
    for name, part in expected.items():
        line = _differs(list(part), parts.get(name, []))
        if line is not None:
            return line
    return 0 if parts.keys() - expected.keys() - names - _NOT_ACTIONS else None


def _texts(text: str) -> list[str]:
    return [token.text for token in tokens(text) if token.text != "'"]


def _differs(expected: list[str | Token], actual: list[str]) -> int | None:
    """The line of the first token that differs."""
    line = at = 0
    before = ""
    for token in expected:
        text = token if isinstance(token, str) else token.text
        if text == "'":
            continue
        line = line if isinstance(token, str) else token.line
        while at < len(actual) and actual[at] != text:
            if actual[at] == "[" and before in ("pc", "stack"):  # an index for a process
                at = _closing(actual, at)
            elif actual[at] not in _ADDED:
                return line
            at += 1
        if at == len(actual):
            return line
        before, at = text, at + 1
    return None if _ADDED.issuperset(actual[at:]) else line


def _closing(actual: list[str], at: int) -> int:
    """The index of the bracket that closes the one at ``at``."""
    depth = 0
    for end in range(at, len(actual)):
        depth += (actual[end] == "[") - (actual[end] == "]")
        if not depth:
            return end
    return len(actual)


class _Expected:
    """The expected translation of each part, as tokens."""

    def __init__(self, algorithm: Algorithm) -> None:
        self._algorithm = algorithm
        units = (*algorithm.procedures, *(unit for unit in algorithm.processes if _is_set(unit)))
        local = (d.name for unit in units for d in (*unit.parameters, *unit.variables))
        self._local = frozenset(local if algorithm.processes else ())
        self._self: list[str | Token] = ["self"]

    def processes(self) -> _Text:
        """The set of all processes."""
        for number, unit in enumerate(self._algorithm.processes):
            members = _identity(unit)
            yield from (*(["\\cup"] if number else []), *(members if _is_set(unit) else ["{", *members, "}"]))

    def init(self) -> _Text:
        """The initial values of all variables but ``stack`` and ``pc``."""
        several = bool(self._algorithm.processes)
        for declaration in self._algorithm.variables:
            yield from self._initially(declaration)
        for unit in self._algorithm.procedures:
            for declaration in (*unit.parameters, *unit.variables):
                yield from self._initially(declaration, ["ProcSet"] if several else [])
        for unit in self._algorithm.processes:
            for declaration in unit.variables:
                yield from self._initially(declaration, _identity(unit) if _is_set(unit) else [])

    def _initially(self, declaration: Declaration, members: Iterable[str | Token] = ()) -> _Text:
        yield from (declaration.name, declaration.sign)
        self._self = ["self"]
        if not members:
            yield from (token for line in declaration.value.lines for token in line)
        elif declaration.sign == "=":
            yield from ("[", "self", "\\in", *members, "|->", *self._value(declaration.value), "]")
        else:
            self._self = ["CHOOSE", "self", "\\in", *members, ":", "TRUE"]
            yield from ("[", *members, "->", *self._value(declaration.value), "]")

    def action(self, action: AtomicStep) -> _Text:
        """One step."""
        one = action.unit and action.unit.identity and not _is_set(action.unit)
        self._self = _identity(action.unit) if action.unit and one else ["self"]
        if action.label:
            yield from ("pc", "=", f'"{action.label}"')
        yield from self._block(action.block)

    def _value(self, expression: Expression) -> _Text:
        local = expression.named(self._local)
        for token in (token for line in expression.lines for token in line):
            yield token
            if token in local:
                yield from ("[", *self._self, "]")

    def _block(self, block: Block) -> _Text:
        for statement in block:
            yield from self._statement(statement)

    def _statement(self, statement: Statement) -> _Text:
        names, values, blocks = statement.names, statement.values, statement.blocks
        match statement.kind:
            case "assignment":
                pairs = zip(names, values[::2], values[1::2], strict=True)
                for name, parts in groupby(sorted(pairs, key=lambda part: part[0]), key=lambda part: part[0]):
                    yield from self._assigned(name, [(subscript, value) for _, subscript, value in parts])
            case "if":
                yield from ("IF", *self._value(values[0]), "THEN", *self._block(blocks[0]), "ELSE")
                yield from self._block(blocks[1]) if blocks[1] else ("TRUE",)
            case "either":
                for block in blocks:
                    yield from self._block(block)
            case "with" if names[1] == "=":
                yield from ("LET", names[0], "==", *self._value(values[0]), "IN", *self._block(blocks[0]))
            case "with":
                yield from ("\\E", names[0], "\\in", *self._value(values[0]), ":", *self._block(blocks[0]))
            case "skip":
                yield "TRUE"
            case kind:
                yield from {"print": ("PrintT",), "assert": ("Assert",)}.get(kind, ())
                yield from self._value(values[0])

    def _assigned(self, name: str, parts: list[tuple[Expression, Expression]]) -> _Text:
        """``x' = e``, or ``x' = [x EXCEPT ![self][i] = e]``."""
        local = name in self._local or (
            bool(self._algorithm.processes) and name in ("pc", "stack") and len(parts) == 1
        )
        (subscript, value), *others = parts
        if not (local or subscript.lines or others):
            if value.single is None or value.single.text != name:  # such an assignment changes nothing
                yield from (name, "=", *self._value(value))
            return
        yield from (name, "=", "[", name, "EXCEPT")
        for number, (subscript, value) in enumerate(parts):
            yield from (*([","] if number else []), "!", *(["[", *self._self, "]"] if local else []))
            yield from (*self._value(subscript), "=", *self._value(value))
        yield "]"


def _identity(unit: Unit) -> list[str | Token]:
    return [token for line in unit.identity[1].lines for token in line] if unit.identity else []


def _is_set(unit: Unit) -> bool:
    return unit.identity is not None and unit.identity[0] != "="
