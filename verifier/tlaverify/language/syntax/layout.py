"""Move tokens that end bulleted lists, so that the grammar's scanner recognises the end.

In TLA+, an item of a bulleted list ends when the next token cannot continue its expression.  So the next
definition may be to the right of the previous one's bullets, even on the same line.  The same is true for
PROVE, DEF, EXCEPT and the [] of CASE.  But the scanner ends a list only at a token that is not to the right
of its bullets.  Before and after::

    A == /\\ P                A == /\\ P
         /\\ Q  B == R            /\\ Q
                             B
                                 == R

The moved token stays to the right of the bullets of enclosing lists, which remain open.  The text after it
keeps its column.  ``Insertions`` maps offsets in the new text back to the old one.

Source: the TLA+ tools' parser SANY, whose grammar ignores line breaks except for bullets.
"""

import re
from collections.abc import Iterator
from itertools import pairwise, zip_longest
from typing import Final

from msgspec import Struct

from tlaverify.language.syntax.operators import (
    CANONICAL,
    KEYWORD_OPERATORS,
    LONGEST_SYMBOL,
    OPERATORS,
    PROOF_WORDS,
    RESERVED,
    UNIT_WORDS,
    Fix,
)


class Insertions(Struct, frozen=True):
    """Texts to insert into a text at ascending offsets."""

    at: tuple[int, ...] = ()
    texts: tuple[str, ...] = ()

    def __bool__(self) -> bool:
        return bool(self.at)

    def apply(self, text: str) -> str:
        bounds = [0, *self.at, len(text)]
        parts = [text[begin:end] for begin, end in pairwise(bounds)]
        return "".join(part + more for part, more in zip_longest(parts, self.texts, fillvalue=""))

    def original(self, offset: int) -> int:
        """Map an offset in the new text to the old one."""
        if not self.at:
            return offset
        grown = 0
        for at, text in zip(self.at, self.texts, strict=True):
            if offset <= at + grown:
                break
            grown += min(len(text), offset - at - grown)
        return offset - grown


NOTHING: Final = Insertions()


_TOKEN = re.compile(rf'"(?:[^"\\\n]|\\.)*"|(?<!<)<(?:\d+|[*+])>\w*\.*|[\w]+|{LONGEST_SYMBOL.pattern}|[^\s]')
_STEP = re.compile(r"<(?:\d|[*+]>)")
_OPENING: Final = {")": "(", "]": "[", "}": "{", ">>": "<<", "⟩": "⟨", ">>_": "<<", "]_": "[", "⟩_": "⟨"}
_OPENERS: Final = frozenset(_OPENING.values())
_BULLETS: Final = {"/\\": "/\\", "∧": "/\\", "\\/": "\\/", "∨": "\\/"}
_LISTS: Final = frozenset(_BULLETS.values())
_DEFINES: Final = frozenset({"==", "≜"})
# Tokens that end everything that is open: the start of a unit, of a proof or of a step.
_UNIT_WORDS: Final = UNIT_WORDS | PROOF_WORDS


class _Open(Struct, frozen=True):
    """An open construct: a bulleted list, a bracket, LET, IF or CASE."""

    what: str
    column: int


_Stack = tuple[_Open, ...]


class _Token(Struct, frozen=True):
    text: str
    start: int
    column: int
    open: _Stack  # the constructs that are open at the token's start


def end_lists(text: str) -> Insertions:
    """Insert line breaks around each token that ends a list but is to the right of its bullets.

    This is a heuristic over tokens.  It is applied only to texts that the grammar refused, and only changes
    where expressions end.
    """
    at: list[int] = []
    texts: list[str] = []
    for token, outer in _ends(text):
        column = max((o.column + 1 for o in outer if o.what in _LISTS), default=0)
        end = token.start + len(token.text)
        at += (token.start, end)
        texts += ("\n" + " " * column, "\n" + " " * (token.column + len(token.text)))
    return Insertions(tuple(at), tuple(texts))


def _ends(text: str) -> Iterator[tuple[_Token, _Stack]]:
    """Tokens that end lists but are to the right of their bullets, each with the enclosing constructs."""
    tokens: list[_Token] = []
    opened: _Stack = ()
    operand = False
    line = 0
    for match in _TOKEN.finditer(text):
        word, start = match[0], match.start()
        line = max(line, text.rfind("\n", line, start) + 1)
        column = start - line
        bullet = _BULLETS.get(word)
        while opened and _left_of(opened[-1], column, bullet):
            opened = opened[:-1]
        token = _Token(word, start, column, opened)
        tokens.append(token)
        outer = _around(token, tokens, operand)
        if outer is not None:
            first, opened = outer
            if any(o.what in _LISTS for o in first.open[len(opened) :]):
                yield first, opened
        elif bullet is not None and not operand and not (opened and opened[-1] == _Open(bullet, column)):
            opened = (*opened, _Open(bullet, column))
        else:
            opened = _after(opened, word, column)
        operand = _ends_operand(word, operand)


def _around(token: _Token, tokens: list[_Token], operand: bool) -> tuple[_Token, _Stack] | None:
    """Locate the construct that an expression-ending token, other than a bracket, belongs to.

    Returns the construct's first token and the enclosing constructs that stay open; None for other tokens.
    """
    word = token.text
    if word in _DEFINES:
        head = _head(tokens)
        return None if head is None else (head, _down_to_let(head.open))
    if word == "INSTANCE" and len(tokens) > 1 and tokens[-2].text not in {"LOCAL", *_DEFINES}:
        return token, ()
    if word in ("PROVE", "DEF", "DEFS"):
        return token, ()
    if word == "EXCEPT":
        return token, _down_to(token.open, "[")
    if word in ("[]", "□") and operand:
        return token, _down_to(token.open, "CASE")
    return None


def _down_to_let(opened: _Stack) -> _Stack:
    """The constructs that enclose a definition: up to its LET, if no bracket is open."""
    count = len(opened)
    while count and opened[count - 1].what in (*_LISTS, "CASE"):
        count -= 1
    return opened[:count] if not count or opened[count - 1].what == "LET" else opened


def _left_of(top: _Open, column: int, bullet: str | None) -> bool:
    """Whether a token in this column ends the innermost construct."""
    return top.what in _LISTS and (column < top.column or (column == top.column and bullet != top.what))


def _after(opened: _Stack, token: str, column: int) -> _Stack:
    """The constructs that are open after a token other than a bullet."""
    if token in _OPENERS or token in ("LET", "IF", "CASE"):
        return (*opened, _Open(token, column))
    if token in _UNIT_WORDS or token.startswith(("====", "----")) or _STEP.match(token):
        return ()
    closes = _OPENING.get(token) or {"IN": "LET", "ELSE": "IF"}.get(token)
    if closes is not None:
        return _down_to(opened, closes, drop=1)
    if token == "THEN":
        return _down_to(opened, "IF")
    if token == ",":
        return _down_to(opened, *_OPENERS)
    return opened


def _down_to(opened: _Stack, *what: str, drop: int = 0) -> _Stack:
    for count in range(len(opened), 0, -1):
        if opened[count - 1].what in what:
            return opened[: count - drop]
    return opened


def _ends_operand(token: str, before: bool) -> bool:
    """Whether a token can end an expression; ``before`` is the answer for the previous token."""
    if token[0].isalnum() or token[0] in '_"':
        return token not in RESERVED
    operator = OPERATORS.get(CANONICAL.get(token, ""))
    if operator is not None and operator.fix is Fix.POSTFIX:
        return before
    return token in _OPENING or token == "@"


def _head(tokens: list[_Token]) -> _Token | None:
    """The first token on the left side of the last definition."""
    at = len(tokens) - 2
    if at >= 0 and tokens[at].text in (")", "]"):
        at = _matching(tokens, at) - 1
        return tokens[at] if at >= 0 and _is_name(tokens[at]) else None
    if at < 0:
        return None
    if not _is_name(tokens[at]):  # x ^+ ==
        return tokens[at - 1] if at > 0 and _is_name(tokens[at - 1]) else None
    if at > 0 and tokens[at - 1].text == "-.":
        return tokens[at - 1]
    infix = at > 1 and _is_operator(tokens[at - 1]) and _is_name(tokens[at - 2])
    if infix and at > 2 and _ends_operand(tokens[at - 3].text, True):  # P  x ++ y ==
        return tokens[at - 2]
    return tokens[at]


def _matching(tokens: list[_Token], at: int) -> int:
    wanted, depth = _OPENING[tokens[at].text], 0
    closing = tokens[at].text
    while at >= 0:
        depth += (tokens[at].text == closing) - (tokens[at].text == wanted)
        if depth == 0:
            return at
        at -= 1
    return -1


def _is_name(token: _Token) -> bool:
    return (token.text[0].isalnum() or token.text[0] == "_") and token.text not in RESERVED


def _is_operator(token: _Token) -> bool:
    operator = OPERATORS.get(CANONICAL.get(token.text, ""))
    return operator is not None and operator.fix is Fix.INFIX and token.text not in KEYWORD_OPERATORS
