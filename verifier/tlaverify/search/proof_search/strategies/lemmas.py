"""Apply a lemma backwards: its conclusion matches the goal, and its premises become the new goals.

Before: ``IsFiniteSet({F(x) : x \\in S})`` and a lemma ``ASSUME NEW S, NEW T, NEW f \\in Surjection(S, T),
IsFiniteSet(S) PROVE IsFiniteSet(T)``.
After:  ``DEFINE h == [x \\in S |-> F(x)]``, and a step saying that h is a surjection from S to that set.
"""

from collections.abc import Iterator
from itertools import islice, product
from typing import Final

from tlaverify.check.proofs.draft import ByProof, DraftStep, StepsProof
from tlaverify.encodings.matching import covers, match
from tlaverify.kernel.hypotheses import assume
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.term import Apply, Level, Symbol, Term, builtin, is_builtin
from tlaverify.language.semantics.levels import level_of
from tlaverify.search.proof_search.facts import HornClause, collect_symbols, select_relevant
from tlaverify.search.proof_search.problem import Subgoal, add_qed, number_steps
from tlaverify.search.proof_search.shapes import expose_head
from tlaverify.search.proof_search.strategies.constructions import (
    WitnessPlace,
    collect_building_blocks,
    define_witness,
    find_space,
)

_MAX_MATCH_ATTEMPTS: Final = 200
_MAX_PRIMED_THEOREMS: Final = 4
_BUDGET_SHARE: Final = 0.05
"""Share of the budget for finding theorems about the next state that prove the goal.

These limits are small, because most theorems that match do not help.
"""


def apply_lemmas(problem: Subgoal) -> Iterator[StepsProof]:
    """For each lemma that concludes the goal, construct a set or function that satisfies its premises."""
    goals = dict.fromkeys((problem.goal, expose_head(problem.goal, problem.definitions)))
    # lemmas just before the theorem are most likely about the same subject
    facts = (f for f in reversed(problem.facts) if f.level is Level.CONSTANT and not f.assumed)
    for lemma in (fact.lemma for fact in facts if fact.lemma):
        for conclusion, goal in product(lemma.conclusions, goals):
            if (values := match(conclusion, goal, lemma.variables, {})) is not None:
                for place in _find_undetermined(problem, lemma, values):
                    yield from define_witness(problem, place, collect_building_blocks(problem.obligation))


def prove_by_premises(problem: Subgoal) -> Iterator[StepsProof]:
    """Prove the premises of a theorem that concludes the goal itself, such as the ASSUMEs of an instance."""
    facts = (f for f in reversed(problem.facts) if f.level is not Level.TEMPORAL and not f.assumed)
    for lemma in (fact.lemma for fact in facts if fact.lemma):
        if problem.goal not in lemma.conclusions or any(p.free for p in lemma.premises):
            continue
        missing = [p for p in lemma.premises if p not in problem.known]
        if missing and all(level_of(p, problem.definitions) is Level.CONSTANT for p in missing):
            yield add_qed(*problem.write_steps(missing))


def _find_undetermined(
    problem: Subgoal, lemma: HornClause, values: dict[Symbol, Term]
) -> Iterator[WitnessPlace]:
    """The variables of the lemma that neither the goal nor the known facts determine."""
    for premise in lemma.premises:
        if not is_builtin(premise, "\\in"):
            continue
        subject, domain = premise.args
        if not isinstance(subject, Apply) or subject.op not in lemma.variables or subject.op in values:
            continue
        others = lemma.variables - {subject.op}
        parts = [p for p in lemma.premises if subject.op not in p.free and not p.free.isdisjoint(others)]
        attempts = iter(range(_MAX_MATCH_ATTEMPTS))
        for found in islice(covers(parts, problem.known, others, values, attempts), 1):
            if (space := find_space(substitute(domain, found), problem.definitions)) is not None:
                yield WitnessPlace(subject.op, space, substitute(premise, found), goal=True)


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
