"""A check does its cheap work first, and reports all that it has, with the theorems that it only cites."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from interrupts import call_at, press_ctrl_c

from tlaverify import api
from tlaverify.api.documents.check import check_document
from tlaverify.check.session.outcome.transcript import Circumstances
from tlaverify.report.formats import document
from tlaverify.report.not_proved import not_proved
from tlaverify.solvers.schedule.options import Options

BASE = r"""---- MODULE Base ----
EXTENDS Integers
LEMMA Wrong == \A n \in Nat : n < 2 OBVIOUS
LEMMA One == \A n \in Nat : n + 1 > 0 OBVIOUS
====
"""
MAIN = r"""---- MODULE Main ----
EXTENDS Base
LEMMA Two == \A n \in Nat : n + 2 > 1 BY One
LEMMA Uncited == \A n \in Nat : n + 3 > 1 OBVIOUS
THEOREM Good == \A n \in Nat : n + 4 > 1 BY Two
THEOREM Bad == \A n \in Nat : n + 5 > 1 BY Wrong, Two
====
"""


@pytest.fixture(autouse=True)
def _modules(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("Base.tla").write_text(BASE, encoding="utf-8")
    Path("Main.tla").write_text(MAIN, encoding="utf-8")


def check(
    theorem: str, on_progress: Callable[[str], None] = lambda _: None, **options: Any
) -> api.CheckResult:
    job = api.Job(Options(jobs=1, budget=0.1, **options), on_progress=on_progress)
    return api.check("Main.tla", theorem, job=job)


def test_the_cited_theorems_are_counted_beside_the_selected_ones() -> None:
    result = check("Good")
    found = check_document(result).as_object()
    assert (found["summary"]["obligations"], found["cited"]["summary"]["proved"]) == (1, 2)
    assert [t["id"] for m in found["cited"]["modules"] for t in m["theorems"]] == ["Base!One", "Main!Two"]
    transcript = result.transcribe(Circumstances(), {})
    assert "; cited: 2 theorems and 2 obligations proved" in document("markdown", transcript)
    for name in ("junit", "html", "markdown"):
        assert "Two" in document(name, transcript) and "Uncited" not in document(name, transcript)


def test_a_false_lemma_waits_for_the_easy_steps_of_all_modules() -> None:
    lines: list[str] = []
    found = check_document(check("Bad", lines.append)).as_object()
    assert lines[-1] == "Base!Wrong/goal: refuted" and len(lines) == 4
    assert (found["exit"], found["open_steps"]) == (11, [])
    assert found["cited"]["open_steps"][0]["counterexample"]


def test_it_does_not_wait_if_the_first_failure_ends_the_run() -> None:
    lines: list[str] = []
    assert check("Bad", lines.append, fail_fast=True).run.stopped
    assert lines[0] == "Base!Wrong/goal: refuted"


def test_a_stopped_run_shows_what_the_cited_theorems_have() -> None:
    result = check("Bad", call_at(2, press_ctrl_c))
    assert result.interrupted
    transcript = result.transcribe(Circumstances(), {})
    assert [line.name.partition("  ")[2] for line in not_proved(transcript)] == [
        "interrupted after the first passes had failed",
        "the run was stopped with 1 obligation of Main unfinished",
    ]
    assert "cited: 2 of 3 theorems and 2 of 3 obligations proved" in document("markdown", transcript)
    for name in ("sarif", "github"):
        assert "first passes had failed" in document(name, transcript)
        assert "1 obligation of Main unfinished" in document(name, transcript)
