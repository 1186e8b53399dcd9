"""Work that is no longer wanted: one obligation is stopped, the others go on."""

import multiprocessing
from collections.abc import Callable

from tlaverify.check.session.prove import Prover
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Unknown
from tlaverify.solvers.schedule.cancel import Cancellation
from tlaverify.solvers.schedule.job import Goal
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.result import CANCELLED
from tlaverify.solvers.schedule.run import results
from tlaverify.solvers.schedule.worker_pool import WorkerPool

Make = Callable[..., Obligation]
Settings = Callable[..., Options]

HANGS = "hang"
PROVED = "smt: (assert false)"
OPEN = "smt: (assert true)"


def test_a_token_stops_one_obligation_and_leaves_the_others(obligation: Make, options: Settings) -> None:
    token = Cancellation()
    goals = [Goal(obligation(HANGS, "a"), token, token.cancel)]
    goals += [Goal(obligation(PROVED, f"b{n}")) for n in range(3)]
    with WorkerPool(options(jobs=2)) as pool:
        found = dict(results(goals, pool, options(jobs=2)))
    assert found[0].verdict == Unknown(CANCELLED)
    assert [found[n].proved for n in (1, 2, 3)] == [True] * 3


def test_a_token_around_others_stops_them_all(obligation: Make, options: Settings) -> None:
    outer = Cancellation()
    goals = [Goal(obligation(HANGS, f"a{n}"), Cancellation(outer), outer.cancel) for n in range(5)]
    with WorkerPool(options(jobs=2)) as pool:
        found = dict(results(goals, pool, options(jobs=2)))
        assert all(r.verdict == Unknown(CANCELLED) for r in found.values()) and len(found) == 5
        again = dict(results([Goal(obligation(PROVED))], pool, options(jobs=2)))
    assert again[0].proved


def test_no_worker_outlives_the_prover(obligation: Make, options: Settings) -> None:
    before = multiprocessing.active_children()
    with Prover(options(jobs=2)) as prover:
        assert next(prover.results([Goal(obligation(PROVED)), Goal(obligation(HANGS))]))[1].proved
    assert set(multiprocessing.active_children()) <= set(before)
