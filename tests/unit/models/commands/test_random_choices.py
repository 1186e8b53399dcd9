"""Random choices with too many outcomes to try: violations are found, and the model never passes."""

from typing import Any

import pytest

Folder = Any

HEAD = "EXTENDS Integers, FiniteSets, TLC, Randomization\nVARIABLES x, y\n"
CONFIGURATION = "INIT Init NEXT Next INVARIANT Ok"


@pytest.mark.parametrize(
    "huge",
    [
        "1..2000000000",
        "[1..30 -> 1..30]",
        "SUBSET (1..70)",
        "[a : SUBSET (1..30), b : (1..9) \\X [1..20 -> BOOLEAN]]",
    ],
)
@pytest.mark.parametrize(("size", "code"), [(5, 11), (4, 10)])
def test_a_huge_set_is_not_listed(folder: Folder, huge: str, size: int, code: int) -> None:
    body = f"""Init == x = RandomSubset(5, {huge}) /\\ y = RandomElement({huge})
Next == UNCHANGED <<x, y>>
Ok == Cardinality(x) = {size} /\\ \\A e \\in x \\cup {{y}} : e \\in {huge}"""
    folder.module("M", HEAD + body, CONFIGURATION)
    assert folder.gate() == code
    assert code == 10 or "only some random choices were tried" in folder.output


def test_a_choice_is_made_again_for_each_value_of_another_variable(folder: Folder) -> None:
    body = "Init == x \\in 1..30 /\\ y \\in RandomSubset(2, 1..9)\nNext == x' = 0 /\\ y' = y\nOk == x > 0"
    folder.module("M", HEAD + body, CONFIGURATION)
    assert folder.gate() == 10


@pytest.mark.slow
def test_a_deep_violation_does_not_wait_for_all_outcomes(folder: Folder) -> None:
    body = "Init == x = 0 /\\ y = 0\nNext == x' = RandomElement(1..200) /\\ y' = y + 1\nOk == y < 100"
    folder.module("M", HEAD + body, f"{CONFIGURATION} CHECK_DEADLOCK FALSE")
    assert folder.verify("infer M.tla") == 10
    assert "violated after 100 steps (possibly not the shortest trace)" in folder.output
