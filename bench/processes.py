"""What a command costs with all the processes that it starts."""

import ctypes
import os
import resource
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from math import inf
from pathlib import Path
from typing import IO

_PR_SET_CHILD_SUBREAPER = 36
_LOOK = 0.02
_GRACE_SECONDS = 10
"""The CPU time that a command has for its report after SIGTERM."""


@dataclass(frozen=True, slots=True)
class Cost:
    """Wall and CPU seconds of a command and of all processes below it, and what it printed.

    megabytes    the memory of the largest process.
    was_stopped  whether it reached its limit.
    """

    wall: float
    cpu: float
    code: int
    output: str
    errors: str
    megabytes: int
    was_stopped: bool


def adopt_orphans() -> None:
    """From now on processes whose parents have ended become children of this one, so that their time counts.

    (Linux; elsewhere the time of helpers that outlive the command is not seen.)
    """
    if sys.platform == "linux":
        ctypes.CDLL(None).prctl(_PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)


def cost_of(
    command: Sequence[str],
    folder: Path,
    limit: float = inf,
    environment: Mapping[str, str] | None = None,
    until: Callable[[], bool] = lambda: False,
) -> Cost:
    """Run ``command`` in ``folder``, and wait for all that it started.  Several threads may do so at once.

    After ``limit`` CPU seconds it gets SIGTERM, on which ``verify`` reports what it has (Linux).
    With a limit, it gets that earlier if ``until`` becomes true.
    """
    with tempfile.TemporaryFile() as output, tempfile.TemporaryFile() as errors:
        started = time.perf_counter()
        process = subprocess.Popen(
            command, cwd=folder, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=errors,
            process_group=0,
        )  # fmt: skip
        try:
            seen = _enforce_limit(process.pid, limit, until) if limit < inf else 0.0
            _, status, usage = os.wait4(process.pid, 0)
        except KeyboardInterrupt:  # the terminal does not signal another group
            os.killpg(process.pid, signal.SIGKILL)
            raise
        wall = time.perf_counter() - started
        process.returncode = os.waitstatus_to_exitcode(status)
        usages = [usage, *_wait_for_orphans(process.pid)]
        return Cost(
            wall=wall,
            cpu=max(seen, sum(used.ru_utime + used.ru_stime for used in usages)),
            code=process.returncode,
            output=_read(output),
            errors=_read(errors),
            megabytes=max(used.ru_maxrss for used in usages) >> 10,
            was_stopped=seen > limit,
        )


def _enforce_limit(pid: int, limit: float, until: Callable[[], bool]) -> float:
    """Return the CPU seconds that were last seen, once the process has ended."""
    seen = 0.0
    is_stopped = False
    while os.waitid(os.P_PID, pid, os.WEXITED | os.WNOHANG | os.WNOWAIT) is None:
        with suppress(OSError):  # a worker has just ended
            seen = max(seen, cpu_so_far(pid))
        if seen > limit + _GRACE_SECONDS:
            os.killpg(pid, signal.SIGKILL)
        elif not is_stopped and (seen > limit or until()):  # a second signal would end its report
            is_stopped = True
            os.kill(pid, signal.SIGTERM)
        time.sleep(_LOOK)
    return seen


def _read(file: IO[bytes]) -> str:
    file.seek(0)
    return file.read().decode(errors="replace")


def peak_of(command: Sequence[str], folder: Path) -> float:
    """The most memory in MB that ``command`` and all processes below it held together (Linux; else 0).

    A page that several of them share counts once.  It is looked at many times a second, which costs time: a
    run of which the time counts is another one.
    """
    with subprocess.Popen(
        command, cwd=folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, process_group=0
    ) as process:
        most = 0.0
        while process.poll() is None:
            most = max(most, sum(map(_share, _family(process.pid))))
            time.sleep(_LOOK)
    _wait_for_orphans(process.pid)
    return most


def cpu_so_far(pid: int) -> float:
    """CPU seconds of a running process and of all below it, those that have ended included (Linux)."""
    fields = (Path(f"/proc/{one}/stat").read_text().rpartition(")")[2].split() for one in _family(pid))
    return sum(int(ticks) for own in fields for ticks in own[11:15]) / os.sysconf("SC_CLK_TCK")


def _wait_for_orphans(group: int) -> list[resource.struct_rusage]:
    """What the adopted processes of a process group have used."""
    usages = []
    with suppress(ChildProcessError):
        while True:
            usages.append(os.wait4(-group, 0)[2])
    return usages


def children_cpu() -> float:
    """CPU seconds of the processes that this one started and has waited for."""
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
