"""A file that a closed folder hides must not count as absent.

Since Python 3.14, ``Path.is_file`` is false for such a file instead of raising PermissionError.
``glob`` and ``os.walk`` take a closed folder as empty.
Source: https://docs.python.org/3/library/pathlib.html#querying-file-type-and-status
"""

import os
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

import preloaded
import pytest

pytestmark = pytest.mark.skipif(sys.platform == "win32", reason="it needs the permissions of POSIX")

COUNTER = """---- MODULE Counter ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 3
Small == x < 2
THEOREM Sum == 1 + 1 = 2 OBVIOUS
====
"""
FALSE_MODEL = "INIT Init NEXT Next INVARIANT Small"
Verify = Callable[..., tuple[int, str]]


@pytest.fixture
def verify(installed: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Verify]:
    """Run the command while the folder ``far/closed`` has this mode.  Returns its code and output."""
    limits: tuple[str, ...] = ()
    if os.geteuid() == 0:  # root may enter every folder, unless it drops these capabilities
        limits = ("setpriv", "--bounding-set=-dac_override,-dac_read_search", "--inh-caps=-all")
        if not shutil.which("setpriv") or subprocess.run([*limits, "true"], check=False).returncode:
            pytest.skip("root cannot drop its capabilities here")
    monkeypatch.chdir(tmp_path)
    # Right beside the module, the closed folder alone would fail each check.
    (closed := tmp_path / "far/closed").mkdir(parents=True)
    (tmp_path / "Counter.tla").write_text(COUNTER, encoding="utf-8")

    def run(*words: str, mode: int = 0) -> tuple[int, str]:
        # The loaded process could not follow us into the closed folder.
        program = [*limits, installed] if closed in Path.cwd().parents else [preloaded.command(*limits)]
        closed.chmod(mode)
        command = [*program, *words]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        closed.chmod(0o700)
        return done.returncode, done.stdout + done.stderr

    yield run
    closed.chmod(0o700)


def hide(link: Path, text: str, project: Path) -> None:
    """Make ``link`` a link to a file in the closed folder."""
    (target := project / "far/closed" / link.name).write_text(text, encoding="utf-8")
    link.symlink_to(target)


@pytest.mark.parametrize("selector", ["open/Counter.tla", "open"])
def test_a_hidden_model_is_not_skipped(selector: str, verify: Verify, tmp_path: Path) -> None:
    (tmp_path / "open").mkdir()
    (tmp_path / "Counter.tla").move_into(tmp_path / "open")
    hide(tmp_path / "open/Counter.cfg", FALSE_MODEL, tmp_path)
    code, output = verify("check", selector)
    assert code != 0 and "cannot read" in output and "Counter.cfg" in output and "internal" not in output


@pytest.mark.slow
@pytest.mark.parametrize("folder", [".", "below"])
def test_hidden_settings_are_not_ignored(folder: str, verify: Verify, tmp_path: Path) -> None:
    (tmp_path / folder).mkdir(exist_ok=True)
    module = (tmp_path / "Counter.tla").rename(tmp_path / folder / "Counter.tla")
    hide(tmp_path / folder / "tlaverify.toml", "", tmp_path)
    code, output = verify("check", str(module))
    assert code != 0 and "tlaverify.toml" in output and "internal" not in output


@pytest.mark.slow
def test_a_hidden_module_is_not_replaced_by_its_namesake(verify: Verify, tmp_path: Path) -> None:
    (tmp_path / "open").mkdir()
    for folder, limit in ("far/closed", 1), ("open", 2):
        text = f"---- MODULE Limits ----\nLimit == {limit}\n====\n"
        (tmp_path / folder / "Limits.tla").write_text(text, encoding="utf-8")
    text = "---- MODULE Uses ----\nEXTENDS Limits\nTHEOREM Limit = 2 BY DEF Limit\n====\n"
    (tmp_path / "Uses.tla").write_text(text, encoding="utf-8")
    assert verify("check", "Uses.tla", "-I", "open")[0] == 0
    code, output = verify("check", "Uses.tla", "-I", "far/closed", "-I", "open")
    assert code != 0 and "Limits.tla" in output and "internal" not in output


@pytest.mark.slow
def test_a_closed_folder_does_not_pass(verify: Verify) -> None:
    code, output = verify("check", ".")
    assert code == 4 and "closed cannot be searched" in output


@pytest.mark.slow
@pytest.mark.parametrize(("mode", "outer"), [(0, 0o700), (0o111, 0o700), (0o444, 0o700), (0, 0o1777)])
def test_no_command_skips_a_model_in_a_closed_subfolder(
    mode: int, outer: int, verify: Verify, tmp_path: Path
) -> None:
    (tmp_path / "far").chmod(outer)
    (tmp_path / "Counter.tla").move_into(tmp_path / "far")
    (tmp_path / "far/Counter.cfg").write_text("INIT Init NEXT Next", encoding="utf-8")
    (tmp_path / "far/closed/Counter_big.cfg").write_text(FALSE_MODEL, encoding="utf-8")
    assert verify("check", "far/Counter.tla", mode=0o700)[0] == 10
    for command in "check", "check --quiet --only models", "infer", "inductive --lemma TRUE":
        code, output = verify(*command.split(), "far/Counter.tla", mode=mode)
        assert code == 4 and "closed" in output and "internal" not in output


@pytest.mark.slow
@pytest.mark.parametrize("command", ["infer", "infer Other.tla", "inductive", "check"])
def test_the_only_model_may_lie_behind_a_link(command: str, verify: Verify, tmp_path: Path) -> None:
    for folder in "open", "far/closed/models":
        (tmp_path / folder).mkdir()
    (tmp_path / "Counter.tla").move_into(tmp_path / "open")
    (tmp_path / "Other.tla").write_text(COUNTER.replace("Counter", "Other"), encoding="utf-8")
    (tmp_path / "Other.cfg").write_text("INIT Init NEXT Next", encoding="utf-8")
    (tmp_path / "open/models.v2").symlink_to(tmp_path / "far/closed/models")
    code, output = verify(*command.split(), "open/Counter.tla")
    assert code == 4 and "models.v2 cannot be searched" in output


@pytest.mark.slow
def test_an_inherited_model_is_not_dropped(verify: Verify, tmp_path: Path) -> None:
    (tmp_path / "lib").mkdir()
    (tmp_path / "lib/more.cfg").mkdir(mode=0)  # a folder, despite its name
    (tmp_path / "Counter.tla").move_into(tmp_path / "lib")
    (tmp_path / "lib/Counter.cfg").write_text(FALSE_MODEL, encoding="utf-8")
    (tmp_path / "Uses.tla").write_text("---- MODULE Uses ----\nEXTENDS Counter\n====\n", encoding="utf-8")
    code, output = verify("infer", "Uses.tla", "-I", "lib", "-p", "Small")
    assert code == 4 and "more.cfg cannot be searched" in output


@pytest.mark.slow
@pytest.mark.parametrize(("flags", "expected"), [("--only proofs", 0), ("--config Counter.cfg", 10)])
def test_a_closed_subfolder_is_no_error_if_no_model_is_sought(
    flags: str, expected: int, verify: Verify, tmp_path: Path
) -> None:
    (tmp_path / "Counter.cfg").write_text(FALSE_MODEL, encoding="utf-8")
    (tmp_path / "beside").mkdir(mode=0)
    assert verify("check", "Counter.tla", *flags.split())[0] == expected


@pytest.mark.slow
@pytest.mark.parametrize("mode", [0, 0o111, 0o444])
def test_a_repair_does_not_skip_a_model_in_a_closed_subfolder(
    mode: int, verify: Verify, tmp_path: Path
) -> None:
    (tmp_path / "Counter.tla").move_into(tmp_path / "far")
    (tmp_path / "far/closed/MC.tla").write_text(
        "---- MODULE MC ----\nEXTENDS Counter\n====\n", encoding="utf-8"
    )
    (tmp_path / "far/closed/MC.cfg").write_text(FALSE_MODEL, encoding="utf-8")
    assert verify("repair", "far/Counter.tla", mode=0o700)[0] == 10
    code, output = verify("repair", "far/Counter.tla", mode=mode)
    assert code == 4 and "internal" not in output


@pytest.mark.slow
def test_a_repair_does_not_skip_a_link_into_a_closed_folder(verify: Verify, tmp_path: Path) -> None:
    for folder in "open", "far/closed/models":
        (tmp_path / folder).mkdir()
    (tmp_path / "Counter.tla").move_into(tmp_path / "open")
    (tmp_path / "open/.models").symlink_to(tmp_path / "far/closed/models")
    code, output = verify("repair", "open/Counter.tla")
    assert code == 4 and "models cannot be searched" in output


@pytest.mark.slow
def test_what_only_serves_for_advice_may_be_closed(verify: Verify, tmp_path: Path) -> None:
    (project := tmp_path / "project").mkdir()
    (project / "vendor").symlink_to(tmp_path)
    shutil.copy(tmp_path / "Counter.tla", project)
    (tmp_path / "Counter.cfg").write_text(FALSE_MODEL, encoding="utf-8")
    code, output = verify("check", "project")
    assert code == 0 and "1 model left out: Counter.cfg" in output
    (tmp_path / "ledgers").mkdir(mode=0)
    assert verify("repair", "project/Counter.tla")[0] == 0


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "mode"),
    [
        ("check **/*.tla", 0),
        ("check **/*.cfg", 0o111),
        ("check */*/Counter.cfg Counter.cfg", 0o444),
        ("check . --only models", 0),
        ("check far/closed/Counter.tla", 0o111),
        ("check Counter.tla far/closed/Big.cfg", 0o111),
        ("infer .", 0),
    ],
)
def test_no_search_takes_a_closed_folder_as_empty(
    command: str, mode: int, verify: Verify, tmp_path: Path
) -> None:
    (tmp_path / "Counter.cfg").write_text("INIT Init NEXT Next", encoding="utf-8")
    (tmp_path / "far/closed/Counter.tla").write_text(COUNTER, encoding="utf-8")
    (tmp_path / "far/closed/Big.cfg").write_text(FALSE_MODEL, encoding="utf-8")
    code, output = verify(*command.split(), mode=mode)
    assert code == 4 and "closed cannot be searched" in output


@pytest.mark.slow
def test_a_pattern_in_the_settings_does_not_skip_a_closed_folder(verify: Verify, tmp_path: Path) -> None:
    settings = '[[models]]\nconfig = "*.cfg"\nmodule = "Counter.tla"\n'
    (tmp_path / "tlaverify.toml").write_text(settings, encoding="utf-8")
    (tmp_path / "Any.cfg").write_text("INIT Init NEXT Next", encoding="utf-8")
    code, output = verify("check", "Counter.tla")
    assert code != 0 and "closed cannot be searched" in output


@pytest.mark.slow
def test_settings_are_not_ignored_below_a_closed_folder(
    verify: Verify, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (project := tmp_path / "far/closed/project").mkdir()
    (tmp_path / "Counter.tla").rename(project / "Counter.tla")
    monkeypatch.chdir(project)
    code, output = verify("check", "Counter.tla")
    assert code == 4 and "cannot be searched" in output


@pytest.mark.slow
@pytest.mark.parametrize(
    "command", ["check Sum", "check . --only models", "check *.tla --only models", "repair ."]
)
def test_an_unreadable_module_does_not_count_as_empty(command: str, verify: Verify, tmp_path: Path) -> None:
    (tmp_path / "Counter.cfg").write_text("INIT Init NEXT Next", encoding="utf-8")
    (tmp_path / "Other.tla").touch(mode=0)
    code, output = verify(*command.split(), mode=0o700)
    assert code == 4 and "Other.tla: Permission denied" in output


@pytest.mark.slow
def test_unreadable_settings_between_two_others_count(verify: Verify, tmp_path: Path) -> None:
    (inner := tmp_path / "outer/inner").mkdir(parents=True)
    (inner / "tlaverify.toml").touch()
    (tmp_path / "outer/pyproject.toml").touch(mode=0)
    code, output = verify("check", str((tmp_path / "Counter.tla").rename(inner / "Counter.tla")))
    assert code == 4 and "pyproject.toml: Permission denied" in output


@pytest.mark.slow
def test_an_update_reports_what_it_cannot_read(verify: Verify, tmp_path: Path) -> None:
    table = '[[inductive]]\nmodule = "Counter.tla"\ninvariants = ["Typed"]\ninit = "Init"\nnext = "Next"\n'
    (tmp_path / "far/closed/tlaverify.toml").write_text(table, encoding="utf-8")
    text = COUNTER.replace("Small ==", "Typed == x \\in 0..2\nSmall ==")
    (tmp_path / "far/closed/Counter.tla").write_text(text, encoding="utf-8")
    (tmp_path / "tlaverify.toml").touch()
    assert verify("ledger", "update", mode=0o700)[0] == 0
    (ledger,) = tmp_path.glob("ledgers/inductive/*.json")
    accept = "ledger", "update", "--accept-regressions"

    (tmp_path / "tlaverify.toml").write_text('paths = ["Counter.tla"]', encoding="utf-8")
    assert verify(*accept)[0] == 4 and ledger.exists()

    ledger.chmod(0)
    code, output = verify(*accept, mode=0o700)
    assert code == 4 and f"{ledger.name}: Permission denied" in output

    ledger.chmod(0o600)
    (tmp_path / "Counter.cfg").touch(mode=0)
    code, output = verify(*accept, mode=0o700)
    assert code == 4 and "Counter.cfg: Permission denied" in output


@pytest.mark.slow
def test_the_ledger_of_a_hidden_module_stays(verify: Verify, tmp_path: Path) -> None:
    (tmp_path / "far/closed/Other.tla").write_text(COUNTER.replace("Counter", "Other"), encoding="utf-8")
    (tmp_path / "tlaverify.toml").write_text("", encoding="utf-8")
    subprocess.run([sys.executable, "-m", "tlaverify", "ledger", "update"], cwd=tmp_path, check=True)
    ledgers = sorted(tmp_path.glob("ledgers/*.json"))
    assert len(ledgers) == 2
    code, output = verify("ledger", "check")
    assert code != 0 and "is gone" not in output and "internal" not in output
    code, output = verify("ledger", "update", "--accept-regressions")
    assert sorted(tmp_path.glob("ledgers/*.json")) == ledgers, output


@pytest.mark.slow
def test_a_model_that_extends_a_hidden_module_is_not_skipped(verify: Verify, tmp_path: Path) -> None:
    hide(tmp_path / "Between.tla", "---- MODULE Between ----\nEXTENDS Counter\n====\n", tmp_path)
    (tmp_path / "MC.tla").write_text("---- MODULE MC ----\nEXTENDS Between\n====\n", encoding="utf-8")
    (tmp_path / "MC.cfg").write_text(FALSE_MODEL, encoding="utf-8")
    code, output = verify("check", "Counter.tla")
    assert code == 4 and "Between.tla: Permission denied" in output


@pytest.mark.slow
def test_the_cache_notices_an_unreadable_namesake(
    verify: Verify, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("TLAVERIFY_CACHE", raising=False)
    for folder in "first", "second":
        (tmp_path / folder).mkdir()
    text = "---- MODULE Limits ----\nLimit == 2\n====\n"
    (tmp_path / "second/Limits.tla").write_text(text, encoding="utf-8")
    uses = "---- MODULE Uses ----\nEXTENDS Limits\nTHEOREM Limit = 2 BY DEF Limit\n====\n"
    (tmp_path / "Uses.tla").write_text(uses, encoding="utf-8")
    command = "check", "Uses.tla", "-I", "first", "-I", "second"
    assert verify(*command)[0] == 0
    hide(tmp_path / "first/Limits.tla", text.replace("2", "1"), tmp_path)
    assert verify(*command)[0] == 4


@pytest.mark.slow
def test_hidden_ledgers_do_not_count_as_none(verify: Verify, tmp_path: Path) -> None:
    (tmp_path / "tlaverify.toml").write_text("", encoding="utf-8")
    subprocess.run([sys.executable, "-m", "tlaverify", "ledger", "update"], cwd=tmp_path, check=True)
    (tmp_path / "far/closed/models").mkdir()
    (tmp_path / "ledgers/models").symlink_to(tmp_path / "far/closed/models")
    code, output = verify("ledger", "check", "Counter.tla")
    assert code == 4 and "models cannot be searched" in output


@pytest.mark.slow
def test_a_namesake_does_not_take_the_ledger_of_a_hidden_module(verify: Verify, tmp_path: Path) -> None:
    (tmp_path / "tlaverify.toml").write_text("", encoding="utf-8")
    (tmp_path / "Counter.tla").rename(tmp_path / "far/closed/Counter.tla")
    subprocess.run([sys.executable, "-m", "tlaverify", "ledger", "update"], cwd=tmp_path, check=True)
    before = (tmp_path / "ledgers/Counter.json").read_bytes()
    (tmp_path / "Counter.tla").write_text(COUNTER, encoding="utf-8")
    verify("ledger", "update", "--accept-regressions")
    assert (tmp_path / "ledgers/Counter.json").read_bytes() == before


@pytest.mark.slow
def test_the_unreadable_file_of_another_project_is_no_error(
    verify: Verify, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    hide(tmp_path / "pyproject.toml", "", tmp_path)
    (project := tmp_path / "project").mkdir()
    (project / "tlaverify.toml").write_text("", encoding="utf-8")
    (tmp_path / "Counter.tla").rename(project / "Counter.tla")
    monkeypatch.chdir(project)
    assert verify("check", "Counter.tla")[0] == 0


@pytest.mark.slow
def test_unreadable_settings_count_from_any_working_directory(
    verify: Verify, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for folder in "project", "elsewhere":
        (tmp_path / folder).mkdir()
    hide(tmp_path / "project/pyproject.toml", "", tmp_path)
    module = (tmp_path / "Counter.tla").rename(tmp_path / "project/Counter.tla")
    monkeypatch.chdir(tmp_path / "elsewhere")
    code, output = verify("check", str(module))
    assert code == 4 and "pyproject.toml: Permission denied" in output


@pytest.mark.slow
def test_hidden_data_does_not_count_as_empty(verify: Verify, tmp_path: Path) -> None:
    (tmp_path / "far/closed/rows.csv").write_text("1\n", encoding="utf-8")
    text = COUNTER.replace("Naturals", "Naturals, CSV").replace(
        "x < 2", 'CSVRecords("far/closed/rows.csv") = 0'
    )
    (tmp_path / "Counter.tla").write_text(text, encoding="utf-8")
    (tmp_path / "Counter.cfg").write_text(FALSE_MODEL, encoding="utf-8")
    code, output = verify("check", "Counter.tla")
    assert code != 0 and "cannot read rows.csv" in output


@pytest.mark.slow
def test_a_looping_link_is_no_folder_of_ledgers(verify: Verify, tmp_path: Path) -> None:
    (tmp_path / "ledgers").mkdir()
    (tmp_path / "ledgers/models").symlink_to("models")
    assert verify("ledger", "update", "Counter.tla")[0] == 0
