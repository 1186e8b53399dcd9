"""Sources of lemmas that need no circuit.  A source only proposes state predicates; the prover selects."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Final

from tlaverify.kernel.mentions import symbols_in, variables_in
from tlaverify.kernel.term import Apply, Term, conjunction
from tlaverify.search.engine.turns import Cost, pause
from tlaverify.search.graph.attempts import Depth
from tlaverify.search.infer.grammar.choices import find_choices
from tlaverify.search.infer.mining.selection import ConjectureSelection, Mine
from tlaverify.search.infer.premises.missing_assumptions import IS_FINITE
from tlaverify.search.infer.problem.folds import find_folds
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.invariance.outcome import Synthesised, try_proof
from tlaverify.search.invariance.stages.state import InferenceRun

_SELECTION_SECONDS: Final = 3.0
"""Most selections that succeed take less than one nominal second."""


@dataclass(frozen=True, slots=True)
class LemmaSource:
    """``propose`` returns state predicates that may be invariants.  A false one only costs time.

    depth  how hard the prover tries each cell.  The likelier the predicates, the deeper.
    """

    name: str
    propose: Callable[[InferenceRun], Sequence[Term]]
    depth: Depth


def _propose_hints(run: InferenceRun) -> Sequence[Term]:
    """The learners get the hints, too.  But circuits cannot express all of them, and may misjudge others."""
    return run.problem.additions.hints


def _propose_conjectures(run: InferenceRun) -> Sequence[Term]:
    """Those that make the goal inductive in spliced states.  For labels and sets alone, learners are better."""
    problem = run.problem
    goal, types = problem.searched, problem.typing.formula
    if run.is_large and not run.shared.proved.find(types):
        return ()  # the mining stage finds weaker types, and has the conjectures, too
    if (
        problem.steps
        or not (run.is_large or _has_arithmetic(problem))
        or (mine := run.find_quick_mine()) is None
    ):
        return ()
    for walks in mine.evidence:
        walks.check(problem.goal)
    selection = ConjectureSelection(mine, goal, [types], {}, run.shared.proved.statements)
    # A spliced state in which a CHOOSE has no value is no counterexample, but the prover considers it.
    witnesses = (
        c.site.close(c.has_candidate) for c in find_choices((goal, problem.system.next), problem.system)
    )
    selection.require(
        goal, [f for f in witnesses if variables_in(f, problem.system.definitions) and mine.is_true(f)]
    )
    if not mine.is_true(goal) or not selection.complete(run.budget * _SELECTION_SECONDS):
        return ()
    return [*selection.lemmas, *_list_finite_sets(problem, mine)]


def _has_arithmetic(problem: Problem) -> bool:
    """Whether the specification computes with numbers or sequences."""
    used = symbols_in(problem.system.next, problem.system.own)
    return any(symbol.name in ("+", "-", "Append", "\\o") for symbol in used)


def _list_finite_sets(problem: Problem, mine: Mine) -> list[Term]:
    """The facts about a fold or a choice may need a finite set.  No counterexample can show that."""
    system, texts = problem.system, (problem.searched, problem.system.next)
    sets = [fold.range for _, fold in find_folds(texts, system) if fold.over == "set"]
    sets += (c.source for c in find_choices(texts, system) if not c.list_limits(system.definitions, ()))
    roots = (mine.paths.roots[variable] for variable in variables_in(conjunction(sets), system.definitions))
    paths = (path for root in roots for path in root.descendants() if path.values)
    return [
        p.closed(Apply(IS_FINITE, (p.term,)))
        for p in paths
        if all(isinstance(v, frozenset) for _, v in p.values)
    ]


LEMMA_SOURCES: Final = (
    LemmaSource("hints", _propose_hints, Depth.THOROUGH),
    LemmaSource("conjectures", _propose_conjectures, Depth.PATIENT),
)


def with_proposed_lemmas(run: InferenceRun) -> Synthesised | None:
    """Try the predicates of one source after the other."""
    for source in LEMMA_SOURCES:
        pause(Cost.WRITTEN)
        if predicates := source.propose(run):
            run.on_status(f"trying the {source.name}")
            if found := prove_with_predicates(run, run.problem, predicates, source.depth):
                return found
    return None


def prove_with_predicates(
    run: InferenceRun, problem: Problem, predicates: Sequence[Term], depth: Depth
) -> Synthesised | None:
    """Prove the goal with those of the predicates whose cells are proved."""
    model, kept = run.shared.proved, list(dict.fromkeys(predicates))
    while kept:
        proof = model.propose_consequence(problem, kept, Depth.GLANCE) or model.propose_predicates(
            problem, kept
        )
        failed = proof.find_failure(depth, locate=True)
        if failed is None:
            return try_proof(proof, depth)
        names = [conjunct.name for conjunct in proof.lemmas.values()]
        if failed.conjunct not in names:  # fewer premises would not help the goal or the types
            return None
        del kept[names.index(failed.conjunct)]
    return None
