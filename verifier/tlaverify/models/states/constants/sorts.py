"""The sorts of a specification's constants."""

from functools import lru_cache

from tlaverify.kernel.term import Level, ref
from tlaverify.models.evaluate.sorts import Sorts
from tlaverify.models.systems.system import TransitionSystem


@lru_cache(4)  # each goal and each instance of a system asks for them
def sorts_of(system: TransitionSystem) -> Sorts:
    """Like ``infer_sorts``, but all callers share the result, so they must not analyse further terms."""
    return infer_sorts(system)


def infer_sorts(system: TransitionSystem) -> Sorts:
    """The sorts that follow from the specification, the ASSUMEs, and the state predicates of the modules."""
    sorts = Sorts(system.definitions)
    sorts.analyse(system.assumed)
    sorts.analyse((system.init, system.next))
    sorts.analyse(ref(s) for s in system.definitions if not s.arity and s.level is Level.STATE)
    return sorts
