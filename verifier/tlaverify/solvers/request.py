"""The input of a solver, and the base of the engines, which convert its output to an Outcome."""

import json
import re
from abc import ABC, abstractmethod
from typing import Any, Final

from msgspec import Struct

from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Answer, Cause, Outcome, text_digest
from tlaverify.solvers.driver import Driver, OptionValue


class Request(Struct, frozen=True):
    """One query for one solver.

    text      an SMT-LIB script up to, not including, ``(check-sat)``.
    budget    the solver's own resource units; 0 for no limit.
    seed      the random seed.
    options   set after the driver's own, in this order.
    timeout   safety net in wall seconds, None for none.
    memory    MiB that the solver may use, 0 for no limit of its own.
    core      ask for an unsat core after ``unsat`` (the script's assertions must be named).
    shared    the solver may answer in the context of earlier queries with the same settings, which is faster.
              ``unsat`` means the same there, but whether the solver finds it may depend on these queries.  So
              no other answer may be cached.
    series    only queries with the same number share a context.
    """

    text: str
    budget: int = 0
    seed: int = 0
    options: tuple[tuple[str, OptionValue], ...] = ()
    timeout: float | None = None
    memory: int = 0
    core: bool = False
    shared: bool = False
    series: int = 0


def request_key(request: Request, driver: Driver, version: str) -> str:
    """Compute the cache key of a request. Equal keys imply that the solver gives the same answer.

    It covers the text, the driver with its version and options, seed, budget and memory limit.  It does not
    cover the timeout, because outcomes that a timeout ended are not cached.  Nor does it cover the encoding:
    what a text means for the obligation is decided again each time, from the query (``kernel.exact``).
    """
    parts = [
        4,
        text_digest(request.text),
        driver.name,
        driver.engine,
        version,
        driver.command,
        driver.list_options(request.seed),
        request.options,
        request.seed,
        request.budget,
        request.memory,
        request.core,
    ]
    return text_digest(json.dumps(parts))


FORBIDDEN = re.compile(
    r"\(\s*(?:(?:echo|exit|pop|push|reset|eval|include)(?=[\s)(;\"|])|(?:check-sat|reset-|get-)[-a-z]*)"
)
"""Commands that print an answer or remove assertions.  No query may contain one, not even quoted."""


_NAME = re.compile(r"\|[^|]*\||[^\s()|]+")


def why_invalid(text: str) -> str:
    """Return the reason why ``text`` is not a valid query, or "" if it is valid.

    A NUL character would end the text early for a solver written in C.  The commands of FORBIDDEN could
    change the question that the solver answers.
    """
    if "\0" in text:
        return "the query has a NUL character"
    command = FORBIDDEN.search(text)
    if command:
        return f"the query contains the command {command.group().strip()!r}"
    try:
        text.encode("utf-8")
    except UnicodeEncodeError:
        return "the query is not Unicode text"
    return ""


def names_of(core: str) -> tuple[str, ...]:
    """The names that ``(get-unsat-core)`` printed, without their bars."""
    return tuple(name.strip("|") for name in _NAME.findall(core))


def option_text(value: OptionValue) -> str:
    """An option's value in SMT-LIB syntax."""
    return str(value).lower() if isinstance(value, bool) else str(value)


_WORDS: dict[Cause, str] = {
    Cause.BUDGET: "resource budget used up",
    Cause.MEMORY: "memory limit",
    Cause.TIMEOUT: "safety timeout",
    Cause.INCOMPLETE: "gave up without an answer",
}


def reason_text(cause: Cause, detail: str = "") -> str:
    """The text of an Outcome's reason.  It is the same for all solvers."""
    if cause is Cause.INCOMPLETE and "quantifiers" in detail:
        return "gave up on the quantifiers"
    return _WORDS.get(cause) or detail.strip() or "no reason given"


class Engine(ABC):
    """Runs queries with the solver that a driver describes."""

    version: str

    def __init__(self, driver: Driver) -> None:
        self._driver: Final = driver

    def ask(self, request: Request) -> Outcome:
        """The outcome of one query, whatever the solver does, unless the solver kills the process.

        The answer is UNSAT only if the solver accepted the whole script without output and then printed
        exactly that answer.
        """
        if problem := why_invalid(request.text):
            return self._refused(problem)
        return replace(self._solve(request), asked=text_digest(request.text))

    @abstractmethod
    def _solve(self, request: Request) -> Outcome:
        """Like ``ask``, for a valid text."""

    def _list_options(self, request: Request) -> list[tuple[str, str]]:
        options = (*self._driver.list_options(request.seed), *request.options)
        return [(name, option_text(value)) for name, value in options]

    def _outcome(self, answer: Answer, **details: Any) -> Outcome:
        return Outcome(answer, self._driver.name, self.version, **details)

    def unknown(self, cause: Cause, detail: str = "", seconds: float = 0.0) -> Outcome:
        """The Outcome of a query that was interrupted."""
        return self._outcome(Answer.UNKNOWN, reason=reason_text(cause, detail), seconds=seconds, cause=cause)

    def _error(self, reason: str, seconds: float = 0.0, cause: Cause = Cause.NONE) -> Outcome:
        """The Outcome after an error.  It keeps the first line of ``reason``, up to 300 characters."""
        first = reason.strip().splitlines()[0] if reason.strip() else "no output"
        return self._outcome(Answer.ERROR, reason=first[:300], seconds=seconds, cause=cause)

    def _refused(self, output: str, seconds: float = 0.0) -> Outcome:
        """The Outcome for a rejected script.  A solver's library reports a full memory in the same way."""
        if self._driver.cause(output) is Cause.MEMORY:
            return self.unknown(Cause.MEMORY, seconds=seconds)
        return self._error(f"refused the query: {output.strip() or 'no output'}", seconds, Cause.REFUSED)
