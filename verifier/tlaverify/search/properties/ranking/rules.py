r"""The components of a ranking. Each is a rule that excludes steps or states from a behaviour's suffix.

Suppose that a behaviour violates a liveness property. If the ``premise`` of a component holds on each step
that is left, then its ``conclusion`` eventually always holds. A ranking is a sequence of components that
leaves no state. Its measures form a lexicographic order, and its fair actions are the helpful ones.

Sources: Manna and Pnueli, "Completing the temporal picture" (1991), for helpful actions; Alias, Darte,
Feautrier and Gonnord, "Multi-dimensional rankings" (SAS 2010), for the greedy choice of components; McMillan,
"Toward liveness proofs at scale" (CAV 2024), for components that are relations.
"""

from msgspec import Struct

from tlaverify.induction.problem.finiteness import IS_FINITE
from tlaverify.kernel.binders import placeholder
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.term import Apply, Bound, Num, Term, builtin, conjunction, is_builtin, negation, ref
from tlaverify.search.properties.parts import FALSE, TRUE, FairAction, for_all, for_some, implies, prime
from tlaverify.search.properties.vocabulary import ELEMENT

_INDEX = placeholder("i")


class Helpful(Struct, frozen=True):
    """A fair action that is never taken where ``case`` holds is not enabled there, either.

    guard  a state predicate that implies ``fair.enabled``.
    """

    fair: FairAction
    guard: Term
    case: Term = TRUE

    @property
    def bounds(self) -> tuple[Bound, ...]:
        return self.fair.bounds

    @property
    def region(self) -> Term:
        """The states that the component excludes."""
        return conjunction([t for t in (self.case, self.guard) if t != TRUE])

    @property
    def stable(self) -> Term:
        """The states that a behaviour cannot leave without the fair action."""
        return self.case if self.fair.strong else self.region

    @property
    def premise(self) -> Term:
        idle = [] if self.fair.taken == FALSE else [negation(self.fair.taken)]
        stays = [] if self.stable == TRUE else [prime(self.stable)]
        return implies([self.stable], conjunction(stays + idle))

    @property
    def conclusion(self) -> Term:
        return negation(self.region)


class Monotone(Struct, frozen=True):
    """A predicate that stays true changes at most once. With bounds, this is a finite set that only grows."""

    bounds: tuple[Bound, ...]
    predicate: Term

    @property
    def premise(self) -> Term:
        return builtin("=>", self.predicate, prime(self.predicate))

    @property
    def conclusion(self) -> Term:
        return builtin("<=>", self.predicate, prime(self.predicate))


class Measure(Struct, frozen=True):
    """A natural number that never increases is eventually constant. It counts only while ``case`` holds.

    title  the term to show instead of ``value``.
    """

    bounds: tuple[Bound, ...]
    value: Term
    title: Term
    case: Term = TRUE

    @property
    def premise(self) -> Term:
        smaller = builtin("<=", prime(self.value), self.value)
        return (
            smaller if self.case == TRUE else implies([prime(self.case)], conjunction([self.case, smaller]))
        )

    @property
    def conclusion(self) -> Term:
        same = builtin("=", prime(self.value), self.value)
        return same if self.case == TRUE else implies([prime(self.case)], same)

    @property
    def is_label(self) -> bool:
        """Whether the value ranks the places of a control flow, instead of being a number of the state."""
        return is_builtin(self.value, "IF") and self.value.args[1] != self.title

    @property
    def rank(self) -> Term:
        return self.value if self.case == TRUE else builtin("IF", self.case, self.value, Num(0))


class Position(Struct, frozen=True):
    """A queue cannot shrink for ever while it holds an element that moves towards its head.

    element  a predicate about ELEMENT.
    last     False if the elements that satisfy the predicate stay in the queue: the first one's position
             counts. True if no more such elements are added: the last one's position counts.
    """

    bounds: tuple[Bound, ...]
    queue: Term
    element: Term
    last: bool

    def state_at(self, index: Term) -> Term:
        """Whether the queue has an element at this index that satisfies the predicate."""
        return conjunction([builtin("\\in", index, self._indices), self._matches(index)])

    @property
    def present(self) -> Term:
        return for_some((Bound(_INDEX, self._indices),), self._matches(ref(_INDEX)))

    @property
    def premise(self) -> Term:
        i = ref(_INDEX)
        if self.last:
            before = builtin("IF", self._shrinks, self.state_at(builtin("+", i, Num(1))), self.state_at(i))
            return for_all((Bound(_INDEX, prime(self._indices)),), implies([prime(self._matches(i))], before))
        after = builtin(
            "IF", self._shrinks, prime(self.state_at(builtin("-", i, Num(1)))), prime(self.state_at(i))
        )
        return for_all((Bound(_INDEX, self._indices),), implies([self._matches(i)], after))

    @property
    def conclusion(self) -> Term:
        return implies([self.present], negation(self._shrinks))

    def state_all_before(self, bound: Term) -> Term:
        """Whether all elements that satisfy the predicate have indices below the bound."""
        below = implies([self._matches(ref(_INDEX))], builtin("<", ref(_INDEX), bound))
        return for_all((Bound(_INDEX, self._indices),), below)

    @property
    def _indices(self) -> Term:
        return builtin("..", Num(1), builtin("Len", self.queue))

    @property
    def _shrinks(self) -> Term:
        length = builtin("Len", self.queue)
        return builtin("<", prime(length), length)

    def _matches(self, index: Term) -> Term:
        return substitute(self.element, {ELEMENT: builtin("APPLY", self.queue, index)})


class Shrinking(Struct, frozen=True):
    """A finite set that never gains an element is eventually constant."""

    bounds: tuple[Bound, ...]
    elements: Term

    @property
    def premise(self) -> Term:
        return builtin("\\subseteq", prime(self.elements), self.elements)

    @property
    def conclusion(self) -> Term:
        return builtin("=", prime(self.elements), self.elements)

    @property
    def finite(self) -> Term:
        """A further premise, which has to be an invariant."""
        return for_all(self.bounds, Apply(IS_FINITE, (self.elements,)))


type Component = Helpful | Monotone | Measure | Position | Shrinking


def needs_finite_bounds(component: Component) -> bool:
    """Whether the conclusion may come at another time for each value of the bound variables."""
    return bool(component.bounds) and (not isinstance(component, Helpful) or component.fair.strong)


class Ranking(Struct, frozen=True):
    """Shows that no behaviour has the form of a ``Liveness``.

    trigger, pending  as in ``Liveness``, but without ENABLED.
    kept              further state predicates that hold from the trigger on.
    later             the first members of ``Liveness.later``, without ENABLED.
    """

    trigger: Term
    pending: tuple[Term, ...]
    kept: tuple[Term, ...]
    later: tuple[Term, ...]
    components: tuple[Component, ...]

    @property
    def facts(self) -> list[Term]:
        """The formulas that eventually always hold, in the order in which they are derived."""
        concluded = (for_all(c.bounds, c.conclusion) for c in self.components)
        return [conjunction([*self.pending, *self.kept]), *self.later, *concluded]
