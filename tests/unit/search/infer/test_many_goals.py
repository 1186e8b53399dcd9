"""Models with many invariants.  Each false twin is true for the model's own constants."""

import json
from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.slow
Capture = pytest.CaptureFixture[str]

DESK = r"""---- MODULE Desk ----
EXTENDS Integers, Sequences, FiniteSets
CONSTANTS Guest, Seats, Floors
VARIABLES line, waits, visits, ticket, stamps, closed, floor
Range(f) == {f[i] : i \in DOMAIN f}
Max(S) == CHOOSE x \in S : \A y \in S : y <= x
Latest == IF stamps = <<>> THEN 0 ELSE Max({stamps[i] : i \in DOMAIN stamps})
Init == /\ line = <<>> /\ waits = [g \in Guest |-> FALSE] /\ visits = 0 /\ ticket = 50
        /\ stamps = <<>> /\ closed = FALSE /\ floor \in Floors
Join(g) == /\ ~waits[g] /\ visits < 5 /\ visits' = visits + 1 /\ ticket' = ticket + 1
           /\ line' = Append(line, g) /\ waits' = [waits EXCEPT ![g] = TRUE]
           /\ UNCHANGED <<stamps, closed, floor>>
Serve == /\ line # <<>> /\ line' = Tail(line) /\ waits' = [waits EXCEPT ![Head(line)] = FALSE]
         /\ UNCHANGED <<visits, ticket, stamps, closed, floor>>
Stamp == /\ Len(stamps) < Seats /\ stamps' = Append(stamps, Latest + 1)
         /\ UNCHANGED <<line, waits, visits, ticket, closed, floor>>
Close == closed' = TRUE /\ UNCHANGED <<line, waits, visits, ticket, stamps, floor>>
Next == (\E g \in Guest : Join(g)) \/ Serve \/ Stamp \/ Close
Spec == Init /\ [][Next]_<<line, waits, visits, ticket, stamps, closed, floor>>
NoDuplicate == Cardinality(Range(line)) = Len(line)
TicketFits == ticket \in 50..60
StampsDiffer == \A i, j \in DOMAIN stamps : stamps[i] = stamps[j] => i = j
StampsFit == closed => Len(stamps) <= Seats
OnAFloor == floor \in Floors
====
"""
INVARIANTS = ("NoDuplicate", "TicketFits", "StampsDiffer", "StampsFit", "OnAFloor")
BUGS = {
    "/\\ ~waits[g]": "/\\ (~waits[g] \\/ Len(line) > 3)",  # with many guests
    "ticket + 1": "ticket + Seats",
    "Latest + 1": "(Latest + 1) % 7",
    "Len(stamps) < Seats": "(Len(stamps) < Seats \\/ Len(stamps) = 1)",  # with a single seat
    "FALSE /\\ floor \\in Floors": "FALSE /\\ floor = 0",  # without a ground floor
}


def infer(folder: Path, capsys: Capture, text: str, *words: str) -> dict[str, str]:
    (folder / "Desk.tla").write_text(text, encoding="utf-8")
    constants = "CONSTANTS Guest = {g1, g2} Seats = 2 Floors = {0, 1}"
    configuration = f"SPECIFICATION Spec {constants} INVARIANTS {' '.join(INVARIANTS)}"
    (folder / "Desk.cfg").write_text(configuration, encoding="utf-8")
    run(["infer", str(folder / "Desk.tla"), "--jobs", "1", "--no-cache", "--json", *words])
    checks = json.loads(capsys.readouterr().out)["checks"]
    return {check["name"]: check["status"] for check in checks if check["kind"] == "invariant"}


def test_all_goals_are_proved_and_written(tmp_path: Path, capsys: Capture) -> None:
    proof = str(tmp_path / "Proof.tla")
    statuses = infer(tmp_path, capsys, DESK, "--write", proof, "--max-states", "3000")
    assert statuses == dict.fromkeys(INVARIANTS, "proved")
    assert run(["check", proof, "--jobs", "1", "--no-cache"]) == 0


def test_each_false_twin_is_refuted_with_other_constants(tmp_path: Path, capsys: Capture) -> None:
    text = DESK
    for right, wrong in BUGS.items():
        assert right in text
        text = text.replace(right, wrong)
    assert infer(tmp_path, capsys, text) == dict.fromkeys(INVARIANTS, "violated")


GRID = r"""---- MODULE Grid ----
EXTENDS Integers
CONSTANTS N, Stride, Start
ASSUME Start \in Int \ Stride  \* this leaves the type of Stride to the model
VARIABLES x, y
Init == x = 0 /\ y = 0
Next == \/ x < N /\ y' = y /\ \E s \in Stride : x' = x + s
        \/ y < N /\ y' = y + 1 /\ x' = x
        \/ x = N /\ y = N /\ y' = <<1, 2>>[x] /\ x' = x
Inv == x \in Nat
====
"""


@pytest.mark.parametrize(("size", "code"), [(2, 0), (750, 10)])
def test_an_early_proof_hides_no_late_error(tmp_path: Path, size: int, code: int) -> None:
    (tmp_path / "Grid.tla").write_text(GRID, encoding="utf-8")
    constants = f"CONSTANTS N = {size} Stride = {{1}} Start = 0"
    configuration = f"INIT Init NEXT Next {constants} INVARIANT Inv CHECK_DEADLOCK FALSE"
    (tmp_path / "Grid.cfg").write_text(configuration, encoding="utf-8")
    assert run(["infer", str(tmp_path / "Grid.tla"), "--jobs", "1", "--no-cache"]) == code


@pytest.mark.parametrize("assumption", ["Ints(S)", r"\A s \in S : s \in Delta"])
def test_a_type_that_a_definition_states_is_not_narrowed(tmp_path: Path, assumption: str) -> None:
    text = rf"""---- MODULE Sum ----
EXTENDS Integers
CONSTANT S
Delta == Int
Ints(T) == T \subseteq Int
ASSUME {assumption}
VARIABLE x
Init == x = 0
Next == \E s \in S : x \in 0..4 /\ x' = x + s
Inv == x >= 0
====
"""
    (tmp_path / "Sum.tla").write_text(text, encoding="utf-8")
    configuration = "INIT Init NEXT Next CONSTANT S = {1, 2} INVARIANT Inv CHECK_DEADLOCK FALSE"
    (tmp_path / "Sum.cfg").write_text(configuration, encoding="utf-8")
    assert run(["infer", str(tmp_path / "Sum.tla"), "--jobs", "1", "--no-cache", "--budget", "0.1"]) in (
        10,
        11,
    )
