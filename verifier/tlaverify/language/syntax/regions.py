"""Find the start and end of theorems by tokens only, for texts that the grammar refused."""

import re
from typing import Final

from msgspec import Struct

from tlaverify.language.syntax.operators import THEOREM_WORDS
from tlaverify.language.syntax.steps import is_citation


class Region(Struct):
    """A theorem's offsets: its keyword is at ``start``, and its proof extends from ``proof`` to ``end``.

    proof  None if there is no proof.
    """

    keyword: str
    name: str | None
    start: int
    proof: int | None = None
    end: int = 0


_TOKEN = re.compile(r'"(?:[^"\\\n]|\\.)*"|(?<!<)<(?:\d+|[*+])>\w*\.*|\w+|={2,}|-{4,}|≜|[^\s]')
_STEP = re.compile(r"<(?:\d+|[*+])>")
_LINE = re.compile(r"={4,}|-{4,}")
_NAME = re.compile(r"\s*(\w+)\s*(?:==(?!=)|≜)")
_HEAD = re.compile(r"[ ]*(?:\w+\s*(?:\([^()]*\)|\[[^\]\n]*\])?|\w+\s*[^\w\s()<>]+\s*\w+|-\.\s*\w+)\s*\Z")

_UNITS: Final = THEOREM_WORDS | {"AXIOM", "ASSUMPTION", "CONSTANTS", "VARIABLES", "LOCAL", "EXTENDS"}
"""Words that begin a unit of a module and never occur in a proof."""

_ASSUMING: Final = THEOREM_WORDS | {"==", "≜", "SUFFICES", "ASSUME", "PROVE", "NEW", "BY", ",", "(", ":", "]"}
_DEFINING: Final = frozenset({"==", "≜", "DEFINE", "LET"})
_IN_PROOFS: Final = {
    "ASSUME": _ASSUMING,
    "CONSTANT": _ASSUMING,
    "VARIABLE": _ASSUMING,
    "USE": frozenset({"PROOF"}),
    "HIDE": frozenset({"PROOF"}),
    "INSTANCE": _DEFINING,
    "RECURSIVE": _DEFINING,
}
"""Words that begin a unit of a module, but may also follow a step name or each other in a proof."""

_PROOFS: Final = frozenset({"PROOF", "BY", "OBVIOUS", "OMITTED"})


def theorem_regions(text: str) -> tuple[Region, ...] | None:
    """The theorems of a blanked text, in order; None if the end of a proof is unclear.

    A word ends the proof if it can begin a unit and is the first word of its line.  If it could also belong
    to the proof, it must not be further to the right than the theorem.  In other positions it could be
    either, and a wrong guess would change the meaning of the text after it, so the result is None.  A
    definition that was intended for a proof does no harm, because nothing else uses it.
    """
    regions: list[Region] = []
    opened: Region | None = None  # the theorem that is being read
    body = column = 0  # the offset of its statement, and the column of its keyword
    before, after_step = "", False
    for match in _TOKEN.finditer(text):
        word, at = match[0], match.start()
        step = _STEP.match(word) is not None and not is_citation(text, at)
        if opened is not None and at >= body:
            end = None
            if word in _UNITS or _LINE.fullmatch(word):
                end = at
            elif word in _IN_PROOFS:
                inside = after_step or before in _IN_PROOFS[word]
                beside = _column(text, at) <= column
                if inside == beside and opened.proof is not None:
                    return None
                end = None if inside else at
            elif word in ("==", "≜"):
                end = _head(text, at, column)
            elif opened.proof is None and (word in _PROOFS or step):
                opened.proof = at
            if end is not None:
                if text[text.rfind("\n", 0, end) + 1 : end].strip():
                    return None
                opened.end = end
                regions.append(opened)
                opened = None
        if word in THEOREM_WORDS:
            name = _NAME.match(text, match.end())
            body = match.end() if name is None else name.end()
            opened = Region(word, None if name is None else name[1], at)
            column = _column(text, at)
        before, after_step = word, step
    return tuple(regions)


def _column(text: str, at: int) -> int:
    return at - text.rfind("\n", 0, at) - 1


def _head(text: str, at: int, column: int) -> int | None:
    """The start of the definition whose ``==`` is at ``at``, unless it is to the right of ``column``."""
    start = text.rfind("\n", 0, at) + 1
    line = text[start:at]
    indent = len(line) - len(line.lstrip())
    return start + indent if indent <= column and _HEAD.match(line) else None
