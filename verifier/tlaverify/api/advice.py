"""What ``verify all`` suggests for unproved steps.  If nothing has changed, it comes from the cache.

It suggests ``verify infer`` for invariants that are not inductive, and for modules without theorems.
"""

from collections.abc import Callable, Iterable, Sequence
from pathlib import Path
from typing import Final

from tlaverify.check.session.advice.hints import CitationSearch, trace_hints
from tlaverify.check.session.caching import Caches
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.outcome.results import Run
from tlaverify.check.session.selection.project import Find, Project, SelectedModule
from tlaverify.check.session.suggestions import infer_lemmas, infer_property, new_module
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.verdict import Refuted, Unknown
from tlaverify.solvers.schedule.record import ModuleRecord
from tlaverify.solvers.schedule.result import Result
lazy from tlaverify.check.session.modules.find_model import find_model
lazy from tlaverify.check.session.modules.workspace import Workspace
lazy from tlaverify.explain.claim import theorem_of
lazy from tlaverify.explain.refute import Refutation
lazy from tlaverify.induction.question.subject import list_state_predicates
lazy from tlaverify.kernel.mentions import symbols_in
lazy from tlaverify.language.semantics.load import load_module
lazy from tlaverify.language.semantics.program import ModuleInfo
lazy from tlaverify.models.systems.read import read_system
lazy from tlaverify.models.traces.inductive import invariant_to_infer

_MAX_MODULES: Final = 3
"""The largest number of modules to suggest a property for."""


class _Changed(Exception):
    """A module has no record."""


class Advice:
    """The suggestions of one run.

    question  identifies what the run selects.
    """

    def __init__(self, caches: Caches | None, question: Sequence[str]) -> None:
        self._caches: Final = caches
        self._question: Final = question
        self._lines: list[str] | None = None

    def unchanged(self, open_project: Callable[[Find], Project]) -> Project | None:
        """The project made of records alone, if the cache has the suggestions for it; else None.

        Without them, modules with unknown steps have to be read (``Caches.find``).
        """
        if self._caches is None or (kept := self._caches.modules.advice(self._question)) is None:
            return None
        modules = self._caches.modules

        def find(path: Path, roots: Sequence[Path]) -> ModuleRecord:
            if (record := modules.find(path, roots)) is None or not record.whole:
                raise _Changed
            return record

        try:
            project = open_project(find)
        except _Changed:
            return None
        if self._state(project) != kept[0]:
            return None
        self._lines = kept[1]
        return project

    def lines(self, run: Run, project: Project, search: CitationSearch) -> list[str]:
        """The suggestions for the run's unproved steps; none after Ctrl-C."""
        if run.interrupted:
            return []
        if self._lines is not None and not run.stopped:
            return list(self._lines)
        modules = project.modules
        try:
            lines = search.hint_lines()
            lines += trace_hints(run, modules) or infer_hints(modules, not_inductive(run.results))
        except KeyboardInterrupt:  # the run's results are shown without suggestions
            return []
        unknown = not run.stopped and any(isinstance(r.verdict, Unknown) for r in run.results)
        if self._caches is not None and unknown and (state := self._state(project)):
            self._caches.modules.keep_advice(self._question, state, lines)
        return lines

    def _state(self, project: Project) -> str:
        assert self._caches is not None
        return self._caches.modules.state(m.path for m in (*project.modules, *project.cited))


def without_theorems(modules: Sequence[SelectedModule]) -> list[str]:
    """The next command if no module states a theorem: a suggestion for each of the first specifications."""
    if any(module.outlines for module in modules):
        return []
    if not modules:
        return [new_module()]
    out: list[str] = []
    for module in modules:
        info = _read(module) if len(out) < _MAX_MODULES else None
        if info is not None and (hint := _property_hint(module, info)):
            out.append(hint)
    return out


def _property_hint(module: SelectedModule, info: ModuleInfo) -> str:
    """The command that examines the module's properties; empty if it specifies no behaviours."""
    path = shown_path(module.path)
    try:
        model = find_model(Workspace(), module.path, module.roots)
    except DiagnosticError:
        model = None
    if model is not None and any(map(model.configuration.named, ("invariants", "properties"))):
        return infer_property(path)
    try:
        read_system(info)
    except DiagnosticError:
        return ""
    used = {s.name for d in info.definitions.values() for s in symbols_in(d.body)}
    names = list(list_state_predicates(info))
    final = [name for name in names if name not in used] or names
    return infer_property(path, final[-1]) if final else ""


def infer_hints(modules: Sequence[SelectedModule], broken: Sequence[str]) -> list[str]:
    """A hint for each module with a specification and one of the steps ``broken``.

    This does not search for an invariant.
    """
    out = []
    for module in modules:
        own = [step for step in broken if step.startswith(f"{module.name}!")]
        info = _read(module) if own else None
        theorems = [] if info is None else [theorem_of(info, step) for step in own]
        names = (invariant_to_infer(info, t) for t in theorems if info is not None and t is not None)
        name = next((n for n in names if n), "")
        if name:
            out.append(f"hint: {infer_lemmas(shown_path(module.path), name)}")
    return out


def not_inductive(results: Iterable[Result]) -> list[str]:
    """The steps with a counterexample to induction that lemmas may exclude."""
    found = [(r.step, r.verdict.counterexample) for r in results if isinstance(r.verdict, Refuted)]
    return [step for step, why in found if isinstance(why, Refutation) and why.reading.lacks_lemmas]


def _read(module: SelectedModule) -> ModuleInfo | None:
    """The module; it is read now if only its cached results were used."""
    if module.info is not None:
        return module.info
    try:
        return load_module(module.path, module.roots).main
    except DiagnosticError:
        return None
