"""Portfolios: the passes that are tried on an obligation, in order, described as data.

A portfolio is a TOML file:

    total = 12.0                  # nominal seconds for all passes of an obligation together
    [[pass]]
    name = "typed quick"          # for reports
    kind = "smt"                  # "smt" (default), "ptl" (the temporal decision procedure, whose
                                  # certificates the first solver checks) or
                                  # "finite" (the search for a counterexample; without it, that comes last)
    encoding = "typed-def"        # a strategy of the encoder
    solver = "z3"                 # a driver
    options = { "smt.x" = 3 }     # the solver's own, for this pass
    budget = 2.0                  # nominal seconds for each query
    seed = 1                      # added to the run's seed
    after_budget = true           # only if an earlier query has used up its budget, or all passes say this
    extra = true                  # it has a total of its own; a trial leaves it out
    restarts = 2                  # repeat a query that runs out, with the next seed; each adds a total
    series = 0.01                 # queries that need no more nominal seconds share a context of their own
    new_round = true              # a check gives the earlier passes to all obligations before this one
"""

import tomllib
from functools import lru_cache
from pathlib import Path
from typing import Annotated, Literal

from msgspec import Meta, Struct, ValidationError, convert, field

from tlaverify.kernel.structs import replace
from tlaverify.kernel.text_files import read_text
from tlaverify.solvers.driver import Driver, OptionValue, load_driver
from tlaverify.solvers.schedule.options import Options

PassKind = Literal["smt", "ptl", "finite"]
_Seconds = Annotated[float, Meta(gt=0)]


class PortfolioError(ValueError):
    """A portfolio is missing, unreadable or invalid."""


class Pass(Struct, frozen=True, forbid_unknown_fields=True):
    """One attempt of a portfolio; the module's docstring describes the fields."""

    name: str
    kind: PassKind = "smt"
    encoding: str = ""
    solver: str = ""
    options: tuple[tuple[str, OptionValue], ...] = ()
    budget: _Seconds = 1.0
    seed: int = 0
    after_budget: bool = False
    extra: bool = False
    restarts: Annotated[int, Meta(ge=0)] = 0
    series: Annotated[float, Meta(ge=0)] = 0.0
    new_round: bool = False

    def __post_init__(self) -> None:
        if self.kind == "smt" and not (self.encoding and self.solver):
            raise ValueError("a pass needs an encoding and a solver")


class Portfolio(Struct, frozen=True, forbid_unknown_fields=True):
    """An ordered list of passes, and the nominal seconds that all of them may use for one obligation."""

    total: _Seconds
    passes: tuple[Pass, ...] = field(name="pass")


def family_of(encoding: str) -> str:
    """The encodings of a family write similar texts.  If one is too large, the others nearly always are."""
    if encoding == "numeric":  # it leaves out most facts, so it is often small when the others are not
        return encoding
    if encoding.endswith("-split"):
        return "split"
    return "untyped" if encoding.startswith(("untyped", "uninterpreted")) else "typed"


def load_portfolio(name: str) -> Portfolio:
    """The portfolio called ``name``, or the one in the file ``name`` if that ends in ``.toml``.

    Raises PortfolioError.
    """
    file = Path(name) if name.endswith(".toml") else Path(__file__).with_name("portfolios") / f"{name}.toml"
    try:
        return _parse(read_text(file))
    except OSError as problem:
        raise PortfolioError(f"cannot read the portfolio {name!r}: {problem}") from problem
    except (ValidationError, KeyError, TypeError, ValueError, AttributeError) as problem:
        raise PortfolioError(f"bad portfolio {name}: {problem}") from problem


@lru_cache(32)
def _parse(text: str) -> Portfolio:
    data = tomllib.loads(text)
    for entry in data["pass"]:  # the options are a part of keys, so they must be hashable
        entry["options"] = list(entry.get("options", {}).items())
    portfolio = convert(data, Portfolio)
    if len({step.name for step in portfolio.passes}) != len(portfolio.passes):
        raise ValueError("two passes have the same name")
    return portfolio


def select(portfolio: Portfolio, options: Options) -> Portfolio:
    """The passes that ``options`` allow (solvers and encodings), with their budgets scaled.

    The passes of other kinds than "smt" are always kept.  Raises PortfolioError if no SMT pass is left.
    """
    factor = options.budget
    if not factor > 0:
        raise PortfolioError("the budget factor must be positive")
    kept: list[Pass] = []
    begins_round = False
    for step in portfolio.passes:
        begins_round |= step.new_round  # if the first pass of a round is left out, the next one begins it
        has_encoding = options.encodings is None or step.encoding in options.encodings
        if step.kind != "smt" or (step.solver in options.solvers and has_encoding):
            kept.append(replace(step, new_round=begins_round and any(p.kind == "smt" for p in kept)))
            begins_round = False
    if not any(p.kind == "smt" for p in kept):
        raise PortfolioError("no pass of the portfolio uses these solvers and encodings")
    # Another solver's passes come late, so its true obligations would wait for a search that must fail.
    if next(p.solver for p in portfolio.passes if p.kind == "smt") not in options.solvers:
        kept.sort(key=lambda p: p.kind == "finite")
    budgets = (min(p.budget, options.pass_limit or p.budget) * factor for p in kept)
    passes = tuple(replace(p, budget=budget) for p, budget in zip(kept, budgets, strict=True))
    return Portfolio(portfolio.total * factor, passes)


def probing(options: Options) -> Options:
    """``options`` with the small portfolio "probe", for trying many variants of an obligation.

    If "probe" has no pass for the chosen solvers and encodings, it uses its own.  That is harmless: no
    verdict comes from a probe.
    """
    probe = replace(options, portfolio="probe", refuter="", parts=False, fail_fast=False)
    try:
        select(load_portfolio(probe.portfolio), probe)
    except PortfolioError:
        return replace(probe, solvers=Options().solvers, encodings=None)
    return probe


def first_passes(options: Options) -> Options | None:
    """``options`` with only the first passes of the default portfolio; None if the user excludes them."""
    if options.portfolio != "default" or "z3" not in options.solvers or options.encodings is not None:
        return None
    return replace(options, portfolio="first", refuter="", parts=False)


def drivers_of(portfolio: Portfolio) -> dict[str, Driver]:
    """The drivers of all passes, by name.  Raises DriverError."""
    return {p.solver: load_driver(p.solver) for p in portfolio.passes if p.kind == "smt"}
