"""No command passes a vacuous proof, and none raises an alarm without evidence."""

import shutil
from pathlib import Path
from typing import Any

import pytest

from tlaverify import api

pytestmark = pytest.mark.mostly_slow(19)

Folder = Any
DATA = Path(__file__).parents[3] / "data" / "vacuity"
DOUBT = "vacuity is not ruled out"
UNIQUE = r"\A a, b \in Node : Id[a] # Id[b]"

CORRECTIONS = {
    "Leaders": [
        ("Id[a] # Id[b]", "a # b => Id[a] # Id[b]"),
        (r"Node : leaders'", r"Node : leaders = {} /\ leaders'"),
    ],
    "Overlap": [("SUBSET Node", "Quorum"), (r"\E n \in Node : n \in Q", "Q # {}")],
    "Tally": [
        (r"x : Cardinality", r"x : IsFiniteSet(S) /\ x \notin S => Cardinality"),
        (r"n \in Node,", r"n \in Node, IsFiniteSet(votes), n \notin votes,"),
    ],
    "Heads": [("Seq(S) : ", "Seq(S) : s # <<>> => "), ("Seq(Nat)", "Seq(Nat), q # <<>>")],
    "Job": [("Next == Poll", r"Next == Poll \/ Finish")],
    "Start": [(r"x \in 1..N /\ x > N", "x = N + 6")],
    "Acks": [("Next == Send", r"Next == Send \/ Ack")],
}
ROWS = [
    *(
        (f"{command} Leaders.tla{flags}", 11, "Node must be empty, because of Unique")
        for command, flags in (("check", ""), ("all", ""), ("infer", " -p Inv"), ("inductive", " --inv Inv"))
    ),
    ("check Overlap.tla", 10, "QA cannot hold"),
    ("check Tally.tla", 10, "CardAdd cannot hold = it is false for S = "),
    ("check Heads.tla", 10, "HeadType cannot hold"),
    ("check Job.tla", 11, "no behaviour satisfies the fairness conditions"),
    ("infer Job.tla -p Ends", 11, "no behaviour satisfies the fairness conditions"),
    ("check Start.tla", 11, "no state satisfies the initial predicate"),
    ("infer Start.tla -p Inv", 11, "no state satisfies the initial predicate"),
    ("inductive Start.tla --inv Inv", 11, "no state satisfies the initial predicate"),
    ("check Acks.tla", 11, "a reachable state has no fair continuation (sent = 3, acked = 0)"),
    ("infer Acks.tla", 11, "a reachable state has no fair continuation"),
]


def copy(name: str) -> None:
    for file in DATA.glob(f"{name}.*"):
        shutil.copy(file, ".")


def correct(folder: Folder, name: str) -> None:
    for old, new in CORRECTIONS[name]:
        folder.edit(f"{name}.tla", old, new)


@pytest.mark.parametrize(("command", "code", "reason"), ROWS, ids=[row[0] for row in ROWS])
def test_a_vacuous_result_fails_until_it_is_corrected(
    folder: Folder, command: str, code: int, reason: str
) -> None:
    name = command.split()[1].removesuffix(".tla")
    copy(name)
    for _ in ("cold", "from the cache"):
        assert folder.verify(command) == code
        assert reason in folder.output
        assert "valid in any case" not in folder.output
    correct(folder, name)
    assert folder.verify(command) == 0, folder.output
    assert DOUBT not in folder.output


@pytest.mark.parametrize(("name", "code"), [("Leaders", 11), ("Tally", 10), ("Job", 11), ("Acks", 11)])
def test_no_ledger_excuses_vacuity_and_the_api_agrees(folder: Folder, name: str, code: int) -> None:
    copy(name)
    assert folder.verify("ledger update") == code
    assert folder.gate() == code
    result = api.check(f"{name}.tla")
    assert result.exit_code == code and not result.proved


def test_the_gate_notices_an_action_that_was_dropped_from_next(folder: Folder) -> None:
    copy("Job")
    correct(folder, "Job")
    assert folder.verify("ledger update") == 0
    copy("Job")
    assert folder.verify("ledger check") != 0
    assert "no behaviour satisfies the fairness conditions" in folder.output


def test_an_edit_of_another_proof_does_not_hide_vacuity(folder: Folder) -> None:
    copy("Start")
    folder.edit("Start.tla", "\n====", "\nLEMMA 1 = 1 OBVIOUS\n====")
    assert folder.verify("check Start.tla") == 11
    folder.edit("Start.tla", "1 = 1 OBVIOUS", "1 = 1 BY NA")
    assert folder.verify("check Start.tla") == 11


@pytest.mark.parametrize(("name", "code"), [("Leaders", 11), ("Start", 11), ("Job", 11), ("Overlap", 10)])
def test_prove_writes_no_vacuous_proof(folder: Folder, name: str, code: int) -> None:
    text = (DATA / f"{name}.tla").read_text(encoding="utf-8")
    text = text.partition("\n<1>")[0].partition(" BY ")[0] + "\n====\n"
    Path(f"{name}.tla").write_text(text, encoding="utf-8")
    assert folder.verify(f"prove {name}.tla --write") == code
    assert Path(f"{name}.tla").read_text(encoding="utf-8") == text


@pytest.mark.parametrize(
    ("assumed", "code"),
    [
        (r"S \subseteq T /\ S \cap T = {}", 11),
        (r"f \in [S -> Nat] /\ \A s \in S : f[s] < 0", 11),
        (r"T \subseteq SUBSET S /\ \A Q, R \in T : Q \cap R = {} /\ Q # {}", 11),
        (r"N \in Nat /\ N > 0 /\ \A i, j \in 1..N : f[i] # f[j]", 10),
        (r"\A i \in Nat : f[i] \in Nat /\ f[i] < i", 10),
        (r"\A A, B \in SUBSET (1..3) : Cardinality(A \cup B) = Cardinality(A) + Cardinality(B)", 10),
        (r"\A A \in SUBSET Nat : (CHOOSE m \in A : \A a \in A : a <= m) \in A", 10),
        # These sets are meant to be empty.
        (r"S = {}", 0),
        (r"S \subseteq T /\ T = {}", 0),
        (r"\A x : x \notin S", 0),
        (r"IsFiniteSet(S) /\ Cardinality(S) = 0", 0),
        (r"IsFiniteSet(S) /\ Cardinality(S) <= N /\ N = 0", 0),
        (r"S = {} \/ T = {}", 0),
        (r"S \cap T = {} /\ (N = 0 => S = {})", 0),
        (r"S = {} /\ \A a, b \in S : f[a] # f[b]", 0),
        # These are true, or may be true.
        (r"\A A : Cardinality(A) \in Nat", 0),
        (r"\A s : Len(Append(s, 1)) = Len(s) + 1", 0),
        (r"\A x : x + 0 = x", 0),
        (r"(CHOOSE x \in {1, 2, 3} : TRUE) = 2", 0),
    ],
)
def test_assumptions(folder: Folder, assumed: str, code: int) -> None:
    folder.module("M", f"CONSTANTS S, T, N, f\nAXIOM Given == {assumed}\nTHEOREM {assumed} BY Given")
    assert folder.verify("check M.tla") == code, folder.output


def test_an_assumption_under_a_lemma_counts_only_for_the_theorems_that_rest_on_it(folder: Folder) -> None:
    body = rf"""CONSTANTS Node, Id
ASSUME Ty == Id \in [Node -> Nat]
ASSUME Unique == {UNIQUE}
LEMMA Sound == \A n \in Node : Id[n] \in Nat BY Ty
LEMMA Empty == \A n \in Node : Id[n] = 7 BY Unique
THEOREM User == \A n \in Node : Id[n] > 6 BY Empty"""
    folder.module("M", body)
    verdicts = {"M!Sound": "proved", "M!Empty": "conditional", "M!User": "conditional"}
    assert api.check("M.tla").verdicts == verdicts


SYSTEM = r"""EXTENDS Integers, TLAPS
CONSTANTS N, Node
ASSUME NA == N \in Nat
VARIABLE x
Init == {init}
Next == x' = x
Spec == Init /\ [][Next]_x
Inv == x = x
THEOREM {theorem}
<1>1. Inv BY DEF Inv
<1> QED BY <1>1, PTL"""
FERMAT = r"x \in Nat /\ \E a, b \in Nat : a > 0 /\ b > 0 /\ a * a * a + b * b * b = x * x * x"


@pytest.mark.parametrize("command", ["check M.tla", "infer M.tla -p Inv", "inductive M.tla --inv Inv"])
@pytest.mark.parametrize(
    ("init", "code"),
    [
        (r"x \in 10..N", 0),
        (r"x \in Nat /\ x > 1000", 0),
        (r"x \in [Node -> Nat] /\ \A n \in Node : x[n] < 0", 11),
    ],
)
def test_an_initial_state_may_need_larger_constants_but_no_empty_set(
    folder: Folder, command: str, init: str, code: int
) -> None:
    folder.module("M", SYSTEM.format(init=init, theorem="Spec => []Inv"))
    assert folder.verify(command) == code, folder.output
    assert DOUBT not in folder.output


@pytest.mark.parametrize("theorem", ["ASSUME NEW n, Spec PROVE []Inv", "Spec /\\ WF_x(Next) => []Inv"])
def test_the_specification_is_found_in_other_forms_of_a_theorem(folder: Folder, theorem: str) -> None:
    folder.module("M", SYSTEM.format(init=r"x \in 1..N /\ x > N", theorem=theorem))
    assert folder.verify("check M.tla") == 11
    assert "no state satisfies the initial predicate" in folder.output


def test_a_lemma_may_assume_something_impossible_about_a_specification(folder: Folder) -> None:
    theorem = r"Never == Spec /\ <>(x = 1) => []Inv"
    folder.module("M", SYSTEM.format(init="x = 0", theorem=theorem))
    assert folder.verify("check M.tla") == 11
    folder.edit("M.tla", "\n====", "\nTHEOREM Spec => []Inv \\/ []~(x = 1) BY Never, PTL\n====")
    assert folder.verify("check M.tla") == 0


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "code"),
    [("check M.tla", 0), ("ledger update", 0), ("infer M.tla -p Inv", 11), ("inductive M.tla --inv Inv", 11)],
)
def test_the_summary_says_if_there_is_neither_an_example_nor_evidence(
    folder: Folder, command: str, code: int
) -> None:
    folder.module("M", SYSTEM.format(init=FERMAT, theorem="Spec => []Inv"))
    for _ in ("cold", "from the cache"):
        assert folder.verify(f"{command} --quiet") == code
        assert DOUBT in folder.output


@pytest.mark.parametrize(
    ("fairness", "checked", "code"),
    [
        ("WF_x(x = 2 /\\ x' = 3)", "PROPERTY Live", 11),
        ("WF_x(x = 2 /\\ x' = 3)", "INVARIANT Safe", 0),  # more behaviours cannot hide a violation
        ("WF_x(x = 0 /\\ x' \\in {1, 3})", "PROPERTY Live", 0),  # no part of Next, but always satisfiable
        ("<>(x = 1)", "PROPERTY Live", 0),  # a prophecy, which is meant to exclude x = 2
    ],
)
def test_a_dead_end_counts_only_for_liveness_under_wf_and_sf(
    folder: Folder, fairness: str, checked: str, code: int
) -> None:
    body = rf"""VARIABLE x
Spec == x = 0 /\ [][x = 0 /\ x' \in 1..2]_x /\ {fairness}
Safe == x < 3
Live == (x = 2) ~> (x > 1)"""
    folder.module("M", body, f"SPECIFICATION Spec {checked} CHECK_DEADLOCK FALSE")
    assert folder.verify("check M.tla") == code


def test_a_dead_end_is_found_without_a_model_even_if_one_node_has_none(folder: Folder) -> None:
    body = r"""CONSTANT Node
VARIABLES sent, seen
Send == \E a, b \in Node : a # b /\ sent' = sent \cup {b} /\ UNCHANGED seen
Receive == sent # seen /\ seen' = sent /\ UNCHANGED sent
Spec == sent = {} /\ seen = {} /\ [][Send]_<<sent, seen>> /\ WF_<<sent, seen>>(Receive)
Live == (sent # {}) ~> (seen # {})"""
    folder.module("M", body)
    assert folder.verify("infer M.tla -p Live") == 11
    assert "a reachable state has no fair continuation" in folder.output
