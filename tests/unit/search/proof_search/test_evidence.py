"""Goals whose lemmas show only in well-chosen instances, each with a false twin."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.slow

DEFAULT_VALUE = r"""
CONSTANTS Step, defaultInitValue
ASSUME Step \in Nat
VARIABLES pc, sum, out
Init == pc = "begin" /\ sum = defaultInitValue /\ out = defaultInitValue
Next == \/ pc = "begin" /\ pc' = "add" /\ sum' = 0 /\ out' = out
        \/ pc = "add" /\ pc' \in {"add", "copy"} /\ sum' = sum + Step /\ out' = out
        \/ pc = "copy" /\ pc' = "Done" /\ out' = sum /\ sum' = sum
THEOREM Goal == Init /\ [][Next]_<<pc, sum, out>> => [](pc = "Done" => out \in Nat)"""
LARGE_GUARD = r"""
CONSTANT Eggs
ASSUME Eggs \in Nat
VARIABLES pc, loose, boxes
Init == pc = "look" /\ loose = Eggs /\ boxes = 0
Look == pc = "look" /\ pc' = (IF loose >= 12 THEN "fill" ELSE "Done") /\ UNCHANGED <<loose, boxes>>
Fill == pc = "fill" /\ pc' = "stack" /\ loose' = loose - 12 /\ boxes' = boxes
Stack == pc = "stack" /\ pc' = "look" /\ boxes' = boxes + 1 /\ loose' = loose
Spec == Init /\ [][Look \/ Fill \/ Stack]_<<pc, loose, boxes>>
THEOREM Goal == Spec => [](pc = "Done" => 12 * boxes + loose = Eggs)"""
CASES = {
    "PlusCal's default value": (DEFAULT_VALUE, ("sum' = 0", "sum' = sum")),
    "a guard that no small number passes": (LARGE_GUARD, ("loose - 12", "loose - 11")),
}


def prove(folder: Path, text: str, budget: str) -> int:
    file = folder / "M.tla"
    file.write_text(f"---- MODULE M ----\nEXTENDS Integers, TLAPS{text}\n====\n", encoding="utf-8")
    return run(["prove", str(file), "--jobs", "1", "--budget", budget])


@pytest.mark.parametrize("case", CASES)
def test_the_goal_is_proved(tmp_path: Path, case: str) -> None:
    assert prove(tmp_path, CASES[case][0], "1") == 0


@pytest.mark.parametrize("case", CASES)
def test_its_twin_is_not(tmp_path: Path, case: str) -> None:
    text, (right, wrong) = CASES[case]
    assert right in text
    assert prove(tmp_path, text.replace(right, wrong), "0.1") in (10, 11)
