"""Where the proof of a step does not cite the step's own assumptions, that is what is told."""

import json
import subprocess
from pathlib import Path
from typing import Any

import pytest

MODULE = r"""---- MODULE Own ----
EXTENDS Integers, TLAPS
CONSTANTS P(_), Q(_)
VARIABLE x
Up == x' = x + 1
THEOREM T == TRUE
<1>a. ASSUME x \in Nat, Up PROVE x' > 0
  BY DEF Up
<1>b. ASSUME NEW z, P(z) PROVE \E y : P(y)
  OBVIOUS
<1>c. ASSUME NEW z, P(z), Q(z) PROVE \E y : P(y) /\ Q(y)
  OBVIOUS
<1>d. ASSUME x \in Nat, Up PROVE x' > 0
  OBVIOUS
<1>e. CASE x = 3
  <2>1. x # 4 OBVIOUS
  <2> QED OBVIOUS
<1>f. ASSUME NEW k \in Nat, x = k, Up PROVE x' = k + 2
  BY DEF Up
<1> QED OBVIOUS
====
"""


@pytest.fixture
def output(loaded: str, tmp_path: Path) -> dict[str, Any]:
    """What ``verify explain`` says of each step."""
    (tmp_path / "Own.tla").write_text(MODULE, encoding="utf-8")
    done = subprocess.run(
        [loaded, "explain", "Own", "--json", "--no-cache", "--budget", "0.1"],
        cwd=tmp_path, capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert done.returncode == 10, done.stderr
    return {e["step"].partition("!T!")[2]: e for e in json.loads(done.stdout)["explanations"]}


def test_the_step_is_to_be_cited(output: dict[str, Any]) -> None:
    for name in ("<1>a", "<1>b", "<1>c", "<1>d"):
        assert f"the assumptions of {name} are not used: cite {name}" in output[name]["text"]
        assert output[name]["missing"]["facts"] == [name] and not output[name]["missing"]["unproved"]
        assert "all assumptions hold" not in output[name]["text"]
    assert output["<1>a"]["missing"]["definitions"] == []
    assert output["<1>d"]["missing"]["definitions"] == ["Up"]
    assert "cite <1>e" in output["<1>e!<2>1"]["text"]


def test_a_false_step_is_refuted_without_advice_on_citations(output: dict[str, Any]) -> None:
    assert "not used" not in output["<1>f"]["text"]
    assert output["<1>f"]["verdict"] == "refuted" and output["<1>f"]["missing"] is None


def test_every_run_says_it(loaded: str, tmp_path: Path) -> None:
    (tmp_path / "Own.tla").write_text(MODULE, encoding="utf-8")
    said = subprocess.run(
        [loaded, "all", "--no-cache", "--budget", "0.1"],
        cwd=tmp_path, capture_output=True, text=True, check=False,
    ).stdout  # fmt: skip
    for name in ("<1>a", "<1>b", "<1>c"):
        assert f"the assumptions of {name} are not used: cite {name}" in said
