"""Try variants of failed steps for advice, within one budget for all tries."""

from collections.abc import Sequence
from pathlib import Path
from typing import Final

from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.solvers.schedule.module_cache import ModuleCache
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.portfolio import load_portfolio, probing
from tlaverify.solvers.schedule.run import run_or_raise
from tlaverify.solvers.schedule.worker_pool import WorkerPool

_CACHE_KIND: Final = "tries"
_PLAIN: Final = "typed-def"
_AT_ONCE: Final = 4
"""The number of tries between two looks at the budget.  It must not depend on the number of workers."""


class Trials:
    """Tells which obligations quick queries prove.  Once the budget is spent, it proves nothing.

    share   the budget, as a multiple of that of one step.
    memory  has earlier answers.  They are charged again, so that advice does not depend on the cache.
    is_plain  whether to try only the first encoding, but for many more actions.
    """

    def __init__(
        self,
        options: Options,
        pool: WorkerPool,
        share: float,
        memory: ModuleCache | None = None,
        is_plain: bool = False,
    ) -> None:
        self._options, self._pool, self._memory = probing(options), pool, memory
        # A solver that the step itself did not get may need no citation, and then every one seems to help.
        is_allowed = "z3" in options.solvers and (options.encodings is None or _PLAIN in options.encodings)
        if is_plain and is_allowed:  # the first pass of "first" has half the budget of that of "probe"
            self._options = replace(
                self._options,
                portfolio="first",
                budget=2 * options.budget,
                solvers=("z3",),
                encodings=(_PLAIN,),
            )
        self._kind = f"{_CACHE_KIND} {options.budget} {is_plain and is_allowed}"
        self._left = share * options.budget * load_portfolio(options.portfolio).total

    def __call__(self, tries: Sequence[Obligation]) -> list[bool]:
        """Raises KeyboardInterrupt."""
        answers: list[bool] = []
        while len(answers) < len(tries) and self._left > 0:
            for proved, work in self._ask(tries[len(answers) : len(answers) + _AT_ONCE]):
                answers.append(bool(proved))
                self._left -= 0.0 if proved else work
        return answers + [False] * (len(tries) - len(answers))

    def _ask(self, tries: Sequence[Obligation]) -> list[list[float]]:
        """Whether each try is proved, and its work in nominal seconds."""
        memory, path = self._memory, Path(tries[0].place.path)
        known = [None for _ in tries] if memory is None else memory.recall(self._kind, path, tries)
        new = [o for o, before in zip(tries, known, strict=True) if not isinstance(before, list)]
        answers = (
            [[r.proved, r.work] for r in run_or_raise(new, self._options, pool=self._pool)] if new else []
        )
        if memory is not None and new:
            memory.remember(self._kind, path, zip(new, answers, strict=True))
        return [before if isinstance(before, list) else answers.pop(0) for before in known]
