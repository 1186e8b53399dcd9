"""Keep out of the invariant what its other conjuncts imply in each state."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import permutations
from typing import Final

from tlaverify.check.proofs.draft import ByProof, StepsProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.proofs.rename import words_in
from tlaverify.induction.graph.cells import CellProof
from tlaverify.induction.graph.graph import Role
from tlaverify.induction.graph.outline import InductionLemmas, Outline
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.graph.writer import list_members, list_words
from tlaverify.induction.graph.written import WrittenGraph
from tlaverify.kernel.structs import replace
from tlaverify.search.shortening.steps import check_edits
from tlaverify.solvers.minimal import minimal

_MAX_CONJUNCTS: Final = 20
"""The trials assume the whole invariant, so their cost grows with the square of its size."""


def has_overlapping_lemmas(graph: WrittenGraph, outline: Outline) -> bool:
    """Whether the invariant is worth shrinking.  Searches for several properties find overlapping lemmas."""
    if len(outline.inductions) != 1:  # a new premise might restrict a theorem
        return False
    return len(outline.theorems) > 1 and len(graph.conjuncts) <= _MAX_CONJUNCTS


def drop_weaker_types(graph: WrittenGraph, outline: Outline, trials: CellTrials) -> None:
    """Each search takes just the types that it needs, but the module should prove them once."""
    if len(outline.inductions) != 1:
        return
    for weak, strong in permutations(graph.select(Role.TYPES), 2):
        if not {weak, strong} <= graph.rows.keys() or not graph.rows[weak].definition:
            continue
        cell = graph.rows[strong].consecution
        if weak in cell.primed:  # the proof would be circular
            continue
        claim = CellProof(weak, (strong,), proof=ByProof((), (strong, weak)), in_next_state=False)
        if all(check_edits(graph, outline, trials, [claim])):
            graph.subsume(weak, strong)


def drop_implied_lemmas(graph: WrittenGraph, outline: Outline, trials: CellTrials, goals: bool) -> None:
    """Replace a lemma by those that imply it.

    goals  whether to do that for the goals, too.  They stay, as consequences that no cell assumes.
    """
    if not has_overlapping_lemmas(graph, outline):
        return
    for lemma in graph.own_lemmas:
        if _replace_conjunct(graph, outline, trials, lemma) is not None:
            graph.remove(lemma)
    if not goals:
        return
    for name in graph.select(Role.GOAL):
        if graph.rows[name].consecution.is_consequence:
            continue
        if given := _replace_conjunct(graph, outline, trials, name):
            proof = ByProof((), graph.list_definitions([*given, name]))
            graph.update([CellProof(name, primed=given, proof=proof)])


def can_change_premise(cells: Sequence[CellProof], name: str) -> bool:
    """Whether each cell is a single BY that assumes the conjunct only in the first state."""
    return all(cell.is_leaf and name not in cell.primed for cell in cells)


def _replace_conjunct(
    graph: WrittenGraph, outline: Outline, trials: CellTrials, name: str
) -> tuple[str, ...] | None:
    """Let the other cells assume lemmas that imply the conjunct.  Returns those and the types, or None."""
    users = graph.find_users(name)
    if not can_change_premise(users, name):
        return None
    types = graph.select(Role.TYPES)

    def find_sufficient(needed: list[str], untested: list[str]) -> tuple[str, ...] | None:
        given = (*types, *needed, *untested)
        proof = ByProof((), graph.list_definitions([*given, name]))
        claim = CellProof(name, given, proof=proof, in_next_state=False)
        return given if all(check_edits(graph, outline, trials, [claim])) else None

    others = [other for other in graph.select(Role.LEMMA) if other != name]
    if find_sufficient([], others) is None:
        return None
    # The first ones are left out first, so a long lemma may become needless.
    others.sort(key=lambda other: -len(graph.rows[other].definition))
    instead = minimal(others, find_sufficient)
    changed = [graph.exchange_premise(cell, name, instead) for cell in users]
    if not all(check_edits(graph, outline, trials, changed)):
        return None
    graph.update(changed)
    return (*types, *instead)


def derive_goals(graph: WrittenGraph, outline: Outline) -> None:
    """Prove a goal in its own theorem, if other conjuncts imply it and none needs it."""
    for name in reversed(graph.select(Role.GOAL)):
        cell = graph.rows[name].consecution
        if not cell.is_consequence or not cell.is_leaf or graph.find_users(name):
            continue
        homes = [induction for induction in outline.inductions.values() if name in induction.roots]
        if len(homes) != 1:
            continue
        users = [unit for unit in outline.below.values() if unit.proof and name in list_words(unit)]
        changed = [_add_derivation(unit, homes[0].name, cell) for unit in users]
        if users and all(changed):
            outline.below.update({unit.name: unit for unit in changed if unit})
            outline.derived.add(name)
            _drop_idle_facts(graph, outline, homes[0])


def _drop_idle_facts(graph: WrittenGraph, outline: Outline, induction: InductionLemmas) -> None:
    """Let the stuttering step cite only facts that a member of the invariant still needs."""
    cells = (graph.rows[name].consecution for name in list_members(graph, outline, induction))
    needed = {fact for cell in cells for fact in cell.citations.facts}
    facts = tuple(fact for fact in induction.stuttering.facts if fact in needed)
    induction.stuttering = replace(induction.stuttering, facts=facts)


def _add_derivation(unit: ModuleUnit, whole: str, cell: CellProof) -> ModuleUnit | None:
    """The theorem with the step ``IndInv => P``; None unless P is used only in steps ``IndInv => Q``."""
    if not isinstance(unit.proof, StepsProof):
        return None
    cited = cell.citations
    proof = ByProof(cited.facts, (whole, *cited.definitions))
    own = CellProof(cell.conjunct, (whole,), proof=proof, in_next_state=False).as_step()
    own = replace(own, premise=whole)
    first, *rest = unit.proof.steps
    if first.statement == own.statement and len(rest) == 1:
        return replace(unit, proof=StepsProof((replace(first, proof=proof), *rest)))
    citing = _cite_derivation(unit.proof, whole, cell.conjunct)
    return None if citing is None else replace(unit, proof=StepsProof((own, *citing.steps)))


def _cite_derivation(proof: StepsProof, whole: str, name: str) -> StepsProof | None:
    steps = []
    for step in proof.steps:
        new = step.proof
        if isinstance(new, StepsProof):
            if (new := _cite_derivation(new, whole, name)) is None:
                return None
        elif isinstance(new, ByProof) and {whole, name} <= {*new.definitions, *words_in(step.statement)}:
            if step.premise != whole:
                return None
            new = replace(new, facts=(f"<1>{name}", *new.facts))
        steps.append(replace(step, proof=new))
    return StepsProof(tuple(steps))
