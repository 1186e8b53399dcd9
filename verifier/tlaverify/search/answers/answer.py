"""The results of ``verify infer``: an answer for each check, and a report with all of them."""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum
from typing import TYPE_CHECKING

from msgspec import Struct

from tlaverify.induction.question.subject import Question, Subject
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.term import Term
from tlaverify.models.modelcheck.decision import ModelAnswer
from tlaverify.models.modelcheck.results import CheckKind, Status, Violation

if TYPE_CHECKING:  # the search is slow to import, and a violation does not need it
    from tlaverify.induction.problem.problem import Problem
    from tlaverify.search.invariance.checked import Checked
    from tlaverify.search.invariance.outcome import Inference
    from tlaverify.search.properties.outcome import PropertyOutcome


class ProofAttempt(Struct, frozen=True):
    """The result of the search for a proof of one invariant or temporal property.

    problem      the problem that was searched; None if the search could not begin.
    outcome      the result of the search; None without a problem.
    proof        the text of the module with the proof; None unless the proof is complete and its theorem
                 answers the question (``session.certificate``).
    objection    why a complete proof does not answer the question.
    has_begun    false if the budget was spent before the search had a goal to work on.
    assumptions  what the proof assumes, each with its name, or with ``--assume`` or the configuration's name.
    violation    a behaviour of a small instance that violates the invariant.
    refused      why the search could not begin.
    partial      an unfinished proof, whose open steps are OMITTED; only if the options ask for it.
    temporal     for a temporal property, its reduction. The first two fields are then about its premises.
    proved_for   without a proof for every size: orders or values of constants, that give a proof.
    fixed_sizes  the sizes to which the module or the user limits the proof, such as ``N = 2``.
    guesses      the assumptions that the user has not stated.
    """

    problem: Problem | None = None
    outcome: Inference | None = None
    proof: str | None = None
    objection: str = ""
    has_begun: bool = True
    assumptions: tuple[tuple[str, Term], ...] = ()
    violation: Violation | None = None
    refused: tuple[Diagnostic, ...] = ()
    interrupted: bool = False
    partial: str | None = None
    temporal: PropertyOutcome | None = None
    proved_for: tuple[Term, ...] = ()
    fixed_sizes: tuple[str, ...] = ()
    guesses: tuple[Term, ...] = ()

    @property
    def proved(self) -> bool:
        return self.proof is not None

    @property
    def checked(self) -> Checked:
        """The proof with the results of its steps.  Only a ``proved`` attempt is sure to have one."""
        from tlaverify.search.invariance.outcome import Synthesised

        if self.temporal is not None and self.temporal.checked is not None:
            return self.temporal.checked
        assert isinstance(self.outcome, Synthesised)
        return self.outcome.checked


@dataclass(frozen=True, slots=True)
class CheckAnswer(ModelAnswer):
    """The answer to one check, with the search for its proof.

    attempt   the search for a proof; None if there was none.
    selected  whether the answer counts for the report's verdict.
    exhaustive  whether the model is the only one of the specification, and the check is true in all of it.
    """

    attempt: ProofAttempt | None = None
    selected: bool = True
    exhaustive: bool = False

    @property
    def violation(self) -> Violation | None:
        """The behaviour that violates the check, if possible a certain one of the TLC model."""
        both = (self.finding.violation, self.attempt.violation if self.attempt else None)
        return max((v for v in both if v is not None), key=lambda v: v.certain, default=None)

    @property
    def is_settled_by_exploration(self) -> bool:
        return self.exhaustive and self.status is Status.TRUE_IN_ALL

    @property
    def holds(self) -> bool:
        """Whether the check is answered positively.  A property must hold for every size."""
        if self.check.kind in (CheckKind.INVARIANT, CheckKind.PROPERTY):
            return self.status is Status.PROVED or self.is_settled_by_exploration
        return self.decision.passed


class Conclusion(Enum):
    """What the selected answers of a report amount to."""

    HOLDS = "holds"
    OPEN = "open"
    VIOLATED = "violated"
    CONTRADICTORY = "contradictory"
    """A check is both proved and violated, which is a bug in this program."""
    INTERRUPTED = "interrupted"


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
    def proofs(self) -> dict[str, ProofAttempt]:
        """The attempts that have a proof, by the names of their checks."""
        return {a.check.name: a.attempt for a in self.answers if a.attempt and a.attempt.proved}

    @property
    def first_violation(self) -> Violation | None:
        """The behaviour that violates the first selected check that has one."""
        return next((a.violation for a in self.answers if a.selected and a.violation is not None), None)

    @property
    def conclusion(self) -> Conclusion:
        selected = [a for a in self.answers if a.selected]
        if self.interrupted:
            return Conclusion.INTERRUPTED
        if any(a.decision.contradictory for a in selected):
            return Conclusion.CONTRADICTORY
        if any(a.status is Status.VIOLATED for a in selected):
            return Conclusion.VIOLATED
        return Conclusion.HOLDS if selected and all(a.holds for a in selected) else Conclusion.OPEN
