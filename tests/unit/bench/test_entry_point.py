"""``python -m bench`` lists the measuring scripts and starts them."""

import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).parents[3]


def bench(*arguments: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-m", "bench", *arguments]
    return subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)


def test_every_script_is_listed() -> None:
    scripts = {f.stem for f in (ROOT / "bench").glob("*.py") if '"__main__"' in f.read_text(encoding="utf-8")}
    listed = re.findall(r"^  (\w+) ", bench().stdout, re.MULTILINE)
    assert sorted(listed) == sorted(scripts - {"__main__", "inside"})  # only against.py starts inside.py


def test_an_unknown_name_is_a_usage_error() -> None:
    done = bench("nothing")
    assert done.returncode == 2 and "there is no measurement 'nothing'" in done.stderr
