"""Counted sets: which are known to be finite, and how to do without a count."""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from itertools import chain
from typing import Final

from tlaverify.induction.problem.formulas import uses_operator
from tlaverify.kernel.binders import bind, forall, fresh, instantiate
from tlaverify.kernel.mentions import reached_subterms, symbols_in, variables_in
from tlaverify.kernel.rewrite import map_parts, subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_filter, is_image, is_quantified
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
    adds = uses_operator(system.next, system.own, {"+"})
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
        domains = shown.domains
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


def eliminate_counting(formula: Term, definitions: Definitions) -> Term | None:
    r"""Restate "at most one element" without cardinalities, which are hard for the search and the solvers.

    Cardinality({p \in Proc : pc[p] = "cs"}) <= 1
    becomes   \A x, y \in Proc : pc[x] = "cs" /\ pc[y] = "cs" => x = y

    The new formula implies the old one; for finite sets they are equivalent.  None if there is no such
    comparison in a positive position.
    """
    found = _rewrite(formula, definitions)
    return None if found == formula else found


def counts_state(formula: Term, definitions: Definitions) -> bool:
    """Whether the formula mentions the cardinality of a set in the state."""
    return any(variables_in(s, definitions) for s in list_counted_sets(formula, definitions))


def list_counted_sets(formula: Term, definitions: Definitions) -> Iterator[Term]:
    """The sets whose cardinality the formula mentions, directly or through definitions."""
    terms = reached_subterms([formula], definitions)
    return (term.args[0] for term in terms if isinstance(term, Apply) and term.op == CARDINALITY)


def _rewrite(term: Term, definitions: Definitions) -> Term:
    if CARDINALITY not in symbols_in(term, definitions):
        return term
    found = unfold_head(term, definitions)
    if is_quantified(found):
        out = map_parts(found, lambda body: _rewrite(body, definitions))
        return term if out == found else out
    if not isinstance(found, Apply):
        return term
    args = found.args
    if is_builtin_of(found, ("/\\", "\\/")):
        new = tuple(_rewrite(a, definitions) for a in args)
    elif is_builtin(found, "=>"):
        new = (args[0], _rewrite(args[1], definitions))
    else:
        counted = _find_counted_set(found)
        return term if counted is None else _state_uniqueness(counted, unfold_head(counted, definitions))
    return term if new == args else builtin(found.op.name, *new)


def _find_counted_set(term: Apply) -> Term | None:
    """The set S if the comparison means that S has at most one element."""
    if len(term.args) != 2:
        return None
    left, right = term.args
    if not isinstance(left, Apply) or left.op != CARDINALITY:
        return None
    few = {"<=": Num(1), "<": Num(2), "\\in": builtin("..", Num(0), Num(1))}.get(term.op.name)
    listed = term.op.name == "\\in" and right == builtin("{}", Num(0), Num(1))
    return left.args[0] if listed or (few is not None and right == few) else None


def _state_uniqueness(s: Term, inside: Term) -> Term:
    """The formula "any two elements of s are equal".  ``inside`` is the definition of s, if it has a name."""
    s = inside if is_filter(inside) else s
    one, two = fresh("x"), fresh("y")
    claim = builtin("=", ref(one), ref(two))
    if is_filter(s) and len(s.bounds) == 1 and s.bounds[0].domain:
        both = builtin("/\\", *(instantiate(s, (ref(x),)) for x in (one, two)))
        s, claim = s.bounds[0].domain, builtin("=>", both, claim)
    return forall([Bound(one, s), Bound(two, s)], claim)
