"""What differs on Windows and macOS, and on shared machines, as far as Linux can imitate it."""

import os
import sqlite3
import subprocess
import sys
from collections import namedtuple
from contextlib import closing

import psutil
import pytest

from tlaverify.encodings.finite.circuit import Circuit
from tlaverify.solvers.sat import SatSolver
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

LIKE_WINDOWS = """
import threading
from tlaverify.solvers import pool

real = threading.stack_size

def stack_size(size=0):
    if size >= 256 << 20:  # CPython, Python/thread_nt.h
        raise ValueError(f"size not valid: {size} bytes")
    return real(size)

threading.stack_size = stack_size
pool._start_method = lambda: "spawn"
"""
THEOREM = "---- MODULE M ----\nEXTENDS Naturals\nTHEOREM \\A n \\in Nat : n < n + 1\n  OBVIOUS\n====\n"


def run_like_windows(folder, script):
    (folder / "sitecustomize.py").write_text(LIKE_WINDOWS)
    variables = os.environ | {"PYTHONPATH": str(folder)}
    command = [sys.executable, "-c", script]
    return subprocess.run(command, cwd=folder, env=variables, capture_output=True, text=True, check=False)


@pytest.mark.slow
def test_a_proof_passes_with_a_limited_stack_and_spawned_workers(tmp_path):
    (tmp_path / "M.tla").write_text(THEOREM)
    script = "from tlaverify.frontends.cli.start import run; exit(run(['check', 'M.tla', '--no-cache']))"
    done = run_like_windows(tmp_path, script)
    assert done.returncode == 0, done.stderr


READER = """
from pathlib import Path

def make(settings):
    return lambda path, progress: Path(path).read_text()
"""
CONFINED = """
import pickle
from pathlib import Path
from tlaverify.kernel.confinement import confine
from tlaverify.solvers.pool import Pool

class Job:
    cancelled = False
    finished = failed = staticmethod(print)
    def __init__(self, path): self.message = lambda worker: pickle.dumps(path)

confine([Path("served").resolve()])
pool = Pool("reader:make", None, 1, 0)
list(pool.run([Job("served/a.txt"), Job("b.txt")]))
pool.close()
"""


@pytest.mark.slow
def test_a_spawned_worker_is_confined_like_its_parent(tmp_path):
    (tmp_path / "served").mkdir()
    for name, text in {"served/a.txt": "inside", "b.txt": "private", "reader.py": READER}.items():
        (tmp_path / name).write_text(text)
    done = run_like_windows(tmp_path, CONFINED)
    inside, outside = done.stdout.splitlines()
    assert inside == "inside"
    assert "outside the folders of the MCP server" in outside


@pytest.mark.skipif(not hasattr(os, "sched_setaffinity"), reason="only Linux can choose the cores")
def test_the_default_number_of_jobs_counts_only_the_allowed_cores():
    script = (
        "import os; os.sched_setaffinity(0, [min(os.sched_getaffinity(0))]);"
        "from tlaverify.check.session.modules.find_model import resources_of;"
        "print(resources_of(None, 2048, None).jobs)"
    )
    assert subprocess.check_output([sys.executable, "-c", script], text=True) == "1\n"


def test_a_budget_beyond_32_bits_is_no_small_one():
    """Six pigeons in five holes need many conflicts."""
    circuit = Circuit()
    sits = [[circuit.new_input() for _ in range(5)] for _ in range(6)]
    pairs = ((a[hole], b[hole]) for n, a in enumerate(sits) for b in sits[:n] for hole in range(5))
    rules = [*map(circuit.or_, sits), *(-circuit.and_(pair) for pair in pairs)]
    assert SatSolver(circuit, conflicts=1).is_satisfiable(rules) is None
    assert SatSolver(circuit, conflicts=2**32 + 1).is_satisfiable(rules) is False


@pytest.mark.parametrize(
    ("system", "journal"), [("ext4", "wal"), ("nfs4", "delete"), ("fuse.sshfs", "delete")]
)
def test_a_cache_in_a_network_folder_has_no_write_ahead_log(tmp_path, monkeypatch, system, journal):
    mount = namedtuple("mount", "mountpoint fstype")
    mounts = [mount("/", "nfs"), mount(str(tmp_path.resolve()), system)]
    monkeypatch.setattr(psutil, "disk_partitions", lambda all: mounts)
    with closing(SqliteCache(tmp_path)) as cache:
        cache.open()
        cache.put_hint("key", "value")
        assert cache.get_hint("key") == "value"
    with closing(sqlite3.connect(next(tmp_path.glob("*.sqlite")))) as connection:
        assert connection.execute("PRAGMA journal_mode").fetchone() == (journal,)
