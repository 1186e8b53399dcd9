"""The ranges that an editor can fold: a range for each theorem and step with a proof."""

from __future__ import annotations

from collections.abc import Iterable

from lsprotocol import types

from tlaverify.obligations.step_outline import StepOutline


def folding_ranges(theorems: Iterable[StepOutline]) -> list[types.FoldingRange]:
    """A range for each theorem and step with more than one line."""
    steps = (step for theorem in theorems for step in theorem.walk() if step.last_line > step.place.line)
    return [types.FoldingRange(step.place.line - 1, step.last_line - 1) for step in steps]
