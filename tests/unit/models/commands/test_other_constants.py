"""``verify infer`` reports a violation that the constants of the model hide."""

from typing import Any

import pytest

pytestmark = pytest.mark.slow

Folder = Any


def test_an_order_is_offered_but_not_assumed(folder: Folder) -> None:
    folder.copy("constants/hollow-order")
    assert folder.verify("infer Ingest.tla -p Inv") == 10
    assert "with other constants it is not" in folder.output and "initial state" in folder.output
    assert "proved with ASSUME Count <= Limit" in folder.output
    folder.edit("Ingest.tla", "Init ==", "ASSUME Count <= Limit\nInit ==")
    assert folder.verify("infer Ingest.tla -p Inv") == 0


@pytest.mark.slow
def test_a_violation_stays_if_no_order_gives_a_proof(folder: Folder) -> None:
    folder.copy("constants/violation-withheld")
    assert folder.verify("infer Uploads.tla -p Inv --budget 0.2") == 10
    assert "with other constants; true in all 16 states" in folder.output


@pytest.mark.parametrize(("numeral", "value"), [("256", 256), ("2^7", 128)])
def test_constants_come_from_the_numerals(folder: Folder, numeral: str, value: int) -> None:
    folder.copy("constants/violation-missed")
    folder.edit("Handles.tla", "256", numeral)
    assert folder.verify("infer Handles.tla -p Inv") == 10
    assert f"MaxReuse = {value}" in folder.output


@pytest.mark.slow
def test_no_order_is_assumed_for_a_step_property(folder: Folder) -> None:
    body = r"""CONSTANTS Soft, Hard
VARIABLE used
Spec == used = 0 /\ [][used < Soft /\ used' = used + 1]_used
Fits == [][used' <= Hard]_used"""
    folder.module("Pool", body, "SPECIFICATION Spec\nCONSTANTS Soft = 2 Hard = 5\nPROPERTY Fits")
    assert folder.verify("infer Pool.tla -p Fits") == 10
    assert "ASSUME Soft <= Hard" in folder.output


@pytest.mark.slow
@pytest.mark.parametrize(
    ("assumed", "step", "invariant"),
    [
        ("TRUE", r"x < Len(W) /\ x + 5 \notin Q /\ x' = x + 1", r"x \in 0..2"),
        (r"W \in Seq(Int) /\ Q \subseteq Int", r"x' \in Q \/ \E i \in DOMAIN W : x' = W[i]", "x >= 0"),
        (r"\A q \in Q : q \in Int", r"x' \in Q", "x >= 0"),
        ("TRUE", r"x' \in 0..Limit \/ x' = R.size", r"x \in 0..Limit"),
    ],
)
def test_the_type_of_a_constant_hides_no_violation(
    folder: Folder, assumed: str, step: str, invariant: str
) -> None:
    body = f"CONSTANTS W, Q, R, Limit\nASSUME {assumed}\nVARIABLE x\nInit == x = 0\nNext == {step}\n"
    values = "CONSTANTS W <- Two R <- Row Q = {1} Limit = 3"
    body += f"Two == <<1, 2>>\nRow == [size |-> 2]\nInv == {invariant}"
    folder.module("M", body, f"INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE {values}")
    assert folder.verify("infer M.tla -p Inv --budget 0.03") in (10, 11), folder.output
