"""Find proofs that depend on the solvers' random seed, as ``verify check --stability`` does."""

from collections.abc import Callable, Sequence

from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Unknown
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.run import run_or_raise
from tlaverify.solvers.schedule.worker_pool import WorkerPool


def try_seeds(
    obligations: Sequence[Obligation],
    seeds: Sequence[int],
    options: Options,
    pool: WorkerPool,
    on_progress: Callable[[str], None],
) -> Callable[[Obligation], Result | None]:
    """Returns a function that gives the worst result of each obligation.  Raises KeyboardInterrupt.

    With ``options.fail_fast``, the first seed with a failure is the last one.
    """
    # Two files may have modules of one name, so an id needs its path.
    trials: dict[tuple[str, str], list[tuple[int, Result]]] = {}
    for seed in seeds:
        results = run_or_raise(obligations, replace(options, seed=seed, fail_fast=False), pool=pool)
        for result in results:
            trials.setdefault((result.place.path, result.id), []).append((seed, result))
        proved = sum(result.proved for result in results)
        on_progress(f"seed {seed}: {proved} of {len(results)} proved")
        if options.fail_fast and proved < len(results):
            break
    worst = {key: _choose_worst(own) for key, own in trials.items()}
    return lambda obligation: worst.get((obligation.place.path, obligation.id))


def _choose_worst(trials: Sequence[tuple[int, Result]]) -> Result:
    failed = {seed: result for seed, result in trials if not result.proved}
    if not failed:
        return trials[0][1]
    # A counterexample or an error says more than an exhausted budget.
    worst = min(failed.values(), key=lambda result: isinstance(result.verdict, Unknown))
    if len(failed) == len(trials) or not isinstance(worst.verdict, Unknown):
        return worst
    return replace(worst, verdict=Unknown(f"unstable: not proved with seed {', '.join(map(str, failed))}"))
