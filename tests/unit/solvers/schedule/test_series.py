"""Easy queries share a context: those of one trial, or those of one pass."""

from pathlib import Path

import pytest

from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import run_or_raise
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

STEPS = r"""---- MODULE Steps ----
EXTENDS Integers
VARIABLES x, y
Inv == x \in Nat /\ y \in Nat /\ x <= y
Up == x' = x + 1 /\ y' = y + 2
Catch == x < y /\ x' = x + 1 /\ y' = y
Pass == x' = x + 1 /\ y' = y
THEOREM True == Inv /\ (Up \/ Catch) => Inv' BY DEF Inv, Up, Catch
THEOREM False == Inv /\ (Up \/ Catch \/ Pass) => Inv' BY DEF Inv, Up, Catch, Pass
====
"""


def test_verdict_and_work_depend_on_neither_earlier_trials_nor_the_cache(tmp_path: Path) -> None:
    (tmp_path / "Steps.tla").write_text(STEPS, encoding="utf-8")
    program = load_module(tmp_path / "Steps.tla")
    true, false = (theorem.obligations[0] for theorem in obligations_of(program.main, program))
    options, cache = (
        Options(jobs=1, portfolio="first", trial=True, in_series=True),
        SqliteCache(tmp_path / "kept"),
    )
    first, second = (
        run_or_raise([true, false], options, cache=cache),
        run_or_raise([false, true], options, cache=cache)[::-1],
    )
    cache.close()
    assert [result.proved for result in first] == [True, False]
    assert [attempt.in_series for attempt in first[0].attempts] == [True, True]
    assert [(r.proved, r.work) for r in first] == [(r.proved, r.work) for r in second]


def test_a_model_from_a_series_is_sought_again(tmp_path: Path) -> None:
    (tmp_path / "Steps.tla").write_text(STEPS, encoding="utf-8")
    program = load_module(tmp_path / "Steps.tla")
    true, false = (theorem.obligations[0] for theorem in obligations_of(program.main, program))
    options = Options(jobs=1, portfolio="first", trial=True, in_series=True)
    results = run_or_raise([true, false, true], options)
    assert [result.proved for result in results] == [True, False, True]
    assert all(attempt.in_series for attempt in results[0].attempts)
    assert not results[1].attempts[-1].in_series


@pytest.mark.parametrize("is_trial", [False, True])
def test_only_a_trial_may_give_up_in_a_series(tmp_path: Path, is_trial: bool) -> None:
    claim = r"ASSUME NEW P(_), NEW Q(_), NEW c, \A x : P(x) => Q(x) PROVE Q(c)"
    (tmp_path / "Open.tla").write_text(
        f"---- MODULE Open ----\nTHEOREM {claim} OBVIOUS\n====", encoding="utf-8"
    )
    program = load_module(tmp_path / "Open.tla")
    [theorem] = obligations_of(program.main, program)
    options = Options(jobs=1, portfolio="first", trial=is_trial, in_series=True, refuter="")
    [result] = run_or_raise(theorem.obligations, options)
    assert not result.proved
    assert result.attempts[0].in_series == is_trial


LOCKS = r"""---- MODULE Locks ----
CONSTANT Node
VARIABLES asking, holding
Inv ==
  /\ asking \subseteq Node /\ holding \subseteq Node
  /\ \A a, b \in Node : a \in holding /\ b \in holding => a = b
  /\ \A a \in Node : ~(a \in holding /\ a \in asking)
Take(n) == n \in asking /\ asking' = asking \ {n} /\ holding' = holding \cup {n}
IsFree == \A a \in Node : a \notin holding
THEOREM True == Inv /\ IsFree /\ (\E n \in Node : Take(n)) => Inv' BY DEF Inv, Take, IsFree
THEOREM False == Inv /\ (\E n \in Node : Take(n)) => Inv' BY DEF Inv, Take
====
"""


@pytest.mark.parametrize("is_trial", [False, True])
def test_the_pass_with_sorts_shares_a_context_only_within_an_obligation(
    tmp_path: Path, is_trial: bool
) -> None:
    (tmp_path / "Locks.tla").write_text(LOCKS, encoding="utf-8")
    program = load_module(tmp_path / "Locks.tla")
    true, false = (theorem.obligations[0] for theorem in obligations_of(program.main, program))
    options = Options(jobs=1, encodings=("sorted",), trial=is_trial)
    cache = SqliteCache(tmp_path / "kept")
    first, refuted, again = run_or_raise([true, false, true], options, cache=cache)
    cache.close()
    (alone,) = run_or_raise([false], options)
    assert first.proved and again.proved and not refuted.proved
    assert len(first.attempts) > 1 and not any(attempt.cached for attempt in again.attempts)
    assert (first.work, refuted.work) == (again.work, alone.work)
