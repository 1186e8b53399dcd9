"""``verify infer`` on specifications with a TLC configuration beside them, as people have them at work."""

import json
import shutil
import subprocess
from pathlib import Path
from typing import Any

import jsonschema
import pytest

from tlaverify.frontends.cli.start import run
from tlaverify.report.schemas import read_schema

pytestmark = pytest.mark.slow

MODELS = Path(__file__).parents[3] / "data" / "models"
PAIRS = r"""---- MODULE Pairs ----
EXTENDS Naturals
VARIABLES here, away
Init == here = 0 /\ away = 0
Next == \/ here' = here + 2 /\ away' = away
        \/ here > 0 /\ here' = here - 2 /\ away' = away + 2
Spec == Init /\ [][Next]_<<here, away>>
NobodyAlone == here # away + 1
Few == here + away < 10
====
"""


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The working directory, with all the models."""
    shutil.copytree(MODELS, tmp_path, dirs_exist_ok=True)
    monkeypatch.chdir(tmp_path)
    return tmp_path


def asked(capsys: pytest.CaptureFixture[str], *words: str) -> dict[str, Any]:
    """What the command prints for programs, which fits its schema."""
    code = run(["infer", *words, "--json", "--jobs", "1"])
    found: dict[str, Any] = json.loads(capsys.readouterr().out)
    schema = read_schema("infer")
    jsonschema.Draft202012Validator(schema).validate(found)
    assert found["exit"] == code
    return found


def test_each_invariant_of_the_configuration_is_proved(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    found = asked(capsys, "Queue.tla")
    assert found["exit"] == 0
    assert [(a["property"]["name"], a["result"]) for a in found["answers"]] == [
        ("TypeOK", "proved"),
        ("DoneIsFree", "proved"),
    ]
    model = found["answers"][0]["model"]
    assert (model["name"], model["complete"]) == ("Queue.cfg", True)


def test_what_the_proof_takes_from_the_model_is_said(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """The configuration is that of a module which extends the specification."""
    code = run(["infer", "Roles.tla", "--verbose", "--jobs", "1", "--write", "Proof.tla"])
    said = capsys.readouterr().out
    assert code == 0, said
    assumed = "ASSUME Leader # Follower\n  ASSUME Nobody \\notin Server\n"
    assert f"also assumed, from MCRoles.cfg:\n  {assumed}" in said
    text = (folder / "Proof.tla").read_text(encoding="utf-8")
    assert "EXTENDS Roles, TLAPS\n" in text and "Leader # Follower" in text
    assert run(["all", "Proof.tla", "--jobs", "1", "--no-cache"]) == 0


def test_a_false_invariant_comes_with_a_behaviour_of_the_model(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    found = asked(capsys, "Upload.tla")
    assert (found["exit"], found["result"], found["trace"]["constants"]) == (10, "false", {"N": "2"})
    assert [a["name"] for a in found["trace"]["actions"]] == ["Send", "Send", "Save"]


def test_another_configuration_can_be_named(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """With one chunk all is well."""
    (folder / "one.cfg").write_text("SPECIFICATION Spec CONSTANT N = 1 INVARIANT Complete", encoding="utf-8")
    run(["infer", "Upload.tla", "--config", "one.cfg", "--jobs", "1"])
    said = capsys.readouterr().out
    assert "Complete is true in all 3 states of the model in one.cfg; with other constants it is not:" in said


def test_a_configuration_that_cannot_be_read(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (folder / "Upload.cfg").write_text("SPECIFICATION Spec\nCONSTANT N 2\n", encoding="utf-8")
    assert run(["infer", "Upload.tla"]) == 4
    said = capsys.readouterr()
    assert "expected = or <-, found 2" in said.out + said.err
    assert "Upload.cfg:2:12" in said.out + said.err


@pytest.mark.parametrize("text", ["INIT Start NEXT Next", "CONSTANT N 2"])
def test_a_named_property_needs_no_configuration(
    text: str, folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """A guessed one may be of another module.  The module's own may switch off a bug, so it must fit."""
    (folder / "Seats.cfg").write_text(text, encoding="utf-8")
    assert run(["infer", "Seats.tla", "--property", "Few", "--jobs", "1"]) == 4
    capsys.readouterr()
    (folder / "Seats.cfg").rename(folder / "SeatsSmall.cfg")
    assert run(["infer", "Seats.tla", "--property", "Few", "--jobs", "1"]) == 0
    said = capsys.readouterr()
    assert "searching without a TLC configuration: " in said.err and "(SeatsSmall.cfg)" in said.err
    assert run(["infer", "Seats.tla", "--property", "Few", "--config", "SeatsSmall.cfg"]) == 4


@pytest.mark.parametrize(
    ("module", "name", "result", "lemmas"),
    [
        ("Stairs", "Passed", "proved", None),
        ("Coins", "Large", "proved", None),
        ("Transfer", "Enough", "proved", None),
        ("Journal", "One", "proved", []),
        ("Switch", "Slow", "false", []),
        ("Seats", "Few", "proved", []),
        ("Token", "Known", "proved", ["Inv"]),
        pytest.param("Gossip", "ByFriends", "proved", None, marks=pytest.mark.slow),
        pytest.param("Pipes", "ByPipe", "proved", None, marks=pytest.mark.slow),
        ("Swing", "High", "proved", None),
        ("Gear", "Small", "proved", None),
        ("Hoist", "Above", "proved", []),
        ("Post", "OneKey", "proved", None),
        pytest.param("Ballots", "Everybody", "proved", None, marks=pytest.mark.slow),
        pytest.param("Marks", "Counted", "proved", ["SoFar"], marks=pytest.mark.slow),
        ("Echo", "Silent", "proved", None),
        pytest.param("Errand", "Signed", "proved", [], marks=pytest.mark.slow),
        ("Lamp", "OnOrOff", "proved", []),
        ("Clock", "Shown", "proved", []),
        ("Visits", "Counted", "proved", []),
        ("Archive", "Staffed", "proved", []),
    ],
)
def test_specifications_without_a_configuration(
    module: str,
    name: str,
    result: str,
    lemmas: list[str] | None,
    folder: Path,
    capsys: pytest.CaptureFixture[str],
) -> None:
    """Each module says what it is about."""
    found = asked(capsys, f"{module}.tla", "--property", name)
    assert found["result"] == result
    assert lemmas is None or [lemma["name"] for lemma in found["lemmas"]] == lemmas


def test_an_assumption_about_a_number_leads_to_the_proof(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    found = asked(capsys, "Receipts.tla", "--property", "PaidOnce", "--assume", "Most \\in Nat")
    assert found["result"] == "proved"
    lemma = r'state[o] \in {"open", "sent"} => [order |-> o, try |-> i] \notin paid'
    assert lemma in found["lemmas"][0]["formula"]


@pytest.mark.slow
def test_what_no_solver_understands_is_inductive_in_instances(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert (
        run(["infer", "Chores.tla", "--verbose", "--property", "NoneLost", "--jobs", "1", "--budget", "0.2"])
        == 11
    )
    said = " ".join(capsys.readouterr().out.split())
    assert "NoneLost is inductive in all instances examined (up to 3 for Chore)" in said


def test_what_choose_leaves_open_is_not_proved(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """TLC only meets x = 3, but TLA+ also allows the choice of 4."""
    text = """---- MODULE Choice ----
EXTENDS Integers
VARIABLE x
Init == x = 3
Next == x' = CHOOSE y \\in {3, 4} : TRUE
Spec == Init /\\ [][Next]_x
Small == x = 3
====
"""
    (folder / "Choice.tla").write_text(text, encoding="utf-8")
    assert asked(capsys, "Choice.tla", "--property", "Small")["result"] != "proved"


def test_sets_that_were_meant_to_have_nothing_in_common(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    found = asked(capsys, "Shelves.tla", "--property", "Sorted")
    assert (found["result"], found["unsaid"]) == ("false", ["Book \\cap Record = {}"])


def test_an_assume_of_an_instance_is_suggested_and_named(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    line = """---- MODULE Line ----
EXTENDS FiniteSets, Naturals
CONSTANT Peer
ASSUME TwoPeers == Cardinality(Peer) = 2
VARIABLE on
Init == on = {}
Next == \\E p \\in Peer : on' = on \\cup {p}
Spec == Init /\\ [][Next]_on
Few == Cardinality(on) < 3
====
"""
    (folder / "Line.tla").write_text(line, encoding="utf-8")
    talk = "---- MODULE Talk ----\nCONSTANT Peer\nVARIABLE on\nINSTANCE Line\n====\n"
    (folder / "Talk.tla").write_text(talk, encoding="utf-8")
    assert run(["infer", "Talk.tla", "--property", "Few", "--jobs", "1"]) == 10
    said = capsys.readouterr().out
    assert "ASSUME TwoPeers of Line is not an assumption of a module that instantiates it" in said
    assert "--assume 'Cardinality(Peer) = 2'" in said


TOUR = """---- MODULE Tour ----
CONSTANTS Town, Road, Home
VARIABLE at
Init == at = Home
Next == at' = Road[at]
Spec == Init /\\ [][Next]_at
Known == at \\in Town
====
"""


@pytest.mark.parametrize(
    ("ring", "step", "sets"),
    [("a :> b @@ b :> a", "=", "Town"), ("a :> {a, b} @@ b :> {a}", "\\in", "SUBSET Town")],
)
def test_the_sets_of_a_function_in_the_configuration_are_assumed(
    ring: str, step: str, sets: str, folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """Its value there is only an example: with other towns, the road may lead elsewhere."""
    (folder / "Tour.tla").write_text(TOUR.replace("at' =", f"at' {step}"), encoding="utf-8")
    more = f"---- MODULE MCTour ----\nEXTENDS Tour, TLC\nCONSTANTS a, b\nRing == {ring}\n====\n"
    (folder / "MCTour.tla").write_text(more, encoding="utf-8")
    cfg = "SPECIFICATION Spec CONSTANTS a = a b = b Town = {a, b} Home = a Road <- Ring INVARIANT Known"
    (folder / "MCTour.cfg").write_text(cfg, encoding="utf-8")
    found = asked(capsys, "Tour.tla")
    assumed = {a["formula"] for a in found["assumptions"]}
    assert (found["result"], assumed) == ("proved", {"Home \\in Town", f"Road \\in [Town -> {sets}]"})


def test_the_values_of_an_operator_in_the_configuration_are_assumed(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    text = """---- MODULE Store ----
CONSTANTS Key, Item, First(_)
VARIABLE store
Init == store = [k \\in Key |-> First(k)]
Next == \\E k \\in Key, i \\in Item : store' = [store EXCEPT ![k] = i]
Spec == Init /\\ [][Next]_store
Known == \\A k \\in Key : store[k] \\in Item
====
"""
    (folder / "Store.tla").write_text(text, encoding="utf-8")
    more = "---- MODULE MCStore ----\nEXTENDS Store\nCONSTANTS a, b\nItems == {a, b}\nMCFirst(k) == a\n====\n"
    (folder / "MCStore.tla").write_text(more, encoding="utf-8")
    cfg = "CONSTANTS a = a b = b Key = {k1, k2} Item <- Items First <- MCFirst INVARIANT Known"
    (folder / "MCStore.cfg").write_text(f"SPECIFICATION Spec {cfg}", encoding="utf-8")
    found = asked(capsys, "Store.tla")
    assumed = {a["formula"] for a in found["assumptions"]}
    assert (found["result"], assumed) == ("proved", {"\\A k \\in Key : First(k) \\in Item"})


def test_what_the_configuration_chooses_is_assumed_if_the_property_needs_it(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """Where nobody is careful, it is false."""
    text = "SPECIFICATION Spec CONSTANT Careful = TRUE INVARIANT Slow"
    (folder / "Switch.cfg").write_text(text, encoding="utf-8")
    assert asked(capsys, "Switch.tla")["result"] == "proved"
    assert asked(capsys, "Switch.tla", "--assume", r"Careful \in BOOLEAN")["result"] == "false"
    module = (folder / "Switch.tla").read_text(encoding="utf-8")
    (folder / "Switch.tla").write_text(module.replace(r"ASSUME Careful \in BOOLEAN", ""), encoding="utf-8")
    found = asked(capsys, "Switch.tla")
    assert (found["result"], found["exit"]) == ("proved", 0)
    assert {"name": "a switch of the model", "formula": "Careful = TRUE"} in found["assumptions"]


@pytest.mark.slow
def test_a_variable_without_a_type(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """No set that can be written down has all values of tower; the proof needs none."""
    text = """---- MODULE Tower ----
VARIABLES tower, begun
Init == tower = {} /\\ begun = FALSE
Next == tower' = {tower} /\\ begun' = TRUE
Spec == Init /\\ [][Next]_<<tower, begun>>
Begun == tower # {} => begun
====
"""
    (folder / "Tower.tla").write_text(text, encoding="utf-8")
    assert asked(capsys, "Tower.tla", "--property", "Begun")["result"] == "proved"


def test_who_limits_the_time_is_told_what_was_found(folder: Path, loaded: str) -> None:
    """No lemma that it could find is true of pairs only."""
    (folder / "Pairs.tla").write_text(PAIRS, encoding="utf-8")
    cfg = "SPECIFICATION Spec CONSTRAINT Few INVARIANT NobodyAlone"
    (folder / "Pairs.cfg").write_text(cfg, encoding="utf-8")
    words = [loaded, "infer", "Pairs.tla", "--verbose", "--jobs", "1"]
    with subprocess.Popen(words, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as search:
        assert search.stderr is not None
        next(line for line in search.stderr if "looking for a proof" in line)
        search.terminate()
        said, _ = search.communicate()
    assert search.returncode == 130
    # the table has the result even if the signal comes before the search has begun
    assert "Spec of Pairs.tla, with Pairs.cfg (interrupted)" in said
    assert "NobodyAlone  true in all 15 states; not proved" in said and "(limits)     within Few" in said


def test_a_configuration_that_lacks_a_constant(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """The property is evaluated in a small instance instead."""
    text = PAIRS.replace("VARIABLES", "CONSTANT Unused VARIABLES")
    (folder / "Pairs.tla").write_text(text, encoding="utf-8")
    (folder / "Pairs.cfg").write_text("SPECIFICATION Spec INVARIANT NobodyAlone", encoding="utf-8")
    assert run(["infer", "Pairs.tla", "-v", "--jobs", "1", "--max-states", "500", "--budget", "0.02"]) == 11
    said = " ".join(capsys.readouterr().out.split())
    assert "NobodyAlone is true in the first 500 states of a small instance" in said
    assert "was not explored: the constant Unused has no value" in said


@pytest.mark.parametrize("flags", [(), ("--write",)])
def test_an_assumption_of_an_instance_is_reported_with_its_place(
    folder: Path, capsys: pytest.CaptureFixture[str], flags: tuple[str, ...]
) -> None:
    files = {
        "Abs.tla": "---- MODULE Abs ----\nEXTENDS Integers\nCONSTANT N\nASSUME N > 5\n====\n",
        "Count.tla": """---- MODULE Count ----
EXTENDS Integers
CONSTANT K
A == INSTANCE Abs WITH N <- K
VARIABLE x
Spec == x = 0 /\\ [][x < K /\\ x' = x + 1]_x
Inv == K > 5 \\/ x < 0
====
""",
        "Count.cfg": "SPECIFICATION Spec\nCONSTANT K = 7\nINVARIANT Inv\nCHECK_DEADLOCK FALSE\n",
    }
    for name, text in files.items():
        (folder / name).write_text(text, encoding="utf-8")
    assert run(["infer", "Count.tla", "--jobs", "1", *flags]) == 0
    printed = capsys.readouterr().out
    assert "5 < K  [Abs.tla:4]" in printed and "for all constants with 5 < K" in printed
