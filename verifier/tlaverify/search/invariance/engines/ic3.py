"""The general engine: IC3 searches in slices, and goes on where the table has a counterexample."""

from collections.abc import Mapping
from math import inf
from typing import Final

from tlaverify.induction.engine.turns import BUDGET, Cost, get_seconds_spent, suspend_checkpoints
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol
from tlaverify.models.evaluate.values import Value
from tlaverify.models.traces.trace import Trace, Violated, search_instance
from tlaverify.search.infer.learn.proof_graph import LemmaProposal, Reason
from tlaverify.search.invariance.engine import Guess, Guesses, LemmaEngine, Paused, Rejection
from tlaverify.search.invariance.goal import OpenGoal
from tlaverify.search.invariance.outcome import Inconclusive, Synthesised
lazy from tlaverify.search.infer.ic3.search import GuessedLemmas, Ic3Search, NoLemmas, SharedCircuits

SLICE: Final = 0.25
"""The nominal seconds between two updates of the progress line."""


class Ic3Engine(LemmaEngine):
    """``circuits`` serve all goals of the system.  ``begun`` is None until the engine has had a turn."""

    def __init__(self, goal: OpenGoal, circuits: SharedCircuits) -> None:
        self._goal: Final = goal
        self.circuits: Final = circuits
        self.begun: Ic3Search | None = None

    def search(self) -> Guesses[None]:
        goal = self._goal
        yield Paused()
        seed = goal.context.trials.prover.options.seed
        search = Ic3Search(goal.problem, self.circuits, goal.proved.whole.taken, seed)
        self.begun = search
        is_first = True
        spent = 0.0
        while True:
            began = get_seconds_spent()
            with suspend_checkpoints():
                found = search.advance(goal.proved.statements, SLICE)
            spent += get_seconds_spent() - began
            if found is NoLemmas.EXHAUSTED:
                return
            if isinstance(found, Trace):
                raise Violated(_prefer_shortest(found))
            goal.show_status(search.progress)
            if isinstance(found, GuessedLemmas):
                if is_first:
                    goal.on_stage("proving it for constants of every size")
                is_first = False
                if found.is_stable:
                    yield Paused(Cost.PROOF)
                rejection = yield self._make_guess(found)
                search.reject(_find_refuting_constants(rejection))
            # A search that has taken a whole budget seldom ends, so all other work goes first.
            yield Paused(inf if spent > BUDGET * goal.budget else Cost.WRITTEN)

    def report(self, found: Inconclusive) -> Inconclusive:
        """Lemmas that have sufficed in an instance are better than those that only fit some samples."""
        if self.begun is None:
            return found
        useful = self.begun.sufficient or ([] if found.lemmas else self.begun.list_likely_lemmas())
        if not useful:
            return found
        proof = self._goal.proved.propose_predicates(self._goal.problem, useful)
        return replace(found, lemmas=tuple(proof.lemmas.values()), proof=proof)

    def _make_guess(self, found: GuessedLemmas) -> Guess:
        wrap = self._goal.proved.whole.wrap_predicate

        def annotate(result: Synthesised) -> Synthesised:
            reasons = (
                Reason(wrap(lemma), wrap(row) if row else None, action)
                for (lemma, row), action in found.reasons.items()
            )
            return replace(result, reasons=tuple(reasons), inductive=True, extent=found.extent)

        needs = {wrap(row) if row else None: tuple(map(wrap, own)) for row, own in found.premises.items()}
        return Guess(
            replace(self._goal.problem, typing=found.typing),
            LemmaProposal(tuple(map(wrap, found.formulas)), needs, families=found.families),
            Cost.PROOF if found.is_stable else Cost.WRITTEN,
            locate=True,
            is_stable=found.is_stable,
            annotate=annotate,
        )


def _prefer_shortest(trace: Trace) -> Trace:
    """A walk may take a detour.  A breadth-first search takes none, if it gets so far."""
    shortest = search_instance(trace.goal, trace.instance).trace
    return shortest if shortest and len(shortest.states) <= len(trace.states) else trace


def _find_refuting_constants(rejection: Rejection) -> Mapping[Symbol, Value] | None:
    proof = rejection.proof
    counterexample = proof.prover.refute_cell(proof, rejection.failed) if rejection.failed else None
    return counterexample.constants if counterexample else None
