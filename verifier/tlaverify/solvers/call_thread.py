"""A thread that runs the calls of other threads, one after the other.

An executor of ``concurrent.futures`` would do, but it imports ``logging``, which takes as long as five easy
queries.
"""

import atexit
import threading
from collections.abc import Callable
from contextlib import suppress
from queue import SimpleQueue
from typing import Final


class CallThread:
    """It starts at the first ``run``, because a process with a second thread cannot be forked safely."""

    def __init__(self, name: str, prepare: Callable[[], None]) -> None:
        self._calls: Final[SimpleQueue[Callable[[], object]]] = SimpleQueue()
        self._calls.put(prepare)
        self._thread: Final = threading.Thread(target=self._serve, name=name, daemon=True)
        self._starting: Final = threading.Lock()

    def run[T](self, work: Callable[[], T]) -> T:
        """Return the result of ``work``, or raise its exception."""
        with self._starting:
            if self._thread.ident is None:
                self._thread.start()
                atexit.register(self._finish)
        outcome: SimpleQueue[tuple[T] | BaseException] = SimpleQueue()

        def call() -> None:
            try:
                outcome.put((work(),))
            except BaseException as error:
                outcome.put(error)

        self.submit(call)
        if isinstance(result := outcome.get(), BaseException):
            raise result
        return result[0]

    def submit(self, work: Callable[[], object]) -> None:
        """Do not wait for ``work``, and ignore its exceptions.  A finaliser may call this."""
        self._calls.put(work)

    def _finish(self) -> None:
        """After Ctrl-C, a call may still be in a library that the exit would unload."""
        if self._thread.is_alive():  # a forked process has this handler, but not the thread
            self.run(lambda: None)

    def _serve(self) -> None:
        while True:
            with suppress(Exception):
                self._calls.get()()
