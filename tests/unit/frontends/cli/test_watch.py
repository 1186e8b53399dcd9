"""``verify check --watch``: what was saved last is checked, again at each save."""

import signal
import subprocess
from pathlib import Path

MODULE = """---- MODULE Watched ----
LEMMA First == \\A x : x = x
  OBVIOUS
LEMMA Second == 1 = 1
  OBVIOUS
====
"""


def test_each_save_is_checked_until_ctrl_c(installed: str, tmp_path: Path) -> None:
    file = tmp_path / "Watched.tla"
    file.write_text(MODULE.replace("1 = 1", "1 = 2"), encoding="utf-8")
    process = subprocess.Popen(
        [installed, "check", "--watch"],
        cwd=tmp_path,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    assert process.stdout is not None

    def output() -> str:
        """All until it waits."""
        lines: list[str] = []
        for line in process.stdout or ():
            lines.append(line)
            if "waiting" in line:
                break
        return "".join(lines)

    first = output()
    assert "Second" in first and "LEMMA First" not in first  # only what fails
    # Writing in place changes the file twice, and Ctrl-C might then interrupt a second check.
    saved = file.with_suffix(".new")
    saved.write_text(MODULE, encoding="utf-8")
    saved.replace(file)
    assert "2 theorems and 2 obligations proved" in output()
    process.send_signal(signal.SIGINT)
    assert process.wait(60) == 0
