"""Each command prints one JSON document that fits its schema, also after errors and after Ctrl-C."""

import json
import os
import shlex
import shutil
import signal
import subprocess
import sys
from pathlib import Path
from typing import Any

import json_schemas
import jsonschema
import pytest
import typer

from tlaverify.frontends.cli.main import build_app
from tlaverify.frontends.cli.start import run
from tlaverify.report.schemas import FOLDER, read_schema, schema_name, schema_names

DATA = Path(__file__).parents[3] / "data" / "assistants"
WITHOUT_DOCUMENT = {"lsp", "mcp", "--schema"}
"""The servers speak their own protocols, and ``schema`` prints a schema."""

RUNS = {
    "all": ("Safety.tla --confirm", 0),
    "check": ("Draft!Safe!<1>2 Draft!Later Draft!Nope", 10),
    "check --list": ("", 0),
    "explain --show": ("Draft!Safe", 0),
    "explain": ("Draft!Safe!<1>2", 10),
    "prove": ("Draft!Safe!<1>2 --depth 1", 10),
    "infer": ("Lock.tla", 0),
    "inductive": ("Lock.tla", 10),
    "repair": ("Safety.tla", 0),
    "prove --minimise": ("Safety!Start", 0),
    "explain --audit": ("Safety --deny ptl", 11),
    "check --stability": ("Safety!Start --seeds 1", 0),
    "ledger update": ("Safety.tla", 0),
    "ledger check": ("Safety.tla Lock.cfg", 13),
    "ledger diff": ("Safety.tla", 13),
    "--version": ("", 0),
    "eval": ("1+2", 0),
    "init --new": ("Fresh", 0),
    "init": ("", 0),
    "translate": ("Lock.tla", 12),
}
"""Arguments for each command, and its exit code."""

PROVING = [
    name
    for name in RUNS
    if name not in ("check --list", "explain --show", "--version", "init --new", "init", "translate", "eval")
]


def commands() -> list[str]:
    top = typer.main.get_command(build_app()).commands  # type: ignore[attr-defined]
    return [f"{name} {sub}".strip() for name, one in top.items() for sub in getattr(one, "commands", [""])]


def closed(schema: Any) -> Any:
    """The schema, but refusing each key that it does not describe."""
    if isinstance(schema, list):
        return [*map(closed, schema)]
    if not isinstance(schema, dict):
        return schema
    strict = {"additionalProperties": False} if "properties" in schema else {}
    return strict | {key: closed(value) for key, value in schema.items()}


def valid(command: str, output: str, code: int) -> dict[str, Any]:
    document = json.loads(output)
    jsonschema.Draft202012Validator(closed(read_schema(schema_name(command) or "error"))).validate(document)
    assert document["exit"] == code and (document["next"] or not code)
    return document


@pytest.fixture
def ask(tmp_path, monkeypatch, capsys):
    """``ask(command, arguments)``: the valid document of the command, in a copy of the example."""
    monkeypatch.chdir(shutil.copytree(DATA, tmp_path / "project"))
    monkeypatch.setenv("TLAVERIFY_JOBS", "1")

    def document(command: str, arguments: str = "", flag: str = "--json") -> dict[str, Any]:
        code = run([*command.split(), *shlex.split(arguments), *flag.split()])
        return valid(command, capsys.readouterr().out, code)

    return document


def unanswered(document: dict[str, Any]) -> list[str]:
    return [one["id"] for one in document["not_checked"]]


def edit(file: str, old: str, new: str) -> None:
    Path(file).write_text(Path(file).read_text().replace(old, new))


def test_each_command_has_a_schema_and_a_case() -> None:
    assert {name for name in commands() if schema_name(name) is None} == WITHOUT_DOCUMENT
    assert set(commands()) - WITHOUT_DOCUMENT - {"check --watch"} == set(RUNS)


def test_the_schemas_are_those_of_the_types() -> None:
    stored = {file.name: file.read_text(encoding="utf-8") for file in FOLDER.glob("*.json")}
    assert stored == json_schemas.generate(), "run python tools/json_schemas.py"


@pytest.mark.parametrize("name", schema_names())
def test_verify_schema_prints_a_self_contained_schema(name, capsys) -> None:
    assert run(["--schema", name]) == 0
    text = capsys.readouterr().out
    jsonschema.Draft202012Validator.check_schema(json.loads(text))
    assert "common.json" not in text


@pytest.mark.parametrize("command", RUNS)
def test_the_document_fits_the_schema(ask, command) -> None:
    arguments, code = RUNS[command]
    assert ask(command, arguments)["exit"] == code


@pytest.mark.parametrize("command", [*RUNS, "check --watch", "nonsense"])
def test_an_unknown_flag_is_a_usage_error(ask, command) -> None:
    document = ask(command, "--nonsense")
    assert (document["exit"], document["diagnostics"][0]["code"]) == (2, "usage")
    assert document.get("outcome") != "passed"


@pytest.mark.mostly_slow(7)
@pytest.mark.parametrize("command", PROVING)
@pytest.mark.parametrize("wrong", ["--solver no", "--encoding no", "-j 0", "-k (", "--output-format junit"])
def test_a_wrong_value_is_a_usage_error(ask, command, wrong) -> None:
    document = ask(command, f"{RUNS[command][0]} {wrong}")
    assert document["exit"] == 2 and unanswered(document)


def test_json_as_a_setting_covers_errors(ask) -> None:
    Path("tlaverify.toml").write_text('output_format = "json"\n')
    assert ask("check", "", flag="")["exit"] == 2


def test_an_error_after_the_results_is_in_the_same_document(ask) -> None:
    document = ask("check", "Safety!Start --report Lock.tla/report.xml")
    assert (document["exit"], document["run"]["exit"], document["summary"]["proved"]) == (2, 2, 1)
    document = ask("infer", "Lock.tla -p TypeOK --report Lock.tla/report.html")
    assert (document["exit"], document["result"]) == (2, "proved")


def test_open_steps_have_formulas_values_and_next_steps(ask) -> None:
    document = ask("all", "Draft.tla --budget 0.1")
    steps = {one["step"].partition("!")[2]: one for one in document["open_steps"]}
    assert list(steps) == ["Later", "Safe!<1>1", "Safe!<1>2", "Safe!<1>3"]
    assert steps["Safe!<1>2"]["formula"] == r"Inv /\ [Next]_vars => Inv'"
    before, after = steps["Safe!<1>2"]["counterexample"]["itf"]["states"]
    assert (before["held"], after["held"], len(before["Client"]["#set"])) == (False, True, 2)
    assert "DEF Init" in document["next"][0]["text"]
    commands = [shlex.split(step["command"]) for step in document["next"] if step["command"]]
    assert ["verify", "prove", "Draft!Safe!<1>3"] in commands
    assert ["verify", "infer", "Draft.tla", "--property", "Mutex"] in commands


def test_the_formula_of_a_step_states_it_outside_its_proof(ask) -> None:
    head = "---- MODULE Inner ----\nEXTENDS Integers\nCONSTANT S\n"
    steps = "<1> SUFFICES ASSUME NEW n \\in Nat, n > 2 PROVE n > 1\n  OBVIOUS\n<1> QED\n"
    Path("Inner.tla").write_text(f"{head}THEOREM T == \\A n \\in Nat : n > 2 => n > 1\n{steps}====\n")
    (step,), (cached,) = (ask("all", "Inner.tla")["open_steps"] for _ in range(2))
    assert step["formula"].startswith("ASSUME NEW") and cached == step
    Path("Inner.tla").write_text(f"{head}THEOREM T ==\n{step['formula']}\nOBVIOUS\n====\n")
    assert ask("all", "Inner.tla")["exit"] == 0


def test_a_violation_has_its_trace_as_itf(ask) -> None:
    edit("Lock.tla", "/\\ ~held", "/\\ TRUE")
    (model,) = ask("infer", ".")["models"]
    traces = [
        next(check["trace"] for check in model["checks"] if check["name"] == "Mutex"),
        ask("repair", "Safety.tla")["modules"][0]["violations"][0]["trace"],
    ]
    for trace in traces:
        assert [pc for _, pc in trace["itf"]["states"][-1]["pc"]["#map"]] == ["working", "working"]


@pytest.mark.parametrize(
    "command", [name for name in RUNS if name not in ("--version", "init --new", "init")]
)
def test_what_an_error_in_the_input_leaves_unanswered_is_listed(ask, command) -> None:
    edit("Lock.tla", "Next ==", "Next == ==")
    if command == "translate":  # it reads only algorithms
        edit("Safety.tla", "EXTENDS", "(* --algorithm A { *) EXTENDS")
    named = ["TypeOK", "Mutex"] if command in ("infer", "inductive") else ["Safety.tla"]
    document = ask(command, "Lock.tla" if command in ("infer", "inductive") else "Safety.tla")
    assert document["exit"] in (4, 13) and document["diagnostics"] and unanswered(document) == named


@pytest.mark.parametrize("command", ["all", "explain", "explain --audit", "check --stability"])
def test_a_theorem_with_an_error_is_listed_as_not_checked(ask, command) -> None:
    Path("R.tla").write_text("---- MODULE R ----\nTHEOREM A == Nope\nTHEOREM B == TRUE OBVIOUS\n====\n")
    document = ask(command, "R.tla")
    assert (document["exit"], unanswered(document)) == (4, ["R!A/goal"])


@pytest.mark.parametrize("command", ["check --list", "explain --audit", "all"])
def test_ctrl_c_while_the_modules_are_read(ask, command) -> None:
    def press(frame, event, argument) -> None:
        if frame.f_code.co_name == "open_files":
            sys.settrace(tracer)
            raise KeyboardInterrupt

    tracer = sys.gettrace()
    sys.settrace(press)
    try:
        document = ask(command, "Safety.tla --no-cache" if command == "all" else "Safety.tla")
    finally:
        sys.settrace(tracer)
    assert (document["exit"], unanswered(document)) == (130, ["Safety.tla"])


HARD = "".join(
    f"THEOREM T{n} == \\A a, b, c \\in Nat \\ {{0}} : a*a*a + b*b*b # {n**3} * c*c*c\n  BY TRUE\n"
    for n in (1, 2)
)


@pytest.mark.slow
@pytest.mark.parametrize("command", [name for name in PROVING if name not in ("infer", "inductive")])
def test_what_ctrl_c_leaves_unanswered_is_listed(installed, tmp_path, command) -> None:
    (tmp_path / "Hard.tla").write_text(f"---- MODULE Hard ----\nEXTENDS Naturals\n{HARD}====\n")
    document = interrupted(installed, command, "Hard.tla", tmp_path)
    assert any(name.startswith(("Hard!T2", "Hard.tla")) for name in unanswered(document))


# No solver settles this invariant, so the command is still at work when the signal comes.
CUBES = r"""---- MODULE Cubes ----
EXTENDS Naturals
VARIABLES a, b, c
Init == a = 1 /\ b = 1 /\ c = 1
Next == \/ a' = a + 1 /\ UNCHANGED <<b, c>>
        \/ b' = b + 1 /\ UNCHANGED <<a, c>>
        \/ c' = c + 1 /\ UNCHANGED <<a, b>>
Spec == Init /\ [][Next]_<<a, b, c>>
NoSum == {a, b, c} \subseteq Nat \ {0} /\ a*a*a + b*b*b # c*c*c
====
"""


@pytest.mark.slow
@pytest.mark.parametrize("line", ["infer Cubes.tla", "infer .", "inductive Cubes.tla"])
def test_ctrl_c_leaves_the_checks_of_a_model_unanswered(installed, tmp_path, line) -> None:
    (tmp_path / "Cubes.tla").write_text(CUBES)
    (tmp_path / "Cubes.cfg").write_text("SPECIFICATION Spec\nINVARIANT NoSum\n")
    command, target = line.split()
    document = interrupted(installed, command, target, tmp_path)
    assert any("NoSum" in name for name in unanswered(document))


def interrupted(installed: str, command: str, target: str, folder: Path) -> dict[str, Any]:
    """The document after a Ctrl-C that comes as soon as the command has a worker."""
    import psutil

    words = [installed, *command.split(), target, "--json", "--jobs", "1", "--no-cache"]
    with subprocess.Popen(words, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
        while process.poll() is None and not any(
            sum(child.cpu_times()[:2]) > 0.05 for child in psutil.Process(process.pid).children()
        ):
            os.sched_yield()
        process.send_signal(signal.SIGINT)
        output = process.communicate(timeout=60)[0].decode()
    document = valid(command, output, process.returncode)
    assert (document["exit"], document["interrupted"]) == (130, True)
    return document
