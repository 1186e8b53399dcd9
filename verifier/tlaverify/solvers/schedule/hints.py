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
The pass that chooses instances from models is followed by those (``instantiation/record.py``).

The cache stores the hints that are not in a file.  Learning what a proof needs takes a little more time than
the proof alone.  It pays only if the obligation is proved again later, under other definitions.  So this is
done when its definitions have changed for the second time since the hint, or since the first proof.
"""

from __future__ import annotations

import base64
import hashlib
import re
from collections.abc import Iterable, Iterator
from functools import cached_property
from itertools import chain
from pathlib import Path
from typing import Final, NamedTuple

from tlaverify.encodings.encode import form_digest
from tlaverify.encodings.stating import DIGITS, Digests, Hint
from tlaverify.kernel.sequent import Obligation
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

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


class _Keys:
    """The digests of one obligation, and its row in the cache.  Its proof asks for each several times."""

    def __init__(self, obligation: Obligation, cache: SqliteCache | None) -> None:
        self.obligation: Final = obligation
        self._cache: Final = cache

    @cached_property
    def statement(self) -> str:
        return statement_key(self.obligation)

    @cached_property
    def form(self) -> str:
        return form_digest(self.obligation)

    @cached_property
    def noted(self) -> str:
        """The cached hint, as it was before this proof."""
        return "" if self._cache is None else self._cache.get_hint(self.statement)

    @property
    def step(self) -> str:
        """Other steps may have the same statement and other definitions.  That is no edit of this one."""
        return f"{self.statement} {self.obligation.id}"

    @cached_property
    def changes(self) -> str:
        """The marks of the step since it last got a hint."""
        return "" if self._cache is None else self._cache.get_hint(self.step)


class Hints:
    """The hints in a cache and in the hint files of some folders. Unreadable hints count as missing.

    Files are read when they are first needed, and again when they have changed.
    """

    def __init__(self, folders: Iterable[str], cache: SqliteCache | None = None) -> None:
        self._folders: Final = tuple(map(Path, folders))
        self._read: dict[Path, tuple[tuple[int, int], _File]] = {}
        self.cache: Final = cache
        self._latest: _Keys | None = None

    def find(self, obligation: Obligation) -> Hint | None:
        """The hint for ``obligation``: the one in the cache, or else in the first folder that has one."""
        key = self._keys(obligation).statement
        cached = self._keys(obligation).noted
        own = parse_hints(f"{key} {cached}") if cached else {}
        files = (file.hints for file in self._files(obligation))
        found = (hints.get(key) for hints in chain((own,), files))
        return next((hint for hint in found if hint is not None), None)

    def late_pass(self, obligation: Obligation) -> str:
        """The name of the pass that proved the obligation after others had failed; empty if none is known."""
        names = (f.passes.get(self._keys(obligation).statement) for f in self._files(obligation) if f.passes)
        return next(filter(None, names), "")

    def keep(self, obligation: Obligation, hint: Hint) -> None:
        """Store the hint in the cache."""
        if self.cache is not None:
            self.cache.put_hint(self._keys(obligation).statement, _format_hint(hint))
            self.cache.put_hint(self._keys(obligation).step, "")

    def keep_whole(self, obligation: Obligation) -> None:
        """Record in the cache that unhinted queries proved the obligation under these definitions."""
        if self.cache is None:
            return
        keys = self._keys(obligation)
        if (keys.changes or keys.noted) and self.whole(obligation):
            return
        self.cache.put_hint(keys.form, _WHOLE)
        if not self.worth_learning(obligation):
            self.cache.put_hint(keys.step, keys.changes + _CHANGED)

    def whole(self, obligation: Obligation) -> bool:
        """Whether the cache has the answers to the unhinted queries, so that no hint is needed."""
        return self.cache is not None and self.cache.get_hint(self._keys(obligation).form) == _WHOLE

    def worth_learning(self, obligation: Obligation) -> bool:
        """Whether unhinted queries proved the obligation under two earlier versions of its definitions."""
        return self._keys(obligation).changes == 2 * _CHANGED

    def _keys(self, obligation: Obligation) -> _Keys:
        if self._latest is None or self._latest.obligation is not obligation:
            self._latest = _Keys(obligation, self.cache)
        return self._latest

    def _files(self, obligation: Obligation) -> Iterator[_File]:
        module = obligation.id.partition("!")[0]
        return (self._file(folder / f"{module}.hints") for folder in self._folders)

    def _file(self, file: Path) -> _File:
        try:
            status = file.stat()
            state = status.st_mtime_ns, status.st_size
            known = self._read.get(file)
            if known is None or known[0] != state:
                small = status.st_size <= _MAX_FILE_BYTES
                text = file.read_text(encoding="utf-8", errors="replace") if small else ""
                known = self._read[file] = state, _File(parse_hints(text), _passes(text))
        except (OSError, ValueError):
            return _File({}, {})
        return known[1]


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
    return "\n".join([_HEAD, *sorted([*common, *own, *passes])]) + "\n"
