"""Convert between files and places in them, and the protocol's URIs and positions.

The protocol counts lines from 0, and columns from 0 in UTF-16 units.
"""

from functools import lru_cache
from pathlib import Path

from lsprotocol import types
from pygls import uris

from tlaverify.kernel.sequent import Place


class TextLines:
    """The lines of a text.  Like the protocol, it splits them at LF, CR LF and single CR."""

    def __init__(self, text: str) -> None:
        self.lines = text.replace("\r\n", "\n").replace("\r", "\n").split("\n")

    def position(self, line: int, column: int) -> types.Position:
        """The protocol's position for a line and column that count characters from 1."""
        before = self.lines[line - 1][: column - 1] if 0 < line <= len(self.lines) else ""
        return types.Position(line - 1, len(before) + sum(c > "\uffff" for c in before))

    def range(self, place: Place) -> types.Range:
        """The range of a place, without trailing spaces."""
        line, column = place.end_line, place.end_column
        while (line, column) > (place.line, place.column):
            before = self.lines[line - 1][: column - 1].rstrip() if line <= len(self.lines) else ""
            if before:
                column = len(before) + 1
                break
            line -= 1
            column = len(self.lines[line - 1]) + 1 if line else 1
        end = max((line, column), (place.line, place.column))
        return types.Range(self.position(place.line, place.column), self.position(*end))

    def column(self, position: types.Position) -> int:
        """The column of a position, in characters from 1."""
        line = self.lines[position.line] if position.line < len(self.lines) else ""
        units = 0
        for number, character in enumerate(line):
            if units >= position.character:
                return number + 1
            units += 2 if character > "\uffff" else 1
        return len(line) + 1


@lru_cache(maxsize=8)
def text_of(text: str) -> TextLines:
    """The lines of a module's text; cached, because many requests use them."""
    return TextLines(text)


def range_of(place: Place) -> types.Range:
    """The range of a place in a file whose text is not available; columns are not converted."""
    start = types.Position(place.line - 1, place.column - 1)
    return types.Range(start, types.Position(place.end_line - 1, place.end_column - 1))


def lines_of(where: types.Range) -> tuple[int, int]:
    """The first and the last line, from 1, of a selection."""
    first, last = where.start.line + 1, where.end.line + 1
    return first, last - 1 if last > first and not where.end.character else last


def path_of(uri: str) -> Path:
    return Path(uris.to_fs_path(uri) or uri)
