"""Prove the guessed facts about operators, each once, when the first cell asks for them."""

from __future__ import annotations

from collections.abc import Iterable
from functools import partial
from typing import Final

from tlaverify.check.proofs.module import ProofModule
from tlaverify.induction.engine.effort import FIRST_PASSES, Effort
from tlaverify.induction.engine.turns import get_seconds_spent, suspend_checkpoints
from tlaverify.induction.evidence.instances import gather_evidence
from tlaverify.induction.graph.cells import deduplicate
from tlaverify.induction.graph.facts.operators import find_uses, guess_facts
from tlaverify.induction.graph.facts.writer import OperatorFacts
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.problem.choices import ChoiceOperator
from tlaverify.induction.problem.folds import FoldCall
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.sites import Site
from tlaverify.kernel.rewrite import canonical
from tlaverify.kernel.term import Bind, Term
from tlaverify.models.traces.walks import Walks

_WALK_SHARE: Final = 0.1
"""A few dozen states refute a wrong law, and the prover has the last word."""
_EFFORTS: Final = (FIRST_PASSES, Effort("", 0.1, ("untyped",)))
"""The steps are small, so more effort would only prolong the failures."""
_MAX_WASTE: Final = 1.5
"""After so many nominal seconds for wrong guesses, the other uses are probably beyond these facts."""


class OperatorTheorems:
    """The proved facts about the operators of one system."""

    def __init__(self, trials: CellTrials) -> None:
        self._trials = trials
        self._wasted = 0.0
        self._facts: dict[Term, OperatorFacts | None] = {}
        self._walks: list[Walks] | None = None

    def find(self, problem: Problem, formulas: Iterable[Term]) -> dict[Site, OperatorFacts | None]:
        """For each use of a fold or a choice in the formulas, its facts if any are proved."""
        found = {}
        for formula in formulas:
            for site, use in find_uses(formula, problem.system).items():
                if isinstance(use, Bind):
                    continue
                key = canonical(site.close(site.term))
                if key not in self._facts and self._wasted < _MAX_WASTE:
                    with suspend_checkpoints():  # or another search may take the same names
                        self._facts[key] = self._prove_best_guess(problem, site, use)
                found[site] = self._facts.get(key)
        return found

    def _prove_best_guess(
        self, problem: Problem, site: Site, use: FoldCall | ChoiceOperator
    ) -> OperatorFacts | None:
        taken = {unit.identifier for facts in self._facts.values() if facts for unit in facts.units}
        taken.update(problem.system.module.scope.names)
        guesses = guess_facts(problem, site, use, partial(self._is_true, problem), taken)
        for facts in guesses:
            began = get_seconds_spent()
            if self._is_proved(problem, facts):
                return facts
            self._wasted += get_seconds_spent() - began
            if self._wasted >= _MAX_WASTE:
                break
        return None

    def _is_true(self, problem: Problem, formula: Term) -> bool:
        if self._walks is None:
            self._walks = gather_evidence(problem, _WALK_SHARE)
        return all(walks.find_counterexample(formula) is None for walks in self._walks)

    def _is_proved(self, problem: Problem, facts: OperatorFacts) -> bool:
        trials, added = self._trials, problem.additions
        extends = deduplicate(
            (added.module or problem.system.module.name, "TLAPS", *added.extends, *facts.extends)
        )
        obligations = trials.read_obligations(ProofModule(trials.path.stem, extends, facts.units))
        for obligation in obligations:  # one at a time, because a wrong guess fails early
            if not any(trials.check([obligation], effort)[0].proved for effort in _EFFORTS):
                return False
        return bool(obligations)
