"""Find the step that a syntax error belongs to, and proofs without QED.  This only words an error."""

from __future__ import annotations

from msgspec import Struct

from tlaverify.language.syntax.steps import QED, step_level, steps_and_units


class LastStep(Struct, frozen=True):
    """The last step of a proof without QED: the offsets of its ``<n>name``, and its level."""

    start: int
    end: int
    level: int


def missing_qed(text: str) -> LastStep | None:
    """The last step of the first proof without QED; None if there is none.

    This is a heuristic over tokens, used only to explain an existing error.
    """
    open_proofs: list[tuple[LastStep, bool]] = []
    for match in steps_and_units(text, len(text)):
        top = open_proofs[-1][0].level if open_proofs else -1
        level = -1 if match["unit"] else step_level(match["level"], top)  # a unit closes all proofs
        while open_proofs and open_proofs[-1][0].level >= level:
            step, is_qed = open_proofs.pop()
            if step.level > level and not is_qed:
                return step
        if not match["unit"]:
            open_proofs.append((LastStep(*match.span(), level), QED.match(text, match.end()) is not None))
    return None


def enclosing_step(text: str, offset: int) -> tuple[int, int] | None:
    """The offsets of the ``<n>name`` of the last step that begins before an offset in the same unit."""
    found: tuple[int, int] | None = None
    for match in steps_and_units(text, offset):
        found = match.span() if match["unit"] is None else None
    return found
