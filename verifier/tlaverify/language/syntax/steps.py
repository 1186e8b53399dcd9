"""Find proof steps by tokens only, for texts that the grammar refused."""

from __future__ import annotations

import re
from collections.abc import Iterator

_STEP_OR_UNIT = re.compile(
    r'"(?:[^"\\\n]|\\.)*"'
    r"|(?<!<)<(?P<level>\d+|[*+])>\w*\.*"
    r"|(?P<unit>\b(?:THEOREM|LEMMA|COROLLARY|PROPOSITION|AXIOM|ASSUMPTION)\b|={4,}|-{4,})"
)
QED = re.compile(r"\s*QED\b")
_PROOF_BEFORE = re.compile(r"\bPROOF\s*\Z")
# After these words, a step's name is a citation, not the start of a step.
_CITING = re.compile(r"(?:[,(\[{=\\/+~]|\b(?:BY|USE|HIDE|ONLY|PROVE|ASSUME|SUFFICES|HAVE|CASE))\s*\Z")


def is_citation(text: str, offset: int) -> bool:
    """Whether the ``<n>name`` at an offset is a citation, judging by the text before it."""
    return _CITING.search(text, max(0, offset - 60), offset) is not None


def step_level(shown: str, enclosing: int) -> int:
    """The level of a step ``<shown>`` that follows a step of level ``enclosing``, or -1 at the start."""
    if shown == "+":
        return enclosing + 1
    return max(enclosing, 0) if shown == "*" else int(shown)


def steps_and_units(text: str, end: int) -> Iterator[re.Match[str]]:
    """The starts of steps, and of units that end a theorem's proof (group ``unit``), up to an offset."""
    for match in _STEP_OR_UNIT.finditer(text, 0, end):
        is_step = match["level"] is not None and not is_citation(text, match.start())
        if is_step or match["unit"] is not None:
            yield match


def absolute_levels(text: str) -> str:
    """Replace ``<+>`` and ``<*>`` at the start of steps by their levels, if these have one digit.

    The grammar's scanner needs this: it would compute relative levels from the previous theorem.
    """
    proofs: list[tuple[int, bool]] = []
    pieces: list[str] = []
    done = 0
    for match in steps_and_units(text, len(text)):
        if match["unit"] is not None:
            proofs.clear()
            continue
        shown = match["level"]
        begins = _PROOF_BEFORE.search(text, max(0, match.start() - 60), match.start()) is not None
        if shown.isdigit():
            level = int(shown)
        elif shown == "+" or begins or not proofs:
            level = proofs[-1][0] + 1 if proofs else 0
        else:
            while len(proofs) > 1 and proofs[-1][1]:
                proofs.pop()
            level = proofs[-1][0]
        while proofs and proofs[-1][0] >= level:
            proofs.pop()
        proofs.append((level, QED.match(text, match.end()) is not None))
        if not shown.isdigit() and level <= 9:
            pieces += (text[done : match.start()], f"<{level}>")
            done = match.start() + 3
    return "".join(pieces) + text[done:]
