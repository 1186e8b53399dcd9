"""``--report`` of ``verify check`` and of the gate."""

import json
import os
import subprocess
from collections.abc import Callable
from pathlib import Path
from xml.etree import ElementTree as ET

import pytest

pytestmark = pytest.mark.mostly_slow(5)

Verify = Callable[..., "subprocess.CompletedProcess[str]"]

MODULE = """\
---- MODULE Small ----
EXTENDS Integers
THEOREM Right == \\A n \\in Int : n < n + 1
  OBVIOUS
THEOREM Wrong == \\A n \\in Int : n < 5
  OBVIOUS
====
"""


@pytest.fixture
def project(tmp_path: Path) -> Path:
    folder = tmp_path / "project"
    (folder / "specs").mkdir(parents=True)
    (folder / "tlaverify.toml").write_text('paths = ["specs"]\nbudget = 0.05\njobs = 1\n')
    (folder / "specs/Small.tla").write_text(MODULE)
    return folder


@pytest.fixture
def verify(project: Path, loaded: str) -> Verify:
    def run(*arguments: str, cwd: str = ".") -> subprocess.CompletedProcess[str]:
        kept = {k: v for k, v in os.environ.items() if not k.startswith("TLAVERIFY_")}
        environment = {**kept, "XDG_CACHE_HOME": str(project.parent / "cache")}
        return subprocess.run(
            [loaded, *arguments], cwd=project / cwd, env=environment,
            capture_output=True, text=True, timeout=120, check=False, stdin=subprocess.DEVNULL,
        )  # fmt: skip

    return run


def test_every_format_of_a_cached_run_from_any_folder_of_the_project(verify: Verify, project: Path) -> None:
    done = verify("all")
    assert done.returncode == 10
    reports = (f"--report=out/a.{ending}" for ending in ("html", "xml", "sarif", "json", "jsonl", "md"))
    done = verify("all", *reports, "--output-format", "github", cwd="specs")
    assert done.returncode == 10, done.stderr
    out = project / "specs/out"
    page = (out / "a.html").read_text()
    assert "1 of 2 theorems" in page and "THEOREM Wrong" in page
    assert "EXTENDS Integers" not in page and "-----------" in page, "the obligation's text is there"
    assert ET.parse(out / "a.xml").getroot().get("failures") == "1"
    assert json.loads((out / "a.sarif").read_text())["runs"][0]["results"][0]["ruleId"] == "refuted"
    output = json.loads((out / "a.json").read_text())
    assert output["summary"]["proved"] == 1 and output["run"]["exit"] == 10
    lines = [json.loads(line) for line in (out / "a.jsonl").read_text().splitlines()]
    assert [line["type"] for line in lines] == ["obligation", "obligation", "summary"]
    assert "\n::error file=Small.tla,line=5" in done.stdout
    assert output["run"]["digest"][:16] in (out / "a.md").read_text()


def test_reports_of_the_run_itself(verify: Verify, project: Path) -> None:
    names = ("a.html", "a.xml", "a.sarif", "a.json", "a.jsonl", "a.md")
    done = verify("check", "Small!Wrong", *(word for name in names for word in ("--report", f"out/{name}")))
    assert done.returncode == 10
    assert sorted(f.name for f in (project / "out").iterdir()) == sorted(names)
    assert json.loads((project / "out/a.json").read_text())["selected"] == "partial"


def test_a_report_that_cannot_be_made_is_2(verify: Verify, project: Path) -> None:
    done = verify("all", "--report", "a.pdf")
    assert done.returncode == 2 and done.stdout == ""
    assert "--report a.pdf: unknown report format" in done.stderr
    (project / "file").write_text("")
    done = verify("all", "--report", "file/page.html")
    assert done.returncode == 2
    assert "error[usage]: cannot write file/page.html" in done.stderr


def test_a_run_that_read_nothing_has_reports_too(verify: Verify, project: Path) -> None:
    (project / "specs/Small.tla").write_text("---- MODULE Small ----\nX == /\\\n====\n")
    assert verify("all", "--report", "a.xml", "--report", "page.html").returncode == 4
    cases = [c.get("name") for c in ET.parse(project / "a.xml").iter("testcase")]
    assert cases == ["read"]
    assert "error[syntax]" in (project / "page.html").read_text()


def test_the_gate_puts_its_regressions_into_its_reports(verify: Verify, project: Path) -> None:
    assert verify("ledger", "update").returncode == 10
    (project / "specs/Small.tla").write_text(MODULE.replace("n < n + 1", "n < n + 2"))
    assert verify("ledger", "check", "--report", "a.xml", "--report", "a.md").returncode == 13
    cases = [
        c.get("name") for c in ET.parse(project / "a.xml").iter("testcase") if c.find("error") is not None
    ]
    assert any("theorem Small!Right differs from its entry" in str(name) for name in cases)
    assert "ledger-statement" in (project / "a.md").read_text()
