"""The largest inductive subset of some candidate invariants.

Source: Flanagan and Leino, "Houdini, an annotation assistant for ESC/Java" (FME 2001).
"""

from collections.abc import Callable, Collection, Iterable


def houdini[T](candidates: Iterable[T], failing: Callable[[list[T]], Collection[T]]) -> list[T]:
    """Drop failing candidates until none fails, and return the rest in their original order.

    ``failing(kept)`` returns the candidates that a step can falsify if all of ``kept`` hold before it.

    >>> needs = {"a": "b", "b": "x", "c": "c"}
    >>> houdini(needs, lambda kept: [c for c in kept if needs[c] not in kept])
    ['c']
    """
    kept = list(candidates)
    while kept and (lost := failing(kept)):
        kept = [c for c in kept if c not in lost]
    return kept
