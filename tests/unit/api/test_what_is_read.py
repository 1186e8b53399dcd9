"""A call costs what it touches, and nothing that it has skipped or kept changes a verdict."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tlaverify import api
from tlaverify.check.session.exits import Exit
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

JOB = api.Job(api.Options(jobs=1))
BASE = "---- MODULE Base ----\nEXTENDS Naturals\nLimit == 5\n===="
PROOFS = r"""---- MODULE Proofs ----
EXTENDS Base
LEMMA Small == Limit < 7 BY DEF Limit
LEMMA Misspelt == Limit < 8 BY Smal
LEMMA OnSmall == Limit < 7 BY Small
LEMMA OnMisspelt == Limit < 8 BY Misspelt
===="""
LATE = r"""---- MODULE Late ----
EXTENDS Integers
Double(n) == 2 * n
LEMMA Forgotten == \A n \in Int : Double(n) = n + n OBVIOUS
Yes == TRUE
LEMMA Hard == Yes \/ \A n \in Int : \E k \in Int : n = 2 * k \/ n = 2 * k + 1 OBVIOUS
===="""


@pytest.fixture(autouse=True)
def _modules(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("library").mkdir()
    for name, text in (("Base", BASE), ("Proofs", PROOFS), ("Late", LATE)):
        Path(f"{name}.tla").write_text(text, "utf-8")


@pytest.mark.parametrize("selector", ["OnSmall", "OnSmall/goal", "Proofs!OnS*"])
def test_an_unrelated_proof_is_not_read(selector: str) -> None:
    result = api.check("Proofs.tla", selector, job=JOB)
    assert result.proved and not result.diagnostics
    assert [t.outline.name for module in result.run.cited for t in module.theorems] == ["Small"]


def test_an_error_in_a_cited_proof_is_reported() -> None:
    result = api.check("Proofs.tla", "OnMisspelt", job=JOB)
    assert result.verdicts == {"Proofs!OnMisspelt": "conditional"} and result.exit_code is Exit.UNREADABLE
    assert sum("Smal" in error.message for error in result.diagnostics) == 1


def test_a_module_is_kept_until_any_of_its_files_changes() -> None:
    def check(job: api.Job = JOB) -> api.CheckResult:
        return api.check("Proofs.tla", "OnSmall", job=job)

    first = check()
    assert first.proved and check().project.modules[0].snapshot is first.project.modules[0].snapshot
    false = BASE.replace("5", "9")
    assert not check(api.Job(JOB.options, texts=[api.ModuleText("Base.tla", false)])).proved
    assert check().proved
    before = Path("Base.tla").stat()
    Path("Base.tla").write_text(false, "utf-8")
    os.utime("Base.tla", ns=(before.st_atime_ns, before.st_mtime_ns))
    assert not check().proved
    Path("Base.tla").unlink()
    Path("library/Base.tla").write_text(BASE, "utf-8")
    with_library = api.Job(JOB.options, roots=[Path("library")])
    assert check(with_library).proved and not check().proved
    Path("Base.tla").write_text(false, "utf-8")  # it hides the library's
    assert not check(with_library).proved


def test_explain_names_a_definition_before_the_long_passes() -> None:
    (found,) = api.explain("Late.tla", "Forgotten", job=JOB).explanations
    assert found.missing is not None and found.missing.definitions == ("Double",)
    assert "the long passes were cut short" in found.result.verdict.reason


def test_explain_asks_for_no_citation_that_a_later_pass_makes_needless() -> None:
    first_passes = api.Job(api.Options(jobs=1, portfolio="first"))
    assert not api.check("Late.tla", "Hard", job=first_passes).proved
    (result,) = api.explain("Late.tla", "Hard", job=JOB).results
    assert result.proved


def test_repair_takes_the_results_of_an_earlier_check(tmp_path: Path) -> None:
    mended = PROOFS.replace("BY Smal\n", "BY DEF Limit\n")
    Path("Proofs.tla").write_text(mended, "utf-8")
    job = api.Job(JOB.options, cache=SqliteCache(tmp_path / "cache"))
    assert api.check("Proofs.tla", job=job).proved
    Path("Proofs.tla").write_text(mended.replace("8 BY DEF Limit", "8 OBVIOUS"), "utf-8")
    result = api.repair("Proofs.tla", job=job)
    assert result.proved and result.run is not None and "DEF Limit" in "".join(result.changes)
    (small,) = (r for r in result.run.results if r.step == "Proofs!Small")
    assert [attempt.name for attempt in small.attempts] == ["kept"]


def test_a_small_check_imports_no_search(installed: str) -> None:
    command = [
        sys.executable,
        "-X",
        "importtime",
        installed,
        "check",
        "Proofs.tla:3",
        "--no-cache",
        "-j",
        "1",
    ]
    ran = subprocess.run(command, capture_output=True, text=True, check=True)
    assert "tlaverify.encodings.encode" in ran.stderr
    assert not [
        name for name in ("search", "induction", "models.modelcheck.checker") if f".{name}" in ran.stderr
    ]
