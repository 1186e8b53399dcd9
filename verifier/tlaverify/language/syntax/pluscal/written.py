"""Write an algorithm as the record whose checksum the translator computes.

The record has the format of AST.tla, the input of an early translator that was written in TLA+.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from tlaverify.language.syntax.pluscal.expressions import Expression
from tlaverify.language.syntax.pluscal.tree import (
    Algorithm,
    Block,
    Declaration,
    Statement,
    Unit,
    before_label,
    steps,
)

_NEWLINE: Final = "\v"
"""A newline after which the text is indented.  Newlines in expressions are not indented."""

_LAYOUTS: Final = {
    "uniprocess": (
        '[type     |-> "uniprocess", ', ' name  |-> "{}", ', " decls  |-> {},", " defs   |-> {},",
        " prcds  |-> {},", " body  |-> {}]",
    ),
    "multiprocess": (
        '[type    |-> "multiprocess", ', ' name  |-> "{}", ', " decls |-> {},", " defs  |-> {},",
        " prcds |-> {},", " procs |-> {}]",
    ),
    "procedure": (
        '[name   |-> "{}", ', "minusLabels |-> {}, plusLabels |->{}, proceduresCalled |->{},",
        " params |-> {},", " decls  |-> {},", " body   |-> {}]",
    ),
    "process": (
        '[name   |-> "{}",',
        ' fairness |-> "{}", minusLabels |-> {}, plusLabels |->{}, proceduresCalled |->{},',
        " eqOrIn |-> {},", " id     |-> {},", " decls  |-> {},", " body   |-> {}]",
    ),
    "declaration": ('[var |-> "{}", eqOrIn |-> {}, val |-> {}]',),
    "step": ('[label |-> "{}",', " stmts |-> {}]"),
    "while": ('[type    |-> "while", ', " test    |-> {},", " labDo   |-> {},", " unlabDo |-> {}]"),
    "assignment": ('[type |-> "assignment",', " ass  |-> {}]"),
    "target": ('[lhs |-> [var |-> "{}", sub |-> {}],', " rhs |-> {}]"),
    "if": ('[type    |-> "if", ', " test    |-> {},", " then |-> {},", " else |-> {}]"),
    "either": ('[type |-> "either", ', " ors  |-> {}]"),
    "with": (
        '[type   |-> "with", ', ' var    |-> "{}",', " eqOrIn |-> {},", " exp    |-> {},",
        " do     |-> {}]",
    ),
    "when": ('[type |-> "when", ', " exp |-> {}]"),
    "print": ('[type |-> "print", ', " exp |-> {}]"),
    "assert": ('[type |-> "assert", ', " exp |-> {}]"),
    "skip": ('[type |-> "skip"]',),
    "labelIf": (
        '[type      |-> "labelIf",', " test      |-> {},", " unlabThen |-> {},", " labThen   |-> {},",
        " unlabElse |-> {},", " labElse   |-> {}]", "",
    ),
    "labelEither": ('[type    |-> "labelEither",', " clauses |-> {}]", ""),
    "clause": ("[unlabOr |-> {},", " labOr   |-> {}]", ""),
    "call": ('[type     |-> "call",', ' returnTo |-> "",', ' to       |-> "{}",', " args     |-> {}]"),
    "return": ('[type |-> "return", from |-> "{}"]',),
    "callReturn": (
        '[type     |-> "callReturn",', ' from     |-> "{}",', ' to       |-> "{}",', "args     |-> {}]",
        "             ",
    ),
    "callGoto": (
        '[type     |-> "callGoto",', ' after    |-> "{}",', ' to       |-> "{}",', "args     |-> {}]",
        "             ",
    ),
    "goto": ('[type |-> "goto",  to |-> "{}"]',),
}  # fmt: skip
"""The lines of each kind of node.  A nested value is indented to its first column."""


def written(algorithm: Algorithm, *, fairness: str = "unfair", columns: bool = True) -> str:
    """The algorithm as text.

    fairness  the fairness of processes that do not specify it
    columns   whether ``/\\`` and ``\\/`` are written with their columns
    """
    return _Writer(fairness, columns).algorithm(algorithm).replace(_NEWLINE, "\n")


class _Writer:
    def __init__(self, fairness: str, columns: bool) -> None:
        self._fairness = fairness
        self._columns = columns

    def algorithm(self, algorithm: Algorithm) -> str:
        variables = self._declarations(algorithm.variables)
        definitions = self._expression(algorithm.definitions)
        procedures, processes = map(self._units, (algorithm.procedures, algorithm.processes))
        if algorithm.processes:
            return _laid_out("multiprocess", algorithm.name, variables, definitions, procedures, processes)
        body = self._steps(algorithm.body)
        return _laid_out("uniprocess", algorithm.name, variables, definitions, procedures, body)

    def _units(self, units: Iterable[Unit]) -> str:
        return _sequence(self._unit(unit) for unit in units)

    def _unit(self, unit: Unit) -> str:
        labels = [_names(unit.minus), _names(unit.plus), _names(unit.called)]
        inner = [self._declarations(unit.variables), self._steps(unit.body)]
        if unit.identity is None:
            return _laid_out("procedure", unit.name, *labels, self._declarations(unit.parameters), *inner)
        sign, value = unit.identity
        fair = unit.fair or self._fairness
        return _laid_out("process", unit.name, fair, *labels, _sign(sign), self._expression(value), *inner)

    def _declarations(self, found: Iterable[Declaration]) -> str:
        return _sequence(
            _laid_out("declaration", d.name, _sign(d.sign), self._expression(d.value)) for d in found
        )

    def _steps(self, block: Block) -> str:
        return _sequence(_laid_out("step", label, self._statements(found)) for label, found in steps(block))

    def _statements(self, block: Block) -> str:
        return _sequence(self._statement(statement) for statement in block)

    def _parts(self, block: Block) -> tuple[str, str]:
        """The statements before the first label, and the steps after it."""
        at = before_label(block)
        return self._statements(block[:at]), self._steps(block[at:])

    def _statement(self, statement: Statement) -> str:
        kind, names, blocks = statement.kind, statement.names, statement.blocks
        values = [self._expression(value) for value in statement.values]
        match kind:
            case "assignment":
                each = zip(names, values[::2], values[1::2], strict=True)
                return _laid_out(kind, _sequence(_laid_out("target", *target) for target in each))
            case "while":
                unlabelled, labelled = self._parts(blocks[0])
                return _laid_out(kind, values[0], labelled, unlabelled)
            case "labelIf":
                return _laid_out(kind, values[0], *self._parts(blocks[0]), *self._parts(blocks[1]))
            case "either":
                return _laid_out(kind, _sequence(map(self._statements, blocks), "<< ", " >>"))
            case "labelEither":
                clauses = (_laid_out("clause", *self._parts(block)) for block in blocks)
                return _laid_out(kind, _sequence(clauses))
            case "with":
                return _laid_out(kind, names[0], _sign(names[1]), values[0], self._statements(blocks[0]))
            case "call" | "callReturn" | "callGoto":
                return _laid_out(kind, *reversed(names), _sequence(values))
        return _laid_out(kind, *names, *values, *map(self._statements, blocks))

    def _expression(self, expression: Expression) -> str:
        out, between = ["<< "], ""
        for number, line in enumerate(expression.lines):
            out.append("\n" if number else "")
            for token in line:
                text = token.text
                if text[0] == '"':
                    text = f'"\\"", "{text[1:-1]}", "\\""'
                elif text in ("/\\", "\\/"):
                    column = f"(col{token.column}) " if self._columns else ""
                    text = f'"{column}{text}"'.replace("\\", "\\\\")
                else:
                    text = f'"\\{text}"' if text[0] == "\\" else f'"{text}"'
                out.append(between + text)
                between = ", "
        return "".join((*out, " >>"))


def _laid_out(kind: str, *values: str) -> str:
    pieces = _NEWLINE.join(_LAYOUTS[kind]).split("{}")
    out, column = [pieces[0]], _width(pieces[0], 0)
    for value, piece in zip(values, pieces[1:], strict=True):
        out += (_indented(value, column), piece)
        column = _width(piece, column)
    return "".join(out)


def _width(piece: str, before: int) -> int:
    """The column after a piece of the layout."""
    _, newline, line = piece.rpartition(_NEWLINE)
    return len(line) if newline else before + len(line)


def _indented(text: str, columns: int) -> str:
    return text.replace(_NEWLINE, _NEWLINE + " " * columns)


def _sequence(values: Iterable[str], left: str = "<<", right: str = ">>") -> str:
    return left + _indented(f", {_NEWLINE}".join(values), len(left)) + right


def _names(names: Iterable[str]) -> str:
    return "<<" + ", ".join(f'"{name}"' for name in names) + ">>"


def _sign(sign: str) -> str:
    return '"="' if sign == "=" else '"\\\\in"'
