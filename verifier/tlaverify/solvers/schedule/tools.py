"""The settings and the tools of a worker process."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Final, cast

from msgspec import Struct

from tlaverify.encodings.stating import Hint
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Outcome, Query, Verdict, prove
from tlaverify.solvers.driver import Driver
from tlaverify.solvers.engine import Engine, make_engine
from tlaverify.solvers.request import Request
from tlaverify.solvers.schedule.cache import Cache
from tlaverify.solvers.schedule.hints import Hints
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.portfolio import Pass, Portfolio, drivers_of, load_portfolio, probing, select
from tlaverify.solvers.worker import resolve


class Plan(Struct, frozen=True):
    """The settings of a worker process.

    ``drivers`` belong to the passes of the portfolios.  ``timeout``, ``memory`` and ``recheck`` are as in
    Options.
    ``hints``, ``hint_files``, ``learn``, ``trial``, ``in_series`` and ``shares_context`` are as in Options.
    ``parts`` is the portfolio for the parts of an unproved obligation; None if they are not wanted.
    """

    portfolio: Portfolio
    drivers: dict[str, Driver]
    encoder: str
    decider: str
    seed: int
    timeout: float | None
    memory: int
    cache: Cache | None = None
    recheck: float = 0.0
    refuter: str = ""
    parts: Portfolio | None = None
    hints: bool = False
    hint_files: tuple[str, ...] = ()
    learn: bool = False
    trial: bool = False
    in_series: bool = False
    shares_context: bool = False

    def make_request(self, step: Pass, query: Query, units: int) -> Request:
        return Request(
            query.text,
            budget=units,
            seed=self.seed + step.seed,
            options=step.options,
            timeout=self.timeout,
            memory=self.memory,
        )


def plan_of(options: Options, cache: Cache | None = None) -> Plan:
    """The workers' settings for ``options``.  Raises PortfolioError or DriverError, which are ValueErrors."""
    portfolio = select(load_portfolio(options.portfolio), options)
    drivers, parts = drivers_of(portfolio), None
    if options.parts:
        probe = probing(replace(options, budget=options.budget * _PART_SHARE))
        parts = select(load_portfolio(probe.portfolio), probe)
        drivers |= drivers_of(parts)
    return Plan(
        portfolio,
        drivers,
        options.encoder,
        options.decider,
        options.seed,
        timeout=options.timeout,
        memory=options.memory,
        cache=cache,
        recheck=options.recheck,
        refuter=options.refuter,
        parts=parts,
        hints=options.hints,
        hint_files=options.hint_files,
        learn=options.learn,
        trial=options.trial,
        in_series=options.in_series,
        shares_context=options.shares_context,
    )


_PART_SHARE: Final = 0.25
"""The share of a probe's budget for each part of an unproved obligation."""


class Tools:
    """The encoder, the solvers and the decision procedure of a worker; each is loaded when first needed.

    ``conclude`` turns their answers into a verdict.
    """

    def __init__(self, plan: Plan) -> None:
        self.plan: Final = plan
        self._engines: list[tuple[Driver, Engine]] = []
        self._functions: dict[str, Callable[..., object]] = {}
        self.hints = Hints(plan.hint_files, plan.cache)

    def under(self, plan: Plan) -> Tools:
        """The tools for another plan.  Both objects share everything that either of them loads."""
        other = Tools(plan)
        other._engines, other._functions = self._engines, self._functions
        if (plan.hint_files, plan.cache) == (self.plan.hint_files, self.plan.cache):
            other.hints = self.hints
        return other

    def engine(self, name: str) -> Engine:
        driver = self.plan.drivers[name]
        found = next((engine for known, engine in self._engines if known == driver), None)
        if found is None:
            found = make_engine(driver)
            self._engines.append((driver, found))
        return found

    def function(self, name: str) -> Callable[..., object]:
        if name not in self._functions:
            self._functions[name] = resolve(name)
        return self._functions[name]

    def encode(self, obligation: Obligation, strategy: str) -> tuple[Query, ...]:
        """The queries of ``obligation``.  Raises the encoder's exceptions."""
        return tuple(cast("tuple[Query, ...]", self.function(self.plan.encoder)(obligation, strategy)))

    def encode_hinted(self, obligation: Obligation, strategy: str, hint: Hint) -> tuple[Query, ...]:
        """Like ``encode``, but use only the hypotheses that ``hint`` names."""
        return tuple(cast("tuple[Query, ...]", self.function(self.plan.encoder)(obligation, strategy, hint)))

    def encode_gradually(
        self, obligation: Obligation, strategy: str, on_query: Callable[[Query], None]
    ) -> tuple[Query, ...]:
        """Like ``encode``, but pass each query to ``on_query`` before the next one is written."""
        return cast(
            "tuple[Query, ...]", self.function(self.plan.encoder)(obligation, strategy, on_query=on_query)
        )

    def decide(self, obligation: Obligation) -> object:
        """The queries that check a temporal step's certificates, as a tuple; or the reason for a failure."""
        return self.function(self.plan.decider)(obligation)

    def conclude(self, answered: Sequence[tuple[Query, Outcome]], budget: str) -> Verdict | None:
        """The verdict if all queries of an encoding are unsatisfiable; None: try the next pass."""
        return prove(answered, budget)
