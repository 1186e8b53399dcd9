"""How a worker proves an obligation: it encodes it and tries the passes of the portfolio.

``make_runner`` is the factory that ``solvers.worker`` calls in the child process.
"""

import time
import traceback
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from itertools import count
from pathlib import Path
from typing import Final, cast

from msgspec import Struct

from tlaverify.encodings.encode import INSTANTIATED
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Level
from tlaverify.kernel.verdict import (
    Answer,
    Cause,
    Error,
    NotApplicable,
    Outcome,
    Proved,
    Query,
    Refuted,
    Unknown,
    Verdict,
    prove,
    text_digest,
)
from tlaverify.kernel.work import OutOfWork
from tlaverify.obligations.ptl.decide import Exhausted, Satisfiable
from tlaverify.solvers.driver import Driver
from tlaverify.solvers.request import reason_text
from tlaverify.solvers.schedule.cache import disagreement
from tlaverify.solvers.schedule.calls import WorkerCall
from tlaverify.solvers.schedule.hinted import HINT, HintedProof, Hinting
from tlaverify.solvers.schedule.portfolio import Pass, family_of
from tlaverify.solvers.schedule.result import PAUSED, Attempt, Parts
from tlaverify.solvers.schedule.tally import Tally
from tlaverify.solvers.schedule.tools import Plan, make_attempt
from tlaverify.solvers.schedule.wire import PackedObligation, Receiver
from tlaverify.solvers.schedule.words import current_state_note, instance_fairness_note, summary
from tlaverify.solvers.worker import Progress, resolve
lazy from tlaverify.solvers.schedule.instantiate import InstantiatingPass
lazy from tlaverify.solvers.schedule.parts import parts_of

MIN_TIMEOUT_S: Final = 60.0
"""Budgets end queries, not the clock.  So the timeout must be too long for a slow machine to reach it."""
ENCODER_TIMEOUT_S: Final = 300.0
"""Wall seconds of silence after which a query or the encoder counts as hanging."""

_SLACK_SECONDS: Final = 30.0
"""The solver gets this long to obey its own timeout before its process is killed."""
_MIN_BUDGET: Final = 0.05
"""A smaller rest of the portfolio's budget is not worth the start of a query."""

_CHARS_PER_SECOND: Final = 2_000_000
"""Characters of query text that count as one nominal second, for the encoder and the solver's parser."""
_OUT_OF_MEMORY_SECONDS: Final = 4.0
"""An encoding that fills the memory counts like one whose text becomes too long."""

_SERIES_SECONDS: Final = 0.04
"""Nominal seconds for a query in the series of a trial.  Beside a longer one, a new context hardly counts."""
_SERIES_NUMBERS: Final = count(1)


class Task(Struct, frozen=True):
    """An obligation for a worker, with the attempts of earlier workers that died.

    plan    the settings for this obligation; None: the worker's own.
    tally   if given, the worker does only the round after it, and ``prior`` belongs to that round.
    """

    message: PackedObligation
    prior: tuple[Attempt, ...] = ()
    plan: Plan | None = None
    tally: Tally | None = None


class Report(Struct, frozen=True):
    """The reply to a Task: the verdict and the attempts of all workers; the rest as in a Result.

    tally  set if a round has ended without a verdict, and another follows.
    """

    verdict: Verdict
    attempts: tuple[Attempt, ...]
    encode_seconds: float
    parts: tuple[Parts, ...] = ()
    work: float = 0.0
    hint: str = ""
    tally: Tally | None = None


def hang_timeout(budget: float, timeout: float | None) -> float:
    """The wall seconds after which a query of ``budget`` nominal seconds is killed on any machine."""
    if timeout is not None:
        return timeout + min(_SLACK_SECONDS, timeout)
    return max(MIN_TIMEOUT_S, 30.0 * budget)


def cost(attempt: Attempt, driver: Driver) -> float:
    """The nominal seconds of solver work that an attempt used."""
    if attempt.outcome is None or not attempt.digest:
        return 0.0
    failed = attempt.outcome.answer is Answer.ERROR
    used = attempt.outcome.resources or (0 if failed else attempt.budget)
    return min(used, attempt.budget) / driver.units_per_second


def make_runner(plan: Plan) -> Callable[[object, Progress], object]:
    """Create a worker's message handler, which accepts a Task or a WorkerCall."""
    receiver = Receiver()

    def handle(message: object, progress: Progress) -> object:
        if isinstance(message, WorkerCall):
            return message.answer(progress)
        task = cast(Task, message)
        obligation = receiver.unpack(task.message)
        pauses = task.tally is not None
        done = task.tally.as_arguments() if task.tally else {}
        return PortfolioRun(task.plan or plan, obligation, task.prior, progress, pauses=pauses, **done).run()

    return handle


class _PassFailed(Exception):
    """A query is not unsatisfiable, so the pass does not need its other queries."""


@dataclass(slots=True)
class PortfolioRun(Tally):
    """One obligation's run through the portfolio.

    made     the queries of each encoding; none if it has failed, and ``attempts`` then has the reason.
    hinting  the use of hints.
    pauses   whether to end before the next round of the portfolio.
    series   the number of the context that the easy queries of a trial or of a pass share; 0 for none.
    """

    plan: Plan
    obligation: Obligation
    prior: tuple[Attempt, ...]
    progress: Progress
    pauses: bool = False
    made: dict[str, tuple[Query, ...]] = field(default_factory=dict)
    hinting: Hinting = field(init=False)
    series: int = 0

    def __post_init__(self) -> None:
        self.uses_hints &= all(a.name != HINT for a in self.prior)
        self.hinting = Hinting(self.plan, self.obligation, self._asking, disabled=not self.uses_hints)
        self.hinting.skip(self.plan.portfolio.passes[: self.passes])
        self.made = {encoding: () for encoding, texts in self.texts.items() if not texts}
        options = self.plan.options
        if options.in_series and options.timeout is None and not self.prior:
            self.series = next(_SERIES_NUMBERS)

    def run(self) -> Report:
        for attempt in (a for a in self.prior if a.name != HINT):
            self.attempts.append(attempt)
            self._count(attempt)
            if attempt.outcome is None and attempt.note:
                self.made[attempt.encoding] = ()
                if attempt.cause is Cause.MEMORY:
                    self.wasted[family_of(attempt.encoding)] += _OUT_OF_MEMORY_SECONDS
        verdict: Verdict | None = None
        for number, step in enumerate(self.plan.portfolio.passes[self.passes :], self.passes):
            if self.pauses and step.new_round and number > self.passes:
                return self._pause(number)
            verdict = self._by_hint(step) or self._pass(step)
            if verdict is not None:
                self._learn_pass(step, verdict)
                break
        if verdict is None:
            verdict = self._make_open_verdict()
        parts = self._parts() if isinstance(verdict, Unknown | Refuted) else ()
        work = self.spent + self.written + self.extra + sum(self.wasted.values())
        hint = self.hinting.line(verdict)
        return Report(verdict, tuple(self.attempts), self.encode_seconds, parts=parts, work=work, hint=hint)

    def _pause(self, passes: int) -> Report:
        """The queries stay here.  They hold their obligation, and the next round needs few of them."""
        self.passes = passes
        self.texts |= {name: frozenset(text_digest(q.text) for q in made) for name, made in self.made.items()}
        return Report(Unknown(PAUSED), (), self.encode_seconds, tally=Tally(**self.as_arguments()))

    def _pass(self, step: Pass) -> Verdict | None:
        has_run_out = any(self.asked.values())  # whether more budget might help some query
        if step.after_budget and not has_run_out and self._has_ordinary_pass():
            return None
        match step.kind:
            case "ptl":
                return self._temporal(step)
            case "finite":
                return self._search_counterexample()
        if not step.extra:
            return self._smt(step)
        if self._skips_extra_passes():
            return None
        # A table tries such a pass alone, and the step that it writes must succeed after all others, too.
        before, self.spent, self.written = (self.spent, self.written), 0.0, 0.0
        verdict = self._smt(step)
        self.extra += self.spent + self.written
        self.spent, self.written = before
        return verdict

    def _skips_extra_passes(self) -> bool:
        """A trial gets one only if it asks for it.  After a text that was too large, theirs would be, too."""
        has_others = any(p.kind == "smt" and not p.extra for p in self.plan.portfolio.passes)
        return (self.plan.options.trial and has_others) or any(self.wasted.values())

    def _has_ordinary_pass(self) -> bool:
        return any(p.kind == "smt" and not p.after_budget for p in self.plan.portfolio.passes)

    def _by_hint(self, step: Pass) -> Proved | None:
        """Try the hint for the obligation, before the first pass that takes hints."""
        found = self.hinting.prove(step)
        if found is None and (late := self.hinting.late_pass(step)) is not None:
            found = self._run_isolated(*late)
        if found is not None:
            self.spent = self.plan.portfolio.total  # the cost of a proof without the hint is unknown
        elif self.hinting.may_share_context(step):
            found = self.hinting.prove_in_shared_context(step, self._queries(step, announce=False))
        if found is None:
            return None
        self.attempts.extend(found.attempts)
        self.encode_seconds += found.encode_seconds
        return found.proved

    def _learn_pass(self, step: Pass, verdict: Verdict) -> None:
        """Remember the pass that proved the obligation, so that later runs skip the others.

        Even one that fails at once costs an encoding and a context.
        """
        if isinstance(verdict, Proved) and self.hinting.is_late(step):
            self._run_isolated(step, self.instances)

    def _run_isolated(self, step: Pass, instances: str) -> HintedProof | None:
        """Run one pass with a budget of its own.  If it fails, no verdict, budget or report mentions it."""
        progress = self._announce_as(Attempt(HINT, HINT))
        run = PortfolioRun(self.plan, self.obligation, (), progress, instances=instances)
        if not isinstance(verdict := run._smt(step), Proved):
            return None
        self.hinting.late = step.name + run.instances
        return HintedProof(verdict, tuple(run.attempts), run.encode_seconds)

    def _announce_as(self, attempt: Attempt) -> Progress:
        """The progress of an inner run.  If the worker dies in it, the parent blames this one attempt."""
        return lambda _, seconds: self.progress(attempt, seconds)

    def _asking(self, seconds: float) -> None:
        self.progress(Attempt(HINT, HINT), hang_timeout(seconds, self.plan.options.timeout))

    def _search_counterexample(self) -> Refuted | None:
        """Search for a counterexample, at most once; not if a bug in this program must be reported."""
        if self.sought or next(self._defects(), None) is not None:
            return None
        self.sought = True
        name = self.plan.options.refuter
        if not name or any(a.name == _REFUTER for a in self.prior):  # a worker has died in this search
            return None
        self.progress(Attempt(_REFUTER, "finite"), ENCODER_TIMEOUT_S)
        try:
            counterexample = resolve(name)(self.obligation)
        except Exception:
            return None  # a defect here must not hide the failure itself
        return None if counterexample is None else Refuted(counterexample)

    def _temporal(self, step: Pass) -> Verdict | None:
        """Run the temporal decision procedure if the step is temporal or cites PTL or an axiom of ENABLED.

        Returns Unknown if the reason for the failure is known, so that no other pass needs to be tried.
        """
        cited = not self.obligation.backends.isdisjoint(("ptl", "enabledaxioms"))
        if not (cited or self.obligation.level is Level.TEMPORAL) or self._has_died(step, "ptl"):
            return None
        attempt = Attempt(step.name, "ptl", "ptl")
        self.progress(attempt, ENCODER_TIMEOUT_S)
        started = time.perf_counter()
        wrong = ""
        try:
            result = resolve(self.plan.options.decider)(self.obligation)
            seconds = time.perf_counter() - started
            queries = result if isinstance(result, tuple) else ()
            wrong = instance_fairness_note(self.obligation) if isinstance(result, Satisfiable) else ""
            cause, note = (Cause.NONE, wrong) if queries or wrong else _failure_of(result, self.obligation)
        except Exception as problem:
            (cause, note), queries = _encoder_failure(problem), ()
            seconds = time.perf_counter() - started
        if queries:
            answer = Answer.UNSAT
        else:
            answer = Answer.ERROR if cause is Cause.DEFECT else Answer.UNKNOWN
        outcome = Outcome(answer, solver="ptl", version="1", reason=note, seconds=seconds, cause=cause)
        self._finish(replace(attempt, outcome=outcome))
        if queries:
            return self._check_certificates(step, queries)
        if not wrong:
            return None
        reduced = next((p for p in self.plan.portfolio.passes if p.encoding == "typed-reduced"), None)
        return (reduced and self._smt(reduced)) or Unknown(wrong, seconds=seconds, attempts=(outcome,))

    def _check_certificates(self, step: Pass, queries: tuple[Query, ...]) -> Verdict | None:
        """Give the certificates of the temporal decision procedure to the portfolio's first solver."""
        solver = next(p.solver for p in self.plan.portfolio.passes if p.kind == "smt")
        budget = max(step.budget, 1.0)  # the search has done the hard part: a small factor must not undo it
        check = replace(step, name=f"{step.name} certificate", solver=solver, budget=budget)
        verdict = self._ask_all(check, queries)
        last = self.attempts[-1].outcome
        if last is not None and last.answer is Answer.SAT:
            return Error(f"{_INTERNAL}: {solver} rejects the certificate of the temporal decision procedure")
        return verdict

    def _smt(self, step: Pass) -> Verdict | None:
        if self._seconds_for(step) is None:  # no query would be asked, so none is written
            return None
        if step.series and self.plan.options.timeout is None:
            self.series = next(_SERIES_NUMBERS)
        is_searched = step.encoding == INSTANTIATED
        verdict = self._ask_all(step, self._instantiate(step) if is_searched else self._queries(step))
        if step.series:
            self.series = 0
        return verdict

    def _instantiate(self, step: Pass) -> tuple[Query, ...]:
        """Search for the instances of a ground proof, unless ``instances`` has those of an earlier search."""
        if self._has_died(step, step.encoding):
            return ()
        plan, driver = self.plan, self.plan.drivers[step.solver]
        units, attempt = driver.units(step.budget), Attempt(step.name, step.encoding)
        search = InstantiatingPass(
            units, driver.units(plan.portfolio.total), plan.options.memory, plan.options.seed + step.seed
        )
        self.progress(attempt, hang_timeout(plan.portfolio.total, plan.options.timeout))
        started = time.process_time()
        try:
            if self.instances:
                found = search.replay(self.obligation, self.instances)
            else:
                found = search.search(self.obligation)
        except Exception as problem:
            cause, note = _encoder_failure(problem)
            self._finish(replace(attempt, note=note, cause=cause))
            return ()
        finally:
            self.encode_seconds += time.process_time() - started
            self.extra += search.work / driver.units_per_second
        if not found:
            outcome = plan.load_engine(step.solver).unknown(search.failure)
            self._finish(replace(attempt, solver=step.solver, budget=units, outcome=outcome))
        self.instances = search.write_record() if found else ""
        return found

    def _ask_all(self, step: Pass, queries: tuple[Query, ...]) -> Verdict | None:
        """The verdict if the pass's solver finds all queries unsatisfiable."""
        answered: list[tuple[Query, Outcome]] = []
        budgets: list[int] = []
        for query in queries:
            answer = self._ask(step, query)
            if answer is None or answer[0].answer is not Answer.UNSAT:
                return None
            answered.append((query, answer[0]))
            budgets.append(answer[1])
        if not answered:
            return None
        solver = "+".join(sorted({o.solver for _, o in answered}))
        return prove(answered, f"{max(budgets)} {solver} units a query")

    def _ask(self, step: Pass, query: Query) -> tuple[Outcome, int] | None:
        """The outcome of one query, with the budget; None if it is not asked (again)."""
        mark = text_digest(query.text)
        if mark in self.settled:
            return self.settled[mark]
        answer = None if self._was_tried(step, query, mark) else self._run(step, query, mark)
        # The time of a search for models has a heavy tail, so several short ones succeed more often.
        for _ in range(step.restarts):
            if answer is not None and answer[0].cause is Cause.BUDGET:
                step = replace(step, seed=step.seed + 1)
                answer = self._run(step, query, mark)
        return answer

    def _seconds_for(self, step: Pass) -> float | None:
        """The nominal seconds for the next query of the pass; None if too few are left."""
        total = self.plan.portfolio.total * (1 + step.restarts)  # or an unlucky case starves the rest
        left = total - self.spent - self.written
        least = min(step.budget, _MIN_BUDGET)  # a pass with a small budget of its own still runs
        if not self.spent:  # the first query is run, whatever its length
            left = max(left, least)
        return None if left < least else min(step.budget, left)

    def _run(self, step: Pass, query: Query, mark: str) -> tuple[Outcome, int] | None:
        """Give one query to the pass's solver."""
        if (seconds := self._seconds_for(step)) is None:
            return None
        units = self.plan.drivers[step.solver].units(seconds)
        before = self.asked.get((mark, step.solver, step.options, step.seed))
        if before is not None and (before == 0 or before >= units):
            return None
        attempt = make_attempt(step, query, units, mark)
        if self.series and (outcome := self._ask_in_series(step, query, seconds)):
            # A message to the parent would take a tenth of the query's time.
            self.attempts.append(replace(attempt, outcome=outcome, in_series=not step.series))
            self._count(self.attempts[-1])
            return outcome, units
        self.series = 0  # the other queries are probably as hard
        self.progress(attempt, hang_timeout(seconds, self.plan.options.timeout))
        outcome, kept = self.plan.ask(step.solver, self.plan.make_request(step, query, units))
        note = disagreement(kept, outcome) if kept is not None and kept is not outcome else ""
        cause = Cause.DISAGREES if note else Cause.NONE
        attempt = replace(attempt, outcome=outcome, cached=kept is outcome, note=note, cause=cause)
        self._finish(attempt)
        self._count(attempt)
        return outcome, units

    def _ask_in_series(self, step: Pass, query: Query, seconds: float) -> Outcome | None:
        """None if the query needs a context of its own.  A cache hit would change what the context holds."""
        seconds = min(seconds, step.series or _SERIES_SECONDS)
        units = self.plan.drivers[step.solver].units(seconds)
        request = replace(self.plan.make_request(step, query, units), shared=True, series=self.series)
        outcome, _ = replace(self.plan, cache=None).ask(step.solver, request)
        # Earlier queries change what this one costs, but hardly whether its triggers suffice: a new context
        # has proved none of 404 on which a used one gave up.
        has_given_up = self.plan.options.trial and outcome.cause is Cause.INCOMPLETE and not step.series
        return outcome if outcome.answer is Answer.UNSAT or has_given_up else None

    def _queries(self, step: Pass, announce: bool = True) -> tuple[Query, ...]:
        """Encode the obligation for the pass.  If the worker dies unannounced, the next one encodes again."""
        made = self.made.get(step.encoding)
        if made is not None:
            return made
        # Each family has the whole budget to waste: a step with too many typed cases may be easy untyped.
        family = family_of(step.encoding)
        is_new = step.encoding not in self.texts  # otherwise an earlier round has paid for it
        if is_new and self.wasted[family] > self.plan.portfolio.total:
            return ()
        attempt = Attempt(step.name, step.encoding)
        if announce:
            self.progress(attempt, ENCODER_TIMEOUT_S)
        started = time.process_time()
        try:
            if is_new and self.written > self.plan.portfolio.total / 2:
                raise NotApplicable("the queries of other encodings are too long to try another")
            queries = self._encode_and_ask(step) if self.plan.options.trial else self._encode(step)
            cause, note = (Cause.NONE, "") if queries else (Cause.DEFECT, f"{_INTERNAL}: no query was made")
        except _PassFailed:
            return ()  # it is not kept, because another pass may get further
        except Exception as problem:
            cause, note = _encoder_failure(problem)
            queries = ()
            if isinstance(problem, NotApplicable):
                self.wasted[family] += problem.written / _CHARS_PER_SECOND
            elif cause is Cause.MEMORY:
                self.wasted[family] += _OUT_OF_MEMORY_SECONDS
        finally:
            self.encode_seconds += time.process_time() - started
        self.made[step.encoding] = queries
        if note:
            self._finish(replace(attempt, note=note, cause=cause))
        return queries

    def _encode(self, step: Pass) -> tuple[Query, ...]:
        queries = self.plan.encode(self.obligation, step.encoding)
        known = {query.text for made in self.made.values() for query in made}
        new = [query.text for query in queries if query.text not in known]
        if earlier := frozenset[str]().union(*self.texts.values()):
            new = [text for text in new if text_digest(text) not in earlier]
        self.written += sum(map(len, new)) / _CHARS_PER_SECOND
        return queries

    def _encode_and_ask(self, step: Pass) -> tuple[Query, ...]:
        """Ask each query as soon as it is written.  The answers wait in ``settled``.  Raises _PassFailed."""

        def ask(query: Query) -> None:
            started = time.process_time()
            if (query.encoding, query.part) not in self.counted:
                self.counted.add((query.encoding, query.part))
                self.written += len(query.text) / _CHARS_PER_SECOND
            answer = self._ask(step, query)
            self.encode_seconds -= time.process_time() - started
            if answer is None or answer[0].answer is not Answer.UNSAT:
                raise _PassFailed
            if not self.series:
                self.progress(Attempt(step.name, step.encoding), ENCODER_TIMEOUT_S)

        return self.plan.encode(self.obligation, step.encoding, on_query=ask)

    def _finish(self, attempt: Attempt) -> None:
        self.attempts.append(attempt)
        self.progress(attempt, ENCODER_TIMEOUT_S)

    def _count(self, attempt: Attempt) -> None:
        """Charge the attempt's work, in nominal seconds, to the obligation's total."""
        driver = self.plan.drivers.get(attempt.solver)
        outcome = attempt.outcome
        if driver is None or outcome is None or not attempt.digest:
            return
        self.spent += cost(attempt, driver)
        if outcome.answer in (Answer.SAT, Answer.UNSAT):
            self.settled[attempt.digest] = (outcome, attempt.budget)
            return
        step = next((p for p in self.plan.portfolio.passes if p.name == attempt.name), None)
        if step is not None:
            more = outcome.cause is Cause.BUDGET
            self.asked[attempt.digest, step.solver, step.options, step.seed] = attempt.budget if more else 0

    def _was_tried(self, step: Pass, query: Query, mark: str) -> bool:
        """Whether an earlier worker tried this query without an answer (answered ones are in ``settled``)."""
        return any(
            (a.name, a.part, a.encoding, a.digest) == (step.name, query.part, query.encoding, mark)
            for a in self.prior
            if a.outcome is not None
        )

    def _has_died(self, step: Pass, encoding: str) -> bool:
        return any(a.name == step.name and a.encoding == encoding for a in self.prior)

    def _make_open_verdict(self) -> Verdict:
        trouble = next(self._defects(), None)
        if trouble is not None:
            return Error(trouble)
        if (refuted := self._search_counterexample()) is not None:
            return refuted
        outcomes = tuple(a.outcome for a in self.attempts if a.outcome is not None)
        seconds = sum(o.seconds for o in outcomes)
        budget = f"{self.plan.portfolio.total:g} nominal seconds"
        return Unknown(summary(self.attempts), budget, seconds, outcomes)

    def _parts(self) -> tuple[Parts, ...]:
        """Localise the failure to actions and conjuncts, if the plan asks for that."""
        portfolio = self.plan.parts
        if portfolio is None or any(a.name == _PARTS for a in self.prior):
            return ()
        options = replace(self.plan.options, refuter="")
        plan = replace(self.plan, options=options, portfolio=portfolio, parts=None)
        progress = self._announce_as(Attempt(_PARTS, "cases"))
        total = self.plan.portfolio.total
        left = max(total - self.spent - self.written, total / 2)

        def proved(case: Obligation) -> bool:
            nonlocal left
            if left <= 0:
                raise NotApplicable("the step's budget is spent")
            report = PortfolioRun(plan, case, (), progress).run()
            left -= report.work
            return isinstance(report.verdict, Proved)

        try:
            return parts_of(self.obligation, proved)
        except Exception:
            return ()  # a defect here must not hide the failure itself

    def _defects(self) -> Iterator[str]:
        """The defects of this program that the attempts revealed."""
        answered = {a.digest for a in self.attempts if a.outcome and a.outcome.answer is not Answer.ERROR}
        for attempt in self.attempts:
            outcome = attempt.outcome
            if attempt.cause is Cause.DEFECT:
                yield attempt.note
            elif outcome is not None and outcome.answer is Answer.ERROR:
                if outcome.cause is Cause.DEFECT:
                    yield outcome.reason
                elif outcome.cause is Cause.REFUSED and attempt.digest not in answered:
                    yield f"{_INTERNAL}: {outcome.solver} {outcome.reason} ({attempt.encoding})"


_INTERNAL: Final = "internal error"
_REFUTER: Final = "counterexample"
_PARTS: Final = "parts"


def _failure_of(result: object, obligation: Obligation) -> tuple[Cause, str]:
    """Return the cause and message for a failure of the temporal decision procedure."""
    match result:
        case Satisfiable():
            return Cause.NONE, f"not valid in propositional temporal logic{current_state_note(obligation)}"
        case Exhausted():
            return Cause.BUDGET, reason_text(Cause.BUDGET)
    return Cause.INAPPLICABLE, "not applicable"


def _encoder_failure(problem: Exception) -> tuple[Cause, str]:
    """Return the cause and message for an encoder exception. Only refusals and work limits are expected."""
    text = str(problem).splitlines()[0] if str(problem) else ""
    if isinstance(problem, NotApplicable | OutOfWork):
        return Cause.INAPPLICABLE, f"not applicable: {text}"
    if isinstance(problem, RecursionError):
        return Cause.DEFECT, f"{_INTERNAL}: nested too deeply"
    if isinstance(problem, MemoryError):
        return Cause.MEMORY, "memory limit while encoding"
    frames = traceback.extract_tb(problem.__traceback__)
    where = f" ({Path(frames[-1].filename).name}:{frames[-1].lineno})" if frames else ""
    return Cause.DEFECT, f"{_INTERNAL}: {type(problem).__name__}: {text[:300]}{where}"
