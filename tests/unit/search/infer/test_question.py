"""``verify infer`` and ``verify prove`` say "proved" only of what was asked, and name what they left out."""

import json
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from tlaverify.check.session.certificate import Conjecture, certify_module
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.prove import Prover
from tlaverify.frontends.cli.start import run
from tlaverify.kernel.term import Term
from tlaverify.solvers.schedule.job import Goal
from tlaverify.solvers.schedule.options import Options

pytestmark = pytest.mark.mostly_slow(5)

DATA = Path(__file__).parents[3] / "data"
Ask = Callable[..., dict[str, Any]]


@pytest.fixture
def ask(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Ask:
    """Runs ``verify infer`` among the modules, and returns its JSON with its text under ``text``."""
    shutil.copytree(DATA / "questions", tmp_path, dirs_exist_ok=True)
    monkeypatch.chdir(tmp_path)

    def infer(*words: str) -> dict[str, Any]:
        code = run(["infer", *words, "--verbose", "--json", "--jobs", "1", "--max-states", "2000"])
        printed = capsys.readouterr()
        document: dict[str, Any] = json.loads(printed.out)
        assert document["exit"] == code
        return {**document, "text": " ".join(printed.err.split())}

    return infer


def write(name: str, *lines: str) -> None:
    Path(f"{name}.tla").write_text(
        "\n".join([f"---- MODULE {name} ----", *lines, "====\n"]), encoding="utf-8"
    )


def statuses(document: dict[str, Any]) -> dict[str, str]:
    return {check["name"]: check["status"] for check in document["checks"]}


def test_a_named_property_is_about_the_modules_own_specification(ask: Ask) -> None:
    found = ask("Tank.tla", "-p", "NoOverflow")
    assert (found["exit"], found["specification"], found["configuration"]) == (10, "Spec", "MCTank.cfg")


def test_the_specification_of_a_neighbouring_configuration_is_named(ask: Ask) -> None:
    found = ask("Tank.tla")
    assert (found["specification"], statuses(found)["NoOverflow"]) == ("MCSpec", "proved")
    assert "the answers are about MCSpec, not about Spec" in found["text"]
    assert "MCSpec of MCTank.tla, with MCTank.cfg" in found["text"]


COUNTER = ("EXTENDS Naturals", "VARIABLE x", "Next == x' = x", "Spec == x = 5 /\\ [][Next]_x", "Low == x < 3")


def test_the_initial_predicate_of_a_configuration_does_not_replace_that_of_spec(ask: Ask) -> None:
    write("Start", *COUNTER, "Inv == x \\in 0..2")
    Path("Start.cfg").write_text("INIT Inv NEXT Next INVARIANT Inv", encoding="utf-8")
    refused = ask("Start.tla", "-p", "Low")
    assert refused["exit"] == 2 and "--spec Spec" in refused["text"]
    assert ask("Start.tla", "-p", "Low", "--spec", "Spec")["exit"] == 10


@pytest.mark.parametrize("more", [(), ("--assume", "TRUE")])
def test_a_theorem_about_another_specification_does_not_choose_it(ask: Ask, more: tuple[str, ...]) -> None:
    write("First", *COUNTER, "Other == x = 0 /\\ [][Next]_x", "THEOREM Other => [](x = 0)")
    found = ask("First.tla", "-p", "Low", *more)
    assert (found["exit"], found["specification"]) == (10, "Spec")


def test_a_proof_is_not_written_beside_another_copy_of_the_module(ask: Ask) -> None:
    found = ask("new/Cap.tla", "-p", "Small", "--write", "old/CapProof.tla")
    assert found["exit"] == 4 and "would be about old/Cap.tla" in found["text"]
    assert not Path("old/CapProof.tla").exists()


def test_a_local_definition_is_not_taken_for_another_of_its_name(ask: Ask) -> None:
    assert ask("Top.tla", "-p", "Safety")["result"] == "false"
    text = Path("Meter.tla").read_text(encoding="utf-8").replace("x < 2", "x + 1 > 0")
    Path("Meter.tla").write_text(text, encoding="utf-8")
    assert ask("Top.tla", "-p", "Safety")["exit"] == 0


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fact", "why"),
    [("THEOREM {} == FALSE", "which is omitted"), ("AXIOM {} == FALSE", "the question does not")],
)
def test_a_proof_does_not_rest_on_the_users_copy_of_a_library(ask: Ask, fact: str, why: str) -> None:
    names = ("EmptySet", "Interval", "Singleton", "CardinalityType", "AddElement", "RemoveElement", "Subset")
    write("FiniteSetTheorems", *(fact.format(f"FS_{name}") for name in names))
    write(
        "Box",
        "EXTENDS Naturals, FiniteSets",
        "VARIABLE s",
        "Few == Cardinality(s) < 40",
        "Spec == s = {} /\\ [][s' = s \\cup {Cardinality(s)}]_s",
    )
    found = ask("Box.tla", "-p", "Few", "--write", "Proof.tla")
    assert found["exit"] != 0 and not Path("Proof.tla").exists()
    write(
        "Box",
        "EXTENDS Naturals, FiniteSets",
        "VARIABLE s",
        "Few == Cardinality(s) <= 1",
        "Spec == s = {} /\\ [][\\E i \\in 1..39 : s' = {i}]_s",  # its proof cites the library
    )
    found = ask("Box.tla", "-p", "Few")
    assert found["exit"] == 11 and why in found["text"]


@pytest.mark.slow
def test_prove_does_not_rest_on_the_users_copy_of_a_library(
    ask: Ask, capsys: pytest.CaptureFixture[str]
) -> None:
    write(
        "NaturalsInduction",
        "EXTENDS Integers",
        "THEOREM NatInduction == ASSUME NEW P(_), P(0) PROVE \\A n \\in Nat : P(n)",
    )
    write(
        "Steps",
        "EXTENDS Integers, TLAPS",
        "CONSTANT F(_)",
        "ASSUME Zero == F(0)",
        "ASSUME Up == \\A n \\in Nat : F(n) => F(n + 1)",
        "THEOREM All == \\A n \\in Nat : F(n)",
    )
    assert run(["prove", "Steps!All", "--jobs", "1", "--no-cache", "--budget", "0.1"]) != 0
    assert "0 of 1 theorems proved" in capsys.readouterr().out


def test_the_model_is_that_of_the_question(ask: Ask) -> None:
    found = ask("Two.tla", "-p", "Bounded", "--spec", "Tight")
    assert (found["exit"], found["model"]["states"]) == (0, 3)
    assert ask("Two.tla", "-p", "Bounded")["exit"] == 10


def test_constants_that_contradict_an_added_assumption_refute_nothing(ask: Ask) -> None:
    write(
        "Cap",
        "EXTENDS Naturals",
        "CONSTANT N",
        "VARIABLE x",
        "Spec == x = N /\\ [][x' = x]_x",
        "Big == x > 2",
    )
    Path("Cap.cfg").write_text("SPECIFICATION Spec CONSTANT N = 2 INVARIANT Big", encoding="utf-8")
    found = ask("Cap.tla", "--assume", "N \\in Nat /\\ N > 2")
    unchecked = dict.fromkeys(("the model", "Big", "no deadlock"), "not checked")
    assert (found["exit"], statuses(found)) == (11, unchecked)
    assert "proved for the specification as written" in found["checks"][1]["summary"]
    assert "the constants in Cap.cfg do not fit" in found["text"]


def test_a_theorem_without_a_proof_beside_a_configuration(ask: Ask) -> None:
    assert statuses(ask("claimed/Two.tla")) == {"Bounded": "proved", "no deadlock": "violated"}


def test_a_stale_translation_is_the_first_warning(ask: Ask) -> None:
    write("Wide", "EXTENDS Pc")
    for module in ("Pc.tla", "Wide.tla"):
        assert ask(module, "-p", "Small")["diagnostics"][0]["code"] == "stale-translation"


def test_checks_that_are_not_selected_are_named_and_do_not_count(ask: Ask) -> None:
    found = ask(str(DATA / "checks" / "Lift.tla"), "-p", "InShaft")
    assert found["exit"] == 0
    assert statuses(found) == {"InShaft": "proved", "NeverTop": "not checked", "no deadlock": "not checked"}
    assert "NeverTop not checked: not selected by --property" in found["text"]


def test_proved_but_false_in_the_model(ask: Ask) -> None:
    found = ask(str(DATA / "checks" / "Tank.tla"), "-p", "Fits")
    assert (found["exit"], found["trace"]["states"][-1]) == (10, {"litres": "4"})
    assert (
        "if Capacity has the configuration's definition; proved for the specification as written"
        in found["text"]
    )


@pytest.mark.parametrize(
    ("theorem", "objection"),
    [
        ("THEOREM Spec => []Ok BY PTL DEF Spec, Ok", None),
        ("Mine == Ok\nTHEOREM [](x = 0) => []Mine BY PTL DEF Mine, Ok", None),
        ("THEOREM Spec /\\ [](x = 1) => []Ok BY PTL DEF Spec, Ok", "does not say what was asked"),
        ("THEOREM Spec => Ok BY PTL DEF Spec, Ok", "does not say what was asked"),
        ("ASSUME A == N = 1\nTHEOREM Spec => []Ok BY PTL DEF Spec, Ok", "the proof assumes A"),
        ("THEOREM Spec => []Ok BY Open", "rests on Asked!Open"),
        ("THEOREM Spec => []Ok", "a step of the proof is not proved"),
    ],
)
def test_the_certificate(ask: Ask, theorem: str, objection: str | None) -> None:
    write(
        "Asked",
        "EXTENDS Naturals",
        "CONSTANT N",
        "VARIABLE x",
        "Ok == x = 0",
        "Spec == [](x = 0) /\\ [][x' = x]_x",
        "THEOREM Open == Spec => []Ok",
    )
    write("Proof", "EXTENDS Asked, TLAPS", theorem)
    workspace = Workspace()
    asked, proof = workspace.snapshot(Path("Asked.tla")).program, workspace.snapshot(Path("Proof.tla"))
    assert asked is not None and isinstance(asked.main.theorems[0].statement, Term)
    with Prover(Options(jobs=1)) as prover:
        goals = [Goal(o) for t in proof.theorems.values() for o in t.obligations]
        results = [result for _, result in sorted(prover.results(goals), key=lambda pair: pair[0])]
        conjecture = Conjecture(asked.main, asked.main.theorems[0].statement)
        found = certify_module(conjecture, proof, results, prover).objection
    assert found is None if objection is None else objection in (found or "")


COUNTING = ("Init == x = 0", "Next == x < 900 /\\ x' = x + 1")
OUTSIDERS = ("CONSTANT S", "A == CHOOSE v : v \\notin S", "B == CHOOSE v : v \\notin S")
COPY = ("---- MODULE In ----", "EXTENDS TLC", "CONSTANT k", "Step == Assert(x < k, 0) /\\ x' = 1", "====")
OTHER_MODELS = {
    "a constant that reads a variable": (
        ("CONSTANT N", "G == x", "Init == x = 0 /\\ N < 800", COUNTING[1], "Inv == N < 800"),
        "CONSTANT N <- G", ("-p", "Inv"), 10,
    ),
    "two model values for one CHOOSE": (
        (*OUTSIDERS, *COUNTING, "Inv == x = 800 => A = B"),
        "CONSTANTS S = {s} A = A B = B", ("-p", "Inv"), 10,
    ),
    "one model value for both": (
        (*OUTSIDERS, *COUNTING, "Inv == x = 800 => A = B"), "CONSTANTS S = {s} A = a B = a", ("-p", "Inv"), 0,
    ),
    "an assertion in a constraint": (
        (*COUNTING, "Inv == x \\in Nat", "C == Assert(x = 0, 0)"), "CONSTRAINT C", (), 10,
    ),
    "an assertion in an action constraint": (
        (*COUNTING, "Inv == x \\in Nat", "C == Assert(x' = 1, 0)"), "ACTION_CONSTRAINT C", (), 10,
    ),
    "a copy of Assert": (
        (*COPY, "I(k) == INSTANCE In", COUNTING[0], "Next == I(1)!Step", "Inv == x \\in {0, 1}"), "", (), 10,
    ),
    "no initial state in an infinite set": (
        ("Init == x \\in {n \\in Nat : n < 0}", "Next == x' = x", "Inv == x = 1"), "", (), 11,
    ),
    "a constant without a value": (
        ("CONSTANTS N, M", "ASSUME N > 5", *COUNTING, "Inv == x \\in Nat"), "CONSTANT N = 1", (), 11,
    ),
    "a replacement in a model that cannot be explored": (
        ("Max == 5", "Init == x \\in {n \\in Nat : n < 1}", "Next == x < Max /\\ x' = x + 1",
         "Inv == x \\in 0..5"),
        "CONSTANT Max = 7", (), 11,
    ),
}  # fmt: skip


@pytest.mark.parametrize("case", OTHER_MODELS)
@pytest.mark.slow
def test_a_proof_does_not_hide_a_model_that_differs_from_the_specification(ask: Ask, case: str) -> None:
    lines, sections, flags, code = OTHER_MODELS[case]
    write("Model", "EXTENDS Integers, TLC", "VARIABLE x", *lines, "Spec == Init /\\ [][Next]_x")
    configuration = f"SPECIFICATION Spec INVARIANT Inv CHECK_DEADLOCK FALSE {sections}"
    Path("Model.cfg").write_text(configuration, encoding="utf-8")
    assert ask("Model.tla", *flags)["exit"] == code


def test_a_proof_about_the_specification_excludes_no_deadlock_of_a_model_that_differs(ask: Ask) -> None:
    lines = ("Last == -1", "Init == x = 0", "Next == x # Last /\\ x' = x + 1", "Inv == x \\in Nat")
    write("Model", "EXTENDS Integers", "VARIABLE x", *lines)
    Path("Model.cfg").write_text("INIT Init NEXT Next INVARIANT Inv CONSTANT Last = 5000", encoding="utf-8")
    assert statuses(ask("Model.tla")) == dict.fromkeys(("Inv", "no deadlock"), "true in the first states")
