"""A folder with the modules of ``tests/data/induction``, and a way to ask about them."""

import json
import shlex
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import jsonschema
import pytest

from tlaverify.frontends.cli.start import run
from tlaverify.report.schemas import read_schema


@pytest.fixture
def ask(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> Callable[[str], Any]:
    """Runs ``verify inductive``.  The document also gets ``cells`` by their names, and the ``false`` ones."""
    shutil.copytree(Path(__file__).parents[3] / "data/induction", tmp_path, dirs_exist_ok=True)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.delenv("TLAVERIFY_CACHE", raising=False)  # CI switches the cache off

    def run_inductive(line: str) -> Any:
        capsys.readouterr()
        run(["inductive", *shlex.split(line if "--jobs" in line else f"{line} --jobs 1"), "--json"])
        found = json.loads(capsys.readouterr().out)
        jsonschema.Draft202012Validator(read_schema("inductive")).validate(found)
        cells = {
            f"{row['name']}/{cell['column']}": cell for row in found["conjuncts"] for cell in row["cells"]
        }
        return found | {
            "cells": cells,
            "false": {name for name, cell in cells.items() if cell["counterexample"]},
        }

    return run_inductive
