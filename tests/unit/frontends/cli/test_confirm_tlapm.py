"""``--confirm tlapm``, with a program that repeats what tlapm 4600b24 has printed for Opinion.tla."""

import json
import shutil
import signal
import sys
from pathlib import Path

import pytest

from tlaverify.check.session.second_opinion.tlapm import read_report
from tlaverify.frontends.cli.start import run
from tlaverify.language.syntax.ast import Span

DATA = Path(__file__).parents[3] / "data" / "tlapm"
RECORDED = (DATA / "Opinion.txt").read_text(encoding="utf-8")
ACCEPTED, REJECTED = Span(5, 1, 7, 1), Span(8, 1, 10, 1)
COMMAND = ["check", "Opinion.tla", "--confirm", "tlapm", "--jobs", "1"]


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    shutil.copytree(DATA, tmp_path, dirs_exist_ok=True)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PATH", str(tmp_path))
    return tmp_path


def test_only_a_step_whose_obligations_are_all_proved_is_accepted() -> None:
    report = read_report(RECORDED)
    assert not report.objection(ACCEPTED)
    assert "failed" in report.objection(REJECTED)
    assert "no obligation" in report.objection(Span(2, 1, 4, 1))


def test_a_run_that_is_cut_short_accepts_nothing() -> None:
    for end in range(0, RECORDED.index("obligations failed"), 7):
        assert read_report(RECORDED[:end]).objection(ACCEPTED)


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("status:proved", "status:interrupted"),
        ("status:proved", "status:being proved"),
        ("@!!status:proved\n", ""),
        ("loc:9:3", "loc:?"),
        ("1/8", "2/8"),
        ("1/8", "1/9"),
    ],
)
def test_an_unexpected_report_is_no_agreement(old: str, new: str) -> None:
    assert read_report(RECORDED.replace(old, new)).objection(ACCEPTED)


@pytest.mark.skipif(sys.platform == "win32", reason="needs a shell script")
@pytest.mark.parametrize(("ending", "doubted"), [("", ["2"]), ("kill -9 $$", ["1", "2", "QED"])])
def test_each_step_gets_an_opinion(
    folder: Path, capsys: pytest.CaptureFixture[str], ending: str, doubted: list[str]
) -> None:
    (folder / "tlapm").write_text(f"#!/bin/sh\n/bin/cat Opinion.txt >&2\n{ending}\n", encoding="utf-8")
    (folder / "tlapm").chmod(0o755)
    assert run([*COMMAND, "--require-confirmed", "--json"]) == 11
    printed = capsys.readouterr()
    unconfirmed = json.loads(printed.out)["summary"]["confirmed"]["unconfirmed"]
    assert list(unconfirmed) == [f"Opinion!Both!<1>{step}/goal" for step in doubted]
    assert f"tlapm agrees with {3 - len(doubted)} of 3" in printed.err


@pytest.mark.skipif(sys.platform == "win32", reason="needs a shell script")
@pytest.mark.parametrize("comment", ["", f"(* {'é' * 12} *)"])
def test_an_obligation_does_not_count_for_another_step_in_its_line(
    folder: Path, capsys: pytest.CaptureFixture[str], comment: str
) -> None:
    steps = f"<1>1. 1 = 1 {comment} OBVIOUS <1>2. QED (*{{ suppress }}*) OBVIOUS"
    module = f"---- MODULE Opinion ----\nTHEOREM T == 2 = 2\n{steps}\n====\n"
    (folder / "Opinion.tla").write_text(module, encoding="utf-8")
    column = steps.encode().index(b"OBVIOUS") + 1
    fields = ("BEGIN", "type:obligation", "id:1", f"loc:3:{column}:3:{column + 7}", "status:proved", "END")
    said = "".join(f"@!!{field}\n" for field in fields) + "[INFO]: All 1 obligation proved."
    (folder / "tlapm").write_text(f"#!/bin/sh\necho '{said}' >&2\n", encoding="utf-8")
    (folder / "tlapm").chmod(0o755)
    assert run([*COMMAND, "--require-confirmed", "--json"]) == 11
    (unconfirmed,) = json.loads(capsys.readouterr().out)["summary"]["confirmed"]["unconfirmed"]
    assert "<1>1" not in unconfirmed


@pytest.mark.usefixtures("folder")
def test_a_confirmation_cannot_be_required_without_asking_for_one() -> None:
    assert run(["check", "Opinion.tla", "--require-confirmed"]) == 2


@pytest.mark.usefixtures("folder")
def test_without_tlapm_the_error_says_where_to_get_it(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(COMMAND) == 2
    assert "https://github.com/tlaplus/tlapm" in "".join(capsys.readouterr())


@pytest.mark.skipif(sys.platform == "win32", reason="needs a shell script")
def test_under_nohup_tlapm_can_still_stop_its_provers(folder: Path) -> None:
    """tlapm 4600b24 stops a prover with SIGHUP (``unix_kill`` in its src/system.ml)."""
    script = "#!/bin/sh\n/bin/sh -c 'kill -HUP $$; echo >survived'\n/bin/cat Opinion.txt >&2\necho >ran\n"
    (folder / "tlapm").write_text(script, encoding="utf-8")
    (folder / "tlapm").chmod(0o755)
    before = signal.signal(signal.SIGHUP, signal.SIG_IGN)
    try:
        run(COMMAND)
    finally:
        signal.signal(signal.SIGHUP, before)
    assert (folder / "ran").exists() and not (folder / "survived").exists()
