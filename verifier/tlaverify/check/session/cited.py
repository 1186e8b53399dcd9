"""Add the theorems on which the selected theorems depend.

A theorem counts as proved only if everything that it depends on is proved (``audit.dependencies``).  So the
theorems that the selected proofs cite are added to the project, then those that their proofs cite, and so on.
"""

from __future__ import annotations

import filecmp
import os
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Final

from tlaverify.check.session.folders import Folders
from tlaverify.check.session.project import Find, Project, SelectedModule, SelectedTheorem, open_project
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.identity import Identity, identity_of
from tlaverify.kernel.sequent import Cited

if TYPE_CHECKING:
    from tlaverify.kernel.sequent import Obligation
    from tlaverify.kernel.verdict import Verdict
    from tlaverify.obligations.step_outline import StepOutline

Verdicts = Callable[[Path, "Sequence[Obligation]"], "Mapping[str, Verdict]"]
"""Returns the known verdicts of obligations of the module in a file, by id."""


def add_cited(project: Project, find: Find | None = None, verdicts: Verdicts | None = None) -> Project:
    """Extend the project with the theorems that the selected theorems depend on, directly or indirectly.

    find      as for ``open_project``.
    verdicts  if given, the added theorems are not proved now: they have only the verdicts that this returns.
    """
    return _Citations(project, find, verdicts).follow()


def module_at(project: Project, path: str, user: SelectedModule) -> SelectedModule | None:
    """The module in the file ``path``, if it is ``user`` or a module that ``user`` extends or instantiates.

    None for a module of the package library, and for one that cannot be read.
    """
    real = os.path.realpath(path)
    if real not in map(os.path.realpath, user.files):
        return None
    return _Citations(project, None, None).module(real, user)


class _Citations:
    def __init__(self, project: Project, find: Find | None, verdicts: Verdicts | None) -> None:
        self._real: Final = cache(os.path.realpath)
        self._project: Final = project
        self._find: Final = find
        self._verdicts: Final = verdicts
        self._modules: Final = {self._real(m.path): m for m in project.modules}
        self._cited: Final[dict[str, list[SelectedTheorem]]] = {}
        self._identity: Final = cache(identity_of)

    def follow(self) -> Project:
        """Follow the citations, starting from the selected theorems."""
        todo = [(module, theorem) for module in self._project.modules for theorem in module.theorems]
        seen = {self._identity(t.outline.id, t.outline.place) for _, t in todo}
        used: dict[tuple[Path, str], SelectedModule] = {}
        while todo:
            module, theorem = todo.pop()
            for cited in _theorems_cited(theorem):
                key = self._identity(cited.fact, cited.place)
                used[module.path, key.file] = module
                if key in seen:
                    continue
                seen.add(key)
                other = self.module(key.file, module)
                found = None if other is None else self._theorem(other, key)
                if other is not None and found is not None:
                    self._cited.setdefault(key.file, []).append(found)
                    todo.append((other, found))
        selected = {self._real(m.path) for m in self._project.modules}
        for path, theorems in self._cited.items():
            self._modules[path] = replace(self._modules[path], cited=tuple(theorems))
        modules = tuple(self._modules[self._real(m.path)] for m in self._project.modules)
        others = (m for path, m in self._modules.items() if path not in selected and m.cited)
        clashes = (d for (_, path), user in used.items() for d in self._clashes(user, path))
        return replace(
            self._project,
            modules=modules,
            cited=(*self._project.cited, *others),
            diagnostics=(*self._project.diagnostics, *clashes),
        )

    def _clashes(self, user: SelectedModule, path: str) -> Iterator[Diagnostic]:
        """Report an error if the module in ``path`` resolves a module name differently from ``user``."""
        module = self._modules.get(path)
        # Through a link, the user may see the module in another folder, and so with other neighbours.
        link = next((Path(f) for f in user.files if self._real(f) == path), Path(path))
        if module is None or (module.roots == user.roots and module.path == link):
            return
        program = self._project.workspace().snapshot(link, user.roots).program
        used = () if program is None else [m.source.path for m in program.modules.values() if not m.library]
        there, here = ({Path(file).name: file for file in files} for files in (used, module.files))
        for name in sorted(there.keys() | here.keys()):
            files = there.get(name), here.get(name)
            if not files[0] or not files[1] or not filecmp.cmp(files[0], files[1], shallow=False):
                seen, checked = (file or f"no file {name}" for file in files)
                message = f"{user.name} uses {seen}, but cites a theorem that is checked with {checked}"
                yield Diagnostic("module-name", message, hints=("rename or remove one of them",))

    def module(self, path: str, user: SelectedModule) -> SelectedModule | None:
        """The module in a file that ``user`` depends on; None if it cannot be read."""
        if path not in self._modules:
            shown = next((Path(f) for f in user.files if self._real(f) == path), Path(path))
            opened = self._opened(shown, user.roots)
            if opened is None:
                return None
            self._modules[path] = opened
        return self._modules[path]

    def _opened(self, path: Path, roots: tuple[Path, ...]) -> SelectedModule | None:
        record = None if self._find is None else self._find(path, roots)
        if record is not None:
            return SelectedModule(path, record.name, record=record, roots=roots, outlines=record.outlines)
        snapshot = self._project.workspace().snapshot(path, roots)
        program = snapshot.program
        if program is None:
            return None
        return SelectedModule(
            path,
            program.main.name,
            (),
            program.main,
            program,
            roots=roots,
            outlines=snapshot.outline,
            snapshot=snapshot,
        )

    def _theorem(self, module: SelectedModule, key: Identity) -> SelectedTheorem | None:
        """The theorem with its known results, or with its obligations if it must be proved."""
        outline = next((o for o in module.outlines if self._identity(o.id, o.place) == key), None)
        if outline is None:
            return None
        name = outline.id
        if module.record is not None:
            return SelectedTheorem(outline, (), (), module.record.results.get(name, ()))
        assert module.snapshot is not None
        obligations = module.snapshot.obligations(name)
        if self._verdicts is None:
            return SelectedTheorem(outline, obligations, ())
        return _remembered(outline, obligations, self._verdicts(module.path, obligations))


def _remembered(
    outline: StepOutline, obligations: Sequence[Obligation], known: Mapping[str, Verdict]
) -> SelectedTheorem:
    """The theorem with its known verdicts, and those that need no solver."""
    from tlaverify.solvers.schedule.result import result_for
    from tlaverify.solvers.schedule.run import immediate_verdict

    verdicts = {o.id: immediate_verdict(o) or known.get(o.id) for o in obligations}
    results = tuple(result_for(o, v) for o in obligations if (v := verdicts[o.id]) is not None)
    left_out = tuple(o.step for o in obligations if verdicts[o.id] is None)
    return SelectedTheorem(outline, (), left_out, results)


def _theorems_cited(theorem: SelectedTheorem) -> Iterator[Cited]:
    """The theorems of the user's modules that the proof cites."""
    rests = [o.rests_on for o in theorem.obligations] + [r.rests_on for r in theorem.results]
    return (c for c in dict.fromkeys(c for cited in rests for c in cited) if c.kind == "theorem")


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
