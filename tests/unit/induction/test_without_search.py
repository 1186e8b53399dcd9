"""The verifier stands without its searches."""

import os
import re
import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path

import pytest

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[3]
TYPES = r'Types == pc \in [Proc -> {"idle", "cs"}] /\ free \in BOOLEAN'
TAKEN = r'Taken == \A p \in Proc : pc[p] = "cs" => ~free'


def test_the_lock_of_the_readme_is_verified_without_the_searches(tmp_path: Path) -> None:
    program, project = tmp_path / "program", tmp_path / "project"
    for root in ("verifier", "encodings", "obligations"):
        shutil.copytree(ROOT / root / "tlaverify", program / "tlaverify", dirs_exist_ok=True)
    shutil.rmtree(program / "tlaverify" / "search")
    project.mkdir()
    tour = (ROOT / "docs/overview.md").read_text(encoding="utf-8")
    for kind in ("tla", "cfg"):
        text = re.findall(rf"```{kind}\n(.*?)```", tour, re.DOTALL)[0]
        repaired = text.replace("Leave(p) == ", 'Leave(p) == pc[p] = "cs" /\\ ')
        (project / f"Lock.{kind}").write_text(repaired, encoding="utf-8")

    def run(*arguments: str) -> subprocess.CompletedProcess[str]:
        # With -S, Python ignores the editable installation, in which it would find the searches.
        environment = os.environ | {"PYTHONPATH": f"{program}{os.pathsep}{sysconfig.get_path('purelib')}"}
        command = [sys.executable, "-S", *arguments]
        return subprocess.run(command, cwd=project, env=environment, capture_output=True, text=True)

    assert "No module named 'tlaverify.search'" in run("-c", "import tlaverify.search").stderr
    for command in (
        ("inductive", "Lock.tla", "--lemma", TYPES, "--lemma", TAKEN, "--write"),
        ("check", "Lock.tla", "LockInductive.tla"),
        ("ledger", "update"),
        ("ledger", "check"),
    ):
        result = run("-m", "tlaverify", *command)
        assert result.returncode == 0, result.stdout + result.stderr
