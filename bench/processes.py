"""What a command costs with all the processes that it starts."""

import ctypes
import os
import subprocess
import sys
import time
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

__all__ = ["Cost", "adopt_orphans", "children_cpu", "cost_of", "cpu_so_far", "peak_of"]

_PR_SET_CHILD_SUBREAPER = 36
_LOOK = 0.02


@dataclass(frozen=True, slots=True)
class Cost:
    """Wall and CPU seconds of a command and of all processes below it, and what it printed."""

    wall: float
    cpu: float
    code: int
    output: str


def adopt_orphans() -> None:
    """From now on processes whose parents have ended become children of this one, so that their time counts.

    (Linux; elsewhere the time of helpers that outlive the command is not seen.)
    """
    if sys.platform == "linux":
        ctypes.CDLL(None).prctl(_PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)


def cost_of(command: Sequence[str], folder: Path) -> Cost:
    """Run ``command`` in ``folder`` and wait for all that it started."""
    used, started = children_cpu(), time.perf_counter()
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    wall = time.perf_counter() - started
    _wait_for_orphans()
    return Cost(wall, children_cpu() - used, done.returncode, done.stdout)


def peak_of(command: Sequence[str], folder: Path) -> float:
    """The most memory in MB that ``command`` and all processes below it held together (Linux; else 0).

    A page that several of them share counts once.  It is looked at many times a second, which costs time: a
    run of which the time counts is another one.
    """
    with subprocess.Popen(
        command, cwd=folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
    ) as process:
        most = 0.0
        while process.poll() is None:
            most = max(most, sum(map(_share, _family(process.pid))))
            time.sleep(_LOOK)
    _wait_for_orphans()
    return most


def cpu_so_far(pid: int) -> float:
    """CPU seconds of a running process and of all below it, those that have ended included (Linux)."""
    fields = (Path(f"/proc/{one}/stat").read_text().rpartition(")")[2].split() for one in _family(pid))
    return sum(int(ticks) for own in fields for ticks in own[11:15]) / os.sysconf("SC_CLK_TCK")


def _wait_for_orphans() -> None:
    if sys.platform == "linux":
        try:
            while True:
                os.waitpid(-1, 0)
        except ChildProcessError:
            return


def children_cpu() -> float:
    """CPU seconds of the processes that this one started and has waited for."""
    try:
        import resource
    except ImportError:  # Windows
        times = os.times()
        return times.children_user + times.children_system
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def _family(pid: int) -> list[int]:
    """``pid`` and all processes below it."""
    found = [pid]
    for one in found:
        try:
            lists = [*Path(f"/proc/{one}/task").glob("*/children")]
            found += [int(child) for file in lists for child in file.read_text(encoding="ascii").split()]
        except OSError:  # it has just ended
            continue
    return found


def _share(pid: int) -> float:
    try:
        lines = Path(f"/proc/{pid}/smaps_rollup").read_text(encoding="ascii").splitlines()
    except OSError:
        return 0.0
    return sum(int(line.split()[1]) * 1024 / 1e6 for line in lines if line.startswith("Pss:"))
