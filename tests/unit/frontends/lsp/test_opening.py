"""The first marks come from the text and the cache, before anybody knows what the text means."""

import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest
from wire import WITH_CACHE, Editor

pytestmark = pytest.mark.mostly_slow(5)

BASE = "---- MODULE Base ----\nN == 1\nLEMMA Open == N = N\n  OMITTED\nLEMMA Sure == N = N\n  OBVIOUS\n====\n"
MAIN = """---- MODULE Main ----
EXTENDS Base
LEMMA One == N = 1
  BY DEF N
LEMMA Rests == N = 1
  BY One
LEMMA Elsewhere == N = N
  BY Open
====
"""


def test_there_are_marks_for_a_text_that_means_nothing(edit: Callable[[], Editor], tmp_path: Path) -> None:
    editor = edit()
    uri = editor.open(tmp_path / "Main.tla", MAIN.replace("EXTENDS Base", "EXTENDS Missing"))
    assert editor.marks(uri, bool) == {3: "pending", 5: "pending", 7: "pending"}


def test_a_missing_module_is_reported(edit: Callable[[], Editor], tmp_path: Path) -> None:
    """A test of its own, because this diagnostic may arrive before or after the first marks."""
    editor = edit()
    uri = editor.open(tmp_path / "Main.tla", MAIN.replace("EXTENDS Base", "EXTENDS Missing"))
    assert "Missing" in editor.diagnostics(uri, bool)[0]["message"]


def test_the_same_where_an_earlier_text_was_proved(
    edit: Callable[[], Editor], loaded: str, tmp_path: Path
) -> None:
    """The places are not told at once then, because verdicts are expected."""
    path = tmp_path / "Main.tla"
    path.write_text(MAIN, encoding="utf-8")
    (tmp_path / "Base.tla").write_text(BASE, encoding="utf-8")
    command = [loaded, "all", "Main.tla"]
    subprocess.run(command, cwd=tmp_path, env=WITH_CACHE, capture_output=True, check=False)
    editor = edit()
    uri = editor.open(path, MAIN.replace("EXTENDS Base", "EXTENDS Missing"))
    assert editor.marks(uri, bool) == {3: "pending", 5: "pending", 7: "pending"}


@pytest.mark.parametrize("changed", [False, True])
def test_verdicts_count_while_no_file_has_changed(
    edit: Callable[[], Editor], loaded: str, tmp_path: Path, changed: bool
) -> None:
    (tmp_path / "Base.tla").write_text(BASE, encoding="utf-8")
    (tmp_path / "Main.tla").write_text(MAIN, encoding="utf-8")
    command = [loaded, "all", "Main.tla", "Base.tla"]
    subprocess.run(command, cwd=tmp_path, env=WITH_CACHE, capture_output=True, check=False)
    if changed:
        (tmp_path / "Base.tla").write_text(BASE.replace("N == 1", "N == 2"), encoding="utf-8")
    editor = edit()
    uri = editor.open(tmp_path / "Main.tla", MAIN)
    first = editor.marks(uri, lambda m: True)
    assert first[3] == ("pending" if changed else "proved")
    assert first[7] != "proved", "it rests on what is omitted in another module"
    if not changed and first[7] != "omitted":
        assert editor.marks(uri, lambda m: m[7] == "omitted")[3] == "proved"
