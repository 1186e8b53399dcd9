"""Answer a question: explore the TLC model for all checks at once, and search for a proof of each.

The exploration and the search for each check are jobs of one scheduler (``engine.turns``).
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property, partial
from pathlib import Path
from typing import TYPE_CHECKING, Final

from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.vacuity.check import VacuityCheck
from tlaverify.induction.engine.turns import (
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
from tlaverify.induction.question.assertions import calls_assert, note_sample, sample_assertions
from tlaverify.induction.question.opening import open_exploration
from tlaverify.induction.question.pacing import RUN_SECONDS, PacedExploration, has_assertions
from tlaverify.induction.question.subject import Question, Subject, read_subject
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.term import Symbol, Term, builtin, is_builtin
from tlaverify.models.evaluate.values import Value
from tlaverify.models.modelcheck.decision import Proof, contradiction
from tlaverify.models.modelcheck.exploration import MAX_STATES, Exploration, ExplorationListener
from tlaverify.models.modelcheck.instances import check_small_instances
from tlaverify.models.modelcheck.machine_closure import may_need_fairness
from tlaverify.models.modelcheck.resources import ONE_PROCESS, Resources
from tlaverify.models.modelcheck.results import (
    ASSERTIONS,
    ASSUMPTIONS,
    DEADLOCK,
    EVALUATION,
    INITIAL,
    Check,
    CheckKind,
    Finding,
    Status,
    Violation,
)
from tlaverify.models.modelcheck.warnings import is_about_initial_states, outside_subscript, subscript_problem
from tlaverify.models.states.constants.sizes import list_fixed_sizes
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.answers.answer import CheckAnswer, InferReport, ProofAttempt
from tlaverify.search.answers.exhaustive import is_settled_by_exploration

if TYPE_CHECKING:
    from tlaverify.search.answers.ask import InvariantSearch
    from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

_STATES_BEFORE_PROOFS: Final = 5_000
"""Exploring this many states takes about as long as a proof without lemmas."""
_STATES_BEFORE_NAMED_PROOFS: Final = 500
"""The same if only named invariants are asked for."""
_FIRST_SECONDS: Final = 1.5
"""If states are slow to compute, the proofs begin after this many nominal seconds."""
_EAGER_SECONDS: Final = 4.0
"""For so long, the exploration takes turns with the searches.  Most bugs have shown by then."""
_SECONDS_BEFORE_PASSING: Final = 10.0
"""A run that may pass explores longer, because a proof says nothing about undefined values."""
_SMALL_MODEL_SECONDS: Final = 0.3
"""A circuit that excludes such values takes about as long, so a smaller model is explored to its end."""
_SEARCH_WEIGHT: Final = 4
"""All searches together get four times its time, because most bugs lie in its first states."""
_FEW_CHECKS: Final = 4
"""With more checks, the searches begin with random walks of their own."""
_NAMED_SECONDS: Final = 3.0
"""A user who names invariants waits for those, so the search for other errors ends sooner."""
_NAMED_BUDGET: Final = 5.0
"""The searches for named properties share this many budgets, because the user waits for each of them.

With 3.5, the hardest research protocol gets its invariant, but no proof of it.
"""
_HEAD_START: Final = 10.0
"""The first verdicts take this much longer, because they pay for the types, the walks and the circuits."""
_PATIENCE: Final = 10.0
"""The searches end after this many nominal seconds without a verdict.  Few verdicts come later."""
_LEAST_PROPERTY_SECONDS: Final = 3.0
"""A temporal property begins late, so it gets this much even then."""
_NARROWING_SHARE: Final = 0.05
"""The further share of the budget in which open invariants are tried with stronger assumptions.

It is small, because most of them stay open.
"""
_LATE_WEIGHT: Final = 3
"""A temporal property gets a third of the time of an invariant's search.  It is less likely to be proved."""
_PROPERTY_DELAY: Final = 20.0
"""A temporal property waits until each invariant has had this many nominal seconds.  It often needs them."""
_UNREDUCED_STATES: Final = 120_000
"""The states in which to look for a violation that SYMMETRY or VIEW hides, if a search suggests one.

A reduction saves a large factor, so this needs many.
"""
_SMALL_STATES: Final = 10_000
"""The states to explore in a small instance, at budget 1.  They take about a second."""
_EVIDENCE_STATES: Final = 3_000
"""The number of the model's states in which the search tests each lemma.

Each atom is evaluated in all of them.
"""
_BRIEF_SECONDS: Final = 1.5
"""For a proof of freedom from deadlock, which the exploration usually settles too."""
_NEEDLESS_PROOF_SECONDS: Final = 3.0
"""For a proof that nobody has asked for, of a check that the exploration settles.  It is a second opinion."""
_EXPLANATION_SECONDS: Final = 10.0
"""For a proof of an invariant that only the model's replacements violate.  The trace is shown before."""


@dataclass(frozen=True, slots=True)
class Listener:
    """Callbacks for what happens during a run.

    progress  a message for each stage.
    status    a message, often, about what is being done.
    warned    each warning of the report.
    violated  a check, as soon as a behaviour of the model violates it.
    answered  an invariant, as soon as its search has a final result.
    """

    progress: Callable[[str], None] = lambda _: None
    status: Callable[[str], None] = lambda _: None
    warned: Callable[[Diagnostic], None] = lambda _: None
    violated: Callable[[CheckAnswer], None] = lambda _: None
    answered: Callable[[CheckAnswer], None] = lambda _: None


@dataclass(frozen=True, slots=True)
class InferOptions:
    """How to answer a question.

    roots       the folders in which to find modules, after that of the specification.
    budget      multiplies the work that the searches may do; the prover has its own budget.
    max_states  the number of states after which only random walks follow.  None: a million, or fewer
                if the budget ends first.
    prove       whether to search for proofs, or only to explore the model.
    partial     whether an attempt that fails gets the text of its unfinished proof.
    proof_file  where the module with the proof would stand; it is not written.  None: beside the module.
    cache       keeps the results of obligations, so that a later run does not prove them again.
    resources   the processes and the memory for the exploration of the model.
    """

    roots: tuple[Path, ...] = ()
    budget: float = 1.0
    max_states: int | None = None
    proof_file: Path | None = None
    prove: bool = True
    partial: bool = False
    cache: SqliteCache | None = None
    resources: Resources = ONE_PROCESS


def answer_question(
    question: Question,
    prover: Prover,
    options: InferOptions | None = None,
    listener: Listener | None = None,
    workspace: Workspace | None = None,
) -> InferReport:
    """Answer every check of the question.  Prints nothing, and writes no file.

    A KeyboardInterrupt, also from a callback, ends the run; the report then has what is known so far.
    Raises DiagnosticError if an input cannot be read, or if the assumptions are contradictory.
    """
    options, workspace = options or InferOptions(), workspace or Workspace()
    subject = read_subject(question, workspace, options.roots)
    return _Session(question, subject, workspace, prover, options, listener=listener or Listener()).report()


class _Refuted(BaseException):
    """The exploration has violated the check whose proof is being searched."""


class _Session:
    def __init__(
        self,
        question: Question,
        subject: Subject,
        workspace: Workspace,
        prover: Prover,
        options: InferOptions,
        listener: Listener,
    ) -> None:
        self._question, self._subject, self._workspace = question, subject, workspace
        self._prover, self._options, self._listener = prover, options, listener
        self._checks = subject.checks or ((EVALUATION,) if subject.system.variables else ())
        self._max_states = MAX_STATES if options.max_states is None else options.max_states
        self._exploration: Exploration | None = None
        self._unexplored = Finding(Status.NOT_CHECKED, reason="interrupted")
        """The finding of every check as long as there is no exploration."""
        self._vacuity: dict[Check, Finding] = {}
        """What small instances show about the specification as a whole."""
        self._small: dict[Check, Finding] = {}
        self._attempts: dict[Check, ProofAttempt] = {}
        self._proofs: dict[Check, Proof] = {}
        self._announced: set[Check] = set()
        self._warnings: list[Diagnostic] = []

    def report(self) -> InferReport:
        started, interrupted = time.perf_counter(), False
        try:
            self._run()
        except KeyboardInterrupt:
            interrupted = True
        for check in self._attempts:
            self._announce(check)
        problems = self._list_problems()
        faults = [check for check in problems if check in (ASSERTIONS, EVALUATION)]
        answers = (
            *(CheckAnswer(check, finding) for check, finding in problems.items() if check not in faults),
            *map(self._answer, self._checks),
            *(CheckAnswer(check, problems[check]) for check in faults),
            *(self._skip_check(check, why) for check, why in self._subject.skipped if check not in faults),
        )
        self._warn(() if self._exploration is None else self._exploration.warnings)
        self._warn([contradiction(answer.check) for answer in answers if answer.decision.contradictory])
        seconds = time.perf_counter() - started
        return InferReport(
            self._question,
            self._subject,
            answers,
            warnings=tuple(self._warnings),
            interrupted=interrupted,
            seconds=seconds,
            unfinished=tuple(self._list_unfinished(answers)) if interrupted else (),
        )

    def _list_unfinished(self, answers: Sequence[CheckAnswer]) -> Iterator[tuple[str, str]]:
        for answer in answers if "_search" in vars(self) else ():  # creating the search takes time
            is_cut = answer.attempt is None or answer.attempt.interrupted
            formula = answer.check.formula if is_cut and not (answer.holds or answer.violation) else None
            if formula is not None and (reason := self._search.describe_progress(formula)):
                yield answer.check.name, reason

    def _run(self) -> None:
        began = get_seconds_spent()
        self._warn(self._subject.warnings)
        self._open_model()
        if self._list_problems().get(ASSUMPTIONS, self._unexplored).status is Status.VIOLATED:
            return
        invariants = [c for c in self._checks if c.kind is CheckKind.INVARIANT]
        only_named = self._question.properties and len(invariants) == len(self._checks)
        first = _STATES_BEFORE_NAMED_PROOFS if only_named else _STATES_BEFORE_PROOFS
        self._solve([*invariants, *(c for c in self._checks if c.kind is CheckKind.PROPERTY)], first)
        # An early proof must not hide an error in the model.
        if may_fail := not (self._has_failed_for_good() or self._excludes_errors()):
            self._explore(self._max_states, self._stretch(_NAMED_SECONDS if only_named else _EAGER_SECONDS))
        self._narrow([c for c in self._checks if self._is_open(c) or self._fails_elsewhere(c)])
        self._offer_withheld()
        may_pass = not self._must_stay_open() and not any(map(self._is_violated, self._checks))
        if may_pass and may_fail and self._exploration is not None:
            self._paced.explore_before_passing(self._max_states, 0 if only_named else _SECONDS_BEFORE_PASSING)
        if self._needs_proof_of_no_deadlock() and not self._must_stay_open():
            self._solve([DEADLOCK], first)
        if self._exploration is not None:
            self._finish_exploration(self._exploration, get_seconds_spent() - began)
        for check in self._checks:
            self._check_small(check)
        if self._exploration is None:
            self._test_assertions()
        if self._proofs:
            self._check_vacuity()

    def _offer_withheld(self) -> None:
        """Offer the ASSUMEs that may help an open check, or that exclude a violation with other constants."""
        failed = [self._attempts[check] for check in self._checks if self._fails_elsewhere(check)]
        refuting = [a.violation.trace.instance.constants for a in failed if a.violation]
        if any(map(self._is_open, self._checks)):
            self._warn(self._search.context.constants.offer_withheld())
        elif refuting:
            self._warn(self._search.context.constants.offer_withheld(refuting))

    def _has_failed_for_good(self) -> bool:
        """Whether a violation fails the run, and further states can change the verdict of no other check."""
        model, violated = self._subject.model, [*filter(self._is_violated, self._checks)]
        if model is None or all(map(model.must_violate, violated)):
            return False
        others = (check for check in self._checks if check not in violated)
        return all(check in self._proofs and not self._proofs[check].gap for check in others)

    def _excludes_errors(self) -> bool:
        """Whether proofs cover all invariants, and show that no further state has an evaluation error."""
        checks = [check for check in self._checks if check != DEADLOCK]
        covered = [c for c, proof in self._proofs.items() if c.kind is CheckKind.INVARIANT and not proof.gap]
        # Only the whole graph shows that no behaviour is fair.
        if not covered or set(checks) != set(covered) or self._subject.system.fairness:
            return False
        self._explore(self._max_states, _SMALL_MODEL_SECONDS)
        if self._exploration is None or not self._paced.is_unfinished():
            return False
        from tlaverify.search.answers.errors import excludes_errors

        rows = (row for check in checks for row in self._attempts[check].checked.proof.graph.rows.values())
        proved, formulas = (
            dict.fromkeys(row.formula for row in rows),
            [c.formula for c in checks if c.formula],
        )
        return excludes_errors(self._exploration, proved, formulas, self._prover.pool)

    def _finish_exploration(self, exploration: Exploration, spent: float) -> None:
        """Explore for the checks that no proof covers, with what the searches have left of the budget."""
        options, paced = self._options, self._paced
        limit = self._max_states
        if options.max_states is None and options.prove:
            uncovered = [c for c in self._checks if c not in self._proofs or self._proofs[c].gap]
            uncovered += [ASSERTIONS] if has_assertions(self._subject) else []
            if not self._must_stay_open() and not all(map(self._is_violated, uncovered)):
                paced.explore(limit, paced.spent + self._stretch(RUN_SECONDS) - spent)
            limit = paced.limit
        if any(attempt.violation is not None or attempt.refused for attempt in self._attempts.values()):
            exploration.explore_unreduced(min(_UNREDUCED_STATES, limit))
        exploration.finish(limit, self._proofs)
        self._warn(paced.list_notes() if limit < self._max_states else ())

    def _stretch(self, seconds: float) -> float:
        """A larger budget buys more states.  A smaller one only shortens the searches, so it hides no bug."""
        return max(1, self._options.budget) * seconds

    def _is_violated(self, check: Check) -> bool:
        return self._get_finding(check).status is Status.VIOLATED

    def _must_stay_open(self) -> bool:
        """Whether a check needs a proof that was not found.  More states cannot make it pass."""
        if any(map(self._awaits_violation, self._checks)):
            return False
        return bool(self._subject.system.constants) and any(map(self._is_open, self._checks))

    def _awaits_violation(self, check: Check) -> bool:
        """Whether the model must violate the check, and has not yet.  Only more states can show that."""
        model = self._subject.model
        return model is not None and model.must_violate(check) and not self._is_violated(check)

    def _open_model(self) -> None:
        listener = ExplorationListener(
            lambda check, finding: self._listener.violated(CheckAnswer(check, finding)), self._listener.status
        )
        opened = open_exploration(
            self._question,
            replace(self._subject, checks=self._checks),
            self._workspace,
            self._options.roots,
            listener,
            resources=self._options.resources,
        )
        self._exploration, self._unexplored = opened.exploration, opened.unexplored
        self._warn(opened.warnings)

    def _list_problems(self) -> dict[Check, Finding]:
        return self._vacuity | ({} if self._exploration is None else self._exploration.problems())

    def _needs_proof_of_no_deadlock(self) -> bool:
        if self._exploration is None or (checker := self._exploration.checker) is None:
            return False
        return (
            checker.is_open(DEADLOCK)
            and checker.needs_states
            and not self._exploration.proof(DEADLOCK, ()).gap
        )

    @cached_property
    def _paced(self) -> PacedExploration:
        assert self._exploration is not None
        return PacedExploration(self._exploration, self._max_states, parallel=not self._options.prove)

    def _explore(self, states: int, seconds: float) -> None:
        if self._exploration is not None:
            self._paced.explore(states, seconds)

    def _get_finding(self, check: Check) -> Finding:
        if check in self._small:
            return self._small[check]
        return self._unexplored if self._exploration is None else self._exploration.finding(check)

    def _skip_check(self, check: Check, why: str) -> CheckAnswer:
        return CheckAnswer(
            check, Finding(Status.NOT_CHECKED, reason=why), selected=not self._question.properties
        )

    def _answer(self, check: Check) -> CheckAnswer:
        return CheckAnswer(
            check,
            self._get_finding(check),
            self._attempts.get(check),
            proof=self._proofs.get(check),
            initial_only=is_about_initial_states(check, self._subject.system),
            exhaustive=self._is_exhaustive(check),
        )

    def _is_exhaustive(self, check: Check) -> bool:
        if self._exploration is None or not self._options.prove:  # then the question is only about the model
            return False
        return is_settled_by_exploration(self._exploration, self._subject.system, check)

    @cached_property
    def _search(self) -> InvariantSearch:
        from tlaverify.induction.question.context import QuestionContext
        from tlaverify.search.answers.ask import InvariantSearch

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
            assumes_switches=not self._question.assumed and is_large(self._subject.system),
        )
        context.trials = replace(context.trials, in_series=True)
        return InvariantSearch(
            context,
            explored=self._list_explored_states,
            is_costly=lambda: (
                self._exploration is not None and (self._paced.is_costly or not self._paced.spent)
            ),
            partial=options.partial,
        )

    def _list_explored_states(self) -> list[dict[Symbol, Value]] | None:
        if self._exploration is None or (checker := self._exploration.checker) is None:
            return None
        instance = checker.model.instance
        if instance.replaced or instance.constants.keys() - {*instance.system.constants}:
            return []
        variables = instance.system.variables
        return [dict(zip(variables, s, strict=True)) for s in checker.some_states(_EVIDENCE_STATES)]

    def _solve(self, checks: Sequence[Check], first_states: int) -> None:
        """Explore ``first_states`` states, and search for proofs while the exploration goes on."""
        checks = checks if self._options.prove else ()
        budget = self._options.budget
        if self._question.properties:
            scheduler = Scheduler(_NAMED_BUDGET * budget)
        else:
            scheduler = Scheduler(budget, patience=budget * _PATIENCE, head_start=budget * _HEAD_START)

        def explore() -> None:
            self._explore(first_states, _FIRST_SECONDS)
            # Proofs without lemmas go first.  Many goals also share random walks, which find deep bugs.
            pause(_PROPERTY_DELAY if len(checks) > _FEW_CHECKS else Cost.FULL_PROOF)
            # Named invariants get no further states before they pass.
            seconds = _SECONDS_BEFORE_PASSING if self._question.properties else _EAGER_SECONDS
            while scheduler.searching and self._exploration is not None:
                if not self._paced.advance(self._max_states, self._stretch(seconds)):
                    break

        def rank(seconds: float) -> float:
            return _SEARCH_WEIGHT * seconds / max(1, len(checks))

        scheduler.add(ScheduledJob(explore, shares="states", rank=rank, budgeted=False))
        for check in checks:
            scheduler.add(self._make_job(check, named=len(checks) > 1))
        scheduler.run()
        for check in checks:
            is_true = self._get_finding(check).status in (Status.TRUE_IN_ALL, Status.TRUE_SO_FAR)
            if is_true and check.formula is not None:
                self._attempts.setdefault(check, ProofAttempt(has_begun=False))

    def _is_open(self, check: Check) -> bool:
        """Whether the search has ended without an answer, although the check is true in the model."""
        is_true = self._answer(check).status in (Status.TRUE_IN_ALL, Status.TRUE_SO_FAR)
        return (
            is_true
            and check in self._attempts
            and check not in self._proofs
            and not self._is_unconstrained(check)
            and not self._is_exhaustive(check)
        )

    def _fails_elsewhere(self, check: Check) -> bool:
        """Whether the check is true in the model, and false for other constants."""
        answer = self._answer(check)
        if answer.status is not Status.VIOLATED or answer.finding.violation is not None:
            return False
        return check in self._attempts and not self._is_in_model(check, self._attempts[check])

    def _is_in_model(self, check: Check, attempt: ProofAttempt) -> bool:
        """Whether the search has found a violation that the exploration has yet to reach."""
        return attempt.violation is not None and self._get_finding(check).coverage.has(attempt.violation)

    def _narrow(self, checks: Sequence[Check]) -> None:
        """Search briefly for proofs that assume more about the constants."""
        budget = self._options.budget

        def run(check: Check) -> None:
            from tlaverify.search.answers.narrowing import narrow_check

            finding, failed = self._get_finding(check), self._attempts[check]
            with suppress(DiagnosticError):  # a refusal must not replace the reason that is known
                if attempt := narrow_check(self._search, check, finding, failed, budget):
                    self._record(check, attempt)

        scheduler = Scheduler(_NARROWING_SHARE * budget)
        for check in checks:
            scheduler.add(ScheduledJob(partial(run, check), shares="lemmas"))
        scheduler.run()

    def _make_job(self, check: Check, named: bool) -> ScheduledJob:
        """The search for a proof.  It starts again when the exploration finds a violation.

        named  whether messages begin with the name of the check.
        """
        known = self._get_finding(check).violation

        def follow_exploration() -> None:
            nonlocal known
            if known is None and (known := self._get_finding(check).violation) is not None:
                raise _Refuted
            is_late = get_seconds_spent() > self._options.budget * _NEEDLESS_PROOF_SECONDS
            if is_late and self._options.proof_file is None and self._is_exhaustive(check):
                raise BudgetSpent

        def report_progress(message: str) -> None:
            self._listener.progress(f"{check.name}: {message}" if named else message)

        def run() -> None:
            nonlocal known
            while True:
                known = self._get_finding(check).violation
                if known is not None and not self._needs_explanation(known):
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
        is_proved = any(map(self._is_about_steps, self._proofs))
        return self._options.budget * _PATIENCE if is_proved else 0.0

    def _is_about_steps(self, check: Check) -> bool:
        """Whether the check is ``[][A]_v``.  That often needs no lemma, so it gets an early turn."""
        formula = check.formula and unfold_head(check.formula, self._subject.system.definitions)
        return is_builtin(formula, "[]") and is_builtin(formula.args[0], "[]_")

    def _extend_patience(self) -> float:
        """A temporal property takes longer than an invariant.  That pays once all these are proved."""
        are_proved = all(c in self._proofs for c in self._checks if c.kind is CheckKind.INVARIANT)
        return self._options.budget * _PATIENCE if are_proved else 0.0

    def _await_exploration(self, check: Check, refuted: ProofAttempt) -> None:
        """A violation in the user's own model would be a better answer than one with other constants."""
        if self._get_finding(check).status is Status.TRUE_IN_ALL:
            return
        if not self._is_about_other_behaviours(check):
            self._attempts[check] = refuted  # Ctrl-C must not lose it
        try:
            with suppress(BudgetSpent):
                pause(Cost.FALLBACK)
        except _Refuted:
            self._attempts.pop(check, None)
            raise

    def _needs_explanation(self, violation: Violation) -> bool:
        """Whether a search may show that the fault lies in the model's replacements, or in the fairness."""
        if violation.trace.given or violation.trace.loop is not None:
            return True
        statements = (fact.hypothesis.statement for fact in self._subject.system.assumptions)
        assumed = [statement for statement in statements if isinstance(statement, Term)]
        exploration = self._exploration
        # The trace itself does not depend on a definition that only an ASSUME uses.
        return exploration is not None and exploration.replaced_in(assumed) != exploration.replaced_in(())

    def _attempt(self, check: Check, progress: Callable[[str], None]) -> ProofAttempt:
        """Search for a proof; after a lasso, only for the missing fairness."""

        def is_true_in_model() -> bool:
            return self._get_finding(check).status in (Status.TRUE_IN_ALL, Status.TRUE_SO_FAR)

        finding, budget = self._get_finding(check), self._options.budget
        if self._is_unconstrained(check):
            return ProofAttempt(refused=(Diagnostic("weak-check", subscript_problem(self._subject.system)),))
        if check.kind is CheckKind.PROPERTY:
            from tlaverify.search.answers.properties import PropertySearch

            return PropertySearch(self._search, check, finding, budget, progress).attempt()
        if check.formula is None or finding.status is Status.VIOLATED:
            formula = check.formula or builtin("ENABLED", self._subject.system.next)
            seconds = _BRIEF_SECONDS if check.formula is None else _EXPLANATION_SECONDS
            attempt = ProofAttempt()
            # An error, such as an ASSUME that no small constants satisfy, must not hide a violation.
            ignored = [DiagnosticError] if finding.status is Status.VIOLATED else []
            with limit_seconds(budget * seconds), suppress(*ignored):
                attempt = self._search.attempt(check.name, formula, budget, lambda: False, lambda _: None)
            return attempt if attempt.proved else ProofAttempt(interrupted=attempt.interrupted)
        if finding.coverage.states:
            self._listener.progress(f"{check.name} is {finding.phrase}; looking for a proof")
        return self._search.attempt(check.name, check.formula, budget, is_true_in_model, progress)

    def _record(self, check: Check, attempt: ProofAttempt) -> None:
        """Keep the result of a search."""
        if attempt.violation is not None and self._is_about_other_behaviours(check):
            attempt = ProofAttempt(interrupted=attempt.interrupted)
        if attempt.proved:
            note_progress()
            assumed = [formula for _, formula in attempt.assumptions]
            fixed = list_fixed_sizes(self._subject.system, assumed)
            attempt = replace(attempt, fixed_sizes=fixed, guesses=list_guesses(attempt.assumptions))
            self._proofs[check] = (
                Proof() if self._exploration is None else self._exploration.proof(check, assumed)
            )
        if check.formula is not None or attempt.proved:
            self._attempts[check] = attempt
        # More states may still explain a failure, and SYMMETRY or VIEW may hide a violation in the model.
        may_follow = self._get_finding(check).coverage.reductions or self._is_in_model(check, attempt)
        if attempt.proved or (attempt.violation is not None and not may_follow):
            self._announce(check)
            self._warn(self._search.list_warnings(attempt))
        if attempt.interrupted:
            raise KeyboardInterrupt

    def _is_unconstrained(self, check: Check) -> bool:
        """Whether an invariant reads a variable that a stuttering step may change.  No lemma helps then."""
        if check.kind is not CheckKind.INVARIANT or check.formula is None:
            return False
        system = self._subject.system
        return not set(variables_in(check.formula, system.definitions)).isdisjoint(outside_subscript(system))

    def _is_about_other_behaviours(self, check: Check) -> bool:
        """Whether the configuration replaces temporal parts, which the search for a proof ignores."""
        model, terms = self._subject.model, (self._subject.system.specification, check.formula)
        return model is not None and any(model.replaces_temporal(t) for t in terms if t is not None)

    def _check_small(self, check: Check) -> None:
        """Explore small instances for a property that has no answer, and of which the model says nothing."""
        answer = self._answer(check)
        if (
            check.kind not in (CheckKind.INVARIANT, CheckKind.PROPERTY)
            or answer.status is not Status.NOT_CHECKED
            or answer.proof is not None
        ):
            return
        if answer.violation is not None or answer.finding.coverage.states or INITIAL in self._list_problems():
            return
        if (not self._options.prove and self._subject.model is not None) or self._is_about_other_behaviours(
            check
        ):
            return
        self._listener.status("exploring small instances")
        limit = min(int(_SMALL_STATES * self._options.budget), self._max_states)
        (finding,) = check_small_instances(
            self._search.context.get_system(), [check], max(limit, _STATES_BEFORE_NAMED_PROOFS)
        )
        if self._subject.model is None:
            self._small[check] = finding
        elif finding.coverage.states:
            self._small[check] = replace(finding, model_refused=answer.finding.reason)
        if finding.violation is not None:
            self._listener.violated(CheckAnswer(check, finding))

    def _test_assertions(self) -> None:
        """Without a model, look for a failed Assert in small instances."""
        invariants = [c.formula for c in self._checks if c.kind is CheckKind.INVARIANT and c.formula]
        if not calls_assert(self._subject.system, invariants):
            return
        limit = min(_STATES_BEFORE_PROOFS, self._max_states)
        finding = sample_assertions(self._search.context.get_system(), invariants, limit)
        if finding.status is Status.VIOLATED:
            self._vacuity[ASSERTIONS] = finding
            self._listener.violated(CheckAnswer(ASSERTIONS, finding))
        else:
            self._warn([note_sample(finding)])

    def _check_vacuity(self) -> None:
        """Say so if the proofs may be about a specification that does nothing."""
        from tlaverify.explain.vacuity.dead_actions import idle_actions

        system = next(a.problem.system for a in self._attempts.values() if a.proved and a.problem is not None)
        explored = self._exploration is not None and self._exploration.coverage.states
        if not explored and INITIAL not in self._list_problems():
            vacuity = VacuityCheck(self._prover.options, self._prover.pool, resources=self._options.resources)
            found = vacuity.check(None, system, may_need_fairness((c.formula for c in self._proofs), system))
            if found and found.is_evidence:
                finding = Finding(Status.NOT_CHECKED, reason=found.reason, hints=(found.hint,))
                self._vacuity[found.lacking] = finding
            elif found:
                self._warn([found.describe(system.name, system.place)])
        if INITIAL not in self._list_problems():
            self._warn(tuple(idle_actions(system)))

    def _announce(self, check: Check) -> None:
        if check not in self._announced:
            self._announced.add(check)
            self._listener.answered(self._answer(check))

    def _warn(self, warnings: Sequence[Diagnostic]) -> None:
        for warning in warnings:
            if warning not in self._warnings:
                self._warnings.append(warning)
                self._listener.warned(warning)
