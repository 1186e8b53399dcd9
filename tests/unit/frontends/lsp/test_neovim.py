"""The whole way through a real editor: Debian's Neovim, without a screen."""

import shutil
import subprocess
from pathlib import Path

import pytest
from wire import DATA, PATIENCE, WITH_CACHE

pytestmark = pytest.mark.slow

MODULE = """---- MODULE Forgot ----
EXTENDS Integers
CONSTANT a
ASSUME Big == a = 7
LEMMA a # 8 OBVIOUS
====
"""


@pytest.mark.skipif(shutil.which("nvim") is None, reason="neovim is not installed (.ci/run does it)")
def test_a_failing_step_is_mended_in_neovim(installed: str, tmp_path: Path) -> None:
    file = tmp_path / "Forgot.tla"
    file.write_text(MODULE, encoding="utf-8")
    done = subprocess.run(
        ["nvim", "--headless", "-u", "NONE", "-S", str(DATA / "neovim.lua")],
        cwd=tmp_path,
        env=WITH_CACHE | {"VERIFY": installed, "MODULE_FILE": str(file), "LINE": "5", "HOME": str(tmp_path)},
        capture_output=True,
        text=True,
        timeout=5 * PATIENCE,
        check=False,
    )
    assert done.stdout.splitlines() == [
        "marks",
        "diagnostic: unproved in line 5",
        "fix: Cite Big",
        "text: LEMMA a # 8 BY Big",
        "proved, 0 diagnostics",
    ], done.stderr
    assert done.returncode == 0
