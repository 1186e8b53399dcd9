"""Apply a lemma backwards: its conclusion matches the goal, and its premises become the new goals.

Before: ``IsFiniteSet({F(x) : x \\in S})`` and a lemma ``ASSUME NEW S, NEW T, NEW f \\in Surjection(S, T),
IsFiniteSet(S) PROVE IsFiniteSet(T)``.
After:  ``DEFINE h == [x \\in S |-> F(x)]``, and a step saying that h is a surjection from S to that set.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice
from typing import Final

from tlaverify.check.proofs.draft import ByProof, DraftStep, StepsProof
from tlaverify.encodings.matching import covers, match
from tlaverify.kernel.hypotheses import assume
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.term import Apply, Kind, Level, Symbol, Term, builtin, is_builtin, ref
from tlaverify.language.semantics.levels import level_of
from tlaverify.search.proof_search.constructions import collect_building_blocks, find_space
from tlaverify.search.proof_search.facts import collect_symbols, select_relevant
from tlaverify.search.proof_search.lemma import HornClause, read_lemma
from tlaverify.search.proof_search.problem import Subgoal, add_qed
from tlaverify.search.proof_search.shapes import expose_head

_MAX_PREMISES: Final = 4
_MAX_MATCH_ATTEMPTS: Final = 200
_MAX_PRIMED_THEOREMS: Final = 4
_BUDGET_SHARE: Final = 0.05
"""Share of the budget for finding theorems about the next state that prove the goal.

These limits are small, because most theorems that match do not help.
"""


def apply_lemmas(problem: Subgoal) -> Iterator[StepsProof]:
    """For each lemma that concludes the goal, construct a set or function that satisfies its premises."""
    obligation = problem.obligation
    if level_of(obligation.goal, obligation.definitions) is not Level.CONSTANT:
        return
    goals = dict.fromkeys((obligation.goal, expose_head(obligation.goal, obligation.definitions)))
    facts = [f for f in problem.facts if not f.schema and f.level is Level.CONSTANT and not f.assumed]
    for fact in reversed(facts):  # lemmas just before the theorem are most likely about the same subject
        lemma = read_lemma(fact.hypothesis.statement)
        if lemma is None:
            continue
        for conclusion in lemma.conclusions:
            for goal in goals:
                values = match(conclusion, goal, lemma.variables, {})
                if values is not None:
                    yield from _define_witness(problem, lemma, values)


def prove_by_premises(problem: Subgoal) -> Iterator[StepsProof]:
    """Prove the premises of a theorem that concludes the goal itself, such as the ASSUMEs of an instance."""
    goal = problem.obligation.goal
    for fact in reversed(problem.facts):
        lemma = None if fact.schema or fact.assumed else read_lemma(fact.hypothesis.statement)
        if lemma is None or fact.level is Level.TEMPORAL or any(p.free for p in lemma.premises):
            continue
        missing = [p for p in lemma.premises if p not in problem.known] if goal in lemma.conclusions else []
        if missing and all(level_of(p, problem.obligation.definitions) is Level.CONSTANT for p in missing):
            yield add_qed(*(problem.write_step(n, premise) for n, premise in enumerate(missing, 1)))


def _define_witness(problem: Subgoal, lemma: HornClause, values: dict[Symbol, Term]) -> Iterator[StepsProof]:
    """Define a value for a variable of the lemma that neither the goal nor the known facts determine."""
    definitions = problem.obligation.definitions
    for premise in lemma.premises:
        if not is_builtin(premise, "\\in"):
            continue
        subject, domain = premise.args
        if not isinstance(subject, Apply) or subject.op not in lemma.variables or subject.op in values:
            continue
        others = lemma.variables - {subject.op}
        parts = [p for p in lemma.premises if subject.op not in p.free and not p.free.isdisjoint(others)]
        for found in islice(
            covers(parts, problem.known, others, values, iter(range(_MAX_MATCH_ATTEMPTS))), 1
        ):
            space = find_space(substitute(domain, found), definitions)
            if space is None:
                continue
            made = list(dict.fromkeys(collect_building_blocks(problem.obligation).construct_members(space)))[
                : 2 * _MAX_PREMISES
            ]
            queries = [substitute(premise, {**found, subject.op: value}) for value in made]
            value = next((v for v, ok in zip(made, problem.follow(queries), strict=True) if ok), None)
            if value is not None:
                name = problem.pick_name("h" if space.to is not None else "D")
                own = ref(Symbol(name, Kind.CONSTANT, scope="draft"))
                statement = substitute(premise, {**found, subject.op: own})
                yield add_qed(problem.define(name, value), problem.write_step(1, statement))


def use_in_next_state(problem: Subgoal) -> Iterator[StepsProof]:
    """Use theorems about a state in the next state: ``<1>1. Lemma'  BY Lemma, PTL``."""
    obligation = problem.obligation
    if level_of(obligation.goal, obligation.definitions) is not Level.ACTION:
        return
    facts = [
        f
        for f in problem.facts
        if f.level is Level.STATE and isinstance(f.hypothesis.statement, Term) and f.name.isidentifier()
    ]
    primed = {
        assume(builtin("'", f.hypothesis.statement), obligation.definitions, f"<0>{f.name}"): f
        for f in select_relevant(facts, collect_symbols((obligation.goal,)), _MAX_PRIMED_THEOREMS)
        if isinstance(f.hypothesis.statement, Term)
    }
    found = problem.suffices(obligation, tuple(primed), _BUDGET_SHARE) if primed else None
    if found is None:
        return
    used = [primed[h] for h in found.facts if h in primed]
    if used:
        yield add_qed(
            *(DraftStep(str(n), f"{f.name}'", ByProof((f.name, "PTL"))) for n, f in enumerate(used, 1))
        )
