"""Apply functions to chunks of work in several processes (ADR 058).

The workers are forked copies of the exploration, and own nothing but caches.  Whatever they do not deliver,
because they die or meet an error, the calling process computes itself.  So the results, and the exceptions,
are those of one process.
"""

import mmap
import os
import pickle
import select
import signal
import socket
import sys
import warnings
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from itertools import groupby
from math import inf
from typing import Any, Final, NoReturn

from msgspec import Struct, field

from tlaverify.kernel.meter import METER, Operation
from tlaverify.models.modelcheck.resources import MemoryWatch
from tlaverify.models.modelcheck.transitions import StateSpace
from tlaverify.models.modelcheck.value_log import NotShared, ValueLog

MAX_CHUNKS: Final = 1 << 12
_MAX_BATCHES: Final = 4
"""Three waves and the tests of one.  The caller computes any further batch alone."""
_POLL_SECONDS: Final = 0.2
_ITERATIONS: Final = 100_000_000
"""After this many iterations in one chunk a worker gives up, and the caller's own limit decides."""

_SIZE_BYTES: Final = 8
_BUFFER_BYTES: Final = 1 << 22
_READ_BYTES: Final = 1 << 16


class WorkBatch[A, R](Struct):
    """Chunks that were submitted together.

    number    is higher than that of all earlier batches.
    in_order  whether each process takes the first free chunk.
    offset    where its claims begin in the shared memory.
    latest    the index of the chunk that this process has claimed last.
    """

    function: Callable[[A], R]
    chunks: Sequence[A]
    number: int
    in_order: bool
    offset: int = 0
    latest: int = -1
    done: dict[int, R] = field(default_factory=dict)


class WaveWorkers:
    """The processes that help with one state space.  There are none before ``start`` and after ``stop``.

    waiting  is called now and then in the calling process.  It may raise KeyboardInterrupt.
    """

    def __init__(self, space: StateSpace, memory: MemoryWatch, waiting: Callable[[], None]) -> None:
        self._space, self.memory, self._waiting = space, memory, waiting
        self._functions: Sequence[Callable[[Any], Any]] = ()
        self._channels: dict[int, MessageChannel] = {}
        self._log: ValueLog | None = None
        self._claims = memoryview(b"")
        """For each chunk, the number of the last batch in which a process has taken it."""
        self._shared: dict[int, WorkBatch[Any, Any]] = {}
        """The batches that the processes work on together, by their numbers."""
        self._submitted = 0
        self._usable = sys.platform == "linux"  # elsewhere, forking is unsafe or impossible
        self._is_worker = False

    def start(self, jobs: int, functions: Sequence[Callable[[Any], Any]]) -> None:
        """Fork ``jobs - 1`` workers for these functions, unless they run already.

        The functions see all objects as they are now.  Arguments and results must suit ``pickle``.
        """
        if jobs < 2 or not self._usable or functions == self._functions:
            return
        self.stop()
        self._functions = functions
        with suppress(OSError):  # fewer processes do the same work
            self._claims = memoryview(mmap.mmap(-1, 8 * _MAX_BATCHES * MAX_CHUNKS)).cast("Q")
            self._log = ValueLog(self._space.layout)
            self._space.news = []
            for _ in range(1, jobs):
                self._fork()

    def stop(self) -> None:
        log, self._log, self._functions = self._log, None, ()
        if log is not None:
            log.close()
        self._space.news = None
        for pid in list(self._channels):
            self._remove(pid)

    def pulse(self) -> None:
        """Call this during long work in any process.  Raises MemoryLimit and KeyboardInterrupt."""
        self.memory.check()
        if not self._is_worker:
            self._waiting()

    def map[A, R](self, function: Callable[[A], R], chunks: Sequence[A]) -> list[R]:
        """The function's result for each chunk."""
        done: list[R] = []
        while len(done) < len(chunks) and self._are_busy():  # sending the chunks would be wasted
            done.append(function(chunks[len(done)]))
            self._exchange()
            self.pulse()
        return done + self.results(self.submit(function, chunks[len(done) :]))

    def _are_busy(self) -> bool:
        """Whether each worker has another chunk to go on with."""
        return sum(len(b.chunks) - len(b.done) for b in self._shared.values()) > len(self._channels)

    def submit[A, R](
        self, function: Callable[[A], R], chunks: Sequence[A], in_order: bool = False
    ) -> WorkBatch[A, R]:
        """Let the workers begin with these chunks when they have finished the earlier ones."""
        self._submitted += 1
        batch = WorkBatch(function, chunks, self._submitted, in_order)
        free = {*range(0, len(self._claims), MAX_CHUNKS)} - {other.offset for other in self._shared.values()}
        if self._channels and free and 1 < len(chunks) <= MAX_CHUNKS:
            batch.offset, self._shared[batch.number] = min(free), batch
            self._tell([(self._functions.index(function), chunks, batch.number, in_order, batch.offset)], [])
        return batch

    def results[A, R](self, batch: WorkBatch[A, R]) -> list[R]:
        """Finish a batch.  After an exception, the caller must call ``stop``."""
        while self._is_pending(batch):
            if (index := self._claim(batch)) is not None:
                batch.done[index] = batch.function(batch.chunks[index])
            elif not self._work_ahead(batch):
                MessageChannel.wait(self._channels.values(), _POLL_SECONDS)
            self.pulse()
        self._shared.pop(batch.number, None)
        for index, chunk in enumerate(batch.chunks):
            if index not in batch.done:
                batch.done[index] = batch.function(chunk)
                self.pulse()
        return [batch.done[index] for index in range(len(batch.chunks))]

    def _is_pending[A, R](self, batch: WorkBatch[A, R]) -> bool:
        """Whether the workers may still add to the batch."""
        self._exchange()
        return batch.number in self._shared and len(batch.done) < len(batch.chunks)

    def _exchange(self) -> None:
        if news := self._take_news():
            self._tell([], news)
        for pid in list(self._channels):
            for number, index, result, news, notes in self._receive(pid):
                self._space.instance.note_all(notes)
                if number in self._shared:
                    self._shared[number].done[index] = result
                if news:
                    self._space.transitions.adopt(news)
                    self._tell([], news, sender=pid)

    def _work_ahead[A, R](self, awaited: WorkBatch[A, R]) -> bool:
        """Compute a chunk of another batch.  Returns whether there was one."""
        for batch in self._shared.values():
            if batch is not awaited and (index := self._claim(batch)) is not None:
                try:
                    batch.done[index] = batch.function(batch.chunks[index])
                except NotShared:
                    raise
                except Exception:  # it is raised again when these results are due
                    del self._shared[batch.number]
                return True
        return False

    def _claim[A, R](self, batch: WorkBatch[A, R]) -> int | None:
        """Take the next chunk, whose states are like those of the last, or else halve the longest free run.

        Two processes may claim a chunk at the same moment.  That only repeats some work.
        """
        claims = self._claims[batch.offset : batch.offset + len(batch.chunks)]
        index = batch.latest + 1
        while batch.in_order and index < len(claims) and claims[index] >= batch.number:
            index += 1
        if index == len(claims) or claims[index] >= batch.number:
            runs = groupby(range(len(claims)), lambda i: claims[i] < batch.number)
            longest = max(([*run] for is_free, run in runs if is_free), key=len, default=None)
            if longest is None:
                return None
            index = longest[len(longest) // 2]
        claims[index], batch.latest = batch.number, index
        return index

    def _take_news(self) -> list[Any]:
        if not self._space.news:
            return []
        news, self._space.news = self._space.news, []
        return news

    def _tell(self, batches: list[Any], news: list[Any], sender: int = 0) -> None:
        for pid, channel in self._channels.items():
            if pid != sender:
                with suppress(OSError):  # ``_receive`` notices a death
                    channel.send((batches, news, self._space.forest.room))

    def _receive(self, pid: int) -> list[Any]:
        assert self._log is not None
        try:
            messages = self._channels[pid].receive()
        except OSError:
            self._remove(pid)
            return []
        self._log.catch_up()
        return messages

    def _remove(self, pid: int) -> None:
        self._shared.clear()  # nobody knows which chunks the worker has claimed
        self._channels.pop(pid).close()
        with suppress(OSError):
            os.kill(pid, signal.SIGKILL)
            os.waitpid(pid, 0)

    def _fork(self) -> None:
        ours, theirs = map(MessageChannel, socket.socketpair())
        # A worker keeps all signals blocked, so that it never runs a handler of the caller.
        mask = signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals())
        try:
            # Python warns about other threads.  A worker only calculates, and needs none of their locks.
            with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
                parent, pid = os.getpid(), os.fork()
            if not pid:
                self._serve(theirs, parent)
            self._channels[pid] = ours
        finally:
            theirs.close()
            signal.pthread_sigmask(signal.SIG_SETMASK, mask)

    def _serve(self, channel: MessageChannel, parent: int) -> NoReturn:
        def end_if_orphaned(*_: object) -> None:
            if os.getppid() != parent:
                os._exit(1)

        try:
            signal.signal(signal.SIGALRM, end_if_orphaned)
            signal.pthread_sigmask(signal.SIG_UNBLOCK, {signal.SIGALRM})
            signal.setitimer(signal.ITIMER_REAL, _POLL_SECONDS, _POLL_SECONDS)
            METER.alarm, self._is_worker = inf, True
            self.memory.yield_first()
            while True:
                self._take_turn(channel)
        finally:
            os._exit(1)

    def _take_turn(self, channel: MessageChannel) -> None:
        """In a worker: read the messages, and compute one chunk of the oldest batch."""
        assert self._log is not None
        for batches, news, room in channel.receive():
            self._space.forest.room = room
            self._log.catch_up()
            if news:
                self._space.transitions.adopt(news)
            for function, chunks, number, in_order, offset in batches:
                self._shared[number] = WorkBatch(self._functions[function], chunks, number, in_order, offset)
        instance, batch = self._space.instance, next(iter(self._shared.values()), None)
        if batch is None:
            MessageChannel.wait([channel], _POLL_SECONDS)
        elif (index := self._claim(batch)) is None:
            del self._shared[batch.number]
        else:
            instance.allow(_ITERATIONS, charged_as=Operation.COMPILED_NODE, pulse=self.memory.check)
            result = batch.function(batch.chunks[index])
            notes = instance.take_notes()
            channel.send((batch.number, index, result, self._take_news(), notes))
            self.pulse()


class MessageChannel:
    """Messages between two busy processes, neither of which should wait for the other to read.

    It is one end of a pair of sockets.  ``send`` and ``receive`` raise OSError if the other end is closed.
    """

    def __init__(self, end: socket.socket) -> None:
        end.setblocking(False)
        end.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, _BUFFER_BYTES)
        self._end, self._incoming, self._outgoing = end, bytearray(), bytearray()

    def close(self) -> None:
        self._end.close()

    def send(self, message: Any) -> None:
        """What does not fit into the socket now is sent during later calls of ``send`` or ``receive``."""
        data = pickle.dumps(message)  # ``marshal`` takes twice as long to read large keys
        self._outgoing += len(data).to_bytes(_SIZE_BYTES) + data
        self._flush()

    def receive(self) -> list[Any]:
        """The messages that have arrived completely."""
        self._flush()
        incoming, messages = self._incoming, []
        with suppress(BlockingIOError):
            while data := self._end.recv(_READ_BYTES):
                incoming += data
            raise ConnectionResetError
        while len(incoming) >= (end := _SIZE_BYTES + int.from_bytes(incoming[:_SIZE_BYTES])):
            messages.append(pickle.loads(incoming[_SIZE_BYTES:end]))
            del incoming[:end]
        return messages

    def _flush(self) -> None:
        with suppress(BlockingIOError):
            while self._outgoing:
                del self._outgoing[: self._end.send(self._outgoing, socket.MSG_NOSIGNAL)]

    @staticmethod
    def wait(channels: Iterable[MessageChannel], seconds: float) -> None:
        """Sleep until ``receive`` has something to do on one of the channels, or the time is over."""
        poll = select.poll()
        for channel in channels:
            poll.register(channel._end, select.POLLIN | (select.POLLOUT if channel._outgoing else 0))
        poll.poll(1000 * seconds)
