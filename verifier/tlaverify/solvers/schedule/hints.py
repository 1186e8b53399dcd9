"""Hints: which hypotheses each proof used, in text files that are committed beside the ledgers.

A proof that was found once needs few of the facts that it may use.  A query that states only these is much
smaller.  A hint never changes what is proved: it only chooses among the hypotheses of the obligation
(``encodings.stating``).  An old or wrong one costs time, because the ordinary passes follow.

``MODULE.hints`` has a line for each obligation: the digest of its statement, then for each of its sequents
the digests of the hypotheses that were used.  A line does not depend on names of steps, places or the meaning
of definitions, so that edits elsewhere leave it valid.  The lines that begin with ``=`` have the digests of
all hypotheses of the module's obligations, used or not: every other hypothesis is new.  Lines are sorted, so
that files of two branches can be merged line by line.

If only a late pass of the portfolio proves an obligation, its line names that pass instead: ``KEY @split``.
The pass that chooses instances from models is followed by those (``schedule/instantiate.py``).

The cache stores the hints that are not in a file.  Learning what a proof needs takes a little more time than
the proof alone.  It pays only if the obligation is proved again later, under other definitions.  So this is
done when its definitions have changed for the second time since the hint, or since the first proof.
"""

import base64
import hashlib
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import cached_property, lru_cache
from itertools import chain
from pathlib import Path
from typing import Final, NamedTuple

from tlaverify.encodings.encode import form_digest
from tlaverify.encodings.stating import DIGITS, Digests, Hint
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.text_files import read_text
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

FORMAT: Final = 1
"""The number of the files' format.  A file without a number has the first."""

_NUMBER: Final = re.compile(r"^# format (\d{1,9})$", re.MULTILINE)
_HEAD: Final = "# What proofs need, so that they are found again faster.  Written by: verify ledger update"
_LINE: Final = re.compile(r"([\w-]{8}) ([\w,.-]+)(?: =([\w-]*))?")
_PASS: Final = re.compile(r"([\w-]{8}) @([\w -]+(?:\[.*\])?)")
_KNOWN: Final = re.compile(r"= ([\w-]+)")
_NOTHING: Final = "."
_WHOLE: Final = "?"
_CHANGED: Final = "?"
"""Stored once for each unhinted proof of a step under changed definitions."""
_MAX_FILE_BYTES: Final = 20_000_000
"""The largest file that is read, in bytes."""


class _File(NamedTuple):
    """The hints of a file, and the names of passes, by ``statement_key``."""

    hints: dict[str, Hint]
    passes: dict[str, str]


class Hints:
    """What a cache and the hint files of some folders say about one obligation, for one proof of it.

    Unreadable hints count as missing.
    """

    def __init__(self, obligation: Obligation, folders: Iterable[str], cache: SqliteCache | None) -> None:
        self._obligation, self._folders, self._cache = obligation, folders, cache

    @cached_property
    def key(self) -> str:
        return statement_key(self._obligation)

    @cached_property
    def _form(self) -> str:
        return form_digest(self._obligation)

    @cached_property
    def _noted(self) -> str:
        """The cached hint, as it was before this proof."""
        return "" if self._cache is None else self._cache.get_hint(self.key)

    @property
    def _step(self) -> str:
        """Other steps may have the same statement and other definitions.  That is no edit of this one."""
        return f"{self.key} {self._obligation.id}"

    @cached_property
    def _changes(self) -> str:
        """The marks of the step since it last got a hint."""
        return "" if self._cache is None else self._cache.get_hint(self._step)

    def find(self) -> Hint | None:
        """The hint in the cache, or else in the first folder that has one."""
        own = parse_hints(f"{self.key} {self._noted}") if self._noted else {}
        files = (file.hints for file in self._read_files())
        return next((hints[self.key] for hints in chain((own,), files) if self.key in hints), None)

    def late_pass(self) -> str:
        """The name of the pass that proved the obligation after others had failed; empty if none is known."""
        return next((file.passes[self.key] for file in self._read_files() if self.key in file.passes), "")

    def keep(self, hint: Hint) -> None:
        """Store the hint in the cache."""
        if self._cache is not None:
            self._cache.put_hint(self.key, _format_hint(hint))
            self._cache.put_hint(self._step, "")

    def keep_whole(self) -> None:
        """Record in the cache that unhinted queries proved the obligation under these definitions."""
        if self._cache is None or ((self._changes or self._noted) and self.whole()):
            return
        self._cache.put_hint(self._form, _WHOLE)
        if not self.worth_learning():
            self._cache.put_hint(self._step, self._changes + _CHANGED)

    def whole(self) -> bool:
        """Whether the cache has the answers to the unhinted queries, so that no hint is needed."""
        return self._cache is not None and self._cache.get_hint(self._form) == _WHOLE

    def worth_learning(self) -> bool:
        """Whether unhinted queries proved the obligation under two earlier versions of its definitions."""
        return self._changes == 2 * _CHANGED

    def _read_files(self) -> Iterator[_File]:
        module = self._obligation.id.partition("!")[0]
        for folder in self._folders:
            with suppress(OSError, ValueError):
                file = Path(folder, f"{module}.hints")
                status = file.stat()
                yield _read_file(file, status.st_size, status.st_mtime_ns)


@lru_cache(1024)
def _read_file(file: Path, size: int, changed: int) -> _File:
    """The time of the last change is an argument, so that a changed file is read again."""
    text = read_text(file) if size <= _MAX_FILE_BYTES else ""
    if any(int(number) > FORMAT for number in _NUMBER.findall(text)):
        return _File({}, {})
    return _File(parse_hints(text), _passes(text))


def statement_key(obligation: Obligation) -> str:
    """A short digest of the obligation's goal and hypotheses as they are written, without definitions."""
    stated = (obligation.goal, *(h.statement for h in obligation.hypotheses))
    text = "\n".join(map(repr, stated)).encode("utf-8", "surrogatepass")
    return base64.urlsafe_b64encode(hashlib.blake2b(text, digest_size=6).digest()).decode()


def hint_line(key: str, hint: Hint) -> str:
    """The text for one obligation: ``key`` is its ``statement_key``."""
    return f"{key} {_format_hint(hint)}"


def pass_line(key: str, name: str) -> str:
    """The text for an obligation that a late pass proves."""
    return f"{key} @{name}"


def _passes(text: str) -> dict[str, str]:
    return {m[1]: m[2] for m in map(_PASS.fullmatch, text.splitlines()) if m is not None}


def _format_hint(hint: Hint) -> str:
    used = ",".join("".join(sorted(part)) or _NOTHING for part in hint.used)
    return used if hint.known is None else f"{used} ={''.join(sorted(hint.known))}"


def parse_hints(text: str) -> dict[str, Hint]:
    """The hints of a file by ``statement_key``.  Other lines, such as the marks of a merge, are skipped."""
    lines = text.splitlines()
    common = [_digests(m[1]) for m in map(_KNOWN.fullmatch, lines) if m is not None]
    known = frozenset[str]().union(*common) if common else None
    return {
        m[1]: Hint(tuple(map(_digests, m[2].split(","))), known if m[3] is None else _digests(m[3]))
        for m in map(_LINE.fullmatch, lines)
        if m is not None
    }


def _digests(text: str) -> Digests:
    text = text.removeprefix(_NOTHING)
    return frozenset(text[n : n + DIGITS] for n in range(0, len(text), DIGITS))


def render_hints(lines: Iterable[str]) -> str:
    """Render a hint file from the lines of its obligations. Their known hypotheses are merged."""
    text = "\n".join(lines)
    hints = parse_hints(text)
    known = frozenset[str]().union(*(hint.known or () for hint in hints.values()))
    initials = sorted({digest[0] for digest in known})
    common = (f"= {''.join(sorted(d for d in known if d[0] == initial))}" for initial in initials)
    own = (hint_line(key, Hint(hint.used)) for key, hint in hints.items())
    passes = (pass_line(key, name) for key, name in _passes(text).items())
    return "\n".join([_HEAD, f"# format {FORMAT}", *sorted([*common, *own, *passes])]) + "\n"
