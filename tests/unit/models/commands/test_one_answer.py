"""Every command gives a model the same answer, and a proof never hides what the exploration finds."""

from pathlib import Path
from typing import Any

import pytest

from tlaverify.models.modelcheck.decision import Proof, decide
from tlaverify.models.modelcheck.results import Finding, Status

pytestmark = pytest.mark.mostly_slow(12)

Folder = Any

PROOF = r"""EXTENDS M, TLAPS
THEOREM Safe == Spec => []Ok
<1>1. x = 0 => Ok BY DEF Ok
<1>2. Ok /\ [Next]_x => Ok' BY DEF Ok, Next
<1> QED BY <1>1, <1>2, PTL DEF Spec"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "module", "code", "text"),
    [
        ("01", "Shelf", 10, "an assertion fails"),
        ("02", "Lift", 10, "NotFull is false"),
        ("03", "Fare", 10, "applied to 0"),
        ("04", "Dice", 10, "Double is false"),
        ("05", "Ladder", 11, "TLC would check a different model"),
        ("06", "Scale", 11, "not known whether ASSUME line 6 holds"),
        ("07", "Choir", 11, "nothing gives song' a value"),
        ("11", "Draw", 10, "RandomSubset is one fixed value"),
        ("15", "Sum", 0, "in all"),
        ("16", "Ring", 0, "AXIOM line 4 is false"),
        ("18", "Tag", 10, "Plain is false"),
        ("19", "Wrap", 10, "Low is false"),
        ("20", "Start", 10, "bad start"),
        ("21", "Bag", 0, "in all"),
    ],
)
def test_infer_and_the_gate_agree(folder: Folder, kind: str, module: str, code: int, text: str) -> None:
    folder.copy(f"disagreements/{kind}-*")
    assert folder.verify(f"infer {module}.tla --write") == code
    assert text in folder.output
    assert folder.gate() == code
    assert text in folder.output.replace("is now false", "is false")
    assert folder.verify(f"check {module}.tla") == code


@pytest.mark.parametrize(
    ("kind", "command", "code", "text"),
    [
        ("03", "repair", 10, "has no value"),
        ("03", "inductive Fare.tla", 10, "applied to 0"),
        ("04", "repair", 10, "Double is false"),
        ("04", "inductive Dice.tla", 10, "TLC evaluates RandomElement differently"),
        ("06", "infer Scale.tla -p Bounded", 11, "not known whether"),
        ("07", "infer Choir.tla -p Known", 11, "nothing gives song' a value"),
        ("07", "inductive Choir.tla", 11, "nothing gives song' a value"),
        ("08", "infer Tank.tla", 10, "but the model replaces Fits"),
        ("09", "infer Boil.tla -p Boils", 10, "Spec of Boil.tla"),
        ("09", "infer Boil.tla -p Boils --config MCBoil.cfg", 0, "about MCSpec, not about Spec"),
        ("10", "infer Dial.tla --config Dial.toolbox/Model_1/MC.cfg", 10, "no deadlock violated"),
        ("10", "ledger update", 10, "Model_1/Dial.tla differs from Dial.tla"),
        ("10", "infer Dial.toolbox/Model_1/Dial.tla", 4, "which differs from"),
        ("12", "infer Meter.tla", 4, "Grows is an action, not a property"),
        ("12", "ledger update", 13, "Grows is an action, not a property"),
        ("17", "ledger update", 0, "1 tested in all states"),
    ],
)
def test_other_commands(folder: Folder, kind: str, command: str, code: int, text: str) -> None:
    folder.copy(f"disagreements/{kind}-*")
    assert folder.verify(command) == code
    assert text in folder.output


@pytest.mark.slow
def test_a_proof_in_a_toolbox_folder_is_about_the_original(folder: Folder) -> None:
    folder.copy("disagreements/10-*")
    folder.edit("Dial.toolbox/Model_1/MC.cfg", "INVARIANT", "CHECK_DEADLOCK FALSE INVARIANT")
    assert folder.verify("infer Dial.tla --config Dial.toolbox/Model_1/MC.cfg --write") == folder.gate() == 0
    assert "1 proved" in folder.output
    folder.edit("Dial.tla", "hand < N", "hand <= N")
    assert folder.verify("ledger check") == 10 and "OnDial is now false" in folder.output


def test_init_and_next_do_not_take_the_fairness_from_a_named_property(folder: Folder) -> None:
    folder.copy("disagreements/09-*")
    folder.edit("Boil.tla", "[][Next]_heat", "[][Next]_heat /\\ WF_heat(Next)")
    Path("MCBoil.cfg").write_text("INIT Init NEXT Next")
    assert folder.verify("infer Boil.tla -p Boils") == 0


@pytest.mark.slow
@pytest.mark.parametrize("limit", ["SYMMETRY Ok", "CONSTRAINT Bad", "VIEW Seen"])
def test_a_proof_does_not_excuse_an_error_of_the_configuration(folder: Folder, limit: str) -> None:
    body = "VARIABLE x\nNext == x' = (x + 1) % 4\nSpec == x = 0 /\\ [][Next]_x\nOk == x \\in Nat\n"
    folder.module(
        "M",
        body + "Bad == <<TRUE, TRUE>>[x + 1]\nSeen == <<1, 2>>[x + 1]",
        f"SPECIFICATION Spec INVARIANT Ok {limit}",
    )
    folder.module("MProof", PROOF)
    codes = {
        folder.verify(command)
        for command in ("infer M.tla", "infer M.tla -p Ok", "inductive M.tla", "repair")
    }
    assert codes | {folder.gate()} in ({10}, {11})


@pytest.mark.slow
def test_an_error_is_found_long_after_the_proof(folder: Folder) -> None:
    body = r"""VARIABLES x, y
Next == x < 9 /\ x' = x + 1 /\ y' = y /\ (x = 8 /\ y = 15000 => <<TRUE>>[x])
Spec == x = 0 /\ y \in 1..15000 /\ [][Next]_<<x, y>>
Ok == x \in Nat"""
    folder.module("M", body, "SPECIFICATION Spec INVARIANT Ok CHECK_DEADLOCK FALSE")
    assert folder.verify("infer M.tla -p Ok") == 10
    assert "no undefined value violated after 8 steps" in folder.output


def test_a_proof_stands_for_the_states_beyond_the_bound(folder: Folder) -> None:
    body = "VARIABLE x\nNext == x' = x + 1\nSpec == x = 0 /\\ [][Next]_x\nOk == x \\in Nat"
    folder.module("M", body, "SPECIFICATION Spec INVARIANT Ok CHECK_DEADLOCK FALSE")
    Path("tlaverify.toml").write_text("max_states = 100\n")
    assert folder.gate() == 11
    folder.module("MProof", PROOF)
    assert folder.gate() == 0


@pytest.mark.parametrize(("value", "early"), [("x..(x + 600)", True), ("x", False)])
@pytest.mark.slow
def test_an_exploration_that_ends_early_says_how_far_it_came(folder: Folder, value: str, early: bool) -> None:
    body = f"""VARIABLES x, y
Next == x' = x + 1 /\\ y' = {value}
Spec == x = 0 /\\ y = {value} /\\ [][Next]_<<x, y>>
Ok == x \\in Nat"""
    folder.module("M", body, "SPECIFICATION Spec INVARIANT Ok CHECK_DEADLOCK FALSE")
    assert folder.verify("infer M.tla -p Ok --max-states 60000") == 0
    assert ("states of the model in M.cfg were explored" in folder.output) == early


def test_numbers_that_explode_end_the_exploration(folder: Folder) -> None:
    body = "VARIABLE x\nSpec == x = 2 /\\ [][x' = x * x * x]_x\nOk == x # 1"
    folder.module("M", body, "SPECIFICATION Spec INVARIANT Ok")
    assert folder.gate() == 11
    assert "a product is too large" in folder.output


def test_a_witness_does_not_end_the_exploration(folder: Folder) -> None:
    body = "VARIABLE x\nSpec == x = 1 /\\ [][x' = <<2, 3>>[x]]_x\nStart == x = 1"
    folder.module("M", body, "SPECIFICATION Spec _POSSIBLE Start CHECK_DEADLOCK FALSE")
    assert folder.verify("infer M.tla") == folder.gate() == 10


def test_a_value_inside_an_unnamed_instance_is_a_replacement(folder: Folder) -> None:
    folder.copy("disagreements/05-*")
    folder.edit("Ladder.cfg", "Top <- Two", "Top = 2")
    assert folder.gate() == 11
    assert "Top = 2 of Ladder.cfg is also applied inside module Climb" in folder.output


def test_a_proof_and_a_violation_need_an_explanation() -> None:
    violated = Finding(Status.VIOLATED, reason="it is false")
    assert decide(violated, Proof()).contradictory
    explained = decide(violated, Proof("the model replaces Top"))
    assert (explained.status, explained.contradictory) == (Status.VIOLATED, False)
    assert explained.explanation == "the model replaces Top"


@pytest.mark.parametrize(
    ("command", "code", "text"),
    [
        ("Parcel.tla", 11, "a fair behaviour not checked: no behaviour satisfies the fairness conditions"),
        ("Gauge.tla", 0, "Low initial states only: proved"),
        ("Gauge.tla -p Low", 10, "Gauge.cfg has it under PROPERTY"),
        ("Shift.tla", 0, "Small proved for every size"),
        ("Blinker.tla", 10, "Fresh violated after 3 steps; the VIEW hides this"),
        ("Chair.tla", 10, "Stays violated after 1 step; the SYMMETRY hides this"),
        ("Fuse.tla", 10, "assertions violated after 2 steps; the VIEW hides this"),
        ("Pair.tla", 11, "Unused is not proved: the subscript of [][Next]_tick lacks spare"),
    ],
)
def test_weak_results_say_so(folder: Folder, command: str, code: int, text: str) -> None:
    folder.copy("misleading")
    assert folder.verify(f"infer {command}") == code
    assert text in folder.output
    assert "other constants" not in folder.output and "--hint" not in folder.output


@pytest.mark.parametrize(
    ("module", "code", "text"),
    [
        ("Parcel", 11, "no behaviour satisfies the fairness conditions"),
        ("Gauge", 0, "initial states only"),
        ("Blinker", 10, "the VIEW hides this"),
        ("Pair", 0, "lacks spare"),
    ],
)
def test_the_gate_says_so_too(folder: Folder, module: str, code: int, text: str) -> None:
    folder.copy("misleading")
    assert folder.verify(f"ledger update --accept-regressions {module}.tla") == code
    assert text in folder.output


@pytest.mark.slow
def test_unsatisfiable_fairness_is_found_without_a_liveness_property_or_a_model(folder: Folder) -> None:
    folder.copy("misleading")
    folder.edit("Parcel.cfg", "PROPERTY Arrives", "")
    assert folder.verify("infer Parcel.tla") == 11
    Path("Parcel.cfg").unlink()
    assert folder.verify("infer Parcel.tla -p NeverArrives") == 11
    folder.edit("Parcel.tla", "SF_place(Deliver)", "WF_place(Deliver)")  # Return disables it again and again
    assert folder.verify("infer Parcel.tla -p NeverArrives") == 0


@pytest.mark.parametrize(("steps", "warned"), [("Tick", True), ("Tick \\/ Finish(1)", False)])
def test_fairness_outside_next_is_named_under_a_constraint(folder: Folder, steps: str, warned: bool) -> None:
    body = f"""VARIABLES done, n
Finish(i) == done = 0 /\\ done' = i /\\ n' = n
Tick == n' = n + 1 /\\ done' = done
Spec == done = 0 /\\ n = 0 /\\ [][{steps}]_<<done, n>> /\\ \\A i \\in {{1}} : WF_done(n >= 0 /\\ Finish(i))
Ends == <>(done = 1)
Few == n < 3"""
    folder.module("M", body, "SPECIFICATION Spec PROPERTY Ends CONSTRAINT Few")
    assert (folder.gate() == 0) != warned
    assert ("Next does not allow it" in folder.output) == warned


@pytest.mark.usefixtures("costly_iterations")
@pytest.mark.parametrize(("size", "said"), [(95, "Next does not allow it"), (500, "too long to check")])
def test_costly_fairness_is_not_skipped_silently(folder: Folder, size: int, said: str) -> None:
    body = f"""VARIABLE x
Leave == x = 1 /\\ (\\A i, j \\in 1..{size} : i + j > x) /\\ x' = 7
Spec == x = 0 /\\ [][x' = x + 1]_x /\\ WF_x(x' = x + 1) /\\ SF_x(Leave)
Few == x < 2
Small == x < 9"""
    folder.module("M", body, "SPECIFICATION Spec INVARIANT Small CONSTRAINT Few")
    assert folder.verify("check M.tla") == 11
    assert said in " ".join(folder.output.split())


@pytest.mark.parametrize(
    ("temporal", "code", "said"),
    [
        ("SF_x(x' = x + 7)", 11, "Next does not allow it"),
        ("SF_x((\\A i, j \\in 1..500 : i + j > x) /\\ x' = x + 7)", 11, "too long to check"),
        ("<>(x < 0)", 11, "no fair behaviour was found"),
        ("WF_x(x' = x + 1) /\\ WF_x(x >= 3000 /\\ x' = 0)", 11, "no fair behaviour was found"),
        ("WF_x(x' = x + 1)", 0, ""),
    ],
)
def test_fairness_is_checked_without_a_model_and_with_infinitely_many_states(
    folder: Folder, request: pytest.FixtureRequest, temporal: str, code: int, said: str
) -> None:
    if said == "too long to check":
        request.getfixturevalue("costly_iterations")
    body = f"VARIABLE x\nSpec == x = 0 /\\ [][x' = x + 1]_x /\\ {temporal}\nLive == <>(x = 0)"
    folder.module("M", f"{body}\nOk == x = 0 /\\ [][x' = x + 1]_x")
    assert folder.verify("infer M.tla -p Live") == code
    assert said in folder.output
    assert ("small instances" in folder.output) == bool(said)
    # A safety property needs only some fair behaviour, and WF of a step of Next allows one.
    assert folder.verify("infer M.tla -p Ok") == (0 if temporal.startswith("WF") else 11)


def test_an_infinite_choice_does_not_excuse_fairness_outside_next(folder: Folder) -> None:
    body = r"""VARIABLE x
Spec == x = 0 /\ [][\E n \in Nat : x' = n]_x /\ WF_x(x' = -1)
Live == <>(x = 0)"""
    folder.module("M", body)
    assert folder.verify("infer M.tla -p Live") == 11
    assert "Next does not allow it" in folder.output


def test_fairness_that_only_one_process_can_satisfy_leaves_a_doubt(folder: Folder) -> None:
    body = r"""CONSTANT P
VARIABLE x
Spec == x = {} /\ [][\E p \in P : x = {} /\ x' = {p}]_x /\ \A p \in P : WF_x(x' = x \cup {p})
Live == \A p \in P : <>(p \in x)"""
    folder.module("M", body)
    assert folder.verify("infer M.tla -p Live") == 11
    assert "no behaviour satisfies the fairness" in folder.output


@pytest.mark.parametrize("asked", ["Live", "Asked CONSTANT Safe <- Live"])
def test_fairness_that_fails_beyond_a_constraint_is_found_for_liveness(folder: Folder, asked: str) -> None:
    body = r"""VARIABLE x
Next == x < 10 /\ x' = x + 1
Spec == x = 0 /\ [][Next]_x /\ WF_x(Next) /\ WF_x(x = 10 /\ x' = -1)
Few == x < 5
Safe == [](x >= 0)
Asked == Safe
Live == <>(x = -1)"""
    folder.module("M", body, f"SPECIFICATION Spec PROPERTY {asked} CONSTRAINT Few")
    assert folder.verify("check M.tla") == 11
    assert "no behaviour satisfies the fairness" in folder.output


@pytest.mark.parametrize("temporal", ["WF_t(t' = t * 2)", "<>(t > 1)"])
def test_the_check_of_fairness_reports_no_overflow_beyond_a_constraint(folder: Folder, temporal: str) -> None:
    body = f"VARIABLE t\nSpec == t = 1 /\\ [][t' = 2 * t]_t /\\ {temporal}\nFew == t < 20\nOk == <>(t > 1)"
    folder.module("M", body, "SPECIFICATION Spec PROPERTY Ok CONSTRAINT Few")
    assert folder.verify("check M.tla") == 0
    assert "two-readings" not in folder.output


@pytest.mark.slow
def test_a_placeholder_for_the_naturals_does_not_make_a_model_pass(folder: Folder) -> None:
    """TLC 2.15 uses its own arithmetic whatever this file says (findings/tlc-own-naturals.sh)."""
    Path("Naturals.tla").write_text("---- MODULE Naturals ----\nm + n == m\n====", encoding="utf-8")
    body = "EXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == x' = x + 1\nOk == x # 2"
    Path("M.tla").write_text(f"---- MODULE M ----\n{body}\n====", encoding="utf-8")
    Path("M.cfg").write_text("INIT Init NEXT Next INVARIANT Ok", encoding="utf-8")
    for command in ("check M.tla", "infer M.tla"):
        assert folder.verify(f"{command} --max-states 1000") == 10


def test_a_proof_does_not_shorten_the_search_for_an_error_behind_a_view(folder: Folder) -> None:
    body = r"""VARIABLES x, n
Init == x = 0 /\ n = 0
Next == x' = 1 - x /\ n' = (IF n = 700 THEN <<1>>[n] ELSE n + 1)
Ok == x \in {0, 1}
View == x"""
    folder.module("M", body, "INIT Init NEXT Next INVARIANT Ok VIEW View CHECK_DEADLOCK FALSE")
    assert folder.verify("infer M.tla") == 10
    assert "after 700 steps" in folder.output
