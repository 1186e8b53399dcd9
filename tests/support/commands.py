"""Run ``verify`` as users do.  Tests get this through the fixture ``run_verify``."""

import json
import shlex
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Any


@dataclass(frozen=True)
class Finished:
    """What a command has left: its exit code and its two streams."""

    code: int
    output: str
    errors: str

    @property
    def text(self) -> str:
        """Both streams on one line, so that a test does not depend on where a sentence is wrapped."""
        return " ".join((self.errors + self.output).split())

    @property
    def json(self) -> Any:
        """The document of a command with ``--json``."""
        return json.loads(self.output)


def run_command(program: str, folder: Path, line: str) -> Finished:
    """``line`` has the words after ``verify``, quoted as in a shell."""
    command = [program, *shlex.split(line)]
    done = subprocess.run(
        command, cwd=folder, capture_output=True, encoding="utf-8", stdin=subprocess.DEVNULL
    )
    return Finished(done.returncode, done.stdout, done.stderr)
