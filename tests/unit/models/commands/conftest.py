"""Run commands in a temporary folder, on inputs from ``tests/data/models`` or on texts."""

import shlex
import shutil
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from tlaverify.frontends.cli.start import run
from tlaverify.kernel.meter import charge
from tlaverify.models.states import iterations

MODELS = Path(__file__).parents[3] / "data" / "models"
WEIGHT = 18


@dataclass
class Folder:
    """The working folder.  ``output`` is what the last command has printed, in one line."""

    capsys: pytest.CaptureFixture[str]
    output: str = ""

    def copy(self, pattern: str, target: str = ".") -> None:
        (source,) = MODELS.glob(pattern)
        shutil.copytree(source, target, dirs_exist_ok=True)

    def module(self, name: str, body: str, configuration: str | None = None) -> None:
        file = Path(f"{name}.tla")
        file.parent.mkdir(parents=True, exist_ok=True)
        extends = "" if "EXTENDS" in body else "EXTENDS Integers, Sequences, FiniteSets, TLC\n"
        file.write_text(f"---- MODULE {file.stem} ----\n{extends}{body}\n====\n", encoding="utf-8")
        if configuration is not None:
            file.with_suffix(".cfg").write_text(configuration, encoding="utf-8")

    def edit(self, name: str, old: str, new: str) -> None:
        text = Path(name).read_text(encoding="utf-8")
        assert old in text
        Path(name).write_text(text.replace(old, new), encoding="utf-8")

    def verify(self, command: str) -> int:
        code = run(shlex.split(command))
        captured = self.capsys.readouterr()
        self.output = " ".join((captured.out + captured.err).split())
        return code

    def gate(self) -> int:
        """The exit code of ``ledger check``, after all has been accepted that a ledger can excuse."""
        self.verify("ledger update --accept-regressions")
        return self.verify("ledger check")


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Folder:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("TLAVERIFY_JOBS", "1")
    monkeypatch.setenv("TLAVERIFY_HINTS", "false")
    return Folder(capsys)


@pytest.fixture
def costly_iterations(monkeypatch: pytest.MonkeyPatch) -> None:
    """Each iteration counts as ``WEIGHT`` iterations, so a run reaches all its limits sooner."""
    make_step = iterations.WorkCounter.make_step

    def make_costly_step(work: iterations.WorkCounter, limit: int | None, *rest: Any) -> Any:
        return make_step(work, limit and limit // WEIGHT, *rest)

    monkeypatch.setattr(iterations.WorkCounter, "make_step", make_costly_step)
    monkeypatch.setattr(iterations, "_MAX_PER_CALL", iterations._MAX_PER_CALL // WEIGHT)
    monkeypatch.setattr(iterations, "charge", lambda operation, count: charge(operation, count * WEIGHT))
