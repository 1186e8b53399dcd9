"""Deep recursion, in a separate thread with a large stack.

Texts may nest some hundred levels deep, and chains of operators may have thousands of elements.  The main
thread's stack has a fixed size, which Python's recursion limit protects.
"""

import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Final

_STACK_BYTES: Final = 255 << 20
"""Bytes of address space, which need memory only as the stack grows.  On Windows, 256 MiB are refused."""

_RECURSION_LIMIT: Final = 200_000

_RECURSION_HERE: Final = 3_000 if sys.platform == "win32" else 10_000
"""The recursion limit that the main thread's stack allows: 8 MiB, on Windows 2 MiB."""

_POLL_SECONDS: Final = 0.5
_THREAD_NAME: Final = "tlaverify-deep"


def more_recursion() -> None:
    """Raise the recursion limit of the main thread as far as its stack allows.  Call it at program start."""
    sys.setrecursionlimit(max(sys.getrecursionlimit(), _RECURSION_HERE))


class _Limit:
    """Python has one recursion limit for all threads.  The last thread that needs a high limit resets it."""

    def __init__(self) -> None:
        self._changing: Final = threading.Lock()
        self._users = 0
        self._before = 0

    def require(self, frames: int) -> None:
        """Allow this many nested calls from now on, also outside ``raised``."""
        with self._changing:
            self._before = max(self._before, frames)
            sys.setrecursionlimit(max(sys.getrecursionlimit(), frames))

    @contextmanager
    def raised(self) -> Iterator[None]:
        """Raise the recursion limit inside the ``with`` block."""
        with self._changing:
            if not self._users:
                self._before = sys.getrecursionlimit()
                sys.setrecursionlimit(max(self._before, _RECURSION_LIMIT))
            self._users += 1
        try:
            yield
        finally:
            with self._changing:
                self._users -= 1
                if not self._users:
                    sys.setrecursionlimit(self._before)


_LIMIT: Final = _Limit()
_STARTING: Final = threading.Lock()


def allow_recursion(frames: int) -> None:
    """Raise the recursion limit for an unusually deep module.  Python still guards the real stack."""
    _LIMIT.require(frames)


def deeply[T](work: Callable[[], T]) -> T:
    """Run ``work`` with room for deep recursion; return its result or raise its exception.

    Ctrl-C raises KeyboardInterrupt here at once.  The thread then continues until the process ends.
    """
    if threading.current_thread().name == _THREAD_NAME:
        return work()
    done: list[T] = []
    failed: list[BaseException] = []

    def run() -> None:
        try:
            done.append(work())
        except BaseException as error:
            failed.append(error)

    thread = threading.Thread(target=run, name=_THREAD_NAME, daemon=True)
    with _LIMIT.raised():
        with _STARTING:
            size = threading.stack_size(_STACK_BYTES)
            try:
                thread.start()
            finally:
                threading.stack_size(size)
        while thread.is_alive():
            thread.join(_POLL_SECONDS)  # on Windows, a join without timeout could not be interrupted
    if failed:
        raise failed[0]
    return done[0]
