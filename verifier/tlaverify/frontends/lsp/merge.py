"""Compare texts line by line, and apply a change to a text that has changed in the meantime."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher

from tlaverify.frontends.lsp.text import TextLines

Part = tuple[int, int, list[str]]
"""A range of lines (from 0, without the last) and the lines that replace it."""


def changed_parts(old: Sequence[str], new: Sequence[str]) -> Iterator[Part]:
    """The changes that turn the lines ``old`` into ``new``, in the order of the text."""
    head, tail = _alike(old, new)
    matcher = SequenceMatcher(None, old[head : len(old) - tail], new[head : len(new) - tail], False)
    for kind, first, last, start, end in matcher.get_opcodes():
        if kind != "equal":
            yield head + first, head + last, [*new[head + start : head + end]]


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
    head, tail = _alike(old, new)
    found = {n: n for n in range(head)}
    found.update((len(old) - n, len(new) - n) for n in range(1, tail + 1))
    matcher = SequenceMatcher(None, old[head : len(old) - tail], new[head : len(new) - tail], False)
    for kind, first, end, start, last in matcher.get_opcodes():
        if kind == "equal" or changed:
            found.update((head + first + n, head + start + n) for n in range(min(end - first, last - start)))
    return found


def together(places: dict[int, int], lines: range) -> bool:
    """Whether all these lines still exist and are consecutive."""
    first = places.get(lines.start)
    return first is not None and all(places.get(n) == first + n - lines.start for n in lines)


def _alike(old: Sequence[str], new: Sequence[str]) -> tuple[int, int]:
    """The numbers of equal lines at the beginning and at the end."""
    head = 0
    while head < min(len(old), len(new)) and old[head] == new[head]:
        head += 1
    tail = 0
    while tail < min(len(old), len(new)) - head and old[-1 - tail] == new[-1 - tail]:
        tail += 1
    return head, tail
