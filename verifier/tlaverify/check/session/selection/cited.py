"""Add the theorems on which the selected theorems depend.

A theorem counts as proved only if everything that it depends on is proved (``audit.dependencies``).  So the
theorems that the selected proofs cite are added to the project, then those that their proofs cite, and so on.

A theorem without a proof is linked to a theorem of another module that means the same (ADR 073).

Before: ``THEOREM T == P`` in X is omitted, and X_proofs proves ``THEOREM T == P``.
After:  ``X!T`` has one obligation of the kind "link", which rests on ``X_proofs!T`` like a citation.

Validity does not depend on the names of definitions.  So the proof carries over if the statements have the
same digest, and X makes each assumption that the proof uses before T.  This file proposes links.
``audit.citations`` checks them, and ``audit.dependencies`` rules out circles.
"""

import os
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import Final

from tlaverify.check.audit.citations import LINK, CitationAudit
from tlaverify.check.session.selection.folders import Folders
from tlaverify.check.session.selection.project import (
    Find,
    Project,
    SelectedModule,
    SelectedTheorem,
    open_project,
)
from tlaverify.check.session.selection.proof_files import ProofFiles, is_meant_for
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.identity import Identity, identity_of
from tlaverify.kernel.sequent import Cited, Obligation, Place
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import builtin
from tlaverify.kernel.verdict import Verdict, prove_trivial
from tlaverify.obligations.step_outline import StepOutline
from tlaverify.solvers.schedule.record import ModuleRecord, position_of
from tlaverify.solvers.schedule.result import result_for
lazy from tlaverify.solvers.schedule.run import immediate_verdict

Verdicts = Callable[[Path, "Sequence[Obligation]"], "Mapping[str, Verdict]"]
"""Returns the known verdicts of obligations of the module in a file, by id."""

Assumed = dict[Path, dict[str, frozenset[str]]]
"""By a module's file and a theorem's id, the digests of the assumptions that the theorem rests on."""

_Theorem = tuple[SelectedModule, SelectedTheorem]


def add_cited(project: Project, find: Find | None = None, verdicts: Verdicts | None = None) -> Project:
    """Extend the project with the theorems that the selected theorems depend on, directly or indirectly.

    find      as for ``open_project``.
    verdicts  if given, the added theorems are not proved now: they have only the verdicts that this returns.
    """
    lacking: set[Path] = set()

    def find_sufficient(path: Path, roots: Sequence[Path]) -> ModuleRecord | None:
        return None if find is None or path in lacking else find(path, roots)

    while True:
        try:
            return _Citations(project, find_sufficient, verdicts).follow()
        except _NotRecorded as error:
            lacking.add(error.args[0])


def in_citation_order(modules: Sequence[SelectedModule]) -> Iterator[_Theorem]:
    """The known theorems of the modules, each after those that it cites, and otherwise in the given order."""
    identity = cache(identity_of)
    left = {identity(t.outline.id, t.outline.place): (m, t) for m in modules for t in m.known}
    for start in list(left):
        path = [left.pop(start)] if start in left else []
        while path:
            cited = (identity(c.fact, c.place) for c in _theorems_cited(path[-1][1]))
            if (first := next((key for key in cited if key in left), None)) is None:
                yield path.pop()
            else:
                path.append(left.pop(first))


def list_assumed(modules: Sequence[SelectedModule], audit: CitationAudit | None = None) -> Assumed:
    """The assumptions that each known theorem rests on.  The theorems are added to ``audit``."""
    audit = audit or CitationAudit()
    assumed: Assumed = {module.path: {} for module in modules}
    for module, theorem in in_citation_order(modules):
        leaves = theorem.obligations or theorem.results
        assumed[module.path][theorem.outline.id] = audit.add(theorem.outline, leaves, module.meanings)
    return assumed


def module_at(project: Project, path: str, user: SelectedModule) -> SelectedModule | None:
    """The module in the file ``path``, if it is ``user`` or a module that ``user`` extends or instantiates.

    None for a module of the package library, and for one that cannot be read.
    """
    real = os.path.realpath(path)
    if real not in map(os.path.realpath, user.files):
        return None
    return _Citations(project, None, None).module(real, user)


class _NotRecorded(Exception):
    """The record of the module in this path lacks a theorem that is needed."""


class _Citations:
    def __init__(self, project: Project, find: Find | None, verdicts: Verdicts | None) -> None:
        self._real: Final = cache(os.path.realpath)
        self._project: Final = project
        self._find: Final = find
        self._verdicts: Final = verdicts
        self._modules: Final = {self._real(m.path): m for m in project.modules}
        self._identity: Final = cache(identity_of)
        self._outlines: Final[dict[str, dict[Identity, StepOutline]]] = {}
        self._links: Final[dict[Identity, SelectedTheorem]] = {}
        self._proof_files: Final = ProofFiles(m.path for m in project.modules)

    def follow(self) -> Project:
        """Follow the citations, starting from the selected theorems."""
        todo = [(module, theorem) for module in self._project.modules for theorem in module.theorems]
        seen = {self._key(theorem) for _, theorem in todo}
        added: dict[str, list[SelectedTheorem]] = {}
        while todo:
            module, theorem = todo.pop()
            link = self._link(module, theorem)
            for cited in _theorems_cited(link or theorem):
                key = self._identity(cited.fact, cited.place)
                if key not in seen and (found := self._lookup(key, module)) is not None:
                    added.setdefault(key.file, []).append(found[1])
                    todo.append(found)
                seen.add(key)

        def linked(theorems: Sequence[SelectedTheorem]) -> tuple[SelectedTheorem, ...]:
            return tuple(self._links.get(self._key(theorem), theorem) for theorem in theorems)

        modules = {
            path: replace(m, theorems=linked(m.theorems), cited=linked(added.get(path, m.cited)))
            for path, m in self._modules.items()
        }
        selected = [self._real(m.path) for m in self._project.modules]
        errors = (error for path in selected for error in _list_errors(modules[path]))
        return replace(
            self._project,
            diagnostics=(
                *self._project.diagnostics,
                *(e for e in errors if e not in self._project.diagnostics),
            ),
            modules=tuple(modules[path] for path in selected),
            cited=(*self._project.cited, *(m for path, m in modules.items() if path not in selected)),
        )

    def _key(self, theorem: SelectedTheorem) -> Identity:
        return self._identity(theorem.outline.id, theorem.outline.place)

    def _link(self, module: SelectedModule, stated: SelectedTheorem) -> SelectedTheorem | None:
        """The theorem with a link in place of its missing proof; None if it has a proof or gets no link."""
        if stated.outline.id not in stated.omitted:
            return None
        best = None
        for proof in self._proofs_elsewhere(module, stated):
            if best is None or not proof.omitted:
                best = proof
            if not proof.omitted:
                break
        if best is None:
            return None
        place = (stated.obligations or stated.results)[0].place
        obligation = _link_obligation(stated.outline, place, best.outline)
        link = SelectedTheorem(stated.outline, (obligation,), ())
        if stated.results and (verdict := prove_trivial(obligation)):
            link = SelectedTheorem(stated.outline, (), (), (result_for(obligation, verdict),))
        self._links[self._key(stated)] = link
        return link

    def _proofs_elsewhere(self, module: SelectedModule, stated: SelectedTheorem) -> Iterator[SelectedTheorem]:
        """The theorems of other files whose proofs would prove ``stated``."""
        if (digest := module.meanings.statements.get(position_of(stated.outline.place))) is None:
            return
        allowed = module.meanings.assumed_before(stated.outline.place)
        for file in self._proof_files.candidates(module.path, module.roots, stated.outline.name):
            other = self.module(self._real(file), module, file)
            if other is None or other.path == module.path:
                continue
            for outline in other.outlines:
                if not is_meant_for(file, outline.name, module.path, stated.outline.name):
                    continue
                if other.meanings.statements.get(position_of(outline.place)) != digest:
                    continue
                proof = self._theorem(other, outline)
                if outline.id in proof.omitted:
                    continue
                theorems, assumed = self._facts_under(other, proof)
                needed = assumed & other.meanings.assumed_before(outline.place)
                if self._key(stated) not in theorems and needed <= allowed:
                    yield proof

    def _facts_under(self, start: SelectedModule, proof: SelectedTheorem) -> tuple[set[Identity], set[str]]:
        """The theorems that a proof uses, directly or not, and the digests of their assumptions."""
        theorems: set[Identity] = set()
        assumed = set(start.meanings.of_library)
        todo = [(start, proof)]
        while todo:
            module, theorem = todo.pop()
            if theorem.outline.id in theorem.omitted:  # its link may use all of these
                assumed |= module.meanings.assumed_before(theorem.outline.place)
            for cited in self._links.get(self._key(theorem), theorem).rests_on:
                key = self._identity(cited.fact, cited.place)
                if cited.kind == "theorem" and key not in theorems:
                    theorems.add(key)
                    if found := self._lookup(key, module):
                        todo.append(found)
                elif digest := module.meanings.assumptions.get(position_of(cited.place)):
                    assumed.add(digest)
        return theorems, assumed

    def module(self, path: str, user: SelectedModule, shown: Path | None = None) -> SelectedModule | None:
        """The module in a file that ``user`` depends on; None if it cannot be read."""
        if path not in self._modules:
            shown = shown or next((Path(f) for f in user.files if self._real(f) == path), Path(path))
            opened = self._opened(shown, user.roots)
            if opened is None:
                return None
            self._modules[path] = opened
        return self._modules[path]

    def _opened(self, path: Path, roots: tuple[Path, ...]) -> SelectedModule | None:
        record = None if self._find is None else self._find(path, roots)
        if record is not None:
            return SelectedModule(
                path,
                record=record,
                roots=roots,
                premises=record.premises,
                lemmas=record.lemmas,
                searched=record.searched,
            )
        snapshot = self._project.workspace().snapshot(path, roots)
        if snapshot.program is None:
            return None
        return SelectedModule(path, snapshot=snapshot, roots=roots)

    def _lookup(self, key: Identity, user: SelectedModule) -> _Theorem | None:
        """The theorem that ``user`` cites, with its module; None if it cannot be read."""
        if (module := self.module(key.file, user)) is None:
            return None
        if key.file not in self._outlines:
            self._outlines[key.file] = {self._identity(o.id, o.place): o for o in module.outlines}
        outline = self._outlines[key.file].get(key)
        return None if outline is None else (module, self._theorem(module, outline))

    def _theorem(self, module: SelectedModule, outline: StepOutline) -> SelectedTheorem:
        """The theorem with its known results, or with its obligations if it must be proved."""
        name = outline.id
        if module.record is not None:
            if name not in module.record.results and not module.record.whole:
                raise _NotRecorded(module.path)
            return SelectedTheorem(outline, (), (), module.record.results.get(name, ()))
        assert module.snapshot is not None
        obligations = module.snapshot.obligations(name)
        if self._verdicts is None:
            return SelectedTheorem(outline, obligations, ())
        return _remembered(outline, obligations, self._verdicts(module.path, obligations))


def _list_errors(module: SelectedModule) -> Iterator[Diagnostic]:
    """The errors in the proofs of the cited theorems, which were not read with the selected ones."""
    cited = {theorem.outline.id for theorem in module.cited}
    theorems = module.snapshot.theorems.values() if module.snapshot else ()
    return (error for theorem in theorems if theorem.id in cited for error in theorem.diagnostics)


def _link_obligation(stated: StepOutline, place: Place, proved: StepOutline) -> Obligation:
    """The obligation that replaces an omitted proof.  All its content is what it rests on."""
    return Obligation(
        id=f"{stated.id}/goal",
        step=stated.id,
        kind=LINK,
        place=place,
        declared=(),
        hypotheses=(),
        goal=builtin("TRUE"),
        definitions={},
        visible=frozenset(),
        rests_on=(Cited(proved.id, "theorem", proved.id, proved.place),),
    )


def _remembered(
    outline: StepOutline, obligations: Sequence[Obligation], known: Mapping[str, Verdict]
) -> SelectedTheorem:
    """The theorem with its known verdicts, and those that need no solver."""
    verdicts = {o.id: immediate_verdict(o) or known.get(o.id) for o in obligations}
    results = tuple(result_for(o, v) for o in obligations if (v := verdicts[o.id]) is not None)
    left_out = tuple(o.step for o in obligations if verdicts[o.id] is None)
    return SelectedTheorem(outline, (), left_out, results)


def _theorems_cited(theorem: SelectedTheorem) -> Iterator[Cited]:
    """The theorems of the user's modules that the proof cites."""
    return (cited for cited in theorem.rests_on if cited.kind == "theorem")


def with_cited(asked: Project, selectors: Sequence[str], folders: Folders) -> Project:
    """Extend the project with every module that contains a selected theorem or can be cited by one."""
    files: dict[Path, str] = {}
    for module in asked.modules:
        if module.info is None or module.program is None:
            continue
        files.setdefault(module.path.resolve(), str(module.path))
        for info in module.program.modules.values():
            if not info.library:
                files.setdefault(Path(info.path).resolve(), info.path)
    own = {m.path.resolve() for m in asked.modules}
    if not files or (not asked.partial and own >= set(files)):
        return asked
    named = [p for p in (*folders.paths, *(Path(s) for s in selectors)) if p.is_dir()]
    roots = (*folders.roots, *named, *(p.parent for p in files))
    return open_project(list(files.values()), Folders(folders.paths, tuple(dict.fromkeys(roots))))
