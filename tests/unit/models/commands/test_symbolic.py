"""``check --symbolic``, and Gen and Guess as free choices.  Each pass has a false twin."""

import json
import shutil
from pathlib import Path
from typing import Any

import itf_py
import pytest

from tlaverify import api

pytestmark = pytest.mark.mostly_slow(15)

Folder = Any
COUNTER = r"""VARIABLE x
Init == x = 0
Add(n) == x' = x + n
Next == \E n \in 1..2 : Add(n)
Inv == x < 6
Low == x < 3
Live == <>(x = 9)"""
CHECK = "check M.tla --symbolic"


@pytest.mark.slow
def test_the_depth_decides(folder: Folder) -> None:
    folder.module("M", COUNTER)
    assert folder.verify(f"{CHECK} --inv Inv --depth 2") == 0, folder.output
    assert "no violation within 2 steps" in folder.output
    assert "passed" not in folder.output
    assert folder.verify(f"{CHECK} --inv Inv --itf t.json") == 10
    assert "Add(2)" in folder.output
    assert len(json.loads(Path("t.json").read_text(encoding="utf-8"))["states"]) == 4
    assert folder.verify(f"{CHECK} --inv Inv --depth 0 --json") == 0
    assert '"bounded"' in folder.output
    assert not api.check(Path("M.tla"), properties=["Inv"], symbolic_depth=2).proved
    assert api.check(Path("M.tla"), properties=["Inv"], symbolic_depth=3).exit_code == 10


@pytest.mark.parametrize(
    ("more", "configuration", "flags", "code"),
    [
        ("", "CONSTRAINT Low", "--no-deadlock", 0),
        ("", "CONSTRAINT Low", "", 0),
        (r"Few == x < 4 /\ Next", "", "--next Few", 10),
        (r"Few == x < 4 /\ Next", "CONSTRAINT Low", "--next Few", 0),
        (r"Few == x < 4 /\ Next", "CONSTRAINT Low", "--next Few -p Inv", 0),
        (r"Few == x' \in (x + 1)..2", "", "--next Few", 10),
        ("Few == x = 0 /\\ x' \\in {0, 1}\nAC == x' = 0", "ACTION_CONSTRAINT AC", "--next Few", 0),
        ("Odd == <<TRUE>>[x + 1]", "CONSTRAINT Odd", "-p Inv --depth 1", 10),
        (r"Up == [][x' > x]_x", "CONSTRAINT Low PROPERTY Up", "", 0),
        (r"Up == [][x' = x + 1]_x", "CONSTRAINT Low PROPERTY Up", "", 10),
        ("Up == x' = x + 1", "CONSTRAINT Low INVARIANT Up", "", 10),
        ("", "CONSTRAINT Low PROPERTY Live", "--no-deadlock", 11),
        ("", "INVARIANT Low", "-x", 10),
        ("", "", "--expect-violation Inv --depth 2", 11),
        ("", "", "--expect-violation Inv --depth 3", 0),
        ("", "", "--simulate", 2),
        ("ASSUME 1 = 2", "", "-p Inv --depth 1", 10),
        ("CONSTANT N", "", "-p Inv --depth 1", 11),
        ("Big(n) == x' = 9", "CONSTANT Add <- Big", "-p Inv --depth 1", 10),
        (r"Never == x \in {}", "", "-p Inv --init Never", 11),
        ("Draw == x' = RandomElement({0, 9})", "", "-p Inv --next Draw", 11),
        ("Wrong == x' = <<1>>[x + 1]", "", "-p Inv --next Wrong", 10),
        (r"Wrong == \E n \in Nat : n > 70 /\ x' = <<1>>[n]", "", "-p Inv --next Wrong", 10),
        (r"Cut == \E s \in Seq({1}) : x' = Len(s)", "", "-p Inv --next Cut --depth 1", 11),
    ],
)
def test_exit_codes(folder: Folder, more: str, configuration: str, flags: str, code: int) -> None:
    folder.module("M", f"{COUNTER}\n{more}", f"INIT Init NEXT Next INVARIANT Inv {configuration}")
    assert folder.verify(f"{CHECK} {flags}") == code, folder.output


def write_step(folder: Folder, step: str, configuration: str | None = None) -> None:
    head = "EXTENDS Integers, Sequences, FiniteSets, Apalache\nVARIABLE (* @type: Int; *) x"
    folder.module("M", f"{head}\nInit == x = Guess(0..2)\nInv == x \\in 0..2\nNext == {step}", configuration)


@pytest.mark.parametrize("command", [f"{CHECK} --depth 2", "inductive M.tla --fixed-constants"])
@pytest.mark.parametrize(
    ("step", "codes"),
    [
        ("x' = Guess(0..2)", [0]),
        ("x' := Guess(0..3)", [10]),
        ("LET g == Guess(0..9) IN x' = g - g", [0]),
        ("x' = Guess(0..9) - Guess(0..9)", [10]),
        (r"LET f == [i \in 1..2 |-> Guess({0, 1})] IN x' = f[1] + f[2]", [0]),
        (r"LET f == [i \in 1..2 |-> Guess({0, 1})] IN x' = f[1] - f[2]", [10]),
        (r"x' = Gen(1) /\ x' > 0 /\ x' < 3", [0]),
        (r"x' = Gen(1) /\ x' > 1000", [10]),
        ("LET (* @type: Seq(Bool); *) g == Gen(2) IN x' = Len(g)", [0]),
        ("LET (* @type: Seq(Bool); *) g == Gen(3) IN x' = Len(g)", [10]),
        ("LET (* @type: Set(Int); *) g == Gen(2) IN x' = Cardinality(g)", [0]),
        ("LET (* @type: Set(Int); *) g == Gen(3) IN x' = Cardinality(g)", [10]),
        ("LET (* @type: Set(Str); *) g == Gen(3) IN x' = Cardinality(g)", [10, 11]),
        ("LET (* @type: Set(NODE); *) g == Gen(3) IN x' = Cardinality(g)", [10, 11]),
        ("LET (* @type: Bool -> Bool; *) g == Gen(5) IN x' = Cardinality(DOMAIN g)", [0]),
        (r"LET (* @type: Bool -> Int; *) g == Gen(1) IN x' = IF TRUE \in DOMAIN g THEN g[TRUE] ELSE 0", [10]),
        ("LET (* @type: A(Bool) | B(UNIT); *) g == Gen(1) IN x' = Cardinality(DOMAIN g)", [0]),
        (
            'LET (* @type: A(Int) | B(UNIT); *) g == Gen(1) IN x\' = IF "A" \\in DOMAIN g THEN g.A ELSE 0',
            [10],
        ),
        ("x' = Guess(1..x)", [10, 11]),
        ("x' = IF x = 0 THEN 7 ELSE Guess(1..x)", [10, 11]),
        ("IF x = 0 THEN x' = 1 ELSE x' = Guess(1..x)", [0]),
        (r"x' = Cardinality({Guess(1..3) : i \in 1..3})", [4, 11]),
    ],
)
def test_free_choices(folder: Folder, command: str, step: str, codes: list[int]) -> None:
    write_step(folder, step)
    assert folder.verify(f"{command} --inv Inv") in codes, folder.output
    assert "Gen(2)" not in step or "Gen(2)" in folder.output


@pytest.mark.parametrize("command", [CHECK, "inductive M.tla --fixed-constants"])
@pytest.mark.parametrize(
    ("annotation", "code"),
    [
        ("@type: A(Int);", 0),
        ("@type: A(Int) | B(Int);", 10),
        ("@type: A(Int) | r;", 11),
        ("@type: A(Int) B(Int);", 11),
        ('@type: A(Int) // the "usual" one; see below\n| B(Int);', 10),
        ("@typeAlias: m = A(Int) | B(Int); @typeAlias: m = A(Int); @type: $m;", 11),
        ("@typeAlias:\n * M = A(Int) | B(Int); @type: M;", 10),
        ("@type: A(Int) | B(Int); (* two tags *) see below", 10),
        ("@typeAlias: // tags\nM = A(Int) | B(Int); @type: M;", 10),
        ("only the namesake in Other has a type", 11),
    ],
)
def test_gen_is_not_narrowed(folder: Folder, command: str, annotation: str, code: int) -> None:
    folder.module("Other", "VARIABLE (* @type: A(Int); *) x")
    head = f"EXTENDS Apalache, Variants\nVARIABLE (* {annotation} *) x"
    instance = "" if "@" in annotation else "I == INSTANCE Other WITH x <- 0"
    rest = 'Init == x = Gen(1)\nNext == UNCHANGED x\nInv == VariantTag(x) = "A"'
    folder.module("M", f"{head}\n{instance}\n{rest}")
    assert folder.verify(f"{command} --inv Inv") == code, folder.output


@pytest.mark.parametrize("annotation", ["", "@type: A(Int) | B(Int) | r;"])
def test_a_variable_does_not_take_the_type_of_a_let(folder: Folder, annotation: str) -> None:
    head = "EXTENDS Apalache, Variants\nF == LET (* @type: A(Int); *) x == [A |-> 0] IN x"
    rest = 'Init == x = Gen(1)\nNext == UNCHANGED x\nInv == VariantTag(x) = "A"'
    folder.module("M", f"{head}\nVARIABLE (* {annotation} *) x\n{rest}")
    assert folder.verify(f"{CHECK} --inv Inv") == 11, folder.output


@pytest.mark.parametrize("command", [CHECK, "inductive M.tla --fixed-constants"])
@pytest.mark.parametrize("other", ["Guess(0..3)", "3"])
def test_a_replacement_is_not_lost(folder: Folder, command: str, other: str) -> None:
    write_step(
        folder, f"x' = Guess(0..2)\nOther == x' = {other}", "INIT Init NEXT Next CONSTANT Next <- Other"
    )
    assert folder.verify(f"{command} --inv Inv") in (4, 10, 11), folder.output


@pytest.mark.parametrize(
    "flags", ["", "--write", "--fixed-constants --lemma 'Guess({1, 2}) = Guess({1, 2})'"]
)
def test_a_choice_is_never_taken_for_one_value(folder: Folder, flags: str) -> None:
    write_step(folder, "x' = Guess(0..2)")
    assert folder.verify(f"inductive M.tla --inv Inv {flags}") == 11, folder.output


def test_a_trace_through_nested_powersets_is_replayed(folder: Folder) -> None:
    start = r"Init == \E A, B \in SUBSET (1..12) : x = <<A, B>>"
    folder.module("M", f"VARIABLE x\n{start}\nNext == x' = x\nInv == x # <<1..12, 2..12>>")
    assert folder.verify(f"{CHECK} --inv Inv --depth 0") == 10, folder.output


@pytest.mark.parametrize(
    ("text", "flags", "code"),
    [
        ("Inv == Lo <= Hi", "", 0),
        ("Inv == Hi - Lo # 1000", "", 10),
        ("ASSUME Hi < Lo + 1000\nInv == Hi - Lo # 1000", "", 0),
        ("Init == Hi < Lo + 1000\nInv == Hi - Lo # 1000", "", 0),
        ("Inv == Hi # 1000", "--set Lo=1001", 0),
        ("Inv == Hi # 1000", "--set Lo=999", 10),
        ("ASSUME Hi < Lo\nInv == FALSE", "", 4),
        ("Init == Hi < Lo\nInv == FALSE", "", 11),
        ("Init == Hi = RandomElement(1..100)\nInv == Hi < 50", "", 11),
        ("VARIABLE x\nInit == x = 0\nNext == x < Hi /\\ x' = x + 1\nInv == x <= 9", "--depth 3", 0),
    ],
)
def test_constants_range_over_all_choices(folder: Folder, text: str, flags: str, code: int) -> None:
    folder.module("M", f"CONSTANTS Lo, Hi\nCInit == Lo \\in Int /\\ Hi \\in Int /\\ Lo <= Hi\n{text}")
    assert folder.verify(f"{CHECK} --cinit CInit --inv Inv {flags}") == code, folder.output


@pytest.mark.parametrize(
    ("init", "invariant", "code"),
    [
        (r"f = Gen(2) /\ DOMAIN f = {7, 80}", "DOMAIN f = {7, 80}", 0),
        (r"f = Gen(2) /\ DOMAIN f = {7, 80}", "f[7] + f[80] # 1000", 10),
        (r"f = Gen(2) /\ f \in [1..2 -> Nat]", "f[1] + f[2] >= 0", 0),
        (r"f = Gen(2) /\ f \in [1..3 -> Nat]", "FALSE", 11),
        ("f = Gen(1)", r"\A k \in DOMAIN f : f[k] # 1000", 10),
        ("f = Gen(1)", r"1000 \notin DOMAIN f", 11),
    ],
)
def test_gen_of_a_function(folder: Folder, init: str, invariant: str, code: int) -> None:
    head = "EXTENDS Integers, Apalache\nVARIABLE (* @type: Int -> Int; *) f"
    folder.module("M", f"{head}\nInit == {init}\nNext == UNCHANGED f\nInv == {invariant}")
    assert folder.verify(f"{CHECK} --inv Inv --depth 1") == code, folder.output


def test_a_trace_follows_the_annotations(folder: Folder) -> None:
    shutil.copy(Path(__file__).parents[3] / "data" / "asked" / "itf" / "Shop.tla", ".")
    assert folder.verify("check Shop.tla --symbolic --inv Inv --itf t.json") == 10
    text = Path("t.json").read_text(encoding="utf-8")
    # itf-py 0.5.0 refuses a tag that is a keyword of Python, also in the traces of Apalache and Quint.
    trace = itf_py.trace_from_json(json.loads(text.replace('"None"', '"Nobody"')))
    first, second, last = (state.values for state in trace.states)
    assert [type(state["owner"]).__name__ for state in (first, last)] == ["Nobody", "Some"]
    assert (first["orders"], last["orders"]) == ([], [1, 3])
    assert (first["shelf"], second["shelf"], last["moved"]) == ({}, {1: "jam"}, {"in": 2, "out": 0})
    assert trace.meta["varTypes"]["owner"] == "Some(Str) | None(UNIT)"


def test_only_the_named_specification_restricts_the_constants(folder: Folder) -> None:
    text = "CONSTANT N\nInit == N < 3\nSpec == TRUE\nCInit == N \\in 1..100\nInv == N < 50"
    folder.module("M", text, "SPECIFICATION Spec INVARIANT Inv")
    assert folder.verify(f"{CHECK} --cinit CInit") == 10, folder.output


def test_a_variable_has_the_type_of_its_own_module(folder: Folder) -> None:
    folder.module("Abs", "VARIABLE (* @type: Set(Int); *) q")
    folder.module("Impl", "VARIABLE (* @type: A(Int) | B(Int) -> Int; *) q\nInit == q = <<>>\nNext == q' = q")
    folder.module("M", "EXTENDS Impl\nA == INSTANCE Abs\nInv == FALSE")
    assert folder.verify(f"{CHECK} --inv Inv --itf t.json") == 10, folder.output
    trace = json.loads(Path("t.json").read_text(encoding="utf-8"))
    assert trace["#meta"]["varTypes"] == {"q": "(A(Int) | B(Int)) -> Int"}
    assert trace["states"][0]["q"] == {"#map": []}


def test_a_function_on_all_numbers_is_refused_as_a_constant(folder: Folder) -> None:
    folder.module("M", "CONSTANT P\nCInit == P \\in [Nat -> Nat]\nInv == P[1] < 5")
    assert folder.verify(f"{CHECK} --cinit CInit --inv Inv") == 4, folder.output


# The circuit chooses a single subset for such a quantifier, and may choose a wrong one.
FAILING = r"""VARIABLE up
Init == up = 1..9
Most == \A A \in SUBSET (1..9) : (\E a, b \in A : a # b) => A \cap up # {}
Next == \E n \in up : up' = up \ {n}
Guarded == Most /\ Next
Six == \A A \in SUBSET (1..9) : A \cap up = {} => \A a, b, c \in A : a = b \/ b = c \/ a = c
Typed == up \subseteq 1..9"""


@pytest.mark.slow
def test_a_violation_stays_within_a_constraint_about_all_subsets(folder: Folder) -> None:
    folder.module("M", FAILING)
    Path("M.cfg").write_text("INIT Init NEXT Next INVARIANT Six CONSTRAINT Most", encoding="utf-8")
    assert folder.verify(f"{CHECK} --no-deadlock --depth 4") in (0, 11), folder.output
    Path("M.cfg").write_text("INIT Init NEXT Next INVARIANT Six", encoding="utf-8")
    assert folder.verify(f"{CHECK} --no-deadlock --depth 4") == 10, folder.output


@pytest.mark.slow
def test_a_wrong_witness_does_not_hide_the_end_of_all_behaviours(folder: Folder) -> None:
    folder.module("M", FAILING)
    assert folder.verify(f"{CHECK} --next Guarded --inv Typed --depth 4") in (10, 11), folder.output
    assert folder.verify(f"{CHECK} --next Guarded --inv Typed --depth 2") == 0, folder.output


@pytest.mark.slow
def test_a_wrong_witness_does_not_hide_an_empty_init(folder: Folder) -> None:
    init = r"Init == x \in 50..60 /\ \A k \in Nat : k # 2 * x"
    folder.module("M", f"VARIABLE x\n{init}\nNext == x' = x\nInv == x \\in Nat")
    assert folder.verify(f"{CHECK} --inv Inv") == 11, folder.output


@pytest.mark.slow
def test_a_guess_at_enabled_does_not_hide_an_empty_init(folder: Folder) -> None:
    folder.module("M", "VARIABLE x\nInit == x = 50 /\\ ~ENABLED (x' > x)\nNext == x' = x\nInv == x \\in Nat")
    assert folder.verify(f"{CHECK} --inv Inv --depth 3") == 11, folder.output


@pytest.mark.slow
def test_a_constraint_must_leave_an_initial_state(folder: Folder) -> None:
    folder.module("M", f"{COUNTER}\nHigh == x > 0")
    Path("M.cfg").write_text("INIT Init NEXT Next INVARIANT Inv CONSTRAINT High", encoding="utf-8")
    assert folder.verify(f"{CHECK} --depth 3") == 11, folder.output
    assert "no initial state satisfies the constraints" in folder.output


@pytest.mark.slow
def test_a_step_needs_no_confirmation_if_behaviours_may_end(folder: Folder) -> None:
    guard = r"\A a, b \in Nat : a + b = x => a <= x"
    folder.module("M", f"VARIABLE x\nInit == x = 0\nNext == x' = x + 1 /\\ {guard}\nInv == x \\in Nat")
    assert folder.verify(f"{CHECK} --inv Inv --depth 2") == 11, folder.output
    assert folder.verify(f"{CHECK} --inv Inv --depth 2 --no-deadlock") == 0, folder.output
