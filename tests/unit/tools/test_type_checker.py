"""The type checker reads all three source roots: an error in any of them is reported."""

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[3]
CHECKED = ("verifier", "encodings", "obligations", "tools", "bench")


@pytest.fixture(scope="module")
def copy(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The project's layout and settings.  Its files are empty, because ``make lint`` checks their text."""
    copy = tmp_path_factory.mktemp("project")
    for folder in CHECKED:
        for file in (ROOT / folder).rglob("*.py*"):
            if file.suffix in (".py", ".pyi"):
                (copy / file.relative_to(ROOT)).parent.mkdir(parents=True, exist_ok=True)
                (copy / file.relative_to(ROOT)).touch()
    shutil.copy2(ROOT / "pyproject.toml", copy)
    return copy


def test_an_error_in_any_source_root_is_reported(copy: Path) -> None:
    assert "\t$(BIN)/mypy\n" in (ROOT / "Makefile").read_text(encoding="utf-8"), "make lint checks all"
    planted = [
        "verifier/tlaverify/check/session/exits.py",
        "encodings/tlaverify/encodings/encode.py",
        "obligations/tlaverify/obligations/generate.py",
        "tools/lint_style.py",
        "bench/corpus.py",
    ]
    for name in planted:
        with (copy / name).open("a", encoding="utf-8") as file:
            file.write('\n\nplanted: int = "a"\n')
    with (copy / planted[0]).open("a", encoding="utf-8") as file:
        file.write("if planted:\n    sometimes = 1\nprint(sometimes)\n")
    checked = subprocess.run(
        [sys.executable, "-m", "mypy"], cwd=copy, capture_output=True, text=True, check=False
    )
    assert checked.returncode == 1, checked.stdout + checked.stderr
    errors = [line for line in checked.stdout.splitlines() if ": error: " in line]
    assert {line.partition(":")[0] for line in errors} == set(planted)
    assert sum("[assignment]" in line for line in errors) == len(planted)
    assert sum("[possibly-undefined]" in line for line in errors) == 1
