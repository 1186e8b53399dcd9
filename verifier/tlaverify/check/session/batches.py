"""Collect the results of a run, which come in any order, and show them batch by batch.

A *batch* is a group of modules in which the ids are unique.  Most runs have only one.
"""

from collections import deque
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, ExitStack
from typing import Final, Self

from tlaverify.check.session.selection.project import SelectedModule
from tlaverify.solvers.schedule.result import Result

type Batch = Sequence[SelectedModule]
type Watch = Callable[[Batch], AbstractContextManager[Callable[[Result], None]]]


def split_batches(modules: Sequence[SelectedModule]) -> Iterator[list[SelectedModule]]:
    """Two files may contain modules of one name."""
    batch: list[SelectedModule] = []
    taken: set[str] = set()
    for module in modules:
        names = {module.name, *(t.outline.id for t in module.known)}
        if not taken.isdisjoint(names):
            yield batch
            batch = []
            taken = set()
        batch.append(module)
        taken |= names
    if batch:
        yield batch


class BatchResults:
    """Collects the results.  Each is shown as soon as the earlier batches have all of theirs.

    Use it as a context manager: leaving it ends the display.
    """

    def __init__(self, batches: Sequence[Batch], watch: Watch) -> None:
        self.found: Final[list[dict[str, Result]]] = [{} for _ in batches]
        """For each batch, the results by id."""
        self._batches: Final = batches
        self._watch: Final = watch
        self._sizes: Final = [sum(len(t.ids) for m in batch for t in m.known) for batch in batches]
        self._waiting: Final[list[deque[Result]]] = [deque() for _ in batches]
        self._display: Final = ExitStack()
        self._show: Callable[[Result], None] | None = None
        self._current = 0

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._display.close()

    def add(self, batch: int, result: Result) -> None:
        """Keep the result for the batch with this number, unless it has one for that id."""
        if result.id not in self.found[batch]:
            self.found[batch][result.id] = result
            self._waiting[batch].append(result)

    def show(self) -> None:
        while self._current < len(self._batches):
            if self._show is None:
                self._show = self._display.enter_context(self._watch(self._batches[self._current]))
            while waiting := self._waiting[self._current]:
                self._show(waiting.popleft())
            if len(self.found[self._current]) < self._sizes[self._current]:
                return
            self._show = None
            self._current += 1
            self._display.close()
