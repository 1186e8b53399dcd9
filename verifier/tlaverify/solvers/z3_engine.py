"""Z3 in this process: it reads SMT-LIB text; each query gets a fresh context, unless it may share one."""

import re
import time
from contextlib import closing
from typing import Final

from msgspec import Struct

from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Answer, Cause, Outcome
from tlaverify.solvers.driver import Driver
from tlaverify.solvers.request import Engine, Request, names_of, reason_text
from tlaverify.solvers.z3_library import MAX_OPTION, Refused, Z3Context, load_library

_RLIMIT = re.compile(r"\(:rlimit\s+(\d+)\)")
_STATISTIC = re.compile(r":([\w-]+)\s+(\d+)")
_LEAST_INSTANCES: Final = 5_000
"""The quantifier instances that even a short query may make.  They take about a tenth of a second."""
_LOOP_GENERATION: Final = 8
"""Proofs with many instances, as for a transitive relation, are about half as deep."""
_QUERIES_PER_CONTEXT: Final = 20
"""The number of queries that share a context: with more, the context grows, and the queries get slower."""
_LOGIC: Final = "(set-logic ALL)"
_REASON = re.compile(r'\(:reason-unknown\s+"(.*)"\)', re.DOTALL)


class _SharedContext(Struct):
    """A context shared by queries: their settings, the number of queries left, and the resources used."""

    context: Z3Context
    settings: Request
    left: int
    resets: int
    """The library's count when the settings were made.  After another reset, they must be made again."""
    used: int = 0


class Z3Engine(Engine):
    """Runs queries with the z3-solver wheel.

    After a syntax error, Z3 prints a message, drops the assertion and still answers the following check.  So
    the script and the check are evaluated separately.  If the script prints anything, the outcome is an
    ERROR.  Only the three bare words ``sat``, ``unsat`` and ``unknown`` count as answers.
    """

    def __init__(self, driver: Driver) -> None:
        """Raises ImportError if Z3 is not installed."""
        super().__init__(driver)
        self._library = load_library()
        self.version = self._library.version
        self._shared: _SharedContext | None = None

    def _solve(self, request: Request) -> Outcome:
        started = time.perf_counter()
        request = replace(request, budget=min(request.budget, MAX_OPTION))
        try:
            if request.shared:
                return self._library.run(lambda: self._outcome_shared(request, started))
            limit = self._limit_instances(request)
            return self._library.run(lambda: self._outcome_alone(request, started, limit))
        except Refused as problem:
            return self._refused(str(problem), time.perf_counter() - started)

    def _limit_instances(self, request: Request) -> int:
        """One quantifier instance for each character and nominal second; 0 for no limit."""
        seconds = max(1, request.budget // self._driver.units(1.0))
        return min(seconds * max(_LEAST_INSTANCES, len(request.text)), 2**31) if request.budget else 0

    def _outcome_alone(self, request: Request, started: float, limit: int) -> Outcome:
        """A query that reaches ``limit`` instances has spent its budget if they are deep, or starts again.

        In a matching loop, Z3 takes up to six times as long as it counts.
        """
        self._library.forget_options(request.memory)
        with closing(self._library.open()) as context:
            option = f"(set-option :smt.qi.max_instances {limit})\n" if limit else ""
            context.execute_silently(option + self._prefix(request))
            outcome = self._ask(context, request, started, request.text)
            # Z3 says "canceled" both at the limit and after a timeout, so only the clock tells them apart.
            is_late = request.timeout is not None and outcome.seconds >= request.timeout
            is_over = is_late or outcome.cause in (Cause.BUDGET, Cause.MEMORY)
            if not limit or outcome.answer is not Answer.UNKNOWN or is_over:
                return outcome
            statistics = dict(_STATISTIC.findall(context.execute("(get-info :all-statistics)")))
        if int(statistics.get("quant-instantiations", 0)) < limit:
            return outcome
        if int(statistics.get("max-generation", 0)) < _LOOP_GENERATION:
            return self._outcome_alone(request, started, 0)
        reason = reason_text(Cause.BUDGET, "")
        return replace(outcome, cause=Cause.BUDGET, reason=reason, resources=request.budget)

    def _outcome_shared(self, request: Request, started: float) -> Outcome:
        """The outcome of a query whose declarations and assertions are removed again after the answer."""
        settings = replace(request, text="")
        try:
            shared = self._shared
            if shared is None or shared.settings != settings or shared.left == 0:
                self._end_sharing()
                self._library.forget_options(request.memory)
                shared = self._shared = _SharedContext(
                    self._library.open(), settings, _QUERIES_PER_CONTEXT, self._library.resets
                )
                shared.context.execute_silently(f"{self._prefix(request)}\n{_LOGIC}")
            elif shared.resets != self._library.resets:  # the options are global, and another query set them
                self._library.forget_options(request.memory)
                shared.resets = self._library.resets
                shared.context.execute_silently(self._prefix(request))
            shared.left -= 1
            shared.context.execute_silently("(push)")
            outcome = self._ask(shared.context, request, started, request.text.removeprefix(_LOGIC))
            if outcome.answer is Answer.UNSAT or outcome.cause is Cause.INCOMPLETE:
                shared.context.execute_silently("(pop)")
            else:  # an interrupted search may leave traces
                self._end_sharing()
            used, shared.used = shared.used, outcome.resources
            return replace(outcome, resources=outcome.resources - used)
        except Refused:
            self._end_sharing()
            raise

    def _end_sharing(self) -> None:
        if self._shared is not None:
            self._shared.context.close()
            self._shared = None

    def _ask(self, context: Z3Context, request: Request, started: float, text: str) -> Outcome:
        context.execute_silently(text)
        output = context.execute("(check-sat)").strip()
        seconds = time.perf_counter() - started
        answer = self._driver.answer(output)
        if answer is None:
            raise Refused(output)
        used = _RLIMIT.search(context.execute("(get-info :rlimit)"))
        resources = int(used.group(1)) if used else 0
        cause, reason = Cause.NONE, ""
        core: tuple[str, ...] = ()
        if answer is Answer.UNKNOWN:
            cause, reason = self._reason(context, request, resources)
        elif answer is Answer.UNSAT and request.core:
            core = names_of(context.execute("(get-unsat-core)"))
        return self._outcome(
            answer, reason=reason, resources=resources, seconds=seconds, core=core, cause=cause
        )

    def _prefix(self, request: Request) -> str:
        lines = []
        if request.core:
            lines.append("(set-option :produce-unsat-cores true)")
        # By default, Z3 builds a model even after "unknown".  That takes 5 % of the time of failing queries.
        lines.append("(set-option :produce-models false)")
        for name, value in self._list_options(request):
            lines.append(f"(set-option :{name} {value})")
        if request.budget:
            lines.append(f"(set-option :rlimit {request.budget})")
        if request.timeout is not None:
            milliseconds = max(1, round(min(request.timeout * 1000, MAX_OPTION)))
            lines.append(f"(set-option :timeout {milliseconds})")
        return "\n".join(lines)

    def _reason(self, context: Z3Context, request: Request, resources: int) -> tuple[Cause, str]:
        match = _REASON.search(context.execute("(get-info :reason-unknown)"))
        reason = match.group(1) if match else ""
        cause = self._driver.cause(reason)
        if cause is Cause.NONE and request.budget and resources >= request.budget:
            cause = Cause.BUDGET  # if the budget ends between two checks, Z3 just says "canceled"
        elif cause is Cause.NONE and request.timeout is not None and "canceled" in reason:
            cause = Cause.TIMEOUT
        return cause, reason_text(cause, reason)
