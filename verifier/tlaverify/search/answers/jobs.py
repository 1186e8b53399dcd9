"""The exploration and the search for each check, as jobs of one scheduler (``engine.turns``)."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import cached_property, partial
from typing import Final

from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.prove import Prover
from tlaverify.induction.engine.turns import (
    BUDGET,
    BudgetSpent,
    Cost,
    ScheduledJob,
    Scheduler,
    get_seconds_spent,
    limit_seconds,
    note_progress,
    pause,
)
from tlaverify.induction.graph.facts.helpers import is_large
from tlaverify.induction.problem.choices import find_choices
from tlaverify.induction.problem.problem import list_guesses
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import builtin, is_builtin
from tlaverify.models.modelcheck.decision import Proof
from tlaverify.models.modelcheck.results import Check, CheckKind, Status, Violation
from tlaverify.models.modelcheck.warnings import subscript_problem
from tlaverify.models.states.constants.sizes import list_fixed_sizes
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.answers.answer import OpenAttempt, ProofAttempt, RefusedAttempt, UnstartedAttempt
from tlaverify.search.answers.findings import RunFindings
lazy from tlaverify.induction.finite.problem import TOO_LARGE
lazy from tlaverify.induction.question.context import QuestionContext
lazy from tlaverify.search.answers.ask import InvariantSearch
lazy from tlaverify.search.answers.fixed import find_fixed_invariant
lazy from tlaverify.search.answers.narrowing import Narrowing
lazy from tlaverify.search.answers.premises import ProofPremises
lazy from tlaverify.search.answers.properties import PropertySearch
lazy from tlaverify.search.invariance.outcome import Falsified

_FIRST_SECONDS: Final = 1.5
"""If states are slow to compute, the proofs begin after this many nominal seconds."""
_SEARCH_WEIGHT: Final = 4
"""All searches together get four times its time, because most bugs lie in its first states."""
_FEW_CHECKS: Final = 4
"""With more checks, the searches begin with random walks of their own."""
_NAMED_BUDGET: Final = 5.0
"""The searches for named properties share this many budgets, because the user waits for each of them.

With 3.5, the hardest research protocol gets its invariant, but no proof of it.
"""
_HEAD_START: Final = 15.0
"""The first verdicts take this much longer, because they pay for the types, the walks and the circuits."""
_PATIENCE: Final = 15.0
"""The searches end after this many nominal seconds without a verdict.  Few verdicts come later."""
_LEAST_PROPERTY_SECONDS: Final = 3.0
"""A temporal property begins late, so it gets this much even then."""
_NARROWING_SHARE: Final = 0.05
"""The further share of the budget in which open invariants are tried with stronger assumptions.

It is small, because most of them stay open.
"""
_MODEL_SHARE: Final = 0.4
"""The further share in which they are tried for the constants of a model that is too large to explore."""
_LATE_WEIGHT: Final = 3
"""A temporal property gets a third of the time of an invariant's search.  It is less likely to be proved."""
_PROPERTY_DELAY: Final = 20.0
"""A temporal property waits until each invariant has had this many nominal seconds.  It often needs them."""
_BRIEF_SECONDS: Final = 1.5
"""For a proof of freedom from deadlock, which the exploration usually settles too."""
_NEEDLESS_PROOF_SECONDS: Final = 3.0
"""For a proof that nobody has asked for, of a check that the exploration settles.  It is a second opinion."""
_EXPLANATION_SECONDS: Final = 10.0
"""For a proof of an invariant that only the model's replacements violate.  The trace is shown before."""
EAGER_SECONDS: Final = 4.0
"""For so long, the exploration takes turns with the searches.  Most bugs have shown by then."""
SECONDS_BEFORE_PASSING: Final = 10.0
"""A run that may pass explores longer, because a proof says nothing about undefined values."""


class _Refuted(BaseException):
    """The exploration has violated the check whose proof is being searched."""


class ProofJobs:
    """Searches for proofs, and enters the results into ``known``."""

    def __init__(self, known: RunFindings, workspace: Workspace, prover: Prover) -> None:
        self._known, self._workspace, self._prover = known, workspace, prover
        self._question, self._subject = known.question, known.subject
        self._options, self._listener = known.options, known.listener
        self._is_exploring = True
        """Whether the exploration still takes turns with the searches."""
        self.premises: ProofPremises | None = None
        """None until there is a proof."""

    @cached_property
    def search(self) -> InvariantSearch:
        options, listener = self._options, self._listener
        context = QuestionContext(
            self._question,
            self._subject,
            self._workspace,
            self._prover,
            options.roots,
            proof_file=options.proof_file,
            status=listener.status,
            cache=options.cache,
            # In a large system, a second search costs too much.
        )
        context.trials = replace(context.trials, in_series=True)
        return InvariantSearch(context, options.budget, self._known)

    def solve(self, checks: Sequence[Check], first_states: int) -> None:
        """Explore ``first_states`` states, and search for proofs while the exploration goes on."""
        checks = checks if self._options.prove else ()
        budget = self._options.budget
        if self._question.properties:
            scheduler = Scheduler(min(_NAMED_BUDGET * budget, self._options.seconds / BUDGET))
        else:
            scheduler = Scheduler(budget, patience=budget * _PATIENCE, head_start=budget * _HEAD_START)

        # Proofs without lemmas go first.  Many goals also share random walks, which find deep bugs.
        delay = _PROPERTY_DELAY if len(checks) > _FEW_CHECKS else Cost.FULL_PROOF

        def explore() -> None:
            self._known.explore(first_states, _FIRST_SECONDS)
            pause(delay)
            # Named invariants get no further states before they pass.
            seconds = SECONDS_BEFORE_PASSING if self._question.properties else EAGER_SECONDS
            while scheduler.searching and self._known.exploration is not None:
                if not self._known.paced.advance(self._known.max_states, self._known.stretch(seconds)):
                    self.release_traces()
                    break

        def rank(seconds: float) -> float:
            is_awaited = any(map(self._known.is_refuted_by_search, checks))  # by a trace with other constants
            return _SEARCH_WEIGHT * seconds / max(1, len(checks)) - (delay if is_awaited else 0)

        scheduler.add(ScheduledJob(explore, shares="states", rank=rank, budgeted=False))
        for check in checks:
            scheduler.add(self._make_job(check, named=len(checks) > 1))
        scheduler.run()
        for check in checks:
            if self._known.is_true_in_model(check) and check.formula is not None:
                self._known.attempts.setdefault(check, UnstartedAttempt())

    def release_traces(self) -> None:
        """The model has had its first seconds, so a trace with other constants waits no longer."""
        self._is_exploring = False
        for check in filter(self._known.is_refuted_by_search, self._known.checks):
            if not self._may_get_own_trace(check):
                self._known.announce(check)

    def narrow(self, checks: Sequence[Check]) -> None:
        """Search briefly for proofs that assume more about the constants."""

        def run(check: Check) -> None:
            finding, failed = self._known.get_finding(check), self._known.attempts[check]
            if failed.proved:
                return
            with suppress(DiagnosticError):  # a refusal must not replace the reason that is known
                if attempt := Narrowing(self.search, check, finding).run(failed):
                    self._record(check, attempt)

        scheduler = Scheduler(_NARROWING_SHARE * self._options.budget)
        for check in checks:
            scheduler.add(ScheduledJob(partial(run, check), shares="lemmas"))
        scheduler.run()

    def settle_for_model(self, checks: Sequence[Check]) -> None:
        """For open invariants whose model has too many states, search for a proof for its constants."""

        def run(check: Check) -> None:
            attempt = self._known.attempts[check]
            if not isinstance(attempt, OpenAttempt) or attempt.proved_for or check.formula is None:
                return
            is_listed = self._known.get_finding(check).status is Status.TRUE_IN_ALL
            searches = self.search.list_searches(check.formula)
            found = None
            with suppress(*TOO_LARGE):
                found = find_fixed_invariant(searches[0], check.name, is_listed) if searches else None
            if isinstance(found, Falsified):
                problem = replace(searches[0].goal.asked, title=check.name)
                self._record(check, self.search.certify(check.formula, problem, found))
            elif found is not None:
                self._known.attempts[check] = replace(attempt, outcome=found, objection="", assumptions=())

        budget = self._options.budget
        scheduler = Scheduler(_MODEL_SHARE * budget)
        for check in checks:
            finding = self._known.get_finding(check)
            is_partial = finding.status is Status.TRUE_SO_FAR or bool(finding.coverage.constraints)
            if check.kind is CheckKind.INVARIANT and is_partial:
                scheduler.add(ScheduledJob(partial(run, check), shares="lemmas"))
        scheduler.run()

    def _make_job(self, check: Check, named: bool) -> ScheduledJob:
        """The search for a proof.  It starts again when the exploration finds a violation.

        named  whether messages begin with the name of the check.
        """
        violation = self._known.get_finding(check).violation

        def follow_exploration() -> None:
            nonlocal violation
            if violation is None and (violation := self._known.get_finding(check).violation) is not None:
                raise _Refuted
            is_late = get_seconds_spent() > self._options.budget * _NEEDLESS_PROOF_SECONDS
            if is_late and self._options.proof_file is None and self._known.is_exhaustive(check):
                raise BudgetSpent

        def report_progress(message: str) -> None:
            self._listener.progress(f"{check.name}: {message}" if named else message)

        def run() -> None:
            nonlocal violation
            while True:
                violation = self._known.get_finding(check).violation
                if violation is not None and not self._needs_explanation(violation):
                    return
                with suppress(_Refuted):
                    attempt = self._attempt(check, report_progress)
                    if attempt.violation is not None and check.kind is CheckKind.INVARIANT:
                        self._await_exploration(check, attempt)
                    self._record(check, attempt)
                    return

        # With choices in its actions, even the reduction to premises takes seconds.
        system = self._subject.system
        early = Cost.WRITTEN
        if self._is_about_steps(check) and is_large(system):
            early = Cost.LONG_SEARCH if find_choices((system.next,), system) else Cost.SEARCH

        def rank(seconds: float) -> float:
            if seconds < _FIRST_SECONDS and self._is_about_steps(check):
                return early
            return _PROPERTY_DELAY + _LATE_WEIGHT * seconds if check.kind is CheckKind.PROPERTY else seconds

        job = ScheduledJob(run, shares="lemmas", rank=rank, on_resume=follow_exploration)
        if check.kind is CheckKind.PROPERTY:
            least = self._options.budget * _LEAST_PROPERTY_SECONDS
            return replace(job, least_seconds=least, extend_patience=self._extend_patience)
        return replace(job, extend_patience=self._repay_early_turns)

    def _repay_early_turns(self) -> float:
        """A late proof renews the patience.  The invariants must not lose that because it came early."""
        is_proved = any(map(self._is_about_steps, self._known.proofs))
        return self._options.budget * _PATIENCE if is_proved else 0.0

    def _is_about_steps(self, check: Check) -> bool:
        """Whether the check is ``[][A]_v``.  That often needs no lemma, so it gets an early turn."""
        formula = check.formula and unfold_head(check.formula, self._subject.system.definitions)
        return is_builtin(formula, "[]") and is_builtin(formula.args[0], "[]_")

    def _extend_patience(self) -> float:
        """A temporal property takes longer than an invariant.  That pays once all these are proved."""
        are_proved = all(c in self._known.proofs for c in self._known.checks if c.kind is CheckKind.INVARIANT)
        return self._options.budget * _PATIENCE if are_proved else 0.0

    def _await_exploration(self, check: Check, refuted: ProofAttempt) -> None:
        """A violation in the user's own model would be a better answer than one with other constants."""
        if self._known.get_finding(check).status is Status.TRUE_IN_ALL:
            return
        if not self._known.is_about_other_behaviours(check):
            self._known.attempts[check] = refuted  # Ctrl-C must not lose it
        try:
            with suppress(BudgetSpent):
                pause(Cost.FALLBACK)
        except _Refuted:
            self._known.attempts.pop(check, None)
            raise

    def _needs_explanation(self, violation: Violation) -> bool:
        """Whether a search may show that the fault lies in the model's replacements, or in the fairness."""
        if violation.trace.given or violation.trace.loop is not None:
            return True
        assumed, exploration = self._subject.system.assumed, self._known.exploration
        # The trace itself does not depend on a definition that only an ASSUME uses.
        return exploration is not None and exploration.replaced_in(assumed) != exploration.replaced_in(())

    def _attempt(self, check: Check, progress: Callable[[str], None]) -> ProofAttempt:
        """Search for a proof; after a lasso, only for the missing fairness."""

        finding, budget = self._known.get_finding(check), self._options.budget
        if self._known.is_unconstrained(check):
            reason = Diagnostic("weak-check", subscript_problem(self._subject.system))
            return RefusedAttempt(reasons=(reason,))
        if check.kind is CheckKind.PROPERTY:
            return PropertySearch(self.search, check, finding, progress).attempt()
        if check.formula is None or finding.status is Status.VIOLATED:
            formula = check.formula or builtin("ENABLED", self._subject.system.next)
            seconds = _BRIEF_SECONDS if check.formula is None else _EXPLANATION_SECONDS
            attempt: ProofAttempt = OpenAttempt()
            # An error, such as an ASSUME that no small constants satisfy, must not hide a violation.
            ignored = [DiagnosticError] if finding.status is Status.VIOLATED else []
            with limit_seconds(budget * seconds), suppress(*ignored):
                attempt = self.search.attempt(check.name, formula)
            return attempt if attempt.proved else OpenAttempt(interrupted=attempt.interrupted)
        if finding.coverage.states:
            self._listener.progress(f"{check.name} is {finding.phrase}; looking for a proof")
        is_true = partial(self._known.is_true_in_model, check)
        return self.search.attempt(check.name, check.formula, is_true, progress)

    def _record(self, check: Check, attempt: ProofAttempt) -> None:
        """Keep the result of a search."""
        if attempt.violation is not None and self._known.is_about_other_behaviours(check):
            attempt = OpenAttempt(interrupted=attempt.interrupted)
        if attempt.proved:
            note_progress()
            assumed = [formula for _, formula in attempt.assumptions]
            fixed = list_fixed_sizes(self._subject.system, assumed)
            attempt = replace(attempt, fixed_sizes=fixed, guesses=list_guesses(attempt.assumptions))
            self._known.proofs[check] = (
                Proof() if self._known.exploration is None else self._known.exploration.proof(check, assumed)
            )
        if check.formula is not None or attempt.proved:
            self._known.attempts[check] = attempt
        if attempt.proved:
            if self.premises is None:
                work = max((result.work for result in attempt.checked.results), default=0.0)
                self.premises = ProofPremises(self._known, self._prover, work)
            self._known.attempts[check] = self.premises.add_bounds(check, attempt)
        if attempt.proved or (attempt.violation is not None and not self._may_get_own_trace(check)):
            self._known.announce(check)
        if attempt.interrupted:
            raise KeyboardInterrupt

    def _may_get_own_trace(self, check: Check) -> bool:
        """The model's own trace is the better one.  It may lie in further states, or behind a reduction."""
        finding = self._known.get_finding(check)
        if finding.coverage.reductions:
            return True
        if self._is_exploring and finding.status is Status.TRUE_SO_FAR:
            return True
        return self._known.is_refuted_by_search(check) and not self._known.fails_elsewhere(check)
