"""Try structured proofs for open cells.  ``table/loop.py`` gives the order."""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Final

from tlaverify.induction.finite.cells import FiniteResult
from tlaverify.induction.graph.attempts import LONGER
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import INIT, CellKey, CellPlan
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.table.fixed_cells import FixedCells
from tlaverify.induction.tactics.claim import CellClaim
from tlaverify.induction.tactics.proof import (
    ALL_LAWS,
    COUNTING,
    FRAME,
    GENERAL_LAWS,
    INSTANCES,
    MONOTONY,
    SAME_QUORUM,
    TWO_QUORUMS,
    StructuredProof,
    Tactic,
)
from tlaverify.induction.tactics.recursion import prove_by_stability
from tlaverify.induction.tactics.theory import Theory
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol

_CHEAP_ROWS: Final = 12
"""With so many conjuncts, an attempt that assumes them all takes about a second."""
_FEW_ROWS: Final = 6
"""So small an invariant is assumed as a whole, as a core for short queues may lack a conjunct."""


class StructuredSearch:
    """Each public method yields a plan that cites a new lemma, if it can prove one for the cell.

    typed  the conjuncts that give variables their types.
    """

    def __init__(
        self, builder: CellBuilder, trials: CellTrials, fixed: FixedCells, typed: Sequence[str]
    ) -> None:
        self._graph, self._sizes, self._fixed, self._typed = builder.graph, builder.sizes, fixed, typed
        self._theory: Final = Theory(builder, trials, fixed.decider.constants.instances, set())
        self._proofs: Final[dict[CellClaim, StructuredProof]] = {}
        self._consequences: Final[dict[str, CellPlan | None]] = {}

    def derive_in_one_state(self, key: CellKey) -> Iterator[CellPlan]:
        """One lemma serves all actions for which its premises are proved."""
        name, open_rows = key.conjunct, Counter(other.conjunct for other in self._graph.list_open_cells())
        is_worthwhile = open_rows[name] > 1 or len(self._graph.rows) <= _CHEAP_ROWS
        if is_worthwhile and name not in self._consequences and name not in self._typed:
            self._consequences[name] = self._prove_consequence(name)
        plan = self._consequences.get(name)
        if plan and set(plan.primed) <= set(self._graph.list_finished(key)):
            yield plan

    def shorten_lemmas(self) -> None:
        """Drop the instances and laws that the finished lemmas do not need."""
        for proof in self._proofs.values():
            if proof.is_finished:
                proof.lemma.shorten()

    def is_consequence(self, name: str) -> bool:
        return self._consequences.get(name) is not None

    def instantiate_at_constants(self, key: CellKey) -> Iterator[CellPlan]:
        claim = self._state_claim(key)
        yield from self._prove(claim, (INSTANCES, *COUNTING, MONOTONY))
        # An action changes little, so most cases need only the goal itself.
        if claim in self._proofs and self._proofs[claim].is_large:
            longer = (replace(tactic, efforts=(LONGER,)) for tactic in COUNTING)
            yield from self._prove(claim, (FRAME, INSTANCES, *longer), by_cases=True)

    def prove_by_stability(self, key: CellKey) -> Iterator[CellPlan]:
        return prove_by_stability(self._theory.notation, key, self._state_claim(key).premises)

    def keep_quantifiers(self, key: CellKey) -> Iterator[CellPlan]:
        claim = self._state_claim(key)
        if len(claim.premises) > _FEW_ROWS:  # such a core is seldom minimal
            read = self._list_variables(key.conjunct)
            near = (
                name for name in claim.premises if name in self._typed or self._list_variables(name) <= read
            )
            tactics = FRAME, replace(TWO_QUORUMS, is_early=True)
            yield from self._prove(replace(claim, premises=tuple(near)), tactics, by_cases=True)
        yield from self._prove(claim, (SAME_QUORUM, TWO_QUORUMS, ALL_LAWS))
        # Two thresholds may be equal for the fixed constants, so that the core lacks a conjunct.
        if self._sizes.matter and len(self._graph.rows) <= _CHEAP_ROWS and key.column != INIT:
            yield from self._prove(
                replace(claim, premises=tuple(self._graph.rows)), (GENERAL_LAWS, TWO_QUORUMS, ALL_LAWS)
            )

    def assume_next_state(self, key: CellKey) -> Iterator[CellPlan]:
        """A conjunct that is proved for the action may already have the hard part of the argument."""
        claim = self._state_claim(key)
        primed = tuple(name for name in self._graph.list_finished(key) if name in claim.premises)
        if not set(primed) <= set(self._typed):
            yield from self._prove(replace(claim, primed=primed), (SAME_QUORUM, TWO_QUORUMS))

    def _list_variables(self, name: str) -> set[Symbol]:
        return self._graph.system.find_variables(self._graph.rows[name].formula)

    def _prove_consequence(self, name: str) -> CellPlan | None:
        # Two conjuncts must not wait for each other.
        others = [other for other in self._graph.rows if other != name and not self.is_consequence(other)]
        if not (premises := self._fixed.find_implying(name, others)):
            return None
        if len(others) < _FEW_ROWS:
            premises = others
        claim = CellClaim(name, tuple(other for other in others if other in premises or other in self._typed))
        return next(self._prove(claim, (SAME_QUORUM, COUNTING[-1])), None)

    def _state_claim(self, key: CellKey) -> CellClaim:
        premises, answer = self._graph.plans[key].premises, self._fixed.answers.get(key)
        is_exact = answer is not None and answer.result is FiniteResult.HOLDS
        if not is_exact and len(self._graph.rows) <= _FEW_ROWS and key.column != INIT:
            premises = tuple(self._graph.rows)
        return CellClaim(key.conjunct, premises, key.column)

    def _prove(
        self, claim: CellClaim, tactics: Sequence[Tactic], by_cases: bool = False
    ) -> Iterator[CellPlan]:
        # An action preserves a conjunct that others imply as soon as it preserves those.
        waits = claim.column != INIT and self.is_consequence(claim.goal)
        if waits or claim.column == self._graph.stuttering_column:
            return
        if claim not in self._proofs:
            self._proofs[claim] = StructuredProof(self._theory, claim, self._typed)
        if self._proofs[claim].prove(tactics, by_cases):
            yield self._proofs[claim].make_plan()
