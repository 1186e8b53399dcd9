"""A real Dask scheduler and its workers, as processes on this machine."""

import contextlib
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

ROOT = Path(__file__).parents[2]
SOURCES = [str(ROOT / part) for part in ("verifier", "encodings", "obligations")]
SUPPORT = str(ROOT / "tests/unit/solvers/schedule/support")


@dataclass
class Cluster:
    """A scheduler with its workers, all started here."""

    folder: Path
    address: str = ""
    processes: list[subprocess.Popen[str]] = field(default_factory=list)

    def start(self, *arguments: str, sources: list[str] = SOURCES) -> subprocess.Popen[str]:
        """Start one of Dask's commands, and return when it says that it is ready."""
        path = os.pathsep.join([*sources, SUPPORT])
        environment = {**os.environ, "PYTHONPATH": path, "DASK_DISTRIBUTED__WORKER__DAEMON": "True"}
        process = subprocess.Popen(
            [sys.executable, "-m", *arguments], cwd=self.folder, env=environment, text=True,
            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE,
            start_new_session=True,
        )  # fmt: skip
        self.processes.append(process)
        assert process.stderr is not None
        said = []
        for line in process.stderr:
            said.append(line)
            if "Scheduler at:" in line:
                self.address = line.rpartition(" ")[2].strip()
                return process
            if "Registered to:" in line:
                return process
        raise AssertionError("".join(said))

    def worker(self, *arguments: str, sources: list[str] = SOURCES) -> subprocess.Popen[str]:
        """A worker with one thread."""
        name = f"worker-{len(self.processes)}"
        return self.start(
            "distributed.cli.dask_worker", self.address, "--nthreads", "1", "--no-dashboard",
            "--local-directory", str(self.folder / name), *arguments, sources=sources,
        )  # fmt: skip

    def close(self) -> None:
        while self.processes:
            process = self.processes.pop()
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            process.communicate()


@contextlib.contextmanager
def running_scheduler(folder: Path) -> Iterator[Cluster]:
    with contextlib.closing(Cluster(folder)) as cluster:
        cluster.start(
            "distributed.cli.dask_scheduler", "--host", "127.0.0.1", "--port", "0", "--no-dashboard"
        )
        yield cluster
