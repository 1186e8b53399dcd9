"""Logs, data files, registers and statistics.  The answers are those of TLC of April 2026."""

from pathlib import Path
from typing import Any

import pytest

pytestmark = pytest.mark.mostly_slow(2)

Folder = Any
REJECTED = (
    'no step matches line 2 of bad.ndjson; the closest one needs `holder = "nobody"`, but holder is "a"'
)


@pytest.mark.parametrize(
    ("source", "file", "code", "words"),
    [
        ("trace", "LockTrace_good.cfg", 0, "Accepted true in all 5 states"),
        ("trace", "LockTrace_bad.cfg", 10, REJECTED),
        ("data-file", "Routes.cfg", 0, "all 3 states"),
        ("environment", "Retry.cfg", 0, "all 3 states"),
        ("register-default", "Ping.cfg", 0, "all 2 states"),
        ("registers", "Backlog.cfg", 0, "WasFull true in all 5 states"),
        ("statistics", "Dial.cfg", 0, "SixStates true in all 6 states"),
        ("random-subsets", "Inbox.cfg --max-states 5000", 10, "Small violated"),
        ("warning-fairness", "Printer.cfg", 0, "Finishes true"),
        ("warning-unreached", "Table.cfg", 0, "Present true"),
    ],
)
def test_verdict(folder: Folder, source: str, file: str, code: int, words: str) -> None:
    folder.copy(f"logs/{source}")
    assert folder.verify(f"check {file}") == code
    assert words in folder.output and "TLC cannot" not in folder.output


@pytest.mark.parametrize(
    ("source", "file", "old", "new"),
    [
        ("data-file", "links.csv", "web,cache", "web,vault"),
        ("registers", "Backlog.tla", "TLCGet(1) = 4", "TLCGet(1) = 3"),
        ("statistics", "Dial.tla", "distinct = 6", "distinct = 7"),
    ],
)
def test_false_twin(folder: Folder, source: str, file: str, old: str, new: str) -> None:
    folder.copy(f"logs/{source}")
    folder.edit(file, old, new)
    assert folder.verify("check .") == 10


def test_the_environment_sets_the_size(folder: Folder, monkeypatch: pytest.MonkeyPatch) -> None:
    folder.copy("logs/environment")
    monkeypatch.setenv("RETRY_LIMIT", "5")
    assert folder.verify("check Retry.cfg") == 10


@pytest.mark.parametrize(("log", "code"), [("good", 0), ("bad", 10)])
def test_a_property_may_read_the_queue(folder: Folder, log: str, code: int) -> None:
    folder.copy("logs/trace")
    matched = 'Matched == [](line <= Len(Log) => [](TLCGet("queue") = 1 \\/ line > Len(Log)))\n'
    folder.edit("LockTrace.tla", "Accepted ==", matched + "Accepted ==")
    folder.edit(f"LockTrace_{log}.cfg", "POSTCONDITION Accepted", "PROPERTY Matched")
    assert folder.verify(f"check LockTrace_{log}.cfg") == code
    assert (REJECTED in folder.output) == bool(code)


@pytest.mark.parametrize(("last", "code"), [(0, 0), (1, 10)])
def test_the_level_in_a_view_lets_a_line_change_nothing(folder: Folder, last: int, code: int) -> None:
    Path("log.ndjson").write_text(f'{{"x": 0}}\n\n{{"x": 0}}\n{{"x": {last}}}\n', encoding="utf-8")
    body = r"""EXTENDS Naturals, Sequences, TLC, Json
VARIABLE x
Log == ndJsonDeserialize("log.ndjson")
Init == x = 0
Next == TLCGet("level") <= Len(Log) /\ Log[TLCGet("level")].x = x /\ x' = x
View == <<x, TLCGet("level")>>
Accepted == TLCGet("stats").diameter = Len(Log) + 1"""
    folder.module("M", body, "INIT Init\nNEXT Next\nVIEW View\nPOSTCONDITION Accepted\nCHECK_DEADLOCK FALSE")
    assert folder.verify("check M.cfg") == code
    assert ("no step matches line 4" in folder.output) == bool(code)


def assume(folder: Folder, claim: str) -> int:
    folder.module("M", f"EXTENDS Integers, TLC, Json, CSV, IOUtils\nASSUME {claim}", "")
    code: int = folder.verify("check M.cfg")
    return code


JSON, CSV = 'JsonDeserialize("data")', 'CSVRead(<<"k", "v">>, ",", "data")'


@pytest.mark.parametrize(
    ("text", "claim", "code", "words"),
    [
        ("[1700000000000]", f"{JSON}[1] > 0", 0, "TLC changes a number"),
        ("[1.5]", f"{JSON}[1] = 1", 10, "TLC changes a number"),
        ("[-0.9]", f"{JSON}[1] >= 0", 11, "not checked"),
        ("[{}, [], true, 2.0]", f"{JSON} = <<<<>>, <<>>, TRUE, 2>>", 0, ""),
        ('["null",\n null]', f"{JSON} # <<>>", 11, "line 2 of data has null"),
        ('{"a": 1}\n\n{"a": }', 'ndJsonDeserialize("data") # <<>>', 11, "line 3 of data is not JSON"),
        ("a;;b", 'CSVRead(<<"k", "v">>, ";+", "data")[1].v = "b"', 0, ""),
        ('a,b\n"c,d",e', f"{CSV} # <<>>", 11, "line 2 of data has 3 fields"),
        ("a,", f"{CSV} # <<>>", 11, "line 1 of data has 1 field"),
        ("a,b\nc,d", f'{CSV}[2].v = "d"', 0, "TLC may swap the columns"),
        ("", 'CSVRead(<<"k">>, ",", "none") = <<>>', 0, "there is no file none"),
        ("", 'JsonSerialize("a.json", <<{2, 1}>>) /\\ JsonDeserialize("a.json") = <<<<1, 2>>>>', 0, ""),
        ("", 'JsonDeserialize("../other.json") = 1', 11, "outside the project"),
        ("", 'CSVWrite("%s", <<1>>, "../other.csv")', 11, "outside the project"),
        ("", 'IOExec(<<"true">>).exitValue = 0', 11, "IOExec would run a command"),
    ],
)
def test_data(folder: Folder, text: str, claim: str, code: int, words: str) -> None:
    Path("data").write_text(text, encoding="utf-8")
    assert assume(folder, claim) == code
    assert words in folder.output


def test_a_link_does_not_lead_out_of_the_project(
    folder: Folder, tmp_path_factory: pytest.TempPathFactory
) -> None:
    outside = tmp_path_factory.mktemp("outside") / "one.json"
    outside.write_text("1", encoding="utf-8")
    Path("data").symlink_to(outside)
    assert assume(folder, f"{JSON} = 1") == 11
    assert "outside the project" in folder.output
