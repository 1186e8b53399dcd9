"""The command line and the Python interface agree, and so do the commands that look for a violation."""

import json
import shutil
from pathlib import Path
from typing import Any

import pytest
from interrupts import call_at

from tlaverify import api
from tlaverify.api.documents.check import check_document
from tlaverify.frontends.cli.start import run
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

pytestmark = pytest.mark.mostly_slow(7)

DATA = Path(__file__).parents[2] / "data" / "commands"
ONE = api.Options(jobs=1)
GUARD = "Lock.tla", "Leave(p) == ", 'Leave(p) == pc[p] = "cs" /\\ '
NO_THEOREM = "Lock.tla", "THEOREM", "\\* THEOREM"
EXPECTED = '[[models]]\nconfig = "Lock.cfg"\nexpect_violation = "Mutex"\n'


@pytest.fixture(autouse=True)
def project(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(shutil.copytree(DATA, tmp_path / "project"))


def edit(name: str, old: str, new: str) -> None:
    """Without an old text, the new one is the whole file."""
    text = Path(name).read_text(encoding="utf-8") if old else ""
    assert old in text
    Path(name).write_text(text.replace(old, new), encoding="utf-8")


CHECKS: dict[str, tuple[list[tuple[str, str, str]], dict[str, Any], int]] = {
    "violated model": ([], {}, 10),
    "only proofs": ([], {"only": "proofs"}, 0),
    "only models": ([], {"only": "models"}, 10),
    "both pass": ([GUARD], {}, 0),
    "no theorem": ([GUARD, NO_THEOREM], {}, 0),
    "nothing": ([NO_THEOREM], {"only": "proofs"}, 12),
    "false theorem": ([GUARD, ("Lock.tla", "Init => Mutex", "Init => ~free")], {}, 10),
    "unfinished model": ([GUARD], {"max_states": 1}, 11),
    "unreadable model": ([GUARD, ("Lock.cfg", "Mutex", "Absent")], {}, 4),
    "deadlock in a second model": (
        [GUARD, ("Lock_none.cfg", "", "SPECIFICATION Spec CONSTANT Proc = {}")],
        {},
        10,
    ),
    "expected violation": ([("tlaverify.toml", "", EXPECTED)], {}, 0),
    "missing violation": ([GUARD, ("tlaverify.toml", "", EXPECTED)], {}, 10),
}


@pytest.mark.parametrize("case", CHECKS)
def test_the_function_and_the_command_agree(case: str, capsys) -> None:
    edits, arguments, code = CHECKS[case]
    for change in edits:
        edit(*change)
    flags = [f"--{name.replace('_', '-')}={value}" for name, value in arguments.items()]
    assert run(["check", "Lock.tla", "--json", "-j", "1", *flags]) == code
    printed = json.loads(capsys.readouterr().out)
    result = api.check(Path("Lock.tla"), advise=True, job=api.Job(ONE), **arguments)
    assert (result.exit_code, result.proved) == (code, code == 0)
    returned = json.loads(json.dumps(check_document(result).as_object()))
    for key in ("exit", "model_checks", "diagnostics", "not_checked", "next"):
        assert returned.get(key) == printed.get(key)


def test_a_model_is_about_the_unsaved_text(tmp_path: Path) -> None:
    broken = api.ModuleText("Lock.tla", Path("Lock.tla").read_text(encoding="utf-8"))
    edit(*GUARD)
    job = api.Job(ONE, cache=SqliteCache(tmp_path / "cache"))
    assert [api.check(module, job=job).exit_code for module in ("Lock.tla", broken, "Lock.tla")] == [0, 10, 0]
    assert api.check(broken, only="models", job=job).exit_code == 10
    Path("Lock.tla").unlink()
    assert api.check(broken, job=job).exit_code == 10


@pytest.mark.parametrize("arguments", [{"selector": "T"}, {"skip_models": [Path("Lock.cfg")]}])
def test_a_model_that_is_left_out_is_named(arguments) -> None:
    result = api.check("Lock.tla", job=api.Job(ONE), **arguments)
    assert result.proved and [d.message for d in result.diagnostics] == ["1 model left out: Lock.cfg"]


def test_a_cancelled_exploration_does_not_pass() -> None:
    edit(*GUARD)
    reports: list[str] = []
    assert api.check("Lock.tla", job=api.Job(ONE, on_progress=reports.append)).proved
    token = api.Cancellation()
    job = api.Job(ONE, on_progress=call_at(len(reports), token.cancel), token=token)
    result = api.check("Lock.tla", job=job)
    assert result.verdicts == {"Lock!T": "proved"} and result.interrupted and not result.proved


@pytest.mark.slow
@pytest.mark.parametrize(
    "constants",
    ["\nCONSTANT P", ", Naturals\nCONSTANT N\nASSUME N \\in Nat\nP == 1..N", ", Naturals\nP == Nat"],
    ids=["set", "number", "infinite set"],
)
def test_every_command_finds_a_violation_that_needs_three_processes(constants: str, capsys) -> None:
    Path("Lock.cfg").unlink()
    edit("Room.tla", "\nCONSTANT P", constants)
    assert run(["ledger", "update", "-j", "1"]) == 0
    edit("Room.tla", "Enter(p) == in = {} /\\", "Enter(p) ==")
    for command in (
        "ledger check",
        "repair Room.tla",
        "explain Room!Safe",
        "inductive Room.tla --invariant Inv",
        "check Room.tla",
    ):
        capsys.readouterr()
        code = run([*command.split(), "-j", "1"])
        assert "3 steps" in "".join(capsys.readouterr()), command
        assert code == 10, command
