"""The weekly tasks of TLC's users, and the cache of models."""

import json
import re
from pathlib import Path
from typing import Any

import pytest

from tlaverify.api.exploring import ModelExplorer

pytestmark = pytest.mark.mostly_slow(6)

Folder = Any
JUGS = r"""CONSTANT Top
VARIABLES a, b
Init == a = 0 /\ b = 0
Left == a < Top /\ a' = a + 1 /\ b' = b
Right == b < Top /\ b' = b + 1 /\ a' = a
Again == Left
Next == Left \/ Right
Spec == Init /\ [][Next]_<<a, b>>
Fair == Spec /\ WF_a(Left)
Sum == a + b
Low == Sum < 2
NotFull == Sum < 2 * Top
Fits == Sum <= 2 * Top
LeftFull == <>(a = Top)
Shown == [total |-> Sum, grows |-> Sum' > Sum]"""


@pytest.fixture
def jugs(folder: Folder) -> Folder:
    folder.module("Jugs", JUGS, "SPECIFICATION Spec\nCONSTANT Top = 3\nINVARIANT Fits\nCHECK_DEADLOCK FALSE")
    return folder


def test_all_violations_unless_the_first_is_enough(jugs: Folder) -> None:
    assert jugs.verify("check Jugs.tla --set Top=90 -p Low -p NotFull") == 10
    assert "2 violated" in jugs.output and jugs.output.count("Low is false") == 1
    assert jugs.verify("check Jugs.tla --set Top=90 -p Low -p NotFull -x") == 10
    assert "1 violated, 1 unfinished" in jugs.output


def test_a_simulation_only_samples_and_can_be_repeated(jugs: Folder) -> None:
    assert jugs.verify("check Jugs.tla --simulate") == 0
    assert "1 only sampled" in jugs.output and "passed" not in jugs.output
    assert jugs.verify("check Jugs.tla --simulate --set Top=20 -p NotFull") == 10
    first, (seed,) = jugs.output, re.findall(r"--seed \d+", jugs.output)
    assert jugs.verify(f"check Jugs.tla --simulate --set Top=20 -p NotFull {seed}") == 10
    assert jugs.output == first
    assert jugs.verify("ledger check --simulate") == 2


@pytest.mark.parametrize(
    ("flags", "code"),
    [
        ("-p NotFull --depth 5", 0),
        ("-p NotFull --depth 6", 10),
        ("-p deadlock", 10),
        ("-p LeftFull", 10),
        ("--expect-violation Fits", 11),
        ("--expect-violation NotFull", 0),
        ("--runs 0", 2),
    ],
)
def test_what_a_simulation_finds(jugs: Folder, flags: str, code: int) -> None:
    assert jugs.verify(f"check Jugs.tla --simulate --seed 1 {flags}") == code


def test_the_end_of_a_walk_is_no_fair_behaviour(jugs: Folder) -> None:
    jugs.edit("Jugs.cfg", "Spec", "Fair")
    assert jugs.verify("check Jugs.tla --simulate --depth 2 -p LeftFull") == 0


@pytest.mark.parametrize(
    ("old", "new", "code"), [("VARIABLES", "ASSUME Top > 3\nVARIABLES", 10), ("a = 0 /", "a \\in {} /", 11)]
)
def test_a_simulation_needs_a_model(jugs: Folder, old: str, new: str, code: int) -> None:
    jugs.edit("Jugs.tla", old, new)
    assert jugs.verify("check Jugs.tla --simulate") == code


def test_reach_prints_a_shortest_trace(jugs: Folder) -> None:
    assert jugs.verify(r"check Jugs.tla --reach 'a = 2 /\ b = 1' --itf trace.json") == 0
    assert "is reached after 3 steps" in jugs.output
    assert len(json.loads(Path("trace.json").read_text(encoding="utf-8"))["states"]) == 4
    assert jugs.verify("check Jugs.tla --reach ~Fits") == 10
    assert "no witness in all 16 states" in jugs.output
    assert jugs.verify("check Jugs.tla --reach NotFul") == 2
    assert "NotFull" in jugs.output


def test_the_graph_keeps_two_actions_between_the_same_states(jugs: Folder) -> None:
    jugs.edit("Jugs.tla", "Again == Left\nNext ==", "Again == a = 0 /\\ a' = 1 /\\ b' = b\nNext == Again \\/")
    assert jugs.verify("check Jugs.tla --set Top=1 --graph states.dot") == 0
    text = Path("states.dot").read_text(encoding="utf-8")
    assert "strict" not in text and text.count("->") == 6 and text.count("filled") == 1
    assert re.findall(r'0 -> 1 \[label="(\w+)"', text) == ["Again", "Left"]


def test_an_edge_to_a_symmetric_state_is_dashed(folder: Folder) -> None:
    body = "CONSTANT P\nVARIABLE s\nInit == s = {}\nNext == \\E p \\in P : s' = s \\cup {p}\n"
    body += "Sym == Permutations(P)"
    folder.module("M", body, "INIT Init\nNEXT Next\nCONSTANT P = {p, q}\nSYMMETRY Sym")
    assert folder.verify("check M.tla --graph states.dot") == 0
    assert Path("states.dot").read_text(encoding="utf-8").count("dashed") == 1


def test_an_alias_replaces_the_state(jugs: Folder) -> None:
    jugs.edit("Jugs.cfg", "INVARIANT Fits", "INVARIANT Low\nALIAS Shown")
    assert jugs.verify("check Jugs.tla") == 10
    assert (
        "total' = 2 (was 1)" in jugs.output and "grows' = FALSE" in jugs.output and "a' =" not in jugs.output
    )


@pytest.mark.parametrize("flags", ["", "--simulate"])
@pytest.mark.parametrize(("mapped", "shown"), [("a + 2 * b", r"Abs!n' = \d \(was"), ("Sum + 1", "Abs!n = 1")])
def test_a_failed_refinement_shows_the_abstract_state(
    jugs: Folder, mapped: str, shown: str, flags: str
) -> None:
    jugs.module("Count", "VARIABLE n\nSpec == n = 0 /\\ [][n' = n + 1]_n")
    jugs.edit("Jugs.tla", "Low ==", f"Abs == INSTANCE Count WITH n <- {mapped}\nCounts == Abs!Spec\nLow ==")
    assert jugs.verify(f"check Jugs.tla -p Counts {flags}") == 10
    assert re.search(shown, jugs.output)


@pytest.mark.parametrize(
    ("words", "code", "output"),
    [
        (r"'{x * x : x \in 1..3}'", 0, "{1, 4, 9}"),
        ("'2 * Top' Jugs.tla", 0, "6"),
        ("'2 * Top' Jugs.tla --set Top=5", 0, "10"),
        ("Sum Jugs.tla", 2, "reads the variable"),
        ("Topp Jugs.tla", 4, "did you mean"),
        ("'Head(<<>>)'", 4, "no value"),
    ],
)
def test_eval(jugs: Folder, words: str, code: int, output: str) -> None:
    assert jugs.verify(f"eval {words}") == code
    assert output in jugs.output if code else output == jugs.output


def test_eval_needs_only_the_constants_that_it_uses(folder: Folder) -> None:
    folder.module("M", "EXTENDS Naturals\nCONSTANT N\nTwice(x) == 2 * x")
    assert folder.verify("eval 'Twice(Len(<<1>>))' M.tla") == 0 and folder.output == "2"
    assert folder.verify("eval 'Twice(N)' M.tla") == 2 and "--set N=" in folder.output


def test_a_model_writes_only_data_files(folder: Folder) -> None:
    folder.module(
        "M",
        'EXTENDS CSV\nASSUME CSVWrite("%2$s;%1$s", <<1, 2>>, "a.csv")\nASSUME CSVWrite("", <<>>, "B.tla")',
        "",
    )
    assert folder.verify("check M.cfg") == 0
    assert Path("a.csv").read_text(encoding="utf-8") == "2;1\n"
    assert not Path("B.tla").exists() and "is not written" in folder.output


@pytest.fixture
def cached(folder: Folder, monkeypatch: pytest.MonkeyPatch) -> Folder:
    """A model that has passed, and that reads a module in another folder, a file and the environment."""
    monkeypatch.setenv("TLAVERIFY_CACHE", "yes")
    monkeypatch.setenv("TLAVERIFY_CACHE_DIR", str(Path(".cache").absolute()))
    monkeypatch.setenv("EXTRA", "0")
    body = """EXTENDS Base, Json, IOUtils
CONSTANT N
VARIABLE x
Init == x = N + Start + JsonDeserialize("start.json") + atoi(IOEnv.EXTRA)
Next == x' = x
Inv == x = 0"""
    folder.module("M", body, "INIT Init\nNEXT Next\nCONSTANT N = 0\nINVARIANT Inv")
    folder.module("lib/Base", "Start == 0")
    Path("start.json").write_text("0", encoding="utf-8")
    return folder


def test_an_unchanged_model_is_not_explored_again(cached: Folder, monkeypatch: pytest.MonkeyPatch) -> None:
    commands = ["check M.tla -I lib", "check M.tla -I lib --set N=1"]
    first = [(cached.verify(command), sorted(cached.output.split())) for command in commands]
    monkeypatch.delattr(ModelExplorer, "explore")
    assert [(cached.verify(command), sorted(cached.output.split())) for command in commands] == first


@pytest.mark.parametrize("change", ["M.cfg", "lib/Base.tla", "start.json", "EXTRA", "shadow", "settings"])
def test_no_pass_outlives_a_change(cached: Folder, monkeypatch: pytest.MonkeyPatch, change: str) -> None:
    assert cached.verify("check M.cfg -I lib") == 0
    if change == "EXTRA":
        monkeypatch.setenv("EXTRA", "1")
    elif change == "shadow":
        cached.module("Base", "Start == 1")
    elif change == "settings":
        Path("tlaverify.toml").write_text('[[models]]\nconfig = "M.cfg"\nset = {N = 1}\n', encoding="utf-8")
    else:
        cached.edit(change, "0", "1")
    assert cached.verify("check M.cfg -I lib") == 10


def test_symmetry_hides_no_witness(folder: Folder) -> None:
    body = "CONSTANTS a, b\nVARIABLE x\nInit == x = 0\nNext == x' \\in {a, b}\nSwap == Permutations({a, b})"
    folder.module("S", body, "INIT Init NEXT Next SYMMETRY Swap CONSTANTS a = a b = b")
    assert folder.verify("check S.tla --reach x=a --reach x=b") == 0
    assert folder.verify("check S.tla --set x=1") == 2


def test_a_simulation_has_no_diameter(folder: Folder) -> None:
    body = 'VARIABLE x\nInit == x = 0\nNext == x\' = 1 - x\nDone == TLCGet("stats").diameter = 2'
    folder.module("S", body, "INIT Init NEXT Next POSTCONDITION Done")
    assert folder.verify("check S.tla") == 0
    assert folder.verify("check S.tla --simulate --runs 2") == 11
