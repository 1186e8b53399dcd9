"""The settings and the tools of a worker process."""

from __future__ import annotations

from typing import Final, cast

from msgspec import Struct

from tlaverify.encodings.stating import Hint
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Query
from tlaverify.solvers.driver import Driver
from tlaverify.solvers.engine import Engine, make_engine
from tlaverify.solvers.request import Request
from tlaverify.solvers.schedule.hints import Hints
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.portfolio import Pass, Portfolio, drivers_of, load_portfolio, probing, select
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache
from tlaverify.solvers.worker import resolve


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


class Tools:
    """The solvers and the hints of a worker; each is loaded when first needed."""

    def __init__(self, plan: Plan) -> None:
        self.plan: Final = plan
        self._engines: list[tuple[Driver, Engine]] = []
        self.hints = Hints(plan.options.hint_files, plan.cache)

    def under(self, plan: Plan) -> Tools:
        """The tools for another plan.  Both objects share everything that either of them loads."""
        other = Tools(plan)
        other._engines = self._engines
        if (plan.options.hint_files, plan.cache) == (self.plan.options.hint_files, self.plan.cache):
            other.hints = self.hints
        return other

    def engine(self, name: str) -> Engine:
        driver = self.plan.drivers[name]
        found = next((engine for known, engine in self._engines if known == driver), None)
        if found is None:
            found = make_engine(driver)
            self._engines.append((driver, found))
        return found

    def encode(self, obligation: Obligation, strategy: str, *hint: Hint, **more: object) -> tuple[Query, ...]:
        """Call the encoder, which explains the arguments.  Raises its exceptions."""
        queries = resolve(self.plan.options.encoder)(obligation, strategy, *hint, **more)
        return tuple(cast("tuple[Query, ...]", queries))
