"""How obligations are sent to the workers: each worker gets each part of them only once.

An obligation refers to all definitions in scope, often hundreds, and shares them and most of its facts with
its neighbours.  So all messages to one worker come from one pickler, whose memo replaces each object that it
has written before by a number.  The worker thus gets the same objects again, and its caches recognise them.
Everything that is sent must be immutable.

Of the ``unused`` facts, which serve for hints only, just the assumptions of modules and of enclosing steps
are sent: a counterexample must satisfy them, or name those that it violates.
"""

import io
import pickle
from typing import Final

from msgspec import Struct

from tlaverify.kernel.deep import deeply
from tlaverify.kernel.sequent import Definitions, Obligation
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.table import Table

MAX_STREAM_BYTES: Final = 1 << 20
"""After so many bytes, both sides forget what was sent.  A byte takes about 20 in a worker's memory."""


class PackedObligation(Struct, frozen=True):
    """A pickled obligation.  Unless it is the ``first`` of a stream, it refers to the earlier ones."""

    data: bytes
    first: bool


class _Stream:
    """The pickler for one worker, and the bytes that it has written."""

    def __init__(self) -> None:
        self._buffer: Final = io.BytesIO()
        self._pickler: Final = pickle.Pickler(self._buffer, pickle.HIGHEST_PROTOCOL)
        self._first_bytes = 0
        self._later_bytes = 0

    @property
    def is_full(self) -> bool:
        # A new stream sends all definitions again.  That must stay a small share, however many there are.
        return self._later_bytes > max(MAX_STREAM_BYTES, 4 * self._first_bytes)

    def write(self, obligation: Obligation) -> PackedObligation:
        """Raises RecursionError or PicklingError, after which the stream is useless."""
        self._buffer.seek(0)
        self._buffer.truncate()
        self._pickler.dump(without_hints(obligation))
        packed = PackedObligation(self._buffer.getvalue(), first=not self._first_bytes)
        if packed.first:
            self._first_bytes = len(packed.data)
        else:
            self._later_bytes += len(packed.data)
        return packed


def without_hints(obligation: Obligation) -> Obligation:
    """The obligation without the parts that only serve for advice."""
    assumed = (*obligation.unused_assumptions, *obligation.uncited_assumptions)
    return replace(obligation, hidden=assumed, around=(), rests_on=(), names=None)


class Sender:
    """The parent's side: it remembers what each worker has received."""

    def __init__(self) -> None:
        self._streams: Final[dict[int, _Stream]] = {}

    def pack(self, obligation: Obligation, worker: int) -> PackedObligation:
        """``obligation`` as a message for a worker.  The message must be sent, or ``forget`` called.

        A negative number stands for a batch on a cluster, which is complete when the next one begins.
        Raises RecursionError for terms nested too deeply, or PicklingError.
        """
        stream = self._streams.pop(worker, None)
        if stream is None and worker < 0:
            self._streams.clear()
        if stream is None or stream.is_full:
            stream = _Stream()
        try:
            packed = stream.write(obligation)
        except RecursionError:
            stream = _Stream()
            packed = deeply(lambda: stream.write(obligation))
        self._streams[worker] = stream
        return packed

    def forget(self, worker: int) -> None:
        """Forget what worker number ``worker`` has: it has died, or did not receive the last message."""
        self._streams.pop(worker, None)


class Receiver:
    """The worker's side."""

    def __init__(self) -> None:
        self._buffer: Final = io.BytesIO()
        self._unpickler = pickle.Unpickler(self._buffer)
        self._scope: Definitions = {}
        self._definitions: Definitions = {}

    def unpack(self, message: PackedObligation) -> Obligation:
        """Restore the obligation.  The theorems and steps among its ``unused`` facts are missing."""
        self._buffer.seek(0)
        self._buffer.truncate()
        self._buffer.write(message.data)
        self._buffer.seek(0)
        if message.first:
            self._unpickler = pickle.Unpickler(self._buffer)
        obligation: Obligation = self._unpickler.load()
        scope = obligation.definitions
        if scope is not self._scope:  # the encoder looks up many symbols, and a dictionary is faster
            self._scope, self._definitions = scope, scope.as_dict() if isinstance(scope, Table) else scope
        return replace(obligation, definitions=self._definitions)


def pickle_message(message: object) -> bytes:
    """The message as bytes.  Raises RecursionError for terms nested too deeply, or PicklingError."""
    try:
        return pickle.dumps(message, protocol=pickle.HIGHEST_PROTOCOL)
    except RecursionError:
        return deeply(lambda: pickle.dumps(message, protocol=pickle.HIGHEST_PROTOCOL))
