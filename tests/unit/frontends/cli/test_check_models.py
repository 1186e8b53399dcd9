"""``verify check`` explores TLC models, and exits with 0 only if every check has passed."""

import json
from pathlib import Path

import jsonschema
import pytest

from tlaverify.frontends.cli.start import run
from tlaverify.report.schemas import read_schema

pytestmark = pytest.mark.mostly_slow(4)

CLOCK = r"""---- MODULE Clock ----
EXTENDS Integers
VARIABLE n
Spec == n = 0 /\ [][n' = (n + 1) % 4]_n
Endless == n = 0 /\ [][n' = n + 1]_n
Faulty == n = 0 /\ [][n' = <<1>>[n + 1]]_n
Empty == n \in {} /\ [][n' = n]_n
Small == n < 4
Tiny == n < 2
Natural == n \in Nat
====
"""
PROOF = r"""---- MODULE ClockProof ----
EXTENDS Clock, TLAPS
LEMMA Step == Natural /\ [n' = n + 1]_n => Natural' BY DEF Natural
THEOREM Safe == Endless => []Natural
<1>1. n = 0 => Natural BY DEF Natural
<1> QED BY <1>1, Step, PTL DEF Endless
====
"""
GOOD, BAD = "SPECIFICATION Spec INVARIANT Small", "SPECIFICATION Spec INVARIANT Tiny"
ENDLESS = "SPECIFICATION Endless INVARIANT Natural CHECK_DEADLOCK FALSE"


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("Clock.tla").write_text(CLOCK, encoding="utf-8")


def verify(configuration: str, line: str) -> int:
    Path("Clock.cfg").write_text(configuration, encoding="utf-8")
    return run([*line.split(), "--jobs", "1", "--max-states", "50"])


@pytest.mark.parametrize(
    "line", ["Clock.tla", "Clock.cfg", "check .", "check *.tla", "check C*.cfg", "all", "all --only models"]
)
def test_each_way_to_select_a_model(line, capsys):
    assert verify(GOOD, line) == 0
    assert "  Small        true in all 4 states\n" in capsys.readouterr().out
    assert verify(BAD, line) == 10
    assert capsys.readouterr().out.startswith("Tiny is false in a reachable state, after 2 steps\n")


@pytest.mark.parametrize(
    ("configuration", "code"),
    [
        (ENDLESS, 11),
        ("SPECIFICATION Endless CHECK_DEADLOCK FALSE", 11),
        ("SPECIFICATION Empty INVARIANT Small", 11),
        ("SPECIFICATION Faulty INVARIANT Small", 10),
        ("SPECIFICATION Spec INVARIANT Unknown", 4),
        ("SPECIFICATON Spec", 4),
    ],
)
def test_a_model_that_is_not_settled_never_passes(configuration, code):
    Path("Clock_good.cfg").write_text(GOOD, encoding="utf-8")
    assert verify(configuration, "check Clock.tla") == code


@pytest.mark.parametrize(
    ("line", "code"),
    [
        ("check Clock.cfg Missing.cfg", 4),
        ("check Clock.cfg Missing.tla", 4),
        ("check Clock.cfg Missing.tla --only models", 12),
        ("check Clock.cfg Clock!Missing", 12),
        ("check Clock.cfg -k missing", 12),
        ("check Clock.cfg --only proofs", 12),
        ("check Clock.tla --only proofs", 12),
        ("check Clock.tla --only nothing", 2),
    ],
)
def test_a_good_model_does_not_hide_a_bad_selection(line, code):
    assert verify(GOOD, line) == code


def test_a_skipped_model_is_checked_only_if_it_is_named():
    Path("tlaverify.toml").write_text('skip_models = ["Clock.cfg"]', encoding="utf-8")
    assert (verify(BAD, "all"), verify(BAD, "check Clock.cfg")) == (12, 10)


def test_proofs_and_models_together(capsys):
    Path("ClockProof.tla").write_text(PROOF, encoding="utf-8")
    assert verify(ENDLESS, "all") == 0
    assert "Natural  proved by ClockProof!Safe; true in the first" in capsys.readouterr().out
    assert verify(ENDLESS, "all --only models") == 11
    assert verify(BAD, "all") == 10
    capsys.readouterr()
    for line in ("all --only proofs", "ClockProof!Step", "check Step ClockProof.tla", "check . -k Step"):
        assert verify(BAD, line) == 0
        assert "Tiny" not in capsys.readouterr().out


def test_every_report_has_the_violation(capsys):
    files = [f"report.{ending}" for ending in ("html", "xml", "sarif", "jsonl", "md")]
    assert verify(BAD, "check Clock.tla --json " + " ".join(f"--report {file}" for file in files)) == 10
    document = json.loads(capsys.readouterr().out)
    jsonschema.validate(document, read_schema("check"))
    assert (document["model_checks"][0]["check"], document["model_checks"][0]["effect"]) == (
        "Tiny",
        "violated",
    )
    assert all("Tiny" in Path(file).read_text(encoding="utf-8") for file in files)
    assert 'failures="1"' in Path("report.xml").read_text(encoding="utf-8")
