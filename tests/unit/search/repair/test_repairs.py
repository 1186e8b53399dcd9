"""Each kind of change gets its repair, and the repair is small."""

from pathlib import Path

import pytest
from lock_example import CANCEL, JOB, NO_GUARD, PICKY, PROOF, SPEC, changed, difference, write_lock

from tlaverify import api

pytestmark = pytest.mark.slow


def repaired(file: Path) -> api.ModuleRepair:
    """The repair, after the ordinary checker has proved its text."""
    result = api.repair(file, job=JOB)
    assert result.proved, (result.notes, result.errors, result.after)
    assert api.check(api.ModuleText(file, result.after), job=JOB).proved
    return result


def test_a_proof_that_holds_stays_as_it_is(tmp_path: Path) -> None:
    result = api.repair(write_lock(tmp_path), job=JOB)
    assert result.proved and result.after == PROOF and not result.changes


def test_a_new_action_gets_a_step_like_its_siblings(tmp_path: Path) -> None:
    assert difference(repaired(write_lock(tmp_path, CANCEL))) == [
        "+  <2>4. ASSUME NEW p \\in Proc, Cancel(p) PROVE Inv'",
        "+    BY <2>4 DEF Cancel",
        "-    BY <2>1, <2>2, <2>3 DEF Next",
        "+    BY <2>1, <2>2, <2>3, <2>4 DEF Next",
    ]


def test_a_new_action_with_other_parameters(tmp_path: Path) -> None:
    edit = ("Next == ", "Idle(n) == n > 0 /\\ UNCHANGED vars\nNext == (\\E n \\in 0..2 : Idle(n)) \\/ ")
    assert "<2>4. ASSUME NEW n \\in 0..2, Idle(n) PROVE Inv'" in repaired(write_lock(tmp_path, edit)).after


def test_the_step_of_a_removed_action_goes_and_its_comment_stays(tmp_path: Path) -> None:
    leave = next(line for line in SPEC.splitlines(keepends=True) if line.startswith("Leave"))
    result = repaired(write_lock(tmp_path, (leave, ""), (" \\/ Leave(p)", "")))
    assert "Leave" not in result.after and "(* Only one process was inside. *)" in result.after
    assert "BY <2>1, <2>3 DEF Next" in result.after


def test_renamings_are_followed_and_lists_stay_aligned(tmp_path: Path) -> None:
    result = repaired(write_lock(tmp_path, ("free", "available"), ("Leave", "Exit")))
    assert result.after == changed(
        PROOF,
        ("free \\in", "available \\in"),
        ("== free =>", "== available =>"),
        ("Leave", "Exit"),
        ("     /\\ TRUE", "          /\\ TRUE"),
    )


def test_a_new_definition_is_expanded(tmp_path: Path) -> None:
    edit = ('Enter(p) == pc[p] = "idle" /\\ free', 'May == free\nEnter(p) == pc[p] = "idle" /\\ May')
    assert difference(repaired(write_lock(tmp_path, edit)))[1:] == [
        "+    BY <2>1 DEF Enter, May  \\* the hard case"
    ]


def test_a_name_that_the_specification_takes_is_freed(tmp_path: Path) -> None:
    result = repaired(write_lock(tmp_path, ("Spec ==", "Held == ~free\nSpec ==")))
    assert result.after == changed(PROOF, ("Held", "Held1"), (" /\\ TRUE", "  /\\ TRUE"))


def test_an_auxiliary_invariant_gets_the_missing_lemma(tmp_path: Path) -> None:
    result = repaired(write_lock(tmp_path, PICKY))
    assert any(change.startswith("auxiliary invariant: added") for change in result.changes)
    assert "Inv == Types /\\ Mutex /\\ Held /\\ " in result.after


def test_a_false_lemma_is_dropped_and_listed(tmp_path: Path) -> None:
    proof = changed(
        PROOF,
        ("Inv == Types", 'Known == \\A p \\in Proc : pc[p] # "gone"\nInv == Known /\\ Types'),
        ("Inv, Types,", "Inv, Known, Types,"),
    )
    result = repaired(write_lock(tmp_path, CANCEL, proof=proof))
    assert "auxiliary invariant: dropped Known from Inv" in result.changes
    assert "\nKnown ==" in result.after and "Inv == Types /\\ Mutex /\\ Held\n" in result.after


def test_an_invariant_that_a_theorem_states_gets_support_and_keeps_its_meaning(tmp_path: Path) -> None:
    result = repaired(write_lock(tmp_path, PICKY, proof=changed(PROOF, ("[]Mutex", "[]Inv"))))
    assert "Inv == Types /\\ Mutex /\\ Held\n" in result.after
    assert "<1>2. ASSUME IndInv PROVE Inv /\\ [Next]_vars => Inv'" in result.after


@pytest.mark.parametrize(
    "configuration", ["SPECIFICATION Spec\nCONSTANT Proc = {a, b}\nINVARIANT Mutex\n", ""]
)
def test_a_false_property_gets_a_shortest_trace_and_no_edit(tmp_path: Path, configuration: str) -> None:
    result = api.repair(write_lock(tmp_path, CANCEL, NO_GUARD, configuration=configuration), job=JOB)
    (false,) = result.violations
    assert false.finding is not None and false.finding.violation is not None
    assert [action.name for action in false.finding.violation.trace.actions] == ["Enter", "Enter"]
    assert result.after == result.before and not result.proved


def test_a_false_check_without_a_theorem_prevents_the_repair(tmp_path: Path) -> None:
    stays = ("====", 'Stays == \\A p \\in Proc : pc[p] # "gone"\n====')
    configuration = "SPECIFICATION Spec\nCONSTANT Proc = {a, b}\nINVARIANTS Mutex Stays\n"
    result = api.repair(write_lock(tmp_path, CANCEL, stays, configuration=configuration), job=JOB)
    assert [v.check.name for v in result.violations] == ["Stays"] and result.after == result.before


def test_an_unfinished_repair_keeps_what_it_mended_and_the_open_step(tmp_path: Path) -> None:
    false = "THEOREM Odd == \\A n \\in Nat : n > 0\n  BY DEF Init \\* to do\n===="
    result = api.repair(write_lock(tmp_path, CANCEL, proof=changed(PROOF, ("====", false))), job=JOB)
    assert result.run is not None and not result.proved and not result.violations
    assert {t.outline.name: t.verdict for t in result.run.theorems} == {"Safety": "proved", "Odd": "refuted"}
    assert false in result.after and "DEF Cancel" in result.after


def test_a_cancelled_repair_returns_the_old_text(tmp_path: Path) -> None:
    token = api.Cancellation()
    job = api.Job(JOB.options, on_progress=lambda _: token.cancel(), token=token)
    result = api.repair(write_lock(tmp_path, CANCEL), job=job)
    assert result.after == PROOF and not result.proved


POOL = r"""---- MODULE Pool ----
EXTENDS Integers, TLAPS
VARIABLE n
Take(k) == n >= k /\ n' = n - k
Give(k) == n' = n + k
Double(k) == n' = 2 * n + k
Drain == n' = 0
Next == (\E k \in 1..3 : Take(k) \/ Give(k)) \/ NEW_ACTION
Spec == n = 0 /\ [][Next]_n
Inv == n \in Nat
LEMMA Step == Inv /\ Next => Inv'
<1>1. ASSUME Inv, Next PROVE Inv'
STEPS
<1> QED BY <1>1
===="""
CASES = r"""
  <2>2. CASE Take(k) BY <1>1, <2>2 DEF Take, Inv
  <2>3. CASE Give(k) BY <1>1, <2>3 DEF Give, Inv
  <2> QED BY <2>1, <2>2, <2>3"""


def repair_pool(folder: Path, action: str, steps: str) -> str:
    (folder / "Pool.tla").write_text(POOL.replace("NEW_ACTION", action).replace("STEPS", steps), "utf-8")
    result = repaired(folder / "Pool.tla")
    assert result.proved
    return result.after


@pytest.mark.parametrize(
    ("action", "listed", "added"),
    [
        (r"\E k \in 1..3 : Double(k)", r"Take(k) \/ Give(k)", r"Give(k) \/ Double(k)"),
        (r"\E k \in 4..5 : Double(k)", r"Take(k) \/ Give(k)", r"(\E k_1 \in 4..5 : Double(k_1))"),
        ("Drain", "\n    \\/ Take(k)\n    \\/ Give(k)\n", "Give(k)\n    \\/ Drain"),
    ],
)
def test_a_new_action_joins_a_list_of_actions(tmp_path: Path, action: str, listed: str, added: str) -> None:
    after = repair_pool(tmp_path, action, rf"  <2>1. PICK k \in 1..3 : {listed} BY <1>1 DEF Next{CASES}")
    assert added in after and "<2>2. CASE Take(k) BY <1>1, <2>2 DEF Take, Inv" in after


@pytest.mark.parametrize(
    ("false", "kept"),
    [(r"n' \in Nat /\ n' >= n - 3", True), (r"PICK d \in Nat : n' \in Nat /\ n' >= n - 3 + d", False)],
)
def test_a_proof_does_without_a_step_that_is_now_false(tmp_path: Path, false: str, kept: bool) -> None:
    steps = rf"""  <2>1. {false} BY <1>1 DEF Next, Take, Give, Inv \* small steps
  <2>2. n' \in Nat BY <2>1
  <2> QED BY <2>2 DEF Inv"""
    after = repair_pool(tmp_path, "Drain", steps)
    assert "n - 3" not in after and "small steps" in after
    assert ("<2> QED BY <2>2 DEF Inv" in after) == kept


@pytest.mark.parametrize(
    ("step", "lemma"),
    [("<2>2. n >= 0 OMITTED", ""), ("", "LEMMA Inv => n > 7 BY DEF Inv"), ("", "LEMMA n > 7 OMITTED")],
)
def test_a_false_step_stays_unless_the_module_is_then_proved(tmp_path: Path, step: str, lemma: str) -> None:
    steps = rf"""  <2>1. n' >= n - 3 /\ n' \in Nat BY <1>1 DEF Next, Take, Give, Inv
  {step}
  <2> QED BY <2>1 DEF Inv"""
    text = POOL.replace("NEW_ACTION", "Drain").replace("STEPS", steps).replace("====", f"{lemma}\n====")
    (tmp_path / "Pool.tla").write_text(text, encoding="utf-8")
    result = api.repair(tmp_path / "Pool.tla", job=JOB)
    assert not result.proved and "<2>1. n' >= n - 3" in result.after
