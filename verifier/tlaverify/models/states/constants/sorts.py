"""The sorts of a specification's constants."""

from __future__ import annotations

from tlaverify.kernel.term import Level, ref
from tlaverify.models.evaluate.sorts import Sorts
from tlaverify.models.systems.system import TransitionSystem


def sorts_of(system: TransitionSystem) -> Sorts:
    """The sorts that follow from the specification, the ASSUMEs, and the state predicates of the modules."""
    sorts = Sorts(system.definitions)
    sorts.analyse(system.assumed)
    sorts.analyse((system.init, system.next))
    sorts.analyse(ref(s) for s in system.definitions if not s.arity and s.level is Level.STATE)
    return sorts
