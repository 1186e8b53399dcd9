"""Compare texts line by line, and apply a change to a text that has changed in the meantime."""

from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher

from tlaverify.frontends.lsp.text import TextLines

Part = tuple[int, int, list[str]]
"""A range of lines (from 0, without the last) and the lines that replace it."""


def changed_parts(old: Sequence[str], new: Sequence[str]) -> Iterator[Part]:
    """The changes that turn the lines ``old`` into ``new``, in the order of the text."""
    for kind, first, last, start, end in _compare(old, new):
        if kind != "equal":
            yield first, last, [*new[start:end]]


def merge_changes(read: TextLines, wanted: str, now: TextLines, theorem: range) -> str | None:
    """Apply the changes from ``read`` to ``wanted`` to the text ``now``.

    None if a changed line, or a line of ``theorem`` (from 0), is different in ``now``.
    """
    if now.lines == read.lines:
        return wanted
    place = places(read.lines, now.lines)
    if not together(place, theorem):
        return None
    lines = [*now.lines]
    for first, end, new in reversed([*changed_parts(read.lines, TextLines(wanted).lines)]):
        if first < end and together(place, range(first, end)):
            at = place[first]
        elif first == end and first - 1 in place:  # new lines stay below the same line
            at = place[first - 1] + 1
        elif first == end and first in place:
            at = place[first]
        else:
            return None
        lines[at : at + end - first] = new
    return "\n".join(lines)


def places(old: Sequence[str], new: Sequence[str], changed: bool = False) -> dict[int, int]:
    """The new number of each unchanged line; with ``changed``, also of lines that were replaced by others."""
    found: dict[int, int] = {}
    for kind, first, end, start, last in _compare(old, new):
        if kind == "equal" or changed:
            found.update(zip(range(first, end), range(start, last), strict=False))
    return found


def together(places: dict[int, int], lines: range) -> bool:
    """Whether all these lines still exist and are consecutive."""
    first = places.get(lines.start)
    return first is not None and all(places.get(n) == first + n - lines.start for n in lines)


def _compare(old: Sequence[str], new: Sequence[str]) -> Iterator[tuple[str, int, int, int, int]]:
    """The opcodes of ``difflib``.  It gets only the lines between the equal ends, because it is slow."""
    head = 0
    while head < min(len(old), len(new)) and old[head] == new[head]:
        head += 1
    tail = 0
    while tail < min(len(old), len(new)) - head and old[-1 - tail] == new[-1 - tail]:
        tail += 1
    old_end, new_end = len(old) - tail, len(new) - tail
    yield "equal", 0, head, 0, head
    matcher = SequenceMatcher(None, old[head:old_end], new[head:new_end], autojunk=False)
    for kind, first, end, start, last in matcher.get_opcodes():
        yield kind, head + first, head + end, head + start, head + last
    yield "equal", old_end, len(old), new_end, len(new)
