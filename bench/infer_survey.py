"""``python -m bench infer_survey LIST DIR``: count the invariants that ``verify infer`` settles.

LIST is a file such as those in ``bench/models``.  Each line has a repository, its commit, the module and the
configuration, separated by tabs.  A fifth field says that the type invariant does not count.  DIR has a
checkout of each repository, in the folder ``OWNER+NAME``.

An invariant is settled if it is proved for every size, or violated.  The command runs as a user types it,
with one job and without the cache, and the figures are read from its text.
"""

import argparse
import re
import subprocess
import sys
import time
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

from infer_models import VERIFY, cpu_seconds

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.models.states.tlc.configuration import read_configuration

_TRACE = re.compile(r"^  (?:constants|initial state)\n(?:(?:  .*)?\n)*", re.MULTILINE)


@dataclass(frozen=True)
class Surveyed:
    """One run.  ``settled`` has the CPU seconds after which each invariant was answered."""

    settled: dict[str, float]
    seconds: float
    stopped: bool
    lines: int


def invariants(configuration: Path) -> list[str]:
    """The names of the configuration's invariants, also if the program cannot read the model."""
    text = configuration.read_text(encoding="utf-8", errors="replace")
    try:
        return list(read_configuration(text, str(configuration)).named("invariants"))
    except DiagnosticError:
        return re.findall(r"^\s*INVARIANTS?\s+(\w+)", text, re.MULTILINE)


def survey(command: list[str], names: list[str], log: Path, limit: float, early: bool) -> Surveyed:
    """Run the command, and stop it after ``limit`` CPU seconds, or ``early`` when all names are settled."""
    settled: dict[str, float] = {}
    text, used, stopped, ended = "", 0.0, False, False
    with log.open("w") as out, subprocess.Popen(command, stdout=out, stderr=out) as process:
        while not ended:
            time.sleep(0.2)
            used = max(used, cpu_seconds(process.pid))
            ended = process.poll() is not None
            text = log.read_text(encoding="utf-8", errors="replace")
            for name in names:
                if re.search(rf"^{name} is (proved for |false in a reach)", text, re.M):
                    settled.setdefault(name, used)
            if used > 1.5 * limit:
                process.kill()
            elif not (stopped or ended) and (used > limit or (early and len(settled) == len(names))):
                process.terminate()
                stopped = True
    # The table has the last word: a later error in the model can take a verdict back.
    taken_back = re.findall(r"^  (\w+) +not checked", text, re.MULTILINE)
    settled = {name: seconds for name, seconds in settled.items() if name not in taken_back}
    return Surveyed(settled, used, stopped, _TRACE.sub("", text).count("\n"))


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("list", type=Path, metavar="LIST")
    parser.add_argument("folder", type=Path, metavar="DIR")
    parser.add_argument("--only", default="", metavar="REGEX", help="only modules whose path matches")
    parser.add_argument("--cpu", type=int, default=90, help="seconds within which an answer counts")
    parser.add_argument("--end", type=int, help="wait this many seconds for the run to end by itself")
    parser.add_argument("--logs", type=Path, default=Path(".tlaverify/survey"), help="keeps the outputs")
    parser.add_argument("--verify", default=str(VERIFY), help="another build of the command")
    flags = parser.parse_args()
    flags.logs.mkdir(parents=True, exist_ok=True)
    totals: Counter[str] = Counter()
    for row, line in enumerate(flags.list.read_text(encoding="utf-8").splitlines(), 1):
        repository, _, module, configuration, *without_types = line.split("\t")
        if not re.search(flags.only, module):
            continue
        folder, stem = flags.folder / repository.replace("/", "+"), Path(module).stem
        names = [n for n in invariants(folder / configuration) if not (without_types and "type" in n.lower())]
        command = [flags.verify, "infer", str(folder / module), "--config", str(folder / configuration)]
        command += ["--jobs", "1", "--no-cache"]
        log = flags.logs / f"{flags.list.stem}-{row}-{stem}.txt"  # many modules are called MC
        run = survey(command, names, log, flags.end or flags.cpu, not flags.end)
        times = {name: seconds for name, seconds in run.settled.items() if seconds <= flags.cpu}
        totals.update(models=1, ended=int(not run.stopped), invariants=len(names), settled=len(times))
        count = f"{len(times)} of {len(names)} by {max(times.values(), default=0):3.0f} s"
        end = f"{'stopped' if run.stopped else 'ended':7} at {run.seconds:3.0f} s, {run.lines:2} lines"
        print(f"{stem:28} {count}, {end} ", *(name for name in names if name not in times), flush=True)
    print(
        "{settled} of {invariants} invariants; {ended} of {models} runs ended by themselves".format_map(
            totals
        )
    )
    return 0


if __name__ == "__main__":
    sys.exit(main())
