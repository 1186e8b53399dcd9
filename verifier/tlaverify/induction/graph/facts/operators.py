"""Guess and prove facts about the operators that solvers cannot unfold: folds and choices (ADR 080).

Each is proved once, when the first cell asks for it.
"""

from collections.abc import Iterable
from functools import lru_cache
from typing import Final

from tlaverify.check.proofs.module import ProofModule
from tlaverify.induction.engine.effort import FIRST_PASSES, Effort
from tlaverify.induction.engine.turns import get_seconds_spent, suspend_checkpoints
from tlaverify.induction.evidence.instances import gather_evidence
from tlaverify.induction.graph.cells import deduplicate
from tlaverify.induction.graph.facts.choices import guess_choice_facts
from tlaverify.induction.graph.facts.folds import guess_fold_facts
from tlaverify.induction.graph.facts.writer import FactWriter, OperatorFacts
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.problem.choices import ChoiceOperator, find_choices
from tlaverify.induction.problem.finiteness import find_cardinality, is_known_finite
from tlaverify.induction.problem.folds import FOLD_LEFT, FoldCall, find_folds
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.sites import Site, find_sites
from tlaverify.kernel.mentions import symbols_in, variables_in
from tlaverify.kernel.rewrite import canonical
from tlaverify.kernel.shapes import is_filter
from tlaverify.kernel.term import Apply, Bind, Term
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.models.traces.walks import Walks

OPERATORS: Final = "operators"
"""Among the facts of a cell, stands for the theorems about the operators in its formulas."""

Use = FoldCall | ChoiceOperator | Bind
"""What a site is: a fold, a choice, or the size of this set comprehension."""
_WALK_SHARE: Final = 0.1
"""A few dozen states refute a wrong law, and the prover has the last word."""
_EFFORTS: Final = (FIRST_PASSES, Effort("", 0.1, ("untyped",)))
"""The steps are small, so more effort would only prolong the failures."""
_MAX_WASTE: Final = 1.5
"""After so many nominal seconds for wrong guesses, the other uses are probably beyond these facts."""


@lru_cache(512)  # each cell asks for its action and its premises
def find_uses(formula: Term, system: TransitionSystem) -> dict[Site, Use]:
    """The sites in a formula that solvers cannot unfold.  A count gets no facts, but a structured proof."""

    def read_count(term: Term) -> Bind | None:
        if not isinstance(term, Apply) or term.op != find_cardinality(system):
            return None
        counted = unfold_head(term.args[0], system.definitions)
        if not is_filter(counted):
            return None
        domain = counted.bounds[0].domain
        is_fixed = domain and not variables_in(domain, system.definitions) and is_known_finite(domain, system)
        return counted if is_fixed else None

    uses: dict[Site, Use] = dict(find_folds([formula], system))
    uses |= {choice.site: choice for choice in find_choices((formula,), system)}
    if find_cardinality(system) in symbols_in(formula, system.definitions):
        # The encoder knows the sizes of sets without bound variables.
        sites = find_sites([formula], system.definitions, read_count)
        uses |= {site: counted for site in sites if site.scope and (counted := read_count(site.term))}
    return uses


def needs_theorems(site: Site, fold: FoldCall, system: TransitionSystem) -> bool:
    """False if the encoder's laws of sums serve better.  It has them only for closed terms."""
    if fold.summand is None or (fold.call.op.scope, fold.call.op.name) == FOLD_LEFT:
        return True
    if not variables_in(fold.step, system.definitions):
        return bool(site.scope) or fold.accumulator is not None
    # A theorem about the elements of a set does not say what happens if their summands change.
    return bool(site.scope) and fold.over == "sequence"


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
        """The first of the alternatives for the facts about a site that is proved."""

        def holds(formula: Term) -> bool:
            return self._is_true(problem, site.close(formula))

        taken = {unit.identifier for facts in self._facts.values() if facts for unit in facts.units}
        writer = FactWriter(problem, site, {*taken, *problem.system.module.scope.names})
        if isinstance(use, ChoiceOperator):
            guesses = guess_choice_facts(writer, use, holds)
        elif needs_theorems(site, use, problem.system):
            guesses = guess_fold_facts(writer, use, holds)
        else:
            return None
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
