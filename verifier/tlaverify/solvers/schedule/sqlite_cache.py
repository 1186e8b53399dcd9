"""A cache of solver outcomes in SQLite.  Any number of processes may share it.

The file is ``outcomes-N.sqlite`` in the cache folder, where N is a generation.  If a database is damaged, has
another format or is not ours, the program leaves it alone and starts the next generation.  (Other processes
may have the old file open.  Removing it could corrupt a new file of the same name.)  Each row contains its
own digest, so that a damaged row is a miss.

A failure (a full disk, a locked database, a read-only folder) costs time but never changes a verdict.
"""

import contextlib
import functools
import json
import os
import sqlite3
import time
import weakref
from pathlib import Path
from typing import Any, Final

from tlaverify.kernel.verdict import Outcome, text_digest
from tlaverify.solvers.schedule.network import is_on_network
from tlaverify.solvers.schedule.stored import structure, to_json

FORMAT: Final = 1
"""Format of the database.  1: tables ``outcome`` and ``document``; ``hint`` is added where it is missing."""

_APPLICATION: Final = 0x544C4156  # "TLAV", where file(1) looks for it
_BUSY_SECONDS: Final = 5.0
_MAX_ROWS: Final = {"outcome": 300_000, "document": 2_000, "hint": 100_000}
_MAX_FAILURES: Final = 20
_MIN_FILE_BYTES: Final = 512
_MAX_TRIES: Final = 10
_RETRY_PAUSE_S: Final = 0.05

_COLUMNS: Final = "(key TEXT PRIMARY KEY, value TEXT NOT NULL, digest TEXT NOT NULL)"


_CACHES: Final[weakref.WeakSet[SqliteCache]] = weakref.WeakSet()
"""The open caches of this process."""


def _close_all() -> None:
    """Close all databases before a fork: SQLite's locks belong to a process, and a copy would misuse them."""
    for cache in list(_CACHES):
        cache.close()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_close_all)


class SqliteCache:
    """Outcomes, and JSON documents of the caller, by key; see the module's docstring.

    Pickling keeps only the folder.  Each process opens the database when it first needs it.
    ``open`` opens it at once and puts problems into ``warnings``.  No method raises: an entry that cannot be
    read is a miss, and an entry that cannot be written is dropped.
    """

    def __init__(self, folder: Path) -> None:
        self.folder: Final = folder
        self._connection: sqlite3.Connection | None = None
        self._troubles = 0
        self.warnings: list[str] = []
        _CACHES.add(self)

    def __reduce__(self) -> tuple[object, ...]:
        return (_unpickle, (self.folder,))

    def open(self) -> None:
        """Open and check the database; start a new generation if it is damaged."""
        self._connect(thorough=True)
        for table, most in _MAX_ROWS.items():  # delete the oldest rows of a table that has grown too large
            row = self._execute(f"SELECT max(rowid) FROM {table}")
            if row is not None and (row[0] or 0) > most:
                self._execute(f"DELETE FROM {table} WHERE rowid <= ?", row[0] - most)

    def close(self) -> None:
        """Close the database; the next access opens it again."""
        if self._connection is not None:
            with contextlib.suppress(sqlite3.Error):
                self._connection.close()
            self._connection = None

    def checkpoint(self) -> None:
        """Merge SQLite's write-ahead log into the database after the workers have ended.

        SQLite does that when the last connection is closed, but workers that are killed close nothing.
        """
        self._opened()
        self.close()

    def get(self, key: str) -> Outcome | None:
        try:
            return structure(json.loads(self._read("outcome", key) or ""), Outcome)
        except ValueError, TypeError:
            return None

    def put(self, key: str, outcome: Outcome) -> None:
        self._write("outcome", key, to_json(outcome))

    def get_hint(self, key: str) -> str:
        return self._read("hint", key) or ""

    def put_hint(self, key: str, hint: str) -> None:
        self._write("hint", key, hint)

    def get_document(self, key: str) -> str | None:
        return self._read("document", key)

    def put_document(self, key: str, text: str) -> None:
        self._write("document", key, text)

    def _read(self, table: str, key: str) -> str | None:
        row = self._execute(f"SELECT value, digest FROM {table} WHERE key = ?", key)
        if row is None or not isinstance(row[0], str) or row[1] != _digest(table, key, row[0]):
            return None
        return row[0]

    def _write(self, table: str, key: str, value: str) -> None:
        digest = _digest(table, key, value)
        self._execute(f"INSERT OR REPLACE INTO {table} VALUES (?, ?, ?)", key, value, digest)

    def _execute(self, statement: str, *values: object) -> tuple[Any, ...] | None:
        """The first row of the answer; None if it has none, or after a failure."""
        try:
            connection = self._opened()
            return None if connection is None else connection.execute(statement, values).fetchone()
        except (sqlite3.Error, OSError, UnicodeError) as problem:
            self._troubles += 1
            if self._troubles == 1:
                self.warnings.append(f"{problem}")
            if isinstance(problem, sqlite3.DatabaseError) and not isinstance(
                problem, sqlite3.OperationalError
            ):
                self._troubles = _MAX_FAILURES  # damaged: the next run's open() starts a new generation
            if self._troubles >= _MAX_FAILURES:
                self.close()
            return None

    def _opened(self) -> sqlite3.Connection | None:
        if self._connection is None and self._troubles < _MAX_FAILURES:
            self._connect(thorough=False)
        return self._connection

    def _connect(self, thorough: bool) -> None:
        try:
            self.folder.mkdir(parents=True, exist_ok=True)
            numbers = (file.stem.removeprefix("outcomes-") for file in self.folder.glob("outcomes-*.sqlite"))
            newest = max((int(n) for n in numbers if n.isdecimal() and n.isascii()), default=0) or 1
            for generation in (newest, newest + 1):
                path = self.folder / f"outcomes-{generation}.sqlite"
                try:
                    self._connection = _connect_with_retry(path, thorough)
                    return
                except _Unusable as problem:
                    if thorough or generation == newest:
                        self.warnings.append(f"{path.name} is {problem}: starting afresh")
        except (sqlite3.Error, OSError) as problem:
            self.warnings.append(f"not used: {problem}")
        self._troubles = _MAX_FAILURES


@functools.lru_cache(1)
def _unpickle(folder: Path) -> SqliteCache:
    """All tasks of a worker share one connection.  Opening and closing one takes longer than most queries."""
    return SqliteCache(folder)


class _Unusable(Exception):
    """The database cannot be used; the message says why, such as "damaged"."""


def _connect_with_retry(path: Path, thorough: bool) -> sqlite3.Connection:
    """Call ``_connect``, and retry if others are creating the same database: SQLite does not always wait."""
    for _ in range(_MAX_TRIES - 1):
        try:
            return _connect(path, thorough)
        except sqlite3.OperationalError as problem:
            # The low byte is the primary code; the rest only refines it.
            if problem.sqlite_errorcode & 0xFF not in (sqlite3.SQLITE_BUSY, sqlite3.SQLITE_LOCKED):
                raise
            time.sleep(_RETRY_PAUSE_S)
    return _connect(path, thorough)


def _connect(path: Path, thorough: bool) -> sqlite3.Connection:
    """Open or create a database.  Raises _Unusable if it is damaged or has another format."""
    if path.exists() and 0 < path.stat().st_size < _MIN_FILE_BYTES:
        raise _Unusable("damaged")  # SQLite takes a file this short for a new database
    connection = sqlite3.connect(path, timeout=_BUSY_SECONDS, isolation_level=None)
    try:
        connection.execute("BEGIN")  # one consistent read: another process may be creating it
        (application,) = connection.execute("PRAGMA application_id").fetchone()
        (version,) = connection.execute("PRAGMA user_version").fetchone()
        (tables,) = connection.execute("SELECT count(*) FROM sqlite_master").fetchone()
        connection.execute("COMMIT")
        new = (application, version, tables) == (0, 0, 0)
        if not new and application != _APPLICATION:
            raise _Unusable("not a tlaverify cache")
        if not new and version != FORMAT:
            raise _Unusable(f"of format {version}, not {FORMAT}")
        if not new and thorough and connection.execute("PRAGMA quick_check(1)").fetchone() != ("ok",):
            raise _Unusable("damaged")
        connection.execute("PRAGMA synchronous = NORMAL")
        if connection.execute("SELECT 1 FROM sqlite_master WHERE name = 'journal'").fetchone() is None:
            # A write-ahead log needs memory that all processes share, which a network cannot offer.
            connection.execute(f"PRAGMA journal_mode = {'DELETE' if is_on_network(path.parent) else 'WAL'}")
        if new:
            connection.executescript(
                f"BEGIN IMMEDIATE; PRAGMA application_id = {_APPLICATION}; PRAGMA user_version = {FORMAT};"
                f"CREATE TABLE IF NOT EXISTS outcome {_COLUMNS};"
                f"CREATE TABLE IF NOT EXISTS document {_COLUMNS}; COMMIT;"
            )
        connection.execute(f"CREATE TABLE IF NOT EXISTS hint {_COLUMNS}")
        connection.execute("CREATE TABLE IF NOT EXISTS journal (chosen)")  # the choice takes time
    except sqlite3.OperationalError, _Unusable:
        connection.close()
        raise
    except (sqlite3.DatabaseError, UnicodeError) as problem:  # SQLite's message may quote damaged text
        connection.close()
        raise _Unusable(f"damaged ({problem})") from problem
    return connection


def _digest(table: str, key: str, value: str) -> str:
    return text_digest(f"{table}\0{key}\0{value}")
