"""The results of obligations, by digest.  So a result stays known after an edit, and after its reversal."""

from collections import OrderedDict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from typing import Final

from msgspec import Struct, field

from tlaverify.check.session.modules.snapshot import Snapshot
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.vacuity.memory import ExaminedPremise
from tlaverify.explain.citations.missing import MissingCitations
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Proved
from tlaverify.solvers.schedule.job import Goal
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

_MAX_RESULTS: Final = 20_000
"""Each edit adds results, so the oldest ones are dropped to bound the memory of a long session."""


class Results(Struct, frozen=True):
    """The last results and hints.  The caller must synchronise threads.

    missing  citations with which an obligation is proved.
    lemmas   as for ``server.state.ObligationState``.
    premises  by the digests of ``ReadText.premises``.  A theorem without an entry does not count as proved.
    running  the obligations that are being proved.
    """

    results: OrderedDict[str, Result] = field(default_factory=OrderedDict)
    missing: dict[str, MissingCitations] = field(default_factory=dict)
    lemmas: dict[str, tuple[str, ...]] = field(default_factory=dict)
    premises: dict[str, ExaminedPremise] = field(default_factory=dict)
    running: Collection[str] = ()
    _unsaved: set[str] = field(default_factory=set)

    def keep(self, digest: str, result: Result, saved: bool = True) -> None:
        """Add a result; ``saved`` says whether it is also in the cache."""
        self.results[digest] = result
        self.results.move_to_end(digest)
        if saved:
            self._unsaved.discard(digest)
        else:
            self._unsaved.add(digest)
        while len(self.results) > _MAX_RESULTS:
            oldest, _ = self.results.popitem(last=False)
            self.missing.pop(oldest, None)
            self.lemmas.pop(oldest, None)
            self._unsaved.discard(oldest)

    def restore(self, found: Mapping[str, Result]) -> None:
        """Add results of earlier sessions, unless there are newer ones."""
        for digest, result in found.items():
            self.results.setdefault(digest, result)

    def unsaved(self, snapshot: Snapshot) -> list[tuple[Obligation, Result]]:
        """The obligations of a module with results that are not yet in the cache; each is returned once."""
        if not self._unsaved:
            return []
        found = {digest: o for digest, o in snapshot.by_digest.items() if digest in self._unsaved}
        self._unsaved.difference_update(found)
        return [(obligation, self.results[digest]) for digest, obligation in found.items()]


class RememberingProver(Prover):
    """A ``Prover`` that calls ``keep`` with the digest and result of each proved obligation.

    So the results of a proof search are known when its edit is applied.
    """

    def __init__(
        self, options: Options, cache: SqliteCache | None, keep: Callable[[str, Result], None]
    ) -> None:
        super().__init__(options, cache)
        self._keep: Final = keep

    def results(self, goals: Iterable[Goal], options: Options | None = None) -> Iterator[tuple[int, Result]]:
        for number, result in super().results(goals, options):
            if isinstance(result.verdict, Proved):
                self._keep(result.verdict.digest, result)
            yield number, result
