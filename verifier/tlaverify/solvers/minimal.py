"""Shrink a set for as long as a monotone test holds.

Source: Marques-Silva and Lynce, "On improving MUS extraction algorithms" (SAT 2011): deletion with
clause-set refinement.
"""

from collections.abc import Callable, Container, Iterable, Iterator


def minimal[T](items: Iterable[T], core: Callable[[list[T], list[T]], Container[T] | None]) -> list[T]:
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


def shrink[T](items: Iterable[T], suffices: Callable[[list[T]], bool]) -> list[T]:
    """Like ``minimal``, for a test that gives no core."""
    return minimal(items, lambda needed, untested: untested if suffices(needed + untested) else None)


def bisect[T](names: list[T], remaining: Callable[[], list[T]]) -> Iterator[list[T]]:
    """Propose all names, and then each half of those that stay.  Most citations are needless.

    The caller tests each proposal, so it can test those of several sets together.
    """
    present = remaining()
    names = [name for name in names if name in present]
    if names:
        yield names
    while len(names) > 1 and set(names) & set(remaining()):
        middle = len(names) // 2
        first, names = names[:middle], names[middle:]
        yield from bisect(first, remaining)
        # If the whole first half could go, the second half has a needed name, and would fail as a whole.
        if set(first) & set(remaining()):
            yield from bisect(names, remaining)
            return
