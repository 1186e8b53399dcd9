"""Answer a question: explore the TLC model for all checks at once, and search for a proof of each."""

import time
from collections.abc import Iterator, Sequence
from typing import Final

from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.prove import Prover
from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.question.assertions import calls_assert, note_sample, sample_assertions
from tlaverify.induction.question.pacing import RUN_SECONDS, open_exploration
from tlaverify.induction.question.subject import Question, read_subject
from tlaverify.kernel.structs import replace
from tlaverify.models.modelcheck.decision import contradiction
from tlaverify.models.modelcheck.exploration import Exploration, ExplorationListener
from tlaverify.models.modelcheck.instances import check_small_instances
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
)
from tlaverify.search.answers.answer import CheckAnswer, InferReport, RefusedAttempt, RefutedAttempt
from tlaverify.search.answers.findings import RunFindings
from tlaverify.search.answers.jobs import EAGER_SECONDS, SECONDS_BEFORE_PASSING, ProofJobs
from tlaverify.search.answers.options import InferOptions, Listener
lazy from tlaverify.explain.vacuity.dead_actions import idle_actions
lazy from tlaverify.search.answers.errors import excludes_errors

_STATES_BEFORE_PROOFS: Final = 5_000
"""Exploring this many states takes about as long as a proof without lemmas."""
_STATES_BEFORE_NAMED_PROOFS: Final = 500
"""The same if only named invariants are asked for."""
_SMALL_MODEL_SECONDS: Final = 0.3
"""A circuit that excludes such values takes about as long, so a smaller model is explored to its end."""
_NAMED_SECONDS: Final = 2.0
"""A user who names invariants waits for those, so the search for other errors ends sooner."""
_UNREDUCED_STATES: Final = 120_000
"""The states in which to look for a violation that SYMMETRY or VIEW hides, if a search suggests one.

A reduction saves a large factor, so this needs many.
"""
_SMALL_STATES: Final = 10_000
"""The states to explore in a small instance, at budget 1.  They take about a second."""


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
    known = RunFindings(question, subject, options, listener or Listener())
    return _Session(known, workspace, prover).report()


class _Session:
    def __init__(self, known: RunFindings, workspace: Workspace, prover: Prover) -> None:
        self._known, self._workspace, self._prover = known, workspace, prover
        self._question, self._subject = known.question, known.subject
        self._options, self._listener = known.options, known.listener
        self._jobs = ProofJobs(known, workspace, prover)

    def report(self) -> InferReport:
        started, interrupted = time.perf_counter(), False
        try:
            self._run()
        except KeyboardInterrupt:
            interrupted = True
        for check in self._known.attempts:
            self._known.announce(check)
        problems = self._known.list_problems()
        faults = [check for check in problems if check in (ASSERTIONS, EVALUATION)]
        answers = (
            *(CheckAnswer(check, finding) for check, finding in problems.items() if check not in faults),
            *map(self._known.answer, self._known.checks),
            *(CheckAnswer(check, problems[check]) for check in faults),
            *(self._skip_check(check, why) for check, why in self._subject.skipped if check not in faults),
        )
        self._known.warn(() if self._known.exploration is None else self._known.exploration.warnings)
        self._known.warn([contradiction(answer.check) for answer in answers if answer.decision.contradictory])
        seconds = time.perf_counter() - started
        return InferReport(
            self._question,
            self._subject,
            answers,
            warnings=tuple(self._known.warnings),
            interrupted=interrupted,
            seconds=seconds,
            unfinished=tuple(self._list_unfinished(answers)) if interrupted else (),
        )

    def _list_unfinished(self, answers: Sequence[CheckAnswer]) -> Iterator[tuple[str, str]]:
        for answer in answers if "search" in vars(self._jobs) else ():  # creating the search takes time
            is_cut = answer.attempt is None or answer.attempt.interrupted
            formula = answer.check.formula if is_cut and not (answer.holds or answer.violation) else None
            if formula is not None and (reason := self._jobs.search.describe_progress(formula)):
                yield answer.check.name, reason

    def _run(self) -> None:
        known, jobs, began = self._known, self._jobs, get_seconds_spent()
        known.warn(self._subject.warnings)
        self._open_model()
        if known.list_problems().get(ASSUMPTIONS, known.unexplored).status is Status.VIOLATED:
            return
        invariants = [c for c in known.checks if c.kind is CheckKind.INVARIANT]
        only_named = self._question.properties and len(invariants) == len(known.checks)
        first = _STATES_BEFORE_NAMED_PROOFS if only_named else _STATES_BEFORE_PROOFS
        jobs.solve([*invariants, *(c for c in known.checks if c.kind is CheckKind.PROPERTY)], first)

        # An early proof must not hide an error in the model, and the model's own trace is the best one.
        is_answered = known.has_failed() and not known.list_awaiting_states()
        lacks_own_trace = any(map(known.is_refuted_by_search, known.checks))
        if may_fail := lacks_own_trace or not (is_answered or self._excludes_errors()):
            known.explore(known.max_states, known.stretch(_NAMED_SECONDS if only_named else EAGER_SECONDS))
        jobs.release_traces()
        jobs.narrow([c for c in known.checks if known.is_open(c) or known.fails_elsewhere(c)])
        jobs.settle_for_model(list(filter(known.is_open, known.checks)))
        self._offer_withheld()

        cannot_pass = known.has_failed() or known.must_stay_open()
        may_pass = not cannot_pass and not any(map(known.is_violated, known.checks))
        if may_pass and may_fail and known.exploration is not None:
            known.paced.explore_before_passing(known.max_states, 0 if only_named else SECONDS_BEFORE_PASSING)
        if not cannot_pass and self._needs_proof_of_no_deadlock():
            jobs.solve([DEADLOCK], first)
        if known.exploration is not None:
            self._finish_exploration(known.exploration, get_seconds_spent() - began)
        for check in known.checks:
            self._check_small(check)
        if known.exploration is None:
            self._test_assertions()
        if known.proofs:
            self._check_vacuity()

    def _offer_withheld(self) -> None:
        """Offer the ASSUMEs that may help an open check, or that exclude a violation with other constants."""
        failed = (self._known.attempts[c] for c in filter(self._known.fails_elsewhere, self._known.checks))
        refuting = [a.violation.trace.instance.constants for a in failed if a.violation]
        is_open = any(map(self._known.is_open, self._known.checks))
        if is_open or refuting:
            self._known.warn(self._jobs.search.context.constants.offer_withheld(() if is_open else refuting))

    def _excludes_errors(self) -> bool:
        """Whether proofs cover all invariants, and show that no further state has an evaluation error."""
        known = self._known
        checks = [check for check in known.checks if check != DEADLOCK]
        covered = [c for c, proof in known.proofs.items() if c.kind is CheckKind.INVARIANT and not proof.gap]
        if not covered or set(checks) != set(covered):
            return False
        known.explore(known.max_states, _SMALL_MODEL_SECONDS)
        if known.exploration is None or not known.paced.is_unfinished():
            return False
        attempts = (known.attempts[check] for check in checks)
        graphs = (attempt.checked.proof.graph for attempt in attempts if attempt.proved)
        proved = dict.fromkeys(row.formula for graph in graphs for row in graph.rows.values())
        formulas = [check.formula for check in checks if check.formula]
        return excludes_errors(known.exploration, proved, formulas, self._prover.pool)

    def _finish_exploration(self, exploration: Exploration, spent: float) -> None:
        """Explore for the checks that no proof covers, with what the searches have left of the budget."""
        options, paced = self._options, self._known.paced
        limit = self._known.max_states
        if options.max_states is None and options.prove:
            seconds = paced.spent + self._known.stretch(RUN_SECONDS) - spent
            while self._known.list_awaiting_states() and not self._known.must_stay_open():
                if not paced.advance(limit, seconds):
                    break
            limit = paced.limit
        if any(isinstance(a, RefutedAttempt | RefusedAttempt) for a in self._known.attempts.values()):
            exploration.explore_unreduced(min(_UNREDUCED_STATES, limit))
        exploration.finish(limit, self._known.proofs)
        self._known.warn(paced.list_notes() if limit < self._known.max_states else ())

    def _open_model(self) -> None:
        listener = ExplorationListener(
            lambda check, finding: self._listener.violated(CheckAnswer(check, finding)), self._listener.status
        )
        opened = open_exploration(
            self._question,
            replace(self._subject, checks=self._known.checks),
            self._workspace,
            self._options.roots,
            listener,
            resources=self._options.resources,
        )
        self._known.exploration, self._known.unexplored = opened.exploration, opened.unexplored
        self._known.warn(opened.warnings)

    def _needs_proof_of_no_deadlock(self) -> bool:
        exploration = self._known.exploration
        if exploration is None or (checker := exploration.checker) is None:
            return False
        return checker.is_open(DEADLOCK) and checker.needs_states and not exploration.proof(DEADLOCK, ()).gap

    def _skip_check(self, check: Check, why: str) -> CheckAnswer:
        return CheckAnswer(
            check, Finding(Status.NOT_CHECKED, reason=why), selected=not self._question.properties
        )

    def _check_small(self, check: Check) -> None:
        """Explore small instances for a property that has no answer, and of which the model says nothing."""
        answer = self._known.answer(check)
        is_property = check.kind in (CheckKind.INVARIANT, CheckKind.PROPERTY)
        has_answer = answer.status is not Status.NOT_CHECKED or answer.proof is not None or answer.violation
        if not is_property or has_answer or answer.finding.coverage.states:
            return
        if not self._options.prove and self._subject.model is not None:  # the question is about the model
            return
        if INITIAL in self._known.list_problems() or self._known.is_about_other_behaviours(check):
            return
        self._listener.status("exploring small instances")
        limit = min(int(_SMALL_STATES * self._options.budget), self._known.max_states)
        (finding,) = check_small_instances(
            self._jobs.search.context.get_system(), [check], max(limit, _STATES_BEFORE_NAMED_PROOFS)
        )
        if self._subject.model is None:
            self._known.small[check] = finding
        elif finding.coverage.states:
            self._known.small[check] = replace(finding, model_refused=answer.finding.reason)
        if finding.violation is not None:
            self._listener.violated(CheckAnswer(check, finding))

    def _test_assertions(self) -> None:
        """Without a model, look for a failed Assert in small instances."""
        invariants = [c.formula for c in self._known.checks if c.kind is CheckKind.INVARIANT and c.formula]
        if not calls_assert(self._subject.system, invariants):
            return
        limit = min(_STATES_BEFORE_PROOFS, self._known.max_states)
        finding = sample_assertions(self._jobs.search.context.get_system(), invariants, limit)
        if finding.status is Status.VIOLATED:
            self._known.vacuity[ASSERTIONS] = finding
            self._listener.violated(CheckAnswer(ASSERTIONS, finding))
        else:
            self._known.warn([note_sample(finding)])

    def _check_vacuity(self) -> None:
        """Say so if the proofs may be about nothing, or about a specification that does nothing."""
        known = self._known
        proofs = {check: attempt for check, attempt in known.attempts.items() if attempt.proved}
        assert self._jobs.premises is not None
        for check, proof in proofs.items():
            self._jobs.premises.finish(check, proof)
        if INITIAL not in known.list_problems():
            system = next(proof.problem.system for proof in proofs.values() if proof.problem is not None)
            known.warn(tuple(idle_actions(system)))
