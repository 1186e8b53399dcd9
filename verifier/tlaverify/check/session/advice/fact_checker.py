"""Check whether a fact may be suggested: it must be proved and consistent with the step's facts."""

from collections.abc import Iterator, Mapping, Sequence

from tlaverify.check.session.outcome.results import covers
from tlaverify.check.session.standing import Standing, Stated
from tlaverify.check.session.vacuity.steps import proves_anything
lazy from tlaverify.check.session.selection.project import Project, SelectedModule
lazy from tlaverify.kernel.sequent import Hypothesis, Obligation
lazy from tlaverify.obligations.step_outline import StepOutline
lazy from tlaverify.solvers.schedule.options import Options
lazy from tlaverify.solvers.schedule.result import Result
lazy from tlaverify.solvers.schedule.worker_pool import WorkerPool


class FactChecker(Standing):
    """Checks facts that a step could cite, by proving them.

    results  known results, by file and id.  They serve only for suggestions, never for ``unproved``.
    """

    def __init__(
        self,
        project: Project,
        options: Options,
        pool: WorkerPool,
        results: Mapping[tuple[str, str], Result] = frozendict(),
    ) -> None:
        super().__init__(project, options, pool)
        self._results = results

    def __call__(self, obligation: Obligation, added: Sequence[Hypothesis]) -> dict[Hypothesis, str]:
        """Return the problem of each fact in ``added``. Facts without a problem are omitted.

        A problem is "contradictory", "refuted", "unknown", "omitted" or "error".
        """
        module = next(
            (m for m in self._project.modules for t in m.theorems if covers(t.outline.id, obligation.step)),
            None,
        )
        if module is None or not added:
            return {}
        if proves_anything(module, obligation, self._options, self._pool):
            return dict.fromkeys(added, "contradictory")
        states = {fact: self._state(module, obligation, fact) for fact in added}
        return {fact: state for fact, state in states.items() if state}

    def _state(self, module: SelectedModule, obligation: Obligation, fact: Hypothesis) -> str:
        if fact.is_assumption or not fact.name or fact.place is None:
            return ""
        is_step = fact.name.startswith("<")
        stated = self._step(module, obligation, fact.name) if is_step else self._stated(module, fact.place)
        if stated is None or self._is_known(stated):
            return ""
        return self._state_of(stated)

    def _is_known(self, stated: Stated) -> bool:
        """Whether the known results prove it, and all theorems that it rests on."""
        theorems = {
            t.outline.place: [(t.outline.place.path, name) for name in t.ids]
            for module in (*self._project.modules, *self._project.cited)
            for t in module.known
            if not t.left_out
        }
        todo, seen = [(o.place.path, o.id) for o in stated.obligations], set()
        for key in todo:  # the loop appends to the list
            if (result := self._results.get(key)) is None or not result.proved:
                return False
            for cited in result.rests_on:
                if cited.kind == "theorem" and cited.place not in seen:
                    if cited.place not in theorems:
                        return False
                    seen.add(cited.place)
                    todo += theorems[cited.place]
        return bool(todo)

    def _step(self, module: SelectedModule, obligation: Obligation, name: str) -> Stated | None:
        """The step that is called ``name`` at the place of the obligation."""
        theorem = next(t.outline for t in module.theorems if covers(t.outline.id, obligation.step))
        step = next((s for s in _above(theorem, obligation.step) if s.name == name), None)
        if step is None or module.snapshot is None:
            return None
        made = module.snapshot.obligations(theorem.id)
        return Stated(module, step, tuple(o for o in made if covers(step.id, o.step)))


def _above(theorem: StepOutline, step: str) -> Iterator[StepOutline]:
    """The siblings of ``step`` and of its enclosing steps, the nearest first."""
    around = [s for s in theorem.walk() if s.id != step and covers(s.id, step)]
    for outer in reversed(around):
        yield from outer.children
