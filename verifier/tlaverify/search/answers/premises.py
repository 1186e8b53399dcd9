"""Make sure that the proofs of a run are about something (``session.vacuity``)."""

from tlaverify.check.session.prove import Prover
from tlaverify.check.session.vacuity.check import Findings, VacuityCheck
from tlaverify.check.session.vacuity.consistency import UNDECIDED
from tlaverify.check.session.vacuity.finding import summarise
from tlaverify.induction.assumptions.consistency import examine_premise, without_unused
from tlaverify.induction.engine.turns import suspend_checkpoints
from tlaverify.kernel.structs import replace
from tlaverify.models.modelcheck.machine_closure import is_only_fairness
from tlaverify.models.modelcheck.results import Check, Finding, Status
from tlaverify.models.states.instance import Instance
from tlaverify.search.answers.answer import ProvedAttempt
from tlaverify.search.answers.findings import RunFindings
from tlaverify.search.invariance.outcome import Synthesised


class ProofPremises:
    """Its methods raise KeyboardInterrupt, and DiagnosticError if the assumptions contradict.

    work  the nominal seconds of the hardest step of the first proof.
    """

    def __init__(self, known: RunFindings, prover: Prover, work: float) -> None:
        self._known = known
        self._check = VacuityCheck(prover.options, prover.pool, work, known.options.resources)

    def add_bounds(self, check: Check, proof: ProvedAttempt) -> ProvedAttempt:
        """The proof with its bounds, which must be known before it is announced."""
        with suspend_checkpoints():  # the budget is for the searches, and this one has ended
            findings = summarise(self._examine(check, proof, has_behaviour=True))
        self._known.premises[check] = findings
        outcome = proof.outcome
        if isinstance(outcome, Synthesised):
            outcome = replace(outcome, bounds=findings.bounds)
        return replace(proof, outcome=outcome, bounds=findings.bounds)

    def finish(self, check: Check, proof: ProvedAttempt) -> None:
        """Examine the fairness as well, now that the exploration has ended, and report all findings."""
        known = self._known
        system = known.subject.system
        found = self._examine(check, proof, self._has_explored_behaviour())
        known.premises[check] = summarise(found)
        for one in found:
            if one.is_evidence:
                known.vacuity[one.lacking] = Finding(Status.NOT_CHECKED, reason=one.reason, hints=(one.hint,))
            elif one.code == UNDECIDED:
                known.warn([one.describe(system.name, system.place)])

    def _examine(self, check: Check, proof: ProvedAttempt, has_behaviour: bool) -> Findings:
        assert proof.problem is not None
        problem = without_unused(proof.problem, [formula for _, formula in proof.assumptions])
        formulas = [] if check.formula is None else [check.formula]
        return examine_premise(problem, formulas, self._check, has_behaviour)

    def _has_explored_behaviour(self) -> bool:
        """Whether the exploration has judged the fairness of the specification as it is written."""
        exploration = self._known.exploration
        if exploration is None or not exploration.coverage.states or exploration.replaced_in([]):
            return False
        if any(warning.code == UNDECIDED for warning in exploration.warnings):
            return False
        # A partial exploration only compares the fair actions with Next.
        return exploration.coverage.complete or is_only_fairness(Instance(self._known.subject.system, {}))
