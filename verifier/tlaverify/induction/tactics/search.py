"""The tactics for structured proofs, and those that a search for lemmas tries."""

from __future__ import annotations

from typing import Final

from tlaverify.check.proofs.draft import ByProof
from tlaverify.induction.engine.effort import Effort
from tlaverify.induction.engine.turns import suspend_checkpoints
from tlaverify.induction.graph.attempts import LONGER, UNTYPED
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import NEXT, CellKey, CellPlan
from tlaverify.induction.graph.graph import Role
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.tactics.claim import CellClaim, InstanceReach
from tlaverify.induction.tactics.laws import Breadth
from tlaverify.induction.tactics.proof import StructuredProof, Tactic
from tlaverify.induction.tactics.theory import Theory
from tlaverify.kernel.structs import replace

_QUICK: Final = (Effort("first", 1.5, ("typed-def",)),)
_PATIENT: Final = (*_QUICK, UNTYPED, LONGER)

FRAME: Final = Tactic(InstanceReach.OWN, Breadth.GROWTH, _QUICK, hides_numbering=True)
INSTANCES: Final = Tactic(InstanceReach.CONSTANTS, Breadth.GROWTH, _QUICK, hides_numbering=True)
COUNTING: Final = tuple(
    Tactic(InstanceReach.CONSTANTS, b, _QUICK) for b in (Breadth.GROWTH, Breadth.CHANGES, Breadth.QUORUMS)
)
MONOTONY: Final = Tactic(InstanceReach.OWN, Breadth.GROWTH, _QUICK, is_apart=True)
SAME_QUORUM: Final = Tactic(
    InstanceReach.ALL, Breadth.GROWTH, _PATIENT, hides_numbering=True, hides_quorums=True
)
TWO_QUORUMS: Final = Tactic(InstanceReach.ALL, Breadth.QUORUMS, _PATIENT, hides_numbering=True)
ALL_LAWS: Final = Tactic(InstanceReach.CONSTANTS, Breadth.COVERS, _PATIENT)
GENERAL_LAWS: Final = Tactic(InstanceReach.ALL, Breadth.CHANGES, _QUICK, is_general=True)
_FOR_GUESSES: Final = (COUNTING[1], GENERAL_LAWS, COUNTING[2], replace(TWO_QUORUMS, efforts=_QUICK))


class StructuredLemmas:
    """Writes structured proofs for the graphs that a search proposes.  They share one theory.

    reserved  as in ``Notation``.
    """

    def __init__(self, builder: CellBuilder, trials: CellTrials, reserved: set[str]) -> None:
        self._theory: Final = Theory(builder, trials, (), reserved)
        self._plans: Final[dict[CellClaim, CellPlan | None]] = {}

    def prove(self, builder: CellBuilder, key: CellKey, plan: CellPlan) -> CellPlan | None:
        """A ``StructuredWriter``."""
        if key.column != NEXT:
            claim = CellClaim(key.conjunct, plan.premises, key.column)
        elif plan.implied or builder.names_its_action(key):
            claim = CellClaim(key.conjunct, plan.primed if plan.implied else plan.premises)
        elif len(builder.graph.system.actions) == 1:
            claim = CellClaim(key.conjunct, plan.premises, 1)
        else:
            return None
        if claim not in self._plans:
            with suspend_checkpoints():  # or another search may move the theory to its own graph
                self._theory.notation.move_to(builder)
                proof = StructuredProof(self._theory, claim, builder.graph.select(Role.TYPES))
                self._plans[claim] = proof.make_plan() if proof.prove(_FOR_GUESSES) else None
        if (found := self._plans[claim]) is None:
            return None
        if key.column == NEXT and claim.column is not None:
            assert isinstance(found.draft, ByProof)
            return replace(found, draft=ByProof(found.draft.facts, builder.outline.system.above_actions))
        return replace(found, implied=plan.implied)
