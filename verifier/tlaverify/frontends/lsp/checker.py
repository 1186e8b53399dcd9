"""Keep the state of open modules' proofs up to date, and prove what the editor asks for.

There are two threads besides the one for the protocol: one reads modules, the other proves.
"""

import gc
import logging
import threading
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

from msgspec import Struct, field

from tlaverify.check.session.modules.snapshot import Snapshot
from tlaverify.check.session.outcome.results import covers
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.vacuity.memory import ExaminedPremise
from tlaverify.frontends.lsp.checks import ModuleTask, hints_for
from tlaverify.frontends.lsp.glance import first_state
from tlaverify.frontends.lsp.grounds import examine_proved
from tlaverify.frontends.lsp.reading import ModuleReader, ReadText, keep_whole
from tlaverify.frontends.lsp.repair import outcomes_of
from tlaverify.frontends.lsp.results import RememberingProver, Results
from tlaverify.frontends.lsp.state import ModuleState, States
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Unknown
from tlaverify.solvers.schedule.cancel import Cancellation
from tlaverify.solvers.schedule.job import Goal
from tlaverify.solvers.schedule.module_cache import ModuleCache
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.result import CANCELLED, Result
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

_LOG: Final = logging.getLogger(__name__)

Task = Callable[[Prover, Cancellation], object]
"""Work that needs solvers.  Cancelling the token ends its queries."""


class Setup(Struct, frozen=True):
    """The server's settings.

    cache    the folder of the cache; None for no cache.
    roots    folders in which to look for modules, in addition to those that the editor names.
    ledgers  the folder of the ledgers.
    """

    options: Options
    cache: Path | None
    roots: tuple[Path, ...]
    ledgers: Path


class _Document(Struct):
    """An open module: the editor's text, and the last reading.

    first  the state from the text alone, until there is a better one.
    due    whether the module must be read again.
    outcomes  what the gate would say, and the snapshot of which it is said.
    """

    text: str
    version: int
    due: bool = True
    reading: ReadText | None = None
    first: ModuleState | None = None
    states: States = field(default_factory=States)
    outcomes: tuple[Snapshot | None, tuple[Diagnostic, ...]] = (None, ())


class DocumentChecker:
    """The proofs of the open modules.

    publish  called from the threads with the path of a module whose ``state`` has changed.
    """

    def __init__(self, publish: Callable[[Path], None], setup: Setup) -> None:
        """Start the threads."""
        self._publish: Final = publish
        self.setup: Final = setup
        self._changed: Final = threading.Condition()
        self._documents: Final[dict[Path, _Document]] = {}
        self._asked: tuple[Path, int, int] | None = None
        self._known: Final = Results()
        self._run: ModuleTask | None = None
        self._next: tuple[ModuleTask, Task] | None = None
        self.roots = setup.roots
        """The folders in which to look for modules, after the module's own folder."""
        self._gone: list[Path] = []
        self._reading = False
        self._renewed = False
        self._closed = False
        self._threads: Final = [
            threading.Thread(target=work, name=name, daemon=True)
            for name, work in (("reader", self._read), ("prover", self._prove))
        ]
        for thread in self._threads:
            thread.start()

    def change(self, path: Path, text: str, version: int) -> None:
        """Set the editor's text of the module in ``path``."""
        with self._changed:
            document = self._documents.setdefault(path, _Document(text, version))
            document.text, document.version, document.due = text, version, True
            self._changed.notify_all()

    def forget(self, path: Path) -> None:
        """The module in ``path`` was closed; from now on, the saved file counts."""
        with self._changed:
            if self._documents.pop(path, None) is not None:
                self._gone.append(path)
                self._read_again()

    def look_in(self, roots: Sequence[Path]) -> None:
        """Also look for modules in these folders."""
        with self._changed:
            self.roots = (*self.setup.roots, *roots)
            self._read_again()

    def _read_again(self) -> None:
        """Mark all modules to be read again, although their own texts have not changed."""
        for document in self._documents.values():
            document.due = True
        self._changed.notify_all()

    def check(self, path: Path, first: int, last: int) -> None:
        """Prove the innermost steps at these lines (from 1) with all steps below them.

        If there is no step at these lines, prove the whole module.  This ends a previous check.
        """
        with self._changed:
            self._asked = path, first, last
            self._changed.notify_all()

    def work(self, path: Path, task: Task) -> None:
        """Run another task with the solvers; this ends the current one."""
        with self._changed:
            self._hand_over(ModuleTask(path), task)

    def found_lemmas(self, digests: Sequence[str], lemmas: Sequence[str]) -> None:
        """Record the lemmas with which the given obligations could be proved."""
        with self._changed:
            known = self._known
            known.lemmas.update((digest, tuple(lemmas)) for digest in digests if digest in known.results)

    @property
    def texts(self) -> dict[Path, str]:
        with self._changed:
            return {path: document.text for path, document in self._documents.items()}

    def stop(self) -> None:
        """End the current task."""
        with self._changed:
            self._asked = None
            self._next = None
            run = self._run
            if run is not None:
                run.token.cancel()
            self._changed.notify_all()
        if run is not None:
            self._publish(run.path)

    def close(self) -> None:
        """End the threads and wait for them."""
        self.stop()
        with self._changed:
            self._closed = True
            self._changed.notify_all()
        for thread in self._threads:
            thread.join()

    @property
    def busy(self) -> bool:
        """Whether a task is running or about to start."""
        with self._changed:
            run = self._run if self._next is None else self._next[0]
            return self._asked is not None or (run is not None and not run.token.cancelled)

    @property
    def progress(self) -> tuple[int, int]:
        """The number of finished obligations, and of all obligations; 0 and 0 if the task is not a check."""
        with self._changed:
            return (0, 0) if self._run is None else (self._run.total - len(self._run.tokens), self._run.total)

    def is_read(self, path: Path) -> bool:
        """Whether ``state`` is up to date with the newest text; True for a module that is not open."""
        with self._changed:
            document = self._documents.get(path)
            return document is None or not (document.due or self._reading)

    def state(self, path: Path) -> ModuleState | None:
        """The state of the module at its last reading; None if it has not been read."""
        with self._changed:
            document = self._documents.get(path)
            if document is None or document.reading is None:
                return None if document is None else document.first
            state, (snapshot, outcomes) = self._state(document.states, document.reading), document.outcomes
            current = outcomes and snapshot is state.snapshot
            return replace(state, problems=(*state.problems, *outcomes)) if current else state

    def at_first(self, path: Path) -> ModuleState | None:
        """The state from the module's text alone, when it was opened; None if this was skipped."""
        with self._changed:
            document = self._documents.get(path)
            return None if document is None else document.first

    def _state(self, states: States, reading: ReadText) -> ModuleState:
        running = {} if self._run is None or self._run.token.cancelled else self._run.tokens
        return states.state(reading, replace(self._known, running=running))

    def _read(self) -> None:
        reader = ModuleReader(self.setup.options, self.setup.cache)
        idle = True
        while True:
            with self._changed:
                if not idle:
                    self._changed.wait_for(lambda: self._closed or self._asked or self._is_due())
                if self._closed:
                    return
                gone, self._gone = self._gone, []
                due = [p for p, d in self._documents.items() if d.due]
                self._reading = bool(due)
                for path in due:
                    self._documents[path].due = False
                texts = {p: (d.text, d.version) for p, d in self._documents.items()}
                first = [p for p, d in self._documents.items() if d.reading is None]
                roots, renewed, self._renewed = self.roots, self._renewed, False
                if not due:
                    self._begin()
            try:
                for path in gone:
                    reader.forget(path)
                if due:
                    for path in first:  # the places of a new module's steps are published at once
                        self._place(first_state(path, *texts[path], *reader.glance(path, texts)))
                        self._publish(path)
                    due += self._take(reader, reader.read(texts, roots, renewed), first)
                else:
                    idle = reader.prepare()
            except Exception as problem:  # after a defect, the thread must go on reading
                _LOG.error("%s", problem, exc_info=problem)
            with self._changed:
                self._reading = False
            for path in dict.fromkeys(due):
                self._publish(path)

    def _is_due(self) -> bool:
        return any(d.due for d in self._documents.values())

    def _take(
        self, reader: ModuleReader, found: Mapping[Path, ReadText], first: Sequence[Path]
    ) -> list[Path]:
        """Keep the readings; return the modules whose state has changed.  Those in ``first`` are new."""
        for path in first:
            # a module that cannot be read only has the places of its steps
            if (new := found[path]).snapshot.program is None:
                self._place(first_state(path, new.text, new.version, reader.outline(path, new.text), {}))
        recorded = [reader.recorded(found[path]) for path in first]
        with self._changed:
            for results, premises in recorded:
                self._known.restore(results)
                self._known.premises.update(premises)
            unsaved = {path: self._known.unsaved(reading.snapshot) for path, reading in found.items()}
            news = []
            for path, reading in found.items():
                document = self._documents.get(path)
                if document is not None and document.reading != reading:
                    document.reading = reading
                    news.append(path)
            self._drop_unwanted()
        for path, proved in unsaved.items():
            reader.save(path, proved)
            if proved:
                self._look_soon(path)
        return news

    def _look_soon(self, path: Path) -> None:
        """Examine the premises of theorems that were proved before their text was inserted."""
        with self._changed:
            if self._run is None and self._next is None:
                self._hand_over(ModuleTask(path), lambda prover, token: self._end(prover, path, token))

    def _place(self, state: ModuleState) -> None:
        """Keep the places of a module's steps until there is a better state."""
        with self._changed:
            document = self._documents.get(state.path)
            if state.theorems and document is not None and document.first is None:
                document.first = state

    def _drop_unwanted(self) -> None:
        """Cancel the obligations that occur in no open module any more."""
        if self._run is None:
            return
        wanted: set[str] = set()
        for reading in (d.reading for d in self._documents.values() if d.reading is not None):
            wanted.update(reading.snapshot.by_digest)
            wanted.update(first for first, _ in reading.renamed.values())
        for digest, token in self._run.tokens.items():
            if digest not in wanted:
                token.cancel()

    def _begin(self) -> None:
        """Start the requested check in the other thread, in place of the current task."""
        if self._asked is None:
            return
        path, first, last = self._asked
        self._asked = None
        document = self._documents.get(path)
        if document is None or document.reading is None:
            return
        chosen = self._state(document.states, document.reading).selected(first, last)
        goals = [
            (digest, obligation)
            for digest, obligation in document.reading.snapshot.by_digest.items()
            if _is_below(obligation.step, chosen) and not self._is_known(digest, obligation, document.reading)
        ]
        run = ModuleTask(path, len(goals))
        self._hand_over(run, lambda prover, _: self._go_through(prover, run, goals))

    def _hand_over(self, run: ModuleTask, task: Task) -> None:
        if self._run is not None:
            self._run.token.cancel()
        self._next = run, task
        self._changed.notify_all()

    def _is_known(self, digest: str, obligation: Obligation, reading: ReadText) -> bool:
        """Whether the obligation needs no check."""
        first, _ = reading.renamed.get(digest, (digest, obligation))
        known = self._known.results.get(digest) or self._known.results.get(first)
        return obligation.omitted or bool(obligation.refused) or (known is not None and known.proved)

    def _prove(self) -> None:
        cache = None if self.setup.cache is None else SqliteCache(self.setup.cache)
        with RememberingProver(self.setup.options, cache, self._keep_proof) as prover:
            while True:
                with self._changed:
                    self._changed.wait_for(lambda: self._closed or self._next is not None)
                    if self._closed or self._next is None:
                        return
                    self._run, task = self._next
                    self._next, run = None, self._run
                prover.pool.token = run.token
                self._publish(run.path)
                try:
                    with suppress(KeyboardInterrupt):  # a search raises it if the run is cancelled
                        task(prover, run.token)
                except Exception as problem:  # after a defect, the thread must go on proving
                    _LOG.error("%s", problem, exc_info=problem)
                finally:
                    with self._changed:
                        self._run = None
                    self._publish(run.path)

    def _go_through(self, prover: Prover, run: ModuleTask, goals: Sequence[tuple[str, Obligation]]) -> None:
        """Prove the obligations, keep the results, and look for missing citations."""
        with self._changed:
            run.tokens.update((digest, Cancellation(run.token)) for digest, _ in goals)
        self._publish(run.path)
        found: dict[str, Result] = {}
        for number, result in prover.results(Goal(o, run.tokens.get(digest)) for digest, o in goals):
            digest, obligation = goals[number]
            with self._changed:
                run.tokens.pop(digest, None)
                if result.verdict != Unknown(CANCELLED):
                    found[obligation.id] = result
                    self._known.keep(digest, result)
            self._publish(run.path)
        if isinstance(prover.cache, SqliteCache):
            cache = ModuleCache(prover.cache, self.setup.options)
            cache.keep_verdicts(run.path, [o for _, o in goals if o.id in found], found)
        reading = self._end(prover, run.path, run.token)
        if reading is not None and not run.token.cancelled:
            self._compare_with_ledger(run)
            failed = [(d, o) for d, o in goals if o.id in found and not found[o.id].proved]
            hints = hints_for(failed, reading.snapshot, prover)
            with self._changed:
                self._known.missing.update(hints)
            if failed:
                # modules that were read for hints contain reference cycles, and would stay in memory
                gc.collect()

    def _compare_with_ledger(self, run: ModuleTask) -> None:
        """Find out whether a property is false, a proof needs repair, or only a meaning has changed."""
        if (state := self.state(run.path)) is None:
            return
        with suppress(KeyboardInterrupt, DiagnosticError):  # a closed folder; the failed steps stay marked
            outcomes = tuple(outcomes_of(state, self.texts, self.setup.ledgers, run.token))
            with self._changed:
                if (document := self._documents.get(run.path)) is not None:
                    document.outcomes = state.snapshot, outcomes

    def _end(self, prover: Prover, path: Path, token: Cancellation) -> ReadText | None:
        """Examine the premises of the proved theorems, and save the module's state.

        Returns the module's reading; None if the check was cancelled before that was done.
        """
        with self._changed:
            document = self._documents.get(path)
            reading = None if document is None or token.cancelled else document.reading
            known = dict(self._known.results)
        examined: dict[str, ExaminedPremise] = {}
        if reading is not None:
            try:
                examined = examine_proved(reading, known, prover)
            except KeyboardInterrupt:
                reading = None
            with self._changed:
                self._known.premises.update(examined)
        if isinstance(prover.cache, SqliteCache):
            # A glance shows this state without the premises, so none of them may be in question.
            if reading is not None and not any(one.blamed for one in examined.values()):
                keep_whole(ModuleCache(prover.cache, self.setup.options), reading.snapshot, known)
            prover.cache.close()
            with self._changed:  # theorems of other modules may depend on these
                self._renewed = True
                self._read_again()
        return reading

    def _keep_proof(self, digest: str, result: Result) -> None:
        """Keep a proof, even if it is for a text that is not yet in the module."""
        with self._changed:
            self._known.keep(digest, result, saved=False)


def _is_below(step: str, chosen: Collection[str]) -> bool:
    """Whether the step is, or is below, one of the chosen steps; True if none is chosen."""
    return not chosen or any(covers(one, step) for one in chosen)
