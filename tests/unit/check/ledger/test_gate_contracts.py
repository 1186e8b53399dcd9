"""What GitHub and pre-commit expect of the gate."""

import json
import os
import subprocess
from pathlib import Path

import pytest
import yaml

pytestmark = pytest.mark.mostly_slow(2)

ROOT = Path(__file__).parents[4]
ACTION = yaml.safe_load((ROOT / "action.yml").read_text(encoding="utf-8"))
TABLE = '[[inductive]]\nmodule = "specs/Lock.tla"\ninvariants = ["Bounded"]\n'


@pytest.fixture(scope="module")
def committed(pristine, tmp_path_factory):
    project = pristine.copy(tmp_path_factory.mktemp("gate") / "project")
    project.file(".git").mkdir()
    project.file("specs/Lock.cfg").write_text("SPECIFICATION Spec\nCONSTANT Limit = 2\nINVARIANT Bounded\n")
    project.edit("tlaverify.toml", '"record"\n', f'"record"\n{TABLE}')
    assert project.verify("ledger", "update").returncode == 0
    return project


@pytest.fixture
def project(committed, tmp_path):
    return committed.copy(tmp_path / "project")


EDITS = {
    "syntax error": lambda p: p.edit("specs/Lock.tla", "Init ==", "Init == =="),
    "module deleted": lambda p: p.file("specs/Lock.tla").unlink(),
    "model deleted": lambda p: p.file("specs/Lock.cfg").unlink(),
    "theorem deleted": lambda p: p.edit("specs/Pairs.tla", "Swap", "Other"),
    "table deleted": lambda p: p.edit("tlaverify.toml", TABLE, ""),
    "no ledgers": lambda p: p.file("record").rename(p.file("elsewhere")),
    "unknown setting": lambda p: p.edit("tlaverify.toml", "paths", "pathes"),
}


@pytest.mark.parametrize("name", EDITS)
def test_each_sarif_result_names_a_file_and_a_complete_rule(project, name):
    EDITS[name](project)
    assert project.verify("ledger", "check", "--report", "p.sarif").returncode != 0
    (run,) = json.loads(project.file("p.sarif").read_text())["runs"]
    assert run["results"]
    for result in run["results"]:
        assert project.file(result["locations"][0]["physicalLocation"]["artifactLocation"]["uri"]).is_file()
        rule = run["tool"]["driver"]["rules"][result["ruleIndex"]]
        assert all(rule[key]["text"] for key in ("shortDescription", "fullDescription", "help"))


def test_the_reports_list_the_checks_of_models_and_tables(project):
    assert project.verify("ledger", "check", "--report", "p.xml", "--report", "p.md").returncode == 0
    for name in ("p.xml", "p.md"):
        text = project.file(name).read_text()
        assert all(word in text for word in ("specs/Lock.cfg", "no deadlock", "inductive"))


def test_a_bad_setting_is_in_every_report(project):
    project.edit("tlaverify.toml", "paths", "pathes")
    names = ("p.html", "p.xml", "p.md", "p.json")
    assert project.verify("ledger", "check", *(f"--report={name}" for name in names)).returncode == 2
    assert all("there is no such setting" in project.file(name).read_text() for name in names)


def test_paths_start_at_the_root_of_the_repository(project):
    project.edit("specs/Lock.tla", "held = 0", "held = -1")
    inside = type(project)(project.file("specs"))
    done = inside.verify("ledger", "check", "--output-format", "github", "--report", "p.sarif")
    assert "::error file=specs/Lock.tla," in done.stdout
    assert "file=Lock" not in done.stdout
    assert '"uri": "specs/Lock.tla"' in inside.file("p.sarif").read_text()


@pytest.mark.parametrize("lines", [None, 3, 100_000])
def test_the_action_writes_a_summary_that_github_accepts(tmp_path, lines):
    line = "| é | a row of the table |\n"
    if lines:
        (tmp_path / "proofs.md").write_text(line * lines, encoding="utf-8")
    (step,) = (step for step in ACTION["runs"]["steps"] if step.get("name") == "Report")
    variables = {"RUNNER_TEMP": str(tmp_path), "GITHUB_STEP_SUMMARY": str(tmp_path / "summary")}
    subprocess.run(["bash", "-eo", "pipefail", "-c", step["run"]], env=os.environ | variables, check=True)
    assert 0 < (tmp_path / "summary").stat().st_size < 2**20
    assert (tmp_path / "summary").read_text(encoding="utf-8").endswith(line if lines else "this job.\n")


def test_the_jobs_of_a_matrix_have_their_own_artifacts():
    assert ACTION["runs"]["steps"][-1]["with"]["name"] == "${{ inputs.artifact-name }}"
    assert "strategy.job-index" in ACTION["inputs"]["artifact-name"]["default"]


def test_the_hooks_run_for_a_deleted_file_and_with_our_python(project):
    (published,) = yaml.safe_load((ROOT / ".pre-commit-hooks.yaml").read_text(encoding="utf-8"))
    assert project.verify("init").returncode == 0
    local = yaml.safe_load(project.file(".pre-commit-config.yaml").read_text())["repos"][0]["hooks"][0]
    assert published["always_run"] is local["always_run"] is True
    assert published["language_version"] == "python3.15"
