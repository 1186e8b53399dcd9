"""Measure and limit the resources of a process, on each platform."""

import contextlib
import os
import sys
from math import inf
from pathlib import Path
from typing import NamedTuple

lazy import psutil

_CONTROL_GROUPS = (
    ("/sys/fs/cgroup", "memory.max", "anon"),
    ("/sys/fs/cgroup/memory", "memory.limit_in_bytes", "total_rss"),
)
"""For both versions: the folder, the file with the limit, and the statistic that leaves out cached files."""


def count_processors() -> int:
    """The number of cores that this process may use, which is the default number of jobs."""
    return os.process_cpu_count() or 1


class _Usage(NamedTuple):
    """The bytes of a process, and the CPU seconds that it and its finished children have used."""

    resident: int
    mapped: int
    seconds: float


def _read_usage(pid: int) -> _Usage | None:
    """None if it cannot be determined.  Importing psutil would take a fortieth of a small run.

    Source: proc_pid_stat(5).
    """
    if sys.platform == "linux":
        try:
            fields = Path(f"/proc/{pid}/stat").read_bytes().rpartition(b")")[2].split()
            seconds = sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")
            return _Usage(int(fields[21]) * os.sysconf("SC_PAGE_SIZE"), int(fields[20]), seconds)
        except OSError, IndexError:
            return None
    try:
        process = psutil.Process(pid)
        memory = process.memory_info()
        return _Usage(memory.rss, memory.vms, sum(process.cpu_times()[:4]))
    except psutil.Error, OSError:
        return None


def resident(pid: int) -> int | None:
    """The physical memory of process ``pid`` in MiB; None if it cannot be determined."""
    usage = _read_usage(pid)
    return None if usage is None else usage.resident >> 20


def cpu_seconds(pid: int) -> float:
    """The CPU time of process ``pid`` and of its finished children; infinite if it cannot be determined."""
    usage = _read_usage(pid)
    return inf if usage is None else usage.seconds


def available() -> int | None:
    """The MiB that the machine, or the container, has left; None if that cannot be determined."""
    free = []
    with contextlib.suppress(OSError):
        free.append(psutil.virtual_memory().available >> 20)
    # psutil does not know the limit of a container.
    for folder, limit, used in _CONTROL_GROUPS:
        with contextlib.suppress(OSError, ValueError, IndexError):  # without a limit, the file says "max"
            total = int(Path(folder, limit).read_bytes())
            free.append((total - _number_after(used, f"{folder}/memory.stat")) >> 20)
    return min(free, default=None)


def _number_after(name: str, file: str) -> int:
    words = Path(file).read_text(encoding="ascii").split()
    return int(words[words.index(name) + 1])


def limit_address_space(pid: int, mebibytes: int) -> bool:
    """Limit process ``pid`` to ``mebibytes`` MiB more address space than it has now; False if that failed.

    Only Linux enforces such a limit.  Elsewhere the parent must check ``resident`` regularly.
    """
    if sys.platform != "linux" or (usage := _read_usage(pid)) is None:
        return False
    import resource

    with contextlib.suppress(OSError, ValueError):
        limit = usage.mapped + (mebibytes << 20)
        hard = resource.prlimit(pid, resource.RLIMIT_AS)[1]
        if hard != resource.RLIM_INFINITY:
            limit = min(limit, hard)
        resource.prlimit(pid, resource.RLIMIT_AS, (limit, limit))
        return True
    return False
