"""Prove an obligation with its hint, and learn the hint from a proof (``schedule.hints``).

The queries with a hint share solver contexts, so whether they are answered may depend on earlier queries.
An unanswered query is asked again in a fresh context, which costs far less than the query without the hint.
If that fails, too, no verdict, budget or report mentions it, and the ordinary passes follow.
"""

import time
from collections.abc import Callable, Sequence
from typing import Final

from msgspec import Struct

from tlaverify.encodings.encode import encode_named, hypotheses_of
from tlaverify.encodings.stating import Digests, Hint, used
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import (
    Answer,
    NotApplicable,
    Outcome,
    Proved,
    Query,
    Verdict,
    prove,
    text_digest,
)
from tlaverify.solvers.schedule.hints import Hints, hint_line, pass_line
from tlaverify.solvers.schedule.portfolio import Pass
from tlaverify.solvers.schedule.result import Attempt
from tlaverify.solvers.schedule.tools import Plan, make_attempt

HINT: Final = "hint"
"""The name of the attempts."""

_ENCODING: Final = "typed-def"
_HINT_BUDGET_S: Final = 0.1
"""Nominal seconds for a query with a hint."""
_SHARED_BUDGET_S: Final = 0.01
"""Nominal seconds for a whole query in a shared context: about as long as it takes to make a new context."""


class HintedProof(Struct, frozen=True):
    """A proof found with a hint, and the CPU seconds spent on encoding its queries."""

    proved: Proved
    attempts: tuple[Attempt, ...]
    encode_seconds: float


class Hinting:
    """The use of hints in one obligation's run through the portfolio."""

    def __init__(
        self, plan: Plan, obligation: Obligation, on_query: Callable[[float], None], disabled: bool
    ) -> None:
        """Prepare to use hints for one obligation.

        on_query  called before queries, with the budget of each in nominal seconds.
        disabled  neither use nor learn a hint, because an earlier worker died doing so.
        """
        self._plan: Final = plan
        self._hints: Final = Hints(obligation, plan.options.hint_files, plan.cache)
        self._obligation: Final = obligation
        self._on_query: Final = on_query
        self._disabled: Final = disabled or not plan.options.hints
        self._step: Pass | None = None
        self._hint: Hint | None = None
        self._new = False
        self._announced = time.monotonic()
        self.late = ""
        """The late pass that has proved the obligation by itself, as a hint names it."""

    def prove(self, step: Pass) -> HintedProof | None:
        """Try the hint, if there is one and ``step`` is the first pass that takes hints.

        If it does not help, and learning is worth its cost, try a proof that yields an unsat core.
        """
        if self._step is not None or not self._takes_hints(step):
            return None
        self._step = step
        if self._plan.options.learn:
            return self._prove_and_learn(step)
        hint, worth_learning = self._hints.find(), self._hints.worth_learning()
        if (hint is None and not worth_learning) or self._hints.whole():
            return None
        found = None if hint is None else self._prove_from_hint(step, hint)
        if found is not None:
            self._hint = hint
            return found
        return self._prove_and_learn(step) if worth_learning else None

    def skip(self, steps: Sequence[Pass]) -> None:
        """These passes have failed in earlier rounds, and so has the hint."""
        self._step = next(filter(self._takes_hints, steps), None)

    def _takes_hints(self, step: Pass) -> bool:
        if self._disabled or step.kind != "smt" or step.encoding != _ENCODING:
            return False
        return self._plan.drivers[step.solver].engine == "z3"

    def may_share_context(self, step: Pass) -> bool:
        """Whether ``prove_in_shared_context`` is worth a try before this pass."""
        return step is self._step and not self._plan.options.trial

    def prove_in_shared_context(self, step: Pass, queries: Sequence[Query]) -> HintedProof | None:
        """Try the pass's own queries with a tiny budget.  Most take less time than a new context does."""
        seconds = min(self._whole_budget(step) / 10, step.budget, _SHARED_BUDGET_S)
        return self._conclude_proof(step, queries, seconds, 0.0, hinted=False) if queries else None

    def late_pass(self, step: Pass) -> tuple[Pass, str] | None:
        """The pass that the hints name, with its instances, if ``step`` is the first that takes hints."""
        if step is not self._step or self._plan.options.learn:
            return None
        name, bracket, instances = self._hints.late_pass().partition("[")
        passes = self._plan.portfolio.passes
        return next(((p, bracket + instances) for p in passes if p.name == name and p.kind == "smt"), None)

    def is_late(self, step: Pass) -> bool:
        """Whether hints are being learned, and ``step`` comes after the first pass that takes them."""
        return self._plan.options.learn and self._step not in (None, step)

    def line(self, verdict: Verdict) -> str:
        """Return the line for a hint file; empty if the hypotheses that the proof needs are unknown."""
        if self.late:
            return pass_line(self._hints.key, self.late)
        hint = self._hint
        if hint is not None:  # the next hint should record any new hypotheses
            old = not self._hypotheses() <= (hint.known or frozenset())
            return "" if old else hint_line(self._hints.key, hint)
        whole = isinstance(verdict, Proved) and verdict.encoding.startswith(_ENCODING)
        if whole and self._step is not None and not self._new:
            self._hints.keep_whole()
        return ""

    def _whole_budget(self, step: Pass) -> float:
        """The budget of the longest pass that repeats this one."""
        passes = self._plan.portfolio.passes
        return max(p.budget for p in passes if (p.encoding, p.options) == (step.encoding, step.options))

    def _hypotheses(self) -> Digests:
        return frozenset[str]().union(*hypotheses_of(self._obligation, _ENCODING))

    def _prove_from_hint(self, step: Pass, hint: Hint) -> HintedProof | None:
        """Prove the obligation from the hinted hypotheses; None if they are missing or insufficient."""
        started = time.process_time()
        try:
            queries = self._plan.encode(self._obligation, _ENCODING, hint)
        except NotApplicable:
            return None
        seconds = time.process_time() - started
        return self._conclude_proof(step, queries, min(self._whole_budget(step), _HINT_BUDGET_S), seconds)

    def _prove_and_learn(self, step: Pass) -> HintedProof | None:
        """Prove the obligation from all hypotheses, and take the unsat core as the new hint.

        A hint for a file is tested first, because it must be sufficient.  Returns None if it is not.
        """
        started = time.process_time()
        try:
            sequents = encode_named(self._obligation, _ENCODING)
        except NotApplicable:
            return None
        seconds = time.process_time() - started
        queries = [query for sequent in sequents for query in sequent]
        found = self._conclude_proof(step, queries, self._whole_budget(step), seconds, core=True)
        if found is None:
            return None
        cores = iter([a.outcome.core for a in found.attempts if a.outcome is not None])
        needed = tuple(frozenset().union(*(used(next(cores)) for _ in sequent)) for sequent in sequents)
        hint = Hint(needed, self._hypotheses())
        if not self._plan.options.learn:
            self._hints.keep(hint)
            self._new = True
        elif self._prove_from_hint(step, hint) is not None:
            self._hint = hint
        else:  # later runs need the portfolio, so it runs now, and the hint names the successful pass
            return None
        return found

    def _conclude_proof(
        self,
        step: Pass,
        queries: Sequence[Query],
        seconds: float,
        encode_seconds: float,
        core: bool = False,
        hinted: bool = True,
    ) -> HintedProof | None:
        """The proof if all queries are unsatisfiable.  With ``core``, the outcomes have unsat cores."""
        plan = self._plan
        units = plan.drivers[step.solver].units(seconds)
        attempts: list[Attempt] = []
        answered: list[tuple[Query, Outcome]] = []
        for query in queries:
            # Most queries take a millisecond, and each message wakes the parent.  Its guard allows a minute,
            # and it attributes a death without an announced attempt to the hints.
            if plan.options.timeout is not None or time.monotonic() > self._announced + 1:
                self._on_query(seconds)
                self._announced = time.monotonic()
            request = replace(plan.make_request(step, query, units), core=core, shared=not core)
            outcome, kept = plan.ask(step.solver, request, for_hint=True)
            if outcome.answer is not Answer.UNSAT and request.shared and hinted:
                outcome, kept = plan.ask(step.solver, replace(request, shared=False), for_hint=True)
            if outcome.answer is not Answer.UNSAT:
                return None
            attempt = make_attempt(step, query, units, text_digest(query.text))
            name = HINT if hinted else step.name
            attempts.append(replace(attempt, name=name, outcome=outcome, cached=kept is outcome))
            answered.append((query, outcome))
        proved = prove(answered, f"{units} {step.solver} units a query")
        return HintedProof(proved, tuple(attempts), encode_seconds) if isinstance(proved, Proved) else None
