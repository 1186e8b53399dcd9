"""Prove an invariant: first without a search, and then with engines that take turns.

A search may leave out the unread variables, but proofs and traces are always about the whole system.
"""

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from typing import Final

from tlaverify.induction.assumptions.consistency import require_consistent, require_instance
from tlaverify.induction.engine.turns import BudgetSpent, Cost, limit_seconds, pause
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.question.context import QuestionContext
from tlaverify.induction.table.tactics.order import ORDER
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.models.modelcheck.instances import check_small_instances
from tlaverify.models.modelcheck.results import Check, CheckKind
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.traces.trace import Violated
from tlaverify.search.infer.grammar.grammar import SOURCES as ATOM_SOURCES
from tlaverify.search.infer.mining.support import Supply
from tlaverify.search.invariance.assumptions import AssumptionsMissing, suggest_assumptions
from tlaverify.search.invariance.consequences import Consequences
from tlaverify.search.invariance.decide import Attempt, GoalTable
from tlaverify.search.invariance.engine import EngineEnding, LemmaEngine, Party
from tlaverify.search.invariance.engines.cells import CellsEngine
from tlaverify.search.invariance.engines.ic3 import Ic3Engine
from tlaverify.search.invariance.engines.learners import LearnersEngine
from tlaverify.search.invariance.engines.learning import SharedSpaces
from tlaverify.search.invariance.engines.mining import MiningEngine
from tlaverify.search.invariance.engines.no_lemmas import NoLemmasEngine
from tlaverify.search.invariance.engines.predicates import HintsEngine, PredicatesEngine
from tlaverify.search.invariance.engines.walks import CornerCasesEngine, OtherConstantsEngine
from tlaverify.search.invariance.evidence import Evidence
from tlaverify.search.invariance.goal import OpenGoal
from tlaverify.search.invariance.outcome import Falsified, Inconclusive, Inference, Synthesised
from tlaverify.search.invariance.proof import GraphView
from tlaverify.search.invariance.stuck import explain_open_goal
from tlaverify.search.invariance.together import prove_together, prove_together_patiently
from tlaverify.search.invariance.turns import Entrant, TurnPlace, Turns
from tlaverify.search.invariance.types import SystemTypes
lazy from tlaverify.search.infer.ic3.search import SharedCircuits

FIRST_ATTEMPTS: Final = ("no-lemmas", "table", "hints", "corner-cases", "own-predicates")
"""These need no search.  Each ends before the next begins."""
SEARCHES: Final = {
    "ic3": TurnPlace(Party.GENERAL),
    "cells": TurnPlace(),
    "other-constants": TurnPlace(handicap=1.0),
    "mining": TurnPlace(handicap=3.0),
    "predecessors": TurnPlace(handicap=3.0),
    "learners": TurnPlace(handicap=5.0),
    "hard-table": TurnPlace(handicap=15.0),
}
"""These take turns.  The handicaps put those first that settle most goals in their first second."""
_QUICK_ATTEMPTS: Final = ("hints", "mining")
"""What ``verify prove`` tries briefly before its own strategies."""
_QUICK_SECONDS: Final = 4.0
"""After so many nominal seconds, a quick search ends at its next pause."""
_UNBOUNDED_STATES: Final = 20_000
"""The number of states for a last exploration without bounds on numbers.

Only open goals reach it, so it may take a few seconds.
"""


class SystemSearches:
    """The searches for the goals of one system, and what they share.

    budget    multiplies the limits of the engines.
    unproved  the last search for each goal that is not proved.
    """

    def __init__(self, context: QuestionContext, proved: GraphView, budget: float = 1.0) -> None:
        self._context: Final = context
        self._proved: Final = proved
        self._budget: Final = budget
        self._types: Final = SystemTypes(proved)
        self._evidence: Final = Evidence()
        self.turns: Final = Turns(budget)
        self.circuits: Final[SharedCircuits] = {}
        self.spaces: Final = SharedSpaces()
        self.unproved: Final[dict[Term, GoalSearch]] = {}

    def infer(self, problem: Problem, on_stage: Callable[[str], None], quick: bool = False) -> Inference:
        """Search for an invariant and prove it.  After Ctrl-C or BudgetSpent, return the partial result.

        quick  whether to try only the hints and a short turn of mining.

        Raises DiagnosticError if no instance can be searched, or if the assumptions are contradictory.
        """
        goal = OpenGoal(
            problem,
            self._context,
            proved=self._proved,
            types=self._types,
            evidence=self._evidence,
            on_stage=on_stage,
            budget=self._budget,
        )
        require_consistent(problem, self._context.trials.prover)
        search = GoalSearch(goal, self)
        self.unproved[problem.goal] = search
        result = search.run(quick)
        if isinstance(result, Synthesised) and not result.checked.unproved:
            goal.share(result)
            self.unproved.pop(problem.goal, None)
        return result


class GoalSearch:
    """The table and the engines of one goal."""

    def __init__(self, goal: OpenGoal, shared: SystemSearches) -> None:
        self.goal: Final = goal
        self._turns: Final = shared.turns
        self._table: Final = GoalTable(goal.proved, goal.on_stage)
        self._consequences: Final = Consequences(goal)
        self.ic3: Final = Ic3Engine(goal, shared.circuits)
        self._engines: Final[dict[str, LemmaEngine]] = {
            "no-lemmas": NoLemmasEngine(goal),
            "hints": HintsEngine(goal),
            "corner-cases": CornerCasesEngine(goal),
            "own-predicates": PredicatesEngine(goal, shared.spaces),
            "cells": CellsEngine(goal, (Supply.NOTHING, Supply.CLAUSES)),
            "predecessors": CellsEngine(goal, (Supply.PREDECESSORS,)),
            "mining": MiningEngine(goal),
            "other-constants": OtherConstantsEngine(goal),
            "learners": LearnersEngine(goal, shared.spaces),
            "ic3": self.ic3,  # it reports last, so it may replace a learner's lemmas
        }

    def run(self, quick: bool) -> Inference:
        goal = self.goal
        try:
            goal.show_status("trying a proof without lemmas")
            if quick:
                return self._try_briefly() or Inconclusive((), None)
            result = self._search()
        except AssumptionsMissing as missing:
            return missing.result
        except Violated as violated:
            return Falsified(violated.trace, tuple(suggest_assumptions(goal.problem, violated.trace)))
        except KeyboardInterrupt:
            return replace(self._report(), interrupted=True)
        except BudgetSpent:
            result = self._report()
            if isinstance(result, Inconclusive):
                result = replace(result, spent=goal.budget)
        return explain_open_goal(goal, result) if isinstance(result, Inconclusive) else result

    def _try_briefly(self) -> Synthesised | None:
        with suppress(BudgetSpent), limit_seconds(_QUICK_SECONDS * self.goal.budget):
            return self._try_in_order(_QUICK_ATTEMPTS)
        return None

    def _search(self) -> Inference:
        if found := self._try_in_order(FIRST_ATTEMPTS):
            return found
        entrants = [Entrant(name, self._begin(name), place) for name, place in SEARCHES.items()]
        outcome = self._turns.take(self.goal.problem.name, entrants, self._use_other_goals)
        if isinstance(outcome, Synthesised):
            return outcome
        return self._use_other_goals() or self._give_up(outcome)

    def _try_in_order(self, names: Iterable[str]) -> Synthesised | None:
        for name in names:
            entrant = Entrant(name, self._begin(name))
            # Accounts of its own: the searches must not pay for this, or profit from it.
            outcome = Turns(self.goal.budget).take(self.goal.problem.name, [entrant], self._use_other_goals)
            if isinstance(outcome, Synthesised):
                return outcome
        return None

    def _begin(self, name: str) -> Attempt:
        if name == "table":
            return prove_together(self.goal)
        if name == "hard-table":
            return prove_together_patiently(self.goal)
        return self._table.answer(self._engines[name])

    def _use_other_goals(self) -> Synthesised | None:
        self.goal.evidence.check(self.goal.problem.goal)
        return self._consequences.derive()

    def _report(self) -> Synthesised | Inconclusive:
        """What the table and the engines have so far."""
        if self._table.best is not None:
            return self._table.best
        if (proof := self._table.pending) is not None:
            return Inconclusive(tuple(proof.lemmas.values()), None, proof=proof)
        found = Inconclusive((), None)
        for engine in self._engines.values():
            found = engine.report(found)
        return found

    def _give_up(self, endings: list[EngineEnding]) -> Inference:
        """Return the best result, unless a last exploration finds a violation."""
        problem = self.goal.problem
        best = self._report()
        refusal = next((ending.refusal for ending in endings if ending.refusal), None)
        if refusal is not None and isinstance(best, Inconclusive) and not best.lemmas:
            if isinstance(refusal, NotExplored):
                require_instance(problem.system, tuple(problem.additions.assumed))
            raise refusal
        pause(Cost.FALLBACK)
        check = Check(CheckKind.INVARIANT, "", problem.goal)
        (finding,) = check_small_instances(problem.system, [check], _UNBOUNDED_STATES)
        if finding.unconditional_trace is not None:
            raise Violated(finding.unconditional_trace)
        return next((Falsified(ending.doubtful) for ending in endings if ending.doubtful), best)


def list_traced_names() -> Iterator[str]:
    """All that ``--without`` can switch off: the attempts, the tactics for cells, and the learners' atoms."""
    yield from (*FIRST_ATTEMPTS, *SEARCHES)
    yield from (method.run.__name__ for method in ORDER)
    yield from (f"atoms:{name}" for name in ATOM_SOURCES)
