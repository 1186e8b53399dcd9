"""A run with a budget ends, also if one evaluation would take years."""

from typing import Any

import pytest

Folder = Any

DEFINITIONS = r"""VARIABLE x
RECURSIVE Paths(_), Fails(_)
Paths(n) == IF n < 2 THEN 1 ELSE Paths(n - 1) + Paths(n - 2)
Fails(n) == IF n = 0 THEN x' \in {} ELSE Fails(n - 1) \/ Fails(n - 1)
Local(k) == LET RECURSIVE G(_) G(n) == IF n = 0 THEN 1 ELSE G(n - 1) + G(n - 1) IN G(k)
Init == x = 0
Easy == x \in 0..2
"""
STEP = "x' = (x + 1) % 3"


@pytest.mark.slow
@pytest.mark.usefixtures("costly_iterations")
@pytest.mark.parametrize(
    ("step", "invariant"),
    [(STEP, "Paths(70 * x) < 9"), (STEP, "Local(70 * x) < 9"), (rf"{STEP} \/ Fails(70 * x)", "x < 3")],
)
def test_an_endless_recursion_leaves_its_check_open(folder: Folder, step: str, invariant: str) -> None:
    body = f"{DEFINITIONS}Next == {step}\nHard == {invariant}"
    folder.module("M", body, "INIT Init NEXT Next INVARIANT Easy Hard")
    assert folder.verify("infer M.tla --budget 0.1 --max-states 20") == 11
    assert "Hard true in the first" in folder.output


def test_check_has_no_budget_and_finishes_a_long_recursion(folder: Folder) -> None:
    body = f"{DEFINITIONS}Next == {STEP}\nHard == Paths(32 * x) < 9"
    folder.module("M", body, "INIT Init NEXT Next INVARIANT Hard")
    assert folder.verify("check M.tla --max-states 20") == 10


@pytest.mark.slow
@pytest.mark.usefixtures("costly_iterations")
@pytest.mark.parametrize("flags", ["--no-deadlock", "-p Ok"])
def test_an_error_behind_many_long_recursions_is_reported_with_its_trace(folder: Folder, flags: str) -> None:
    step = "x' = x + (IF x = 350 THEN <<1>>[x] ELSE Paths(16 + (x % 2)) \\div Paths(16 + (x % 2)))"
    folder.module("M", f"{DEFINITIONS}Next == {step}\nOk == x = x", "INIT Init NEXT Next INVARIANT Ok")
    assert folder.verify(f"infer M.tla {flags}") == 10
    assert "x = 350" in folder.output
