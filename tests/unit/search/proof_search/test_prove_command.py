"""``verify prove``: proofs that it writes pass like any other, and what is false gets none."""

import json
import os
import subprocess
from pathlib import Path

import pytest

from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

MODULE = r"""---- MODULE Turns ----
EXTENDS Integers, TLAPS
CONSTANT N
ASSUME NType == N \in Nat /\ N > 0
VARIABLES x, y
vars == <<x, y>>
TypeOK == x \in 0 .. N /\ y \in Nat
Init == x = 0 /\ y = 0
Inc == x < N /\ x' = x + 1 /\ y' = y + 1
Reset == x = N /\ x' = 0 /\ y' = y
Next == Inc \/ Reset
Spec == Init /\ [][Next]_vars

THEOREM TypeCorrect == Spec => []TypeOK OBVIOUS
THEOREM Order == Spec => [](x <= y) \* a comment stays
  OMITTED

  LEMMA Least == ASSUME NEW S \in SUBSET Nat, 0 \in S PROVE \E m \in S : \A n \in S : m <= n
THEOREM Few == Spec => [](y < 5)
====
"""


@pytest.fixture
def turns(tmp_path: Path) -> Path:
    path = tmp_path / "Turns.tla"
    path.write_bytes(MODULE.replace("\n", "\r\n").encode())
    return path


def verify(loaded: str, path: Path, *words: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [loaded, *words, "--no-cache", "--jobs", "1"],
        cwd=path.parent, capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL,
    )  # fmt: skip


@pytest.mark.slow
def test_the_proofs_written_pass_and_all_else_stays(loaded: str, turns: Path) -> None:
    said = verify(loaded, turns, "prove", "Turns", "--write", "--json")
    output = {p["theorem"]: p for p in json.loads(said.stdout)["proofs"]}
    assert {name: p["proved"] for name, p in output.items()} == {
        "Turns!TypeCorrect": True, "Turns!Order": True, "Turns!Least": True, "Turns!Few": False,
    }  # fmt: skip
    assert said.returncode == 11  # a counterexample to induction does not refute Few

    text = turns.read_bytes().decode()
    assert text.count("\n") == text.count("\r\n")
    lines = [line for line in text.split("\r\n") if line.strip()]
    kept = [line.removesuffix(" OBVIOUS") for line in MODULE.split("\n") if line.strip()]
    kept.remove("  OMITTED")
    assert [line for line in lines if line in kept] == kept

    summary = json.loads(verify(loaded, turns, "all", "--json").stdout)["summary"]
    assert summary["omitted"] == 1  # Few, which has no proof
    assert summary["proved"] == summary["obligations"] - 1


@pytest.mark.slow
def test_a_false_invariant_gets_a_skeleton_and_a_counterexample(loaded: str, turns: Path) -> None:
    said = verify(loaded, turns, "prove", "Turns!Few", "--json")
    (few,) = json.loads(said.stdout)["proofs"]
    assert said.returncode == 11  # a counterexample to induction does not refute the theorem
    assert "OMITTED" in few["proof"]
    assert "Init => y < 5" in few["proof"]
    (left,) = few["open"]
    assert any("y' = 5" in line for line in left["counterexample"])


def test_citations_only(loaded: str, turns: Path) -> None:
    said = verify(loaded, turns, "prove", "Turns!TypeCorrect", "--depth", "0", "--json")
    (proof,) = json.loads(said.stdout)["proofs"]
    assert not proof["proved"]
    assert "<1>" not in proof["proof"]


def test_a_module_that_does_not_know_ptl_is_told_what_to_extend(loaded: str, tmp_path: Path) -> None:
    text = "---- MODULE Plain ----\nVARIABLE x\nTHEOREM x = x /\\ [][x' = x]_x => [](x = x)\n====\n"
    (tmp_path / "Plain.tla").write_text(text, encoding="utf-8")
    done = subprocess.run(
        [loaded, "prove", "Plain.tla"], cwd=tmp_path, capture_output=True, text=True, check=False
    )
    assert done.returncode == 4
    assert "add TLAPS to EXTENDS" in done.stderr


HALF = r"""---- MODULE Half ----
EXTENDS Integers, TLAPS
VARIABLES x, y
Init == x = 0 /\ y = 0
Up == x < 5 /\ x' = x + 1 /\ y' = y
Copy == y' = x /\ x' = x
Inv == x \in 0..5 /\ y \in 0..x
Next == Up \/ Copy
THEOREM ASSUME Inv, Next PROVE Inv'
<1>1. CASE Up
<1>2. CASE Copy
  OMITTED
<1> QED
  BY <1>1, <1>2 DEF Next
====
"""


def test_a_step_without_proof_gets_one_where_it_stands(loaded: str, tmp_path: Path) -> None:
    path = tmp_path / "Half.tla"
    path.write_text(HALF, encoding="utf-8")
    said = verify(loaded, path, "prove", "Half.tla:10", "--write")
    assert said.returncode == 0
    assert "<1>1: proved, written" in said.stdout
    before, _, after = HALF.partition("CASE Up\n")
    written = path.read_text(encoding="utf-8")
    assert written == f"{before}CASE Up\n  BY <1>1 DEF Inv, Up\n{after}"


COUNTED = r"""---- MODULE Counted ----
EXTENDS Integers, Sequences
RECURSIVE Turned(_)
Turned(s) == IF s = <<>> THEN <<>> ELSE Append(Turned(Tail(s)), Head(s))
THEOREM Three == Len(Turned(<<1, 2, 3>>)) = 3
THEOREM Long == \A s \in Seq(Int) : Len(Turned(s)) = Len(s)
====
"""


@pytest.mark.slow
def test_rules_of_induction_are_added_to_extends(loaded: str, tmp_path: Path, answers: SqliteCache) -> None:
    path = tmp_path / "Counted.tla"
    path.write_text(COUNTED, encoding="utf-8")
    folder = str(answers.folder)
    said = subprocess.run(
        [loaded, "prove", "Counted", "--write", "--json", "--jobs", "1", "--cache-dir", folder],
        cwd=tmp_path, capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL,
        env={k: v for k, v in os.environ.items() if not k.startswith("TLAVERIFY_")},
    )  # fmt: skip
    output = {p["theorem"].split("!")[1]: p for p in json.loads(said.stdout)["proofs"]}
    assert {name: p["extends"] for name, p in output.items()} == {
        "Three": [], "Long": ["SequenceTheorems"],
    }  # fmt: skip
    text = path.read_text(encoding="utf-8")
    assert "EXTENDS Integers, Sequences, SequenceTheorems\n" in text
    summary = json.loads(verify(loaded, path, "all", "--json").stdout)["summary"]
    assert summary["proved"] == summary["obligations"]


@pytest.mark.slow
def test_a_trace_that_a_liveness_premise_rules_out_refutes_nothing(loaded: str, tmp_path: Path) -> None:
    theorem = r"THEOREM T == x = 0 /\ [][x = 0 /\ x' = 1]_x /\ <>[](x = 0) => [][x' <= x]_x"
    path = tmp_path / "Stays.tla"
    path.write_text(
        f"---- MODULE Stays ----\nEXTENDS Integers, TLAPS\nVARIABLE x\n{theorem}\n====\n", "utf-8"
    )
    assert verify(loaded, path, "prove", "Stays.tla", "--budget", "0.03").returncode == 11


@pytest.mark.slow
@pytest.mark.parametrize(("later", "code"), [("N = 100", 11), ("N < 100", 10)])
def test_a_trace_must_satisfy_the_later_assumptions(
    loaded: str, tmp_path: Path, later: str, code: int
) -> None:
    head = "---- MODULE Late ----\nEXTENDS Integers, TLAPS\nCONSTANT N\nASSUME N \\in Nat\nVARIABLE x"
    theorem = r"THEOREM T == x = 9 /\ [][x' = N]_x => [][x' >= x]_x"
    path = tmp_path / "Late.tla"
    path.write_text(f"{head}\n{theorem}\nASSUME {later}\n====\n", "utf-8")
    assert verify(loaded, path, "prove", "Late.tla", "--budget", "0.03").returncode == code
