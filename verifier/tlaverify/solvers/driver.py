"""Solver drivers: descriptions of solvers as data.

A driver is a TOML file:

    name = "z3"                   # what --solver and reports call it
    engine = "z3"                 # "z3", "cvc5" (in process) or "command" (SMT-LIB text on standard input)
    units_per_second = 2_500_000  # the solver's own resource units for one nominal second of budget
    command = ["solver", "--in"]  # engine "command" only; {budget}, {seed} and {memory} (MiB) are filled in
    version_command = ["solver", "--version"]
    version = "1.0"               # instead of version_command
    [options]                     # set before every query
    [seed]
    options = ["smt.random_seed"] # which options take the seed
    [answers]                     # what it prints -> the three answers
    unsat = "unsat"
    [[reasons]]                   # why it does not know -> "budget", "memory", "timeout", "incomplete"
    says = "resource"
    means = "budget"

``{budget}`` in a command is the budget in the solver's units; a command without it has no
deterministic budget, and only the hang guard ends it.
"""

import tomllib
from functools import cache
from pathlib import Path
from typing import Annotated, Final, Literal

from msgspec import Meta, Struct, ValidationError, convert, field

from tlaverify.kernel.text_files import read_text
from tlaverify.kernel.verdict import Answer, Cause

OptionValue = str | int | float | bool
Engine = Literal["z3", "cvc5", "command"]

SEEDS: Final = 2**32
"""The number of seeds that every solver takes.  A larger seed counts modulo this."""

_DRIVERS = Path(__file__).with_name("drivers")
_MEANINGS = (Cause.BUDGET, Cause.MEMORY, Cause.TIMEOUT, Cause.INCOMPLETE)
_PLAIN_ANSWERS = {Answer.UNSAT: "unsat", Answer.SAT: "sat", Answer.UNKNOWN: "unknown"}


class DriverError(ValueError):
    """A driver description is missing, unreadable or invalid."""


class _Seed(Struct, frozen=True):
    options: tuple[str, ...] = ()


class ReasonPattern(Struct, frozen=True):
    """A part of what a solver says after ``unknown``, and its meaning."""

    says: str
    means: Cause


class Driver(Struct, frozen=True, forbid_unknown_fields=True):
    """The description of one solver; see the module's docstring for the fields."""

    name: str
    engine: Engine
    units_per_second: Annotated[int, Meta(ge=1)] = 1
    command: tuple[str, ...] = ()
    version_command: tuple[str, ...] = ()
    version: str = ""
    options: dict[str, OptionValue] = {}
    seed: _Seed = _Seed()
    answers: dict[Answer, str] = field(default_factory=_PLAIN_ANSWERS.copy)
    reasons: tuple[ReasonPattern, ...] = ()

    def __post_init__(self) -> None:
        if (self.engine == "command") != bool(self.command):
            raise ValueError('engine "command" needs a command, and no other engine has one')
        if any(reason.means not in _MEANINGS for reason in self.reasons):
            raise ValueError(f"a reason means one of {', '.join(c.value for c in _MEANINGS)}")

    def list_options(self, seed: int) -> list[tuple[str, OptionValue]]:
        """The options to set before every query, with those that take the seed."""
        return [*self.options.items(), *((name, seed % SEEDS) for name in self.seed.options)]

    def units(self, seconds: float) -> int:
        """Convert a budget in nominal seconds to the solver's own units."""
        return max(1, round(seconds * self.units_per_second))

    def answer(self, word: str) -> Answer | None:
        """Parse a line of the solver's output; None if the line is not exactly one of its answers."""
        return {says: answer for answer, says in self.answers.items()}.get(word)

    def cause(self, reason: str) -> Cause:
        """Map the solver's reason for ``unknown`` to a Cause."""
        return next((known.means for known in self.reasons if known.says in reason), Cause.NONE)


def driver_names() -> tuple[str, ...]:
    """The names of the drivers that come with the program, sorted."""
    return tuple(sorted(f.stem for f in _DRIVERS.glob("*.toml")))


@cache
def load_driver(name: str) -> Driver:
    """The driver called ``name``, or the one in the file ``name`` if that ends in ``.toml``.

    Raises DriverError.
    """
    if name.endswith(".toml"):
        return read_driver(Path(name))
    if name not in driver_names():
        raise DriverError(f"unknown solver {name!r}; there are {', '.join(driver_names())}")
    return read_driver(_DRIVERS / f"{name}.toml")


def read_driver(path: Path) -> Driver:
    """The driver in the file ``path``.  Raises DriverError."""
    try:
        return convert(tomllib.loads(read_text(path)), Driver)
    except OSError as problem:
        raise DriverError(f"cannot read the solver driver {path}: {problem}") from problem
    except (ValueError, ValidationError) as problem:
        raise DriverError(f"bad solver driver {path}: {problem}") from problem
