"""Observe the processes that the server starts."""

from contextlib import suppress
from pathlib import Path

import psutil


def children(process: int) -> list[str]:
    """The processes that a process has started (Linux)."""
    while True:
        threads = Path(f"/proc/{process}/task").iterdir()
        try:
            return [pid for t in threads for pid in (t / "children").read_text(encoding="ascii").split()]
        except FileNotFoundError, ProcessLookupError:
            continue  # a thread has ended, and another one has its children now


def gone(pid: str) -> bool:
    """Whether a process has ended, or does within a minute."""
    with suppress(psutil.NoSuchProcess):
        process = psutil.Process(int(pid))
        for _ in range(600):
            if process.status() == psutil.STATUS_ZOMBIE:  # a container may have no process that reaps orphans
                return True
            psutil.wait_procs([process], timeout=0.1)
        return False
    return True
