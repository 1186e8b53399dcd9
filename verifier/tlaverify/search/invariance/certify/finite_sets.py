"""The theorems about finite sets that the steps of a proof cite."""

from __future__ import annotations

from collections.abc import Container, Iterable
from typing import Final

from tlaverify.check.proofs.draft import ByProof, Draft, DraftStep, StepsProof
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Num, Term, builtin, is_builtin
from tlaverify.search.infer.problem.counting import counted_sets, counts_state
from tlaverify.search.infer.problem.fresh_names import unused_name
from tlaverify.search.infer.problem.sums import sums_in
from tlaverify.search.invariance.certify.plan import ProofPlan, StepKey
from tlaverify.search.invariance.certify.sums import SUMS

FIRST_FACTS: Final = ("FS_EmptySet", "FS_Interval", "PartIsFinite", "OneElementMore")
_OTHER_FACTS: Final = (
    (),
    ("FS_EmptySet", "FS_Singleton", "FS_CardinalityType"),
    ("FS_AddElement", "FS_RemoveElement", "FS_Subset", "FS_CardinalityType"),
)
"""A step that counts a set in the state cites FIRST_FACTS. If it fails, it tries each of these groups."""
COUNTING_FACTS: Final = frozenset(FIRST_FACTS).union(*_OTHER_FACTS)


def corollaries(taken: Container[str]) -> dict[str, tuple[str, Draft]]:
    """Corollaries of FiniteSetTheorems with their proofs, by name. Their variables avoid ``taken``."""
    s, t, u, x, y = (unused_name(name, taken) for name in "STUxy")
    single, two = rf"\A {x}, {y} \in {s} : {x} = {y}", f"Cardinality({s}) = 2"
    pair, rest = rf"\E {x}, {y} \in {s} : {x} # {y} /\ {s} = {{{x}, {y}}}", rf"{s} \ {{{x}}}"
    more = [rf"{x} \in {t}", rf"{s} \subseteq {t}", rf"{t} \subseteq {s} \cup {{{x}}}"]

    def via(claim: str, proof: Draft, *facts: str) -> StepsProof:
        return StepsProof(
            (
                DraftStep("1", f"ASSUME NEW {s}, {claim}", proof),
                DraftStep("", "QED", ByProof(("<1>1", *facts))),
            )
        )

    pick_both = StepsProof(
        (
            DraftStep("1", rf"PICK {x} \in {s} : TRUE", ByProof(("<1>1", "FS_EmptySet"))),
            DraftStep(
                "2",
                rf"IsFiniteSet({rest}) /\ Cardinality({rest}) = 1",
                ByProof(("<1>1", "<2>1", "FS_RemoveElement")),
            ),
            DraftStep("3", f"PICK {y} : {rest} = {{{y}}}", ByProof(("<2>2", "FS_Singleton"))),
            DraftStep("", "QED", ByProof(("<2>1", "<2>3"))),
        )
    )
    itself, given = ByProof(("<1>1",)), " /\\ ".join(more)
    return {
        "AtMostOneElement": (
            rf"\A {s} : ({single}) => Cardinality({s}) <= 1",
            via(rf"{single}, {s} # {{}} PROVE \E {x} : {s} = {{{x}}}", itself, "FS_EmptySet", "FS_Singleton"),
        ),
        "PartIsFinite": (
            f"\\A {s}, {t} : IsFiniteSet({t}) /\\ {s} \\subseteq {t}\n"
            rf"  => IsFiniteSet({s}) /\ Cardinality({s}) \in Nat /\ Cardinality({s}) <= Cardinality({t})",
            ByProof(("FS_Subset", "FS_CardinalityType")),
        ),
        "OneElementMore": (
            f"\\A {s}, {t}, {x} : IsFiniteSet({s}) /\\ {x} \\notin {s} /\\ {given}\n"
            f"  => Cardinality({t}) = Cardinality({s}) + 1",
            via(
                rf"NEW {t}, NEW {x}, {', '.join(more)} PROVE {t} = {s} \cup {{{x}}}", itself, "FS_AddElement"
            ),
        ),
        "SizesOfSubsets": (
            f"\\A {u} : IsFiniteSet({u}) => \\A {s}, {t} \\in SUBSET {u} :\n"
            f"  /\\ Cardinality({s}) \\in Nat /\\ Cardinality({u}) \\in Nat\n"
            f"  /\\ {s} \\subseteq {t} => Cardinality({s}) <= Cardinality({t})\n"
            rf"  /\ Cardinality({s}) + Cardinality({t}) > Cardinality({u}) => \E {x} \in {s} : {x} \in {t}",
            ByProof(("FS_MajoritiesIntersect", "FS_Subset", "FS_CardinalityType")),
        ),
        "TwoElements": (
            rf"\A {s} : IsFiniteSet({s}) /\ {two} => {pair}",
            via(f"IsFiniteSet({s}), {two} PROVE {pair}", pick_both),
        ),
    }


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
    return ((SUMS,), ()) if adds and not any(counted_sets(system.next, system.definitions)) else _OTHER_FACTS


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
