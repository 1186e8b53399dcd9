"""Questions to solvers in this process, with what they answered before."""

import time
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from typing import Final

import sampling

from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Answer, Cause, Outcome
from tlaverify.solvers.cvc5_engine import Cvc5Engine
from tlaverify.solvers.driver import load_driver
from tlaverify.solvers.request import Engine, Request, request_key
from tlaverify.solvers.schedule.cache import is_cacheable
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache
from tlaverify.solvers.schedule.tools import make_engine
from tlaverify.solvers.z3_engine import Z3Engine
from tlaverify.solvers.z3_library import Refused, Z3Context

_QUERIES_PER_CONTEXT: Final = 50
_SMALL_BUDGET: Final = 30_000
"""With more, the search outweighs a new context, and sharing one saves nothing."""
_LOGIC: Final = "(set-logic ALL)"
_CHECK: Final = "(check-sat-using default)"
"""The tactics of a new context.  After ``push``, a plain ``check-sat`` skips them, and misses some proofs."""


class Z3InOneContext(Z3Engine):
    """Asks many queries in one context, each between ``push`` and ``pop``.

    A new context takes as long as a small query.  The program pays that after each query that fails, so that
    its budgets mean the same in every run.  Tests of false claims need only that Z3 finds the same proofs.
    """

    _context: Z3Context | None = None
    _settings: Request | None = None
    _left = _resets = 0

    def ask(self, request: Request) -> Outcome:
        # ``shared_work`` gives no other test the answer to a shared request.
        return super().ask(replace(request, shared=0 < request.budget <= _SMALL_BUDGET))

    def _solve(self, request: Request) -> Outcome:
        if not request.shared:
            return super()._solve(request)
        try:
            return self._library.run(lambda: self._ask_in_scope(request))
        except Refused:  # a new context tells whether the query is at fault
            self._left = 0
            return super()._solve(replace(request, shared=False))

    def _ask_in_scope(self, request: Request) -> Outcome:
        started = time.perf_counter()
        # The earlier queries change the work a little, as a seed does.  A larger budget makes up for that.
        context = self._prepare_context(replace(request, text="", budget=request.budget * 3 // 2))
        context.execute_silently("(push)" + request.text.removeprefix(_LOGIC))
        said = self._driver.answer(output := context.execute(_CHECK).strip())
        if said is None:
            raise Refused(output)
        context.execute_silently("(pop)")
        cause = Cause.INCOMPLETE if said is Answer.UNKNOWN else Cause.NONE
        return self._outcome(said, cause=cause, seconds=time.perf_counter() - started)

    def _prepare_context(self, settings: Request) -> Z3Context:
        if self._context is None or not self._left or self._settings != settings:
            if self._context is not None:
                self._context.close()
            self._library.forget_options(settings.memory)
            self._context, self._settings, self._left = self._library.open(), settings, _QUERIES_PER_CONTEXT
            self._context.execute_silently(self._prefix(settings) + _LOGIC)
        elif self._resets != self._library.resets:  # the options are global, and another engine has set them
            self._library.forget_options(settings.memory)
            self._context.execute_silently(self._prefix(settings))
        self._left, self._resets = self._left - 1, self._library.resets
        return self._context


class Cvc5InThread(Cvc5Engine):
    """Gives cvc5 its own thread, and so its own malloc arena.  Earlier tests have fragmented the main one."""

    _thread = ThreadPoolExecutor(1, "cvc5")

    def _solve(self, request: Request) -> Outcome:
        return self._thread.submit(super()._solve, request).result()


@cache
def engine(solver: str) -> Engine:
    """The long runs, which have ``--all-cases``, use only the program's own engines."""
    driver = load_driver(solver)
    if sampling.all_cases:
        return make_engine(driver)
    return {"z3": Z3InOneContext, "cvc5": Cvc5InThread}[solver](driver)


def answer(
    text: str, solver: str, budget: float, kept: SqliteCache | None = None, memory: int = 0
) -> Outcome:
    """What the solver says of a query within so many nominal seconds; asked once, where there is a cache."""
    driver = load_driver(solver)
    request = Request(text, driver.units(budget), memory=memory)
    if kept is None:
        return engine(solver).ask(request)
    key = type(engine(solver)).__name__ + request_key(request, driver, engine(solver).version)
    found = kept.get(key)
    if found is None:
        found = engine(solver).ask(request)
        if is_cacheable(found):
            kept.put(key, found)
    return found
