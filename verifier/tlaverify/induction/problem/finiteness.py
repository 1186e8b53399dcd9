"""Tell which sets are known to be finite, and so can be counted."""

from __future__ import annotations

from typing import Final

from tlaverify.induction.problem.type_structure import TypeStructure
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Apply, Kind, Symbol, Term, is_builtin, is_builtin_of
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head

CARDINALITY: Final = Symbol("Cardinality", Kind.DEFINED, 1, scope="FiniteSets")


def find_cardinality(system: TransitionSystem) -> Symbol | None:
    """The symbol of FiniteSets!Cardinality, or None if the module gives the name another meaning."""
    entry = system.module.scope.lookup(CARDINALITY.name)
    if entry is None or (isinstance(entry, Defined) and entry.definition.symbol == CARDINALITY):
        return CARDINALITY
    return None


def find_finite_sets(system: TransitionSystem) -> frozenset[Term]:
    """The sets that are assumed to be finite."""
    parts = (t for s in system.assumed for t in subterms(s))
    return frozenset(t.args[0] for t in parts if isinstance(t, Apply) and t.op.name == "IsFiniteSet")


def is_known_finite(sort: Term, system: TransitionSystem) -> bool:
    """Whether the set is finite by its form or by an assumption."""
    return is_finite(sort, find_finite_sets(system), TypeStructure(system.definitions))


def is_finite(sort: Term, finite: frozenset[Term], structure: TypeStructure) -> bool:
    whole = unfold_head(sort, structure.definitions)
    if is_builtin(whole, "\\cup"):
        return all(is_finite(part, finite, structure) for part in whole.args)
    return sort in finite or whole in finite or is_builtin_of(whole, ("..", "{}"))
