"""A time limit or Ctrl-C ends a command with what is known, and never with the exit code 0."""

import json
import signal
import threading
from contextlib import suppress
from pathlib import Path

import pytest

from tlaverify.frontends.cli.guard import run_guarded
from tlaverify.frontends.cli.signals import check_stop, listen
from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.mostly_slow(3)

ENDLESS = r"""---- MODULE Endless ----
EXTENDS Integers
VARIABLE n
Spec == n = 0 /\ [][n' = n + 1]_n
Natural == n \in Nat
Tiny == n < 2
====
"""
FOREVER = ["--jobs", "1", "--max-states", "1000000000"]


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("Endless.tla").write_text(ENDLESS, encoding="utf-8")
    Path("Endless.cfg").write_text("SPECIFICATION Spec INVARIANT Natural", encoding="utf-8")


@pytest.mark.parametrize("command", ["check", "infer", "ledger check"])
def test_the_time_limit_is_no_success(command, capsys):
    assert run([*command.split(), "Endless.tla", "--time-limit", "0.3", "--json", *FOREVER]) == 11
    output = capsys.readouterr()
    document = json.loads(output.out)
    assert (document["exit"], document["interrupted"]) == (11, True)
    assert "stopped by --time-limit" in output.err


@pytest.mark.slow
def test_the_time_limit_keeps_a_violation_and_the_table(capsys):
    Path("EndlessA.cfg").write_text("SPECIFICATION Spec INVARIANT Tiny", encoding="utf-8")
    Path("EndlessB.cfg").write_text("SPECIFICATION Spec INVARIANT Tiny", encoding="utf-8")
    assert run(["check", "EndlessA.cfg", "-x", "--time-limit", "1000"]) == 10  # this also loads the program
    models = ["EndlessA.cfg", "Endless.cfg", "EndlessB.cfg"]
    assert run(["check", *models, "-x", "--time-limit", "1", *FOREVER]) == 10
    output = capsys.readouterr().out
    assert "Endless.cfg (interrupted)\n  Natural      true in the first" in output
    assert "EndlessB.cfg: not checked" in output


@pytest.mark.parametrize("limit", ["0", "nan"])
def test_the_time_limit_is_positive(limit):
    assert run(["check", "Endless.tla", "--time-limit", limit]) == 2


def test_ctrl_c_that_is_caught_still_ends_the_command():
    def command() -> int:
        listen()
        with suppress(KeyboardInterrupt):
            signal.raise_signal(signal.SIGINT)
        with pytest.raises(KeyboardInterrupt):
            check_stop()
        return 0

    assert run_guarded(command, lambda: None) == 130
    assert run_guarded(lambda: 0, lambda: None) == 0
    assert signal.getsignal(signal.SIGINT) is signal.default_int_handler


def test_ctrl_c_in_a_finaliser_is_raised_again():
    class Finalised:
        def __del__(self) -> None:
            signal.raise_signal(signal.SIGINT)

    def command() -> int:
        listen()
        Finalised()
        threading.Event().wait(60)
        pytest.fail("the command went on")

    assert run_guarded(command, lambda: None) == 130
