"""The shortcuts for fair actions apply only to parts of Next."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.mostly_slow(4)


def check(folder: Path, body: str, settings: str = "") -> int:
    (folder / "M.tla").write_text(f"---- MODULE M ----\nEXTENDS Integers, TLC\n{body}\n====\n")
    (folder / "M.cfg").write_text(f"SPECIFICATION Spec PROPERTY P CHECK_DEADLOCK FALSE {settings}")
    return run(["check", str(folder / "M.tla"), "--jobs", "1"])


@pytest.mark.parametrize("fair", ["WF_x(Go(2))", r"WF_x(x >= 0 /\ Go(2))", r"\A n \in {1, 2} : WF_x(Go(n))"])
def test_fairness_with_other_arguments_may_leave_no_behaviour(tmp_path: Path, fair: str) -> None:
    body = rf"""VARIABLE x
Go(n) == x' = x + n
Spec == x = 0 /\ [][\E n \in {{1}} : Go(n)]_x /\ {fair}
P == <>(x = -7)
Small == x < 5"""
    assert check(tmp_path, body, "CONSTRAINT Small") == 11


def test_fairness_for_one_argument_hides_no_violation_of_safety(tmp_path: Path) -> None:
    body = r"""VARIABLE x
Go(n) == x' = x + n
Spec == x = 0 /\ [][\E n \in {1, 2} : Go(n)]_x /\ WF_x(Go(1))
P == ~<>(x = 3)
Small == x < 10"""
    assert check(tmp_path, body, "CONSTRAINT Small") == 10


@pytest.mark.parametrize("fair", [r"x >= 0 /\ Go(1)", "x' = x + 1"])
@pytest.mark.parametrize(
    ("formula", "code"),
    [("~<>(x = 3)", 11), ("~<>(x = 10)", 11), (r"\A k \in {3} : [][x' # k]_x", 11), ("~<>(x = -1)", 0)],
)
def test_a_constraint_that_cuts_off_all_fair_behaviours_hides_no_bad_state(
    tmp_path: Path, fair: str, formula: str, code: int, capsys: pytest.CaptureFixture[str]
) -> None:
    body = rf"""VARIABLE x
Go(n) == x' = x + n
Spec == x = 0 /\ [][\E n \in {{1, 2}} : Go(n)]_x /\ WF_x({fair})
P == {formula}
Small == x < 10"""
    assert check(tmp_path, body, "CONSTRAINT Small") == code
    assert ("a trace violates it" in capsys.readouterr().out) == bool(code)


@pytest.mark.slow
def test_a_proof_shows_that_a_bad_trace_has_no_continuation(tmp_path: Path) -> None:
    body = r"""VARIABLE x
Spec == x = 0 /\ [][x' = x + 1]_x /\ [](x # 3)
P == ~<>(x = 3)
Small == x < 10"""
    assert check(tmp_path, body, "CONSTRAINT Small") == 11
    assert run(["infer", str(tmp_path / "M.tla"), "--jobs", "1"]) == 0


def test_a_state_without_a_fair_continuation_is_no_violation_and_no_pass(tmp_path: Path) -> None:
    body = r"""VARIABLE x
Go(a, b) == x = a /\ x' = b
Spec == x = 0 /\ [][Go(0, 1) \/ Go(0, 2)]_x /\ WF_x(x # 5 /\ Go(1, 3))
P == ~<>(x = 1)"""
    assert check(tmp_path, body) == 11


@pytest.mark.parametrize(
    "faulty", [r"""Assert(y' # 3, "bad") /\ y' = 7 /\ x' = x""", r'''x' = x /\ y' = "a"''', 'Set("a")']
)
def test_an_action_of_a_property_is_evaluated_on_late_steps(tmp_path: Path, faulty: str) -> None:
    body = rf"""VARIABLES x, y
v == <<x, y>>
Up == x < 900 /\ x' = x + 1 /\ y' = y
Set(n) == x' = x /\ y' = n
Spec == x = 0 /\ y = 0 /\ [][Up \/ \E n \in 0..4 : Set(n)]_v /\ WF_v(Up)
P == ~[]<><<x = 900 /\ {faulty}>>_v"""
    assert check(tmp_path, body) == 11
