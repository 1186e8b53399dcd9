"""The lists of inputs, one for each command, and the files of their rows.  ``README.md`` has the columns."""

import csv
import json
import shlex
import shutil
from collections.abc import Container, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.program import is_constant_statement
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.source import read_source

ROOT: Final = Path(__file__).parents[1]
LISTS: Final = {"inductive": "known.tsv", "infer": "infer.tsv", "check": "public_proofs.tsv"}
_TASKS: Final = "specula-org+tlaps-bench/benchmark/proof-from-scratch-module"
"""Where the checkouts have the specifications of TLAPS-Bench's records."""


@dataclass(frozen=True, slots=True)
class Input:
    """A row of a list."""

    name: str
    group: str
    repository: str
    commit: str
    module: str
    options: str = ""
    imports: str = ""
    excused: str = ""
    why: str = ""

    @property
    def arguments(self) -> list[str]:
        return [str(ROOT / word) if word.startswith("specs/") else word for word in shlex.split(self.options)]

    def locate(self, checkouts: Path) -> Path:
        top = ROOT if self.repository == "." else checkouts / self.repository.replace("/", "+")
        return (top / self.module).absolute()

    def copy(self, checkouts: Path, target: Path) -> Path:
        """Copy the module and its neighbours into the folder ``target``.  Returns the module's copy."""
        module = self.locate(checkouts)
        if module.suffix == ".json":
            return self._copy_record(module, checkouts / _TASKS, target)
        for file in (*module.parent.glob("*.tla"), *module.parent.glob("*.cfg")):
            shutil.copyfile(file, target / file.name)
        return target / module.name

    def _copy_record(self, file: Path, tasks: Path, target: Path) -> Path:
        """A record of TLAPS-Bench has the text of a proof, and names the task that has its specification."""
        record = json.loads(file.read_bytes())
        manifest = json.loads((tasks / "manifest.json").read_bytes())
        by_id = {task["spec"]["task_id"]: task for task in manifest["module_tasks"]}
        for path in by_id[record["specId"]]["context"]:
            shutil.copy(tasks / path, target)
        text: str = record["source"]
        if self.imports:
            text = text.replace("EXTENDS ", f"EXTENDS {self.imports}, ", 1)
        module = target / str(record["sourceName"])
        module.write_text(text, encoding="utf-8")
        return module


def list_inputs(command: str, names: Sequence[str] = ()) -> list[Input]:
    """The rows that have one of the names or groups; without names, all rows."""
    lines = Path(__file__).with_name(LISTS[command]).read_text(encoding="utf-8").splitlines()
    rows = [Input(**row) for row in csv.DictReader(lines, delimiter="\t", restval="")]
    return [row for row in rows if not names or row.name in names or row.group in names]


def list_data_lemmas(module: Path) -> set[str]:
    """The names of the theorems that mention no variable, not even through a definition."""
    main = load_module(module).main
    return {unit.id for unit in main.theorems if is_constant_statement(unit.statement, main.scope)}


def remove_theorems(module: Path, kept: Container[str | None] = ()) -> None:
    """Keep the numbers of all other lines.  A module that cannot be parsed stays as it is."""
    with suppress(DiagnosticError):
        source = read_source(module)
        lines = source.text.split("\n")
        for unit in parse_module(source).units:
            if isinstance(unit, ast.UseHide) or (isinstance(unit, ast.Theorem) and unit.name not in kept):
                first = unit.span.line - 1
                last = unit.span.end_line - 1
                rest = lines[first][: unit.span.column - 1] + lines[last][unit.span.end_column - 1 :]
                lines[first : last + 1] = [rest] + [""] * (last - first)
        module.write_text("\n".join(lines), encoding="utf-8")
