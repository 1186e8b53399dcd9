"""The comments in generated proofs.

A repair keeps every word that a person has written. It recognises these sentences, and removes them together
with what they describe. Only names may fill their gaps, so a sentence that someone has reworded stays.
"""

import re
from enum import StrEnum
from typing import Final


class Comment(StrEnum):
    ADDED = "Not in the specification: added because it holds in {}."
    ASKED = "Not in the specification: added with --assume."
    UNNAMED = "Gives a name to an ASSUME of {}; it assumes nothing new."
    NESTED = "Repeats {} with nested quantifiers, which tlapm can instantiate."
    COUNTING = "A consequence of FiniteSetTheorems, in a form that tlapm can instantiate."
    TYPES = "The types of the variables, as far as the proof needs them."
    PRESERVES = "Needed for {} to preserve {}."
    SATISFIES = "Needed for {} to satisfy {}."
    IMPLIES = "Needed to prove {}."
    RESTATED = "A check of the model, in the form in which it is proved."
    INVARIANT = "The inductive invariant."
    OPEN = "An open cell. Prove it here, and run verify inductive again."
    FROM_ROWS = "Repeats {} for the conjuncts of the invariant."
    MAPPED = "What a step of {} does in the abstract specification."
    STEP = "What {} requires of each step."
    COVERED = "While {} is pending, some fair action is enabled."
    KEPT = "What stays true while {} is pending."
    HELPFUL = "In a step without progress, {} is not taken, and the condition for it stays true."
    RANK = "While {} is pending, the rank computed from {} does not grow."
    MONOTONE = "While {} is pending, this predicate about {} stays true."
    POSITION = "While {} is pending, the awaited entries only move towards the head of {}."
    SKETCH = "By contradiction: suppose that {} stays pending forever."
    SKETCH_RANK = "- The rank computed from {} never grows, so it eventually stays the same."
    SKETCH_MONOTONE = "- A predicate about {} can only become true, so it eventually stays the same."
    SKETCH_POSITION = "- An awaited entry cannot advance in {} forever, so it eventually stalls."
    SKETCH_FAIR = "- {} is then never taken when it would help, so by {} fairness it is not enabled."
    SKETCH_END = "But the invariant says that one of these actions is enabled and would help."
    CONTRADICTION = "In a violating behaviour, each fact of the DEFINE would eventually hold forever."
    BY_FAIRNESS = "By fairness, an action that is never taken cannot stay enabled."
    BY_STABILITY = "A behaviour that entered this region would stay there, and satisfy the property."
    BY_MONOTONY = "A predicate that stays true changes at most once."
    BY_INDUCTION = "A natural number cannot decrease forever."
    IMPOSSIBLE = "No reachable state satisfies all these facts."


_SENTENCE: Final = "|".join(re.escape(rf"\* {c}").replace(r"\{\}", r"[\w.!-]+(?:, \w+)*") for c in Comment)
"""This pattern is slow to compile, and few runs need it."""


def is_generated_comment(comment: str) -> bool:
    return re.fullmatch(_SENTENCE, comment) is not None
