"""Decide the status of a check from its exploration and its proof.  All commands use this (ADR 052)."""

from dataclasses import KW_ONLY, dataclass

from msgspec import Struct

from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.structs import replace
from tlaverify.models.modelcheck.results import Check, Finding, Status, Violation


class Proof(Struct, frozen=True):
    """A complete proof of a check for the specification as written.

    gap  why it says nothing about the TLC model (``Exploration.proof``); empty if it covers the model.
    """

    gap: str = ""


class Decision(Struct, frozen=True):
    """The status of one check of a model.

    passed       whether the check holds in the model.
    covered      whether that follows from the proof, so that it also holds in the unexplored states.
    explanation  why a proof and a violation both exist; empty if they do not, or if nothing explains it.
    contradictory  whether both exist without an explanation.  The prover or the exploration is then wrong.
    """

    status: Status
    passed: bool = False
    covered: bool = False
    explanation: str = ""
    contradictory: bool = False


def decide(finding: Finding, proof: Proof | None) -> Decision:
    """Combine what the states have shown with a proof.

    A proof never outweighs a violation or an error of the exploration.  It only stands in for the states
    beyond the bound, and only if it covers the model.
    """
    if proof is None:
        return Decision(finding.status, finding.passed)
    if finding.status is Status.VIOLATED:
        conditions = () if finding.violation is None else finding.violation.trace.given
        explanation = proof.gap or " and ".join(conditions)
        return Decision(Status.VIOLATED, explanation=explanation, contradictory=not explanation)
    if finding.failed or (proof.gap and not finding.passed):
        return Decision(finding.status)
    return Decision(Status.PROVED, passed=True, covered=not proof.gap)


def contradiction(check: Check) -> Diagnostic:
    """The error for a check whose decision is contradictory."""
    return Diagnostic(
        "internal",
        f"{check.name} is both proved and violated, and nothing in the model explains that",
        hints=("this is a bug in tlaverify; please report it with the module and its configuration",),
    )


@dataclass(frozen=True, slots=True)
class ModelAnswer:
    """What is known about one check of a model.

    finding       what the states have shown: those of the TLC model, or else those of a small instance.
    proof         what a proof is worth for the model; None without one.
    initial_only  whether the check is a state predicate under PROPERTY.
    """

    check: Check
    finding: Finding
    _: KW_ONLY
    proof: Proof | None = None
    initial_only: bool = False

    @property
    def violation(self) -> Violation | None:
        return self.finding.violation

    @property
    def decision(self) -> Decision:
        """A violation in a small instance counts like one in the model."""
        finding, violation = self.finding, self.violation
        if finding.status is not Status.VIOLATED and violation is not None:
            status = Status.VIOLATED if violation.certain else Status.NOT_CHECKED
            finding = replace(finding, status=status, violation=violation)
        return decide(finding, self.proof)

    @property
    def status(self) -> Status:
        return self.decision.status
