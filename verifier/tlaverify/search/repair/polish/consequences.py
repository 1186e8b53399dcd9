"""Keep out of the invariant what its other conjuncts imply in each state."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from tlaverify.check.proofs.draft import ByProof, DraftStep, StepsProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.proofs.rename import renamed_proof, words_in
from tlaverify.search.repair.polish.found import provable
from tlaverify.search.repair.polish.invariant import (
    AND,
    SharedInvariant,
    citations,
    claim_of,
    is_consequence,
    premises_of,
    with_premises,
    without_premises,
)
from tlaverify.search.repair.polish.join import JoinedProofs
from tlaverify.search.repair.workbench import Workbench
from tlaverify.solvers.minimal import minimal

_MAX_CONJUNCTS: Final = 20
"""The trials assume the whole invariant, so their cost grows with the square of its size."""


def drop_implied_lemmas(bench: Workbench, joined: JoinedProofs) -> None:
    """Replace a lemma by those that imply it.  The searches for several properties find overlapping ones."""
    for invariant in joined.invariants.values():
        if len(joined.theorems) > 1 and len(invariant.preserved) <= _MAX_CONJUNCTS:
            for lemma in [n for n in invariant.preserved if n in joined.above and n not in joined.required]:
                _replace_lemma(bench, joined, invariant, lemma)


def _replace_lemma(bench: Workbench, joined: JoinedProofs, invariant: SharedInvariant, lemma: str) -> None:
    users, context = invariant.users_of(lemma), joined.context()
    if not all(isinstance(step.proof, ByProof) and f"{lemma}'" not in claim_of(step)[0] for step in users):
        return
    types = [name for name in invariant.preserved if name in joined.types]

    def expanded(names: Sequence[str]) -> tuple[str, ...]:
        return tuple(dict.fromkeys(d for n in names for d in citations(invariant.initially[n]).definitions))

    def sufficient(needed: list[str], untested: list[str]) -> list[str] | None:
        given = [*types, *needed, *untested]
        claim = f"{AND.join(given)} => {lemma}", ByProof((), expanded([*given, lemma]))
        return given if all(provable(bench, context, [claim])) else None

    others = [name for name in invariant.preserved if name != lemma and name not in joined.required]
    if sufficient([], others) is None:
        return
    instead, changed = minimal(others, sufficient), []
    for step in users:
        premises = (new for old in premises_of(step) for new in (instead if old == lemma else [old]))
        proof = replace(citations(step), definitions=(*citations(step).definitions, *expanded(instead)))
        changed.append(without_premises(replace(with_premises(step, premises), proof=proof), [lemma]))
    if all(provable(bench, context, [*map(claim_of, changed)])):
        for step in changed:
            invariant.steps_with(step.label)[step.label] = step
        joined.drop(invariant, lemma)


def derive_properties(joined: JoinedProofs) -> None:
    """Prove a property in its own theorem, if other conjuncts imply it and none needs it."""
    for invariant in joined.invariants.values():
        for name, step in reversed([*invariant.preserved.items()]):
            if name in joined.types or not is_consequence(step) or invariant.users_of(name):
                continue
            units = [u for u in joined.below.values() if u.proof and name in words_in(u.text())]
            derived = [_with_derivation(unit, invariant.name, step) for unit in units]
            if units and all(derived):
                joined.below.update({unit.name: unit for unit in derived if unit})
                del invariant.initially[name], invariant.preserved[name]
                facts = {f for other in invariant.preserved.values() for f in citations(other).facts}
                idle = dict.fromkeys({name, *invariant.stuttering.facts} - facts, "")
                stuttering = renamed_proof(invariant.stuttering, idle)
                assert isinstance(stuttering, ByProof)
                invariant.stuttering = stuttering


def _with_derivation(unit: ModuleUnit, whole: str, step: DraftStep) -> ModuleUnit | None:
    """None unless the theorem's only step is ``IndInv => P``."""
    if not isinstance(unit.proof, StepsProof) or len(unit.proof.steps) != 2 or step.proof != citations(step):
        return None
    (first, qed), cited = unit.proof.steps, citations(step)
    if not isinstance(first.proof, ByProof) or premises_of(first) != [whole]:
        return None
    own = DraftStep(step.label, f"{whole} => {step.label}", ByProof(cited.facts, (whole, *cited.definitions)))
    if first.statement == own.statement:
        return replace(unit, proof=StepsProof((replace(first, proof=own.proof), qed)))
    first = replace(first, proof=replace(first.proof, facts=(f"<1>{own.label}", *first.proof.facts)))
    return replace(unit, proof=StepsProof((own, first, qed)))
