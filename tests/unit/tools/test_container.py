"""The container file, instruction by instruction, without an engine for containers."""

import json
import re
import shlex
import sys
from pathlib import Path

import pytest
import release_check

INSTRUCTIONS = re.findall(
    r"^([A-Z]+) (.+)$", (release_check.ROOT / "Containerfile").read_text(encoding="utf-8"), re.MULTILINE
)


def instructions(word: str) -> list[str]:
    """The arguments of an instruction, as often as it stands there."""
    return [said for name, said in INSTRUCTIONS if name == word]


def test_its_base_has_a_supported_python() -> None:
    (base,) = instructions("FROM")
    version = re.search(r"/python:(\d+\.\d+)", base)
    assert version is not None and version[1] in release_check.SUPPORTED


@pytest.mark.slow
def test_its_steps_install_a_command_that_proves(tmp_path: Path) -> None:
    """In an empty folder and a new environment: what is copied, the steps in their order, the command."""
    names = [name for name, _ in INSTRUCTIONS]
    assert names.index("COPY") < names.index("RUN") and instructions("COPY") == [". ."]
    source = tmp_path / "source"
    release_check.run("git", "clone", "--quiet", str(release_check.ROOT), str(source))
    programs = release_check.environment(sys.executable, tmp_path / "python")
    for step in instructions("RUN"):
        release_check.run(*shlex.split(step), cwd=source, path=programs)
    assert json.loads(instructions("ENTRYPOINT")[0]) == ["verify"]
    work = tmp_path / "work"
    work.mkdir()
    assert release_check.proves(programs, work).startswith("verify ")
