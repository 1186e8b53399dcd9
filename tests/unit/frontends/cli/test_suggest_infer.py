"""Where an invariant is not inductive, one line says how to ask ``verify infer`` for what it lacks."""

from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.mostly_slow(4)

MODULE = r"""---- MODULE Lock ----
CONSTANT Proc
VARIABLES busy, free
Init == busy = {} /\ free = TRUE
Enter(p) == free = TRUE /\ busy' = busy \cup {p} /\ free' = FALSE
Leave(p) == p \in busy /\ busy' = busy \ {p} /\ free' = TRUE
Next == \E p \in Proc : Enter(p) \/ Leave(p)
Mutex == busy \in SUBSET Proc /\ free \in BOOLEAN /\ \A p, q \in busy : p = q
THEOREM Kept == Mutex /\ Next => Mutex'
  BY DEF Mutex, Next, Enter, Leave
====
"""


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("", "", "verify infer Lock.tla --property Mutex searches for lemmas that make Mutex inductive"),
        (r"free = TRUE /\ busy'", "busy'", "Mutex is false after 2 steps of Init, Next"),
        ("Init ==", "Start ==", ""),
    ],
    ids=["true", "false in a reachable state", "no specification"],
)
def test_one_line_where_it_can_help(
    old: str,
    new: str,
    expected: str,
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "Lock.tla").write_text(MODULE.replace(old, new, 1), encoding="utf-8")
    assert run(["all", "Lock.tla", "--jobs", "1"]) == 10
    hints = [line for line in capsys.readouterr().out.splitlines() if line.startswith("hint: ")]
    assert [h.startswith(f"hint: {expected}") for h in hints] == [True] * bool(expected)


def test_explain_says_it_too(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "Lock.tla").write_text(MODULE, encoding="utf-8")
    assert run(["explain", "Lock!Kept", "--jobs", "1"]) == 10
    said = capsys.readouterr().out
    assert "the starting state is unreachable" in said
    assert "hint: verify infer Lock.tla --property Mutex" in said
