"""The incremental solver: assertions, push and pop, and isolation of a crash to its own context."""

from __future__ import annotations

import multiprocessing
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.induction.graph.trials import list_obligations
from tlaverify.kernel.verdict import Answer
from tlaverify.solvers.incremental import IncrementalSolver, LocalContext, Open, Refused
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import run
from tlaverify.solvers.schedule.worker_pool import WorkerPool

BUDGET = 100_000
OPTIONS = {"smt.auto_config": False, "smt.mbqi": False}


@pytest.fixture(scope="module")
def pool() -> Iterator[WorkerPool]:
    with WorkerPool(Options(jobs=1)) as found:
        yield found


@pytest.fixture(params=["here", "in a worker"])
def where(request: pytest.FixtureRequest, pool: WorkerPool) -> Open:
    return LocalContext if request.param == "here" else pool.open_context


def test_assertions_stay_and_pushed_ones_are_removed(where: Open) -> None:
    dialogue = IncrementalSolver(BUDGET, options=OPTIONS, where=where)
    dialogue.add("(declare-const x Int)(declare-const p Bool)(assert (=> p (< x 3)))")
    assert dialogue.ask() is Answer.SAT
    dialogue.push()
    dialogue.add("(assert (< 5 x))")
    assert dialogue.ask(["p"]) is Answer.UNSAT
    assert dialogue.ask(["(not p)"]) is Answer.SAT
    dialogue.pop()
    assert dialogue.ask(["p"]) is Answer.SAT
    assert dialogue.true_among(["p"]) == {"p"}
    dialogue.add("(assert (= x (- 7)))")
    assert dialogue.ask() is Answer.SAT
    assert dialogue.values(["x", "(< x 3)"]) == [["-", "7"], "true"]


def test_text_that_is_not_accepted_is_reported(where: Open) -> None:
    dialogue = IncrementalSolver(BUDGET, where=where)
    with pytest.raises(Refused):
        dialogue.add("(declare-const x Int)(assert (< y 3))")
    assert dialogue.ask() is Answer.SAT


def test_contexts_know_nothing_of_one_another(where: Open) -> None:
    one, other = IncrementalSolver(BUDGET, where=where), IncrementalSolver(BUDGET, "QF_FD", where=where)
    one.add("(declare-const x Int)(assert (< x x))")
    other.add("(declare-const x Bool)(assert x)")
    assert (one.ask(), other.ask()) == (Answer.UNSAT, Answer.SAT)


def test_a_crash_ends_its_contexts_and_no_others(pool: WorkerPool) -> None:
    dialogue = IncrementalSolver(BUDGET, where=pool.open_context)
    dialogue.add("(assert false)")
    for child in multiprocessing.active_children():
        child.kill()
        child.join()
    for _ in range(2):
        with pytest.raises(Refused):
            dialogue.ask()  # never "sat", as of a context that has been told nothing
    assert IncrementalSolver(BUDGET, where=pool.open_context).ask() is Answer.SAT


def test_the_pool_takes_its_worker_back_only_when_no_context_is_in_use() -> None:
    def count_workers_after_a_proof(keep_context: bool) -> int:
        before = set(multiprocessing.active_children())
        with WorkerPool(options := Options(jobs=1)) as own:
            own.workers()
            kept = [IncrementalSolver(BUDGET, where=own.open_context)]
            kept[0].add("(assert false)")
            if not keep_context:
                kept.clear()
            assert run(obligations, options, pool=own).results[0].proved
            assert all(dialogue.ask() is Answer.UNSAT for dialogue in kept)
            return len(set(multiprocessing.active_children()) - before)

    text = "---- MODULE M ----\nEXTENDS Naturals\nTHEOREM \\A n \\in Nat : n < n + 1 OBVIOUS\n===="
    obligations = list_obligations(Workspace().change(Path("M.tla"), text))
    assert (count_workers_after_a_proof(False), count_workers_after_a_proof(True)) == (1, 2)


INTERRUPTED = """
import os, signal, threading
from tlaverify.solvers.incremental import IncrementalSolver

pigeons = range(11)
holes = [[f"p{i}_{j}" for j in range(10)] for i in pigeons]
text = [f"(declare-const {name} Bool)" for row in holes for name in row]
text += [f"(assert (or {' '.join(row)}))" for row in holes]
pairs = [(one, other) for i, one in enumerate(holes) for other in holes[:i]]
text += [f"(assert (not (and {p} {q})))" for one, other in pairs for p, q in zip(one, other)]
dialogue = IncrementalSolver(2_000_000_000, "QF_FD")
dialogue.add("\\n".join(text))
threading.Timer(0.1, os.kill, (os.getpid(), signal.SIGINT)).start()
try:
    print(dialogue.ask(), flush=True)
except KeyboardInterrupt:
    print("KeyboardInterrupt", flush=True)
os._exit(0)
"""


def test_ctrl_c_is_reported_although_z3_catches_it() -> None:
    ran = subprocess.run([sys.executable, "-c", INTERRUPTED], capture_output=True, text=True, check=True)
    assert ran.stdout == "KeyboardInterrupt\n"
