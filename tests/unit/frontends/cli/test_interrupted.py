"""Ctrl-C in what comes after the proofs: nothing that was not found out is kept, or taken for found out."""

from collections.abc import Iterable, Iterator
from pathlib import Path

from tlaverify.api.settings import Settings
from tlaverify.frontends.cli.check.command import run_checks
from tlaverify.frontends.cli.flags import Flags
from tlaverify.solvers.pool import WorkerJob
from tlaverify.solvers.schedule.worker_pool import WorkerPool

ABSURD = """\
---- MODULE Absurd ----
CONSTANT c
ASSUME One == c = 1
ASSUME Two == c = 2
THEOREM Any == c = 3
  BY One, Two
====
"""


class Stopped:
    """Workers that the user stops with Ctrl-C, from a given run on."""

    restarts = 0

    def __init__(self, pool: WorkerPool, runs: int) -> None:
        self._local_pool, self._left = pool, runs
        self._within = pool._local_pool()

    def run(self, jobs: Iterable[WorkerJob]) -> Iterator[WorkerJob]:
        if not self._left:
            raise KeyboardInterrupt
        self._left -= 1
        yield from self._within.run(jobs)

    def close(self) -> None:
        self._within.close()


def settings(folder: Path) -> Settings:
    return Settings(jobs=1, cache_dir=folder / "cache", quiet=True)


def stopped(pool: WorkerPool, runs: int) -> WorkerPool:
    pool._workers = Stopped(pool, runs)  # type: ignore[assignment]
    return pool


def test_a_module_that_was_not_looked_over_is_not_kept(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    path = tmp_path / "Absurd.tla"
    path.write_text(ABSURD, encoding="utf-8")
    monkeypatch.setattr("tlaverify.api.checking.WorkerPool", lambda *args: stopped(WorkerPool(*args), 1))
    assert run_checks([str(path)], Flags(), settings(tmp_path)) == 130
    output = capsys.readouterr()
    assert "interrupted" in output.out
    assert "contradict one another" not in output.err
    monkeypatch.undo()
    monkeypatch.chdir(tmp_path)
    assert run_checks([str(path)], Flags(), settings(tmp_path)) == 10
    assert "the assumptions of Any contradict one another" in capsys.readouterr().err
