"""Report the actions of a specification that never happen."""

from collections.abc import Sequence
from contextlib import suppress

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.structs import replace
lazy from tlaverify.check.session.selection.project import SelectedModule
lazy from tlaverify.explain.vacuity.dead_actions import idle_actions
lazy from tlaverify.kernel.diagnostic import Diagnostic
lazy from tlaverify.models.systems.read import claims, read_system
lazy from tlaverify.models.systems.system import TransitionSystem


def with_idle_actions(batch: Sequence[SelectedModule]) -> list[SelectedModule]:
    """The modules, with a note for each idle action (``explain.vacuity.dead_actions``).

    Only specifications in a selected theorem ``Spec => []P`` are checked.  If several modules use the same
    specification, it is checked once.
    """
    known: dict[object, tuple[Diagnostic, ...]] = {}

    def notes(system: TransitionSystem) -> tuple[Diagnostic, ...]:
        key = system.init, system.next, tuple(action.place for action in system.actions)
        if key not in known:
            try:
                known[key] = tuple(idle_actions(system))
            except Exception:  # the search for a note must not end a run
                known[key] = ()
        return known[key]

    out = []
    for module in batch:
        idle = dict.fromkeys(note for system in _systems(module) for note in notes(system))
        out.append(replace(module, warnings=(*module.warnings, *idle)) if idle else module)
    return out


def _systems(module: SelectedModule) -> list[TransitionSystem]:
    """The specifications whose invariants the selected theorems claim; none if it is unread or vacuous."""
    if module.info is None or not module.theorems or module.contradictions:
        return []
    selected = {t.outline.id for t in module.theorems}
    claimed = (c for c in claims(module.info) if f"{module.name}!{c.theorem.id}" in selected)
    out = []
    for theorem in {c.specification: c.theorem.id for c in claimed}.values():
        with suppress(DiagnosticError):
            out.append(read_system(module.info, theorem))
    return out
