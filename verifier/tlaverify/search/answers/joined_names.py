"""Name the units of several proofs in one module, without editing the text of any statement.

A statement that is generated from a plan is written again with the new names.  Any other is *fixed*: that of
an auxiliary lemma, or of a step that a search has found.  The names in it must stay.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Set
from typing import Final

from tlaverify.check.proofs.draft import ByProof, Draft, StepsProof
from tlaverify.check.proofs.rename import words_in
from tlaverify.induction.graph.outline import Outline
from tlaverify.search.answers.answer import ProvedAttempt


class NameClash(Exception):
    """The fixed statements of two proofs mean different things by one name."""


class JoinedNames:
    """Gives equal units the same name.  ``fixed`` are the names in the fixed statements of all proofs."""

    def __init__(self, outline: Outline, fixed: Set[str]) -> None:
        self._outline: Final = outline
        self.fixed: Final = fixed
        self._by_content: Final[dict[Hashable, str]] = {}
        outline.taken.update(fixed)

    def choose(self, content: Hashable, own: str, preferred: str) -> tuple[str, bool]:
        """The name for a unit that its proof calls ``own``, and whether the unit is new."""
        key = (content, own) if own in self.fixed else content
        if key in self._by_content:
            return self._by_content[key], False
        stays = own in self.fixed and own not in self._by_content.values()
        self._by_content[key] = own if stays else self._outline.take_name(preferred)
        return self._by_content[key], True


def find_fixed_names(attempt: ProvedAttempt) -> set[str]:
    """The names of the proof's units that its fixed statements mention."""
    words = {word for text in _list_fixed_statements(attempt) for word in words_in(text)}
    return words.intersection(unit.identifier for unit in attempt.checked.source.units)


def _list_fixed_statements(attempt: ProvedAttempt) -> Iterator[str]:
    proof, temporal = attempt.checked.proof, attempt.temporal
    for unit in attempt.checked.source.units:
        if proof.outline.is_auxiliary(unit.identifier):
            yield unit.statement
            yield from _list_statements(unit.proof)
    for key, plan in proof.graph.plans.items():
        yield from _list_statements(proof.build_cell(key, plan).proof)
    if temporal and temporal.plan:
        for draft in temporal.plan.searched.values():
            yield from _list_statements(draft)
    elif temporal:
        yield from _list_statements(attempt.checked.source.units[-1].proof)


def _list_statements(draft: Draft | None) -> Iterator[str]:
    """The statements of the steps, and the formulas that are cited as facts."""
    if isinstance(draft, ByProof):
        yield from (fact for fact in draft.facts if not fact.replace("!", "").isidentifier())
    elif isinstance(draft, StepsProof):
        for step in draft.steps:
            yield step.statement
            yield from _list_statements(step.proof)
