"""The versions of a module under repair, and the results of their obligations."""

from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.digests import GeneratedTheorems, find_generated, is_proof_file
from tlaverify.check.proofs.edit import Edit, ModuleEditor
from tlaverify.check.proofs.recipe import is_generated
from tlaverify.check.session.modules.snapshot import Snapshot
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.outcome.results import covers
from tlaverify.check.session.prove import Prover
from tlaverify.induction.engine.checker import Checker
from tlaverify.induction.engine.effort import FIRST_PASSES
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.table.written.proof_file import mark_generated
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.source import source_of
from tlaverify.obligations.outline import walk_steps
from tlaverify.search.repair.statements import (
    Induction,
    NamedUnit,
    Provable,
    collect_names,
    index_units,
    list_inductions,
    reach_names,
)
from tlaverify.solvers.schedule.module_cache import ModuleCache
from tlaverify.solvers.schedule.options import REFUTER
from tlaverify.solvers.schedule.result import Result


class Version(Struct, frozen=True, dict=True):
    """One text of the module.  ``changes`` says in words how it differs from the ``original`` file."""

    text: str
    snapshot: Snapshot
    changes: tuple[str, ...]
    original: str

    @property
    def module(self) -> ModuleInfo:
        """The elaborated module.  It exists if the version is ``readable``."""
        assert self.snapshot.program is not None
        return self.snapshot.program.main

    @property
    def readable(self) -> bool:
        """Whether everything can be read, except possibly some theorems and steps."""
        return self.snapshot.program is not None

    @property
    def errors(self) -> tuple[Diagnostic, ...]:
        # A generated proof must stay readable for SANY, so none of its bound names may hide another name.
        warnings = self.snapshot.warnings if self.generated else ()
        return (*self.snapshot.diagnostics, *(w for w in warnings if w.code == "redefinition"))

    def succeeds(self, before: Version) -> bool:
        """Whether this version can be read, and has no more errors than the one that it was made from."""
        return self.readable and len(self.errors) <= len(before.errors)

    @property
    def generated(self) -> bool:
        return is_generated(self.text)

    @cached_property
    def marked(self) -> str:
        """The text with digests also for the generated parts that the repairs have edited or added."""
        if is_proof_file(self.original) and self.text != self.original:
            with suppress(DiagnosticError):
                return mark_generated(*(source_of(self.snapshot.path, t) for t in (self.original, self.text)))
        return self.text

    @cached_property
    def _theorems(self) -> GeneratedTheorems:
        editor = self.editor if self.marked == self.text else ModuleEditor(self.marked)
        return find_generated(editor.tree, editor.text)

    @property
    def written(self) -> frozenset[str]:
        """The names of the theorems that ``verify`` has written."""
        return self._theorems.names

    @property
    def auxiliary(self) -> frozenset[str]:
        """Those of the written theorems that only serve others."""
        return self._theorems.auxiliary

    @cached_property
    def editor(self) -> ModuleEditor:
        return ModuleEditor(self.text, self.module.node if self.readable else None)

    @cached_property
    def units(self) -> dict[str, NamedUnit]:
        return index_units(self.editor.tree)

    @cached_property
    def inductions(self) -> list[Induction]:
        return list_inductions(self.editor.tree)

    def reach(self, *nodes: ast.Node) -> set[str]:
        """The names that the nodes use, directly or through the module's units."""
        return reach_names(collect_names(*nodes), self.units)

    @cached_property
    def obligations(self) -> list[Obligation]:
        """The obligations that have a proof."""
        return [o for t in self.snapshot.theorems.values() for o in t.obligations if not o.omitted]

    @cached_property
    def digests(self) -> list[str]:
        """Those of ``obligations``.  A theorem that an edit has not touched keeps its own."""
        theorems = self.snapshot.theorems.values()
        return [d for t in theorems for o, d in zip(t.obligations, t.digests, strict=True) if not o.omitted]

    @cached_property
    def omitted(self) -> list[Obligation]:
        return [o for t in self.snapshot.theorems.values() for o in t.obligations if o.omitted]

    @cached_property
    def nodes(self) -> dict[str, Provable]:
        """The theorems and their steps by id, in the order of the text."""
        return dict(x for t in self.module.theorems for x in walk_steps(f"{self.module.name}!{t.id}", t.node))

    def find_id(self, node: Provable) -> str:
        return next(name for name, other in self.nodes.items() if other is node)


class Workbench:
    """Reads versions of the module in ``path``, and proves each obligation at most once with each effort.

    stored    the results of earlier runs; None for no cache.
    original  the text before the repair; empty for a new module.
    status    is called with a line about the progress.  It may raise KeyboardInterrupt.
    """

    def __init__(
        self,
        path: Path,
        roots: Sequence[Path],
        workspace: Workspace,
        prover: Prover,
        stored: ModuleCache | None = None,
        *,
        original: str = "",
        status: Callable[[str], None] = lambda _: None,
    ) -> None:
        self.path: Final = path
        self.roots: Final = tuple(roots)
        self.workspace: Final = workspace
        self.prover: Final = prover
        self.status: Final = status
        self._stored: Final = stored
        self._original: Final = original
        self._full: Final = replace(prover.options, refuter=REFUTER, fail_fast=False, parts=False)
        self._quick: Final = FIRST_PASSES.apply(prover.options)
        self._checker: Final = Checker(prover)
        self._proofs: Final[dict[str, Result]] = {}
        """By digest, for the obligations of versions.  Each repair asks for the few others again."""
        self.trials: Final = CellTrials(self._checker, workspace, path, self.roots, status)

    def read(self, text: str, changes: Iterable[str] = ()) -> Version:
        snapshot = self.workspace.change(self.path, text, self.roots)
        return Version(text, snapshot, tuple(changes), self._original)

    def edit(self, version: Version, edits: Iterable[Edit], *changes: str) -> Version:
        return self.read(version.editor.apply(edits), (*version.changes, *changes))

    def read_head(self, version: Version) -> Version:
        """The module with nothing but its EXTENDS, which can be read even if the rest cannot."""
        names = ", ".join(name for name, _ in version.editor.tree.extends)
        extends = f"EXTENDS {names}" if names else ""
        return self.read(f"---- MODULE {self.path.stem} ----\n{extends}\n====")

    def learn(self, obligations: Sequence[Obligation], results: Sequence[Result]) -> None:
        """Take over the caller's proofs of these obligations, if ``verify check`` repeats them."""
        for obligation, result in zip(obligations, results, strict=True):
            if result.proved and not any(attempt.in_series for attempt in result.attempts):
                self._checker.remember(obligation, self._full, result)

    def list_suspects(self, version: Version, step: str = "") -> list[Obligation]:
        """The obligations that the first passes do not prove.  ``step`` selects those of one step."""
        pairs = zip(version.obligations, version.digests, strict=True)
        new = [(o, digest) for o, digest in pairs if o.refused or digest not in self._proofs]
        chosen = [(o, digest) for o, digest in new if not step or covers(step, o.step)]
        results = self._check_quickly([o for o, _ in chosen])
        self._proofs.update((digest, r) for (_, digest), r in zip(chosen, results, strict=True) if r.proved)
        return [o for (o, _), result in zip(chosen, results, strict=True) if not result.proved]

    def list_results(self, version: Version) -> dict[str, Result]:
        """The results with the whole portfolio, by id.  Their places may be those of an earlier version."""
        suspects = {o.id: self.get_result(o) for o in self.list_suspects(version)}
        pairs = zip(version.obligations, version.digests, strict=True)
        return {o.id: suspects.get(o.id) or self._proofs[digest] for o, digest in pairs}

    def list_failures(self, version: Version) -> list[Obligation]:
        """The obligations that the whole portfolio does not prove."""
        return [o for o in self.list_suspects(version) if not self.get_result(o).proved]

    def has_failure(self, version: Version, step: str = "") -> bool:
        """Whether ``list_failures`` has an obligation of the step.  Each that fails may cost seconds."""
        return any(not self.get_result(o).proved for o in self.list_suspects(version, step))

    def prove_quickly(self, obligations: Sequence[Obligation]) -> list[bool]:
        """Whether each obligation is known to be proved, or is proved by the portfolio's first passes."""
        return [result.proved for result in self._check_quickly(obligations)]

    def _check_quickly(self, obligations: Sequence[Obligation]) -> list[Result]:
        found: dict[int, Result] = {}
        for index, obligation in enumerate(obligations):
            if (stored := self._recall_stored(obligation)) is not None:
                found[index] = stored
        left = [index for index in range(len(obligations)) if index not in found]
        for number, result in self._checker.stream_results([obligations[n] for n in left], self._quick):
            self.status(f"checking {result.step}")
            found[left[number]] = result
        return [found[index] for index in range(len(obligations))]

    def _recall_stored(self, obligation: Obligation) -> Result | None:
        """A proof from an earlier run.  A failure is passed to the checker, which may know a proof."""
        if self._stored is None or obligation.refused:
            return None
        result = self._stored.results(self.path, [obligation]).get(obligation.id)
        if result is None or result.proved:
            return result
        for options in (self._quick, self._full):
            self._checker.remember(obligation, options, result)
        return None

    def get_result(self, obligation: Obligation) -> Result:
        """The obligation's result with the whole portfolio."""
        (result,) = self._checker.check([obligation], self._full)
        self.status(f"checking {obligation.step}")
        return result

    def improves(self, before: Version, after: Version) -> bool:
        """Whether ``after`` has no more errors than ``before``, and fewer obligations that are not proved."""
        return after.succeeds(before) and len(self.list_suspects(after)) < len(self.list_suspects(before))
