"""The settings and the tools of a worker process."""

import random
from typing import Final, cast

from msgspec import Struct

from tlaverify.encodings.stating import Hint
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Answer, Outcome, Query
from tlaverify.solvers.driver import Driver
from tlaverify.solvers.request import Engine, Request, request_key
from tlaverify.solvers.schedule.cache import is_cacheable, is_reusable
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.portfolio import Pass, Portfolio, drivers_of, load_portfolio, probing, select
from tlaverify.solvers.schedule.result import Attempt
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache
from tlaverify.solvers.worker import resolve
lazy from tlaverify.solvers.command_engine import CommandEngine
lazy from tlaverify.solvers.cvc5_engine import Cvc5Engine
lazy from tlaverify.solvers.z3_engine import Z3Engine

_ENGINES: Final[list[tuple[Driver, Engine]]] = []
"""Those that this process has loaded.  All plans share them."""


class Plan(Struct, frozen=True):
    """The settings of a worker process.

    drivers  those of the passes of both portfolios.
    parts    the portfolio for the parts of an unproved obligation; None if they are not wanted.
    """

    options: Options
    portfolio: Portfolio
    drivers: dict[str, Driver]
    cache: SqliteCache | None
    parts: Portfolio | None

    def make_request(self, step: Pass, query: Query, units: int) -> Request:
        return Request(
            query.text,
            budget=units,
            seed=self.options.seed + step.seed,
            options=step.options,
            timeout=self.options.timeout,
            memory=self.options.memory,
        )

    def encode(self, obligation: Obligation, strategy: str, *hint: Hint, **more: object) -> tuple[Query, ...]:
        """Call the encoder, which explains the arguments.  Raises its exceptions."""
        queries = resolve(self.options.encoder)(obligation, strategy, *hint, **more)
        return tuple(cast("tuple[Query, ...]", queries))

    def load_engine(self, solver: str) -> Engine:
        driver = self.drivers[solver]
        found = next((engine for known, engine in _ENGINES if known == driver), None)
        if found is None:
            found = make_engine(driver)
            _ENGINES.append((driver, found))
        return found

    def ask(self, solver: str, request: Request, for_hint: bool = False) -> tuple[Outcome, Outcome | None]:
        """The outcome to use, and the cached one.  They are the same unless the cache is being rechecked.

        for_hint  such a query may share a context, so it has a key of its own, and only ``unsat`` is cached.
        """
        try:
            engine = self.load_engine(solver)
        except Exception as problem:
            return Outcome(Answer.ERROR, solver, "unknown", f"cannot be loaded: {problem}"), None
        if self.cache is None:
            return engine.ask(request), None
        key = ("hint " if for_hint else "") + request_key(request, self.drivers[solver], engine.version)
        kept = self.cache.get(key)
        if kept is not None and not is_reusable(kept, solver, engine.version, self.options.timeout):
            kept = None
        if kept is not None and (for_hint or random.random() >= self.options.recheck):
            return kept, kept
        outcome = engine.ask(request)
        if outcome.answer is Answer.UNSAT or (is_cacheable(outcome) and not for_hint):
            self.cache.put(key, outcome)
        return outcome, kept


def make_attempt(step: Pass, query: Query, units: int, digest: str) -> Attempt:
    """The attempt of a pass at a query, without its outcome."""
    return Attempt(
        step.name, query.encoding, step.solver, query.part, query.parts, budget=units, digest=digest
    )


def plan_of(options: Options, cache: SqliteCache | None = None) -> Plan:
    """The workers' settings for ``options``.  Raises PortfolioError or DriverError, which are ValueErrors."""
    portfolio = select(load_portfolio(options.portfolio), options)
    drivers, parts = drivers_of(portfolio), None
    if options.parts:
        probe = probing(replace(options, budget=options.budget * _PART_SHARE))
        parts = select(load_portfolio(probe.portfolio), probe)
        drivers |= drivers_of(parts)
    # A task carries its plan only if that differs from the worker's, so drop what no worker reads.
    return Plan(replace(options, jobs=None, fail_fast=False), portfolio, drivers, cache, parts)


_PART_SHARE: Final = 0.25
"""The share of a probe's budget for each part of an unproved obligation."""


def make_engine(driver: Driver) -> Engine:
    """The engine for ``driver``.  The solver's library is imported here, in the process that needs it.

    Raises ImportError if that library is not installed.
    """
    if driver.engine == "z3":
        return Z3Engine(driver)
    if driver.engine == "cvc5":
        return Cvc5Engine(driver)
    return CommandEngine(driver)
