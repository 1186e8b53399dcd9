"""Save a breadth-first search as it grows, and resume it in another process.

A ``CheckpointFile`` is a file of records that survives a kill at any moment.

Records are only appended.  Each has its length with a checksum, and a digest that covers it and all records
before it.  So an unfinished last record is ignored, and any other change is noticed.
"""

import marshal
import os
import time
import zlib
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import suppress
from hashlib import sha256
from pathlib import Path
from struct import Struct
from typing import Any, Final, NamedTuple

from tlaverify.language.semantics.files import DISK
from tlaverify.models.modelcheck.checks import Checks, Incident
from tlaverify.models.modelcheck.graph import last_items
from tlaverify.models.modelcheck.resources import DiskLimit
from tlaverify.models.modelcheck.value_log import ValueTable
from tlaverify.models.states.instance import Notes
from tlaverify.models.states.tlc.record import environment_digest

INTERVAL_SECONDS = 10.0

_HEADER: Final = Struct(">QI32s")
"""The length of the body, the checksum of that length, and the digest."""
_DAMAGED: Final = "it is damaged"


class _Increment(NamedTuple):
    """What a search has added since the last checkpoint, and then all that is small.

    parts    the records of a ``ValueTable``.  ``first`` is the position of the first state in it.
    values   for each new value, in the order of the codes: the name of its cell, and its position.
    queued   the new states that are still in the queue, which has ``waiting`` states in all.
    edges    the new rows of ``NumberedEdges``, with the keys that they have ``numbered``.
    checks   ``Checks.summary``, which the ``incidents`` and ``lassos`` must bring about again.
    """

    parts: list[tuple[int, Any]]
    first: int
    values: list[tuple[str, int]]
    roots: list[int]
    states: list[int]
    parents: list[int | None]
    queued: list[int]
    numbered: list[int]
    edges: list[tuple[int, ...]]
    waiting: int
    newest: int | None
    taken: dict[int, int]
    found: dict[int, int]
    rejected: dict[str, None]
    notes: dict[str, Any]
    environment: str
    incidents: list[Incident]
    lassos: dict[str, tuple[list[int], int]]
    checks: str


class Checkpoints:
    """The checkpoints of a search.  Create this before the first state is encoded."""

    def __init__(self, file: CheckpointFile, checks: Checks) -> None:
        self._file, self._space, self._graph, self._checks = file, checks.space, checks.graph, checks
        self._journal: Final = checks.space.layout.start_journal()
        self._saved_states, self._saved_at = 0, time.monotonic()
        self._saved_numbers = self._saved_edges = 0

    @property
    def is_due(self) -> bool:
        return time.monotonic() - self._saved_at >= INTERVAL_SECONDS

    def save(self) -> bool:
        """Call this between the expansions of two states, and before each spill.

        Returns False if not even the first checkpoint can be written, as with a read-only cache.  A later
        failure raises DiskLimit.
        """
        graph, notes, table = self._graph, self._space.instance.notes(), ValueTable()
        parents, queue = graph.in_memory()
        new = len(graph.parents) - self._saved_states
        parts: list[tuple[int, Any]] = []
        increment = _Increment(
            parts=parts,
            first=table.position(self._space.state(0), parts),
            values=[(cell.name, table.position(value, parts)) for cell, value in self._journal],
            roots=[] if self._saved_states else graph.roots,
            states=last_items(parents, new),
            parents=last_items(parents.values(), new),
            queued=last_items(queue, new),
            numbered=last_items(graph.edges.numbers, len(graph.edges.numbers) - self._saved_numbers),
            edges=last_items(graph.edges.following.values(), len(graph.edges.following) - self._saved_edges),
            waiting=len(graph.queue),
            newest=graph.newest,
            taken=dict(graph.taken),
            found=dict(graph.found),
            rejected=graph.rejected,
            notes=notes._asdict() | {"files": {str(path): state for path, state in notes.files.items()}},
            environment=environment_digest() if notes.reads_environment else "",
            incidents=self._checks.incidents,
            lassos=self._checks.lassos,
            checks=self._checks.summary(),
        )
        try:
            self._file.append(tuple(increment))
        except OSError as error:
            if not self._saved_states:
                return False
            problem = f"cannot write the checkpoint {self._file.path}: {error.strerror}"
            raise DiskLimit(f"{problem}; fix that and run the command again, or use --no-cache") from None
        self._journal.clear()
        self._mark_saved()
        return True

    def _mark_saved(self) -> None:
        graph = self._graph
        self._saved_states, self._saved_at = len(graph.parents), time.monotonic()
        self._saved_numbers, self._saved_edges = len(graph.edges.numbers), len(graph.edges.following)

    def restore(self, between: Callable[[], None]) -> None:
        """Load the file into the empty graph.  After UnusableCheckpoint, the search is of no further use.

        between  is called after each increment, to report the progress and to make room.
        """
        replayed = 0
        for record in self._file.read():
            increment = _Increment(*record)
            self._restore_notes(increment)
            self._restore_values(increment)
            self._restore_graph(increment)
            self._checks.replay(increment.incidents[replayed:])
            self._checks.incidents, replayed = increment.incidents, len(increment.incidents)
            for check in [check for check in self._checks.liveness if check.name in increment.lassos]:
                self._checks.report_lasso(check, *increment.lassos[check.name])
            if self._checks.summary() != increment.checks:
                raise UnusableCheckpoint("its findings cannot be reproduced")
            between()
        expanded = len(self._graph.parents) - len(self._graph.queue)
        if self._checks.liveness and len(self._graph.edges.following) != expanded:
            raise UnusableCheckpoint("it lacks the steps that a liveness property needs")
        self._mark_saved()

    def _restore_notes(self, increment: _Increment) -> None:
        files = {Path(path): state for path, state in increment.notes["files"].items()}
        for path, state in files.items():
            if DISK.state(path) != state:
                raise UnusableCheckpoint(f"{path} has changed")
        if increment.environment not in ("", environment_digest()):
            raise UnusableCheckpoint("the environment has changed")
        self._space.instance.note_all(Notes(**increment.notes)._replace(files=files))

    def _restore_values(self, increment: _Increment) -> None:
        """The same values in the same order get the same codes, so the keys keep their meaning."""
        layout, table = self._space.layout, ValueTable()
        table.load(increment.parts)
        layout.key(table.values[increment.first])
        cells = {cell.name: cell for cell in layout.cells}
        for name, position in increment.values:
            layout.add(cells[name], table.values[position])
        self._journal.clear()

    def _restore_graph(self, increment: _Increment) -> None:
        graph = self._graph
        graph.roots += increment.roots
        graph.parents.update(zip(increment.states, increment.parents, strict=True))
        graph.queue.extend(increment.queued)
        for _ in range(len(graph.queue) - increment.waiting):
            graph.queue.popleft()
        graph.edges.restore(increment.numbered, increment.edges)
        graph.newest, graph.rejected = increment.newest, increment.rejected
        graph.taken, graph.found = Counter(increment.taken), Counter(increment.found)
        graph.is_started = True


class UnusableCheckpoint(Exception):
    """The message completes the sentence "the checkpoint is not used, because"."""


class CheckpointFile:
    """The records at ``path``.  The first is the ``identity``: a digest of all that the others depend on."""

    def __init__(self, path: Path, identity: str) -> None:
        self.path: Final = path
        self._identity: Final = identity
        self._digest, self._end = b"", 0
        self._is_removed = False

    def read(self) -> Iterator[Any]:
        """Yield the records.  ``append`` goes on after the last one.  Raises UnusableCheckpoint."""
        if self._is_removed:
            return
        try:
            records = self._records()
            if next(records, self._identity) != self._identity:
                raise UnusableCheckpoint("the model, the flags or this program have changed")
            yield from records
        except FileNotFoundError, NotADirectoryError:
            return
        except OSError as error:
            raise UnusableCheckpoint(f"it cannot be read: {error.strerror}") from None

    def _records(self) -> Iterator[Any]:
        with self.path.open("rb") as file:
            size = os.fstat(file.fileno()).st_size
            while len(header := file.read(_HEADER.size)) == _HEADER.size:
                length, checksum, digest = _HEADER.unpack(header)
                if checksum != _compute_checksum(length):  # it would pass for an unfinished record
                    raise UnusableCheckpoint(_DAMAGED)
                if length > size - file.tell():
                    return
                body = file.read(length)
                if sha256(self._digest + body).digest() != digest:
                    raise UnusableCheckpoint(_DAMAGED)
                self._digest, self._end = digest, file.tell()
                yield marshal.loads(zlib.decompress(body))

    def append(self, record: Any) -> None:
        """Add a record, which must suit ``marshal``.  After an OSError, the earlier ones are intact."""
        if not self._end:
            self.path.parent.mkdir(parents=True, exist_ok=True)
            self._write(self._identity)
        self._write(record)

    def _write(self, record: Any) -> None:
        body = zlib.compress(marshal.dumps(record), level=1)
        digest = sha256(self._digest + body).digest()
        with self.path.open("ab") as file:
            file.truncate(self._end)
            file.write(_HEADER.pack(len(body), _compute_checksum(len(body)), digest) + body)
            file.flush()
            os.fsync(file.fileno())
        self._digest, self._end = digest, self._end + _HEADER.size + len(body)

    def remove(self) -> None:
        """The next record starts a new file."""
        self._digest, self._end = b"", 0
        self._is_removed = True
        with suppress(OSError):
            self.path.unlink()


def _compute_checksum(length: int) -> int:
    return zlib.crc32(length.to_bytes(8))
