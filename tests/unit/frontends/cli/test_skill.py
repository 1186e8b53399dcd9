"""``verify init --skill`` installs instructions in the Agent Skills format, and their commands work."""

import re
import shlex
import shutil
from pathlib import Path

import pytest
import yaml

from tlaverify.frontends.cli.start import run

DATA = Path(__file__).parents[3] / "data" / "assistants"


@pytest.fixture
def skill(tmp_path, monkeypatch) -> Path:
    monkeypatch.chdir(shutil.copytree(DATA, tmp_path / "project"))
    monkeypatch.setenv("TLAVERIFY_JOBS", "1")
    Path(".git").mkdir()
    Path("tlaverify.toml").write_text("budget = 0.2\n")
    assert run(["init", "--skill"]) == 0
    return Path(".agents/skills/tlaverify/SKILL.md")


def test_the_skill_has_the_format_and_fits_on_a_page(skill) -> None:
    before, head, body = skill.read_text().split("---\n", 2)
    fields = yaml.safe_load(head)
    assert not before and set(fields) <= {"name", "description", "license", "compatibility", "metadata"}
    assert fields["name"] == skill.parent.name and 0 < len(fields["description"]) <= 1024
    assert len(body.split()) < 600


def test_another_folder_can_be_named_and_no_file_is_replaced(skill) -> None:
    assert run(["init", "--skill-dir", ".claude/skills"]) == 0
    assert Path(".claude/skills/tlaverify/SKILL.md").read_text() == skill.read_text()
    skill.write_text("verify, in my own words")
    assert run(["init", "--skill"]) == 0 and skill.read_text() == "verify, in my own words"


@pytest.mark.slow
def test_each_command_exits_as_the_skill_says(skill, capsys) -> None:
    blocks = re.findall(r"```sh\n(.*?)```", skill.read_text(), re.DOTALL)
    lines = [line for block in blocks for line in block.splitlines()]
    assert len(lines) > 10 and run(["ledger", "update"]) == 10  # the user has recorded the unfinished proof
    for line in lines:
        program, *words = shlex.split(line, comments=True)
        capsys.readouterr()
        code = run(words)
        expected = int(line.partition("# exit")[2] or 0)
        assert (program, code) == ("verify", expected), (line, capsys.readouterr())
