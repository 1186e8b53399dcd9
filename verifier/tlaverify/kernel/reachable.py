"""Breadth-first search in any graph."""

from collections.abc import Callable, Iterable, Iterator


def reachable[T](start: T, successors: Callable[[T], Iterable[T]]) -> Iterator[T]:
    """Yield the start and all that it leads to, each as soon as it is found.  The graph may be infinite."""
    seen, todo = {start}, [start]
    yield start
    for node in todo:  # grows during the iteration
        for other in successors(node):
            if other not in seen:
                seen.add(other)
                todo.append(other)
                yield other
