"""Breadth-first search in any graph."""

from collections.abc import Callable, Iterable, Iterator


def reachable[T](starts: Iterable[T], successors: Callable[[T], Iterable[T]]) -> Iterator[T]:
    """Yield the starts and all that they lead to, each as soon as it is found.  The graph may be infinite."""
    todo = list(dict.fromkeys(starts))
    seen = set(todo)
    yield from todo
    for node in todo:  # grows during the iteration
        for other in successors(node):
            if other not in seen:
                seen.add(other)
                todo.append(other)
                yield other
