"""The sorts of a specification's constants."""

from collections.abc import Container, Iterator
from functools import lru_cache

from tlaverify.kernel.shapes import is_declared
from tlaverify.kernel.term import Level, Symbol, is_builtin, ref
from tlaverify.models.evaluate.sorts import Sorts
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts


@lru_cache(4)  # each goal and each instance of a system asks for them
def sorts_of(system: TransitionSystem) -> Sorts:
    """Like ``infer_sorts``, but all callers share the result, so they must not analyse further terms."""
    return infer_sorts(system)


def infer_sorts(system: TransitionSystem) -> Sorts:
    """The sorts that follow from the specification, the ASSUMEs, and the state predicates of the modules."""
    sorts = _analyse(system, ())
    nulls = [*_list_confusing_nulls(system, sorts)]
    return _analyse(system, nulls) if nulls else sorts


def _list_confusing_nulls(system: TransitionSystem, sorts: Sorts) -> Iterator[Symbol]:
    r"""With ``Nil \notin Server``, a Nil that also stands for "no record" would make each server a record."""
    for fact in (part for formula in system.assumed for part in all_conjuncts(formula, system.definitions)):
        if is_builtin(fact, "~") and is_builtin(inside := fact.args[0], "\\in"):
            null = inside.args[0]
            if is_declared(null) and sorts.of(null.op).shape in ("record", "tuple", "function"):
                sets = (own for own in map(sorts.of, system.constants) if own.shape == "set")
                if any(own.parts[0].representative is sorts.of(null.op) for own in sets):
                    yield null.op


def _analyse(system: TransitionSystem, nulls: Container[Symbol]) -> Sorts:
    sorts = Sorts(system.definitions, nulls)
    sorts.analyse(system.assumed)
    sorts.analyse((system.init, system.next))
    sorts.analyse(ref(s) for s in system.definitions if not s.arity and s.level is Level.STATE)
    return sorts
