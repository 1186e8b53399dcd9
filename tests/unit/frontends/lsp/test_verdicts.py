"""An editor is told what ``verify all`` says of the same text, for all of ``specs/``."""

import json
import shutil
import sqlite3
import subprocess
from pathlib import Path
from typing import Any

import pytest
from wire import WITH_CACHE, Editor

from tlaverify.language.semantics.load import KnownModules, load_module
from tlaverify.language.semantics.program import Program
from tlaverify.obligations.outline import outline_of

ROOT = Path(__file__).parents[4]
MORE = """
LEMMA Wrong == 1 = 2
  OBVIOUS
LEMMA Open == 1 = 1
  OMITTED
THEOREM OnWrong == 1 = 2
  BY Wrong
THEOREM OnOpen == 1 = 1
  BY Open
"""
"""All else in specs/ is proved."""


def copied(folder: Path) -> Path:
    """All modules, some with more theorems."""
    shutil.copytree(ROOT / "specs", folder)
    for name in ("paxos/PaxosHistVarAuto", "bakery/BakeryData"):
        file = folder / f"{name}.tla"
        text, end, _ = file.read_text(encoding="utf-8").rpartition("\n====")
        file.write_text(f"{text}\n{MORE}{end}\n", encoding="utf-8")
    return folder


def status(judged: dict[str, Any]) -> str:
    """The mark of a theorem or step of a run's report."""
    if judged["verdict"] == "conditional":
        return "omitted" if {fact["state"] for fact in judged["open"]} == {"omitted"} else "failed"
    found = str(judged["verdict"])
    return found if found in ("proved", "omitted") else "failed"


def expected(module: dict[str, Any], program: Program) -> dict[int, str]:
    """The marks by line that the verdicts of a run come to."""
    marks = {f"{module['name']}!{t['name']}": status(t) for t in module["theorems"]}
    marks |= {step["id"]: status(step) for t in module["theorems"] for step in t["steps"]}
    places = ((step.id, step.head.line) for t in outline_of(program.main) for step in t.walk())
    return {line: marks[name] for name, line in places if name in marks}


@pytest.mark.slow
def test_they_are_those_of_the_command(loaded: str, tmp_path: Path) -> None:
    """Both prove everything; the second has only the solvers' answers of the first, and no verdicts."""
    folder, known = copied(tmp_path / "specs"), KnownModules()
    programs = {file: load_module(file, (), known) for file in folder.glob("*/*.tla")}
    # With the recorded hints, the queries are shorter.
    shutil.copytree(ROOT / "obligations/ledgers", tmp_path / "hints", ignore=shutil.ignore_patterns("*.json"))
    settings = {"TLAVERIFY_CACHE_DIR": str(tmp_path / "cache"), "TLAVERIFY_LEDGERS": str(tmp_path / "hints")}
    editor = Editor([loaded, "lsp"], tmp_path, settings)
    editor.request("initialize", {"processId": None, "rootUri": None, "capabilities": {}})
    editor.notify("initialized", {})
    found = {}
    for file in sorted(programs, key=lambda f: len(programs[f].modules)):  # what others rest on comes first
        if not programs[file].main.theorems:
            continue
        uri = editor.open(file, file.read_text(encoding="utf-8"))
        editor.check(uri, 1)
        found[file] = editor.marks(uri, lambda m: not {"pending", "progress"} & set(m.values()))
        editor.notify("textDocument/didClose", {"textDocument": {"uri": uri}})
    editor.leave()
    for database in (tmp_path / "cache").glob("*.sqlite"):
        with sqlite3.connect(database) as connection:
            connection.execute("DELETE FROM document")
    command = [loaded, "all", "specs", "--json"]
    run = subprocess.run(command, cwd=tmp_path, env=WITH_CACHE | settings, capture_output=True, check=False)
    modules = {tmp_path / m["path"]: m for m in json.loads(run.stdout)["modules"]}
    assert found == {file: expected(modules[file], programs[file]) for file in found}
    assert len({status for marks in found.values() for status in marks.values()}) > 1
