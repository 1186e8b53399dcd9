"""Use theorems that a citation alone does not apply: prove their premises, or prime them."""

from collections.abc import Iterator
from typing import Final

from tlaverify.check.proofs.draft import ByProof, DraftStep, StepsProof
from tlaverify.kernel.hypotheses import assume
from tlaverify.kernel.term import Level, Term, builtin
from tlaverify.language.semantics.levels import level_of
from tlaverify.search.proof_search.facts import collect_symbols, select_relevant
from tlaverify.search.proof_search.problem import Subgoal, add_qed, number_steps

_MAX_PRIMED_THEOREMS: Final = 4
_BUDGET_SHARE: Final = 0.05
"""Share of the budget for finding theorems about the next state that prove the goal.

These limits are small, because most theorems that match do not help.
"""


def prove_by_premises(problem: Subgoal) -> Iterator[StepsProof]:
    """Prove the premises of a theorem that concludes the goal itself, such as the ASSUMEs of an instance."""
    facts = (f for f in reversed(problem.facts) if f.level is not Level.TEMPORAL and not f.assumed)
    for lemma in (fact.lemma for fact in facts if fact.lemma):
        if problem.goal not in lemma.conclusions or any(p.free for p in lemma.premises):
            continue
        missing = [p for p in lemma.premises if p not in problem.known]
        if missing and all(level_of(p, problem.definitions) is Level.CONSTANT for p in missing):
            yield add_qed(*problem.write_steps(missing))


def use_in_next_state(problem: Subgoal) -> Iterator[StepsProof]:
    """Use theorems about a state in the next state: ``<1>1. Lemma'  BY Lemma, PTL``."""
    named = (f for f in problem.facts if f.level is Level.STATE and f.name.isidentifier())
    facts = [f for f in named if isinstance(f.hypothesis.statement, Term)]
    primed = {
        assume(builtin("'", f.hypothesis.statement), problem.definitions, f"<0>{f.name}"): f.name
        for f in select_relevant(facts, collect_symbols([problem.goal]), _MAX_PRIMED_THEOREMS)
        if isinstance(f.hypothesis.statement, Term)
    }
    found = problem.suffices(problem.obligation, tuple(primed), _BUDGET_SHARE) if primed else None
    if found is not None and (used := [name for fact, name in primed.items() if fact in found.selection]):
        yield number_steps(DraftStep("", f"{name}'", ByProof((name, "PTL"))) for name in used)
