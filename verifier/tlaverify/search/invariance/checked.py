"""Check a whole proof module.  The results of its cells are known, so this adds the steps that join them."""

from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.draft import steps_at
from tlaverify.check.proofs.module import ProofModule
from tlaverify.check.session.modules.snapshot import Snapshot
from tlaverify.explain.refute import Refutation
from tlaverify.induction.engine.effort import ALL_PASSES, Effort
from tlaverify.induction.graph.prover import MAX_OPEN_STEPS, UNREADABLE
from tlaverify.induction.graph.trials import CellTrials, list_obligations
from tlaverify.induction.problem.problem import NotSearched
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Term
from tlaverify.kernel.verdict import Refuted, Unknown
from tlaverify.search.invariance.proof import InvariantProof
from tlaverify.solvers.schedule.result import Result, result_for

_INTERRUPTED: Final = Unknown("interrupted")


class Checked(Struct, frozen=True):
    """A module that begins with ``proof``, and the results of its obligations.

    source, text, module  the module as a value, printed and parsed.
    results      in the order of ``obligations``.
    interrupted  whether Ctrl-C ended the check. Obligations without a result are then unknown.
    """

    proof: InvariantProof
    source: ProofModule
    text: str
    module: Snapshot
    results: tuple[Result, ...]
    interrupted: bool

    @property
    def name(self) -> str:
        return self.source.name

    @property
    def obligations(self) -> list[Obligation]:
        return list_obligations(self.module)

    @property
    def unproved(self) -> tuple[Result, ...]:
        return tuple(result for result in self.results if not result.proved)

    @property
    def refutations(self) -> list[Refutation]:
        """The prover's counterexamples to the unproved steps."""
        found = (r.verdict.counterexample for r in self.unproved if isinstance(r.verdict, Refuted))
        return [refutation for refutation in found if isinstance(refutation, Refutation)]

    @property
    def is_nearly_proved(self) -> bool:
        """Whether a search for proofs of the open steps is worthwhile: they are few, and none is refuted."""
        unproved = self.unproved
        return 0 < len(unproved) <= MAX_OPEN_STEPS and all(isinstance(r.verdict, Unknown) for r in unproved)

    @property
    def unused_assumptions(self) -> frozenset[Term]:
        """The assumptions from the TLC model that the module does not have."""
        stated = {unit.name for unit in self.source.units}
        return frozenset(formula for formula, name in self.proof.scope.optional.items() if name not in stated)

    def find_statement(self, result: Result) -> str:
        """The statement of the result's step, as the proof writes it; empty for a QED step."""
        parent, _, name = result.step.rpartition("!")
        proofs = {f"{self.name}!{unit.name}": unit.proof for unit in self.source.units if unit.proof}
        siblings = (step for theorem, proof in proofs.items() for step in steps_at(proof, theorem, parent))
        return next((step.statement for step in siblings if step.label == name.partition(">")[2]), "")


def check_module(
    proof: InvariantProof, source: ProofModule, trials: CellTrials, effort: Effort = ALL_PASSES
) -> Checked:
    """Raises NotSearched if the text of ``source`` is invalid."""
    text = source.text()
    snapshot = trials.read(text)
    if snapshot.diagnostics:
        raise NotSearched([Diagnostic("not-searched", f"{UNREADABLE}: {snapshot.diagnostics[0].message}")])
    obligations = list_obligations(snapshot)
    if not obligations:
        raise AssertionError("the proof has no obligations")
    found: dict[int, Result] = {}
    interrupted = False
    try:
        for index, result in trials.checker.stream_results(obligations, trials.choose_options(effort)):
            trials.status(f"obligations checked: {len(found) + 1}")
            found[index] = result
    except KeyboardInterrupt:
        interrupted = True
    results = tuple(found.get(i) or result_for(o, _INTERRUPTED) for i, o in enumerate(obligations))
    return Checked(proof, source, text, snapshot, results, interrupted=interrupted)
