"""Run many obligations under many variants, with worker processes."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final, cast

from tlaverify.check.stability.trial import Mutation, Trial, TrialTask, Variant, VariantFinished, trial_of
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Error, Omitted, Unknown, Verdict
from tlaverify.solvers.pool import Pool, death
from tlaverify.solvers.schedule.job import MAX_DEATHS
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.result import Attempt
from tlaverify.solvers.schedule.run import immediate_verdict
from tlaverify.solvers.schedule.task import Finished, Report, Started
from tlaverify.solvers.schedule.tools import Plan, plan_of
from tlaverify.solvers.schedule.wire import Sender, pickle_message
from tlaverify.solvers.schedule.words import record_death

TRIER: Final = "tlaverify.check.stability.trial:make_trier"


@dataclass(frozen=True, slots=True)
class ObligationTrials:
    """An obligation with the trials of its variants.

    settled  the verdict of an obligation that needs no solver (trivial, omitted, refused); else None.
    whole    all variants were tried: the run was not interrupted before.
    """

    obligation: Obligation
    trials: tuple[Trial, ...] = ()
    settled: Verdict | None = None
    whole: bool = True

    @property
    def asked(self) -> bool:
        """Whether solvers were needed.  Only then can the obligation be stable or unstable."""
        return self.settled is None

    @property
    def failed(self) -> tuple[Trial, ...]:
        """The trials in which it was not proved."""
        return tuple(t for t in self.trials if not t.solved)

    @property
    def errors(self) -> tuple[str, ...]:
        """The defects of this program that occurred; an error of another Z3 version is not counted."""
        errors = [t.error for t in self.trials if t.error and t.variant.mutation is not Mutation.VERSION]
        return tuple(dict.fromkeys(errors))

    @property
    def unreadable(self) -> bool:
        """Whether the obligation's step could not be read."""
        return isinstance(self.settled, Error)

    @property
    def omitted(self) -> bool:
        """Whether its proof is omitted."""
        return isinstance(self.settled, Omitted)


def mutants(seeds: int, shuffles: int, renamings: int) -> tuple[Variant, ...]:
    """The original and the given number of mutants of each kind."""
    counts = ((Mutation.RESEED, seeds), (Mutation.SHUFFLE, shuffles), (Mutation.RENAME, renamings))
    made = (Variant(kind, n + 1) for kind, count in counts for n in range(count))
    return (Variant(Mutation.ORIGINAL), *made)


def try_variants(
    obligations: Sequence[Obligation],
    options: Options,
    variants: Sequence[Variant],
    libraries: Mapping[str, str] | None = None,
    on_tried: Callable[[int], None] | None = None,
) -> tuple[list[ObligationTrials], bool]:
    """Run the portfolio on each obligation under each variant.  Returns the results in the order given.

    variants   ``mutants(...)``, for the installed solvers.
    libraries  other versions of Z3: version -> folder of the package; each gets the original texts.
    on_tried   called with the number of obligations that are finished in the current round of variants.

    If ``options.fail_fast`` is set, the run stops at the first obligation that fails under some variant.  No
    cache is used.  The second result tells whether Ctrl-C (KeyboardInterrupt) stopped the run; the first then
    has the trials made so far.
    Raises ValueError for invalid options.
    """
    plan = plan_of(replace(options, refuter=""))
    others = libraries or {}
    rounds = [(plan, tuple(variants))]
    for version, library in others.items():
        rounds.append((_with_library(plan, library), (Variant(Mutation.VERSION, version=version),)))
    tried = [ObligationTrials(o, settled=immediate_verdict(o)) for o in obligations]
    interrupted = False
    try:
        for index, trials in _trials(tried, rounds, options):
            tried[index] = replace(tried[index], trials=(*tried[index].trials, *trials))
            if on_tried is not None:
                on_tried(index)
            if options.fail_fast and tried[index].failed:
                break
    except KeyboardInterrupt:
        interrupted = True
    wanted = len(variants) + len(others)
    return [replace(t, whole=not t.asked or len(t.trials) == wanted) for t in tried], interrupted


def _trials(
    tried: Sequence[ObligationTrials], rounds: Sequence[tuple[Plan, tuple[Variant, ...]]], options: Options
) -> Iterator[tuple[int, tuple[Trial, ...]]]:
    """Yield each obligation's index and trials as they are finished.  Each round uses its own solvers."""
    jobs = options.jobs or os.cpu_count() or 1
    for plan, variants in rounds:
        sender = Sender()
        asked = [(i, t.obligation) for i, t in enumerate(tried) if t.asked]
        with Pool(TRIER, plan, jobs, options.memory) as pool:
            for job in pool.run(_TrialJob(i, o, variants, sender) for i, o in asked):
                done = cast(_TrialJob, job)
                yield done.index, tuple(done.trials)


def _with_library(plan: Plan, library: str) -> Plan:
    """The plan with the Z3 of the folder ``library``."""
    drivers = {
        name: replace(driver, library=library) if driver.engine == "z3" else driver
        for name, driver in plan.drivers.items()
    }
    return replace(plan, drivers=drivers)


class _TrialJob:
    """The pool's job for one obligation with its variants.  It keeps the trials of workers that have died."""

    cancelled: Final = False

    def __init__(
        self, index: int, obligation: Obligation, variants: Sequence[Variant], sender: Sender
    ) -> None:
        self.index: Final = index
        self.trials: Final[list[Trial]] = []
        self._obligation: Final = obligation
        self._left: Final = [*variants]
        self._sender: Final = sender
        self._prior: list[Attempt] = []
        self._current: Attempt | None = None
        self._worker = 0
        self._deaths = 0

    def message(self, worker: int) -> bytes:
        self._worker = worker
        try:
            message = self._sender.pack(self._obligation, worker)
            return pickle_message(TrialTask(message, tuple(self._left), tuple(self._prior)))
        except Exception:
            self._sender.forget(worker)
            raise

    def progressed(self, event: object) -> None:
        if isinstance(event, Started):
            self._current = event.attempt
        elif isinstance(event, Finished):
            self._prior.append(event.attempt)
            self._current = None
        elif isinstance(event, VariantFinished):
            self._settle(event.trial)

    def finished(self, reply: object) -> None:
        pass

    def failed(self, summary: str, trace: str) -> None:
        self._sender.forget(self._worker)
        while self._left:
            self._settle(Trial(self._left[0], False, error=f"internal error: {summary}"))

    def died(self, how: str, detail: str) -> bool:
        self._sender.forget(self._worker)
        self._deaths += 1
        if self._current is not None:
            self._prior.append(record_death(self._current, how, detail))
            self._current = None
        if self._deaths >= MAX_DEATHS:
            verdict = Unknown(f"the worker crashed: {death(how, detail)[1]}")
            self._settle(trial_of(self._left[0], Report(verdict, tuple(self._prior), 0.0)))
        return bool(self._left)

    def _settle(self, trial: Trial) -> None:
        self.trials.append(trial)
        del self._left[0]
        self._prior, self._current, self._deaths = [], None, 0
