"""What is typed out of habit, or nearly right, is answered with what to type."""

from pathlib import Path

import pytest
import typer

from tlaverify.frontends.cli.help import GROUPS
from tlaverify.frontends.cli.main import build_app
from tlaverify.frontends.cli.modes import MODES
from tlaverify.frontends.cli.start import run


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("--threads 4 Counter.tla", "verify all Counter.tla --jobs 4"),
        ("all Counter.tla --threads=4", "verify all Counter.tla --jobs 4"),
        ("Counter.tla --stretch 2 --cleanfp", "verify check Counter.tla --budget 2 --no-cache"),
        ("Counter.tla --line 12 -I lib", "verify check Counter.tla:12 -I lib"),
        ("--toolbox 12 14 Counter.tla --nofp", "verify check Counter.tla:12 --no-cache"),
        ("--method zenon --summary Counter.tla", "verify check --list Counter.tla"),
    ],
)
def test_the_command_lines_of_tlapm(typed: str, meant: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert run(typed.split()) == 2
    assert f"= hint: type: {meant}\n" in capsys.readouterr().err


def test_a_flag_that_means_nothing_gets_no_advice(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["all", "Counter.tla", "--frobnicate"]) == 2
    assert "type:" not in capsys.readouterr().err


@pytest.mark.parametrize(
    ("selector", "meant"),
    [("Countr", "`Counter`"), ("Counter!Corect", "`Counter!Correct`"), ("Counter!Correct!<1>7", "<1>")],
)
def test_selectors_that_are_nearly_right(
    selector: str,
    meant: str,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    proof = "<1>1. TRUE\n  OBVIOUS\n<1> QED\n  BY <1>1"
    text = f"---- MODULE Counter ----\nTHEOREM Correct == TRUE\n{proof}\n====\n"
    (tmp_path / "Counter.tla").write_text(text, encoding="utf-8")
    monkeypatch.chdir(tmp_path)
    assert run(["check", "--list", selector]) == 12
    said = capsys.readouterr().err
    assert "did you mean" in said and meant in said


def test_versions_name_the_solvers(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["--version"]) == 0
    said = capsys.readouterr().out
    assert all(f"\n{name} " in said for name in ("Python", "Z3", "cvc5"))
    assert run(["-V"]) == 0
    assert capsys.readouterr().out == said


def test_short_help_everywhere(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["all", "-h"]) == 0
    assert "Usage: verify all" in capsys.readouterr().out


def test_the_help_lists_every_command_once_and_in_full(capsys: pytest.CaptureFixture[str]) -> None:
    commands = typer.main.get_command(build_app()).commands  # type: ignore[attr-defined]
    assert sorted([*(name for group in GROUPS.values() for name in group), *MODES]) == sorted(commands)
    assert len(GROUPS["Everyday commands"]) <= 8
    assert run(["--help"]) == 0
    assert "..." not in capsys.readouterr().out.partition("\n")[2]


@pytest.mark.parametrize("mode", MODES)
def test_a_mode_has_its_own_help(mode: str, capsys: pytest.CaptureFixture[str]) -> None:
    *command, flag = mode.split()
    assert run([*command, flag, "-h"]) == 0
    assert capsys.readouterr().out.startswith(f"Usage: verify {mode} ")
    assert run([*command, "--help"]) == 0
    assert flag in capsys.readouterr().out


@pytest.mark.parametrize("mode", MODES)
def test_the_flag_of_a_mode_is_no_command(mode: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert run([mode.rpartition("--")[2], "Lock.tla"]) == 2
    assert f"= hint: type: verify {mode} Lock.tla\n" in capsys.readouterr().err


def test_the_help_begins_with_the_flags_of_the_command(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["infer", "--help"]) == 0
    said = capsys.readouterr().out
    assert said.index("--property") < said.index("--budget") < said.index("Solver options:")
    assert "-k EXPR" not in said and "list[str]" not in said
