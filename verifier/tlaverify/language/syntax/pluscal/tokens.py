"""Split a PlusCal algorithm into the same tokens as its translator.

>>> [token.text for token in tokens('x[i] := "a b" (* one *) ; \\\\* two')]
['x', '[', 'i', ']', ':=', '"a b"', ';']
"""

import re
from bisect import bisect_left
from typing import Final

from msgspec import Struct

from tlaverify.language.syntax.ast import NOWHERE, Span

_SYMBOLS: Final = (
    ">>_", "⟩_", "]_", "<<", ">>", "<>", "[]", "^+", "^*", "^#", "=>", "<=>", "~>", "-+->", "/\\", "\\/",
    "||", "&&", "++", "--", "**", "//", "^^", "|-", "|=", "-|", "=|", "<:", ":>", ":=", "::=", "(+)",
    "(-)", "(.)", "(/)", "(\\X)", "/=", "=<", "<=", ">=", "->", "|->", "<-", "==", "..", "...", "$$",
    "??", "%%", "##", "@@", "!!", "-.",
)  # fmt: skip
"""The multi-character tokens."""

_TOKEN: Final = re.compile(
    r'(?=\S)(?:"(?:\\.|[^"\\])*"|\\[bBoOhH]\d+|\\[A-Za-z]+|[WS]F_|\w+|'
    + "|".join(re.escape(symbol) for symbol in sorted(_SYMBOLS, key=len, reverse=True))
    + r"|\S)"
)
_BESIDE: Final = re.compile(r'"(?:\\.|[^"\\\n])*"|\\\*[^\n]*|\(\*|\*\)')
_INSIDE: Final = re.compile(r"\(\*|\*\)")


class Token(Struct, eq=False):
    """A token (strings with their quotes), its current or new column, and its line, both from 0.

    origin  where the user wrote it; NOWHERE if the translation has added it.
    """

    text: str
    column: int
    line: int = 0
    origin: Span = NOWHERE

    @property
    def end(self) -> int:
        """The column after the token."""
        return self.column + len(self.text)


def tokens(text: str) -> list[Token]:
    """The tokens of the text, up to the end of the enclosing comment."""
    found, written = [], text.split("\n")
    for number, line in enumerate(_without_comments(text.expandtabs()).split("\n")):
        has_tabs = "\t" in written[number]
        for match in _TOKEN.finditer(line, len(line) - len(line.lstrip())):
            start, end = match.span()
            if has_tabs:
                start, end = (_count_characters(written[number], column) for column in (start, end))
            origin = Span(number + 1, start + 1, number + 1, end + 1)
            found.append(Token(match[0], match.start(), number, origin))
    return found


def _count_characters(line: str, expanded: int) -> int:
    """The number of characters before the one that is at offset ``expanded`` once tabs are expanded."""
    return bisect_left(range(len(line)), expanded, key=lambda n: len(line[:n].expandtabs()))


def _without_comments(text: str) -> str:
    """The text up to an unmatched ``*)``, with comments blanked."""
    out, at, depth = [], 0, 0
    while edge := (_INSIDE if depth else _BESIDE).search(text, at):
        piece = text[at : edge.start()]
        out.append(re.sub(r"[^\n]", " ", piece) if depth else piece)
        at = edge.end()
        if edge[0] == "*)" and not depth:
            return "".join(out)
        depth += {"(*": 1, "*)": -1}.get(edge[0], 0)
        out.append(edge[0] if edge[0][0] == '"' else " " * len(edge[0]))
    return "".join((*out, text[at:]))
