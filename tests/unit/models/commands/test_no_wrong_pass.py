"""Verdicts that depend on TLC's order of evaluation, or on operators that only Apalache explores."""

from pathlib import Path

import pytest

pytestmark = pytest.mark.mostly_slow(5)


@pytest.mark.parametrize(
    ("case", "command", "code", "words"),
    [
        ("wrong/05-*", "check Replay_good.cfg --expect-violation Accepted", 10, ""),
        ("wrong/05-*", "check Replay_good.cfg -p Accepted", 0, ""),
        ("wrong/05-*", "infer Replay_good.cfg -p Accepted", 0, ""),
        ("wrong/05-*", "check Replay_bad.cfg", 10, "line 2 of bad.ndjson"),
        ("wrong/06-*", "check Route.tla", 0, ""),
        ("wrong/06-*", "check Peak.tla", 10, ""),
        ("wrong/06-*", "check Depth.tla", 10, ""),
        ("wrong/06-*", "check Last.tla", 10, "Abort"),
        ("wrong/07-*", "check Leader.tla", 10, "west"),
        ("wrong/08-*", "check Swap.tla --simulate --depth 5 --runs 20 --seed 1", 10, ""),
        ("wrong/08-*", "check Swap.tla --simulate --depth 5 --runs 20 --max-states 99", 11, "--max-states"),
        ("wrong/11-*", "check Typo.tla", 0, 'check the spelling of "cuont"'),
        ("wrong/part-*", "infer Dial.tla --budget 0.01", 11, "only a part of s"),
        ("guessed/capacity", "check Buffer.tla", 0, ""),
    ],
)
def test_commands(folder, case: str, command: str, code: int, words: str) -> None:
    folder.copy(case)
    assert folder.verify(command) == code, folder.output
    assert words in folder.output


@pytest.mark.parametrize(("case", "file"), [("copy", "Inbox.tla"), ("wrapper", "MCDie.tla")])
def test_a_stub_passes_nowhere(folder, case: str, file: str) -> None:
    folder.copy(f"guessed/{case}")
    for command in ("check", "all", "infer", "inductive"):
        assert folder.verify(f"{command} {file}") == 11, folder.output
        assert "free choice in Apalache" in folder.output
    assert folder.gate() != 0
    Path(file).with_suffix(".cfg").unlink()
    assert folder.verify(f"infer {file} -p Inv") == 11


def test_no_proof_rests_on_a_stub(folder) -> None:
    folder.copy("guessed/copy")
    folder.module("M", "EXTENDS Apalache\nS == Gen(3)\nTHEOREM S = {} BY DEF S, Gen")
    assert folder.verify("check M.tla --budget 0.02") in (10, 11)
    assert "Gen is one fixed value" in folder.output


@pytest.mark.parametrize(
    ("value", "more", "code"),
    [
        ("A!Guess(0..1)", "", 11),
        ("LET B == INSTANCE Apalache IN B!Guess(0..1)", "", 11),
        ("Pick", "CONSTANT Pick = 0", 0),
    ],
)
def test_stubs_behind_other_names(folder, value: str, more: str, code: int) -> None:
    text = f"VARIABLE n\nA == INSTANCE Apalache\nPick == A!Gen(1)\nInit == n = 0\nNext == n' = {value}"
    folder.module("M", text, f"INIT Init NEXT Next {more}")
    assert folder.verify("check M.cfg") == code, folder.output


COUNT = "n < 2 /\\ n' = n + 1"


@pytest.mark.parametrize(
    ("init", "step", "first", "sections", "code"),
    [
        ("n \\in 1..2 /\\ TLCSet(1, {n})", "FALSE", "TRUE", "INVARIANT B", 10),
        ("n = 0", "n' \\in 1..2 /\\ TLCSet(1, {n'})", "TRUE", "INVARIANT B", 10),
        ("n = 0", "n' = RandomElement(1..2) /\\ TLCSet(1, {n'})", "TRUE", "INVARIANT B", 10),
        ("n = 0", "\\E k \\in {RandomElement(1..3)} : n' = k /\\ TLCSet(1, {k})", "TRUE", "INVARIANT B", 10),
        ("n = 0", "n' = 1", "TLCSet(1, {n})", "INVARIANT A B", 10),
        ("n = 0", "n' = 1", "TLCSet(1, {n})", "INVARIANT B A", 0),
        ("n = 0", "n' = 1", "TLCSet(1, {n'})", "ACTION_CONSTRAINT A INVARIANT B", 10),
        ("n = 0", "n' = 1", "[][TLCSet(1, {n'})]_n", "PROPERTY A INVARIANT B", 0),
        ("n = 0", COUNT, "TLCSet(1, TLCGet(1) \\cup {n})", "INVARIANT A POSTCONDITION B", 10),
        ("n = 0", COUNT, "LET s == TLCGet(1) IN TLCSet(1, s \\cup {n})", "CONSTRAINT A POSTCONDITION B", 10),
        ("n = 0", COUNT, "TLCSet(1, 0..Cardinality(TLCGet(1)))", "INVARIANT A POSTCONDITION B", 11),
        (
            "n = 0",
            COUNT,
            "LET s == TLCGet(1) IN TLCSet(1, s \\cup {Cardinality(s)})",
            "INVARIANT A POSTCONDITION B",
            11,
        ),
        (
            "n = 0",
            COUNT,
            "LET s == TLCGet(1) IN TLCSet(1, IF n \\in s THEN s ELSE s \\cup {n})",
            "INVARIANT A POSTCONDITION B",
            10,
        ),
        (
            "n = 0",
            COUNT,
            "TLCSet(1, LET s == TLCGet(1) IN IF n \\in s THEN s ELSE s \\cup {n})",
            "INVARIANT A POSTCONDITION B",
            10,
        ),
    ],
)
def test_registers(folder, init: str, step: str, first: str, sections: str, code: int) -> None:
    text = f"VARIABLE n\nASSUME TLCSet(1, {{}})\nInit == {init}\nNext == {step}\nA == {first}\n"
    folder.module("M", text + "B == 1 \\notin TLCGet(1)", f"INIT Init NEXT Next {sections}")
    assert folder.verify("check M.cfg -p B") == code, folder.output


@pytest.mark.parametrize(
    ("subscript", "warns"),
    [("(x + y)", True), ("{x, y}", True), ("(<<x>> \\o <<y>>)", False), ("[a |-> x, b |-> <<y>>]", False)],
)
def test_subscripts(folder, subscript: str, warns: bool) -> None:
    text = f"VARIABLES x, y\nv == {subscript}\nSpec == x = 0 /\\ y = 1 /\\ [][x' = y /\\ y' = x]_v"
    folder.module("M", text, "SPECIFICATION Spec")
    assert folder.verify("check M.cfg") == 0
    assert ("only a part" in folder.output) == warns
