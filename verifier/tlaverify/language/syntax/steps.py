"""Find proof steps by tokens only, for texts that the grammar refused: to mend them, or to word an error."""

import re
from collections.abc import Iterator

_STEP_OR_UNIT = re.compile(
    r'"(?:[^"\\\n]|\\.)*"'
    r"|(?<!<)<(?P<level>\d+|[*+])>\w*\.*"
    r"|(?P<unit>\b(?:THEOREM|LEMMA|COROLLARY|PROPOSITION|AXIOM|ASSUMPTION)\b|={4,}|-{4,})"
)
_QED = re.compile(r"\s*QED\b")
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


def _steps_and_units(text: str, end: int) -> Iterator[re.Match[str]]:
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
    for match in _steps_and_units(text, len(text)):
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
        proofs.append((level, _QED.match(text, match.end()) is not None))
        if not shown.isdigit() and level <= 9:
            pieces += (text[done : match.start()], f"<{level}>")
            done = match.start() + 3
    return "".join(pieces) + text[done:]


def missing_qed(text: str) -> tuple[re.Match[str], int] | None:
    """The ``<n>name`` and the level of the last step of the first proof without QED; None if there is none.

    This is a heuristic over tokens, used only to explain an existing error.
    """
    open_proofs: list[tuple[re.Match[str], int]] = []
    for match in _steps_and_units(text, len(text)):
        top = open_proofs[-1][1] if open_proofs else -1
        level = -1 if match["unit"] else step_level(match["level"], top)  # a unit closes all proofs
        while open_proofs and open_proofs[-1][1] >= level:
            step, own = open_proofs.pop()
            if own > level and not _QED.match(text, step.end()):
                return step, own
        if not match["unit"]:
            open_proofs.append((match, level))
    return None


def enclosing_step(text: str, offset: int) -> tuple[int, int] | None:
    """The offsets of the ``<n>name`` of the last step that begins before an offset in the same unit."""
    found: tuple[int, int] | None = None
    for match in _steps_and_units(text, offset):
        found = match.span() if match["unit"] is None else None
    return found
