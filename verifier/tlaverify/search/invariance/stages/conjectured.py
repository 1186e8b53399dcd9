"""The stage before the learners: equations, bounds and other conjectures go straight to the prover (ADR 081)."""

from __future__ import annotations

from tlaverify.kernel.mentions import symbols_in, variables_in
from tlaverify.kernel.term import Apply, Term, conjunction
from tlaverify.search.engine.turns import Cost, pause
from tlaverify.search.graph.attempts import Depth
from tlaverify.search.infer.grammar.choices import find_choices
from tlaverify.search.infer.mining.selection import FactSelection, Mine
from tlaverify.search.infer.premises.missing_assumptions import IS_FINITE
from tlaverify.search.infer.problem.folds import find_folds
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.invariance.outcome import Synthesised
from tlaverify.search.invariance.stages.mined import SelectionProver
from tlaverify.search.invariance.stages.state import InferenceRun


def with_conjectures(run: InferenceRun) -> Synthesised | None:
    """Prove the goal with the conjectures that exclude its spliced counterexamples.  Raises Violated."""
    problem = run.problem
    goal, types = problem.searched, problem.typing.formula
    if run.is_large and not run.shared.proved.find(types):
        return None  # the mining stage finds weaker types, and has the conjectures, too
    if not run.is_large and not _has_arithmetic(problem):
        return None  # for labels and sets in a small model, the learners are as fast, and miss nothing
    pause(Cost.WRITTEN)
    run.on_status("trying equations and bounds")
    if (mine := run.find_quick_mine()) is None:
        return None
    for walks in mine.evidence:
        walks.check(problem.goal)
    selection = FactSelection(mine, goal, [types], {}, run.shared.proved.statements, with_clauses=False)
    # A spliced state in which a CHOOSE has no value is no counterexample, but the prover considers it.
    witnesses = (
        c.site.close(c.has_candidate) for c in find_choices((goal, problem.system.next), problem.system)
    )
    selection.require(
        goal, [f for f in witnesses if variables_in(f, problem.system.definitions) and mine.is_true(f)]
    )
    selection.require(goal, _list_finite_sets(problem, mine))
    if not mine.is_true(goal) or not mine.is_true(types):
        return None
    return SelectionProver(run, problem, selection, deepest=Depth.PATIENT).prove()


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
