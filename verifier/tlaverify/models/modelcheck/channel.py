"""Messages between two busy processes, neither of which should wait for the other to read."""

from __future__ import annotations

import pickle
import select
import socket
from collections.abc import Iterable
from contextlib import suppress
from typing import Any, Final

_SIZE_BYTES: Final = 8
_BUFFER_BYTES: Final = 1 << 22
_READ_BYTES: Final = 1 << 16


class MessageChannel:
    """One end of a pair of sockets.  ``send`` and ``receive`` raise OSError if the other end is closed."""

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
