"""A repair makes no false statement true, and the gate sees no new meaning where there is none."""

import re
from pathlib import Path
from typing import Any

import pytest

pytestmark = pytest.mark.mostly_slow(6)

Folder = Any


def text_of(name: str) -> str:
    return Path(name).read_text(encoding="utf-8")


def test_a_new_name_is_not_captured(folder: Folder) -> None:
    folder.copy("disagreements/13-*")
    assert folder.verify("repair Crate.tla --rename N=n --write") == 11
    assert r"\A n1 \in Load : n1 <= n BY" in text_of("Crate.tla")


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (
            r"THEOREM T == ASSUME NEW n \in Nat PROVE n = N",
            r"THEOREM T == ASSUME NEW n1 \in Nat PROVE n1 = n",
        ),
        ("THEOREM T == LET n == 1 IN n = N", "THEOREM T == LET n1 == 1 IN n1 = n"),
        ("Is(n) == n = N\nTHEOREM T == Is(1)", "Is(n1) == n1 = n\nTHEOREM T == Is(1)"),
        (r"THEOREM T == N = 0 \/ \A n \in 1..N : n = N", r"THEOREM T == n = 0 \/ \A n1 \in 1..n : n1 = n"),
        (r"THEOREM T == {n \in 1..n : n = N} = {}", r"THEOREM T == {n1 \in 1..n : n1 = n} = {}"),
    ],
)
def test_each_binder_keeps_its_variable(folder: Folder, before: str, after: str) -> None:
    folder.module("Spec", "CONSTANT n")
    folder.module("Proof", f"EXTENDS Spec\n{before}")
    assert folder.verify("repair Proof.tla --rename N=n --write") == 11
    assert after in text_of("Proof.tla")


def test_a_new_name_is_not_taken_for_a_definition_of_the_proof(folder: Folder) -> None:
    folder.module("Spec", "CONSTANT Most")
    folder.module("Proof", "EXTENDS Spec\nMost == 3\nTHEOREM T == N = Most BY DEF Most")
    assert folder.verify("repair Proof.tla --rename N=Most --write") != 0
    assert "Most = Most " not in text_of("Proof.tla")


def test_renamings_happen_at_once(folder: Folder) -> None:
    folder.module("Spec", "CONSTANTS B, C")
    folder.module("Proof", "EXTENDS Spec\nTHEOREM T == A = B OBVIOUS")
    assert folder.verify("repair Proof.tla --rename A=B --rename B=C --write") == 11
    assert "T == B = C" in text_of("Proof.tla")


def test_a_false_theorem_stays(folder: Folder) -> None:
    folder.copy("disagreements/14-*")
    before = text_of("StairProof.tla")
    assert folder.verify("ledger check") == 10
    assert "the property Low is now false" in folder.output
    assert folder.verify("repair StairProof.tla --write") == 10
    assert "1. Jump: step' = 9" in folder.output and text_of("StairProof.tla") == before


@pytest.mark.slow
def test_a_theorem_about_another_specification_is_tested_with_the_models_constants(folder: Folder) -> None:
    body = r"""CONSTANT N
ASSUME N \in Nat
VARIABLE x
Spec == x = 0 /\ [][x' = x]_x
Move == x < N /\ x < 40 /\ x' = x + 1
Other == x = 0 /\ [][Move]_x
Low == x \in 0..40"""
    folder.module("M", body, "SPECIFICATION Spec INVARIANT Low CONSTANT N = 50 CHECK_DEADLOCK FALSE")
    assert folder.verify("infer M.tla --spec Other --write") == folder.gate() == 0
    before = text_of("MProof.tla")
    folder.edit("M.tla", " /\\ x < 40", "")
    assert folder.verify("ledger check") == 10
    assert "Low is now false, after 41 steps" in folder.output
    assert folder.verify("repair --write") == 10
    assert text_of("MProof.tla") == before


@pytest.mark.slow
def test_a_comment_above_an_assertion_changes_no_meaning(folder: Folder) -> None:
    folder.copy("everyday/pool")
    folder.module("Used", "EXTENDS ConnPool, TLAPS\nTHEOREM Spec => Init BY DEF Spec")
    assert folder.gate() == 0
    lines = text_of("comment.diff").split("\n")
    removed, added = ([line[1:] for line in lines if re.match(rf"\{sign}[^+-]", line)] for sign in "-+")
    folder.edit("ConnPool.tla", "CONSTANTS Clients", f"{added[0]}\nCONSTANTS Clients")
    for old, new in zip(removed, added[1:], strict=True):
        folder.edit("ConnPool.tla", old, new)
    assert folder.verify("ledger check") == 0
    assert "nothing differs" in folder.output and "Terminating" not in folder.output
    folder.edit("ConnPool.tla", "Assert(conn[self] \\in open", "Assert(conn[self] \\in Conns")
    assert folder.verify("ledger check") == 13


@pytest.mark.slow
def test_the_proof_for_a_toolbox_model_extends_the_specification(folder: Folder) -> None:
    folder.module(
        "Pair",
        "CONSTANT N\nVARIABLES x, y\nNext == x < N /\\ x' = x + 1 /\\ y' = y + 1\n"
        "Spec == x = 0 /\\ y = 0 /\\ [][Next]_<<x, y>>\nOk == x <= N",
    )
    settings = "SPECIFICATION Spec CONSTANT N <- const_170000000000002000 INVARIANT Ok CHECK_DEADLOCK FALSE"
    folder.module("MC", "EXTENDS Pair\nconst_170000000000002000 == 3", settings)
    assert folder.verify("infer MC.tla --write") == 0
    assert "EXTENDS Pair," in text_of("PairProof.tla")
    folder.edit("Pair.tla", "x < N", "y < N")  # now the proof needs a lemma
    assert folder.verify("repair PairProof.tla --write") == 0
    assert not re.search("EXTENDS.*MC", text_of("PairProof.tla"))
    assert folder.verify("ledger update") == 0
    assert "1 check: 1 proved" in folder.output
    proof = text_of("PairProof.tla")
    Path("Pair.cfg").write_text("SPECIFICATION Spec CONSTANT N = 2 INVARIANT Ok CHECK_DEADLOCK FALSE")
    assert folder.verify("infer Pair.tla --write") == 0
    assert text_of("PairProof.tla") == proof and Path("PairModelProof.tla").exists()
    folder.edit("MC.tla", "== 3", "== 3\ninv_170000000000003000 == x >= 0")
    folder.edit("MC.cfg", "INVARIANT Ok", "INVARIANT Ok inv_170000000000003000")
    assert folder.verify("infer MC.tla --property inv_170000000000003000 --write") == 0
    assert "[]inv_170000000000003000" in text_of("PairProof.tla") and "OkHolds" in text_of("PairProof.tla")


@pytest.mark.slow
def test_a_toolbox_model_may_have_any_name(folder: Folder) -> None:
    folder.module("Bit", "CONSTANT N\nVARIABLE x\nSpec == x = 0 /\\ [][x' = 1]_x\nOk == x \\in {0, 1}")
    settings = "SPECIFICATION Spec CONSTANT N <- const_170000000000002000 INVARIANT Ok"
    folder.module("Small", "EXTENDS Bit\nconst_170000000000002000 == 3", settings)
    assert folder.verify("infer Small.tla --write") == 0
    assert "EXTENDS Bit," in text_of("BitProof.tla")


@pytest.mark.slow
def test_the_proof_of_another_model_is_never_replaced(folder: Folder) -> None:
    body = "VARIABLE x\nSpec == x = 0 /\\ [][x' = 1]_x\nOk == x \\in {0, 1}"
    for name in ("Bit", "BitModel"):
        folder.module(name, body, "SPECIFICATION Spec INVARIANT Ok")
    folder.module("BitProof", "EXTENDS Bit")
    assert folder.verify("infer BitModel.tla --write") == 0
    proof = text_of("BitModelProof.tla")
    assert folder.verify("infer Bit.tla --write") != 0
    assert text_of("BitModelProof.tla") == proof


@pytest.mark.slow
def test_two_models_with_one_name(folder: Folder) -> None:
    for name, top in (("one", 3), ("two", 4)):
        body = f"VARIABLE x\nNext == x' = (x + 1) % {top}\nSpec == x = 0 /\\ [][Next]_x\nOk == x \\in 0..3"
        folder.module(f"{name}/Ring", body)
        folder.module(f"{name}/MC", "EXTENDS Ring", "SPECIFICATION Spec INVARIANT Ok")
        assert folder.verify(f"infer {name}/MC.tla --write") == 0
    assert folder.gate() == folder.verify("ledger update") == folder.verify("ledger check two") == 0
    assert sorted(f.name for f in Path("ledgers").glob("*.json")) == ["MCProof.json", "two.MCProof.tla.json"]
    for name in ("one", "two"):  # each ledger guards its own module
        folder.edit(f"{name}/MCProof.tla", "BY DEF IndInv\n", "OMITTED\n")
        assert folder.verify("ledger check") == 13
        assert f"{name}/MCProof.tla" in folder.output
        folder.edit(f"{name}/MCProof.tla", "OMITTED\n", "BY DEF IndInv\n")


@pytest.mark.slow
def test_a_toolbox_model_beside_another(folder: Folder) -> None:
    for name in ("a", "b"):
        folder.copy("everyday/lease", name)
        assert folder.verify(f"infer {name}/MC.tla -p TypeOK --write") == 0
    assert folder.gate() == 0


@pytest.mark.parametrize(
    ("outer", "inner", "statement", "code"),
    [
        ("One == 1", "Cap == 0\nOne == 1", "J!Cap = One", 11),
        ("Cap == 0\nOne == 1", "One == 1", "J!One = Cap", 11),
        ("One == 1", "One == 1", "J!One = One", 0),
    ],
)
def test_a_renaming_spares_the_same_name_in_another_module(
    folder: Folder, outer: str, inner: str, statement: str, code: int
) -> None:
    folder.module("Outer", f"EXTENDS Integers\n{outer}")
    folder.module("Inner", f"EXTENDS Integers\n{inner}")
    folder.module("P", "EXTENDS Outer\nJ == INSTANCE Inner\nTHEOREM T == J!Cap = Cap\nBY DEF J!Cap, Cap")
    assert folder.verify("repair P.tla --rename Cap=One --write --budget 0.1") == code
    assert f"THEOREM T == {statement}\n" in Path("P.tla").read_text(encoding="utf-8")
