"""Have a choice of types proved.  All goals about the same variables share the result."""

from __future__ import annotations

from msgspec import Struct, field

from tlaverify.induction.engine.turns import note_progress, pause_if_due, suspend_checkpoints
from tlaverify.induction.graph.attempts import Depth
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.types import Typing, build_typing
from tlaverify.induction.question.types import TypeChoice
from tlaverify.kernel.term import Symbol, Term, conjunction
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.infer.mining.types import weaken_by_splicing
from tlaverify.search.invariance.proposal import Aim, Proposal, Proposals


class SharedTypes(Struct):
    """The types of the variables ``read`` that are inductive without lemmas.

    mine      tests the choice before the prover does.  None for domains, which steps seldom change.
    unproved  the facts for which the prover has failed, here or for other variables of the same system.
    proved    the result; None until the prover has accepted the choice.
    """

    read: set[Symbol]
    choice: TypeChoice
    mine: Mine | None = None
    unproved: set[Term] = field(default_factory=set)
    proved: Typing | None = None
    _failures: int = 0

    def prove(self, problem: Problem) -> Proposals[Typing]:
        """Weaken the choice until it is proved.  Several goals may do this in turns."""
        with suspend_checkpoints():
            while self.proved is None:
                facts = self._choose()
                proposal = Proposal(problem, facts, Depth.BRIEF, Aim.TYPES, locate=True)
                if not facts or (feedback := (yield proposal)).holds:
                    self.proved = build_typing(problem.system, conjunction(facts))
                    if self.mine is not None:  # this is costly, and the goals that it serves come next
                        note_progress()
                    break
                self.unproved.update(feedback.rejected)
                self._failures += 1
                if self._failures > 1:  # only failures take long, and one is common
                    pause_if_due()
        return self.proved

    def _choose(self) -> list[Term]:
        """Weaken the choice as far as that needs no prover."""
        while True:
            if self.mine is not None:
                weaken_by_splicing(self.mine, self.choice)
            if self.unproved.isdisjoint(self.choice.formulas):
                return self.choice.formulas
            self.choice.replace_unproved(self.unproved)
