"""Provide the provers that ``citations.needed`` uses to find unneeded citations."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from tlaverify.kernel.sequent import Obligation
from tlaverify.solvers.schedule.cache import Cache
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.run import run_or_raise
from tlaverify.solvers.schedule.worker_pool import WorkerPool

_BUDGET_SHARE: Final = 0.1
"""The share of the budget in which a shorter proof must succeed; else the longer one is kept."""


class ShorterProofs:
    """Checks which obligations are proved: with all passes, or quickly with the pass that worked before."""

    def __init__(self, options: Options, pool: WorkerPool, cache: Cache | None = None) -> None:
        self._options: Final = replace(options, refuter="", parts=False, fail_fast=False)
        self._pool: Final = pool
        self._cache: Final = cache
        self._passes: Final[dict[str, tuple[str, str]]] = {}

    def thorough(self, obligations: Sequence[Obligation]) -> list[bool]:
        """Whether each is proved with the whole budget."""
        results = run_or_raise(obligations, self._options, self._cache, self._pool) if obligations else ()
        self._passes.update((r.id, _pass(r, self._options.solvers)) for r in results if r.proved)
        return [r.proved for r in results]

    def quick(self, obligations: Sequence[Obligation]) -> list[bool]:
        """Whether each obligation is proved by the solver and encoding that proved its original version."""
        proved: dict[int, bool] = {}
        using = [self._passes.get(o.id, ("", "")) for o in obligations]
        for solver, encoding in sorted(set(using)):
            narrowed = replace(self._options, budget=self._options.budget * _BUDGET_SHARE)
            if solver:
                narrowed = replace(narrowed, solvers=(solver,), encodings=(encoding,))
            here = [i for i, u in enumerate(using) if u == (solver, encoding)]
            results = run_or_raise([obligations[i] for i in here], narrowed, self._cache, self._pool)
            proved.update((i, r.proved) for i, r in zip(here, results, strict=True))
        return [proved[i] for i in range(len(obligations))]


def _pass(result: Result, solvers: Sequence[str]) -> tuple[str, str]:
    """The solver and the encoding that proved the obligation; empty if it was none of ``solvers``."""
    last = result.attempts[-1] if result.attempts else None
    if last is None or last.outcome is None or last.solver not in solvers:
        return "", ""
    return last.solver, last.encoding.partition("/")[0]
