"""Check whether a fact may be suggested: it must be proved and consistent with the step's facts."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from tlaverify.check.session.contexts import proves_anything
from tlaverify.check.session.results import covers
from tlaverify.check.session.standing import Standing, Stated

if TYPE_CHECKING:
    from tlaverify.check.session.project import SelectedModule
    from tlaverify.kernel.sequent import Hypothesis, Obligation
    from tlaverify.obligations.step_outline import StepOutline


class FactChecker(Standing):
    """Checks facts that a step could cite, by proving them."""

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
        if fact.name.startswith("<"):
            return self._state_of(self._step(module, obligation, fact.name))
        return self._state_of(self._stated(module, fact.place))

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
