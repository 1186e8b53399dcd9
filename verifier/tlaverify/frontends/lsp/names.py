"""The names in a text: find their occurrences, and renumber steps."""

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache

from lsprotocol import types
from msgspec import Struct

from tlaverify.frontends.lsp.text import TextLines
from tlaverify.obligations.step_outline import StepOutline

_TOKEN = re.compile(r'"(?:[^"\\\n]|\\.)*"|\\\*[^\n]*|\(\*|\*\)|(?<!<)<\d+>\w+|\w+')


class Word(Struct, frozen=True):
    """An identifier or a step name such as ``<1>2``; line and column count from 1."""

    text: str
    line: int
    column: int

    @property
    def is_step(self) -> bool:
        return self.text.startswith("<")

    def range(self, text: TextLines) -> types.Range:
        return types.Range(
            text.position(self.line, self.column), text.position(self.line, self.column + len(self.text))
        )


@lru_cache(maxsize=8)
def words(text: TextLines) -> tuple[Word, ...]:
    """All names outside comments and strings, except names of record fields."""
    return tuple(_words(text))


def _words(text: TextLines) -> Iterator[Word]:
    depth = 0
    for number, line in enumerate(text.lines, 1):
        for match in _TOKEN.finditer(line):
            token = match[0]
            depth += (token == "(*") - (token == "*)" and depth > 0)
            if depth or token[0] in '"\\(*':
                continue
            field = line[: match.start()].endswith(".") or re.match(r"\s*\|->", line[match.end() :])
            if not field:
                yield Word(token, number, match.start() + 1)


def word_at(text: TextLines, position: types.Position) -> Word | None:
    line, column = position.line + 1, text.column(position)
    here = (w for w in words(text) if w.line == line and w.column <= column <= w.column + len(w.text))
    return next(here, None)


def occurrences(text: TextLines, word: Word, theorems: tuple[StepOutline, ...]) -> list[Word]:
    """The occurrences of the name, including this one.

    For a step name, only those in the proof that contains the step.
    """
    lines = range(1, len(text.lines) + 1)
    if word.is_step:
        proof = step_list(theorems, word)
        if proof is None:
            return [word]
        lines = range(proof.place.line, proof.place.end_line + 1)
    return [w for w in words(text) if w.text == word.text and w.line in lines]


def replace_words(text: TextLines, uses: Sequence[Word], new: str) -> str:
    """``uses`` are in the order of the text."""
    lines = [*text.lines]
    for word in reversed(uses):
        line, start = lines[word.line - 1], word.column - 1
        lines[word.line - 1] = line[:start] + new + line[start + len(word.text) :]
    return "\n".join(lines)


def list_around(steps: tuple[StepOutline, ...], line: int) -> Iterator[StepOutline]:
    """The theorem and the steps that contain the line, the outermost first."""
    while around := next((s for s in steps if s.place.line <= line <= s.place.end_line), None):
        yield around
        steps = around.children


def step_list(theorems: tuple[StepOutline, ...], word: Word) -> StepOutline | None:
    """The theorem or step whose proof contains the step that ``word`` refers to."""
    proofs = reversed([*list_around(theorems, word.line)])
    return next((p for p in proofs if any(word.text in (c.name, c.alias) for c in p.children)), None)


def renumber_steps(text: TextLines, proof: StepOutline) -> Mapping[Word, str]:
    """New names for the numbered steps of a proof, counted from 1, at all their occurrences."""
    names: dict[str, str] = {}
    for step in proof.children:
        own = step.alias or step.name
        if re.fullmatch(r"<\d+>\d+", own):
            names[own] = f"{own[: own.index('>') + 1]}{len(names) + 1}"
    lines = range(proof.place.line, proof.place.end_line + 1)
    return {w: names[w.text] for w in words(text) if w.line in lines and names.get(w.text, w.text) != w.text}
