"""The upper level of the cache: the results of a whole module, found without parsing the module.

The key of a record covers the text of every file that was read for the module, the folders that were searched
for them (``Program.states``), this program with its library, Python, the solvers, and every option that could
change a verdict.  The files are not known before the module is parsed.  So the cache also stores a list of
them, under the text of the module alone.  An outdated list does no harm: it leads to a key without a record,
because the key of a record is always computed from the files that were really read.
"""

import functools
import json
import os
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, Final, NamedTuple

from msgspec import Struct, ValidationError, convert

from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.statement import obligation_digest
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import (
    Omitted,
    Proved,
    Refuted,
    Unknown,
    Verdict,
    restore,
    seal,
    text_digest,
    verdict_on,
)
from tlaverify.language.semantics.files import DISK, Files
from tlaverify.solvers.schedule.identity import options_identity, program_identity
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.record import (
    ModuleRecord,
    StoredResult,
    is_reproducible,
    pack,
    store_result,
    unpack,
)
from tlaverify.solvers.schedule.result import Attempt, Result, result_for
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache
from tlaverify.solvers.schedule.stored import structure, to_json

_MAX_FIGURES: Final = 20_000


class _Whole(NamedTuple):
    """The states of a module's files, and the ``_last_verdict`` of each obligation."""

    states: dict[str, str]
    verdicts: dict[str, tuple[str, str, tuple[str, ...]]]


class LastVerdict(Struct, frozen=True):
    """The last verdict of an obligation: ``proved``, ``omitted``, ``failed``, or empty if there is none.

    cited  the ids of the theorems that its proof uses.
    """

    word: str
    cited: tuple[str, ...]


class ModuleCache:
    """Records of whole modules in ``cache``, for runs with ``options``."""

    def __init__(self, cache: SqliteCache, options: Options) -> None:
        self._cache: Final = cache
        self._options: Final = options
        self._state: Final = functools.cache(DISK.state)
        self._keys: dict[Path, str] = {}
        self._read: dict[str, dict[str, object]] = {}

    def find(self, path: Path, roots: Sequence[Path]) -> ModuleRecord | None:
        """The record of the module in the file ``path``, if nothing that it depends on has changed."""
        state = self._state(path) if self._identity else ""
        if not state:
            return None
        listed = _load(self._cache, self._module_key("files", path, roots, {path: state}), list[str])
        if listed is None:
            return None
        return self.find_exactly(path, roots, {file: self._state(file) for file in map(Path, listed)})

    def find_exactly(
        self, path: Path, roots: Sequence[Path], states: Mapping[Path, str]
    ) -> ModuleRecord | None:
        """The record of the module for these states of its files."""
        key = self._module_key("module", path, roots, states)
        if (record := self._read_record(key)) is not None:
            self._keys[path] = key
        return record

    def last(self, path: Path, roots: Sequence[Path]) -> ModuleRecord | None:
        """The last record of the whole module.  Only results whose ``keys`` are unchanged may be used."""
        return self._read_record(self._cache.get_document(self._module_key("last", path, roots, {})) or "")

    def keep(
        self, path: Path, roots: Sequence[Path], states: Mapping[Path, str], record: ModuleRecord
    ) -> None:
        """Store ``record`` if all its results are reproducible (``record.is_reproducible``).

        states: the states of the files when they were read.
        """
        state = states.get(path, "")
        if not self._identity or not state:
            return
        key = self._module_key("module", path, roots, states)
        try:
            text = pack(record, key)
        except ValueError, TypeError:
            return
        self._keys[path] = key
        self._cache.put_document(key, text)
        if record.whole:
            self._cache.put_document(self._module_key("last", path, roots, {}), key)
        listed = json.dumps([str(file) for file in states])
        self._cache.put_document(self._module_key("files", path, roots, {path: state}), listed)

    def advice(self, question: Sequence[str]) -> tuple[str, list[str]] | None:
        """The ``state`` and the lines that ``keep_advice`` stored last for this question."""
        return _load(self._cache, _key("advice", *question), tuple[str, list[str]])

    def keep_advice(self, question: Sequence[str], state: str, lines: Sequence[str]) -> None:
        """Store a run's suggestions for its unknown steps. ``question`` identifies the run's selection."""
        self._cache.put_document(_key("advice", *question), json.dumps([state, [*lines]]))

    def state(self, paths: Iterable[Path]) -> str:
        """A digest of the records that were found or stored for these modules; empty if one has none."""
        keys = [self._keys.get(path, "") for path in paths]
        return _key("state", *keys) if all(keys) else ""

    def seconds(self, path: Path) -> dict[str, float]:
        """The time that each obligation of the module took in its last run, by id.  For scheduling only."""
        return _load(self._cache, _key("seconds", os.path.realpath(path)), dict[str, float]) or {}

    def keep_seconds(self, path: Path, took: Mapping[str, float]) -> None:
        """Store the times of these obligations; the stored times of the module's other obligations stay."""
        known = {name: seconds for name, seconds in self.seconds(path).items() if name not in took}
        self._write_table(_key("seconds", os.path.realpath(path)), {**known, **took})

    def keep_verdicts(
        self, path: Path, obligations: Iterable[Obligation], results: Mapping[str, Result]
    ) -> None:
        """Store the verdicts of single obligations of the module in ``path``, for runs that select others.

        results  by id.
        """
        key = self._table_key("verdicts", path)
        stored = dict(self._read_table(key))
        for obligation in obligations:
            stored.pop(obligation.id, None)  # the new entry goes to the end, where it is dropped last
            plain = _plain_verdict(obligation, results[obligation.id], key)
            if plain is not None:
                stored[obligation.id] = plain
        self._write_table(key, stored)

    def verdicts(self, path: Path, obligations: Iterable[Obligation]) -> dict[str, Verdict]:
        """The stored verdicts of those obligations whose statement has not changed since, by id.

        A verdict is stored without its counterexample.
        """
        key = self._table_key("verdicts", path)
        stored = self._read_table(key)
        verdicts = {o.id: _verdict_from(o, stored[o.id], key) for o in obligations if o.id in stored}
        return {name: verdict for name, verdict in verdicts.items() if verdict is not None}

    def keep_whole(
        self,
        path: Path,
        states: Mapping[Path, str],
        obligations: Iterable[Obligation | Result],
        results: Mapping[str, Result],
    ) -> None:
        """Store the outcome of all obligations of the module in ``path``, for ``whole``.

        states: the states of the files that were read for it; results: by id, where there are any.
        """
        if key := self._table_key("whole", path):
            files = {os.path.abspath(p): state for p, state in states.items()}  # noqa: PTH100
            verdicts = {o.id: _last_verdict(o, results.get(o.id)) for o in obligations}
            self._cache.put_document(key, json.dumps([files, verdicts]))

    def whole(self, path: Path, files: Files) -> dict[str, LastVerdict]:
        """The last verdict of each obligation of the module, by id; empty if a file has changed since.

        This does not parse the module.  It is for a first display only: no verdict may be derived from it.
        """
        states, verdicts = _load(self._cache, self._table_key("whole", path), _Whole) or _Whole({}, {})
        if not verdicts or any(files.state(Path(p)) != state for p, state in states.items()):
            return {}
        key = self._table_key("verdicts", path)
        stored = self._read_table(key)
        out = {}
        for name, (word, digest, cited) in verdicts.items():
            proved = restore(stored.get(name), name, key) if word == "proved" else None
            forgotten = word == "proved" and (proved is None or proved.digest != digest)
            out[name] = LastVerdict("" if forgotten else word, cited)
        return out

    def knows(self, path: Path) -> bool:
        """Whether ``verdicts`` may have an entry for the module in ``path``."""
        return bool(self._read_table(self._table_key("verdicts", path)))

    def recall(self, what: str, path: Path, obligations: Iterable[Obligation]) -> list[object]:
        """The values that ``remember`` stored for obligations with the same statement, or None."""
        return self.recall_keys(what, path, map(obligation_digest, obligations))

    def recall_keys(self, what: str, path: Path, keys: Iterable[str]) -> list[object]:
        """The values that ``remember_keys`` stored under these keys, or None."""
        stored = self._read_table(self._table_key(what, path))
        return [stored.get(key) for key in keys]

    def remember(self, what: str, path: Path, values: Iterable[tuple[Obligation, object]]) -> None:
        """Store plain values about obligations of the module in ``path``; not verdicts, which are sealed.

        what  the kind of value, as part of the key.
        """
        self.remember_keys(what, path, ((obligation_digest(o), value) for o, value in values))

    def remember_keys(self, what: str, path: Path, values: Iterable[tuple[str, object]]) -> None:
        """Like ``remember``, under keys that cover all that the values depend on."""
        key = self._table_key(what, path)
        self._write_table(key, self._read_table(key) | dict(values))

    def results(self, path: Path, obligations: Iterable[Obligation]) -> dict[str, Result]:
        """The results, by id, of the obligations that an earlier run proved or failed to prove."""
        key = self._table_key("verdicts", path)
        stored = self._read_table(key)
        results = (_result_from(o, stored[o.id], key) for o in obligations if o.id in stored)
        return {result.id: result for result in results if result is not None}

    def _module_key(self, what: str, path: Path, roots: Sequence[Path], states: Mapping[Path, str]) -> str:
        """The key of a document about a module that is read from these folders, and files in these states."""
        folders = [[str(root), str(root.resolve())] for root in roots]
        return _key(what, self._identity, str(path), folders, [[str(p), s] for p, s in states.items()])

    def _read_record(self, key: str) -> ModuleRecord | None:
        try:
            return unpack(self._cache.get_document(key) or "", key)
        except ValueError, TypeError:
            return None

    def _table_key(self, what: str, path: Path) -> str:
        """The key of a table about a module.  Without an identity it is empty, and so is the table."""
        return _key(what, self._identity, os.path.realpath(path)) if self._identity else ""

    def _read_table(self, key: str) -> dict[str, Any]:
        if key not in self._read:
            self._read[key] = _load(self._cache, key, dict[str, Any]) or {}
        return self._read[key]

    def _write_table(self, key: str, table: Mapping[str, object]) -> None:
        """Store the newest entries, which are the last ones."""
        self._read.pop(key, None)
        if key:
            self._cache.put_document(key, to_json(dict([*table.items()][-_MAX_FIGURES:])))

    @functools.cached_property
    def _identity(self) -> str:
        return _identity_of(self._options)


class TrialCache:
    """The results of the obligations that searches generate, by digest.

    A search may ask one obligation with several budgets.  A proof serves its own budget and all larger ones;
    a failure serves only its own.  So a repeated search gets the same answers, and takes the same path.
    """

    def __init__(self, cache: SqliteCache) -> None:
        self._cache: Final = cache
        self._identity_of: Final = functools.cache(_identity_of)

    def find(self, obligation: Obligation, options: Options) -> Result | None:
        """The stored result, with the attempts and the work that it took; None if there is none."""
        key = self._key(obligation, options)
        with suppress(ValueError, TypeError):
            for budget, verdict, attempts, work in self._entries(key):
                result = _result_from(obligation, verdict, key)
                if result is None or budget > options.budget:
                    continue
                result = replace(result, attempts=structure(attempts, tuple[Attempt, ...]), work=float(work))
                if result.proved or budget == options.budget:
                    return result
        return None

    def keep(self, obligation: Obligation, options: Options, result: Result) -> None:
        """Store the result if another run would reach it too."""
        if result.attempts and is_reproducible(result) and (key := self._key(obligation, options)):
            verdict = _plain_verdict(obligation, result, key)
            entry = [options.budget, verdict, store_result(result, key).attempts, result.work]
            self._cache.put_document(key, to_json([*self._entries(key), entry]))

    def has_failed(self, search: str, obligation: Obligation, options: Options) -> bool:
        """Whether ``keep_failure`` was called with the same arguments."""
        key = self._key(obligation, options)
        return bool(key and self._cache.get_document(f"{key} {search} {options.budget}"))

    def keep_failure(self, search: str, obligation: Obligation, options: Options) -> None:
        """Store that the named search, such as one for a counterexample, has found nothing."""
        if key := self._key(obligation, options):
            self._cache.put_document(f"{key} {search} {options.budget}", "failed")

    def _entries(self, key: str) -> list[Any]:
        return _load(self._cache, key, list[Any]) or []

    def _key(self, obligation: Obligation, options: Options) -> str:
        """Empty if the cache must not be used.  The digest does not cover OMITTED and refusals."""
        if options.recheck or obligation.omitted or obligation.refused:
            return ""
        options = replace(options, budget=1.0)  # ``find`` compares it itself
        identity = self._identity_of(options)
        return _key("trial", identity, obligation_digest(obligation)) if identity else ""


def _load[T](cache: SqliteCache, key: str, kind: type[T]) -> T | None:
    """The JSON document with this key; None if the key is empty, or if there is none of this type."""
    try:
        return convert(json.loads(cache.get_document(key) or ""), kind) if key else None
    except ValueError, ValidationError:
        return None


def _identity_of(options: Options) -> str:
    """The identity of program, solvers and options; "" if it cannot be determined."""
    try:
        program, settings = program_identity(), options_identity(options)
    except OSError, ValueError:  # invalid options: the run will report them
        return ""
    return f"{program} {settings}" if program and settings else ""


def _last_verdict(obligation: Obligation | Result, result: Result | None) -> list[object]:
    """A ``LastVerdict`` as plain values, with the digest of the statement."""
    verdict = None if result is None else result.verdict
    if isinstance(verdict, Omitted) or (isinstance(obligation, Obligation) and obligation.omitted):
        word = "omitted"
    elif isinstance(obligation, Obligation) and obligation.refused:
        word = "failed"
    elif verdict is None:
        word = ""
    else:
        word = "proved" if isinstance(verdict, Proved) else "failed"
    cited = dict.fromkeys(c.fact for c in obligation.rests_on if c.kind == "theorem")
    return [word, verdict.digest if isinstance(verdict, Proved) else "", [*cited]]


def _plain_verdict(obligation: Obligation, result: Result, key: str) -> object:
    """A verdict for ``to_json``; None if another run might reach a different one."""
    match result.verdict:
        case Proved() as proved:
            return seal(proved, key)
        case Refuted():
            return {"refuted": _statement(obligation)}
        case Unknown() if is_reproducible(result):
            return {"unknown": _statement(obligation), "told": store_result(result, key)}
    return None


def _verdict_from(obligation: Obligation, stored: object, key: str) -> Verdict | None:
    proved = restore(stored, obligation.id, key)
    if proved is not None:
        return proved if verdict_on(obligation, proved) is proved else None
    if stored == {"refuted": _statement(obligation)}:
        return Refuted(None)
    if isinstance(stored, dict) and stored.get("unknown") == _statement(obligation):
        return Unknown("it was not proved when it was last checked")
    return None


def _result_from(obligation: Obligation, stored: object, key: str) -> Result | None:
    if (proved := restore(stored, obligation.id, key)) is not None:
        kept = Attempt("kept", proved.encoding, proved.solver, cached=True)
        result = result_for(obligation, proved, (kept,))  # an error if the statement has changed
        return result if result.proved else None
    verdict = _verdict_from(obligation, stored, key)
    if isinstance(verdict, Unknown) and isinstance(stored, dict):
        with suppress(ValueError):
            told = structure(stored.get("told"), StoredResult)
            if told.unknown is not None:
                verdict = told.restore_verdict(obligation.id, key)
                return result_for(obligation, verdict, told.attempts, parts=told.parts)
    return None


def _statement(obligation: Obligation) -> str:
    """The statement of an obligation, with the assumptions that a counterexample must satisfy."""
    facts = (*obligation.hypotheses, *obligation.uncited_assumptions)
    return obligation_digest(replace(obligation, hypotheses=facts))


def _key(what: str, *parts: object) -> str:
    return f"{what} {text_digest(json.dumps(parts))}"
