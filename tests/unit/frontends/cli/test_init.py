"""``verify init``, and what it writes: the workflow with this repository's action, and the hook, are run."""

import os
import shlex
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml

ROOT = Path(__file__).parents[4]
WRITTEN = [".github/workflows/proofs.yml", ".pre-commit-config.yaml", "ledgers/README.md", "tlaverify.toml"]
MODULE = """---- MODULE Sum ----
EXTENDS Integers
THEOREM Grows == \\A n \\in Nat : n + 1 > n
  OBVIOUS
====
"""


def files(folder: Path) -> list[str]:
    return sorted(f.relative_to(folder).as_posix() for f in folder.rglob("*") if f.is_file())


def typed(loaded: str, folder: Path, line: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [loaded, *shlex.split(line)[1:]], cwd=folder, capture_output=True, text=True, check=False
    )


def read(file: Path) -> Any:
    return yaml.safe_load(file.read_text(encoding="utf-8"))


def run_steps(loaded: str, folder: Path) -> tuple[list[int], str, str]:
    """Run the action's own commands, but for the installation; gives exit codes, output and summary."""
    summary = folder.parent / "summary.md"
    path = f"{Path(loaded).parent}{os.pathsep}{os.environ['PATH']}"
    environment = {
        **os.environ,
        "PATH": path,
        "GITHUB_STEP_SUMMARY": str(summary),
        "RUNNER_TEMP": str(folder.parent),
    }
    steps = [s for s in read(ROOT / "action.yml")["runs"]["steps"] if "run" in s and "env" not in s]
    assert len(steps) == 2 and all(step["shell"] == "bash" for step in steps)
    ran = [
        subprocess.run(
            ["bash", "-eo", "pipefail", "-c", step["run"]], cwd=folder, env=environment,
            capture_output=True, text=True, check=False,
        )
        for step in steps
    ]  # fmt: skip
    return [r.returncode for r in ran], "".join(r.stdout for r in ran), summary.read_text(encoding="utf-8")


@pytest.mark.slow
def test_a_repository_is_set_up_and_its_workflow_finds_a_regression(loaded: str, tmp_path: Path) -> None:
    folder = tmp_path / "repository"
    folder.mkdir()
    said = typed(loaded, folder, "verify init")
    assert said.returncode == 0 and files(folder) == WRITTEN
    assert all(f"wrote {name}" in said.stdout for name in WRITTEN)

    workflow = read(folder / WRITTEN[0])
    checkout, action = workflow["jobs"]["proofs"]["steps"]
    assert checkout["uses"].startswith("actions/checkout@") and action["uses"] in said.stdout
    assert workflow[True] == ["push", "pull_request"]  # YAML 1.1 reads the key `on` so

    (folder / "Sum.tla").write_text(MODULE, encoding="utf-8")
    assert typed(loaded, folder, "verify ledger update").returncode == 0
    codes, _, summary = run_steps(loaded, folder)
    assert codes == [0, 0] and "Sum" in summary
    outputs = read(ROOT / "action.yml")["runs"]["steps"][-1]["with"]["path"].split()
    assert outputs and all((folder / name).stat().st_size for name in outputs)

    (hook,) = read(folder / WRITTEN[1])["repos"][0]["hooks"]
    assert hook["always_run"]
    assert typed(loaded, folder, hook["entry"]).returncode == 0

    (folder / "Sum.tla").write_text(MODULE.replace("n + 1 > n", "n - 1 > n"), encoding="utf-8")
    codes, output, _ = run_steps(loaded, folder)
    assert codes == [13, 0] and "::error file=Sum.tla" in output
    assert "<failure" in (folder / "proofs.xml").read_text(encoding="utf-8")
    assert typed(loaded, folder, hook["entry"]).returncode == 13


def test_init_keeps_existing_files(loaded: str, tmp_path: Path) -> None:
    """Also where the settings are in pyproject.toml, and the command is typed in a folder below."""
    (tmp_path / ".git").mkdir()
    (tmp_path / "specs").mkdir()
    settings = '[tool.tlaverify]\nledgers = "proved"\n'
    own = {"pyproject.toml": settings, ".pre-commit-config.yaml": "repos: []\n"}
    for name, text in own.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
    said = typed(loaded, tmp_path / "specs", "verify init")
    assert said.returncode == 0 and "entry: verify ledger check" in said.stdout
    assert files(tmp_path) == sorted([*own, WRITTEN[0], "proved/README.md"])
    assert typed(loaded, tmp_path, "verify init").stdout.count("kept ") == 4
    assert {name: (tmp_path / name).read_text(encoding="utf-8") for name in own} == own


def test_settings_that_cannot_be_read_are_a_diagnostic(loaded: str, tmp_path: Path) -> None:
    (tmp_path / "tlaverify.toml").write_text("paths = [", encoding="utf-8")
    said = typed(loaded, tmp_path, "verify init")
    assert said.returncode == 2 and said.stderr.startswith("error[configuration]")
    assert files(tmp_path) == ["tlaverify.toml"]


@pytest.mark.parametrize("name", ["proofs.yml", "pre-commit.yaml"])
def test_the_page_on_ci_shows_what_is_written(name: str) -> None:
    text = (ROOT / "verifier/tlaverify/frontends/cli/starters" / name).read_text(encoding="utf-8")
    assert f"```yaml\n{text}```" in (ROOT / "docs/ci.md").read_text(encoding="utf-8")
