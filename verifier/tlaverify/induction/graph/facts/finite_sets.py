"""Theorems about majorities, and sets of one or two elements.  Counts that change get ground proofs."""

from __future__ import annotations

from collections.abc import Container

from tlaverify.check.proofs.draft import ByProof, Draft, DraftStep, StepsProof
from tlaverify.induction.problem.fresh_names import pick_unused_name


def write_corollaries(taken: Container[str]) -> dict[str, tuple[str, Draft]]:
    """Corollaries of FiniteSetTheorems with their proofs, by name. Their variables avoid ``taken``."""
    s, t, u, x, y = (pick_unused_name(name, taken) for name in "STUxy")
    single, two = rf"\A {x}, {y} \in {s} : {x} = {y}", f"Cardinality({s}) = 2"
    pair, rest = rf"\E {x}, {y} \in {s} : {x} # {y} /\ {s} = {{{x}, {y}}}", rf"{s} \ {{{x}}}"

    def prove_via(claim: str, proof: Draft, *facts: str) -> StepsProof:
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
    itself = ByProof(("<1>1",))
    return {
        "AtMostOneElement": (
            rf"\A {s} : ({single}) => Cardinality({s}) <= 1",
            prove_via(
                rf"{single}, {s} # {{}} PROVE \E {x} : {s} = {{{x}}}", itself, "FS_EmptySet", "FS_Singleton"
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
            prove_via(f"IsFiniteSet({s}), {two} PROVE {pair}", pick_both),
        ),
    }
