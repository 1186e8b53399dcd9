"""The one interface of all searches for lemmas: what they say to the prover, and what they hear back.

A source is a generator.  It yields a ``Proposal``, and receives the ``Feedback`` unless the goal is proved::

    feedback = yield Proposal(problem, lemmas, Cost.WRITTEN)

It yields ``Wait`` wherever other work may go first, and raises Violated if it finds a trace.
"""

from collections.abc import Callable, Generator, Sequence
from enum import Enum, auto

from msgspec import Struct

from tlaverify.induction.engine.turns import Cost
from tlaverify.induction.graph.cells import CellKey
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.search.infer.learn.proof_graph import LemmaProposal, Reason
from tlaverify.search.invariance.outcome import Synthesised
from tlaverify.search.invariance.proof import InvariantProof


class Aim(Enum):
    """What the prover does with a proposal.  Only the first three can settle the goal."""

    PROOF = auto()
    """Prove the cells, and check the module if none fails."""
    REPORT = auto()
    """Check the module as it is, so that its open steps get counterexamples."""
    SEARCH = auto()
    """Let the search of ``verify prove`` try the open cells, and check the module if it proves all."""
    ENTRY = auto()
    """Only name the lemmas and plan their cells, so that a report can show them if the budget ends."""
    TRIAL = auto()
    """Only prove the cells."""
    IMPLICATION = auto()
    """Only prove that the lemmas imply the goal, which then needs no induction of its own."""
    TABLE = auto()
    """Like PROOF, for the types and the lemmas without the goal."""
    TYPES = auto()
    """Only prove that the lemmas, taken as the type invariant, are inductive without the goal."""


class Proposal(Struct, frozen=True):
    """A guess that the problem's goal, its types and the lemmas are inductive.  A false one only costs time.

    lemmas     distinct state predicates of which each may assume all others, or a learner's clauses.
    budget     for each cell, as in ``CellLoop``.  The likelier the guess, the more a failure may cost.
    exhaustive, locate  as for ``InvariantProof.prove_cells``.
    restate    gives a learner's new clause the form in which it is proved.
    reasons    why each clause is needed, for the report.
    is_reported  whether other goals have reported the lemmas already.
    continues  the proof of the earlier proposal that this one repeats; see ``Feedback.again``.
    """

    problem: Problem
    lemmas: Sequence[Term] | LemmaProposal = ()
    budget: float = Cost.WRITTEN
    aim: Aim = Aim.PROOF
    exhaustive: bool = False
    locate: bool = False
    restate: Callable[[Term], Term] = lambda formula: formula
    reasons: tuple[Reason, ...] = ()
    is_reported: bool = False
    continues: InvariantProof | None = None


class Feedback(Struct, frozen=True):
    """What the prover has found for a proposal.

    proof     its rows and cells, for the source to read.
    failed    a cell that was attempted and is not proved.
    rejected  the proposed state predicates that are to blame for it.
    result    the checked module, if the aim has called for one.  A source only sees one with open steps.
    """

    proposal: Proposal
    proof: InvariantProof
    failed: CellKey | None
    rejected: Sequence[Term] = ()
    result: Synthesised | None = None

    @property
    def holds(self) -> bool:
        """Whether all that the proposal has asked for is proved."""
        return self.failed is None and not (self.result and self.result.checked.unproved)

    @property
    def again(self) -> Proposal:
        """The proposal, to be repeated with another budget or aim.  Its cells stay proved or split."""
        return replace(self.proposal, continues=self.proof)


class Wait(Struct, frozen=True):
    """The next part of the source is expected to take ``cost`` nominal seconds.  It gets no feedback."""

    cost: float


type Proposals[T] = Generator[Proposal | Wait, Feedback, T]
"""A source, or a part of one that returns a T.  After a proof it is closed, and not resumed."""
