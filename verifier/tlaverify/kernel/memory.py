"""Measure and limit the memory of a process, on each platform."""

from __future__ import annotations

import contextlib
import subprocess
import sys
from pathlib import Path

_PAGE = 4096
_CONTROL_GROUPS = (
    ("/sys/fs/cgroup", "memory.max", "anon"),
    ("/sys/fs/cgroup/memory", "memory.limit_in_bytes", "total_rss"),
)
"""For both versions: the folder, the file with the limit, and the statistic that leaves out cached files."""


def resident(pid: int) -> int | None:
    """The physical memory of process ``pid`` in MiB; None if it cannot be determined."""
    if sys.platform == "win32":
        return _resident_windows(pid)
    if sys.platform == "linux":
        try:
            pages = int(Path(f"/proc/{pid}/statm").read_text(encoding="ascii").split()[1])
        except (OSError, ValueError, IndexError):
            return None
        return pages * _page_size() // (1 << 20)
    try:  # macOS and the BSDs have no /proc; ps is always there
        done = subprocess.run(
            ["ps", "-o", "rss=", "-p", str(pid)], capture_output=True, timeout=10, check=True
        )
        return int(done.stdout) // 1024
    except (OSError, subprocess.SubprocessError, ValueError):
        return None


def available() -> int | None:
    """The MiB that the machine, or the container, has left; None except on Linux."""
    free = []
    with contextlib.suppress(OSError, ValueError, IndexError):
        free.append(_number_after("MemAvailable:", "/proc/meminfo") >> 10)
    for folder, limit, used in _CONTROL_GROUPS:
        with contextlib.suppress(OSError, ValueError, IndexError):  # without a limit, the file says "max"
            total = int(Path(folder, limit).read_bytes())
            free.append((total - _number_after(used, f"{folder}/memory.stat")) >> 20)
    return min(free, default=None)


def _number_after(name: str, file: str) -> int:
    words = Path(file).read_text(encoding="ascii").split()
    return int(words[words.index(name) + 1])


def _page_size() -> int:
    if sys.platform == "win32":
        return _PAGE
    import resource

    return resource.getpagesize()


def _resident_windows(pid: int) -> int | None:
    if sys.platform != "win32":
        return None
    import ctypes
    from ctypes import wintypes

    class Counters(ctypes.Structure):
        _fields_ = (
            ("cb", wintypes.DWORD),
            ("PageFaultCount", wintypes.DWORD),
            ("PeakWorkingSetSize", ctypes.c_size_t),
            ("WorkingSetSize", ctypes.c_size_t),
            ("QuotaPeakPagedPoolUsage", ctypes.c_size_t),
            ("QuotaPagedPoolUsage", ctypes.c_size_t),
            ("QuotaPeakNonPagedPoolUsage", ctypes.c_size_t),
            ("QuotaNonPagedPoolUsage", ctypes.c_size_t),
            ("PagefileUsage", ctypes.c_size_t),
            ("PeakPagefileUsage", ctypes.c_size_t),
        )

    limited_information = 0x1000 | 0x0010
    kernel, psapi = ctypes.WinDLL("kernel32"), ctypes.WinDLL("psapi")
    kernel.OpenProcess.restype = wintypes.HANDLE
    handle = kernel.OpenProcess(limited_information, False, pid)
    if not handle:
        return None
    try:
        counters = Counters(cb=ctypes.sizeof(Counters))
        ok = psapi.GetProcessMemoryInfo(wintypes.HANDLE(handle), ctypes.byref(counters), counters.cb)
        return int(counters.WorkingSetSize) // (1 << 20) if ok else None
    finally:
        kernel.CloseHandle(wintypes.HANDLE(handle))


def limit_address_space(pid: int, mebibytes: int) -> bool:
    """Limit process ``pid`` to ``mebibytes`` MiB more address space than it has now; False if that failed.

    Only Linux enforces such a limit.  Elsewhere the parent must check ``resident`` regularly.
    """
    if sys.platform != "linux":
        return False
    import resource

    with contextlib.suppress(OSError, ValueError, IndexError):
        mapped = int(Path(f"/proc/{pid}/statm").read_text(encoding="ascii").split()[0]) * _page_size()
        limit = mapped + (mebibytes << 20)
        hard = resource.prlimit(pid, resource.RLIMIT_AS)[1]
        if hard != resource.RLIM_INFINITY:
            limit = min(limit, hard)
        resource.prlimit(pid, resource.RLIMIT_AS, (limit, limit))
        return True
    return False
