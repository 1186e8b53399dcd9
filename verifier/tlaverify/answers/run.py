"""Answer a question: explore the TLC model for all checks at once, and prove the invariants in between.

Exploration and proofs take turns in one process, at points that depend on numbers of states only.  So what is
found depends neither on time nor on the number of jobs.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from heapq import heappop, heappush
from itertools import count
from pathlib import Path
from typing import TYPE_CHECKING, Final

from tlaverify.answers.answer import CheckAnswer, InferReport, ProofAttempt
from tlaverify.answers.subject import Question, Subject, read_subject, replaced_in_instances
from tlaverify.evaluate.values import Value
from tlaverify.infer.problem.additions import open_module
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.hypotheses import rename
from tlaverify.kernel.term import Symbol, builtin
from tlaverify.modelcheck.checker import ModelChecker
from tlaverify.modelcheck.instances import check_small_instances, evaluate_assumptions, lacks_initial_state
from tlaverify.modelcheck.reduction import without_large_symmetry
from tlaverify.modelcheck.results import (
    ASSERTIONS,
    ASSUMPTIONS,
    DEADLOCK,
    EVALUATION,
    INITIAL,
    MODEL,
    Check,
    CheckKind,
    Coverage,
    Finding,
    Status,
)
from tlaverify.session.prove import Prover
from tlaverify.session.workspace import Workspace
from tlaverify.systems.read import in_module

if TYPE_CHECKING:
    from tlaverify.answers.ask import InvariantSearch
    from tlaverify.infer.certify.check import Checked
    from tlaverify.proofs.draft import Draft

MAX_STATES: Final = 1_000_000
_STATES_BEFORE_PROOFS: Final = 120_000
"""Exploring this many states takes about as long as a search for a proof that fails."""
_STATES_BEFORE_NAMED_PROOFS: Final = 500
"""The same if only named invariants are asked for.  The others follow as soon as a proof is slow."""
_SMALL_STATES: Final = 10_000
"""The states to explore in a small instance, at budget 1."""
_EVIDENCE_STATES: Final = 3_000
"""The number of the model's states in which the search tests each lemma."""
_STATES_PER_WALK_STEP: Final = 50
_BRIEF_BUDGET: Final = 0.05
"""The part of the budget for a proof of freedom from deadlock, or of an invariant that the model violates."""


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
    budget      multiplies the limits of the search for lemmas; the prover has its own budget.
    max_states  the number of states after which only random walks follow.
    prove       whether to search for proofs, or only to explore the model.
    partial     whether an attempt that fails gets the text of its unfinished proof.
    proof_file  where the module with the proof would stand; it is not written.  None: beside the module.
    complete    searches proofs of the open steps of a proof; returns them by the steps' ids, or None.
    """

    roots: tuple[Path, ...] = ()
    budget: float = 1.0
    max_states: int = MAX_STATES
    proof_file: Path | None = None
    complete: Callable[[Checked], Mapping[str, Draft] | None] = lambda _: None
    prove: bool = True
    partial: bool = False


def answer_question(
    question: Question, prover: Prover, options: InferOptions | None = None, listener: Listener | None = None,
    workspace: Workspace | None = None,
) -> InferReport:
    """Answer every check of the question.  Prints nothing, and writes no file.

    A KeyboardInterrupt, also from a callback, ends the run; the report then has what is known so far.
    Raises DiagnosticError if an input cannot be read, or if the assumptions are contradictory.
    """
    options, workspace = options or InferOptions(), workspace or Workspace()
    subject = read_subject(question, workspace, options.roots)
    return answer_subject(question, subject, workspace, prover, options, listener or Listener())


def answer_subject(
    question: Question, subject: Subject, workspace: Workspace, prover: Prover, options: InferOptions,
    listener: Listener,
) -> InferReport:
    """Like ``answer_question``, for a subject that has been read. Its checks need not be the question's."""
    return _Session(question, subject, workspace, prover, options, listener).report()


class _Refuted(Exception):
    """The exploration has violated the invariant whose proof is being searched."""


class _Session:
    def __init__(
        self, question: Question, subject: Subject, workspace: Workspace, prover: Prover,
        options: InferOptions, listener: Listener,
    ) -> None:
        self._question, self._subject, self._workspace = question, subject, workspace
        self._prover, self._options, self._listener = prover, options, listener
        self._checks = subject.checks or ((EVALUATION,) if subject.system.variables else ())
        self._explorer: ModelChecker | None = None
        self._unexplored = Finding(Status.NOT_CHECKED, reason="interrupted")
        """The finding of every check as long as there is no explorer."""
        self._premises: dict[Check, Finding] = {}
        """The findings about the model, its ASSUMEs and its initial states, where they need mention."""
        self._explored = False
        self._small: dict[Check, Finding] = {}
        self._faults: dict[Check, None] = {}
        self._attempts: dict[Check, ProofAttempt] = {}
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
        named = bool(self._question.properties)
        answers = (
            *(CheckAnswer(check, finding) for check, finding in self._premises.items()),
            *map(self._answer, self._checks),
            *(replace(self._answer(c), selected=not named) for c in self._faults if c not in self._checks),
            *(CheckAnswer(check, Finding(Status.NOT_CHECKED, reason=why), selected=not named)
              for check, why in self._subject.skipped if check not in self._faults),
        )
        seconds = time.perf_counter() - started
        return InferReport(
            self._question, self._subject, answers, tuple(self._warnings), interrupted, seconds
        )

    def _run(self) -> None:
        self._warn(self._subject.warnings)
        self._open_model()
        if ASSUMPTIONS in self._premises and self._premises[ASSUMPTIONS].status is Status.VIOLATED:
            return
        invariants = [c for c in self._checks if c.kind is CheckKind.INVARIANT]
        only_named = self._question.properties and len(invariants) == len(self._checks)
        self._explore(_STATES_BEFORE_NAMED_PROOFS if only_named else _STATES_BEFORE_PROOFS)
        self._prove([*invariants, *(c for c in self._checks if c.kind is CheckKind.PROPERTY)])
        explorer = self._explorer
        unsettled = explorer is not None and explorer.is_open(DEADLOCK) and explorer.needs_states
        if unsettled and self._proof_covers_model(DEADLOCK):
            self._prove([DEADLOCK])
        self._explore_all()
        for check in self._checks:
            self._check_small(check)
        self._check_replacements()
        if any(attempt.proved for attempt in self._attempts.values()):
            self._check_vacuity()

    def _open_model(self) -> None:
        """Make the explorer, unless the configuration's constants are not those of the question."""
        model, system = self._subject.model, self._subject.system
        if model is None:
            self._unexplored = Finding(Status.NOT_CHECKED, reason="there is no TLC configuration")
            return
        coverage = Coverage(model.name)
        try:
            configured = model.finite(system)
        except DiagnosticError as error:
            self._unexplored = Finding(Status.NOT_CHECKED, coverage, reason=error.diagnostics[0].message)
            if self._question.properties:
                self._warn([replace(d, severity="warning") for d in error.diagnostics])
            else:
                self._premises[MODEL] = self._unexplored
            return
        finite = without_large_symmetry(configured)
        if finite is not configured:
            message = f"SYMMETRY of {model.name} is not used, because it has too many permutations"
            self._warn(
                [Diagnostic("configuration", message, severity="note", notes=("TLC counts fewer states",))]
            )
        instance = finite.instance
        stated = evaluate_assumptions(instance, (a.hypothesis for a in instance.system.assumptions))
        if stated.false:
            self._premises[ASSUMPTIONS] = Finding(Status.VIOLATED, coverage, None, stated.false, stated.place)
            self._unexplored = Finding(Status.NOT_CHECKED, coverage, reason="an ASSUME is false")
            return
        if (unknown := (*stated.undecided, *stated.about_run)) and not self._question.properties:
            why = f"it is not known whether {' and '.join(unknown)}"
            self._premises[ASSUMPTIONS] = Finding(Status.NOT_CHECKED, coverage, reason=why)
        elif not system.variables:
            self._premises[ASSUMPTIONS] = Finding(Status.TRUE_IN_ALL, coverage)
        file = Path(system.module.path)
        wider, added = open_module(self._workspace, file, self._options.roots, self._question.assumed, ())
        facts = (a.hypothesis for a in in_module(system, wider).assumptions)
        assumed = evaluate_assumptions(
            instance, (rename(h, "", h.place) for h in facts if h.name in added.assumed)
        )
        if assumed.false:
            why = (
                f"the constants in {model.name} do not fit: {assumed.false.replace('ASSUME', '--assume', 1)}"
            )
            self._unexplored = Finding(Status.NOT_CHECKED, coverage, reason=why)
            if not self._question.properties:  # a proof under this assumption says nothing of the model
                self._premises[MODEL] = self._unexplored
            return
        self._explorer = ModelChecker(
            finite, self._checks, (*stated.undecided, *assumed.undecided), self._violated,
            lambda states: self._listener.status(f"exploring the model in {model.name}: {states} states"),
        )
        if ignored := " and ".join(self._explorer.ignored):
            message = f"{ignored} of {model.name} is not used, because a liveness property is checked"
            why = "TLC uses it, and may then miss a violation or report one that does not exist"
            self._warn([Diagnostic("configuration", message, severity="warning", notes=(why,))])

    def _violated(self, check: Check, finding: Finding) -> None:
        if check in (ASSERTIONS, EVALUATION):
            self._faults[check] = None
        self._listener.violated(CheckAnswer(check, finding))

    def _explore(self, states: int) -> None:
        if self._explorer is None:
            return
        self._explorer.explore(min(states, self._options.max_states))
        coverage = self._explorer.coverage
        if coverage.complete and not coverage.states:
            why = "the model has none, so it satisfies every property"
            self._premises[INITIAL] = Finding(Status.NOT_CHECKED, coverage, reason=why)

    def _explore_all(self) -> None:
        """Explore the model up to the limit, and then by random walks. A second call does nothing."""
        if self._explorer is not None and not self._explored:
            self._explored = True
            self._explore(self._options.max_states)
            self._explorer.walk(self._options.max_states // _STATES_PER_WALK_STEP)

    def _finding(self, check: Check) -> Finding:
        if check in self._small:
            return self._small[check]
        return self._unexplored if self._explorer is None else self._explorer.finding(check)

    def _answer(self, check: Check) -> CheckAnswer:
        return CheckAnswer(check, self._finding(check), self._attempts.get(check))

    @cached_property
    def _search(self) -> InvariantSearch:
        from tlaverify.answers.ask import InvariantSearch

        options, listener = self._options, self._listener
        return InvariantSearch(
            self._question, self._subject, self._workspace, self._prover, options.roots, options.proof_file,
            options.complete, listener.status, self._explored_states, options.partial,
        )

    def _explored_states(self) -> list[dict[Symbol, Value]] | None:
        if self._explorer is None:
            return None
        instance = self._explorer.model.instance
        if instance.replaced or instance.constants.keys() - {*instance.system.constants}:
            return []
        variables = instance.system.variables
        return [dict(zip(variables, s, strict=True)) for s in self._explorer.some_states(_EVIDENCE_STATES)]

    def _prove(self, checks: Sequence[Check]) -> None:
        """Search for proofs in turns, the cheapest first, so that a hard check delays no easy one."""
        if not self._options.prove:
            return
        order = count()
        waiting = [(0, next(order), self._proving(check, len(checks) > 1)) for check in checks]
        while waiting:
            *_, turns = heappop(waiting)
            with suppress(StopIteration, _Refuted):
                heappush(waiting, (next(turns), next(order), turns))

    def _proving(self, check: Check, named: bool) -> Iterator[int]:
        """Search for a proof, unless a behaviour of the specification itself violates the check.

        After a lasso, it searches only for the missing fairness.

        named  whether messages begin with the name of the check.
        """

        def stop_if_refuted() -> None:
            violation = self._finding(check).violation
            if violation is not None and not violation.trace.given and violation.trace.loop is None:
                raise _Refuted

        def true_in_model() -> bool:
            self._explore(_STATES_BEFORE_PROOFS)
            stop_if_refuted()
            return self._finding(check).status in (Status.TRUE_IN_ALL, Status.TRUE_SO_FAR)

        def progress(message: str) -> None:
            self._listener.progress(f"{check.name}: {message}" if named else message)

        stop_if_refuted()
        finding, budget = self._finding(check), self._options.budget
        if check.kind is CheckKind.PROPERTY:
            from tlaverify.answers.properties import FIRST_TURN, PropertySearch

            yield FIRST_TURN
            self._explore_all()  # so that no violation waits for this search
            search = PropertySearch(self._search, check, self._finding(check), budget, progress)
            attempt = yield from search.attempt()
        elif check.formula is None or finding.status is Status.VIOLATED:
            formula = check.formula or builtin("ENABLED", self._subject.system.next)
            attempt = self._search.attempt_briefly(check.name, formula, _BRIEF_BUDGET * budget)
        else:
            if finding.coverage.states:
                self._listener.progress(f"{check.name} is {finding.phrase}; looking for a proof")
            attempt = yield from self._search.attempt(
                check.name, check.formula, budget, true_in_model, progress
            )
        if attempt.violation is not None and self._is_about_other_behaviours(check):
            attempt = ProofAttempt(interrupted=attempt.interrupted)
        if check.formula is not None or attempt.proved:
            self._attempts[check] = attempt
        if attempt.proved and self._explorer is not None and self._proof_covers_model(check):
            self._explorer.settle(check)
        if attempt.proved or attempt.violation is not None:  # more states may still explain a failure
            self._announce(check)
            self._warn(self._search.warnings(attempt))
        if attempt.interrupted:
            raise KeyboardInterrupt

    def _is_about_other_behaviours(self, check: Check) -> bool:
        """Whether the configuration replaces temporal parts, which the search for a proof ignores."""
        model, terms = self._subject.model, (self._subject.system.specification, check.formula)
        return model is not None and any(model.replaces_temporal(t) for t in terms if t is not None)

    def _proof_covers_model(self, check: Check) -> bool:
        """Whether the model gives the specification and the check the meaning that they have in a proof."""
        assert self._explorer is not None
        replaced = self._explorer.model.replaced_in([check.formula] if check.formula else [])
        return not replaced and not any(w.code == "two-readings" for w in self._subject.warnings)

    def _check_replacements(self) -> None:
        """Say so if TLC reads the model otherwise, or if neither a proof nor the exploration covers it."""
        if self._explorer is None or self._question.properties:
            return
        coverage = self._explorer.coverage
        for warning in replaced_in_instances(self._subject.model) if self._subject.model else ():
            why = f"TLC would check another model: {warning.message}"
            self._premises.setdefault(MODEL, Finding(Status.NOT_CHECKED, coverage, reason=why))
        proved = [check for check, attempt in self._attempts.items() if attempt.proved]
        for check in proved:
            finding = self._finding(check)
            failure = coverage.stopped or (finding.reason if finding.status is Status.NOT_CHECKED else "")
            if (failure or finding.status is Status.NOT_CHECKED) and not self._proof_covers_model(check):
                why = f"it differs from the specification of the proofs, and {failure}"
                self._premises.setdefault(MODEL, Finding(Status.NOT_CHECKED, coverage, reason=why))

    def _check_small(self, check: Check) -> None:
        """Explore small instances for a property that has no answer, and of which the model says nothing."""
        answer = self._answer(check)
        if (
            check.kind not in (CheckKind.INVARIANT, CheckKind.PROPERTY)
            or answer.status is not Status.NOT_CHECKED
        ):
            return
        if answer.violation is not None or answer.finding.coverage.states or INITIAL in self._premises:
            return
        if (not self._options.prove and self._subject.model is not None) or self._is_about_other_behaviours(
            check
        ):
            return
        self._listener.status("exploring small instances")
        limit = min(int(_SMALL_STATES * self._options.budget), self._options.max_states)
        finding = check_small_instances(self._search.system(), check, max(limit, _STATES_BEFORE_NAMED_PROOFS))
        if self._subject.model is None:
            self._small[check] = finding
        elif finding.coverage.states:
            self._small[check] = replace(finding, model_refused=answer.finding.reason)
        if finding.violation is not None:
            self._listener.violated(CheckAnswer(check, finding))

    def _check_vacuity(self) -> None:
        """Say so if the proofs may be about a specification that does nothing."""
        from tlaverify.explain.vacuity.dead_actions import idle_actions

        system = next(a.problem.system for a in self._attempts.values() if a.proved and a.problem is not None)
        explored = self._explorer is not None and self._explorer.coverage.states
        if not explored and INITIAL not in self._premises and lacks_initial_state(system):
            why = "none was found in small instances, so the proofs may be about no behaviour"
            self._premises[INITIAL] = Finding(Status.NOT_CHECKED, reason=why)
        if INITIAL not in self._premises:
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
