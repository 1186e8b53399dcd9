"""Expressions of an algorithm: lines of tokens that stay aligned when names in them are replaced."""

from collections.abc import Collection, Mapping
from itertools import takewhile
from typing import Final

from msgspec import Struct

from tlaverify.language.syntax.pluscal.tokens import Token, tokens

_Line = list[Token]
_FIELD: Final = (":", "|->", "↦")


class Expression(Struct, eq=False):
    """Lines of tokens.  ``anchors`` has, for each line, the token above that determines its indentation."""

    lines: list[_Line]
    anchors: list[tuple[Token, int] | None]

    @property
    def single(self) -> Token | None:
        """The only token, if there is just one."""
        return self.lines[0][0] if len(self.lines) == 1 and len(self.lines[0]) == 1 else None

    @property
    def words(self) -> list[str]:
        return [token.text for line in self.lines for token in line]

    def copy(self) -> Expression:
        """A copy with new tokens, moved to the left margin."""
        return _at_margin([[Token(t.text, t.column, t.line, t.origin) for t in line] for line in self.lines])

    def replace(self, given: Mapping[str, Expression]) -> None:
        """Replace names by expressions, in parentheses unless the expression is a single token."""
        marked = self.named(given)
        if not marked:
            return
        if self.single and not given[self.single.text].single:
            new = given[self.single.text].copy()
            self.lines, self.anchors = new.lines, new.anchors
            return
        lines, anchors = self.lines, self.anchors
        self.lines, self.anchors = [], []
        for line, anchor in zip(lines, anchors, strict=True):
            self.lines.append([])
            self.anchors.append(anchor)
            end = shift = 0  # where the previous token ended, and how far it has moved
            for token in line:
                gap, end, old = token.column - end, token.end, token.column
                token.column = gap + (self.lines[-1][-1].end if self.lines[-1] else 0)
                if len(lines) > 1:  # a bullet that moved less than an earlier one could take in its lines
                    token.column = max(token.column, old + shift)
                    shift = token.column - old
                self.lines[-1].append(token)
                if token in marked:
                    self._put(token, given[token.text])
        self._follow_anchors()

    def drop_first(self) -> None:
        """Remove the first token."""
        del self.lines[0][0]
        new = _at_margin(self.lines)
        self.lines, self.anchors = new.lines, new.anchors

    def append(self, other: Expression) -> None:
        """Add another expression at the end of this one."""
        if not self.lines or not other.lines:
            self.lines, self.anchors = self.lines + other.lines, self.anchors + other.anchors
            return
        self._extend(other)
        self._follow_anchors()

    def _extend(self, other: Expression) -> None:
        """Continue the last line with the tokens of ``other``.  Neither may be empty."""
        width = self.lines[-1][-1].end
        for token in other.lines[0]:
            token.column += width
        self.lines[-1] += other.lines[0]
        self.lines += other.lines[1:]
        self.anchors += other.anchors[1:]

    def named(self, names: Collection[str]) -> set[Token]:
        """The tokens with one of these names, except names of fields."""
        every = [token for line in self.lines for token in line]
        found, at = set[Token](), 0
        if {token.text for token in every}.isdisjoint(names):
            return found
        while at < len(every):
            text = every[at].text
            if text == ".":
                at += 2
            elif text in ("[", ",") and at + 2 < len(every) and every[at + 2].text in _FIELD:
                at += 3
            else:
                if text in names:
                    found.add(every[at])
                at += 1
        return found

    def _put(self, token: Token, value: Expression) -> None:
        """Replace the token, which must be the last one so far, by the value."""
        if value.single:
            token.text = value.single.text
            if value.single.origin.line:
                token.origin = value.single.origin
            return
        token.text = "("
        self._extend(value.copy())
        self.lines[-1].append(Token(")", self.lines[-1][-1].end, origin=token.origin))

    def _follow_anchors(self) -> None:
        """Move each line by as many columns as the token above that determines its indentation."""
        for number, (line, anchor) in enumerate(zip(self.lines, self.anchors, strict=True)):
            if anchor:
                above, column = anchor
                for token in line:
                    token.column += above.column - column
                self.anchors[number] = above, above.column


def expression(found: list[Token]) -> Expression:
    """The expression with these tokens, each on its line."""
    lines: list[_Line] = [[] for _ in range(found[0].line, found[-1].line + 1)] if found else []
    for token in found:
        lines[token.line - found[0].line].append(token)
    return _at_margin(lines)


def expression_of(text: str) -> Expression:
    """An expression that the translation adds."""
    return expression([Token(token.text, token.column, token.line) for token in tokens(text)])


def _at_margin(lines: list[_Line]) -> Expression:
    """The lines without empty ones at the start and end, moved to the left margin."""
    while lines and not lines[0]:
        del lines[0]
    while lines and not lines[-1]:
        del lines[-1]
    margin = min((line[0].column for line in lines if line), default=0)
    for line in lines:
        for token in line:
            token.column -= margin
    return Expression(lines, [_anchor(lines, number) for number in range(len(lines))])


def _anchor(lines: list[_Line], number: int) -> tuple[Token, int] | None:
    """Find the token that a line is aligned with, and that token's column.

    It is the last token that starts at or left of the line's indentation, on the nearest line above that has
    such a token.
    """
    if lines[number]:
        column = lines[number][0].column
        for above in reversed(lines[:number]):
            if above and above[0].column <= column:
                *_, token = takewhile(lambda t: t.column <= column, above)
                return token, token.column
    return None
