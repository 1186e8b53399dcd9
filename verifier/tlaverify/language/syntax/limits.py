"""Refuse texts that exceed the limits of the grammar's scanner.

The scanner stores the columns of open bulleted lists and the levels of open proofs in a buffer of fixed size,
and columns as 16-bit numbers.  Beyond these limits, its behaviour is undefined.  No realistic module comes
near them.
"""

import re
from typing import Final

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.language.syntax.blank import Blanked
from tlaverify.language.syntax.operators import RESERVED
from tlaverify.language.syntax.steps import is_citation, step_level

MAX_COLUMN: Final = 30_000
MAX_LISTS: Final = 100
MAX_PROOFS: Final = 60
MAX_LEVEL: Final = 9_999
MAX_DEPTH: Final = 300
"""The nesting of expressions, definitions, proofs and values.  Real modules stay below 60."""
MAX_DIGITS: Final = 4_000
"""Of a number, also in a configuration or a log.  By default, Python converts at most 4,300."""
_SPLIT: Final = "split it into smaller definitions or lemmas"

_LONG_LINE = re.compile(rf"^[^\n]{{{MAX_COLUMN},}}\S", re.MULTILINE)
_LINE_OR_BULLET = re.compile(r"\n *+(?P<first>\S)|/\\|\\/|∧|∨")
_BULLETS: Final = ("/\\", "\\/", "∧", "∨")
_LAST_WORD = re.compile(r"\w+\Z")
_OPERAND_ENDS: Final = tuple(")]}>'\"@#+*")
_STEP = re.compile(r"<(?<!<<)(\d+|[*+])>\w*\.*(\s*QED\b)?")


def check_limits(blanked: Blanked) -> None:
    """Raises DiagnosticError (code ``nesting``) for overlong lines and too deeply nested lists or proofs."""
    text = blanked.text
    long_line = _LONG_LINE.search(text)
    if long_line is not None:
        message = f"this line has more than {MAX_COLUMN} characters"
        raise _error(blanked, long_line.start(), message, "break it into several lines")
    _check_lists(blanked)
    _check_proofs(blanked)


def _check_lists(blanked: Blanked) -> None:
    text, columns, line_start = blanked.text, list[int](), 0
    for match in _LINE_OR_BULLET.finditer(text):
        at = match.start()
        if match["first"]:
            line_start, at = at + 1, match.start("first")
        column = at - line_start
        bullet = text.startswith(_BULLETS, at)
        while columns and (columns[-1] > column or (columns[-1] == column and not bullet)):
            columns.pop()
        if bullet and (not columns or columns[-1] < column) and _begins_expression(text, at):
            columns.append(column)
            if len(columns) > MAX_LISTS:
                message = f"bulleted lists are nested more than {MAX_LISTS} deep here"
                raise _error(blanked, at, message)


def _begins_expression(text: str, at: int) -> bool:
    before = text[max(0, at - 300) : at].rstrip()
    word = _LAST_WORD.search(before[-20:])
    return word[0] in RESERVED if word is not None else not before.endswith(_OPERAND_ENDS)


def _check_proofs(blanked: Blanked) -> None:
    text, levels = blanked.text, list[int]()
    for match in _STEP.finditer(text):
        shown = match[1]
        if shown.isdigit() and len(shown) > len(str(MAX_LEVEL)):
            raise _error(blanked, match.start(), f"the maximum step level is {MAX_LEVEL}")
        if is_citation(text, match.start()):
            continue
        top = levels[-1] if levels else -1
        level = step_level(shown, top)
        while levels and levels[-1] >= level:
            levels.pop()
        levels.append(level)
        if len(levels) > MAX_PROOFS:
            raise _error(blanked, match.start(), f"proofs are nested more than {MAX_PROOFS} deep here")
        if match[2] is not None and shown in "*+":
            levels.pop()


def _error(blanked: Blanked, at: int, message: str, hint: str = _SPLIT) -> DiagnosticError:
    return blanked.refuse(at, at + 1, message, hint, "nesting")
