"""Write the module for a proof graph.  It has only the units on which a final theorem rests."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Set
from textwrap import wrap
from typing import Final

from tlaverify.check.proofs.comments import Comment
from tlaverify.check.proofs.draft import ByProof, Draft, DraftStep, OpenLeaf, StepsProof, leaves, replaced
from tlaverify.check.proofs.module import ModuleUnit, ProofModule
from tlaverify.check.proofs.rename import numbered, renamed_proof, words_in
from tlaverify.check.proofs.wrap import WIDTH
from tlaverify.induction.graph.cells import (
    AND,
    INIT,
    NEXT,
    WHOLE,
    CellKey,
    CellProof,
    deduplicate,
    end_with_qed,
    join_steps,
)
from tlaverify.induction.graph.graph import ConjunctGraph, GraphRow, Role, read_exported_names
from tlaverify.induction.graph.outline import InductionLemmas, Outline
from tlaverify.induction.graph.written import WrittenGraph
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Level
from tlaverify.language.semantics.printing import called
from tlaverify.models.systems.system import TransitionSystem

_MIN_STEPS_FOR_USE: Final = 3
"""For fewer steps that expand an action, a USE would not shorten the proof."""
STUTTERING: Final = "0"
"""The label of the stuttering step, which no conjunct can have as its name."""


def write_proof(graph: WrittenGraph, outline: Outline, with_numbers: bool = True) -> ProofModule:
    """The whole module.  Without numbers, the label of a cell is the name of its conjunct."""
    units = list(_write_preamble(graph, outline))
    for induction in outline.inductions.values():
        units += _write_induction(graph, outline, induction)
    for name, unit in outline.below.items():
        units.append(_write_step_lemma(graph, outline, name) if name in outline.step_lemmas else unit)
    return _keep_used(graph, outline, units, outline.theorems, with_numbers)


def write_around[Row: GraphRow](
    lemmas: Iterable[ModuleUnit], graph: ConjunctGraph[Row], outline: Outline, more: Iterable[str]
) -> ProofModule:
    """The whole module with these lemmas about its invariant.

    more  the names of units to write although no final theorem uses them.
    """
    units = list(_write_preamble(graph, outline))
    units += (_write_invariant(graph, outline, induction) for induction in outline.inductions.values())
    units += (*lemmas, *outline.below.values())
    return _keep_used(graph, outline, units, (*outline.theorems, *more))


def write_trial[Row: GraphRow](
    graph: ConjunctGraph[Row], outline: Outline, cells: Mapping[str, Mapping[CellKey, CellProof]]
) -> ProofModule:
    """A module that proves only these cells, which are grouped by the names of their lemmas.

    Each has the same obligations as in the whole module without numbers, so no cell is proved twice.
    """
    units = [outline.own.get(unit) or replace(unit, proof=None) for unit in _write_preamble(graph, outline)]
    units += (_write_invariant(graph, outline, induction) for induction in outline.inductions.values())
    units += (unit for unit in outline.below.values() if unit.title)  # they define the step goals
    for lemma, own in cells.items():
        steps: list[DraftStep] = []
        cases: dict[str, list[DraftStep]] = {}
        if whole := own.get(CellKey(WHOLE, INIT)):
            units.append(ModuleUnit("LEMMA", lemma, whole.statement, whole.draft))
            continue
        for key, cell in own.items():
            label, *inner = _list_labels(outline, key)
            if inner:
                cases.setdefault(label, []).append(cell.as_step(*inner))
            else:
                steps.append(cell.as_step(label))
        steps += (
            DraftStep(label, "TRUE", end_with_qed(*row, qed=OpenLeaf())) for label, row in cases.items()
        )
        units.append(ModuleUnit("LEMMA", lemma, "TRUE", end_with_qed(*steps, qed=OpenLeaf())))
    return _keep_used(graph, outline, units, cells)


def write_fact[Row: GraphRow](graph: ConjunctGraph[Row], outline: Outline, *names: str) -> ProofModule:
    """A module that proves only these auxiliary theorems."""
    return _keep_used(graph, outline, list(_write_preamble(graph, outline)), names)


def find_cell_id(outline: Outline, lemma: str, key: CellKey) -> str:
    """The id of a cell's step in a module without numbers."""
    steps = (f"<{level}>{label}" for level, label in enumerate(_list_labels(outline, key), 1))
    return "!".join((outline.name, lemma, *steps))


def _list_labels(outline: Outline, key: CellKey) -> tuple[str, ...]:
    """The labels of the steps that lead to a cell, from level 1."""
    if outline.labels:
        return tuple(filter(None, ("" if key.column == INIT else outline.labels[key.column], key.conjunct)))
    if key.column in (INIT, NEXT):
        return (key.conjunct,)
    return key.conjunct, str(key.column)


def _keep_used[Row: GraphRow](
    graph: ConjunctGraph[Row],
    outline: Outline,
    units: list[ModuleUnit],
    roots: Iterable[str],
    with_numbers: bool = False,
) -> ProofModule:
    used = {*roots, *(unit.name for unit in outline.own if not unit.keyword)}
    if outline.own:  # the preamble has the invariant already
        units = list(dict.fromkeys(units))
    kept: list[ModuleUnit] = []
    for unit in reversed(units):
        if unit.identifier not in used:
            continue
        proof = unit.proof and renamed_proof(unit.proof, graph.replaced | outline.cited_for)
        if proof and not outline.is_auxiliary(unit.identifier):
            proof = _cite_portable_facts(proof, outline)
        if proof and with_numbers:
            proof = numbered(proof)
        kept.insert(0, replace(unit, proof=proof))
        used.update(list_words(kept[0]))
    libraries = (module for name, modules in outline.libraries.items() if name in used for module in modules)
    return ProofModule(outline.name, deduplicate((*outline.extends, *libraries)), _order_units(kept))


def replace_leaves(
    graph: WrittenGraph, outline: Outline, proofs: Mapping[str, ByProof], idle: Mapping[str, Set[str]]
) -> None:
    """Take over proofs and drop idle premises, by the ids of their steps in the module without numbers."""

    def find_id(theorem: str, label: str) -> str:
        return f"{outline.name}!{theorem}!<1>{label}"

    def change(cell: CellProof, theorem: str) -> CellProof:
        step = find_id(theorem, cell.conjunct)
        return cell.replace_proofs(proofs, step).drop_premises(idle, step)

    for induction in outline.inductions.values():
        for row in (graph.rows[name] for name in graph.conjuncts):
            row.initiation = row.initiation and change(row.initiation, induction.initiation)
            row.consecution = change(row.consecution, induction.consecution)
        induction.stuttering = proofs.get(find_id(induction.consecution, STUTTERING), induction.stuttering)
    for name, lemma in outline.step_lemmas.items():
        graph.update(change(graph.rows[goal].consecution, name) for goal in lemma.goals)
        lemma.stuttering = proofs.get(find_id(name, STUTTERING), lemma.stuttering)
    for name, unit in outline.below.items():
        if unit.proof is not None:
            outline.below[name] = replace(unit, proof=replaced(unit.proof, proofs, f"{outline.name}!{name}"))


def find_repeated_cells(graph: WrittenGraph, outline: Outline) -> set[str]:
    """The ids of the steps whose cells an earlier lemma has, too.  A cell must be changed only once."""
    uses = [
        ([i.initiation, i.consecution], list_members(graph, outline, i)) for i in outline.inductions.values()
    ]
    uses += (([name], list(lemma.goals)) for name, lemma in outline.step_lemmas.items())
    seen: set[str] = set()
    repeated: set[str] = set()
    for theorems, names in uses:
        repeated.update(f"{outline.name}!{t}!<1>{name}" for t in theorems for name in names if name in seen)
        seen.update(names)
    return repeated


def list_members[Row: GraphRow](
    graph: ConjunctGraph[Row], outline: Outline, induction: InductionLemmas
) -> list[str]:
    """The conjuncts of an induction's invariant."""
    reached = (name for name in graph.reach(induction.roots) if name not in outline.derived)
    return [name for name in reached if graph.rows[name].role is not Role.STEP_GOAL]


def list_words(unit: ModuleUnit) -> list[str]:
    """The identifiers in a unit, without those in comments."""
    return words_in(" ".join((unit.name, unit.statement, *_list_texts(unit.proof))))


def _list_texts(draft: Draft | None) -> Iterator[str]:
    if isinstance(draft, ByProof):
        yield from (*draft.facts, *draft.definitions)
    elif isinstance(draft, StepsProof):
        for step in draft.steps:
            yield step.statement
            yield from _list_texts(step.proof)


def _write_preamble[Row: GraphRow](graph: ConjunctGraph[Row], outline: Outline) -> Iterator[ModuleUnit]:
    yield from outline.assumptions.values()
    for name, row in graph.rows.items():
        if row.definition:
            comment = Comment.TYPES if row.role is Role.TYPES else row.comment
            yield ModuleUnit("", name, row.definition, comment=comment)
    own = {unit.name for unit in outline.own}
    yield from (unit for name, unit in outline.above.items() if name not in own)
    if own:
        yield from (_write_invariant(graph, outline, induction) for induction in outline.inductions.values())
    yield from (*outline.own, *outline.on_own.values())


def _write_invariant[Row: GraphRow](
    graph: ConjunctGraph[Row], outline: Outline, induction: InductionLemmas
) -> ModuleUnit:
    body = "\n".join(f"/\\ {name}" for name in list_members(graph, outline, induction))
    return ModuleUnit("", induction.name, body, comment=Comment.INVARIANT)


def _write_induction(
    graph: WrittenGraph, outline: Outline, induction: InductionLemmas
) -> Iterator[ModuleUnit]:
    whole, system = induction.name, outline.system
    rows = [graph.rows[name] for name in list_members(graph, outline, induction)]
    yield _write_invariant(graph, outline, induction)

    steps = [row.initiation.as_step() for row in rows if row.initiation]
    yield ModuleUnit("LEMMA", induction.initiation, f"{system.init} => {whole}", join_steps(steps, [whole]))

    claim = CellProof(whole, (whole,), system.step)
    # Stuttering comes first, so that the steps that a repair appends are numbered in order.
    steps = [replace(claim, action=system.unchanged, proof=induction.stuttering).as_step(STUTTERING)]
    steps += (row.consecution.as_step() for row in rows)
    proof = join_steps(steps, [whole])
    if outline.lists_actions_once:
        proof = _list_actions_once(proof, graph.system)
    yield ModuleUnit("LEMMA", induction.consecution, claim.statement, proof)


def _list_actions_once(proof: StepsProof, system: TransitionSystem) -> StepsProof:
    """Move the actions from the DEF lists to one USE.  A change of the specification then edits one line."""
    cited = [step.proof for step in proof.steps if isinstance(step.proof, ByProof)]
    if len(cited) < len(proof.steps):  # a QED over cases must not see the actions
        return proof
    names = read_exported_names(system)
    stated = symbols_in(system.next)
    actions = {called(s, names) for s in system.own if s.level is Level.ACTION and s not in stated}
    listed = Counter(name for by in cited for name in by.definitions if name in actions)
    shared = [name for name, count in listed.items() if count >= _MIN_STEPS_FOR_USE]
    if not shared:
        return proof
    lines = wrap(f"USE DEF {', '.join(shared)}", WIDTH - len("<1> "), subsequent_indent=" " * len("USE DEF "))
    steps = (
        replace(step, proof=ByProof(by.facts, tuple(name for name in by.definitions if name not in shared)))
        for step, by in zip(proof.steps, cited, strict=True)
    )
    return StepsProof((DraftStep("", "\n".join(lines)), *steps))


def _write_step_lemma(graph: WrittenGraph, outline: Outline, name: str) -> ModuleUnit:
    lemma = outline.step_lemmas[name]
    whole = lemma.induction.name
    cells = [graph.rows[goal].consecution for goal in lemma.goals]
    claim = CellProof(AND.join(lemma.goals), (whole,), outline.system.step, in_next_state=False)
    stuttering = replace(claim, action=outline.system.unchanged, proof=lemma.stuttering)
    steps = [stuttering.as_step(STUTTERING), *(cell.as_step() for cell in cells)]
    facts = [lemma.induction.consecution] if any(cell.primed for cell in cells) else []
    return ModuleUnit("LEMMA", name, claim.statement, join_steps(steps, [whole], facts))


def _cite_portable_facts(proof: Draft, outline: Outline) -> Draft:
    """Also cite the corollaries of facts, and use no instance of a module that is extended anyway."""
    needless = tuple(
        f"{name}!" for name, unit in outline.below.items() if unit.instance_of in outline.extends
    )
    changed = {}
    for step, leaf in leaves(proof, ""):
        if isinstance(leaf, ByProof):
            facts = [fact.partition("!")[2] if fact.startswith(needless) else fact for fact in leaf.facts]
            corollaries = [outline.corollaries[fact] for fact in facts if fact in outline.corollaries]
            changed[step] = replace(leaf, facts=(*facts, *corollaries))
    return replaced(proof, changed, "")


def _order_units(units: list[ModuleUnit]) -> tuple[ModuleUnit, ...]:
    units = sorted(units, key=lambda unit: unit.keyword != "ASSUME")
    # tlapm spends time on an instance in each later obligation, so it stands right before its first use.
    for instance in [unit for unit in units if unit.instance_of]:
        units.remove(instance)
        uses = (index for index, unit in enumerate(units) if instance.name in list_words(unit))
        units.insert(next(uses, 0), instance)
    return tuple(units)
