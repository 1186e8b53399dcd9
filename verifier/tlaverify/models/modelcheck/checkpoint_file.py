"""A file of records that survives a kill at any moment.

Records are only appended.  Each has its length with a checksum, and a digest that covers it and all records
before it.  So an unfinished last record is ignored, and any other change is noticed.
"""

from __future__ import annotations

import marshal
import os
import zlib
from collections.abc import Iterator
from contextlib import suppress
from hashlib import sha256
from pathlib import Path
from struct import Struct
from typing import Any, Final

_HEADER: Final = Struct(">QI32s")
"""The length of the body, the checksum of that length, and the digest."""
_DAMAGED: Final = "it is damaged"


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
        except (FileNotFoundError, NotADirectoryError):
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
