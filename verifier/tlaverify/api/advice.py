"""What ``verify all`` suggests for unproved steps.  If nothing has changed, it comes from the cache."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Final

from tlaverify.api.suggest_infer import infer_hints, not_inductive
from tlaverify.check.session.advice.hints import CitationSearch, trace_hints
from tlaverify.check.session.caching import Caches
from tlaverify.check.session.outcome.results import Run
from tlaverify.check.session.selection.project import Find, Project
from tlaverify.kernel.verdict import Unknown
from tlaverify.solvers.schedule.record import ModuleRecord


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
