"""The exploration evaluates what TLC evaluates, and nothing else.  The outcomes are those of TLC."""

from typing import Any

import pytest

pytestmark = pytest.mark.mostly_slow(11)

Folder = Any

HEAD = r"""EXTENDS Integers, Sequences, FiniteSets, TLC, Randomization
VARIABLES x, y
Share == [n \in 0..3 |-> 6 \div n]
Distance == [m \in 0..3 |-> [n \in 0..3 |-> 6 \div (m - n)]]
At(f, n) == f[n]
Either(p, q) == p \/ q
Check(n) == \E i \in 0..1 : Assert(n + i < 3, "late")
RECURSIVE Count(_, _), Even(_, _), Odd(_, _)
Count(n, spare) == IF n = 0 THEN 0 ELSE Count(n - 1, Head(<<>>))
Even(n, spare) == IF n = 0 THEN 1 ELSE Odd(n - 1, 1 \div 0)
Odd(n, spare) == IF n = 0 THEN 0 ELSE Even(n - 1, spare)
RECURSIVE Below(_, _), Late(_)
Below(n, top) == IF n = 0 THEN TRUE ELSE n < top /\ Below(n - 1, top)
Late(n) == IF n = 0 THEN TRUE ELSE Check(n) /\ Late(n - 1)
Zero(S) == 0
Second(a, b) == b
Yes(p, message) == TRUE
"""

PASSES, FAILS = "passes", "fails"
ACTIONS = [
    # every branch of a condition, as long as a variable has no next value
    ("Check(x) /\\ y' = 0", FAILS),
    ("y' = 0 /\\ Check(x)", PASSES),
    ("Late(x) /\\ y' = 0", FAILS),
    ("Late(x % 2) /\\ y' = 0", PASSES),
    ("y' = 0 /\\ Late(x)", PASSES),
    ("[Check(x)]_x /\\ y' = 0", FAILS),
    ("<<Check(x)>>_x /\\ y' = 0", FAILS),
    ('(TRUE \\/ Assert(x < 2, "")) /\\ y\' = 0', FAILS),
    ('Either(TRUE, Assert(x < 2, "")) /\\ y\' = 0', FAILS),
    ("(\\A j \\in {x} : j >= 0 => Check(j)) /\\ y' = 0", FAILS),
    ("(CASE x >= 0 -> Check(x) [] OTHER -> TRUE) /\\ y' = 0", FAILS),
    ("LET c == Check(x) IN c /\\ y' = 0", FAILS),
    ("(IF Check(x) THEN TRUE ELSE TRUE) /\\ y' = 0", PASSES),
    ("(x = 0 \\/ 6 \\div x > 0) /\\ y' = 0", FAILS),
    ("~~(x = 0 \\/ 6 \\div x > 0) /\\ y' = 0", PASSES),
    ("PrintT(Share[x]) /\\ y' = 0", FAILS),
    ("PrintT(<<x, JavaTime>>) /\\ PrintT(Nat) /\\ y' = Print(x, 0)", PASSES),
    # lazy arguments, definitions and entries
    ("y' = Count(x, 0) + Even(x, 0)", PASSES),
    ("y' = LET RECURSIVE F(_, _) F(n, a) == IF n = 0 THEN 0 ELSE F(n - 1, 1 \\div 0) IN F(x, 0)", PASSES),
    ("y' = LET G(a) == IF x > 0 THEN a ELSE 0 H(b) == G(b) IN H(6 \\div x)", PASSES),
    ("y' = LET s == x \\cup {1} IN IF x >= 0 THEN 0 ELSE s", PASSES),
    ("y' = Second(x = {}, 0)", PASSES),
    ("y' = Share[x + 1]", PASSES),
    ("y' = Share[x]", FAILS),
    ("((\\E i \\in {}, j \\in {6 \\div x} : i = j) \\/ TRUE) /\\ y' = 0", FAILS),
    (
        "(LET RECURSIVE P(_) P(s) == s = <<>> \\/ P(Tail(s)) IN IF P(<<x>>) THEN TRUE ELSE TRUE) /\\ y' = 0",
        PASSES,
    ),
    ("y' = [r |-> Share, s |-> x].r[x + 1]", PASSES),
    ("y' = [r |-> Share, s |-> 1 \\div x].r[1]", FAILS),
    ("y' = (CASE x >= 0 -> Share [] OTHER -> <<>>)[x + 1]", PASSES),
    ("y' = (CASE x >= 0 -> Share [] OTHER -> <<>>)[x]", FAILS),
    ("y' = [<<1>> EXCEPT ![2] = 6 \\div x][1]", PASSES),
    ("y' = [<<1>> EXCEPT ![1] = 6 \\div x][1]", FAILS),
    ("y' = IF \\A i \\in {}, j \\in {6 \\div x} : i = j THEN 1 ELSE 0", FAILS),
    ("y' = IF \\A i \\in {} : \\A j \\in {6 \\div x} : i = j THEN 1 ELSE 0", PASSES),
    ("(LET RECURSIVE K(_) K(n) == IF n = 0 THEN TRUE ELSE Check(x) /\\ K(n - 1) IN K(1)) /\\ y' = 0", FAILS),
    ("y' = LET g[m \\in 0..2] == [n \\in 0..2 |-> IF n = 0 THEN m ELSE g[m][n - 1]] IN g[x][2]", PASSES),
    ("y' = Distance[3][x]", PASSES),
    ("y' = At([n \\in 0..3 |-> x \\div n], 1)", PASSES),
    ("LET f == [n \\in 0..3 |-> x \\div n] IN y' = f[1] + f[2]", PASSES),
    ("LET f == [n \\in 0..3 |-> x \\div n] IN y' = f", FAILS),
    # conjuncts that assign
    ("(x < 1 => y' = 1) /\\ (x >= 1 => y' = 0)", PASSES),
    ("(x < 1 => y' = 1) /\\ (x >= 1 => y' = 9)", FAILS),
    ("\\A i \\in 0..x : i = x => y' = i", PASSES),
    ("\\A i \\in 0..x, j \\in {x} : i = j => y' = 7 + i", FAILS),
    ("(\\A i \\in 1..x : y' \\in {i, 9}) /\\ (x = 0 => y' = 0)", FAILS),
    ("LET next == y' IN next = 9", FAILS),
    # values
    ("y' = IF Cardinality([0..1 -> 1..(2000 + x)]) = (2000 + x) ^ 2 THEN 0 ELSE 9", PASSES),
    ("y' = IF Cardinality([1..x -> {}]) = (IF x = 0 THEN 1 ELSE 0) THEN 0 ELSE 9", PASSES),
    ("y' = IF [a |-> x] \\in [1..3 -> Nat] THEN 9 ELSE 0", PASSES),
    ("y' = IF Below(x, 3) THEN 0 ELSE 9", PASSES),
    ("y' = IF Below(x, 2) THEN 0 ELSE 9", FAILS),
    ("y' = IF Below(x, 3) \\in {TRUE} THEN 9 ELSE 0", FAILS),
    ('y\' = IF ToString(<<"a", 1>>) = "<<\\"a\\", 1>>" THEN 0 ELSE 9', PASSES),
    ("y' = 9 * (CHOOSE r \\in [late : 0..1, early : 0..1] : r.late # r.early).early", FAILS),
    ("y' = 9 * (CHOOSE r \\in [early : 0..1, late : 0..1] : r.late # r.early).early", PASSES),
    ("y' = Cardinality(RandomSubset(2, 0..5))", PASSES),
    ("y' = IF -1 \\in (CHOOSE s \\in {Nat, Int} : -2 \\in s) THEN 0 ELSE 9", PASSES),
    ("y' = IF -1 \\in (CHOOSE s \\in {Nat, Int} : -2 \\notin s) THEN 0 ELSE 9", FAILS),
]
REPLACEMENTS = [
    ("y' = 9 - 9 * Cardinality({x})", "Cardinality <- Zero", FAILS),
    ("y' = RandomElement({9})", "RandomElement <- Zero", PASSES),
    ("y' = 9 - 9 * Len(<<x>>)", "Len <- Zero", FAILS),
    ("y' = 1 @@ 9", "@@ <- Second", FAILS),
    ("Assert(FALSE, 0) /\\ y' = 0", "Assert <- Yes", PASSES),
    ("y' = 9 \\o 9", "\\o <- -", PASSES),
]


def write(folder: Folder, action: str, replacement: str = "") -> None:
    body = f"{HEAD}Init == x = 0 /\\ y = 0\nNext == x' = (x + 1) % 3 /\\ {action}\nOk == y # 9"
    folder.module("M", body, f"INIT Init NEXT Next INVARIANT Ok CONSTANTS {replacement}")


@pytest.mark.parametrize(
    ("action", "replacement", "outcome"), [*((a, "", o) for a, o in ACTIONS), *REPLACEMENTS]
)
def test_actions(folder: Folder, action: str, replacement: str, outcome: str) -> None:
    write(folder, action, replacement)
    assert folder.verify("ledger update --accept-regressions") == (0 if outcome == PASSES else 10), (
        folder.output
    )


@pytest.mark.parametrize(
    ("action", "warning"),
    [
        ("y' > 0 /\\ y' = 1", "TLC cannot read a variable before"),
        ("y' = (x * 65536 * 65536) % 2", "more than 32 bits"),
        ("y' = IF \\E n \\in Nat : n > x THEN 0 ELSE 1", "TLC cannot enumerate an infinite set"),
        ("y' = CHOOSE n : n \\in {x}", "CHOOSE without a set"),
    ],
)
def test_a_difference_from_tlc_has_a_warning(folder: Folder, action: str, warning: str) -> None:
    write(folder, action)
    assert folder.verify("ledger update") == 0
    assert warning in folder.output


@pytest.mark.parametrize(
    ("action", "reason"),
    [
        ("y' = Len(ToString(0..x)) % 2", "depends on how the value was built"),
        ("y' = Len(Print(1, ToString({x}))) % 2", "depends on how the value was built"),
        ("y' = 0 /\\ Assert(ToString(1..2) = ToString({1, 2}), x)", "depends on how the value was built"),
        ("y' = IF [{} -> {x}] = [{} -> {9}] THEN 0 ELSE 9", "TLC compares their domains and ranges"),
    ],
)
def test_no_verdict_rests_on_a_value_that_differs_in_tlc(folder: Folder, action: str, reason: str) -> None:
    write(folder, action)
    assert folder.verify("check .") == 11
    assert reason in " ".join(folder.output.split())


@pytest.mark.parametrize("value", ["0", "Len(ToString(1)) - 1"])
def test_the_text_of_a_set_may_be_shown(folder: Folder, value: str) -> None:
    write(folder, f"y' = {value}" + ' /\\ PrintT("now " \\o ToString({x, 7}))')
    assert folder.verify("check .") == 0
    assert "now {0, 7}" in folder.output


def test_several_infinite_candidates_leave_a_choice_open(folder: Folder) -> None:
    write(folder, "y' = IF -1 \\in (CHOOSE s \\in {Nat, Int} : 0 \\in s) THEN 0 ELSE 9")
    assert folder.gate() == 11


def test_a_comparison_that_cannot_be_replaced_is_refused(folder: Folder) -> None:
    write(folder, "y' = IF x > 5 THEN 9 ELSE 0", "> <- Yes")
    assert folder.gate() == 11
    assert "replacing < or > is not supported" in folder.output


def test_an_undefined_value_in_an_invariant_is_not_excused_by_the_rest(folder: Folder) -> None:
    write(folder, "y' = 0")
    folder.edit("M.tla", "Ok == y # 9", "Ok == Share[x] > 0 \\/ x = 0")
    assert folder.gate() == 10


@pytest.mark.parametrize("formula", ["[]<>(<<TRUE>>[x])", "x = 1 ~> <<TRUE>>[x]"])
def test_a_liveness_property_needs_a_value_in_all_states(folder: Folder, formula: str) -> None:
    body = f"VARIABLE x\nSpec == x = 0 /\\ [][x' = 1]_x /\\ WF_x(x' = 1)\nOften == {formula}"
    folder.module("M", body, "SPECIFICATION Spec PROPERTY Often")
    assert folder.gate() == 10


def test_a_set_of_different_kinds_has_a_warning(folder: Folder) -> None:
    folder.module("M", 'VARIABLE x\nSpec == x = {1, "a"} /\\ [][UNCHANGED x]_x', "SPECIFICATION Spec")
    assert folder.gate() == 0
    assert "TLC cannot build a set of values of different kinds" in folder.output


def test_a_copy_of_a_standard_module_has_tlcs_operators(folder: Folder) -> None:
    folder.module("TLC", "EXTENDS Naturals\nRandomElement(S) == CHOOSE x \\in S : TRUE")
    body = "EXTENDS TLC\nVARIABLE x\nSpec == x = 0 /\\ [][x' = RandomElement(0..1)]_x\nOk == x = 0"
    folder.module("M", body, "SPECIFICATION Spec INVARIANT Ok")
    assert folder.gate() == 10


def test_an_instance_with_parameters_has_the_same_library(folder: Folder) -> None:
    folder.module("Inner", 'VARIABLE x\nNext == Assert(x < 1, "") /\\ x\' = x + 1')
    folder.module(
        "M", "VARIABLE x\nI(n) == INSTANCE Inner\nSpec == x = 0 /\\ [][I(1)!Next]_x", "SPECIFICATION Spec"
    )
    assert folder.verify("infer M.tla") == 10


@pytest.mark.parametrize(("counts", "code"), [("1", 0), ("2", 11)])
def test_a_postcondition_reads_the_number_of_witnesses(folder: Folder, counts: str, code: int) -> None:
    body = f"""EXTENDS Naturals, _Possible
VARIABLE x
Spec == x = 0 /\\ [][x' = (x + 1) % 3]_x
Two == x = 2
Counted == _Counts["Two"] = {counts}"""
    folder.module("M", body, "SPECIFICATION Spec _POSSIBLE Two POSTCONDITION Counted")
    assert folder.verify("infer M.tla") == code


def test_what_is_no_function_to_numbers_is_no_bag(folder: Folder) -> None:
    body = 'EXTENDS Bags\nASSUME IsABag(<<1>>) /\\ ~IsABag(<<0>>) /\\ ~IsABag(<<"a">>) /\\ ~IsABag(TRUE)'
    folder.module("M", body, "")
    assert folder.verify("infer M.tla") == 0


@pytest.mark.parametrize(("elements", "code"), [("{0, 1, 2}", 0), ("{0, 1, 9}", 11)])
def test_a_random_invariant_must_hold_for_all_outcomes(folder: Folder, elements: str, code: int) -> None:
    write(folder, "y' = 0")
    folder.edit("M.tla", "Ok == y # 9", f"Ok == y + RandomElement({elements}) # 9")
    assert folder.gate() == code


@pytest.mark.parametrize(
    ("formula", "replacement", "warning"),
    [
        ("<><<x' = 1>>_x", "One", "an action outside []<> and <>[]"),
        ("<>[]TRUE => TRUE", "One", "mentions no variable"),
        ("<>(x = 1)", "Now", "by something that is not constant"),
        ("WF_x(x' = 1) /\\ SF_x(x' = 1) /\\ [][x' = 1]_x /\\ <>[][FALSE]_x", "One", ""),
    ],
)
def test_a_model_that_tlc_refuses_has_a_warning(
    folder: Folder, formula: str, replacement: str, warning: str
) -> None:
    body = "CONSTANT C\nVARIABLE x\nOne == 1\nNow == x\nSpec == x = 0 /\\ [][x' = 1]_x /\\ WF_x(x' = 1)"
    configuration = f"SPECIFICATION Spec PROPERTY Live CONSTANT C <- {replacement}"
    folder.module("M", f"{body}\nLive == {formula}", configuration)
    assert folder.gate() == 0
    assert warning in folder.output if warning else "warning" not in folder.output


@pytest.mark.parametrize(("count", "warned"), [(30, False), (31, True)])
def test_more_strong_fairness_than_tlc_handles_has_a_warning(
    folder: Folder, count: int, warned: bool
) -> None:
    fairness = f"\\A i \\in 1..{count} : SF_x(Next)"
    body = f"VARIABLE x\nNext == x' = 1\nSpec == x = 0 /\\ [][Next]_x /\\ {fairness}\nLive == <>(x = 1)"
    folder.module("M", body, "SPECIFICATION Spec PROPERTY Live")
    assert folder.verify("ledger update") == 0
    assert ("strong fairness conditions" in folder.output) == warned


@pytest.mark.parametrize(
    ("body", "text"),
    [
        ("ASSUME Fact == TRUE\nHIDE Fact, 1 = 1", "TLC refuses this module"),
        ("ASSUME Fact == TRUE\nHIDE Fact", ""),
        (
            "EXTENDS SequencesExt\nASSUME Last(<<TRUE>>)",
            "CommunityModules on its class path to read SequencesExt",
        ),
    ],
)
def test_a_module_that_tlc_cannot_read_is_named(folder: Folder, body: str, text: str) -> None:
    folder.module("M", body, "")
    assert folder.verify("infer M.tla") == 0
    assert text in folder.output if text else "TLC" not in folder.output


@pytest.mark.parametrize(
    ("name", "other", "code", "text"),
    [
        ("Up", "IF n = 0 THEN 1 ELSE Up(n - 1) + 9", 11, "Other replaces Up and mentions it"),
        ("Set", "LET I == INSTANCE Base IN I!Set(n + 1)", 0, ""),
        ("Set", "LET I == INSTANCE Base IN I!Set(n + 2)", 10, "violated"),
        ("Set", "LET I == INSTANCE Base IN I!Set(I!Up(n))", 11, "inside an INSTANCE in a LET"),
        ("Up", "LET I == INSTANCE Base IN I!Up(n)", 11, "inside an INSTANCE in a LET"),
    ],
)
def test_a_replacement_that_uses_the_original(
    folder: Folder, name: str, other: str, code: int, text: str
) -> None:
    base = """VARIABLE x
Up(n) == n + 1
Set(n) == x' = n
Next == Set(Up(1) + 1)
Spec == x = Up(0) + 1 /\\ [][Next]_x
Ok == x \\in 2..4"""
    folder.module("Base", base)
    folder.module(
        "M", f"EXTENDS Base\nOther(n) == {other}", f"SPECIFICATION Spec INVARIANT Ok CONSTANT {name} <- Other"
    )
    assert folder.gate() == code
    assert text in folder.output


@pytest.mark.parametrize(
    ("step", "section", "code"),
    [
        ("Level < 4 /\\ y' = Level", "", 0),
        ("Level < 5 /\\ y' = Level", "", 10),
        ("Level' < 5 /\\ y' = Level' - 1", "", 0),
        ("Level' < 6 /\\ y' = Level' - 1", "", 10),
        ("y' = y + 1", "ACTION_CONSTRAINT Early", 0),
        ("y' = y + 1", "ACTION_CONSTRAINT Late", 10),  # TLC also checks the state after a rejected step
        ("y < 3 /\\ y' = y + 1", "PROPERTY Counts", 0),
        ("y < 3 /\\ y' \\in {y + 1, 3}", "PROPERTY Counts", 10),
    ],
)
def test_steps_read_the_level(folder: Folder, step: str, section: str, code: int) -> None:
    body = f"""VARIABLE y
Level == TLCGet("level")
Spec == y = Level /\\ [][{step}]_y
Ok == y < 4
Early == Level < 3
Late == Level < 4
Counts == [][y' = Level /\\ Level' = Level + 1]_y"""
    folder.module("M", body, f"SPECIFICATION Spec INVARIANT Ok CHECK_DEADLOCK FALSE {section}")
    assert folder.verify("ledger update --accept-regressions") == code, folder.output
