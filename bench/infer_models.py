"""``python -m bench infer_models DIR [NAMES...]``: what ``verify infer`` says of the models that people have.

A model is a TLC configuration with an INVARIANT below DIR, and the module beside it; or a model of the TLA+
Toolbox, of which only the INVARIANTs are read.  Of several models of one specification the first by name
counts.  Each is asked for the first INVARIANT that is not called a type invariant.  Nothing of what is found
below DIR is kept here.
"""

import argparse
import json
import os
import re
import signal
import subprocess
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.models.states.tlc.configuration import Configuration, read_configuration

VERIFY = Path(sys.executable).with_name("verify")
EXTENDS = re.compile(r"^\s*EXTENDS\s+(\w+(?:\s*,\s*\w+)*)", re.MULTILINE)
INSTANCE = re.compile(r"^(?:\w+\s*==\s*)?INSTANCE\s+(\w+)", re.MULTILINE)
VARIABLES = re.compile(r"^\s*VARIABLES?\b", re.MULTILINE)
STEPS = re.compile(r"^\s*\w*Next\w*\s*==|\[\]\[", re.MULTILINE)
TOOLBOX = re.compile(r'key="modelCorrectnessInvariants">(.*?)</listAttribute>', re.DOTALL)


@dataclass(frozen=True)
class Model:
    """A module, its configuration if there is one, and the property that is asked for."""

    module: Path
    configuration: Path | None
    property: str

    def named_in(self) -> Path:
        """The file that names the property."""
        return self.configuration or self.module


def models(folder: Path) -> Iterator[Model]:
    """One for each specification: its own configuration before those of modules that use it."""
    found: dict[str, list[tuple[bool, Path, Model]]] = {}
    for path in sorted(folder.rglob("*.cfg")):
        module, read = _module(path), _read(path)
        if module is None or read is None:
            continue
        if invariants := read.named("invariants"):
            specification = _specification(module)
            model = Model(module, path, _first(invariants))
            found.setdefault(specification.stem, []).append((module != specification, path, model))
    for path in sorted(folder.rglob("*.launch")):
        module = path.parent.parent / f"{path.stem.split('___')[0]}.tla"
        listed = TOOLBOX.search(path.read_text(encoding="utf-8"))
        names = re.findall(r'value="1(\w+)"', listed[1]) if listed else []
        if names and module.is_file() and module.stem not in found:
            found[module.stem] = [(False, path, Model(module, None, _first(names)))]
    yield from (min(several, key=lambda m: m[:2])[2] for several in found.values())


def _first(invariants: Sequence[str]) -> str:
    return next((n for n in invariants if not re.search(r"type", n, re.IGNORECASE)), invariants[0])


def _module(configuration: Path) -> Path | None:
    """The module of the configuration's name, or the one that its name begins with, or else the only one."""
    own = configuration.with_suffix(".tla")
    others = sorted(configuration.parent.glob("*.tla"), key=lambda m: -len(m.stem))
    named = (m for m in others if configuration.stem.startswith(m.stem))
    return own if own.is_file() else next(named, others[0] if len(others) == 1 else None)


def _read(path: Path) -> Configuration | None:
    try:
        return read_configuration(path.read_text(encoding="utf-8", errors="replace"), str(path))
    except DiagnosticError:
        return None


def _specification(module: Path) -> Path:
    """The module that declares the variables and says how they change; this one may only use it."""
    text = module.read_text(encoding="utf-8", errors="replace")
    found = EXTENDS.search(text)
    for name in (*(re.split(r"\s*,\s*", found[1]) if found else ()), *INSTANCE.findall(text)):
        other = module.with_name(f"{name}.tla")
        if other.is_file():
            deeper = _specification(other)
            source = deeper.read_text(encoding="utf-8", errors="replace")
            if VARIABLES.search(source) and STEPS.search(source):
                return deeper
    return module


def ask(model: Model, seconds: int, top: Path) -> tuple[str, str, float]:
    """The result, its details, and the seconds of CPU that it took.

    top  the folder of the whole project; modules may be in any folder above the model's, up to this one.
    """
    words = [str(VERIFY), "infer", str(model.module), "--property", model.property]
    words += ["--config", str(model.configuration)] if model.configuration else []
    words += ["--json", "--jobs", "1", "--no-cache"]
    above = (f for f in model.module.parents[1:] if f.is_relative_to(top))
    words += [word for folder in above for word in ("-I", str(folder))]
    document, error, used = run_limited(words, seconds)
    if not document:
        return "no answer", error, used
    found = json.loads(document)
    return str(found.get("result") or "unread"), _detail(found), used


def run_limited(command: Sequence[str], seconds: int) -> tuple[str, str, float]:
    """Run a command, and interrupt it after so many seconds of CPU.

    Returns its JSON output (empty if there is none), its last error message, and the seconds that it used.
    """
    used, asked = 0.0, False
    with tempfile.TemporaryFile("w+") as out, tempfile.TemporaryFile("w+") as errors:
        with subprocess.Popen(command, stdout=out, stderr=errors) as ran:
            while ran.poll() is None:
                time.sleep(0.2)
                used = max(used, cpu_seconds(ran.pid))
                if used > 2 * seconds:
                    ran.kill()
                elif used > seconds and not asked:  # a second signal would end its answer
                    ran.send_signal(signal.SIGTERM)
                    asked = True
        out.seek(0), errors.seek(0)
        document, lines = out.read(), errors.read().strip().splitlines()
    complete = document.rstrip().endswith("}")
    return document if complete else "", (lines or [f"exit {ran.returncode}"])[-1], used


def cpu_seconds(pid: int) -> float:
    """The seconds of CPU that the process and its children have used."""
    total, todo = 0, [pid]
    while todo:
        folder = Path("/proc", str(todo.pop()))
        try:
            fields = (folder / "stat").read_text().rpartition(")")[2].split()
            todo += map(int, (folder / "task" / folder.name / "children").read_text().split())
        except OSError, ValueError:  # it has ended
            continue
        total += sum(map(int, fields[11:15]))  # its own, and that of children that have ended
    return total / os.sysconf("SC_CLK_TCK")


def _detail(found: dict[str, Any]) -> str:
    model = found.get("model") or {}
    messages = [*(found.get("refused") or ()), *(d["message"] for d in found["diagnostics"])]
    listed = f"{'all ' if model.get('complete') else ''}{model.get('states', 0)} states; "
    return listed + str(messages[0] if messages else model.get("refused", ""))


def main() -> int:
    """Print a line for each model, and the totals."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("names", nargs="*", help="only configurations of these names")
    parser.add_argument("--list", action="store_true", help="only say which there are")
    parser.add_argument("--cpu", type=int, default=60, help="seconds that each may take")
    flags = parser.parse_args()
    results: Counter[str] = Counter()
    for model in models(flags.folder):
        if flags.names and model.named_in().stem not in flags.names:
            continue
        name = str(model.named_in().relative_to(flags.folder))
        if flags.list:
            print(name, model.property)
            continue
        result, detail, used = ask(model, flags.cpu, flags.folder)
        results[result] += 1
        print(f"{name:56} {result:12} {used:6.1f}  {detail[:150]}", flush=True)
    print(", ".join(f"{n} {result}" for result, n in results.most_common()))
    return 0


if __name__ == "__main__":
    sys.exit(main())
