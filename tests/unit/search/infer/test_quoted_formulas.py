"""A formula that a proof quotes from the user's text keeps its meaning."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.slow

HANGING = r"""\A i \in S :
  /\ \/ i = 1
     \/ i = 2
  /\ i < 100"""
ASSUMPTIONS = {
    "hanging list": HANGING,
    "bullet in the first line": "(\\/ /\\ S = {1}\n        \\/ S = {2})\n  /\\ S # {}",
    "tabs": HANGING.replace("\n", "\n\t"),
}
COUNTDOWN = r"""---- MODULE M ----
EXTENDS Integers
CONSTANT N
ASSUME Size == N \in Nat
VARIABLE x
Init == x = N
Next == x > 0 /\ x' = x - 1
Spec == Init /\ [][Next]_x /\ WF_x(Next)
Hanging == \A k \in 0..N : x = k ~>
  \/ /\ x = 0
     /\ k >= 0
  \/ x < 0
OpenEnded == (x = IF N > 1 THEN N ELSE 1) ~> (x = 0)
Labelled == \A k \in 0..N : lab(k):: <>(x <= k)
====
"""


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


@pytest.mark.parametrize("shape", ASSUMPTIONS)
def test_an_assumption_without_a_name_is_cited(shape: str) -> None:
    units = f"CONSTANT S\nASSUME {ASSUMPTIONS[shape]}\nTHEOREM T == S \\subseteq Nat"
    Path("M.tla").write_text(f"---- MODULE M ----\nEXTENDS Integers\n{units}\n====\n", encoding="utf-8")
    assert run(["prove", "M.tla", "--write", "--jobs", "1"]) == 0
    assert run(["check", "M.tla", "--jobs", "1"]) == 0


@pytest.mark.slow
@pytest.mark.parametrize("name", ["Hanging", "OpenEnded", "Labelled"])
def test_a_property_is_proved_for_all_sizes(name: str) -> None:
    Path("M.tla").write_text(COUNTDOWN, encoding="utf-8")
    model = f"SPECIFICATION Spec CONSTANT N = 2 PROPERTY {name} CHECK_DEADLOCK FALSE"
    Path("M.cfg").write_text(model, encoding="utf-8")
    assert run(["infer", "M.tla", "--jobs", "1", "--write"]) == 0
    assert "\nASSUME" not in Path("MProof.tla").read_text(encoding="utf-8")


@pytest.mark.parametrize(("local", "bound", "code"), [("", "N", 0), ("", "N - 1", 10), ("LOCAL ", "M", 0)])
def test_an_assumption_may_be_the_name_of_a_definition(local: str, bound: str, code: int) -> None:
    units = rf"""CONSTANTS M, N
{local}Fits == M <= N
ASSUME Given == M \in Nat /\ N \in Nat /\ Fits
VARIABLE x
Spec == x = 0 /\ [][x < M /\ x' = x + 1]_x
Low == x \in 0..{bound}"""
    Path("Fill.tla").write_text(f"---- MODULE Fill ----\nEXTENDS Integers\n{units}\n====\n", encoding="utf-8")
    assert run(["infer", "Fill.tla", "--property", "Low", "--budget", "0.05", "--jobs", "1"]) == code
