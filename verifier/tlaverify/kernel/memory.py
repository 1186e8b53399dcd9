"""Measure and limit the resources of a process, on each platform."""

import contextlib
import os
import sys
from functools import lru_cache
from math import inf
from pathlib import Path

lazy import psutil

_CONTROL_GROUPS = (
    ("/sys/fs/cgroup", "memory.max", "anon"),
    ("/sys/fs/cgroup/memory", "memory.limit_in_bytes", "total_rss"),
)
"""For both versions: the folder, the file with the limit, and the statistic that leaves out cached files."""


def count_processors() -> int:
    """The number of cores that this process may use, which is the default number of jobs."""
    return os.process_cpu_count() or 1


def resident(pid: int) -> int | None:
    """The physical memory of process ``pid`` in MiB; None if it cannot be determined."""
    try:
        return _process(pid).memory_info().rss >> 20
    except psutil.Error, OSError:
        return None


def cpu_seconds(pid: int) -> float:
    """The CPU time of process ``pid`` and of its finished children; infinite if it cannot be determined."""
    try:
        times = _process(pid).cpu_times()
    except psutil.Error, OSError:
        return inf
    return times.user + times.system + times.children_user + times.children_system


@lru_cache(64)
def _process(pid: int) -> psutil.Process:
    """A worker asks after each obligation, and creating this object takes longer than reading the size."""
    return psutil.Process(pid)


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
    if sys.platform != "linux":
        return False
    import resource

    with contextlib.suppress(psutil.Error, OSError, ValueError):
        mapped = psutil.Process(pid).memory_info().vms
        limit = mapped + (mebibytes << 20)
        hard = resource.prlimit(pid, resource.RLIMIT_AS)[1]
        if hard != resource.RLIM_INFINITY:
            limit = min(limit, hard)
        resource.prlimit(pid, resource.RLIMIT_AS, (limit, limit))
        return True
    return False
