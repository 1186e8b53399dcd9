"""Let the prover select inductive conjuncts: propose all, replace what it rejects, and propose again.

Source: Flanagan and Leino, "Houdini, an annotation assistant for ESC/Java" (2001).
"""

from collections.abc import Iterable, Sequence

from msgspec import Struct, field

from tlaverify.induction.engine.turns import Cost, note_progress, pause_if_due, suspend_checkpoints
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.types import Typing, build_typing
from tlaverify.induction.question.types import TypeChoice
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term, conjunction
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.infer.mining.types import weaken_by_splicing
from tlaverify.search.invariance.proposal import Aim, Feedback, Proposal, Proposals


def select_predicates(problem: Problem, predicates: Iterable[Term]) -> Proposals[None]:
    """Propose these state predicates as lemmas, and leave out those that fail."""
    kept = list(dict.fromkeys(predicates))
    while kept:
        feedback = yield from propose_lemmas(problem, kept, Cost.FALLBACK, may_imply=True)
        if not feedback.rejected:  # if the goal has failed, fewer premises would not help it
            return
        kept = [predicate for predicate in kept if predicate not in feedback.rejected]


def propose_lemmas(
    problem: Problem, lemmas: Sequence[Term], budget: float, *, may_imply: bool
) -> Proposals[Feedback]:
    """``may_imply``: whether to ask first if the lemmas imply the goal, which saves its induction."""
    if may_imply:
        implication = yield Proposal(problem, lemmas, Cost.WRITTEN, Aim.IMPLICATION)
        if implication.holds:
            return (yield replace(implication.again, budget=budget, aim=Aim.PROOF, locate=True))
    return (yield Proposal(problem, lemmas, budget, locate=True))


class SharedTypes(Struct):
    """The types of the variables ``read`` that are inductive without lemmas.  All goals about them share it.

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
                proposal = Proposal(problem, facts, Cost.WRITTEN, Aim.TYPES, locate=True)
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
