"""``verify init --new``: where it writes, and what it leaves alone."""

import subprocess
from pathlib import Path

import pytest

from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.source import read_source


def new(loaded: str, folder: Path, name: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [loaded, "init", "--new", name], cwd=folder, capture_output=True, text=True, check=False
    )


@pytest.mark.parametrize(
    ("name", "file"),
    [("Seats", "Seats.tla"), ("Seats.tla", "Seats.tla"), ("my specs/Buy", "my specs/Buy.tla")],
)
def test_the_module_has_the_name_of_its_file(loaded: str, tmp_path: Path, name: str, file: str) -> None:
    said = new(loaded, tmp_path, name)
    assert said.returncode == 0 and f"wrote {file}" in said.stdout
    assert parse_module(read_source(tmp_path / file)).name == Path(file).stem


def test_no_file_is_replaced(loaded: str, tmp_path: Path) -> None:
    (tmp_path / "Mine.tla").write_text("mine")
    (tmp_path / "Link.tla").symlink_to("nowhere.tla")
    for name in ("Mine", "Link"):
        said = new(loaded, tmp_path, name)
        assert said.returncode == 2 and f"{name}.tla already exists" in said.stderr
    assert (tmp_path / "Mine.tla").read_text() == "mine"
    assert sorted(f.name for f in tmp_path.iterdir()) == ["Link.tla", "Mine.tla"]


@pytest.mark.parametrize("name", ["MODULE", "two words", "a-b", "7", "", "..", "Integers", "Mine.tla/Inside"])
def test_what_can_be_no_module_is_refused(loaded: str, tmp_path: Path, name: str) -> None:
    (tmp_path / "Mine.tla").write_text("mine")
    said = new(loaded, tmp_path, name)
    assert said.returncode == 2 and said.stderr.startswith("error[usage]") and "hint" in said.stderr
    assert [f.name for f in tmp_path.iterdir()] == ["Mine.tla"]
