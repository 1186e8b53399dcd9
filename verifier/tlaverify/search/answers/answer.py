"""The results of ``verify infer``: an answer for each check, and a report with all of them."""

from dataclasses import dataclass
from enum import Enum
from typing import TYPE_CHECKING, ClassVar, Final, Literal

from msgspec import Struct

from tlaverify.check.session.outcome.judgement import Grade, Judgement, gravest
from tlaverify.induction.question.subject import Question, Subject
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.premise import UNEXAMINED, PremiseFindings, merge_findings
from tlaverify.kernel.term import Term
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.modelcheck.decision import ModelAnswer
from tlaverify.models.modelcheck.results import CheckKind, Status, Violation
lazy from tlaverify.induction.problem.problem import name_switches

if TYPE_CHECKING:  # the search is slow to import, and a violation does not need it
    from tlaverify.induction.problem.problem import Problem
    from tlaverify.search.invariance.checked import Checked
    from tlaverify.search.invariance.outcome import Inference
    from tlaverify.search.properties.outcome import PropertyOutcome


class _Attempt(Struct, frozen=True, kw_only=True):
    """How far the search for a proof of one invariant or temporal property has come.

    problem   the problem that was searched; None if the search ended before it had one.
    outcome   the result of the search for an inductive invariant; None if there was no such search.
    temporal  for a temporal property, its reduction. The other two fields are then about its premises.
    """

    problem: Problem | None = None
    outcome: Inference | None = None
    temporal: PropertyOutcome | None = None
    interrupted: bool = False


class ProvedAttempt(_Attempt, frozen=True, kw_only=True):
    """A complete proof, whose theorem answers the question (``session.certificate``).

    checked      the proof with the results of its steps.
    assumptions  what it assumes, each with its name, or with ``--assume`` or the configuration's name.
    fixed_sizes  the sizes to which the module or the user limits it, such as ``N = 2``.
    guesses      the assumptions that the user has not stated.
    bounds       the limits on its sets that follow from the assumptions.
    """

    checked: Checked
    assumptions: tuple[tuple[str, Term], ...]
    fixed_sizes: tuple[str, ...] = ()
    guesses: tuple[Term, ...] = ()
    bounds: tuple[str, ...] = ()

    proved: ClassVar[Literal[True]] = True
    violation: ClassVar[None] = None

    @property
    def switches(self) -> tuple[str, ...]:
        return name_switches(self.assumptions)

    @property
    def proof(self) -> str:
        """The text of the module with the proof."""
        return self.checked.text


class _Failure(_Attempt, frozen=True, kw_only=True):
    """There is no proof for every size.  ``proved_for`` has orders or values of constants that give one."""

    proved_for: tuple[Term, ...] = ()

    proved: ClassVar[Literal[False]] = False
    proof: ClassVar[None] = None


class RefutedAttempt(_Failure, frozen=True, kw_only=True):
    """A behaviour of a small instance violates the invariant or the property."""

    violation: Violation


class OpenAttempt(_Failure, frozen=True, kw_only=True):
    """The search has ended with neither a proof nor a violation.

    assumptions  those of a proof that has open steps, or an objection.
    objection    why a complete proof does not answer the question.
    partial      an unfinished proof, whose open steps are OMITTED; only if the options ask for it.
    """

    assumptions: tuple[tuple[str, Term], ...] = ()
    objection: str = ""
    partial: str | None = None

    violation: ClassVar[None] = None


class RefusedAttempt(_Failure, frozen=True, kw_only=True):
    """The search cannot treat the input, for these reasons."""

    reasons: tuple[Diagnostic, ...]

    violation: ClassVar[None] = None


class UnstartedAttempt(_Failure, frozen=True, kw_only=True):
    """The budget was spent before the search had a goal to work on."""

    violation: ClassVar[None] = None


FailedAttempt = RefutedAttempt | OpenAttempt | RefusedAttempt | UnstartedAttempt
type ProofAttempt = ProvedAttempt | FailedAttempt


@dataclass(frozen=True, slots=True)
class CheckAnswer(ModelAnswer):
    """The answer to one check, with the search for its proof.

    attempt   the search for a proof; None if there was none.
    selected  whether the answer counts for the report's verdict.
    exhaustive  whether the model is the only one of the specification, and the check is true in all of it.
    premise   what is known of the assumptions and the specification.  Only a proof has them examined.
    """

    attempt: ProofAttempt | None = None
    selected: bool = True
    exhaustive: bool = False
    premise: PremiseFindings = UNEXAMINED

    @property
    def violation(self) -> Violation | None:
        """The behaviour that violates the check, if possible a certain one of the TLC model."""
        both = (self.finding.violation, self.attempt.violation if self.attempt else None)
        return max((v for v in both if v is not None), key=lambda v: v.certain, default=None)

    @property
    def assumptions(self) -> tuple[tuple[str, Term], ...]:
        """What the proof assumes, even if it is unfinished."""
        return self.attempt.assumptions if isinstance(self.attempt, ProvedAttempt | OpenAttempt) else ()

    @property
    def is_settled_by_exploration(self) -> bool:
        return self.exhaustive and self.status is Status.TRUE_IN_ALL

    @property
    def holds(self) -> bool:
        """Whether the check is answered positively.  A property must hold for every size."""
        if self.status is Status.PROVED and not self.premise.has_example:
            return False
        if self.check.kind in (CheckKind.INVARIANT, CheckKind.PROPERTY):
            return self.status is Status.PROVED or self.is_settled_by_exploration
        return self.decision.passed

    @property
    def grade(self) -> Grade:
        if not self.selected:
            return Grade.SKIPPED
        if self.status is Status.VIOLATED:
            return Grade.DEFECT if self.decision.contradictory else Grade.VIOLATED
        if not self.holds:
            return Grade.OPEN
        return Grade.PROVED if self.status is Status.PROVED else Grade.HOLDS


class Conclusion(Enum):
    """What the selected answers of a report amount to."""

    HOLDS = "holds"
    OPEN = "open"
    VIOLATED = "violated"
    CONTRADICTORY = "contradictory"
    """A check is both proved and violated, which is a bug in this program."""
    INTERRUPTED = "interrupted"


_CONCLUSIONS: Final = {
    Grade.OPEN: Conclusion.OPEN,
    Grade.VIOLATED: Conclusion.VIOLATED,
    Grade.DEFECT: Conclusion.CONTRADICTORY,
}


class InferReport(Struct, frozen=True):
    """The answers to a question, in the order of the configuration.

    warnings  those about the text, and those that say that a proof may mean less than it seems to.
    unfinished  after an interrupt, the name of each invariant whose search was under way, and where it stood.
    """

    question: Question
    subject: Subject
    answers: tuple[CheckAnswer, ...]
    warnings: tuple[Diagnostic, ...] = ()
    interrupted: bool = False
    seconds: float = 0.0
    unfinished: tuple[tuple[str, str], ...] = ()

    @property
    def proofs(self) -> dict[str, ProvedAttempt]:
        """The attempts that have a proof, by the names of their checks."""
        return {a.check.name: a.attempt for a in self.answers if a.attempt and a.attempt.proved}

    @property
    def premise(self) -> PremiseFindings:
        """What is known of the premises of the selected checks that have a proof."""
        return merge_findings(a.premise for a in self.answers if a.selected and a.proof is not None)

    @property
    def first_violation(self) -> Violation | None:
        """The behaviour that violates the first selected check that has one."""
        return next((a.violation for a in self.answers if a.selected and a.violation is not None), None)

    def judge(self, answer: CheckAnswer) -> Judgement:
        system = self.subject.system
        model = f", with {self.subject.model.name}" if self.subject.model else ""
        question = f"{answer.check.name} for {system.name or system.module.name}{model}"
        if not isinstance(proof := answer.attempt, ProvedAttempt):
            return Judgement(answer.grade, question, bounds=(*answer.finding.coverage.list_bounds(),))
        return Judgement(
            answer.grade,
            question,
            switches=proof.switches,
            guesses=tuple(show(guess, ONE_LINE) for guess in proof.guesses),
            bounds=tuple(b for b in (*proof.fixed_sizes, *answer.premise.bounds) if b not in proof.switches),
            doubts=answer.premise.doubts,
        )

    @property
    def judgements(self) -> list[Judgement]:
        """Those of the selected checks."""
        return [self.judge(answer) for answer in self.answers if answer.selected]

    @property
    def conclusion(self) -> Conclusion:
        if self.interrupted:
            return Conclusion.INTERRUPTED
        grades = [answer.grade for answer in self.answers if answer.selected] or [Grade.OPEN]
        return _CONCLUSIONS.get(gravest(grades), Conclusion.HOLDS)
