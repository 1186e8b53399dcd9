"""Guess facts about the operators that solvers cannot unfold: folds and choices (ADR 080)."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator
from functools import lru_cache
from typing import Final

from tlaverify.induction.graph.facts.choices import guess_choice_facts
from tlaverify.induction.graph.facts.folds import guess_fold_facts
from tlaverify.induction.graph.facts.writer import FactWriter, OperatorFacts
from tlaverify.induction.problem.choices import ChoiceOperator, find_choices
from tlaverify.induction.problem.finiteness import find_cardinality, is_known_finite
from tlaverify.induction.problem.folds import FOLD_LEFT, FoldCall, find_folds
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.sites import Site, find_sites
from tlaverify.kernel.mentions import symbols_in, variables_in
from tlaverify.kernel.term import Apply, Bind, Binder, Term
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head

OPERATORS: Final = "operators"
"""Among the facts of a cell, stands for the theorems about the operators in its formulas."""

Use = FoldCall | ChoiceOperator | Bind
"""What a site is: a fold, a choice, or the size of this set comprehension."""


@lru_cache(512)  # each cell asks for its action and its premises
def find_uses(formula: Term, system: TransitionSystem) -> dict[Site, Use]:
    """The sites in a formula that solvers cannot unfold.  A count gets no facts, but a structured proof."""

    def read_count(term: Term) -> Bind | None:
        if not isinstance(term, Apply) or term.op != find_cardinality(system):
            return None
        counted = unfold_head(term.args[0], system.definitions)
        if not isinstance(counted, Bind) or counted.binder is not Binder.FILTER:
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


def guess_facts(
    problem: Problem,
    site: Site,
    use: FoldCall | ChoiceOperator,
    is_true: Callable[[Term], bool],
    taken: Container[str],
) -> Iterator[OperatorFacts]:
    """Alternatives for the facts about a site, the best first.  The caller keeps the first that is proved.

    is_true  tests a state predicate in reachable states.
    taken    the names that the module has.
    """

    def holds(formula: Term) -> bool:
        return is_true(site.close(formula))

    writer = FactWriter(problem, site, taken)
    if isinstance(use, ChoiceOperator):
        yield from guess_choice_facts(writer, use, holds)
    elif needs_theorems(site, use, problem.system):
        yield from guess_fold_facts(writer, use, holds)
