"""Read the selected modules and generate their obligations; an unreadable module does not stop others."""

from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Final

from msgspec import Struct, field

from tlaverify.check.session.files import shown_path
from tlaverify.check.session.internal import internal_error
from tlaverify.check.session.modules.translations import judge_staleness
from tlaverify.check.session.selection.find_modules import (
    ModuleFile,
    ModuleFiles,
    find_modules,
    unmatched_diagnostics,
)
from tlaverify.check.session.selection.folders import Folders
from tlaverify.check.session.selection.selectors import (
    IdSelector,
    PathSelector,
    innermost,
    matching,
    may_match,
    parse_keywords,
    parse_selector,
    select,
)
from tlaverify.check.session.usage import UsageProblem
from tlaverify.kernel.deep import deeply
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.premise import VACUITY_CODES, PremiseFindings
from tlaverify.kernel.sequent import Cited, Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Omitted
from tlaverify.obligations.step_outline import StepOutline
from tlaverify.solvers.schedule.record import Meanings, ModuleRecord
from tlaverify.solvers.schedule.result import Result
lazy from tlaverify.check.session.modules.unchanged import theorem_keys
lazy from tlaverify.language.semantics.program import ModuleInfo, Program

if TYPE_CHECKING:
    from tlaverify.check.session.modules.snapshot import Snapshot
    from tlaverify.check.session.modules.workspace import Workspace


class SelectedTheorem(Struct, frozen=True):
    """A theorem with its selected obligations.

    obligations  the selected ones; empty if the module's results came from the cache,
    results      which then contains them.
    left_out     the steps of the obligations that were not selected.
    """

    outline: StepOutline
    obligations: tuple[Obligation, ...]
    left_out: tuple[str, ...]
    results: tuple[Result, ...] = ()

    @property
    def ids(self) -> tuple[str, ...]:
        return tuple(o.id for o in self.obligations or self.results)

    @property
    def rests_on(self) -> tuple[Cited, ...]:
        """The theorems and assumptions that its proof uses."""
        return tuple(dict.fromkeys(cited for o in self.obligations or self.results for cited in o.rests_on))

    @property
    def omitted(self) -> tuple[str, ...]:
        """The ids of its steps without a proof; its own id if it has no proof at all."""
        steps = [r.step for r in self.results if isinstance(r.verdict, Omitted)]
        return (*steps, *(o.step for o in self.obligations if o.omitted))

    def restrict(self, chosen: Container[str]) -> SelectedTheorem:
        """The theorem with only the obligations that have these ids."""
        obligations = tuple(o for o in self.obligations if o.id in chosen)
        left_out = tuple(o.step for o in self.obligations or self.results if o.id not in chosen)
        results = tuple(r for r in self.results if r.id in chosen)
        return SelectedTheorem(self.outline, obligations, left_out, results)


class SelectedModule(Struct, frozen=True):
    """A module file that was selected.

    snapshot       its text as it was read; None if it was not read, usually because
    record         the cache had its results.
    roots          the folders that are searched for the modules it EXTENDS or INSTANCEs, after its own
                   folder.
    warnings       warnings about its text.
    whole          all its obligations were selected.
    cited          theorems that were not selected, but on which selected ones depend (``selection.cited``).
    contradictions  by a theorem's id, the premises that make it vacuous (``vacuity.contexts``).
    premises       by a theorem's id, what is known of its premise.  A missing one was not examined.
    lemmas         the theorems whose own premises were not examined (``vacuity.lemmas``).
    unchanged      the proved theorems that an edit has not affected.  They keep their results.
    searched       by a theorem's id, the digests of the assumptions that were searched for a contradiction.
    """

    path: Path
    theorems: tuple[SelectedTheorem, ...] = ()
    snapshot: Snapshot | None = None
    record: ModuleRecord | None = None
    roots: tuple[Path, ...] = ()
    warnings: tuple[Diagnostic, ...] = ()
    whole: bool = False
    cited: tuple[SelectedTheorem, ...] = ()
    contradictions: Mapping[str, tuple[Cited, ...]] = field(default_factory=dict)
    premises: Mapping[str, PremiseFindings] = field(default_factory=dict)
    lemmas: frozenset[str] = frozenset()
    unchanged: frozenset[str] = frozenset()
    searched: Mapping[str, frozenset[str]] = field(default_factory=dict)

    @property
    def program(self) -> Program | None:
        """None if the module was not read, or could not be read."""
        return None if self.snapshot is None else self.snapshot.program

    @property
    def info(self) -> ModuleInfo | None:
        return None if self.program is None else self.program.main

    @property
    def name(self) -> str:
        """The module's name; the file's if it could not be read."""
        source = self.info or self.record
        return self.path.stem if source is None else source.name

    @property
    def outlines(self) -> tuple[StepOutline, ...]:
        """All its theorems, selected or not."""
        if self.snapshot is not None:
            return self.snapshot.outline
        return () if self.record is None else self.record.outlines

    @property
    def meanings(self) -> Meanings:
        """How the module reads its theorems and those that it cites."""
        source = self.snapshot or self.record
        return Meanings() if source is None else source.meanings

    @property
    def readable(self) -> bool:
        """Whether it could be read, now or when the record was created."""
        return self.info is not None or self.record is not None

    @property
    def known(self) -> tuple[SelectedTheorem, ...]:
        """The selected and the cited theorems, in the order of the text."""
        if not self.cited:
            return self.theorems
        place = {outline.id: n for n, outline in enumerate(self.outlines)}
        last = len(place)  # for a single step that is checked as a fact to suggest
        return tuple(sorted((*self.theorems, *self.cited), key=lambda t: place.get(t.outline.id, last)))

    @property
    def files(self) -> tuple[str, ...]:
        """The module files that were read for it, without the package library."""
        if self.program is not None:
            return tuple(i.source.path for i in self.program.modules.values() if not i.library)
        return self.record.files if self.record is not None else (str(self.path),)


_OTHER_ERRORS: Final = ("nothing-selected", "contradictory", "vacuous")
"""Codes of errors in what was read."""
_DEFECTS: Final = ("internal", "cache", "solvers-disagree")
"""Codes of errors that are defects of this program, of a cache or of a solver."""


def _lazy_workspace() -> Callable[[], Workspace]:
    """Return a function that creates a workspace on its first call and reuses it afterwards."""

    def create() -> Workspace:
        from tlaverify.check.session.modules.workspace import Workspace

        return Workspace()

    return cache(create)


class Project(Struct, frozen=True):
    """The modules and theorems that a command works on.

    partial      the selection left something out.
    diagnostics  errors and warnings about the modules.
    unmatched    selectors that select nothing.
    cited        other modules with theorems on which the selected ones depend.
    workspace    returns the workspace that reads the modules.
    """

    modules: tuple[SelectedModule, ...]
    partial: bool = False
    diagnostics: tuple[Diagnostic, ...] = ()
    unmatched: tuple[str, ...] = ()
    cited: tuple[SelectedModule, ...] = ()
    workspace: Callable[[], Workspace] = field(default_factory=_lazy_workspace)

    @property
    def cited_obligations(self) -> list[Obligation]:
        """Those of the theorems that were not selected, but on which the selected ones rest."""
        return [o for module in (*self.cited, *self.modules) for t in module.cited for o in t.obligations]

    @property
    def internal(self) -> bool:
        """Whether a defect was found."""
        return any(d.severity == "error" and d.code in _DEFECTS for d in self.diagnostics)

    @property
    def obligations(self) -> list[Obligation]:
        return [o for t in self.theorems for o in t.obligations]

    @property
    def theorems(self) -> list[SelectedTheorem]:
        return [theorem for module in self.modules for theorem in module.theorems]

    @property
    def unread(self) -> tuple[tuple[str, str], ...]:
        """The selected things that have no obligations, each with the reason."""
        files = ((shown_path(m.path), "the module cannot be read") for m in self.modules if not m.readable)
        return (*files, *((text, "the selector matches nothing") for text in self.unmatched))

    @property
    def asked(self) -> list[str]:
        """The ids of the selected obligations, after the things that have none."""
        return [*(name for name, _ in self.unread), *(name for t in self.theorems for name in t.ids)]

    @property
    def unreadable(self) -> bool:
        return any(d.severity == "error" and d.code not in _OTHER_ERRORS for d in self.diagnostics)


Find = Callable[[Path, Sequence[Path]], "ModuleRecord | None"]
"""Returns the stored record of a module, given its file and the folders to search for other modules."""


def open_project(
    texts: Sequence[str],
    folders: Folders,
    keywords: str | None = None,
    find: Find | None = None,
    last: Find | None = None,
) -> Project:
    """Read the modules that the selectors ``texts`` and ``-k keywords`` select.

    find  if given, modules whose record it returns are not read.
    last  returns the record of an earlier text; the proofs that have not changed since are not read.

    Raises UsageProblem if an expression is malformed.
    """
    selectors = [parse_selector(text) for text in texts]
    test: Callable[[str], bool] | None = None
    if keywords is not None:
        try:
            test = parse_keywords(keywords)
        except ValueError as error:
            hint = "words with and, or, not and parentheses"
            raise UsageProblem(f"-k {keywords!r}: {error}", hint) from None
    project = open_files(find_modules(selectors, folders), test, find, last=last)
    has_only_paths = all(isinstance(selector, PathSelector) for selector in selectors)
    return replace(project, partial=test is not None or not has_only_paths)


def open_files(
    files: ModuleFiles,
    test: Callable[[str], bool] | None = None,
    find: Find | None = None,
    workspace: Workspace | None = None,
    last: Find | None = None,
) -> Project:
    """Read the selected parts of the files.

    test       selects obligations by their ids.
    workspace  may have texts in place of files; by default, a new one reads them all from the disk.
    """
    get_workspace = _lazy_workspace() if workspace is None else lambda: workspace
    opener = _Opener(test, find, last, get_workspace, [*files.diagnostics])
    modules = tuple(map(opener.open, files.files))
    readable = {m.path for m in modules if m.readable}
    asked = (s.text for file in files.files if file.path in readable for s in file.selectors)
    unmatched = tuple(dict.fromkeys((*files.unmatched, *(text for text in asked if text not in opener.used))))
    if unmatched:
        steps = (step for m in modules for theorem in m.outlines for step in theorem.walk())
        names = [*files.modules, *(step.id for step in steps)]
        names += [name.partition("!")[2] for name in names if "!" in name]
        opener.diagnostics.extend(unmatched_diagnostics(unmatched, names))
    is_partial = not all(m.whole for m in modules)
    return Project(modules, is_partial, tuple(opener.diagnostics), unmatched, workspace=opener.workspace)


def _may_select(file: ModuleFile, theorem: StepOutline) -> bool:
    """Whether the selectors may choose one of the theorem's obligations.  A USE may break later proofs."""
    if file.whole or theorem.keyword == "USE":
        return True
    return any(may_match(selector, theorem) for selector in file.selectors)


class _Opener(Struct):
    """Opens one module file after the other.  The first four fields are the arguments of ``open_files``.

    used         the selectors that have selected something.
    diagnostics  the problems in all files.
    """

    test: Callable[[str], bool] | None
    find: Find | None
    last: Find | None
    workspace: Callable[[], Workspace]
    diagnostics: list[Diagnostic]
    used: set[str] = field(default_factory=set)

    def open(self, file: ModuleFile) -> SelectedModule:
        """The module with its selected parts."""
        record = self.find(file.path, file.roots) if self.find is not None else None
        module = self._restore_module(file, record) if record and record.whole else self._read(file)
        if not module.readable:
            return module
        names = [name for theorem in module.theorems for name in theorem.ids]
        chosen = self._choose_obligations(file, module.outlines, names)
        theorems = tuple(t.restrict(chosen) for t in module.theorems if not chosen.isdisjoint(t.ids))
        whole = len(chosen) == len(names) and len(module.theorems) == len(module.outlines)
        return replace(module, theorems=theorems, roots=tuple(file.roots), whole=whole)

    def _restore_module(self, file: ModuleFile, record: ModuleRecord) -> SelectedModule:
        # The run reports these, unless it examines the premises again.
        about_premises = tuple(d for d in record.diagnostics if d.code in VACUITY_CODES)
        self._report(d for d in record.diagnostics if d.code not in VACUITY_CODES)
        theorems = tuple(SelectedTheorem(o, (), (), record.results.get(o.id, ())) for o in record.outlines)
        return SelectedModule(
            file.path,
            theorems,
            record=record,
            warnings=about_premises,
            premises=record.premises,
            lemmas=record.lemmas,
            searched=record.searched,
        )

    def _report(self, diagnostics: Iterable[Diagnostic]) -> None:
        """Add new diagnostics. Skip duplicates, which arise when modules extend one another."""
        judged = dict.fromkeys(map(judge_staleness, diagnostics))
        self.diagnostics += [d for d in judged if d not in self.diagnostics]

    def _read(self, file: ModuleFile) -> SelectedModule:
        """The module with the theorems that the selectors may choose.  The other proofs are not read."""
        unread = SelectedModule(file.path)
        try:
            snapshot = self.workspace().snapshot(file.path, file.roots)
            last = self._unchanged(file, snapshot.program)
            unchanged = last.results
            asked = [theorem for theorem in snapshot.theorems.values() if _may_select(file, theorem.outline)]
            changed = [theorem for theorem in asked if theorem.id not in unchanged]
            made = deeply(lambda: {theorem.id: theorem.obligations for theorem in changed})  # in one thread
            of_proofs = (d for theorem in changed for d in theorem.diagnostics)
            self._report((*snapshot.refused, *of_proofs, *snapshot.warnings))
        except Exception as error:  # a defect here must not stop the other modules
            self.diagnostics.append(internal_error(error, f"while reading {file.path}"))
            return unread
        if snapshot.program is None:
            return unread
        theorems = tuple(
            SelectedTheorem(t.outline, made.get(t.id, ()), (), unchanged.get(t.id, ())) for t in asked
        )
        return SelectedModule(
            file.path,
            theorems,
            snapshot,
            warnings=snapshot.warnings,
            searched=last.searched,
            unchanged=frozenset(unchanged),
        )

    def _unchanged(self, file: ModuleFile, program: Program | None) -> ModuleRecord:
        """The record of the last run, reduced to the proved theorems that have not changed since."""
        last = self.last(file.path, file.roots) if self.last and file.whole and not self.test else None
        if last is None or program is None:
            return ModuleRecord({}, name=file.path.stem, outlines=(), diagnostics=(), goals={})
        keys = theorem_keys(program)
        same = {name: last.results.get(name, ()) for name, key in keys.items() if last.keys.get(name) == key}
        proved = {name: own for name, own in same.items() if own and all(result.proved for result in own)}
        return replace(
            last,
            results=proved,
            searched={name: assumed for name, assumed in last.searched.items() if name in proved},
        )

    def _choose_obligations(
        self, file: ModuleFile, outlines: Sequence[StepOutline], names: Sequence[str]
    ) -> frozenset[str]:
        """The ids of the obligations that the selectors and keywords choose."""
        ids: set[str] = set()
        for selector in () if file.whole else file.selectors:
            if isinstance(selector, IdSelector):
                hit = matching(selector, outlines, names)
            else:
                hit = {step.id} if (step := innermost(outlines, selector.line)) else set()
            if hit:
                self.used.add(selector.text)
            ids |= hit
        chosen = names if file.whole else select(ids, names)
        return frozenset(name for name in chosen if self.test is None or self.test(name))
