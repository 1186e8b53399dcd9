"""The one interface of all searches for lemmas: what they say to the table, and what they hear back."""

from collections.abc import Callable, Generator, Sequence
from enum import Enum, auto
from typing import Protocol

from msgspec import Struct

from tlaverify.induction.engine.turns import Cost
from tlaverify.induction.graph.cells import CellKey
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.term import Term
from tlaverify.models.traces.trace import Trace
from tlaverify.search.infer.learn.proof_graph import LemmaProposal
from tlaverify.search.invariance.checked import Checked
from tlaverify.search.invariance.outcome import Inconclusive, Synthesised
from tlaverify.search.invariance.proof import GraphView, InvariantProof


class Guess(Struct, frozen=True):
    """The problem's goal, its types and these lemmas may be inductive.  A false guess only costs time.

    lemmas     distinct state predicates of which each may assume all others, or lemmas with their premises.
    budget     for each cell, as in ``CellLoop``.  The likelier the guess, the more a failure may cost.
    may_imply  whether the lemmas may imply the goal, which then needs no induction of its own.
    locate     whether a rejection must name an action.
    is_stable  whether it has held in all instances that the engine has tried.  The table then goes on with
               its long tactics, and reports the open steps if nothing better is found.
    restate    gives a new lemma the form in which it is proved.
    annotate   adds to the result what only the engine knows, such as the reason for each lemma.
    """

    problem: Problem
    lemmas: Sequence[Term] | LemmaProposal = ()
    budget: float = Cost.WRITTEN
    may_imply: bool = False
    locate: bool = False
    is_stable: bool = False
    restate: Callable[[Term], Term] = lambda formula: formula
    annotate: Callable[[Synthesised], Synthesised] = lambda result: result


class Rejection(Struct, frozen=True):
    """The table has not proved a guess.

    proof    its rows and cells, for the engine to read.
    failed   a cell that has resisted; None if only a step that joins the cells, or a cited theorem, is open.
    blamed   the guessed state predicates that this cell is about.
    checked  the whole module with its open steps, if the table has got so far.
    """

    proof: InvariantProof
    failed: CellKey | None
    blamed: Sequence[Term] = ()
    checked: Checked | None = None


class Party(Enum):
    """The parties get equal shares of the time, so further special engines do not slow the general one."""

    GENERAL = auto()
    SPECIAL = auto()
    TABLE = auto()
    """Its long tactics, for the stable guesses of whatever engine."""


class Paused(Struct, frozen=True):
    """Other work may go first.

    cost   the nominal seconds that the next part is expected to take.
    delay  further ones by which the model's other goals go first, because this goal may need them.  They do
           not change the order of the engines.
    party  that pays for the next part, if it is not the engine's own.
    has_proved  whether the last part has had something proved that all goals may need, such as types.
    """

    cost: float = Cost.WRITTEN
    delay: float = 0.0
    party: Party | None = None
    has_proved: bool = False


class EngineEnding(Struct, frozen=True):
    """An engine has ended with a remark, which counts only if no other engine settles the goal.

    refusal   why it could not search.
    doubtful  a violation in an instance for which an ASSUME could not be decided.
    """

    refusal: DiagnosticError | None = None
    doubtful: Trace | None = None


type Guesses[T] = Generator[Guess | Paused, Rejection, T]
"""A search, or a part of one that returns a T.  After a proof it is closed, and not resumed."""


class LemmaEngine(Protocol):
    """Searches for the lemmas of one goal.  It owns its state, and knows no other engine."""

    def search(self) -> Guesses[EngineEnding | None]:
        """Yield guesses, and ``Paused`` wherever other work may go first.  Raises Violated.

        ``rejection = yield Guess(problem, lemmas)`` goes on only if the table has not proved the goal.
        """
        ...

    def report(self, found: Inconclusive) -> Inconclusive:
        """Add what the search has so far to the report of an open goal."""
        return found


def repeat_with_new_lemmas(proved: GraphView, search: Callable[[], Guesses[None]]) -> Guesses[None]:
    """Run a short search, let the other goals go first, and run it again if they have proved a lemma."""
    known = -1
    while known != len(proved.lemmas):
        yield from search()
        known = len(proved.lemmas)
        yield Paused(delay=Cost.LONG_SEARCH)
