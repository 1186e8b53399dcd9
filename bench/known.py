"""Check the invariants that are known to be inductive: ``python -m bench known FOLDER [NAME...]``.

``known.tsv`` lists them.  FOLDER has a checkout ``OWNER+NAME`` of each repository, at the listed commit.
The protocols of mypyvy must be translated into its subfolder ``tla``.  A NAME selects a row or a group.
Outside the group ``by-hand``, a module loses its theorems, so ``verify inductive`` gets only the invariant.

The table shows the exit code, the settled cells, the CPU seconds and the memory of the largest process.
With ``--against VERIFY``, another installation runs at the same time, and the exit code is 1 if only that one
settles an input.  ``--ablate`` instead names an input that is lost without each tactic, and fails if a tactic
has none.  ``--mypyvy PYTHON`` runs mypyvy on the originals of its protocols instead, with a Python that has
its requirements.
"""

import argparse
import compileall
import csv
import json
import math
import os
import shlex
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Final

from processes import cpu_so_far

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.source import read_source

ROOT: Final = Path(__file__).parents[1]
VERIFY: Final = str(Path(sys.executable).with_name("verify"))
ABLATE: Final = sys.executable, str(Path(__file__).with_name("ablate.py")), "--command", "inductive"
_SLOWER: Final = 2.0
"""An input that takes so many times as long counts as lost."""
_LOOK: Final = 0.05


@dataclass(frozen=True, slots=True)
class Outcome:
    """``settled`` counts the cells that are proved, or that hold if only that was asked.

    is_proved  whether all cells are proved, so that the answer rests on no fixed constants.
    """

    code: int
    settled: int
    cells: int
    cpu: float
    megabytes: int
    is_proved: bool

    @property
    def has_verdict(self) -> bool:
        return self.code in (0, 10)

    def __str__(self) -> str:
        return f"{self.code:3} | {self.settled:4}/{self.cells:<4} | {self.cpu:5.1f} | {self.megabytes:4}"


def list_rows(names: Sequence[str]) -> list[dict[str, str]]:
    table = Path(__file__).with_name("known.tsv").read_text(encoding="utf-8").splitlines()
    rows = csv.DictReader(table, delimiter="\t")
    return [row for row in rows if not names or row["name"] in names or row["group"] in names]


def copy_module(module: Path, target: Path, keeps_theorems: bool) -> None:
    """Copy the module and its neighbours.  A module that cannot be parsed stays as it is."""
    for file in (*module.parent.glob("*.tla"), *module.parent.glob("*.cfg")):
        (target / file.name).write_bytes(file.read_bytes())
    if keeps_theorems:
        return
    with suppress(DiagnosticError):
        source = read_source(module)
        lines = source.text.split("\n")
        for unit in parse_module(source).units:
            if isinstance(unit, ast.Theorem | ast.UseHide):
                first, last = unit.span.line - 1, unit.span.end_line - 1
                before, after = lines[first][: unit.span.column - 1], lines[last][unit.span.end_column - 1 :]
                lines[first : last + 1] = [before + after] + [""] * (last - first)
        (target / module.name).write_text("\n".join(lines), encoding="utf-8")


def measure(row: dict[str, str], folder: Path, limit: float, verify: Sequence[str]) -> Outcome:
    """Run one input.  After ``limit`` CPU seconds, SIGTERM makes it print the cells that it has."""
    is_own = row["repository"] == "."
    module = (ROOT if is_own else folder / row["repository"].replace("/", "+")) / row["module"]
    options = [
        str(ROOT / word) if word.startswith("specs/") else word for word in shlex.split(row["options"])
    ]
    command = [*verify, module.name, *options, "--json", "--jobs", "1", "--no-cache"]
    with tempfile.TemporaryDirectory() as scratch, tempfile.TemporaryFile("w+", encoding="utf-8") as output:
        copy_module(module, Path(scratch), keeps_theorems=row["group"] == "by-hand")
        process = subprocess.Popen(command, cwd=scratch, stdout=output, stderr=subprocess.DEVNULL)
        cpu = 0.0
        while not (ended := os.wait4(process.pid, os.WNOHANG))[0]:
            was_in_time = cpu <= limit
            with suppress(OSError):  # a worker has just ended
                cpu = max(cpu, cpu_so_far(process.pid))
            if cpu > limit + 10:
                process.kill()
            elif cpu > limit and was_in_time:
                process.send_signal(signal.SIGTERM)
            time.sleep(_LOOK)
        _, status, usage = ended
        process.returncode = os.waitstatus_to_exitcode(status)
        output.seek(0)
        statuses = list_statuses(output.read())
    wanted = ("proved", "holds") if "--fixed-constants" in options or not process.returncode else ("proved",)
    settled, cpu = sum(status in wanted for status in statuses), max(cpu, usage.ru_utime + usage.ru_stime)
    is_proved = set(statuses) == {"proved"}
    return Outcome(process.returncode, settled, len(statuses), cpu, usage.ru_maxrss // 1024, is_proved)


def list_statuses(output: str) -> list[str]:
    try:
        return [cell["status"] for row in json.loads(output)["conjuncts"] for cell in row["cells"]]
    except ValueError, KeyError:
        return []


def compare(pairs: dict[str, Sequence[Outcome]]) -> bool:
    """Print the totals.  Returns whether this revision has each verdict of the other."""
    passed = [pair for pair in pairs.values() if not any(outcome.code for outcome in pair)]
    proved = [pair for pair in passed if all(outcome.is_proved for outcome in pair)]
    print()
    for verb, both in (("pass", passed), ("prove", proved)):
        own, other = (sum(pair[side].cpu for pair in both) for side in (0, 1))
        print(f"both {verb} {len(both)}: {own:.1f} s against {other:.1f} s, {own / (other or 1):.2f}")
    gained = [name for name, (new, old) in pairs.items() if new.has_verdict and not old.has_verdict]
    lost = [name for name, (new, old) in pairs.items() if old.has_verdict and new.code != old.code]
    print(f"gained: {', '.join(gained) or 'none'}\nlost: {', '.join(lost) or 'none'}")
    return not lost


def run_mypyvy(name: str, folder: Path, limit: float, python: str) -> tuple[bool, float]:
    """Whether mypyvy proves its example of this name within ``limit`` CPU seconds, and the time."""
    home = folder / "wilcoxjay+mypyvy"
    example = min(home.glob(f"examples/**/{name}"), key=lambda path: len(path.parts))
    command = [
        "prlimit",
        f"--cpu={math.ceil(limit)}",
        python,
        f"{home}/src/mypyvy.py",
        "verify",
        str(example),
    ]
    with tempfile.TemporaryDirectory() as scratch:
        compileall.compile_dir(home / "src", quiet=2)  # or each start may take twice as long
        process = subprocess.Popen(command, cwd=scratch, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    return not process.returncode, usage.ru_utime + usage.ru_stime


def compare_with_mypyvy(rows: Sequence[dict[str, str]], folder: Path, limit: float, python: str) -> None:
    """Print both times for each protocol, and the totals of those that mypyvy proves."""
    print(f"| protocol | exit | cells | CPU s | MB | mypyvy proves | CPU s |\n|---|{'---:|' * 6}")
    count, own, other = 0, 0.0, 0.0
    with ThreadPoolExecutor(1) as thread:
        for row in (row for row in rows if row["group"] == "mypyvy"):
            peer = thread.submit(run_mypyvy, row["name"], folder, limit, python)
            outcome = measure(row, folder, limit, (VERIFY, "inductive"))
            is_proved, cpu = peer.result()
            print(f"| {row['name']:50} | {outcome} | {is_proved!s:5} | {cpu:5.1f} |", flush=True)
            if is_proved:
                count, own, other = count + 1, own + outcome.cpu, other + cpu
    print(f"\nmypyvy proves {count}: {own:.1f} s against {other:.1f} s, {own / (other or 1):.2f}")


def ablate(rows: Sequence[dict[str, str]], folder: Path, limit: float) -> bool:
    """Print a table with an input that needs each tactic.  Returns whether all have one."""
    from ablate import TACTICS

    users: dict[str, list[tuple[Outcome, dict[str, str]]]] = {f"tactic:{t.__name__}": [] for t in TACTICS}
    for row in rows:
        with tempfile.NamedTemporaryFile("r", encoding="utf-8") as log:
            outcome = measure(row, folder, limit, (*ABLATE, log.name))
            succeeded = {line.split("\t")[0] for line in log if line.endswith("True\n")}
        for part in succeeded & users.keys():
            users[part].append((outcome, row))

    def find_loss(part: str) -> str:
        for outcome, row in sorted(users[part], key=lambda user: user[0].cpu):
            patience = _SLOWER * outcome.cpu
            without = measure(row, folder, patience, (*ABLATE, "--without", part, os.devnull))
            if without.settled < outcome.settled or (outcome.has_verdict and without.code != outcome.code):
                left = f"{without.settled} of {without.cells} cells in {without.cpu:.1f}"
                return f"{row['name']} | {outcome.settled} cells in {outcome.cpu:.1f} | {left}"
        return ""

    print("| Tactic | Input | With it | Without it |\n|---|---|---:|---|")
    losses = []
    for part in users:
        losses.append(find_loss(part))
        print(f"| `{part.removeprefix('tactic:')}` | {losses[-1] or 'none | |'} |", flush=True)
    return all(losses)


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("folder", type=Path)
    parser.add_argument("names", nargs="*", metavar="NAME")
    parser.add_argument("--against", metavar="VERIFY")
    parser.add_argument("--verify", default=VERIFY, help="the installation to measure, if not this one")
    parser.add_argument("--mypyvy", metavar="PYTHON")
    parser.add_argument("--ablate", action="store_true")
    parser.add_argument("--limit", type=float, default=30.0, help="CPU seconds for each input")
    flags = parser.parse_args()
    if flags.mypyvy:
        compare_with_mypyvy(list_rows(flags.names), flags.folder.resolve(), flags.limit, flags.mypyvy)
        return 0
    if flags.ablate:
        return int(not ablate(list_rows(flags.names), flags.folder, flags.limit))
    builds = [(program, "inductive") for program in (flags.verify, flags.against) if program]
    print(f"| input |{' exit | cells | CPU s | MB |' * len(builds)}\n|---|{'---:|' * 4 * len(builds)}")
    outcomes: dict[str, Sequence[Outcome]] = {}
    with ThreadPoolExecutor(len(builds)) as threads:
        for row in list_rows(flags.names):
            own = outcomes[row["name"]] = [
                *threads.map(partial(measure, row, flags.folder, flags.limit), builds)
            ]
            print(f"| {row['name']:34} | {' | '.join(map(str, own))} |", flush=True)
    return int(bool(flags.against) and not compare(outcomes))


if __name__ == "__main__":
    sys.exit(main())
