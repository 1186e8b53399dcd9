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
    cited_conjuncts,
    claim_of,
    is_consequence,
    premises_of,
)
from tlaverify.search.repair.polish.join import JoinedProofs
from tlaverify.search.repair.workbench import Workbench
from tlaverify.solvers.minimal import minimal

_MAX_CONJUNCTS: Final = 20
"""The trials assume the whole invariant, so their cost grows with the square of its size."""


def overlapping_invariants(joined: JoinedProofs) -> list[SharedInvariant]:
    """The invariants that are worth shrinking.  Searches for several properties find overlapping lemmas."""
    small = [one for one in joined.invariants.values() if len(one.preserved) <= _MAX_CONJUNCTS]
    return small if len(joined.theorems) > 1 else []


def drop_implied_lemmas(bench: Workbench, joined: JoinedProofs, properties: bool) -> None:
    """Replace a lemma by those that imply it.

    properties  whether to do that for properties, too.  They stay, as consequences that no step assumes.
    """
    for invariant in overlapping_invariants(joined):
        for lemma in [n for n in invariant.preserved if n in joined.above and n not in joined.required]:
            if _replace_conjunct(bench, joined, invariant, lemma) is not None:
                joined.drop(invariant, lemma)
        for name in [n for n in invariant.preserved if properties and n in joined.required - joined.types]:
            if is_consequence(invariant.preserved[name]):
                continue
            if given := _replace_conjunct(bench, joined, invariant, name):
                claim = AND.join(f"{premise}'" for premise in given) + f" => {name}'"
                proof = ByProof((), invariant.definitions_of([*given, name]))
                invariant.preserved[name] = DraftStep(name, claim, proof)


def can_change_premise(steps: Sequence[DraftStep], name: str) -> bool:
    """Whether each step is a single BY that assumes the conjunct only in the first state."""
    return all(
        isinstance(step.proof, ByProof)
        and f"{name}'" not in premises_of(step)
        and name not in cited_conjuncts(step)
        for step in steps
    )


def _replace_conjunct(
    bench: Workbench, joined: JoinedProofs, invariant: SharedInvariant, name: str
) -> list[str] | None:
    """Let the other steps assume lemmas that imply the conjunct.  Returns those and the types, or None."""
    users, context = invariant.users_of(name), joined.context()
    if not can_change_premise(users, name):
        return None
    types = [other for other in invariant.preserved if other in joined.types]

    def sufficient(needed: list[str], untested: list[str]) -> list[str] | None:
        given = [*types, *needed, *untested]
        claim = f"{AND.join(given)} => {name}", ByProof((), invariant.definitions_of([*given, name]))
        return given if all(provable(bench, context, [claim], joined.over_numbers)) else None

    others = [other for other in invariant.preserved if other != name and other not in joined.required]
    if sufficient([], others) is None:
        return None
    # The first ones are left out first, so a long lemma may become needless.
    others.sort(key=lambda other: -len(joined.above[other].statement) if other in joined.above else 0)
    instead = minimal(others, sufficient)
    changed = [invariant.with_conjuncts(step, name, instead) for step in users]
    if not all(provable(bench, context, [*map(claim_of, changed)], joined.over_numbers)):
        return None
    for step in changed:
        invariant.steps_with(step.label)[step.label] = step
    return [*types, *instead]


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
    """The theorem with the step ``IndInv => P``; None unless P is used only in steps ``IndInv => Q``."""
    cited = citations(step)
    if not isinstance(unit.proof, StepsProof) or step.proof != cited:
        return None
    own = DraftStep(step.label, f"{whole} => {step.label}", ByProof(cited.facts, (whole, *cited.definitions)))
    first, *rest = unit.proof.steps
    if first.statement == own.statement and len(rest) == 1:
        return replace(unit, proof=StepsProof((replace(first, proof=own.proof), *rest)))
    citing = _cite_derivation(unit.proof, whole, step.label)
    return None if citing is None else replace(unit, proof=StepsProof((own, *citing.steps)))


def _cite_derivation(proof: StepsProof, whole: str, name: str) -> StepsProof | None:
    steps = []
    for step in proof.steps:
        new = step.proof
        if isinstance(new, StepsProof):
            if (new := _cite_derivation(new, whole, name)) is None:
                return None
        elif isinstance(new, ByProof) and {whole, name} <= {*new.definitions, *words_in(step.statement)}:
            if premises_of(step) != [whole]:
                return None
            new = replace(new, facts=(f"<1>{name}", *new.facts))
        steps.append(replace(step, proof=new))
    return StepsProof(tuple(steps))
