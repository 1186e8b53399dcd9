"""One theorem half typed: it is an error, the exit code is 4, and the others are checked."""

import json
import subprocess
from pathlib import Path

import pytest

pytestmark = pytest.mark.mostly_slow(5)

MODULE = """---- MODULE Typing ----
EXTENDS Integers, TLAPS
CONSTANT a
ASSUME Big == a = 7
LEMMA First == 7 = a
  BY Big
LEMMA Second == {a} = {7}
<1>1. 7 = a
  BY First
<1> QED BY <1>1
LEMMA Third == {7} = {a}
  BY Second
THEOREM a \\in {7} BY Big
====
"""


def verdicts(loaded: str, folder: Path, text: str) -> tuple[int, dict[str, str]]:
    (folder / "Typing.tla").write_text(text, encoding="utf-8")
    done = subprocess.run(
        [loaded, "all", "Typing.tla", "--json", "--no-cache"],
        cwd=folder,
        capture_output=True,
        text=True,
        timeout=120,
    )
    modules = json.loads(done.stdout)["modules"]
    return done.returncode, {t["name"]: t["verdict"] for m in modules for t in m["theorems"]}


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        # Its statement can be read: who cites it rests on it, and it is not proved.
        (
            "BY <1>1",
            "BY <1>1,",
            {"First": "proved", "Second": "error", "Third": "conditional", "line 13": "proved"},
        ),
        (
            "BY Big\nL",
            "BY (Big\nL",
            {"First": "error", "Second": "conditional", "Third": "conditional", "line 13": "proved"},
        ),
        # It cannot: nobody can use it, though Big would prove as much.
        (
            "Second == {a}",
            "Second == {a",
            {"First": "proved", "Second": "error", "Third": "error", "line 13": "proved"},
        ),
        (
            "Second == {a}",
            "Second == {b}",
            {"First": "proved", "Second": "error", "Third": "error", "line 13": "proved"},
        ),
        (
            "THEOREM a",
            "THEOREM a <",
            {"First": "proved", "Second": "proved", "Third": "proved", "line 13": "error"},
        ),
    ],
)
def test_a_half_typed_theorem_leaves_the_others_checked(
    loaded: str, tmp_path: Path, old: str, new: str, expected: dict[str, str]
) -> None:
    assert old in MODULE
    assert verdicts(loaded, tmp_path, MODULE.replace(old, new, 1)) == (4, expected)
