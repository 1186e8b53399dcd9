"""What a run knows about each check so far: from the exploration, and from the searches.

An exploration settles a check only if it has seen every behaviour of the specification.
"""

from collections.abc import Sequence
from functools import cached_property

from tlaverify.induction.question.pacing import PacedExploration, has_assertions
from tlaverify.induction.question.subject import Question, Subject
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.premise import UNEXAMINED, PremiseFindings
from tlaverify.kernel.term import Bind, Binder, Num, Str, Term, is_builtin
from tlaverify.models.modelcheck.decision import Proof
from tlaverify.models.modelcheck.exploration import MAX_STATES, Exploration
from tlaverify.models.modelcheck.results import (
    ASSERTIONS,
    DEADLOCK,
    EVALUATION,
    Check,
    CheckKind,
    Finding,
    Status,
)
from tlaverify.models.modelcheck.warnings import is_about_initial_states, outside_subscript, subscript_problem
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.answers.answer import CheckAnswer, ProofAttempt
from tlaverify.search.answers.options import InferOptions, Listener

_DETERMINATE_MODULES = ("Sequences", "FiniteSets")
"""The choices in these modules, as in Cardinality, have a single result."""


class RunFindings:
    """``small`` has the findings of small instances, and ``proofs`` says what each proof covers."""

    def __init__(
        self, question: Question, subject: Subject, options: InferOptions, listener: Listener
    ) -> None:
        self.question, self.subject, self.options, self.listener = question, subject, options, listener
        self.checks = subject.checks or ((EVALUATION,) if subject.system.variables else ())
        self.max_states = MAX_STATES if options.max_states is None else options.max_states
        self.exploration: Exploration | None = None
        self.unexplored = Finding(Status.NOT_CHECKED, reason="interrupted")
        """The finding of every check as long as there is no exploration."""
        self.vacuity: dict[Check, Finding] = {}
        """What small instances show about the specification as a whole."""
        self.small: dict[Check, Finding] = {}
        self.attempts: dict[Check, ProofAttempt] = {}
        self.proofs: dict[Check, Proof] = {}
        self.premises: dict[Check, PremiseFindings] = {}
        self._announced: set[Check] = set()
        self.warnings: list[Diagnostic] = []

    def list_problems(self) -> dict[Check, Finding]:
        return self.vacuity | ({} if self.exploration is None else self.exploration.problems())

    @cached_property
    def paced(self) -> PacedExploration:
        assert self.exploration is not None
        return PacedExploration(self.exploration, self.max_states, parallel=not self.options.prove)

    def explore(self, states: int, seconds: float) -> None:
        if self.exploration is not None:
            self.paced.explore(states, seconds)

    def stretch(self, seconds: float) -> float:
        """A larger budget buys more states.  A smaller one only shortens the searches, so it hides no bug."""
        return max(1, self.options.budget) * seconds

    def get_finding(self, check: Check) -> Finding:
        if check in self.small:
            return self.small[check]
        return self.unexplored if self.exploration is None else self.exploration.finding(check)

    def answer(self, check: Check) -> CheckAnswer:
        return CheckAnswer(
            check,
            self.get_finding(check),
            self.attempts.get(check),
            proof=self.proofs.get(check),
            initial_only=is_about_initial_states(check, self.subject.system),
            exhaustive=self.is_exhaustive(check),
            premise=self.premises.get(check, UNEXAMINED),
        )

    def is_exhaustive(self, check: Check) -> bool:
        if self.exploration is None or not self.options.prove:  # then the question is only about the model
            return False
        return _is_settled_by_exploration(self.exploration, self.subject.system, check)

    def is_true_in_model(self, check: Check) -> bool:
        return self.get_finding(check).status in (Status.TRUE_IN_ALL, Status.TRUE_SO_FAR)

    def is_violated(self, check: Check) -> bool:
        return self.get_finding(check).status is Status.VIOLATED

    def is_open(self, check: Check) -> bool:
        """Whether the search has ended without an answer, although the check is true in the model."""
        is_true = self.answer(check).status in (Status.TRUE_IN_ALL, Status.TRUE_SO_FAR)
        has_ended = check in self.attempts and check not in self.proofs
        return is_true and has_ended and not self.is_unconstrained(check) and not self.is_exhaustive(check)

    def is_refuted_by_search(self, check: Check) -> bool:
        """Whether a search has found a violation, and the exploration has not."""
        if check not in self.attempts or self.get_finding(check).violation is not None:
            return False
        return self.answer(check).status is Status.VIOLATED

    def fails_elsewhere(self, check: Check) -> bool:
        """Whether the check is true in the model, and false for other constants."""
        if not self.is_refuted_by_search(check):
            return False
        violation = self.attempts[check].violation
        return violation is None or not self.get_finding(check).coverage.has(violation)

    def must_stay_open(self) -> bool:
        """Whether a check needs a proof that was not found.  More states cannot make it pass."""
        if any(map(self._awaits_violation, self.checks)):
            return False
        return bool(self.subject.system.constants) and any(map(self.is_open, self.checks))

    def _awaits_violation(self, check: Check) -> bool:
        """Whether the model must violate the check, and has not yet.  Only more states can show that."""
        model = self.subject.model
        return model is not None and model.must_violate(check) and not self.is_violated(check)

    def list_awaiting_states(self) -> list[Check]:
        """The checks that neither a proof nor a violation has settled for the model.

        Once the run has failed, nobody waits for more than a first look at deadlock and Assert, nor for a
        second trace.
        """
        checks = [*self.checks, ASSERTIONS] if has_assertions(self.subject) else self.checks
        covered = {check for check, proof in self.proofs.items() if not proof.gap}
        waiting = [check for check in checks if check not in covered and not self.is_violated(check)]
        if not self.has_failed():
            return waiting
        settled = {DEADLOCK, ASSERTIONS, *filter(self.is_refuted_by_search, self.checks)}
        return [check for check in waiting if check not in settled or self._awaits_violation(check)]

    def has_failed(self) -> bool:
        """Whether a check is violated that the model does not expect to be."""
        model = self.subject.model
        violated = [c for c in self.checks if self.is_violated(c) or self.is_refuted_by_search(c)]
        return model is not None and not all(map(model.must_violate, violated))

    def is_unconstrained(self, check: Check) -> bool:
        """Whether an invariant reads a variable that a stuttering step may change.  No lemma helps then."""
        if check.kind is not CheckKind.INVARIANT or check.formula is None:
            return False
        system = self.subject.system
        return not system.find_variables(check.formula).isdisjoint(outside_subscript(system))

    def is_about_other_behaviours(self, check: Check) -> bool:
        """Whether the configuration replaces temporal parts, which the search for a proof ignores."""
        model, terms = self.subject.model, (self.subject.system.specification, check.formula)
        return model is not None and any(model.replaces_temporal(t) for t in terms if t is not None)

    def announce(self, check: Check) -> None:
        if check not in self._announced:
            self._announced.add(check)
            self.listener.answered(self.answer(check))

    def warn(self, warnings: Sequence[Diagnostic]) -> None:
        for warning in warnings:
            if warning not in self.warnings:
                self.warnings.append(warning)
                self.listener.warned(warning)


def _is_settled_by_exploration(exploration: Exploration, system: TransitionSystem, check: Check) -> bool:
    """Whether the property is true in all states of a model that leaves nothing else to prove."""
    if system.constants or check.kind not in (CheckKind.INVARIANT, CheckKind.PROPERTY):
        return False
    finding, checker = exploration.finding(check), exploration.checker
    coverage = finding.coverage
    if checker is None or finding.status is not Status.TRUE_IN_ALL or finding.failed or not coverage.complete:
        return False
    model = checker.model
    if model.constraints or model.action_constraints or coverage.reductions or coverage.stopped:
        return False
    # What keeps a proof from covering the model also keeps the model from covering the specification.
    if coverage.replaced or exploration.proof(check, ()).gap or exploration.problems():
        return False
    if any(w.severity != "note" and w.code != "weak-check" for w in exploration.warnings):
        return False  # such as a cut-off of Nat
    if subscript_problem(system) or model.instance.has_random_steps:
        return False
    assert check.formula is not None
    formulas = [system.specification, check.formula]
    if any(map(exploration.model.replaces_temporal, formulas)):
        return False
    definitions = {s: d for s, d in system.definitions.items() if s.scope not in _DETERMINATE_MODULES}
    return not any(_may_choose(term) for term in reached_subterms(formulas, definitions))


def _may_choose(term: Term) -> bool:
    """Whether TLA+ may allow several values for the term, of which an exploration tries only one."""
    if isinstance(term, Bind):
        return term.binder is Binder.CHOOSE
    if not is_builtin(term, "CASE"):
        return False
    tests = term.args[:-1:2]
    sides = [test.args for test in tests if is_builtin(test, "=") and isinstance(test.args[1], Num | Str)]
    is_table = len({subject for subject, _ in sides}) == 1 and len(set(sides)) == len(tests)
    return not is_table
