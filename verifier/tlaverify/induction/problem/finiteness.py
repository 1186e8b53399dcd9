"""Tell which sets are known to be finite, and so can be counted."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from itertools import chain
from typing import Final

from tlaverify.induction.problem.formulas import is_image
from tlaverify.kernel.binders import bind, forall, fresh, instantiate
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import (
    Apply,
    Binder,
    Bound,
    Kind,
    Num,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head

CARDINALITY: Final = Symbol("Cardinality", Kind.DEFINED, 1, scope="FiniteSets")
IS_FINITE: Final = Symbol("IsFiniteSet", Kind.DEFINED, 1, scope="FiniteSets")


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
    whole = unfold_head(sort, system.definitions)
    if is_builtin(whole, "\\cup"):
        return all(is_known_finite(part, system) for part in whole.args)
    return is_builtin_of(whole, ("..", "{}")) or not find_finite_sets(system).isdisjoint((sort, whole))


def may_count_processes(system: TransitionSystem) -> bool:
    """Whether processes in ``1..N`` add to a number.  A bound on it may need the count of those that have."""
    domains = (bound.domain for action in system.actions for bound in action.parameters if bound.domain)
    are_numbered = any(is_builtin(unfold_head(domain, system.own), "..") for domain in domains)
    adds = any(symbol.name == "+" for symbol in symbols_in(system.next, system.own))
    return are_numbered and adds and find_cardinality(system) is not None


def list_finiteness_premises(shown: Term, wanted: Term, finite: Callable[[Term], Term]) -> tuple[Term, ...]:
    """Statements that imply that ``wanted`` is finite. ``shown`` is its unfolded form."""

    def state_image(domains: Sequence[Term], value: Callable[[Sequence[Term]], Term]) -> tuple[Term, Term]:
        """A product is finite, and the set is its image; ``value`` maps elements to elements."""
        if len(domains) == 1:
            product, one = domains[0], fresh("x")
            elements = [ref(one)]
        else:
            product, one = builtin("\\X", *domains), fresh("t")
            elements = [builtin("APPLY", ref(one), Num(n)) for n in range(1, len(domains) + 1)]
        return finite(product), builtin("=", wanted, bind(Binder.MAP, [Bound(one, product)], value(elements)))

    if is_image(shown):
        domains = [b.domain for b in shown.bounds if b.domain is not None]
        if len(domains) == 1:
            return (finite(domains[0]),)
        return state_image(domains, partial(instantiate, shown))
    if is_builtin(shown, "RECSET"):
        fields = shown.args[::2]
        return state_image(shown.args[1::2], lambda e: builtin("REC", *chain(*zip(fields, e, strict=True))))
    if is_builtin(shown, "UNION"):
        (family,), member = shown.args, fresh("T")
        return finite(family), forall([Bound(member, family)], finite(ref(member)))
    if is_builtin_of(shown, ("\\cup", "\\X", "SUBSET")):
        return tuple(map(finite, shown.args))
    return ()
