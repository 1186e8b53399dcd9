"""What is not proved stands last, before the counts; in a run of many modules the rest takes a line each."""

import subprocess
from pathlib import Path
from xml.etree import ElementTree as ET

STEP = """\
---- MODULE Notes ----
EXTENDS Integers, FiniteSetTheorems
CONSTANT Most
ASSUME Some == Most \\in Nat
VARIABLE n
Typed == n \\in Int
Fenced == n <= Most
Inv == Typed /\\ Fenced
Note(k) == n' = n + k
THEOREM Kept == ASSUME NEW k \\in Int, Inv, Note(k) PROVE Inv'
  BY Some DEF Inv, Typed, Fenced, Note
LEMMA Start == n = Most + 1 => Inv BY Some DEF Inv, Typed, Fenced
LEMMA Later == 1 = 1 OMITTED
LEMMA Empty == IsFiniteSet({}) BY FS_EmptySet
LEMMA Least == Most >= 0 BY Some
THEOREM Uses == 1 = 1 BY Later
====
"""


def verify(loaded: str, folder: Path, *arguments: str, code: int = 10) -> list[str]:
    done = subprocess.run(
        [loaded, "all", *arguments, "--no-cache"], cwd=folder, capture_output=True, text=True,
        check=False, stdin=subprocess.DEVNULL,
    )  # fmt: skip
    assert done.returncode == code, done.stderr
    return done.stdout.splitlines()


def test_proved_modules_take_one_line_each_if_there_are_many(loaded: str, tmp_path: Path) -> None:
    (tmp_path / "Notes.tla").write_text(STEP, encoding="utf-8")
    for n in range(10, 20):
        text = f"---- MODULE M{n} ----\nTHEOREM A == 1 = 1 OBVIOUS\nTHEOREM B == 2 = 2 OBVIOUS\n====\n"
        (tmp_path / f"M{n}.tla").write_text(text, encoding="utf-8")
    lines = verify(loaded, tmp_path)
    assert lines[:10] == [f"  proved   M{n}  M{n}.tla  2 theorems" for n in range(10, 20)]
    assert lines[10:13] == ["", "Notes  Notes.tla", "  proved   2 theorems"]
    *_, rests, omitted, uses, kept, start, counts = lines
    assert rests == "Notes rests on Some, Later (omitted)", "FS_EmptySet is the library's"
    assert omitted == "  omitted     Notes.tla:13  verify prove 'Notes!Later' looks for a proof"
    assert kept.startswith("  refuted     Notes.tla:10  Note(")
    assert kept.endswith(") breaks Fenced  THEOREM Kept")
    assert uses == "  conditional Notes.tla:16  THEOREM Uses is proved if Later holds, which is omitted"
    assert start == "  refuted     Notes.tla:12  Fenced is false  LEMMA Start"
    assert counts.startswith("22 of 26 theorems")


def test_junit_tells_a_failure_once(loaded: str, tmp_path: Path) -> None:
    lines = [
        "---- MODULE Half ----", "LEMMA L == 1 = 1", "<1>1. 1 = 1 BY Lost", "<1> QED BY <1>1",
        "LEMMA M == 1 = 2 BY ,", "LEMMA N == 1 = 1 BY L", "LEMMA O == 1 = 2 OBVIOUS",
        "LEMMA P == 1 = 2 BY O", "====",
    ]  # fmt: skip
    (tmp_path / "Half.tla").write_text("\n".join(lines), encoding="utf-8")
    verify(loaded, tmp_path, "Half.tla", "--report", "r.xml", code=4)
    cases = ET.parse(tmp_path / "r.xml").findall("testsuite/testcase")
    found = {(case.get("name"), one.tag, one.get("type")) for case in cases for one in case}
    assert found == {
        ("<1>1", "error", "unknown-identifier"), ("M", "error", "syntax"), ("N", "skipped", None),
        ("O", "failure", "refuted"), ("P", "skipped", None),
    }  # fmt: skip
    assert len(cases) == 6


def test_one_module_is_shown_step_by_step(loaded: str, tmp_path: Path) -> None:
    (tmp_path / "Notes.tla").write_text(STEP, encoding="utf-8")
    lines = verify(loaded, tmp_path)
    assert "  proved   LEMMA Least  1 obligation" in [line.partition(",")[0] for line in lines]
    assert "Notes!Least rests on Some" in lines
    assert not any("FS_EmptySet" in line for line in lines)
