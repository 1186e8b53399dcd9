"""Blocks of text that keep their alignment, and remember where each piece comes from.

>>> print(beside("A == ", bullets("/\\\\", ["x", "y"])).text)
A == /\\ x
     /\\ y
"""

import textwrap
from collections.abc import Iterable
from functools import cached_property
from typing import Final

from msgspec import Struct

from tlaverify.language.syntax.ast import NOWHERE, Span
from tlaverify.language.syntax.pluscal.expressions import Expression

_LIST_WIDTH: Final = 60

type _Line = list[tuple[str, Span]]
"""Pieces of text, each with its origin in the algorithm."""


class TextBox(Struct, frozen=True, dict=True):
    """Parts beside or above each other.  They are laid out only once, however deeply boxes are nested.

    origin  that of the pieces that have none.
    """

    parts: tuple[Part, ...]
    is_vertical: bool = False
    origin: Span = NOWHERE

    @cached_property
    def lines(self) -> list[_Line]:
        lines: list[_Line] = [[]]
        _lay_out(self, lines, 0, NOWHERE)
        return lines

    @cached_property
    def text(self) -> str:
        return "\n".join("".join([text for text, _ in line]).rstrip() for line in self.lines)

    def at(self, origin: Span) -> TextBox:
        """Give this origin to the pieces that have none."""
        return TextBox((self,), origin=origin)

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
    return TextBox(parts)


def above(*parts: Part) -> TextBox:
    return TextBox(parts, is_vertical=True)


def bullets(bullet: str, parts: Iterable[Part]) -> TextBox:
    return above(*(beside(f"{bullet} ", part) for part in parts))


def joined(separator: str, parts: Iterable[Part]) -> TextBox:
    return beside(*[piece for part in parts for piece in (separator, part)][1:])


def listed(names: Iterable[str]) -> str:
    """The names with commas, on as many lines as they need."""
    return textwrap.fill(", ".join(names), _LIST_WIDTH, break_long_words=False)


def _lay_out(part: Part, lines: list[_Line], column: int, origin: Span) -> int:
    """Continue the last line, which ends at the column.  Returns where the new last line ends."""
    end = column
    if isinstance(part, TextBox):
        origin = part.origin if part.origin.line else origin
        for number, inner in enumerate(part.parts):
            if number and part.is_vertical:
                lines.append([(" " * column, origin)])
                end = column
            end = _lay_out(inner, lines, end, origin)
    elif isinstance(part, str):
        for number, text in enumerate(part.split("\n")):
            if number:
                lines.append([(" " * column, origin)])
            lines[-1].append((text, origin))
            end = column + len(text)
    else:
        for number, tokens in enumerate(part.lines):
            if number:
                lines.append([(" " * column, origin)])
            end, previous = column, 0
            for token in tokens:
                text = " " * (token.column - previous) + token.text
                lines[-1].append((text, token.origin if token.origin.line else origin))
                end, previous = end + len(text), token.end
    return end
