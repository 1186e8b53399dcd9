"""A record of what the searches try, for ``--trace``.  Nothing reads it back, so it changes no verdict."""

import json
import threading
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from typing import Final


class AttemptTrace(threading.local):
    """Like the meter, it belongs to a thread, so that no search has to pass it on.

    write    gets each line; None if nobody has asked for a trace.
    without  the names of the tactics, stages and sources of atoms that are switched off.
    """

    write: Callable[[str], None] | None = None
    without: Collection[str] = ()

    def record(self, cell: str, tactic: str, work: float, result: str) -> None:
        """``work`` is in nominal seconds."""
        if self.write is not None:
            entry = {"cell": cell, "tactic": tactic, "work": round(work, 4), "result": result}
            self.write(json.dumps(entry))


TRACE: Final = AttemptTrace()


@contextmanager
def tracing(write: Callable[[str], None] | None, without: Collection[str] = ()) -> Iterator[None]:
    """Set the attributes of ``TRACE`` inside the ``with``."""
    outer = TRACE.write, TRACE.without
    TRACE.write = write
    TRACE.without = without
    try:
        yield
    finally:
        TRACE.write, TRACE.without = outer
