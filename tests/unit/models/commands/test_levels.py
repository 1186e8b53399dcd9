"""Models that read ``TLCGet("level")``, and other ways in which ``verify check`` could skip a violation."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.mostly_slow(4)

MUTUAL = r"""
VARIABLES x, y
RECURSIVE A(_), B(_)
A(n) == IF n > 0 THEN B(n - 1) ELSE TLCGet("level")
B(n) == A(n)
Init == x = 0 /\ y = 0
Next == x < 9 /\ x' = x + 1 /\ y' = y
First == A(y) > 0
Inv == B(y) < 4
"""
WIDE = r"""
VARIABLES x, y, z
Init == x = 0 /\ y = 0 /\ z = 0
Next == \/ x' \in 0..45 /\ UNCHANGED <<y, z>>
        \/ y' \in 0..45 /\ UNCHANGED <<x, z>>
        \/ z' = RandomElement({0}) /\ UNCHANGED <<x, y>>
First == TRUE
Inv == TLCGet("level") < 10
"""
IN_DOMAIN = r"""
VARIABLE x
Init == x = 0
Next == \E k \in {j \in 1..9 : j = TLCGet("level")} : x < 6 /\ x' = k
First == TRUE
Inv == x # 4
"""
PASSED = r"""
VARIABLES x, y
Init == x = 0 /\ y = 0
Next == x < 6 /\ x' = x + 1 /\ UNCHANGED y
Call(F(_), a) == F(a)
First == TLCGet("level") < 20
Inv == y + Call(TLCGet, "level") < 4
"""
LARGE = r"""---- MODULE M ----
EXTENDS Naturals
CONSTANT N
VARIABLE x
Large == N > 10
ASSUME N \in Nat /\ Large
Init == x = 0
Next == x' = (x + 1) % 6
Any == TRUE
Inv == x < N
====
"""
THEOREM = "THEOREM Easy == TRUE OBVIOUS\n"


def check(text: str, folder: Path, monkeypatch: pytest.MonkeyPatch, selector: str = "M.cfg") -> int:
    monkeypatch.chdir(folder)
    Path("M.tla").write_text(f"---- MODULE M ----\nEXTENDS Naturals, TLC{text}====\n", encoding="utf-8")
    Path("M.cfg").write_text(
        "INIT Init NEXT Next INVARIANTS First Inv CHECK_DEADLOCK FALSE", encoding="utf-8"
    )
    return run(["check", selector, "--jobs", "1"])


def test_the_level_is_read_through_mutual_recursion(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    assert check(MUTUAL, tmp_path, monkeypatch) == 10


@pytest.mark.slow
def test_a_long_random_walk_does_not_raise_the_level(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    assert check(WIDE, tmp_path, monkeypatch) == 0


def test_a_domain_that_tlc_evaluates_only_once_gets_a_warning(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    assert check(IN_DOMAIN, tmp_path, monkeypatch) == 10
    assert "only once" in "".join(capsys.readouterr())


def test_the_level_is_read_through_an_operator_argument(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert check(PASSED, tmp_path, monkeypatch) == 10


@pytest.mark.parametrize("selector", ["M", "M*"])
def test_the_name_of_a_module_selects_its_model_in_any_folder(
    selector: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (folder := tmp_path / "spec").mkdir()
    assert check(MUTUAL + THEOREM, folder, monkeypatch, selector) == 10
    monkeypatch.chdir(tmp_path)
    assert run(["check", selector, "--jobs", "1"]) == 10


def test_a_theorem_with_the_name_of_a_module_selects_no_model(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert check(MUTUAL, tmp_path, monkeypatch) == 10
    Path("P.tla").write_text("---- MODULE P ----\nTHEOREM M == TRUE OBVIOUS\n====\n", encoding="utf-8")
    assert run(["check", "P.tla", "M", "--jobs", "1"]) == 0


def test_a_module_without_theorems_can_be_selected_by_name(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert check(PASSED.replace("< 4", "< 40"), tmp_path, monkeypatch, "M") == 0
    Path("M.cfg").unlink()
    assert run(["check", "M", "--jobs", "1"]) == 12
    Path("P.tla").write_text(f"---- MODULE P ----\n{THEOREM}====\n", encoding="utf-8")
    assert run(["check", "M", "P", "--jobs", "1"]) == 12
    assert run(["prove", "M", "P", "--jobs", "1"]) == 12


def test_a_replaced_assumption_without_small_constants_keeps_the_violation(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("M.tla").write_text(LARGE, encoding="utf-8")
    Path("M.cfg").write_text(
        "INIT Init NEXT Next INVARIANT Inv CONSTANTS N = 3 Large <- Any", encoding="utf-8"
    )
    assert run(["infer", "M.cfg", "--jobs", "1"]) == 10
