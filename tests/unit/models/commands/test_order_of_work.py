"""``verify infer`` tries cheap proofs early, and a hint never breaks them."""

from pathlib import Path

import pytest

from tlaverify import api
from tlaverify.models.modelcheck.results import Status
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

pytestmark = pytest.mark.mostly_slow(5)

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


@pytest.mark.slow
def test_an_early_proof_does_not_hide_an_error_among_large_states(folder) -> None:
    body = r"""VARIABLES n, log
Init == n = 1 /\ log = <<>>
Next == Assert(n # 5900, "late") /\ n < 4000 /\ n' \in {2 * n, 2 * n + 1} /\ log' = [i \in 1..250 |-> n']
Counts == n \in Nat"""
    folder.module("Log", body, "INIT Init NEXT Next INVARIANT Counts CHECK_DEADLOCK FALSE")
    assert folder.verify("infer Log.tla --max-states 50000") == 10


def test_an_invariant_that_follows_from_a_proved_one_needs_no_induction(folder) -> None:
    goals = (
        "Range == low \\in 0..Top /\\ high \\in 0..Top\nSum == low + high <= 2 * Top\nLess == low + high < 7"
    )
    configuration = "SPECIFICATION Spec CONSTANT Top = 3 INVARIANTS Range Sum Less"
    folder.module("Counters", "CONSTANT Top" + COUNTERS + goals, configuration)
    answers = api.infer("Counters.tla", job=api.Job(api.Options(jobs=1))).answers
    assert answers["Sum"].holds
    assert answers["Sum"].attempt.checked.proof.graph.is_consequence("Sum")
    assert answers["Less"].status is Status.VIOLATED, "its twin holds only for the model's Top"


@pytest.mark.slow
def test_a_larger_budget_reuses_the_proofs_but_a_changed_action_does_not(folder, tmp_path) -> None:
    def attempts(budget: float) -> list[bool]:
        job = api.Job(api.Options(jobs=1, budget=budget), cache=SqliteCache(tmp_path / "kept"))
        answer = api.infer("Counters.tla", "Bounded", job=job).answers["Bounded"]
        job.cache.close()
        results = answer.attempt.outcome.checked.results if answer.holds else ()
        return [attempt.cached for result in results for attempt in result.attempts]

    folder.module("Counters", "Top == 3" + COUNTERS)
    assert set(attempts(1)) == {False} and set(attempts(4)) == {True}
    folder.edit("Counters.tla", "high < Top", "high <= Top")
    assert not attempts(4)


@pytest.mark.slow
def test_a_proof_for_the_values_of_the_model_is_named_and_is_no_success(folder) -> None:
    body = r"""CONSTANT Side
VARIABLE n
Spec == n = 0 /\ [][n' = n + 1]_n
Short == n < 5
Apart == n >= 0 /\ (n > 0 => (Side * Side * Side * Side * Side * Side * Side) % 42 = Side % 42)"""
    folder.module("Cube", body, "SPECIFICATION Spec CONSTANT Side = 2 CONSTRAINT Short INVARIANT Apart")
    assert folder.verify("infer Cube.tla --budget 0.2 --write") == 11
    assert "proved only for Side = 2" in folder.output and "--assume 'Side = 2'" in folder.output
    assert not Path("CubeProof.tla").exists()


def test_the_limit_also_ends_the_steps_of_a_single_state(folder) -> None:
    body = "VARIABLE n\nInit == n = 0\nNext == n = 0 /\\ n' \\in 1..9000\nSmall == n < 9000"
    folder.module("Wide", body, "INIT Init NEXT Next INVARIANT Small CHECK_DEADLOCK FALSE")
    assert folder.verify("check Wide.tla --max-states 10") == 11 and "the first 2001 states" in folder.output
    assert folder.verify("check Wide.tla --max-states 20000") == 10


def test_a_quiet_success_says_if_the_exploration_was_cut(folder) -> None:
    folder.module("Counters", "Top == 150" + COUNTERS, "SPECIFICATION Spec INVARIANT Bounded")
    assert folder.verify("infer Counters.tla -p Bounded --max-states 600 --quiet") == 0
    assert "only the first 60" in folder.output


@pytest.mark.slow
@pytest.mark.parametrize("command", ["inductive Late.tla", "infer Late.tla -p Counts"])
def test_a_proof_does_not_shorten_the_search_for_a_failing_assert(folder, command: str) -> None:
    body = r"""VARIABLE n
Init == n = 1
Next == Assert(n # 140000, "late") /\ n < 150000 /\ n' \in {2 * n, 2 * n + 1}
Counts == n \in Nat"""
    folder.module("Late", body, "INIT Init NEXT Next INVARIANT Counts CHECK_DEADLOCK FALSE")
    assert folder.verify(command) == 10
