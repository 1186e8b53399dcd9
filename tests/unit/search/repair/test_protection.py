"""A repair changes no specification, assumption, property or statement of a person."""

from pathlib import Path

import pytest
from lock_example import CANCEL, JOB, PROOF, SPEC, changed, write_lock

from tlaverify import api

pytestmark = pytest.mark.mostly_slow(5)

MUTEX = SPEC.splitlines()[-2]


def test_a_removed_property_is_not_replaced_by_another(tmp_path: Path) -> None:
    file = write_lock(tmp_path, (MUTEX, "Trivial == free \\in BOOLEAN"), configuration="")
    result = api.repair(file, job=JOB)
    assert not result.proved and result.after == PROOF


def test_a_renamed_property_is_followed_only_if_the_user_says_so(tmp_path: Path) -> None:
    file = write_lock(tmp_path, ("Mutex", "Safe"), configuration="")
    assert api.repair(file, job=JOB).after == PROOF
    assert api.repair(file, rename={"Mutex": "Safe"}, job=JOB).after == PROOF.replace("Mutex", "Safe")
    (tmp_path / "Lock.cfg").write_text("SPECIFICATION Spec\nCONSTANT Proc = {a}\nINVARIANT Safe\n")
    assert api.repair(file, job=JOB).after == PROOF  # Safe might be another property, and Mutex gone


@pytest.mark.slow
def test_a_typing_error_in_a_proof_costs_no_text(tmp_path: Path) -> None:
    proof = changed(
        PROOF,
        ("Held == free =>", "Held == Cardinality({}) = 0 /\\ free =>"),
        ("\n" + " " * 16, "\n" + " " * 39),
    )
    result = api.repair(write_lock(tmp_path, proof=proof), job=JOB)
    assert "Held == Cardinality({}) = 0" in result.after and (result.proved or result.after == proof)


def test_a_typing_error_in_the_specification_is_left_alone(tmp_path: Path) -> None:
    proof = PROOF.partition("TLAPS\n")[2]
    text = changed(SPEC, ("Naturals", "Naturals, TLAPS"), ("====\n", proof), ("free = TRUE", "fre = TRUE"))
    result = api.repair(api.ModuleText(tmp_path / "Lock.tla", text), job=JOB)
    assert result.after == text and result.errors


@pytest.mark.parametrize("stated", ["[]Inv", "[](Mutex /\\ Known)"])
def test_an_invariant_that_a_theorem_states_is_never_weakened(tmp_path: Path, stated: str) -> None:
    proof = changed(
        PROOF,
        ("Inv == Types", 'Known == \\A p \\in Proc : pc[p] # "gone"\nInv == Known /\\ Types'),
        ("Inv, Types,", "Inv, Known, Types,"),
        ("[]Mutex", stated),
        ("Inv => Mutex", "Inv => Mutex /\\ Known"),
    )
    result = api.repair(write_lock(tmp_path, CANCEL, proof=proof), job=JOB)
    assert result.violations and result.after == proof


@pytest.mark.slow
def test_an_invariant_that_a_configuration_checks_is_not_auxiliary(tmp_path: Path) -> None:
    proof = changed(
        PROOF,
        ("Inv == Types", 'Known == \\A p \\in Proc : pc[p] # "gone"\nInv == Known /\\ Types'),
        ("Inv, Types,", "Inv, Known, Types,"),
    )
    file = write_lock(tmp_path, CANCEL, proof=proof)
    (tmp_path / "MC.tla").write_text("---- MODULE MC ----\nEXTENDS LockProof\n====\n")
    (tmp_path / "MC.cfg").write_text(
        "SPECIFICATION Spec\nCONSTANT Proc = {a}\nINVARIANT Inv\nCHECK_DEADLOCK FALSE\n"
    )
    result = api.repair(file, job=JOB)
    assert [v.check.name for v in result.violations] == ["Inv"] and result.after == proof


@pytest.mark.slow
def test_no_assumption_is_added_unasked(tmp_path: Path) -> None:
    edits = ("CONSTANT Proc", "CONSTANT Proc, Limit"), ("/\\ free /\\ ", "/\\ (free \\/ Limit < 0) /\\ ")
    configuration = "SPECIFICATION Spec\nCONSTANT Proc = {a, b} Limit = 2\nINVARIANT Mutex\n"
    file = write_lock(tmp_path, *edits, configuration=configuration)
    result = api.repair(file, job=JOB)
    assert not result.proved and "ASSUME Assum" not in result.after
    asked = api.repair(file, assume=["Limit \\in Nat"], job=JOB)
    assert asked.proved and "Limit \\in Nat" in asked.after


def test_an_unproved_lemma_is_not_cited(tmp_path: Path) -> None:
    text = (
        "---- MODULE M ----\nEXTENDS Naturals\nCONSTANT N\nLEMMA Gap == N \\in Nat OMITTED\n"
        "THEOREM T == N \\in Nat \\/ N = 7 OBVIOUS\n====\n"
    )
    assert api.repair(api.ModuleText(tmp_path / "M.tla", text), job=JOB).after == text
