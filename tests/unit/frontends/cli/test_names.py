"""Variables whose names solvers know, through the installed command."""

import subprocess
from pathlib import Path

MODULE = r"""---- MODULE LogFn ----
EXTENDS Integers, TLAPS
VARIABLES log, match
THEOREM F1 == ASSUME log \in [Int -> Int], log[1] = 2 PROVE FALSE  OBVIOUS
THEOREM F2 == ASSUME match \in [Int -> Int], match[1] = 2 PROVE FALSE  OBVIOUS
THEOREM T1 == ASSUME log \in [Int -> Int], log[1] = 2 PROVE log[1] + 1 = 3  OBVIOUS
====
"""


def test_a_variable_called_log_is_no_logarithm(loaded: str, tmp_path: Path) -> None:
    (tmp_path / "LogFn.tla").write_text(MODULE, encoding="utf-8")
    said = subprocess.run(
        [loaded, "all", "--no-cache", "--budget", "0.1"],
        cwd=tmp_path,
        capture_output=True,
        text=True,
        check=False,
    )
    assert said.returncode == 10
    assert "1 of 3 theorems" in said.stdout and "internal error" not in said.stdout + said.stderr
