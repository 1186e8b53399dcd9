"""All obligations get the passes of one round before any gets the next.  That changes no verdict."""

from collections.abc import Callable
from pathlib import Path

import pytest
from interrupts import call_at, press_ctrl_c

from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Unknown
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of
from tlaverify.solvers.schedule.cancel import Cancellation
from tlaverify.solvers.schedule.options import REFUTER, Options
from tlaverify.solvers.schedule.record import is_reproducible
from tlaverify.solvers.schedule.result import PAUSED, Result
from tlaverify.solvers.schedule.run import run
from tlaverify.solvers.schedule.worker_pool import WorkerPool

Make = Callable[..., Obligation]
Settings = Callable[..., Options]

ROUNDS = """
total = 0.12
[[pass]]
name = "first"
encoding = "alpha"
solver = "z3"
budget = 0.05
[[pass]]
name = "second"
encoding = "beta"
solver = "z3"
budget = 0.05
new_round = true
[[pass]]
name = "third"
encoding = "alpha"
solver = "z3"
seed = 1
budget = 0.5
new_round = true
"""
EASY = "smt: (assert false)"
LATE = "only beta: (assert false)"


def describe(result: Result) -> object:
    attempts = [(a.name, a.digest, a.budget, a.note, a.outcome and a.outcome.answer) for a in result.attempts]
    return type(result.verdict), attempts, result.work


def test_the_easy_obligations_come_first(obligation: Make, options: Settings) -> None:
    todo = [obligation(goal, f"o{n}") for n, goal in enumerate(["none", LATE, EASY, LATE, EASY])]
    seen: list[str] = []
    run(todo, options(ROUNDS, jobs=1), lambda result: seen.append(result.id), in_rounds=True)
    assert seen == ["o2", "o4", "o1", "o3", "o0"]


@pytest.mark.parametrize("jobs", [1, pytest.param(3, marks=pytest.mark.slow)])
def test_a_pause_changes_no_attempt(obligation: Make, options: Settings, diverges: str, jobs: int) -> None:
    goals = [diverges, "none", LATE, EASY, "smt: (assert true)", "raise", "crash"]
    todo = [obligation(goal, f"o{n}") for n, goal in enumerate(goals)]
    at_once = run(todo, options(ROUNDS, jobs=1)).results
    in_rounds = run(todo, options(ROUNDS, jobs=jobs), in_rounds=True).results
    assert [*map(describe, in_rounds)] == [*map(describe, at_once)]


@pytest.mark.slow
def test_nor_does_one_of_the_default_portfolio(tmp_path: Path) -> None:
    path = tmp_path / "M.tla"
    theorems = [
        r"\A n \in Nat : \E m \in Nat : n = 2 * m \/ n = 2 * m + 1",
        r"\A S \in SUBSET Nat : S # {} => \E n \in S : \A m \in S : m <= n",
        r"\A n \in Nat : n < 2",
    ]
    body = "".join(f"THEOREM {theorem} OBVIOUS\n" for theorem in theorems)
    path.write_text(f"---- MODULE M ----\nEXTENDS Integers\n{body}====\n", encoding="utf-8")
    program = load_module(path)
    todo = [one for group in obligations_of(program.main, program) for one in group.obligations]
    settings = Options(jobs=1, budget=0.2, refuter=REFUTER)
    in_rounds = run(todo, settings, in_rounds=True).results
    assert [*map(describe, in_rounds)] == [*map(describe, run(todo, settings).results)]


def test_a_stopped_run_tells_the_hard_obligations_from_the_rest(obligation: Make, options: Settings) -> None:
    todo = [obligation(goal, f"o{n}") for n, goal in enumerate([LATE, EASY, EASY])]
    hard, easy, last = run(todo, options(ROUNDS, jobs=1), call_at(1, press_ctrl_c), in_rounds=True).results
    assert (hard.verdict, easy.proved, last.verdict) == (Unknown(PAUSED), True, Unknown("interrupted"))
    assert not is_reproducible(hard)


def test_no_cache_keeps_what_was_cancelled_between_two_rounds(obligation: Make, options: Settings) -> None:
    todo = [obligation(goal, f"o{n}") for n, goal in enumerate([LATE, EASY])]
    settings = options(ROUNDS, jobs=1)
    token = Cancellation()
    with WorkerPool(settings) as pool:
        pool.token = token
        hard, easy = run(todo, settings, lambda _: token.cancel(), pool=pool, in_rounds=True).results
    assert easy.proved and not hard.proved
    assert not is_reproducible(hard)
