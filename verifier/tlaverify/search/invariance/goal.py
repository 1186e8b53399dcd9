"""What an engine gets: one goal, and what is known about its system."""

from collections.abc import Callable
from functools import cached_property
from typing import Final

from msgspec import Struct

from tlaverify.induction.graph.facts.helpers import find_large_helpers, is_large
from tlaverify.induction.graph.facts.operators import find_uses
from tlaverify.induction.problem.folds import find_folds
from tlaverify.induction.problem.formulas import uses_operator
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.question.context import QuestionContext
from tlaverify.induction.table.conjuncts import split_candidate
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.invariance.evidence import Evidence
from tlaverify.search.invariance.outcome import Synthesised
from tlaverify.search.invariance.proof import GraphView
from tlaverify.search.invariance.types import SystemTypes

_MANY_GOALS: Final = 4
"""From so many on, a failed proof for each goal costs more than the facts that all goals share."""


class OpenGoal(Struct, frozen=True, dict=True):
    """A goal that is being searched.  All goals of a system share ``proved``, ``types`` and ``evidence``.

    asked     the problem with the types that were chosen before the search.
    on_stage  is called with a message when a long part begins.
    budget    multiplies the limits of the engines.  The prover has its own budget.
    """

    asked: Problem
    context: QuestionContext
    proved: GraphView
    types: SystemTypes
    evidence: Evidence
    on_stage: Callable[[str], None]
    budget: float

    @property
    def problem(self) -> Problem:
        """With the proved types, as soon as there are any."""
        return self.asked if self.types.whole is None else self._typed

    @cached_property
    def _typed(self) -> Problem:
        assert self.types.whole is not None
        return replace(self.asked, typing=self.types.whole)

    def show_status(self, message: str) -> None:
        self.context.status(message)

    def share(self, result: Synthesised) -> None:
        """Let all goals use the rows of a complete proof."""
        self.proved.add(result.checked.proof)
        self.types.note_proof(result.checked.proof)

    def find_mine(self) -> Mine | None:
        return self.evidence.find_mine(self.problem)

    def list_rows(self, formula: Term) -> list[Term]:
        """The conjuncts into which ``verify inductive`` splits the formula."""
        return [row.formula for row in split_candidate(self.asked.system, [("Goal", formula)]).conjuncts]

    def list_related_lemmas(self, formula: Term) -> list[Term]:
        """The proved lemmas that share a variable with the formula."""
        system = self.asked.system
        own = system.find_variables(formula)
        return [lemma for lemma in self.proved.statements if own & system.find_variables(lemma)]

    @property
    def has_open_types(self) -> bool:
        return self.types.are_open(self.problem.typing)

    @cached_property
    def is_large(self) -> bool:
        return is_large(self.asked.system)

    @cached_property
    def has_slow_cells(self) -> bool:
        """Whether many goals would each pay for a slow failure.  Folds have their own treatment."""
        problem = self.asked
        system = problem.system
        if problem.model is None or problem.steps or len(problem.related) < _MANY_GOALS + (not self.is_large):
            return False
        is_slow = (
            self.is_large
            or bool(find_large_helpers(system, problem.related))
            or uses_operator(system.next, system.own, {"+", "-", "Append", "\\o"})
            or any(find_uses(goal, system) for goal in problem.related)
        )
        return is_slow and not find_folds(problem.related, system)

    @cached_property
    def is_costly(self) -> bool:
        """Whether a blind attempt would keep the other goals waiting for the facts about its operators."""
        is_shared = self.has_slow_cells or (self.is_large and len(self.asked.related) > 1)
        return is_shared and bool(find_uses(self.asked.searched, self.asked.system))
