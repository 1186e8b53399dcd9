"""A pass has an example of its whole premise, however the theorem is written, or it says what is missing."""

import shutil
from pathlib import Path
from typing import Any

import pytest

from tlaverify import api

pytestmark = pytest.mark.mostly_slow(9)

Folder = Any
DATA = Path(__file__).parents[3] / "data" / "vacuity"
DOUBT = "vacuity is not ruled out"
NO_STATE = "no state satisfies the initial predicate"
ROWS = [
    ("check Cond.tla", 10, "Sizes cannot hold"),
    ("check Inline.tla", 11, NO_STATE),
    ("check Param.tla", 11, NO_STATE),
    ("check Pair.tla", 11, NO_STATE),
    ("check Boxed.tla", 11, f"{NO_STATE} and each []P"),
    ("infer Seeded.tla", 11, NO_STATE),
    ("inductive One.tla --inv Mutex", 0, "for constants where Proc has at most 1 element"),
    ("infer One.tla -p Mutex", 0, "for constants where Proc has at most 1 element"),
    ("check Quorum.tla", 11, "Honest must be empty, because of Few"),
    ("inductive Quorum.tla --inv Agree", 11, "Honest must be empty, because of Few"),
    ("inductive Range.tla --inv Mutex", 11, "Proc must be empty, because of Bounds"),
    ("infer Range.tla -p Mutex", 11, "Proc must be empty, because of Bounds"),
    ("inductive Seats.tla --inv Inv", 11, "--set NAME=VALUE"),
    ("inductive Ranks.tla --inv One", 11, "--set NAME=VALUE"),
    ("infer Ranks.tla -p One", 11, "--set NAME=VALUE"),
    ("check Shrink.tla", 10, "TailLength cannot hold"),
    ("check Cursor.tla", 0, "3 theorems and 3 obligations proved"),
]


def copy(name: str) -> None:
    for file in DATA.glob(f"{name}.*"):
        shutil.copy(file, ".")


@pytest.mark.parametrize(("command", "code", "said"), ROWS, ids=[row[0] for row in ROWS])
def test_a_result_says_what_its_premise_lacks(folder: Folder, command: str, code: int, said: str) -> None:
    copy(command.split()[1].removesuffix(".tla"))
    for _ in ("cold", "from the cache"):
        assert folder.verify(command) == code, folder.output
        assert said in folder.output
        assert code or not ("every size" in folder.output or DOUBT in folder.output)


COUNTER = r"""EXTENDS Integers, TLAPS
CONSTANT N
VARIABLE x
Start(k) == x \in {low}..(k + 2)
Init == Start(0)
Next == x' = x + 1
Spec == Init /\ [][Next]_x
SpecOf(k) == Start(k) /\ [][Next]_x
Plain == x = 0 /\ [][Next]_x
Sizes == N \in {low}..2
Env == x \in {low}..2
Inv == x = x
Claim == Spec => []Inv
Guarded == Sizes => []Inv
LEMMA Now == Inv BY DEF Inv
LEMMA Always == []Inv BY Now, PTL
THEOREM {theorem} BY Always DEF Claim, Guarded"""
FORMS = [
    "Claim",
    r"~Spec \/ []Inv",
    r"~(Spec /\ ~[]Inv)",
    "Init => ([][Next]_x => []Inv)",
    "IF Spec THEN []Inv ELSE TRUE",
    r"(Plain => []Inv) /\ (Spec => []Inv)",
    r"Plain \/ Spec => []Inv",
    r"\A k \in 0..1 : SpecOf(k) => []Inv",
    r"(\E k \in 0..1 : SpecOf(k)) => []Inv",
    r"ASSUME NEW k \in 0..1, SpecOf(k) PROVE []Inv",
    r"Plain /\ Sizes => []Inv",
    "ASSUME Plain PROVE Sizes => []Inv",
    r"Plain /\ Init => []Inv",
    r"Plain /\ []Env => []Inv",
    r"[]Env /\ [][Next]_x => []Inv",
    "Sizes => []Inv",
    "Plain => Guarded",
]


@pytest.mark.parametrize("theorem", FORMS)
def test_each_form_of_a_premise_is_read(folder: Folder, theorem: str) -> None:
    folder.module("M", COUNTER.format(low=0, theorem=theorem))
    assert folder.verify("check M.tla") == 0, folder.output
    assert DOUBT not in folder.output
    folder.module("M", COUNTER.format(low=9, theorem=theorem))
    assert folder.verify("check M.tla") in (10, 11), folder.output
    assert "[vacuous]" in folder.output or "[contradictory]" in folder.output


@pytest.mark.parametrize(
    ("theorem", "code"),
    [
        ("Odd => N = N", 10),
        ("Implication", 10),
        (r"\A n \in Nat : n < 0 => n = n", 10),
        ("Odd => FALSE BY DEF Odd", 0),
        ("(N <=> ~N) => N", 0),
        ("~Odd BY DEF Odd", 0),
        (r"(Odd => N = N) /\ (N = 1 => N > 0)", 0),
    ],
)
def test_an_implication_is_read_like_an_assume(folder: Folder, theorem: str, code: int) -> None:
    proof = "" if " BY " in theorem else " BY DEF Implication"
    definitions = "CONSTANT N\nOdd == N \\in Nat /\\ N < 0\nImplication == Odd => N = N"
    folder.module("M", f"{definitions}\nTHEOREM {theorem}{proof}")
    assert folder.verify("check M.tla") == code, folder.output


MUTEX = r"""CONSTANTS Node, Bad, N, Id
ASSUME {assumed}
Proc == {members}
VARIABLE inside
Init == inside = {{}}
Next == \E p \in Proc : inside' = {{p}}
Spec == Init /\ [][Next]_inside
Mutex == \A p, q \in inside : p = q"""


@pytest.mark.parametrize("command", ["inductive M.tla --inv Mutex", "infer M.tla -p Mutex"])
@pytest.mark.parametrize(
    ("assumed", "members", "code", "said"),
    [
        (r"\A n \in Node : Id[n] = 0", r"{n \in Node : Id[n] > 0}", 11, "Proc must be empty"),
        (r"\A n \in Node : n \notin Bad", r"Node \cap Bad", 11, "Proc must be empty"),
        (r"Bad = Node", r"Node \ Bad", 0, "where Proc is empty"),
        (r"N \in Nat /\ N * 2 < 5", "2..N", 0, "Proc has at most 1 element"),
        (r"\A n \in Node : n = N", "Node", 0, "where Proc has at most 1 element"),
        (r"\A a, b \in Node : a \notin Bad /\ b \notin Bad => a = b", r"Node \ Bad", 0, "at most 1 element"),
        (r"Bad \subseteq Node", r"Node \ Bad", 0, "every size"),
        (r"N \in Nat", "20..N", 0, "every size"),
        # Two faulty processes need seven.
        (
            r"Bad \subseteq Node /\ IsFiniteSet(Node) /\ Cardinality(Node) > 3 * Cardinality(Bad)",
            "Bad",
            0,
            "every size",
        ),
    ],
)
def test_a_derived_set_has_two_elements_or_the_verdict_names_its_bound(
    folder: Folder, command: str, assumed: str, members: str, code: int, said: str
) -> None:
    folder.module("M", MUTEX.format(assumed=assumed, members=members))
    assert folder.verify(command) == code, folder.output
    assert said in folder.output
    assert said == "every size" or code or "every size" not in folder.output


def test_check_names_a_bound_in_its_summary(folder: Folder) -> None:
    copy("One")
    folder.edit("One.tla", "\n====", "\nTHEOREM \\A p, q \\in Proc : p = q BY IdType, Unique\n====")
    for _ in ("cold", "from the cache"):
        assert folder.verify("check One.tla --quiet") == 0
        assert "Proc has at most 1 element" in folder.output


PRODUCT = r"""EXTENDS Integers, TLAPS
CONSTANTS P, Q
ASSUME Factors == P \in Nat /\ Q \in Nat /\ P > 1 /\ Q > 1 /\ P ^ Q = 1419857
VARIABLE x
Init == x = P
Next == x' = x + Q
Spec == Init /\ [][Next]_x
Inv == x \in Nat
THEOREM Spec => []Inv
<1>1. Init => Inv BY Factors DEF Init, Inv
<1>2. Inv /\ [Next]_x => Inv' BY Factors DEF Next, Inv
<1> QED BY <1>1, <1>2, PTL DEF Spec"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "code"), [("inductive --inv Inv", 11), ("infer -p Inv", 11), ("check", 0)]
)
def test_the_constants_of_a_model_resolve_a_doubt(folder: Folder, command: str, code: int) -> None:
    folder.module("M", PRODUCT)
    assert folder.verify(f"{command} M.tla") == code, folder.output
    assert DOUBT in folder.output and "--set NAME=VALUE" in folder.output
    folder.module(
        "M", PRODUCT + "\nSmall == x < 50", "SPECIFICATION Spec CONSTANTS P = 17 Q = 5 CONSTRAINT Small"
    )
    assert folder.verify(f"{command} M.tla") == 0, folder.output
    assert DOUBT not in folder.output


@pytest.mark.slow
def test_values_on_the_command_line_resolve_a_doubt(folder: Folder) -> None:
    folder.module("M", PRODUCT)
    assert folder.verify("inductive M.tla --inv Inv --set P=17 --set Q=5") == 0, folder.output
    assert DOUBT not in folder.output


@pytest.mark.parametrize(
    ("assumed", "code"),
    [
        (r"S \subseteq Nat /\ 0 \in S /\ \A n \in S : n + 1 \in S", 0),
        (r"S \subseteq Nat /\ 0 \in S /\ \A n \in S : n - 1 \in S", 10),
        (r"~IsFiniteSet(S)", 0),
        (r"\A a, b \in Seq(S) : Hash(a) = Hash(b) => a = b", 0),
        (r"\A a, b \in Seq(S) : Hash(a) = Hash(b) => a # b", 10),
    ],
)
def test_an_example_may_be_infinite(folder: Folder, assumed: str, code: int) -> None:
    system = "VARIABLE x\nSpec == x \\in S /\\ [][x' \\in S]_x\nInv == x \\in S"
    folder.module("M", f"CONSTANTS S, Hash(_)\nASSUME {assumed}\n{system}")
    assert folder.verify("inductive M.tla --inv Inv") == code, folder.output


def test_a_guard_on_the_constants_derives_a_set(folder: Folder) -> None:
    copy("Quorum")
    folder.edit("Quorum.tla", "Honest : decided[a]", "Node : a \\notin Faulty /\\ decided[a]")
    assert folder.verify("inductive Quorum.tla --inv Agree") == 11
    assert r"{a \in Node : a \notin Faulty} must be empty" in folder.output


def test_an_initial_state_may_be_infinite(folder: Folder) -> None:
    body = r"""CONSTANTS Node, Value
VARIABLES votes, choice
Init == votes = [p \in Node \X Nat |-> {}] /\ choice \in [Nat -> Value]
Next == UNCHANGED <<votes, choice>>
Spec == Init /\ [][Next]_<<votes, choice>>
Inv == choice \in [Nat -> Value] /\ votes \in [Node \X Nat -> SUBSET Value]"""
    folder.module("M", body)
    assert folder.verify("inductive M.tla --inv Inv") == 0, folder.output
    folder.edit("M.tla", "VARIABLES", "ASSUME Value \\subseteq Node \\ Value\nVARIABLES")
    assert folder.verify("inductive M.tla --inv Inv") == 11


@pytest.mark.parametrize(
    ("axiom", "code"),
    [
        (r"\A s : Len(s) \in Nat => Len(Tail(s)) \in 0..(Len(s) - 1)", 10),
        (r"\A s \in Seq(S) : Len(Tail(s)) \in Nat /\ Len(Tail(s)) < Len(s)", 10),
        (r"S # {} => \A s : Len(Tail(s)) \in Nat /\ Len(Tail(s)) + 1 = Len(s)", 11),
        (r"\A n \in Int : n * n >= n /\ n * n >= -n /\ n * n * n >= 0", 10),
        (r"\A A \in (SUBSET Nat) \ {{1}} : (CHOOSE a \in A : TRUE) \in A", 10),
        (r"\A s \in Seq(S) : s # <<>> => Len(Tail(s)) = Len(s) - 1", 0),
    ],
)
def test_an_axiom_is_tried_on_its_boundary_cases(folder: Folder, axiom: str, code: int) -> None:
    folder.module("M", f"CONSTANT S\nAXIOM Given == {axiom}\nTHEOREM 1 = 1 BY Given")
    assert folder.verify("check M.tla") == code, folder.output
    assert code or DOUBT not in folder.output


def test_a_lemma_about_an_impossible_case_needs_a_proved_theorem_that_cites_it(folder: Folder) -> None:
    copy("Cursor")
    assert folder.verify("check Cursor.tla") == 0
    folder.edit("Cursor.tla", "BY Behind", "BY DEF Inv, Passed")
    assert folder.verify("check Cursor.tla") == 10
    assert "the assumptions of Behind contradict" in folder.output


def test_such_a_lemma_never_makes_the_citing_theorem_vacuous(folder: Folder) -> None:
    copy("Cursor")
    folder.edit("Cursor.tla", "BY Behind", "<1>1. c \\notin open \\/ ~Passed(c) BY Behind\n<1> QED OMITTED")
    result = api.check("Cursor.tla")
    assert result.verdicts["Cursor!Behind"] == "conditional"
    assert [theorem.open for theorem in result.run.theorems if theorem.outline.id == "Cursor!Reached"] == [()]


def test_such_a_lemma_alone_is_in_doubt(folder: Folder) -> None:
    copy("Cursor")
    assert folder.verify("check Cursor.tla -k Behind") == 0
    assert "the proof that cites it was not checked" in folder.output and DOUBT in folder.output


def test_the_cache_does_not_excuse_a_lemma_without_the_module_that_cites_it(folder: Folder) -> None:
    folder.module("Cases", "CONSTANT N\nLEMMA Never == ASSUME N \\in Nat, N < 0 PROVE N = 5 OBVIOUS")
    folder.module("User", "EXTENDS Cases\nTHEOREM N \\in Nat => ~(N < 0) \\/ N = 5 BY Never")
    for command, code in (("all", 0), ("check Cases.tla", 10), ("check User.tla", 0), ("all", 0)):
        assert folder.verify(command) == code, folder.output


def test_prove_writes_the_proof_of_such_a_lemma(folder: Folder) -> None:
    copy("Cursor")
    folder.edit("Cursor.tla", "BY FirstIsLeast DEF Passed\n", "")
    assert folder.verify("prove Cursor.tla --write") == 0, folder.output
    assert folder.verify("check Cursor.tla") == 0
