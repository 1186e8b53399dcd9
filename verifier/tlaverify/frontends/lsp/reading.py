"""Read the open modules, and look up the results of earlier runs.

An obligation may have a new id after an edit, but be otherwise unchanged.
The id of an unnamed theorem contains its line, and that of an unnamed step its number.  So an empty line
above would invalidate their verdicts, because a verdict belongs to an id.  Therefore such an obligation keeps
its first id.
"""

import os
from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Final

from msgspec import Struct

from tlaverify.check.audit.citations import LINK
from tlaverify.check.session.modules.snapshot import Snapshot
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.run import in_dependency_order
from tlaverify.check.session.selection.cited import Assumed, Verdicts, add_cited, list_assumed
from tlaverify.check.session.selection.project import Project, SelectedModule, SelectedTheorem
from tlaverify.check.session.vacuity.memory import ExaminedPremise, digest_premises, recall_premises
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.statement import obligation_digest
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.files import Files
from tlaverify.obligations.step_outline import StepOutline
from tlaverify.solvers.schedule.module_cache import LastVerdict, ModuleCache
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.result import Result, result_for
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

_OFTEN: Final = (
    "Integers",
    "TLAPS",
    "FiniteSets",
    "Sequences",
    "FunctionTheorems",
    "FiniteSetTheorems",
    "NaturalsInduction",
    "SequenceTheorems",
    "WellFoundedInduction",
)
"""Modules of the package library that most proofs use."""

Renamed = Mapping[str, tuple[str, Obligation]]
"""For an obligation's digest: its digest under the first id, and the obligation with that id."""


class ReadText(Struct, frozen=True):
    """A text that was read.

    cited    the state of the other modules' theorems on which its own theorems depend; a module comes
             after those that it cites.
    links    by the id of a theorem without a proof, its link to a proof in another module.
    renamed  obligations that had another id before.  Their results are stored under their first digests.
    premises  by a theorem's id, the digest of what it takes for granted.
    """

    text: str
    version: int
    snapshot: Snapshot
    cited: tuple[SelectedModule, ...]
    links: Mapping[str, Obligation]
    renamed: Renamed
    premises: Mapping[str, str]


class ModuleReader:
    """Reads modules; for use in a single thread.

    cache  the folder of the cache; None for no cache.
    """

    def __init__(self, options: Options, cache: Path | None) -> None:
        self._options: Final = options
        self._cache: Final = cache
        self._workspace: Final = Workspace()
        self._ahead = list(_OFTEN)
        self._last: Final[dict[Path, ReadText]] = {}

    def prepare(self) -> bool:
        """Read one library module in advance; False if there is none left."""
        if self._ahead:
            self._workspace.read_library(self._ahead.pop(0))
        return bool(self._ahead)

    def glance(
        self, path: Path, texts: Mapping[Path, tuple[str, int]]
    ) -> tuple[tuple[StepOutline, ...], Mapping[str, LastVerdict]]:
        """The theorems of a module from its text alone, with the last verdicts of its obligations.

        Empty if the cache has more information, which takes longer to read.
        """
        known: Mapping[str, LastVerdict] = {}
        with self._memory() as memory:
            if memory is not None:
                files = Files({os.path.realpath(p): text for p, (text, _) in texts.items()})
                known = memory.whole(path, files)
                if not known and memory.knows(path):
                    return (), {}
        return self.outline(path, texts[path][0]), known

    @contextmanager
    def _memory(self) -> Iterator[ModuleCache | None]:
        """The results of earlier runs; None without a cache."""
        if self._cache is None:
            yield None
            return
        with closing(SqliteCache(self._cache)) as kept:
            yield ModuleCache(kept, self._options)

    def outline(self, path: Path, text: str) -> tuple[StepOutline, ...]:
        """The theorems of a module from its text alone."""
        return self._workspace.outline(path, text)

    def read(
        self, texts: Mapping[Path, tuple[str, int]], roots: tuple[Path, ...], renewed: bool
    ) -> dict[Path, ReadText]:
        """Read all open modules; ``texts`` has their texts with the editor's version numbers.

        This also generates their obligations, so that later requests need not wait for them.

        renewed  whether the results of other modules' theorems may have changed.
        """
        for path, (text, _) in texts.items():
            self._workspace.edit(path, text)
        for path, (text, version) in texts.items():
            snapshot = self._workspace.snapshot(path, roots)
            _ = snapshot.by_digest
            last = self._last.get(path)
            if last is None:
                renamed: Renamed = {}
            elif last.snapshot is not snapshot:
                renamed = find_renamed_obligations(last.snapshot, last.renamed, snapshot)
            elif renewed or _depends_on_a_link(last):
                renamed = last.renamed
            else:
                self._last[path] = replace(last, text=text, version=version)
                continue
            cited, links = self._load_cited(snapshot)
            whole = whole_module(snapshot)
            premises = digest_premises(whole, list_assumed([*cited, whole]))
            self._last[path] = ReadText(
                text, version, snapshot, cited=cited, links=links, renamed=renamed, premises=premises
            )
        return dict(self._last)

    def forget(self, path: Path) -> None:
        """From now on, use the saved file of the module."""
        self._last.pop(path, None)
        self._workspace.forget(path)

    def recorded(self, read: ReadText) -> tuple[dict[str, Result], dict[str, ExaminedPremise]]:
        """The results of earlier runs for obligations and for premises, each by its digest."""
        snapshot = read.snapshot
        every = snapshot.by_digest
        with self._memory() as memory:
            if memory is None:
                return {}, {}
            verdicts = memory.verdicts(snapshot.path, every.values())
            examined = recall_premises(memory, snapshot.path, read.premises)
        results = {digest: result_for(o, verdicts[o.id]) for digest, o in every.items() if o.id in verdicts}
        return results, {read.premises[name]: found for name, found in examined.items()}

    def save(self, path: Path, proved: Sequence[tuple[Obligation, Result]]) -> None:
        """Save proofs of the module's obligations, so that ``recorded`` finds them."""
        with self._memory() as memory:
            if memory is not None and proved:
                memory.keep_verdicts(path, [o for o, _ in proved], {r.id: r for _, r in proved})

    def _load_cited(self, snapshot: Snapshot) -> tuple[tuple[SelectedModule, ...], dict[str, Obligation]]:
        """The state of the other modules' theorems on which this module depends, and the links to them."""
        if snapshot.program is None:
            return (), {}
        project = Project((whole_module(snapshot),), workspace=lambda: self._workspace)
        with self._memory() as memory:
            verdicts: Verdicts = (lambda path, obligations: {}) if memory is None else memory.verdicts
            project = add_cited(project, verdicts=verdicts)
            cited = in_dependency_order(project.cited)
            if memory is not None:
                assumed = list_assumed(cited)
                cited = [_with_evidence(module, assumed, memory) for module in cited]
        return tuple(cited), {o.step: o for o in project.obligations if o.kind == LINK}


def _with_evidence(module: SelectedModule, assumed: Assumed, memory: ModuleCache) -> SelectedModule:
    """The module, with the premises that earlier runs have found to be impossible."""
    known = recall_premises(memory, module.path, digest_premises(module, assumed))
    return replace(module, contradictions={name: one.blamed for name, one in known.items() if one.blamed})


def _depends_on_a_link(read: ReadText) -> bool:
    """Whether a theorem of the module, or one that it cites, has a link or could get one.

    A link leads to a file outside the snapshot, so it can change although the snapshot is the same.
    """
    for name, own in read.snapshot.theorems.items():
        if any(o.omitted and o.step == name for o in own.obligations):
            return True
    for theorem in (theorem for module in read.cited for theorem in module.known):
        kinds = {o.kind for o in theorem.obligations} | {result.kind for result in theorem.results}
        if theorem.omitted or LINK in kinds:
            return True
    return False


def keep_whole(cache: ModuleCache, snapshot: Snapshot, results: Mapping[str, Result]) -> None:
    """Save the state of a module, so that ``glance`` finds it when the module is opened again.

    results  the results by digest.
    """
    if snapshot.program is None:
        return
    every = snapshot.by_digest
    known = {o.id: results[digest] for digest, o in every.items() if digest in results}
    cache.keep_whole(snapshot.path, snapshot.program.states, every.values(), known)


def whole_module(snapshot: Snapshot) -> SelectedModule:
    """The module with all its obligations selected."""
    theorems = tuple(SelectedTheorem(t.outline, t.obligations, ()) for t in snapshot.theorems.values())
    return SelectedModule(snapshot.path, theorems, snapshot, roots=snapshot.roots)


def find_renamed_obligations(before: Snapshot, known: Renamed, now: Snapshot) -> Renamed:
    """The obligations of ``now`` that had another id in ``before``; ``known`` is the result for
    ``before``."""
    old, new = before.by_digest, now.by_digest
    gone = {_statement(o): (digest, o) for digest, o in old.items() if digest not in new}
    out = {}
    for digest, obligation in new.items():
        first = known.get(digest)
        if first is None and gone and digest not in old:
            same = gone.get(_statement(obligation))
            first = None if same is None else known.get(same[0], same)
        if first is not None:
            out[digest] = first[0], replace(obligation, id=first[1].id, step=first[1].step)
    return out


def _statement(obligation: Obligation) -> str:
    """The obligation's digest without its id."""
    return obligation_digest(replace(obligation, id="", step=""))
