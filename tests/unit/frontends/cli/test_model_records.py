"""Models as projects run them: flags and settings describe them, and every file is accounted for."""

import json
import shlex
import shutil
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest

from tlaverify import api
from tlaverify.check.session.modules.find_model import find_model
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.mostly_slow(7)

DATA = Path(__file__).parents[3] / "data" / "model_records"


@pytest.fixture
def enter(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[[str], None]:
    def copy(prefix: str) -> None:
        (folder,) = DATA.glob(f"{prefix}*")
        monkeypatch.chdir(shutil.copytree(folder, tmp_path / "project"))

    return copy


def verify(line: str) -> int:
    return run([*shlex.split(line), "-j1"])


def settings(*lines: str) -> None:
    Path("tlaverify.toml").write_text("\n".join(lines), encoding="utf-8")


LEFT_OUT = "left out: models/Dial.cfg, specs/Wrapped.cfg, specs/mc/MC.cfg, specs/nightly/large/Dial.cfg"


@pytest.mark.parametrize(
    ("folder", "line", "code", "said"),
    [
        ("01", "check Bad.tla Good.cfg", 12, "Bad.tla was not checked"),
        ("01", "ledger update Bad.tla Good.cfg", 12, "Bad.tla was not checked"),
        ("01", "check Bad.tla --config Good.cfg", 10, "violated"),
        ("01", "check Bad.tla Good.tla --config Good.cfg", 2, "a single module"),
        ("01", "check Bad.tla -p Small", 10, "Small is false"),
        ("01", "check Good.tla --config Missing.cfg", 4, "no file Missing.cfg"),
        ("02", "check specs/Dial.tla", 10, LEFT_OUT),
        ("02", "ledger update specs/Dial.tla", 10, "Small is false"),
        ("02", "check specs/Dial.tla specs/Large.cfg", 10, "Small is false"),
        ("02", "all -I specs", 10, "6 models, 12 checks: 7 passed, 5 violated"),
        ("02", "check specs/Dial.cfg --set Top=5", 10, "Dial.cfg --set Top=5"),
        ("02", "infer specs/Dial.tla --set Top=5", 10, "5 models left out"),
        ("02", "inductive specs/Dial.tla --set Tob=5", 2, "cannot set Tob"),
        ("02", "check specs/Dial.cfg --set Topp=5", 2, "did you mean `Top`"),
        ("02", "check specs/Dial.cfg --set Top", 2, "cannot set Top"),
        ("02", "check specs/Dial.cfg -p Smal", 2, "did you mean `Small`"),
        ("02", "check specs/Large.cfg -p deadlock", 0, "1 check: 1 passed"),
        ("02", "check specs/Dial.tla -deadlock --set Top=3", 2, "Dial.tla --no-deadlock --set Top=3"),
        ("03", "all -k 'not Slow'", 0, "1 model left out: Dial.cfg"),
        ("03", "check Dial.tla -k Small -q", 0, "1 model left out: Dial.cfg"),
        ("03", "check Dial.tla Sums.tla Two", 0, "1 model left out: Dial.cfg"),
        ("03", "check Spare.tla Sums.tla", 12, "Spare.tla was not checked"),
        ("03", "check Sums!Two --no-deadlock", 2, "none is selected"),
        ("pairing", "check specs/Turnstile.tla --config models/small.cfg", 0, "all 4 states"),
        ("pairing", "check models/small.cfg", 0, "guessed: specs/Turnstile.tla for models/small.cfg"),
        ("wrong", "check StockWithPairs.tla --config Stock_pairs.cfg", 10, "NeverShort is false"),
        ("wrong", "check StockWithPairs.tla Stock_pairs.cfg", 10, "NeverShort is false"),
        ("wrong", "infer StockWithPairs.tla Stock_pairs.cfg", 10, "0 of 1 models hold"),
        ("wrong", "check Stock_pairs.cfg", 0, "guessed: Stock.tla for Stock_pairs.cfg"),
        ("deadlock", "check Upload.cfg", 10, "deadlock"),
        ("deadlock", "check Upload.cfg --no-deadlock", 0, "all 9 states"),
        ("deadlock", "check Upload.cfg --expect-violation deadlock", 0, "as expected"),
        ("deadlock", "check Upload.cfg --expect-violation OnlySent", 10, "a violation is expected"),
        ("deadlock", "check Upload.cfg --expect-violation assertions", 10, "a violation is expected"),
        ("15", "check Long_2.cfg --expect-violation deadlock --max-states 9", 11, "unfinished"),
        ("must", "check Charge_forgetful.cfg --expect-violation AtMostOnce", 0, "as expected"),
        ("must", "infer Charge_forgetful.cfg --expect-violation AtMostOnce", 0, "and does"),
        ("must", "infer Charge.cfg --expect-violation AtMostOnce", 10, "no violation was found"),
        ("boolean", "check Cache.cfg", 0, "all 2 states"),
    ],
)
def test_command_lines(folder, line, code, said, enter, capsys):
    enter(folder)
    assert verify(line) == code
    assert said in "".join(capsys.readouterr())


def test_json_names_the_models_that_are_left_out(enter, capsys):
    enter("02")
    settings('skip_models = ["specs/Large.cfg"]')
    assert verify("check specs/Dial.tla --json") == 0
    assert "5 models left out" in json.loads(capsys.readouterr().out)["diagnostics"][0]["message"]


@pytest.mark.parametrize(
    ("folder", "name", "of_translation", "of_algorithm"),
    [("no-", "Fill", 0, 10), ("checks", "Fill", 0, 10), ("fair-r", "Bell", 0, 10), ("fair-a", "Bell", 10, 0)],
)
def test_a_stale_translation_does_not_pass(folder, name, of_translation, of_algorithm, enter, capsys):
    enter(f"10*/{folder}")
    settings(f'edited_translations = ["{name}.tla"]')
    assert run(["translate", "."]) == 0
    assert verify(f"check {name}.tla") == verify("ledger update") == of_translation
    settings()
    for line in (
        f"check {name}.tla",
        f"check {name}.cfg",
        f"infer {name}.tla",
        "ledger update",
        "ledger check",
    ):
        capsys.readouterr()
        assert verify(line) in (4, 13)
        assert "the translation is stale" in "".join(capsys.readouterr())
    assert run(["translate", "."]) == 0
    assert verify(f"check {name}.tla") == of_algorithm


def test_a_cached_proof_about_a_stale_translation_does_not_pass(enter):
    enter("10*/no-")
    Path("P.tla").write_text(
        "---- MODULE P ----\nEXTENDS Fill\nTHEOREM 1 < 2 OBVIOUS\n====", encoding="utf-8"
    )
    settings('edited_translations = ["."]')
    assert verify("check P.tla") == verify("ledger update P.tla") == 0
    settings()
    assert verify("check P.tla") == verify("ledger check P.tla") == 4


def test_a_model_that_must_fail(enter, capsys):
    enter("must")
    table = ("[[models]]", 'config = "Charge_forgetful.cfg"', 'expect_violation = "AtMostOnce"')
    settings(*table)
    assert verify("check .") == verify("ledger update") == verify("ledger check --strict") == 0
    shutil.copyfile("Charge.cfg", "Charge_forgetful.cfg")
    assert verify("check .") == verify("ledger check") == verify("ledger update") == 10
    assert "must violate `AtMostOnce`, but does not" in "".join(capsys.readouterr())


@pytest.mark.parametrize(
    "change",
    [
        'module = "specs/Wrapped.tla"',
        'include = ["models"]',
        "deadlock = false",
        "set = { Top = 1 }",
        'properties = ["deadlock"]',
        'env = { MODE = "fast" }',
        'data = ["models"]',
        'set = { Top = 5 }\nexpect_violation = "Small"',
    ],
)
def test_the_ledger_notices_each_part_of_the_record(change, enter, capsys):
    enter("02")
    assert verify("ledger update specs/Dial.cfg") == verify("ledger check specs/Dial.cfg") == 0
    settings("[[models]]", 'config = "specs/Dial.cfg"', change)
    assert verify("ledger check specs/Dial.cfg") == 13
    assert "differs from its entry" in capsys.readouterr().out


def test_the_settings_are_found_from_the_model(enter, monkeypatch):
    """The editor and the MCP server use this interface, from any working directory."""
    enter("wrong")
    defaults = ("[[models]]", 'config = "*"', 'env = { A = "1", B = "2" }', 'data = ["logs"]')
    own = ("[[models]]", 'config = "Stock_pairs.cfg"', 'module = "StockWithPairs.tla"', 'env = { B = "3" }')
    settings(*own, *defaults)
    assert verify("check Stock_pairs.cfg") == 10
    file = Path("StockWithPairs.tla").resolve()
    monkeypatch.chdir("/")
    configuration = find_model(Workspace(), file, ()).configuration
    assert configuration.environment == {"A": "1", "B": "3"}
    assert configuration.data_folders == (file.with_name("logs"),)
    assert api.infer(file, job=api.Job(api.Options(jobs=1))).answers["NeverShort"].violation is not None


@pytest.mark.parametrize(
    ("table", "said"),
    [
        ('config = "Upload.cfg"\ndedlock = false', "did you mean `deadlock`"),
        ('config = "Upload.cfg"\ndeadlock = "no"', "tlaverify.toml:3:1"),
        ('config = "Uplaod.cfg"', "there is no file Uplaod.cfg"),
        ('config = "*"\ndata = [".."]', "leaves the project"),
        ('config = "Upload.cfg"\n[[models]]\nconfig = "./Upload.cfg"', "two models"),
        ("deadlock = false", "a model needs"),
    ],
)
def test_wrong_settings(table, said, enter, capsys):
    enter("deadlock")
    settings("[[models]]", table)
    assert verify("all") == 2
    assert said in capsys.readouterr().err


def test_init_proposes_the_models(enter, capsys):
    enter("02")
    Path("Makefile").write_text("all:\n\ttlc -deadlock -config specs/Large.cfg specs/Dial", encoding="utf-8")
    assert run(["init"]) == 0
    proposed = Path("tlaverify.toml").read_text(encoding="utf-8")
    assert 'config = "specs/Large.cfg"\nmodule = "specs/Dial.tla"\ndeadlock = false' in proposed
    assert 'config = "specs/mc/MC.cfg"\ninclude = ["specs"]' in proposed
    assert verify("all") == verify("infer specs/mc/MC.tla") == 10
    assert "6 models, 11 checks: 6 passed, 5 violated" in capsys.readouterr().out


@pytest.mark.parametrize(
    ("file", "old", "new", "marked", "hint"),
    [
        ("Dial.cfg", "Small", "Smal", "Smal", "`Small`"),
        ("Dial.cfg", "INVARIANT", "INVARIENT", "INVARIENT", "`INVARIANT`"),
        ("Dial.cfg", "INVARIANT", "CONSTANT Top = 2 INVARIENT", "INVARIENT", "`INVARIANT`"),
        ("Dial.cfg", "Small", "Small PROPRETY Small", "PROPRETY", "`PROPERTY`"),
        ("Dial.tla", "Small ==", "Other = Top\nSmall ==", "= Top", "=="),
        ("Dial.tla", "Small ==", "Other = Top + 1\nSmall ==", "= Top +", "=="),
    ],
)
def test_a_typo_is_marked(file, old, new, marked, hint, enter):
    enter("02")
    path = Path("specs", file)
    path.write_text(text := path.read_text(encoding="utf-8").replace(old, new), encoding="utf-8")
    (error,) = api.infer("specs/Dial.tla", job=api.Job(api.Options(jobs=1))).diagnostics
    place = error.annotations[0].place
    assert text.split("\n")[place.line - 1][place.column - 1 :].startswith(marked)
    assert hint in error.hints[0]


@pytest.mark.parametrize("command", ["check -x", "ledger check"])
def test_sigterm_prints_what_is_known(command, enter, installed):
    enter("15")
    # The first model now gives a warning, which shows that it is finished.
    with Path("Long_1.cfg").open("a", encoding="utf-8") as file:
        file.write("\nPROPERTY Init\n")
    line = [installed, *command.split(), "Long.tla", "--max-states", "30000000", "-j1"]
    with subprocess.Popen(line, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
        assert any(text.startswith("warning") for text in process.stdout)
        process.terminate()
        rest = process.stdout.read()
    assert process.returncode == 130
    assert "1 violated" in rest
    assert "interrupted" in rest
