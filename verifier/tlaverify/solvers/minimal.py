"""Shrink a set for as long as a monotone test holds.

Source: Marques-Silva and Lynce, "On improving MUS extraction algorithms" (SAT 2011): deletion with
clause-set refinement.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable
from typing import TypeVar

T = TypeVar("T")


def minimal(items: Iterable[T], core: Callable[[list[T], list[T]], Container[T] | None]) -> list[T]:
    """Return a minimal sufficient subset of ``items``. Earlier items are dropped first.

    ``core(needed, untested)`` tests the union of the two lists. It returns None if the union is not
    sufficient, and otherwise a sufficient subset: an unsat core, or simply the union.

    >>> minimal([1, 2, 3, 4], lambda a, b: a + b if sum(a + b) >= 6 else None)
    [3, 4]
    """
    needed: list[T] = []
    untested = list(items)
    while untested:
        item, *untested = untested
        if (sufficient := core(needed, untested)) is None:
            needed.append(item)
        else:
            untested = [x for x in untested if x in sufficient]
    return needed
