r"""Break the long lines of generated formulas.

Before: ``TypeOK /\ Mutex /\ Next => Mutex'``
After:  ``TypeOK /\ Mutex /\ Next`` and, indented on the next line, ``=> Mutex'``
"""

import re
from collections.abc import Iterator
from functools import lru_cache
from typing import Final

WIDTH: Final = 100

_TOKEN: Final = re.compile(r'"(?:[^"\\]|\\.)*"|(?P<open><<|[(\[{])|(?P<close>>>|[)\]}])|(?P<gap> +)')
_OPERAND_END: Final = re.compile(r"(>>|[\w)\]}'\"@])\Z")
_BEFORE_LIST: Final = re.compile(
    r"(\b(ASSUME|PROVE|SUFFICES|CASE|HAVE|IF|THEN|ELSE|IN|ENABLED)|\\\w+|\[\])\Z"
)
_BREAK_BEFORE: Final = {
    "PROVE": 0,
    "=>": 2,
    "<=>": 2,
    "~>": 2,
    "THEN": 2,
    "ELSE": 2,
    "\\/": 3,
    "/\\": 3,
    "=": 5,
}
_BREAK_AFTER: Final = {"==": 0, ",": 1, ":": 2}
"""The cost of a line break beside these tokens."""
_ELSEWHERE: Final = 9
_NESTING: Final = 4
_MIN_ROOM: Final = 24
_LONGEST_WORD: Final = 16


def wrapped(statement: str, width: int) -> list[str]:
    """The lines of the statement, of at most ``width`` columns where that is possible."""
    return [part for line in statement.split("\n") for part in _list_parts(line, width)]


@lru_cache(4096)  # a generated module is written for each trial, for the certificate and for the file
def _list_parts(line: str, width: int) -> tuple[str, ...]:
    return tuple(_parts(line, width))


def _parts(line: str, width: int) -> Iterator[str]:
    if len(line) > width and "\\*" not in line and "(*" not in line:
        margin = _margin(line)
        is_sequent = line.startswith("ASSUME ", margin)
        indent = margin + (len("ASSUME ") if is_sequent else 2)
        depth = 0
        while len(line) > width >= indent + _MIN_ROOM:
            gaps = [(cost, -at) for cost, at in _gaps(line, width) if indent + 2 * max(depth, 0) < at]
            if not gaps:
                break
            at = -min(gaps)[1]
            yield line[:at]
            rest = line[at:].lstrip()
            depth += sum(bool(t["open"]) - bool(t["close"]) for t in _TOKEN.finditer(line, margin, at))
            if is_sequent and rest.startswith("PROVE "):
                line = " " * margin + "PROVE  " + rest.removeprefix("PROVE").lstrip()
            else:
                line = " " * (indent + 2 * max(depth, 0)) + rest
    yield line


def _margin(line: str) -> int:
    """The column after the last bullet.  A break before it would move the list, or end it."""
    margin = len(line) - len(line.lstrip())
    for sign in re.finditer(r"(/\\|\\/|∧|∨) ?", line):
        before = line[: sign.start()].rstrip()[-_LONGEST_WORD:]
        if not _OPERAND_END.search(before) or _BEFORE_LIST.search(before):
            margin = sign.end()
    return margin


def _gaps(line: str, width: int) -> Iterator[tuple[int, int]]:
    """The cost and the column of each possible break within the width."""
    depth = 0
    for token in _TOKEN.finditer(line):
        if token.start() > width:
            return
        depth += bool(token["open"]) - bool(token["close"])
        if token["gap"]:
            costs = [cost for word, cost in _BREAK_BEFORE.items() if line.startswith(f"{word} ", token.end())]
            costs += (cost for word, cost in _BREAK_AFTER.items() if line.endswith(word, 0, token.start()))
            yield _NESTING * depth + min(costs, default=_ELSEWHERE), token.start()
