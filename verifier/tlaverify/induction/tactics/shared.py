"""The structured proofs of one system.  They share a theory, also if their cells are in different graphs."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from msgspec import Struct, field

from tlaverify.induction.engine.turns import suspend_checkpoints
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import CellPlan
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.models.states.instance import Instance
lazy from tlaverify.induction.tactics.claim import CellClaim
lazy from tlaverify.induction.tactics.proof import CaseMethod, StructuredProof
lazy from tlaverify.induction.tactics.theory import Theory


class SharedProofs(Struct):
    """The theory is made when a proof first needs it.

    instances  the fixed constants, if there are any.
    reserved   as in ``Notation``.
    """

    trials: CellTrials
    instances: Sequence[Instance] = ()
    reserved: set[str] = field(default_factory=set)
    _theory: Theory | None = None
    _proofs: dict[CellClaim, StructuredProof] = field(default_factory=dict)
    _plans: dict[object, CellPlan | None] = field(default_factory=dict)

    @contextmanager
    def open_theory(self, builder: CellBuilder) -> Iterator[Theory]:
        """Inside the ``with``, the theory adds its lemmas to the builder's module."""
        with suspend_checkpoints():  # or another search may move it to its own graph
            self._theory = self._theory or Theory(builder, self.trials, self.instances, self.reserved)
            if self._theory.notation.builder is not builder:
                self._theory.notation.move_to(builder)
            yield self._theory

    def prove(
        self,
        builder: CellBuilder,
        claim: CellClaim,
        typed: Sequence[str],
        methods: tuple[CaseMethod, ...],
        by_cases: bool,
    ) -> CellPlan | None:
        """A plan that cites a lemma for the claim; None if these methods do not prove it."""
        attempt = claim, methods, by_cases
        if attempt not in self._plans:
            with self.open_theory(builder) as theory:
                if claim not in self._proofs:
                    self._proofs[claim] = StructuredProof(theory, claim, typed)
                proof = self._proofs[claim]
                self._plans[attempt] = proof.make_plan() if proof.prove(methods, by_cases) else None
        return self._plans[attempt]

    def is_large(self, claim: CellClaim) -> bool:
        """Whether a solver has run out of resources in an attempt at the claim."""
        return claim in self._proofs and self._proofs[claim].is_large

    def shorten_lemmas(self) -> None:
        """Drop the instances and laws that the finished lemmas do not need."""
        for proof in self._proofs.values():
            if proof.is_finished:
                proof.lemma.shorten()
