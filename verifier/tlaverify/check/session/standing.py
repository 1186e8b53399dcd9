"""Find out whether the theorems that a proof cites are proved themselves."""

from collections.abc import Sequence
from typing import Final

from msgspec import Struct

from tlaverify.check.audit.citations import CitationAudit
from tlaverify.check.audit.dependencies import MISREAD
from tlaverify.check.session.selection.cited import add_cited, list_assumed, module_at
from tlaverify.check.session.selection.project import Project, SelectedModule, SelectedTheorem
from tlaverify.kernel.sequent import Cited, Obligation, Place
from tlaverify.kernel.structs import replace
from tlaverify.obligations.step_outline import StepOutline
from tlaverify.solvers.schedule.options import REFUTER
lazy from tlaverify.check.session.run import run_project
lazy from tlaverify.solvers.schedule.options import Options
lazy from tlaverify.solvers.schedule.worker_pool import WorkerPool


class Stated(Struct, frozen=True):
    """A theorem or step with its obligations."""

    module: SelectedModule
    outline: StepOutline
    obligations: tuple[Obligation, ...]


class Standing:
    """Proves cited theorems when it is asked about them, and remembers the results.

    fail_fast  whether the first open step settles a theorem's state.  A later one may be refuted.
    """

    def __init__(self, project: Project, options: Options, pool: WorkerPool, fail_fast: bool = False) -> None:
        self._project: Final = project
        self._options: Final = replace(options, refuter=REFUTER, parts=False, fail_fast=fail_fast)
        self._pool: Final = pool
        self._states: Final[dict[tuple[str, str], str]] = {}
        self._citations: Final = CitationAudit()

    def unproved(self, module: SelectedModule, obligations: Sequence[Obligation]) -> dict[Cited, str]:
        """The unproved theorems that these obligations of ``module`` depend on, with their states.

        A proved theorem that depends on an unproved one has the state of that dependency.
        Raises KeyboardInterrupt.
        """
        cited = dict.fromkeys(c for o in obligations for c in o.rests_on if c.kind == "theorem")
        stated = {c: self._stated(module, c.place) for c in cited}
        states = {c: "not checked" if s is None else self._state_of(s) for c, s in stated.items()}
        states |= {c: MISREAD for c in cited if self._citations.is_misread(c, module.meanings)}
        return {c: state for c, state in states.items() if state}

    def learn(
        self, module: SelectedModule, theorem: str, obligations: Sequence[Obligation], state: str
    ) -> None:
        """Record a new proof. ``state`` is that of an unproved dependency, or "" if there is none."""
        (outline,) = (outline for outline in module.outlines if outline.id == theorem)
        self._citations.add(outline, obligations, module.meanings)
        self._states[str(module.path), theorem] = state

    def _state_of(self, stated: Stated) -> str:
        """The state of a theorem or step; empty if it is proved."""
        key = str(stated.module.path), stated.outline.id
        if key not in self._states:
            self._states[key] = self._proved(stated.module, stated.outline, stated.obligations)
        return self._states[key]

    def _proved(
        self, module: SelectedModule, theorem: StepOutline, obligations: tuple[Obligation, ...]
    ) -> str:
        """The combined state of these obligations; empty if they are proved."""
        own = replace(module, theorems=(SelectedTheorem(theorem, obligations, ()),), cited=(), whole=False)
        project = add_cited(Project((own,)))
        list_assumed([*project.cited, *project.modules], self._citations)
        checked = run_project(project, self._options, self._pool, wants_notes=False)
        if checked.interrupted:  # that says nothing about the theorem, and the caller must stop, too
            raise KeyboardInterrupt
        (run,) = checked.theorems
        if run.verdict == "conditional":
            states = [fact.state for fact in run.dependencies.open]
            return "refuted" if "refuted" in states else states[0]
        return "" if run.verdict == "proved" else run.verdict

    def _stated(self, module: SelectedModule, place: Place) -> Stated | None:
        """The theorem at a place in ``module`` or in a module that it can cite."""
        other = module_at(self._project, place.path, module)
        if other is None or other.snapshot is None:
            return None
        start = place.line, place.column
        for outline in other.outlines:
            if (outline.place.line, outline.place.column) == start:
                return Stated(other, outline, other.snapshot.obligations(outline.id))
        return None
