"""Make the invariant smaller: keep out what its other conjuncts imply, and restate what needs many others."""

from collections import Counter
from collections.abc import Iterable, Sequence
from copy import copy
from itertools import compress, permutations
from typing import Final

from tlaverify.check.proofs.draft import ByProof, StepsProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.proofs.rename import words_in
from tlaverify.induction.graph.cells import CellProof
from tlaverify.induction.graph.graph import Role, print_formula
from tlaverify.induction.graph.outline import InductionLemmas, Outline
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.graph.writer import list_members, list_words
from tlaverify.induction.graph.written import WrittenGraph
from tlaverify.induction.problem.formulas import split_clause
from tlaverify.kernel.binders import exists, forall, open_bind, placeholder
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import conjuncts, substitute
from tlaverify.kernel.shapes import is_existential
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Bound, Term, builtin, conjunction, ref
from tlaverify.search.shortening.names import name_lemma, suggest_titles
from tlaverify.search.shortening.simplify import negate
from tlaverify.search.shortening.steps import check_edits
from tlaverify.solvers.minimal import shrink

_ELEMENT: Final = placeholder("element")


_MAX_CONJUNCTS: Final = 20
"""The trials assume the whole invariant, so their cost grows with the square of its size."""


def _has_overlapping_lemmas(graph: WrittenGraph, outline: Outline) -> bool:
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
    if not _has_overlapping_lemmas(graph, outline):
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


def _can_change_premise(cells: Sequence[CellProof], name: str) -> bool:
    """Whether each cell is a single BY that assumes the conjunct only in the first state."""
    return all(cell.is_leaf and name not in cell.primed for cell in cells)


def _replace_conjunct(
    graph: WrittenGraph, outline: Outline, trials: CellTrials, name: str
) -> tuple[str, ...] | None:
    """Let the other cells assume lemmas that imply the conjunct.  Returns those and the types, or None."""
    users = graph.find_users(name)
    if not _can_change_premise(users, name):
        return None
    types = graph.select(Role.TYPES)

    def suffice(lemmas: list[str]) -> bool:
        given = (*types, *lemmas)
        proof = ByProof((), graph.list_definitions([*given, name]))
        claim = CellProof(name, given, proof=proof, in_next_state=False)
        return all(check_edits(graph, outline, trials, [claim]))

    others = [other for other in graph.select(Role.LEMMA) if other != name]
    if not suffice(others):
        return None
    # The first ones are left out first, so a long lemma may become needless.
    others.sort(key=lambda other: -len(graph.rows[other].definition))
    instead = shrink(others, suffice)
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


def use_common_guard(graph: WrittenGraph, outline: Outline, trials: CellTrials) -> None:
    r"""State lemmas under the guard that other lemmas use, if all cells can be proved with their new form.

    Before: ``\A p \in P : 0 < next => ticket[p] < next``
    After:  ``\A p \in P : pc[p] # "idle" => ticket[p] < next``

    The learner takes any condition that fits the reachable states.  Its lemma may then speak of stale values,
    and need further lemmas about those.  These become needless under the common guard.
    """
    if not _has_overlapping_lemmas(graph, outline):
        return
    common = find_common_guard(graph.rows[name].formula for name in graph.own_lemmas)
    if common is None:
        return
    for name in graph.own_lemmas:
        if (formula := add_guard(graph.rows[name].formula, *common)) is not None:
            _try_restating(graph, outline, trials, name, formula)


def find_common_guard(lemmas: Iterable[Term]) -> tuple[Term, Term] | None:
    """A set, and the condition on one element that most lemmas have; None unless two lemmas share one."""
    counts: Counter[tuple[Term, Term]] = Counter()
    for lemma in lemmas:
        bounds, given, _ = split_clause(lemma)
        guards = (
            (bound.domain, substitute(condition, {bound.symbol: ref(_ELEMENT)}))
            for bound in bounds
            for condition in given
            if bound.domain and condition.free == {bound.symbol} and variables_in(condition, {})
        )
        counts.update(dict.fromkeys(guards, 1))
    return next((guard for guard, count in counts.most_common(1) if count > 1), None)


def add_guard(lemma: Term, domain: Term, guard: Term) -> Term | None:
    """The lemma with the guard on its witness, or in place of conditions that ignore the element."""
    bounds, given, shown = split_clause(lemma)
    if not given or len(shown) != 1:
        return None
    (result,) = shown

    def list_guards(variables: Iterable[Bound]) -> list[Term]:
        return [substitute(guard, {_ELEMENT: ref(b.symbol)}) for b in variables if b.domain == domain]

    def lacks_guard(formula: Term) -> bool:
        return set(variables_in(guard, {})).isdisjoint(variables_in(formula, {}))

    if is_existential(result):
        witnesses, body = open_bind(result)
        if not lacks_guard(lemma) or not (guards := list_guards(witnesses)):
            return None
        result = exists(witnesses, conjunction([*guards, *conjuncts(body)]))
        return forall(bounds, builtin("=>", conjunction(given), result))
    literals = [result, *map(negate, given)]  # the lemma may be the contrapositive
    for literal in filter(lacks_guard, literals):
        own = [bound for bound in bounds if bound.symbol in literal.free]
        is_alone = all(literal.free.isdisjoint(other.free) for other in literals if other != literal)
        if is_alone and (guards := list_guards(own)):
            return forall(own, builtin("=>", conjunction(guards), literal))
    return None


def _try_restating(
    graph: WrittenGraph, outline: Outline, trials: CellTrials, lemma: str, formula: Term
) -> None:
    row = graph.rows[lemma]
    cells = [row.consecution, *graph.find_users(lemma)]
    if row.initiation is None or not _can_change_premise(cells, lemma):
        return
    text, restated = print_formula(formula, graph.system), copy(graph)
    restated.rows = graph.rows | {lemma: replace(row, definition=text)}
    if not all(check_edits(restated, outline, trials, [row.initiation])):
        return
    changed = []
    for cell in cells:
        forms = cell, graph.exchange_premise(cell, lemma, graph.conjuncts)  # needless premises go later
        proved = next(compress(forms, check_edits(restated, outline, trials, forms)), None)
        if proved is None:
            return
        changed.append(proved)
    graph.update(changed)
    row.formula, row.definition = formula, text
    graph.reasons.clear()  # they were found for the old lemmas
    if lemma not in suggest_titles(formula)[:1]:
        graph.rename(lemma, outline.take_name(name_lemma(formula, outline.taken)))
