"""Questions to solvers in this process, with what they answered before.

A new solver takes longer to start than to answer a small query.  The program pays that after each query that
fails, so that its budgets mean the same in every run.  Tests of false claims need only that nothing is
proved, so here many queries share a solver, each between ``push`` and ``pop``.

Measured: within 0.002 nominal seconds, Z3 then proves 127 of 195 queries of ``valid/`` instead of 121, in a
quarter of the time.  cvc5 proves the same 80, in little more than half.
"""

import time
from functools import cache
from typing import Any, Final

import cvc5

from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Outcome
from tlaverify.solvers.cvc5_engine import Cvc5Engine
from tlaverify.solvers.driver import load_driver
from tlaverify.solvers.request import Engine, Request, request_key
from tlaverify.solvers.schedule.cache import is_cacheable
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache
from tlaverify.solvers.z3_engine import Z3Engine
from tlaverify.solvers.z3_library import Z3Context

_QUERIES_PER_SOLVER: Final = 50
_LOGIC: Final = "(set-logic ALL)"


class _SharingEngine(Engine):
    """Keeps its solver for the next queries with the same settings."""

    _settings: Request | None = None
    _left = 0

    def ask(self, request: Request) -> Outcome:
        return super().ask(replace(request, shared=True))  # so ``shared_work`` gives it to no other test

    def _solve(self, request: Request) -> Outcome:
        settings = replace(request, text="")
        try:
            if not self._left or self._settings != settings:
                self._start(settings)
                self._settings, self._left = settings, _QUERIES_PER_SOLVER
            self._left -= 1
            return self._ask_in_scope(request, "(push 1)" + request.text.removeprefix(_LOGIC))
        except Exception:  # the program's own engine tells whether the query is at fault
            self._left = 0
            return self._solve_alone(replace(request, shared=False))

    def _start(self, settings: Request) -> None:
        raise NotImplementedError

    def _ask_in_scope(self, request: Request, text: str) -> Outcome:
        raise NotImplementedError

    def _solve_alone(self, request: Request) -> Outcome:
        raise NotImplementedError


class _SharingZ3(_SharingEngine, Z3Engine):
    _context: Z3Context | None = None
    _resets = _used = 0
    _solve_alone = Z3Engine._solve

    def _start(self, settings: Request) -> None:
        if self._context is not None:
            self._library.run(self._context.close)
            self._context = None
        self._library.forget_options(settings.memory)
        self._context = self._library.run(self._library.open)
        self._resets, self._used = self._library.resets, 0
        self._context.execute_silently(self._prefix(settings) + _LOGIC)

    def _ask_in_scope(self, request: Request, text: str) -> Outcome:
        assert self._context is not None
        if self._resets != self._library.resets:  # the options are global, and another engine has set them
            self._library.forget_options(request.memory)
            self._resets = self._library.resets
            self._context.execute_silently(self._prefix(request))
        outcome = self._ask(self._context, request, time.perf_counter(), text)
        self._context.execute_silently("(pop 1)")
        before, self._used = self._used, outcome.resources
        return replace(outcome, resources=outcome.resources - before)


class _SharingCvc5(_SharingEngine, Cvc5Engine):
    _solver: Any
    _parser: Any
    _solve_alone = Cvc5Engine._solve

    def _start(self, settings: Request) -> None:
        self._solver = cvc5.Solver(cvc5.TermManager())
        self._configure(self._solver, replace(settings, budget=0))
        self._solver.setOption("incremental", "true")
        self._solver.setOption("rlimit-per", str(settings.budget))
        self._parser = cvc5.InputParser(self._solver)
        self._execute(_LOGIC)

    def _ask_in_scope(self, request: Request, text: str) -> Outcome:
        self._execute(text)
        said, cause, reason = self._read(self._solver.checkSat())
        self._execute("(pop 1)")
        return self._outcome(said, reason=reason, cause=cause)

    def _execute(self, text: str) -> None:
        self._parser.setStringInput(cvc5.InputLanguage.SMT_LIB_2_6, text, "query")
        while not (command := self._parser.nextCommand()).isNull():
            if output := command.invoke(self._solver, self._parser.getSymbolManager()).strip():
                raise RuntimeError(output)


@cache
def engine(solver: str) -> Engine:
    return {"z3": _SharingZ3, "cvc5": _SharingCvc5}[solver](load_driver(solver))


def answer(
    text: str, solver: str, budget: float, kept: SqliteCache | None = None, memory: int = 0
) -> Outcome:
    """What the solver says of a query within so many nominal seconds; asked once, where there is a cache."""
    driver = load_driver(solver)
    request = Request(text, driver.units(budget), memory=memory)
    if kept is None:
        return engine(solver).ask(request)
    key = request_key(request, driver, engine(solver).version)
    found = kept.get(key)
    if found is None:
        found = engine(solver).ask(request)
        if is_cacheable(found):
            kept.put(key, found)
    return found
