"""Blocks of text that keep their alignment, and remember where each piece comes from.

>>> print(beside("A == ", bullets("/\\\\", ["x", "y"])).text)
A == /\\ x
     /\\ y
"""

from __future__ import annotations

import textwrap
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Final

from tlaverify.language.syntax.ast import NOWHERE, Span
from tlaverify.language.syntax.pluscal.expressions import Expression

_LIST_WIDTH: Final = 60


@dataclass(frozen=True, slots=True)
class TextBox:
    """Lines of pieces.  A piece is a text and its origin in the algorithm."""

    lines: list[list[tuple[str, Span]]]

    @property
    def text(self) -> str:
        return "\n".join("".join(text for text, _ in line).rstrip() for line in self.lines)

    def at(self, origin: Span) -> TextBox:
        """Give this origin to the pieces that have none."""
        return TextBox([[(text, own if own.line else origin) for text, own in line] for line in self.lines])

    def origin_of(self, span: Span) -> Span:
        """The part of the algorithm that a span of ``text`` comes from."""
        first = self._origin_at(span.line, span.column)
        last = self._origin_at(span.end_line, span.end_column - 1)
        if last < first or last.line - first.line > span.end_line - span.line:  # a macro and its argument
            return first
        return Span(first.line, first.column, last.end_line, last.end_column)

    def _origin_at(self, line: int, column: int) -> Span:
        pieces = self.lines[min(max(line, 1), len(self.lines)) - 1]
        for text, origin in pieces:
            column -= len(text)
            if column <= 0:
                return origin
        return pieces[-1][1]


Part = TextBox | Expression | str


def beside(*parts: Part) -> TextBox:
    """Begin each part where the last line of the previous one ends."""
    lines: list[list[tuple[str, Span]]] = [[]]
    for part in parts:
        indent = " " * sum(len(text) for text, _ in lines[-1])
        for number, line in enumerate(_lines(part)):
            if number:
                lines.append([(indent, NOWHERE)])
            lines[-1] += line
    return TextBox(lines)


def above(*parts: Part) -> TextBox:
    return TextBox([line for part in parts for line in beside(part).lines])


def bullets(bullet: str, parts: Iterable[Part]) -> TextBox:
    return above(*(beside(f"{bullet} ", part) for part in parts))


def joined(separator: str, parts: Iterable[Part]) -> TextBox:
    return beside(*[piece for part in parts for piece in (separator, part)][1:])


def listed(names: Iterable[str]) -> str:
    """The names with commas, on as many lines as they need."""
    return textwrap.fill(", ".join(names), _LIST_WIDTH, break_long_words=False)


def _lines(part: Part) -> Iterator[list[tuple[str, Span]]]:
    if isinstance(part, TextBox):
        yield from part.lines
    elif isinstance(part, str):
        yield from ([(line, NOWHERE)] for line in part.split("\n"))
    else:
        for line in part.lines:
            pieces, end = [], 0
            for token in line:
                pieces.append((" " * (token.column - end) + token.text, token.origin))
                end = token.end
            yield pieces
