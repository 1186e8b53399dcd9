"""Write the instances of a proof as one line, and read them again, so that the gate repeats no search."""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Final

from tlaverify.encodings import smt
from tlaverify.encodings.instantiation import GroundInstance
from tlaverify.encodings.smt import Expr

_ARITHMETIC: Final = (smt.PLUS, smt.MINUS, smt.TIMES, smt.DIV, smt.MOD, smt.LE)
_OPERATORS: Final = (smt.APPLY, smt.LITERAL, *_ARITHMETIC, smt.ITE, smt.AND, smt.OR, smt.NOT, smt.EQ)
_SORTS: Final = (smt.U, smt.INT, smt.BOOL)


def write_instances(problems: Sequence[Sequence[GroundInstance]]) -> str:
    """A JSON array of the terms, which refer to earlier ones by number, and of each problem's instances."""
    numbers: dict[Expr, int] = {}
    terms: list[list[object]] = []

    def number(e: Expr) -> int:
        if e not in numbers:
            terms.append([_OPERATORS.index(e.op), e.name, _SORTS.index(e.sort), *map(number, e.args)])
            numbers[e] = len(terms) - 1
        return numbers[e]

    rows = [[[number(atom), *map(number, own)] for atom, own in problem] for problem in problems]
    return json.dumps([terms, rows], separators=(",", ":"))


def read_instances(line: str) -> list[list[GroundInstance]]:
    """The result may be anything if the line is damaged: ``GroundProblem.write`` checks each instance."""
    terms: list[Expr] = []
    try:
        written, rows = json.loads(line)
        for op, name, sort, *args in written:
            terms.append(Expr(_OPERATORS[op], tuple(terms[n] for n in args), _SORTS[sort], str(name)))
        return [[GroundInstance(terms[atom], tuple(terms[n] for n in own)) for atom, *own in p] for p in rows]
    except (ValueError, TypeError, LookupError, RecursionError):
        return []
