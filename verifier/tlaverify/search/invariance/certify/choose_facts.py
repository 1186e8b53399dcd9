"""Choose the theorems about finite sets and sums that the steps of a plan cite."""

from __future__ import annotations

from collections.abc import Iterable

from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Num, Term, builtin, is_builtin
from tlaverify.search.graph.facts.finite_sets import FIRST_FACTS, OTHER_FACTS
from tlaverify.search.graph.facts.sums import SUMS
from tlaverify.search.infer.problem.counting import counted_sets, counts_state
from tlaverify.search.infer.problem.sums import sums_in
from tlaverify.search.invariance.certify.plan import ProofPlan, StepKey


def with_first_facts(plan: ProofPlan, for_premises: bool = True) -> ProofPlan:
    """Choose the facts of each step that cites none yet.

    for_premises  whether it matters what the premises count.  Most premises of a plain proof are unused.
    """
    conjuncts, definitions = (*plan.invariant.conjuncts, *plan.step_goals), plan.problem.system.definitions
    counting = {c.name for c in conjuncts if counts_state(c.formula, definitions)}
    adding = {c.name for c in conjuncts if sums_in([c.formula], definitions)}
    equations = (t for s in plan.problem.system.assumed for t in subterms(s) if is_builtin(t, "="))
    assumes_two = any(Num(2) in t.args and mentions_sizes(plan, t.args) for t in equations)

    def facts_for(names: set[str], extra: tuple[str, ...] = ()) -> tuple[str, ...]:
        counts = FIRST_FACTS if names & counting else ()
        sums = (SUMS,) if names & adding else ()
        return counts + extra + sums

    for c in conjuncts:
        initiation = facts_for({c.name})
        consecution = facts_for(
            {c.name, *c.needs} if for_premises or adding else {c.name},
            ("TwoElements",) if assumes_two else (),
        )
        for key, facts in (
            (StepKey("initiation", c.name), initiation),
            (StepKey("consecution", c.name), consecution),
        ):
            if facts and plan.step(key).facts is None:
                plan = plan.with_steps([key], facts=facts)
    return plan


def other_facts(plan: ProofPlan) -> tuple[tuple[str, ...], ...]:
    """The groups of facts that a failed step tries in turn."""
    system = plan.problem.system
    adds = sums_in([system.init, system.next, *plan.formulas], system.definitions)
    return ((SUMS,), ()) if adds and not any(counted_sets(system.next, system.definitions)) else OTHER_FACTS


def is_about_sizes(plan: ProofPlan) -> bool:
    """Whether the proof may need facts about finite sets. Assuming that a set is finite needs none."""
    system = plan.problem.system
    sizes = (a for a in plan.problem.system.assumed if any(counted_sets(a, system.definitions)))
    return mentions_sizes(plan, [system.init, system.next, *plan.formulas, *sizes])


def mentions_sizes(plan: ProofPlan, terms: Iterable[Term]) -> bool:
    """Whether the terms mention cardinalities, finiteness or sums."""
    whole, definitions = builtin("/\\", *terms), plan.problem.system.definitions
    names = {s.name for s in symbols_in(whole, definitions)}
    return not names.isdisjoint(("Cardinality", "IsFiniteSet")) or bool(sums_in([whole], definitions))
