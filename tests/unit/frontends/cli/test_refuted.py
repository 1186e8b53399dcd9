"""What a model of an exact query helps to refute, through the installed command."""

import json
import subprocess
from pathlib import Path

import pytest

pytestmark = pytest.mark.mostly_slow(2)

MODULE = r"""---- MODULE Meter ----
EXTENDS Integers
VARIABLE n
Inv == n \in Nat /\ n < 5000
Count == n' = n + 3
THEOREM Kept == Inv /\ Count => Inv' BY DEF Inv, Count
THEOREM Square == \A k \in Nat : k * k # 289 OBVIOUS
THEOREM Opaque == Inv => n < 6000 OBVIOUS
THEOREM Holds == Inv /\ Count => n' < 5003 BY DEF Inv, Count
====
"""


QUICK = ("--no-cache", "--budget", "0.1")


@pytest.fixture
def meter(tmp_path: Path) -> Path:
    (tmp_path / "Meter.tla").write_text(MODULE, encoding="utf-8")
    return tmp_path


def verify(loaded: str, folder: Path, *words: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [loaded, *words], cwd=folder, capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL
    )


@pytest.mark.slow
def test_a_step_that_only_a_model_refutes_is_refuted(loaded: str, meter: Path) -> None:
    said = verify(loaded, meter, "check", "Meter", "--output-format", "json", *QUICK)
    assert said.returncode == 10
    found = {o["id"]: o["verdict"] for o in _obligations(json.loads(said.stdout))}
    assert found == {
        "Meter!Kept/goal": "refuted",
        "Meter!Square/goal": "refuted",
        "Meter!Opaque/goal": "unknown",
        "Meter!Holds/goal": "proved",
    }


def test_its_values_are_shown(loaded: str, meter: Path) -> None:
    shown = verify(loaded, meter, "all", *QUICK).stdout
    assert "n' = 5000   (was 4997)" in shown
    assert "at k = 17" in shown


def _obligations(document: object) -> list[dict[str, str]]:
    """The objects of the document that are about an obligation."""
    if isinstance(document, list):
        return [o for d in document for o in _obligations(d)]
    if not isinstance(document, dict):
        return []
    own = [document] if str(document.get("id", "")).endswith("/goal") and "verdict" in document else []
    return own + [o for d in document.values() for o in _obligations(d)]


@pytest.mark.slow
def test_explain_shows_the_values(loaded: str, meter: Path) -> None:
    said = verify(loaded, meter, "explain", "Meter!Kept", "--tla", "Shown.tla", *QUICK)
    assert said.returncode == 10
    assert "Shown.tla was not written" in said.stdout and not (meter / "Shown.tla").exists()
    assert "not inductive: this state satisfies Inv, and Count leads to one that does not" in said.stdout
    assert "n = 4997" in said.stdout
    assert "n' = 5000   (was 4997)" in said.stdout
    said = verify(loaded, meter, "explain", "Meter!Opaque", *QUICK)
    assert said.returncode == 11 and "because a citation suffices" in said.stdout
    assert "add: DEF Inv" in said.stdout


@pytest.mark.slow
def test_the_counterexample_is_written_before_it_is_shown(loaded: str, meter: Path) -> None:
    command = [loaded, "explain", "Meter!Kept", "--itf", "trace.json", *QUICK]
    with subprocess.Popen(command, cwd=meter, stdout=subprocess.PIPE, text=True) as running:
        assert running.stdout is not None
        lines = iter(running.stdout.readline, "")
        assert any(line.startswith("not inductive") for line in lines)
        assert json.loads((meter / "trace.json").read_text(encoding="utf-8"))["states"]
        running.stdout.read()
    assert running.returncode == 10


def test_a_value_of_thousands_of_digits_does_not_end_the_report(loaded: str, tmp_path: Path) -> None:
    (tmp_path / "Huge.tla").write_text(
        r"""---- MODULE Huge ----
EXTENDS Integers
RECURSIVE Pow(_)
Pow(n) == IF n = 0 THEN 1 ELSE 1000000000000000 * Pow(n - 1)
THEOREM ASSUME NEW k \in 0..1 PROVE Pow(300) = k BY DEF Pow
====
""",
        encoding="utf-8",
    )
    command = [loaded, "all", "Huge.tla", "--budget", "0.1"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 10, done.stderr
