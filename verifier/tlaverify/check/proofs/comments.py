"""The comments in generated proofs.

A repair keeps every word that a person has written. It recognises these sentences, and removes them together
with what they describe. Only names may fill their gaps, so a sentence that someone has reworded stays.
"""

from __future__ import annotations

import re
from enum import StrEnum
from typing import Final


class Comment(StrEnum):
    ADDED = "Not in the specification: added because it holds in {}."
    ASKED = "Not in the specification: added with --assume."
    UNNAMED = "Gives a name to an ASSUME of {}; it assumes nothing new."
    TYPES = "The types of the variables, as far as the proof needs them."
    PRESERVES = "Needed for {} to preserve {}."
    SATISFIES = "Needed for {} to satisfy {}."
    IMPLIES = "Needed to prove {}."
    INVARIANT = "The inductive invariant."
    MAPPED = "What a step of {} does in the abstract specification."
    STEP = "What {} requires of each step."
    COVERED = "While {} is pending, some fair action is enabled."
    KEPT = "What stays true while {} is pending."
    HELPFUL = "Under these conditions, {} is never taken; fairness will exclude that."
    RANK = "While {} is pending, a step with these conditions does not increase the rank."
    POSITION = "While {} is pending, the awaited entries only move towards the head of {}."
    SKETCH = "By contradiction: if progress stopped, it would be unfair to {}."
    CONTRADICTION = "In a violating behaviour, each fact above would eventually hold forever."
    BY_FAIRNESS = "By fairness, an action that is never taken cannot stay enabled."
    BY_MONOTONY = "A predicate that stays true changes at most once."
    BY_INDUCTION = "A natural number cannot decrease forever."
    IMPOSSIBLE = "No reachable state satisfies all these facts."


_SENTENCE: Final = re.compile(
    "|".join(re.escape(rf"\* {c}").replace(r"\{\}", r"[\w.!-]+(?:, \w+)*") for c in Comment)
)


def is_generated_comment(comment: str) -> bool:
    return _SENTENCE.fullmatch(comment) is not None
