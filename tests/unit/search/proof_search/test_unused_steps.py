"""Steps that nothing cites are removed from a found proof."""

from tlaverify.check.proofs.draft import OBVIOUS, ByProof, Draft, DraftStep, OpenLeaf, StepsProof, lines
from tlaverify.search.proof_search.unused_steps import drop_unused_steps


def proof(last: Draft) -> StepsProof:
    inner = StepsProof((DraftStep("1", "D", ByProof(("<1>2",))), DraftStep("", "QED", ByProof(("<2>1",)))))
    return StepsProof(
        (
            DraftStep("1", "A", OBVIOUS),
            DraftStep("2", "B", OBVIOUS),
            DraftStep("3", r"PICK x \in S : TRUE", OBVIOUS, keyword="PICK"),
            DraftStep("4", "C", inner),
            DraftStep("", "QED", last),
        )
    )


def test_the_others_are_numbered_anew() -> None:
    text = " ".join(line.strip() for line in lines(drop_unused_steps(proof(ByProof(("<1>4",))), 1)))
    assert text == (
        r"<1>1. B OBVIOUS <1>2. PICK x \in S : TRUE OBVIOUS "
        "<1>3. C <2>1. D BY <1>1 <2> QED BY <2>1 <1> QED BY <1>3"
    )


def test_an_open_step_may_need_any_of_them() -> None:
    assert drop_unused_steps(proof(OpenLeaf()), 1) == proof(OpenLeaf())


def test_a_lone_qed_becomes_the_proof() -> None:
    draft = StepsProof((DraftStep("1", "A", OBVIOUS), DraftStep("", "QED", ByProof(("Lemma",)))))
    assert drop_unused_steps(draft, 1) == ByProof(("Lemma",))
