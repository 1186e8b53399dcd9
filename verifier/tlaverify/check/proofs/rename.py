"""Rename identifiers and number the steps in generated proofs.  The caller checks the result."""

import re
from collections.abc import Iterable, Mapping
from itertools import count
from typing import Final

from tlaverify.check.proofs.draft import ByProof, Draft, DraftStep, StepsProof, leaves, replaced
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.kernel.structs import replace

_WORD: Final = re.compile(r'"(?:[^"\\\n]|\\.)*"|<\d+>\w+|(?<![\\\w!])(?<![^.]\.)\w+')
"""A string, the name of a step, or an identifier that is neither a field nor a member of an instance."""


def words_in(text: str) -> list[str]:
    return _WORD.findall(text)


def renamed_text(text: str, names: Mapping[str, str]) -> str:
    return _WORD.sub(lambda word: names.get(word[0], word[0]), text)


def renamed_proof(draft: Draft, names: Mapping[str, str]) -> Draft:
    """The proof with other names.  A citation whose new name is empty is dropped."""
    if isinstance(draft, ByProof):
        facts, definitions = (
            tuple(dict.fromkeys(new for old in cited if (new := renamed_text(old, names))))
            for cited in (draft.facts, draft.definitions)
        )
        return ByProof(facts, definitions)
    if not isinstance(draft, StepsProof):
        return draft
    return StepsProof(tuple(renamed_step(step, names) for step in draft.steps))


def renamed_step(step: DraftStep, names: Mapping[str, str]) -> DraftStep:
    proof = step.proof and renamed_proof(step.proof, names)
    premise = names.get(step.premise, step.premise)
    return replace(step, statement=renamed_text(step.statement, names), proof=proof, premise=premise)


def cite_as(draft: Draft, names: Mapping[str, str]) -> Draft:
    """Like ``renamed_proof``, but only for the names after BY and DEF.  No statement changes."""

    def look_up(cited: Iterable[str]) -> tuple[str, ...]:
        parts = (name.partition("!") for name in cited)
        found = (names.get(name, name) + mark + member for name, mark, member in parts)
        return tuple(dict.fromkeys(filter(None, found)))

    proofs = {
        step: ByProof(look_up(leaf.facts), look_up(leaf.definitions))
        for step, leaf in leaves(draft, "")
        if isinstance(leaf, ByProof)
    }
    return replaced(draft, proofs, "")


def declare_as(unit: ModuleUnit, names: Mapping[str, str]) -> ModuleUnit:
    """The unit with its new name, and with those of its citations."""
    name = names.get(unit.identifier, unit.identifier) + unit.name.removeprefix(unit.identifier)
    return replace(unit, name=name, proof=unit.proof and cite_as(unit.proof, names))


def numbered(draft: Draft, level: int = 1) -> Draft:
    """The proof with the labels 1, 2, 3 and so on at each level."""
    if not isinstance(draft, StepsProof):
        return draft
    numbers = count(1)
    labels = {step.label: str(next(numbers)) for step in draft.steps if step.label}
    steps = (
        replace(s, label=labels.get(s.label, ""), proof=s.proof and numbered(s.proof, level + 1))
        for s in draft.steps
    )
    names = {f"<{level}>{old}": f"<{level}>{new}" for old, new in labels.items()}
    return renamed_proof(StepsProof(tuple(steps)), names)
