"""``verify infer`` on whole configurations: the table, exit codes, warnings, folders and output formats."""

import json
import shutil
import signal
import subprocess
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import jsonschema
import pytest

from tlaverify.frontends.cli.start import run
from tlaverify.report.schemas import read_schema

pytestmark = pytest.mark.mostly_slow(20)

CHECKS = Path(__file__).parents[3] / "data" / "checks"
QUICK = ("--jobs", "1", "--max-states", "2000")


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    shutil.copytree(CHECKS, tmp_path, dirs_exist_ok=True)
    monkeypatch.chdir(tmp_path)


def asked(capsys: pytest.CaptureFixture[str], *words: str, jobs: str = "1") -> dict[str, Any]:
    code = run(["infer", "--jobs", jobs, "--max-states", "2000", *words, "--json"])
    found: dict[str, Any] = json.loads(capsys.readouterr().out)
    schema = read_schema("infer")
    jsonschema.Draft202012Validator(schema).validate(found)
    assert found["exit"] == code
    return found


def warnings_in(found: dict[str, Any]) -> list[dict[str, Any]]:
    """The diagnostics, without the note that TLC needs the CommunityModules."""
    return [d for d in found["diagnostics"] if (d["code"], d["severity"]) != ("missing-module", "note")]


@pytest.mark.parametrize(
    ("command", "code", "violated"),
    [
        ("Lift.tla", 10, ["NeverTop"]),
        ("Till.tla", 10, ["assertions"]),
        ("Stuck.tla", 10, ["no deadlock"]),
        ("Unasked.tla", 10, ["NeverBack", "NeverThree"]),
        ("Gauge.tla", 10, ["Positive"]),
        ("Labels.tla", 10, ["Fresh"]),
        ("Links.tla", 10, ["Reaches"]),
        ("Twice.tla -p Low", 10, ["Low"]),
        ("Lift.tla --config Lift_possible.cfg", 0, []),
        ("Blink.tla", 0, []),
        ("CalmsDown.tla", 0, []),
        ("OwnRange.tla", 0, []),
        ("OnlyNaturals.tla", 0, []),
        ("TwoSwitches.tla", 0, []),
        ("Stays.tla -p Grows", 0, []),
        ("Evens.tla -p Even", 0, []),
        ("Twice.tla -p Even", 0, []),
    ],
)
def test_the_exit_code_follows_the_violated_checks(
    capsys: pytest.CaptureFixture[str], command: str, code: int, violated: list[str]
) -> None:
    found = asked(capsys, *command.split())
    assert (found["exit"], warnings_in(found)) == (code, [])
    assert [c["name"] for c in found["checks"] if c["status"] == "violated"] == violated


@pytest.mark.parametrize(
    ("module", "operator"), [("Dice", "RandomElement"), ("Cursor2", "SelectInSubSeq"), ("Drain2", "FoldSeq")]
)
def test_a_violation_in_tlcs_reading_has_a_warning(
    capsys: pytest.CaptureFixture[str], module: str, operator: str
) -> None:
    found = asked(capsys, f"{module}.tla", "--budget", "0.05")
    assert found["exit"] == 10 and found["trace"]["conditions"]
    assert [d["message"].split()[0] for d in warnings_in(found)] == [operator]


def test_verify_all_warns_of_tlcs_reading(capsys: pytest.CaptureFixture[str]) -> None:
    run(["all", "Credit.tla", "--no-cache"])
    assert "FoldBag uses the start value for each distinct element" in "".join(capsys.readouterr())


def test_a_violation_is_printed_before_any_proof(loaded: str) -> None:
    """Then Ctrl-C gives the table."""
    words = [loaded, "infer", "SecondIsFalse.tla", "--jobs", "1"]
    with subprocess.Popen(words, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
        assert process.stdout is not None
        assert "is false in a reachable state, after 2 steps" in process.stdout.readline()
        process.send_signal(signal.SIGINT)
        rest = process.stdout.read()
    assert process.returncode == 130
    assert "with SecondIsFalse.cfg (interrupted)" in rest and "violated after 2 steps" in rest


def write(name: str, body: str, configuration: str | None = "SPECIFICATION Spec INVARIANT Ok") -> None:
    text = f"---- MODULE {name} ----\nEXTENDS Naturals, TLC\nVARIABLE x\nOk == x \\in Nat\n{body}\n====\n"
    Path(f"{name}.tla").write_text(text, encoding="utf-8")
    if configuration is not None:
        Path(f"{name}.cfg").write_text(configuration, encoding="utf-8")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("guard", "code", "status"), [("TRUE", 0, "proved"), ("x < 99999", 11, "true in the first states")]
)
def test_a_deadlock_beyond_the_explored_states(
    capsys: pytest.CaptureFixture[str], guard: str, code: int, status: str
) -> None:
    write("Far", f"Spec == x = 0 /\\ [][{guard} /\\ x' = x + 1]_x")
    found = asked(capsys, "Far.tla")
    assert (found["exit"], [c["status"] for c in found["checks"]]) == (code, ["proved", status])


def test_an_assertion_beyond_the_explored_states(capsys: pytest.CaptureFixture[str]) -> None:
    body = 'Spec == x = 0 /\\ [][x\' = x + 1 /\\ Assert(x < 99999, "far")]_x'
    write("Far", body, "SPECIFICATION Spec INVARIANT Ok CHECK_DEADLOCK FALSE")
    assert asked(capsys, "Far.tla")["exit"] == 11


def test_a_proof_stands_for_the_unexplored_states_unless_a_definition_is_replaced(
    capsys: pytest.CaptureFixture[str],
) -> None:
    body = "Step == 1\nTwo == 2\nSpec == x = 0 /\\ [][x' = x + Step]_x"
    write("Far", body)
    found = asked(capsys, "Far.tla", "-p", "Ok")
    assert (found["model"]["states"], found["exit"]) == (2000, 0)
    write("Far", body, "SPECIFICATION Spec CONSTANT Step <- Two")
    found = asked(capsys, "Far.tla", "-p", "Ok")
    assert (found["model"]["states"], found["exit"]) == (2000, 11)


@pytest.mark.parametrize("configuration", [None, "SPECIFICATION Spec"])
def test_an_empty_init_never_gives_0(capsys: pytest.CaptureFixture[str], configuration: str | None) -> None:
    write("None", "Spec == x \\in 1..0 /\\ [][x' = x]_x", configuration)
    assert asked(capsys, "None.tla", "-p", "Ok")["exit"] == 11


@pytest.mark.slow
@pytest.mark.parametrize("jobs", ["1", "2"])
def test_a_folder_gets_an_answer_for_each_model(capsys: pytest.CaptureFixture[str], jobs: str) -> None:
    Path("some/deep").mkdir(parents=True)
    for name in ("Lift.tla", "Lift.cfg", "Lift_possible.cfg", "Blink.tla"):
        shutil.copy(name, "some/deep")
    found = asked(capsys, "some", jobs=jobs)
    assert found["exit"] == 10
    assert [(Path(m["configuration"]).name, m["exit"]) for m in found["models"]] == [
        ("Blink.tla", 0),
        ("Lift.cfg", 10),
        ("Lift_possible.cfg", 0),
    ]


def test_a_folder_without_a_model_and_a_model_that_cannot_be_read(capsys: pytest.CaptureFixture[str]) -> None:
    Path("empty").mkdir()
    assert asked(capsys, "empty")["exit"] == 12
    Path("Gauge.cfg").write_text("INVARIANT", encoding="utf-8")
    Path("Labels.cfg").write_text("NEXT", encoding="utf-8")
    assert [m["exit"] for m in asked(capsys, "Labels.tla", "Links.tla")["models"]] == [4, 10]


@pytest.mark.parametrize("name", ["jsonl", "github", "junit", "sarif", "markdown"])
def test_each_output_format_reports_the_violation(capsys: pytest.CaptureFixture[str], name: str) -> None:
    assert run(["infer", "Gauge.tla", *QUICK, "--output-format", name]) == 10
    document = capsys.readouterr().out
    assert "Positive" in document and "violated after 1 step" in document
    if name == "junit":
        assert len(ElementTree.fromstring(document).findall(".//failure")) == 1
    elif name in ("jsonl", "sarif"):
        assert all(map(json.loads, document.splitlines() if name == "jsonl" else [document]))


def test_an_early_exit_of_tlc_has_a_warning(capsys: pytest.CaptureFixture[str], tmp_path: Path) -> None:
    """TLC of April 2026 stops at x = 2 and finds no error."""
    (tmp_path / "Early.tla").write_text(
        "---- MODULE Early ----\nEXTENDS Naturals, TLC\nVARIABLE x\n"
        'Spec == x = 0 /\\ [][x\' = x + 1]_x\nStop == TLCSet("exit", x > 1)\nSmall == x < 9\n====\n'
    )
    (tmp_path / "Early.cfg").write_text("SPECIFICATION Spec\nINVARIANTS Stop Small\n")
    found = asked(capsys, str(tmp_path / "Early.tla"))
    assert found["exit"] == 10
    assert [d["message"].split()[0] for d in found["diagnostics"]] == ["TLCSet"]


REPLACED = r"""---- MODULE Count ----
EXTENDS Naturals
CONSTANT N
VARIABLE x
Next == (x < N /\ x' = x + 1) \/ x' = 0
Steps == [][Next]_x
Spec == x = 0 /\ Steps
Bounded == x <= N
Safe == []Bounded
Strict == [](x < 2)
Wild == [][x' = 9]_x
Late == x = 7 /\ Steps
====
"""


@pytest.mark.parametrize(
    "lines",
    ["Safe <- Strict PROPERTY Safe", "Spec <- Late INVARIANT Bounded", "Steps <- Wild INVARIANT Bounded"],
)
def test_replacements_of_temporal_formulas_count(capsys: pytest.CaptureFixture[str], lines: str) -> None:
    """TLC finds a violation in each of these models."""
    Path("Count.tla").write_text(REPLACED, encoding="utf-8")
    Path("Count.cfg").write_text(f"SPECIFICATION Spec CONSTANT N = 3 {lines}\n", encoding="utf-8")
    assert asked(capsys, "Count.tla")["exit"] == 10


def test_an_assumption_that_the_model_violates_gives_no_success(capsys: pytest.CaptureFixture[str]) -> None:
    Path("Count.tla").write_text(REPLACED.replace("x <= N", "x <= 5"), encoding="utf-8")
    Path("Count.cfg").write_text("SPECIFICATION Spec CONSTANT N = 9 INVARIANT Bounded CHECK_DEADLOCK FALSE\n")
    assert asked(capsys, "Count.tla", "--assume", r"N \in 0..5")["exit"] == 11


GOAL = "---- MODULE Goal ----\nVARIABLE y\nReached == y = 3\nLive == <>Reached\nSafe == y # 7\n====\n"
CLIMB = r"""---- MODULE Climb ----
EXTENDS Naturals
VARIABLE x
Next == x' = IF x < 3 THEN x + 1 ELSE x
Weak == x = 0 /\ [][Next]_x
Spec == Weak /\ WF_x(Next)
Fair == x = 0 /\ [][Next]_x /\ WF_x(Next)
Abstract == INSTANCE Goal WITH y <- x
Shifted(k) == INSTANCE Goal WITH y <- x + k
Seven == x = 7
NotThree == x # 3
Never == <>Seven
Live == Abstract!Live
Late == Shifted(0)!Live
Safe == Abstract!Safe
Natural == x \in Nat
Always == []Natural
Start == x = 0
====
"""


@pytest.mark.parametrize(
    ("lines", "words", "code"),
    [
        ("Spec PROPERTY Live CONSTANT Reached <- [Goal]Seven", (), 10),
        ("Spec PROPERTY Live CONSTANT Live <- [Goal]Never", (), 10),
        ("Spec PROPERTY Late CONSTANT Reached <- [Goal]Seven", (), 10),
        ("Spec INVARIANT Safe CONSTANT Safe <- [Goal]NotThree", (), 10),
        ("Spec PROPERTY Always CONSTANT Natural <- Never", (), 10),
        ("Spec PROPERTY Always CONSTANT Always <- Never", ("-p", "Always"), 10),
        ("Spec PROPERTY Start", (), 0),
        ("Weak PROPERTY Live CONSTANT Weak <- Fair", ("--budget", "0.05"), 11),
    ],
)
def test_replacements_mean_the_same_as_in_tlc(
    capsys: pytest.CaptureFixture[str], lines: str, words: tuple[str, ...], code: int
) -> None:
    """TLC (April 2026) finds a violation exactly where the exit code is 10."""
    Path("Goal.tla").write_text(GOAL, encoding="utf-8")
    Path("Climb.tla").write_text(CLIMB, encoding="utf-8")
    Path("Climb.cfg").write_text(f"SPECIFICATION {lines}\n", encoding="utf-8")
    assert asked(capsys, "Climb.tla", *words)["exit"] == code


@pytest.mark.parametrize(
    ("replacement", "formula", "code"),
    [
        ("Limit <- [Use]One", "I!Below(x)", 10),
        ("Limmit <- [Base]One", "I!Below(x)", 4),
        ("Limit <- [Base]One", "LET J == INSTANCE Use WITH K <- 1 IN J!Below(x)", 11),
        ("Seven <- [Use]Shared", "I!Small(x)", 11),
    ],
)
def test_a_replacement_in_another_module_is_never_dropped(
    capsys: pytest.CaptureFixture[str], replacement: str, formula: str, code: int
) -> None:
    """TLC 2.15 reports a violation, or an error for the misspelt name."""
    modules = {
        "Base": "EXTENDS Naturals\nCONSTANT K\nLimit == K + 7",
        "Use": "EXTENDS Base\nSeven == 7\nBelow(v) == v < Limit\nSmall(v) == v < Seven /\\ K > 0",
        "Ring": "EXTENDS Base\nVARIABLE x\nSpec == x = 0 /\\ [][x' = (x + 1) % 3]_x\nOne == 1\nShared == K\n"
        f"I == INSTANCE Use WITH K <- 1\nP == {formula}",
    }
    for name, body in modules.items():
        Path(f"{name}.tla").write_text(f"---- MODULE {name} ----\n{body}\n====\n", encoding="utf-8")
    Path("Ring.cfg").write_text(f"SPECIFICATION Spec INVARIANT P CONSTANT K = 10 {replacement}\n")
    assert asked(capsys, "Ring.tla")["exit"] == code


BASE = "---- MODULE Base ----\nEXTENDS Naturals, Sequences\nLimit == 2\nOnes(s) == s \\in Seq({1})\n====\n"
STEP = r"""---- MODULE Step ----
EXTENDS Base
VARIABLE x
Own == INSTANCE Base
First(a, b) == a
Second(a, b) == b
Either(a, b) == First(a, b)
Max == 2
Two == 2
Five == 5
Few == 0..1
Empty(S) == {<<>>}
Init == x = 0
Next == x < Max /\ x' = x + 1
Spec == Init /\ [][Next]_x
Chosen == Either(Spec, Init /\ [][x' = 7]_x)
Small == x <= 2
Smaller == Either([]Small, [](x <= 1))
Typed == x \in Nat /\ Ones(<<1>>)
Within == x <= Own!Limit
====
"""


@pytest.mark.parametrize(
    ("lines", "code"),
    [
        ("SPECIFICATION Spec PROPERTY Smaller CONSTANT First <- Second", 10),
        ("SPECIFICATION Chosen INVARIANT Small CONSTANT First <- Second", 10),
        ("SPECIFICATION Spec INVARIANT Typed CONSTANT Seq <- [Base]Empty", 10),
        ("SPECIFICATION Spec INVARIANT Typed CONSTANT Nat <- [Base]Few", 10),
        ("SPECIFICATION Spec INVARIANT Small CONSTANT Max <- Two Two = 5", 10),
        ("SPECIFICATION Spec INVARIANT Small CONSTANT Max = 2 Max <- Five", 10),
        ("SPECIFICATION Spec INVARIANT Small CONSTANT Max <- Two Two <- Five", 4),
        ("INIT Small INVARIANT Small", 4),
        ("SPECIFICATION Spec INVARIANT Within CONSTANT Own!Limit <- Five", 4),
        ("SPECIFICATION Spec INVARIANT Within CONSTANT Max = 3 Limit <- Five", 11),
        ("SPECIFICATION Spec INVARIANT Small CONSTANT Limit = off", 11),
        ("SPECIFICATION Spec INVARIANT Small CONSTANT Max <- Five Max <- [Step]Two", 11),
    ],
)
@pytest.mark.slow
def test_no_part_of_a_configuration_is_ignored(
    capsys: pytest.CaptureFixture[str], lines: str, code: int
) -> None:
    """TLC (April 2026) finds a violation where the exit code is 10. The other models are refused."""
    Path("Base.tla").write_text(BASE, encoding="utf-8")
    Path("Step.tla").write_text(STEP, encoding="utf-8")
    Path("Step.cfg").write_text(f"{lines} CHECK_DEADLOCK FALSE\n", encoding="utf-8")
    assert run(["infer", *QUICK, "Step.tla"]) == code


def test_a_configuration_in_a_folder_of_its_own_is_found_in_any_layout() -> None:
    Path("own/models").mkdir(parents=True)
    Path("own/Base.tla").write_text(BASE, encoding="utf-8")
    Path("own/Step.tla").write_text(STEP, encoding="utf-8")
    lines = "CHECK_DEADLOCK FALSE CONSTANT Max = 3 SPECIFICATION \\* all\n Spec INVARIANT Small\n"
    Path("own/models/Step_wide.cfg").write_text(lines, encoding="utf-8")
    assert run(["infer", *QUICK, "own"]) == 10


def test_no_property_is_proved_from_contradictory_assumptions(capsys: pytest.CaptureFixture[str]) -> None:
    more = "CONSTANT N\nASSUME N \\in Nat /\\ N < 0\nTypeOK == x \\in Nat\nStart =="
    Path("Goal.tla").write_text(GOAL, encoding="utf-8")
    Path("Climb.tla").write_text(CLIMB.replace("Start ==", more), encoding="utf-8")
    assert run(["infer", *QUICK, "Climb.tla", "-p", "Never"]) != 0
    assert "contradictory" in "".join(capsys.readouterr())


def test_a_constant_may_be_replaced_by_an_infinite_set(capsys: pytest.CaptureFixture[str]) -> None:
    text = REPLACED.replace("x <= N", r"x \in N \cup {0}").replace("x < N", r"x + 1 \in N")
    Path("Count.tla").write_text(text, encoding="utf-8")
    Path("Count.cfg").write_text("SPECIFICATION Spec CONSTANT N <- Nat INVARIANT Bounded\n")
    assert asked(capsys, "Count.tla", "--budget", "0.05")["exit"] == 0


def test_a_replacement_that_tlc_ignores_in_an_instance_has_a_warning(
    capsys: pytest.CaptureFixture[str],
) -> None:
    """TLC 2.15 finds no error: findings/tlc-replacement-in-unnamed-instance.sh."""
    Path("Count.tla").write_text(REPLACED.replace("Bounded == x <= N", "Top == N\nBounded == x <= Top"))
    Path("MC.tla").write_text("---- MODULE MC ----\nCONSTANT N\nVARIABLE x\nINSTANCE Count\nOne == 1\n====\n")
    Path("MC.cfg").write_text("SPECIFICATION Spec CONSTANT N = 3 Top <- One INVARIANT Bounded\n")
    assert run(["infer", *QUICK, "MC.tla"]) == 10
    assert "Top <- [Count]One" in "".join(capsys.readouterr())
    Path("MC.tla").write_text(Path("MC.tla").read_text().replace("One == 1", "One == 9"))
    assert run(["infer", *QUICK, "MC.tla"]) == 11


def test_theorems_without_a_proof_are_not_skipped_silently(capsys: pytest.CaptureFixture[str]) -> None:
    Path("Goal.tla").write_text(GOAL, encoding="utf-8")
    theorems = "THEOREM Weak => []NotThree\n===="
    Path("Climb.tla").write_text(CLIMB.replace("====", f"THEOREM Weak => Always\n{theorems}"))
    found = asked(capsys, "Climb.tla")
    assert (found["exit"], [c["status"] for c in found["checks"]]) == (11, ["proved", "not checked"])
    Path("Climb.tla").write_text(CLIMB.replace("====", "THEOREM Ends == Weak => Never\n===="))
    assert [(c["name"], c["status"]) for c in asked(capsys, "Climb.tla")["checks"]] == [("Ends", "violated")]


@pytest.mark.slow
@pytest.mark.parametrize(("flags", "code"), [("--expect-violation Far --budget 0.01", 0), ("--budget 4", 10)])
def test_an_open_check_does_not_end_the_search_for_a_deep_violation(flags: str, code: int) -> None:
    """The violation is among the first 500,000 states.  By default, an open run sees less than half."""
    Path("Grid.tla").write_text(
        r"""---- MODULE Grid ----
EXTENDS Integers
CONSTANT N
VARIABLES x, y
Init == x = 0 /\ y = 0
Next == (x < N /\ y' = y /\ x' = x + 1) \/ (y < N /\ y' = y + 1 /\ x' = x)
Far == x * y # 497 * 497 \/ x # y
====
"""
    )
    Path("Grid.cfg").write_text("INIT Init NEXT Next CONSTANT N = 750 INVARIANT Far CHECK_DEADLOCK FALSE")
    assert run(["infer", "Grid.tla", "--jobs", "1", *flags.split()]) == code
