"""The library theorems that a failed step may need, each group with the shape of term that calls for it."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Final

from tlaverify.induction.problem.counting import list_counted_sets
from tlaverify.kernel.mentions import reached_subterms, variables_in
from tlaverify.kernel.term import Apply, Term, is_builtin_of
from tlaverify.models.systems.system import TransitionSystem


def _compares_sizes(term: Term, system: TransitionSystem) -> bool:
    """Whether the term compares two sizes, as in ``2 * Cardinality(votes) > Cardinality(Node)``."""
    return is_builtin_of(term, ("<", "<=")) and all(any(list_counted_sets(a, system.own)) for a in term.args)


def _says_finite(term: Term, system: TransitionSystem) -> bool:
    is_finite = isinstance(term, Apply) and term.op.name == "IsFiniteSet"
    return is_finite and bool(variables_in(term, system.definitions))


TRIGGERS: Final[tuple[tuple[Callable[[Term, TransitionSystem], bool], tuple[str, ...]], ...]] = (
    (_compares_sizes, ("SizesOfSubsets",)),
    (_says_finite, ("FS_EmptySet", "FS_AddElement", "FS_RemoveElement", "FS_Subset")),
    (_says_finite, ("FS_EmptySet", "FS_Singleton", "FS_Union", "FS_Difference")),
)
"""Names without ``FS_`` are theorems of ``laws/Counting.tla``, of which the proof gets a copy."""


def list_triggered_facts(formulas: Iterable[Term], system: TransitionSystem) -> list[tuple[str, ...]]:
    """The groups of theorems for which the formulas, or their definitions, have a trigger."""
    terms = list(reached_subterms(formulas, system.own))
    return [facts for is_trigger, facts in TRIGGERS if any(is_trigger(term, system) for term in terms)]
