"""``verify infer`` tries cheap proofs early, and a hint never breaks them."""

COUNTERS = r"""
VARIABLES low, high
Init == low = 0 /\ high = 0
Next == \/ high < Top /\ high' = high + 1 /\ low' = low
        \/ low' = high /\ high' = high
Spec == Init /\ [][Next]_<<low, high>>
Bounded == low <= Top /\ high <= Top
"""


def test_a_cheap_proof_comes_before_most_of_the_exploration(folder) -> None:
    folder.module("Counters", "Top == 150" + COUNTERS, "SPECIFICATION Spec INVARIANT Bounded")
    assert folder.verify("infer Counters.tla --verbose") == 0
    assert "Bounded is true in the first 500" in folder.output
    assert "no deadlock true in all 11476 states" in folder.output


def test_a_hint_that_types_every_variable_keeps_the_proof_readable(folder) -> None:
    folder.module("Counters", "Top == 3" + COUNTERS, "SPECIFICATION Spec INVARIANT Bounded")
    assert folder.verify(r"infer Counters.tla --hint 'low \in Nat /\ high \in Nat' --write") == 0
    assert folder.verify("all") == 0


def test_an_early_proof_does_not_hide_an_error_among_large_states(folder) -> None:
    body = r"""VARIABLES n, log
Init == n = 1 /\ log = <<>>
Next == Assert(n # 5900, "late") /\ n < 4000 /\ n' \in {2 * n, 2 * n + 1} /\ log' = [i \in 1..250 |-> n']
Counts == n \in Nat"""
    folder.module("Log", body, "INIT Init NEXT Next INVARIANT Counts CHECK_DEADLOCK FALSE")
    assert folder.verify("infer Log.tla --max-states 50000") == 10
