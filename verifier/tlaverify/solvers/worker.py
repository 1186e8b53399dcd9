"""The child's side of a worker pool: a process that handles messages until its parent ends.

The work is given by a dotted name (``package.module:function``).  That function is a factory: it is called
once with the settings and returns the handler of the messages.  Messages and replies are pickled values.  A
handler may report its progress with ``progress(event, guard)``.  The parent receives the event even if the
worker dies right after it.  ``guard`` is the number of wall seconds that the worker may now be silent before
the parent kills it.
"""

import contextlib
import gc
import importlib
import multiprocessing
import os
import pickle
import signal
import sys
import threading
from collections.abc import Callable, Mapping
from functools import partial
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Final

from msgspec import Struct

from tlaverify.kernel.confinement import confine, get_confinement
from tlaverify.kernel.memory import limit_address_space, resident

Progress = Callable[[object, float], None]
Handler = Callable[[object, Progress], object]

_STACK_BYTES = 64 << 20
"""Bytes of stack: terms are deep, and solvers recurse over them."""

_THREAD_RESERVE_MIB = 128
"""MiB of address space for another thread: its stack and its malloc arena."""

_RECURSION_LIMIT = 50_000
"""The passes recurse over terms, and Python's default of 1,000 is too low for large specifications."""


class Event(Struct, frozen=True):
    """A progress report; ``guard`` as in ``progress``."""

    event: object
    guard: float


class Done(Struct, frozen=True):
    """The reply to a message; ``retire``: the worker has grown too large and ends now."""

    reply: object
    retire: bool = False


class Failed(Struct, frozen=True):
    """The handler raised an exception: its summary in one line."""

    summary: str


class Inheritance(Struct, frozen=True):
    """What a worker needs from its parent, and gets by itself only if it is forked from it."""

    environment: Mapping[str, str]
    confinement: tuple[Path, ...] | None

    @classmethod
    def of_this_process(cls) -> Inheritance:
        return cls(dict(os.environ), get_confinement())

    def accept(self) -> None:
        os.environ.clear()
        os.environ.update(self.environment)
        if self.confinement is not None:
            confine(self.confinement)


_GC_THRESHOLD: Final = 1_000_000
"""Allocations between garbage collections.

A query consists of many acyclic objects, so frequent collections would be in vain.
Measured: Python's own schedule adds 0.2 s to the 4.5 s for the proofs of Paxos.  After those of the Bakery,
a collection visits 400,000 objects, and only a quarter of them are garbage.
"""


def resolve(name: str) -> Callable[..., object]:
    """The function that ``package.module:function`` names.  Raises ImportError or AttributeError."""
    module, _, function = name.partition(":")
    target: Callable[..., object] = getattr(importlib.import_module(module), function)
    return target


def serve(
    connection: Connection, factory: str, settings: bytes, memory: int, inheritance: Inheritance | None = None
) -> None:
    """Handle messages from ``connection`` until it is closed.  Runs in the child process.

    memory: MiB of address space that this process may add to what Python needs; 0 for no limit.
    """
    if inheritance is not None:
        inheritance.accept()
    with contextlib.suppress(AttributeError, OSError, ValueError):
        signal.signal(signal.SIGINT, signal.SIG_IGN)  # the parent handles Ctrl-C
    _silence()
    _die_with_parent()
    sys.setrecursionlimit(_RECURSION_LIMIT)
    threading.stack_size(_STACK_BYTES)
    loop = partial(_loop, connection, factory, settings, memory)
    thread = threading.Thread(target=loop)
    thread.start()
    thread.join()


def _silence() -> None:
    # Solvers write warnings directly to file descriptors 1 and 2; they would disturb the parent's display.
    with contextlib.suppress(OSError):
        null = os.open(os.devnull, os.O_WRONLY)
        os.dup2(null, 1)
        os.dup2(null, 2)
        os.close(null)


def _die_with_parent() -> None:
    parent = multiprocessing.parent_process()
    if parent is None:
        return

    def watch() -> None:
        parent.join()
        os._exit(1)

    threading.Thread(target=watch, daemon=True).start()


def _loop(connection: Connection, factory: str, settings: bytes, memory: int) -> None:
    def progress(event: object, guard: float) -> None:
        connection.send(Event(event, guard))

    handler: Handler | None = None
    failure: Failed | None = None
    try:
        handler = resolve(factory)(pickle.loads(settings))  # type: ignore[assignment]
    except Exception as problem:
        failure = _describe_failure(problem)
    gc.freeze()  # no collection first: it would copy the memory pages shared with the parent
    gc.disable()
    inherited = resident(os.getpid()) or 0  # a forked worker shares the pages of a parent that may be large
    if memory:
        limit_address_space(os.getpid(), memory + _THREAD_RESERVE_MIB)  # room for a solver's own thread
    while True:
        try:
            packed = connection.recv_bytes()
        except EOFError, OSError:
            return
        try:
            if handler is None:
                answer: object = failure
            else:
                reply = handler(pickle.loads(packed), progress)
                answer = Done(reply, memory > 0 and (resident(os.getpid()) or 0) - inherited > memory // 2)
        except Exception as problem:
            answer = _describe_failure(problem)
        try:
            connection.send(answer)
        except BrokenPipeError, OSError:
            return
        except Exception as problem:  # a reply that cannot be pickled
            connection.send(_describe_failure(problem))
        if isinstance(answer, Done) and answer.retire:
            return
        del answer
        if gc.get_count()[0] > _GC_THRESHOLD:
            gc.collect()


def _describe_failure(problem: BaseException) -> Failed:
    text = f"{type(problem).__name__}: {problem}".splitlines()[0]
    return Failed(text[:300])
