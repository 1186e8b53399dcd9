r"""Show that the call of a recursive operator is a finite sum.

Before: ``Sum(f, S) == IF S = {} THEN 0 ELSE LET x == CHOOSE x \in S : TRUE IN f[x] + Sum(f, S \ {x})``.
After:  ``IsSum(Sum(g, T), 0, [i \in T |-> g[i]], T)``, if T is finite and all ``g[i]`` are integers.

``folds`` only guesses which element the recursion removes, and what it adds.  A lemma of ImplicitSums has
the premise that the definition agrees with the guess, and the solver proves that premise in each query.
"""

from collections.abc import Mapping
from typing import Final, TypeGuard

from msgspec import Struct

from tlaverify.encodings.cardinality import CARDINALITY
from tlaverify.encodings.folds import ELEMENT, Fold, find_summand, read_fold
from tlaverify.encodings.lemmas import Lemmas
from tlaverify.encodings.matching import match
from tlaverify.kernel import rules
from tlaverify.kernel.binders import forall, free_variables, fresh, lambda_, open_bind
from tlaverify.kernel.rewrite import children, substitute, subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Bound,
    Kind,
    Lambda,
    Num,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    ref,
)
from tlaverify.obligations.recursion import Unfolding

TRUE: Final = builtin("TRUE")
_LEMMAS_BY_SIZE: Final = {
    CARDINALITY: "SetSizeIsSum",
    Symbol("BagCardinality", Kind.DEFINED, 1, scope="Bags"): "BagSizeIsSum",
}


class Sum(Struct, frozen=True, eq=False):
    r"""``fact`` is ``link => (condition => IsSum(call, base, [i \in indices |-> summand(i)], indices))``.

    link       that the recursion adds up these summands.
    condition  that the collection is finite, and that its summands are integers.
    ends       that the recursion ends.  It is the only hypothesis of the fact that may be false.
    """

    call: Term
    base: Term
    summand: Lambda
    indices: Term
    is_over_set: bool
    fact: Fact
    link: Term
    condition: Term
    ends: Term

    @property
    def is_count(self) -> bool:
        return isinstance(self.call, Apply) and self.call.op == CARDINALITY


def _read_fact(fact: Fact, ends: Term, *, is_over_set: bool) -> Sum:
    link, conditional = children(fact.term)
    condition, conclusion = children(conditional)
    call, base, function, indices = children(conclusion)
    assert isinstance(function, Bind)
    (index,), summand = open_bind(function)
    return Sum(
        call,
        base,
        lambda_([index.symbol], summand),
        indices,
        is_over_set=is_over_set,
        fact=fact,
        link=link,
        condition=condition,
        ends=ends,
    )


def is_size(term: Term) -> TypeGuard[Apply]:
    """Whether it is the size of a set or a bag, which needs no definition to be a sum."""
    return isinstance(term, Apply) and term.op in _LEMMAS_BY_SIZE


def derive_size_as_sum(size: Apply, lemmas: Lemmas) -> Sum:
    lemma = lemmas.instance(_LEMMAS_BY_SIZE[size.op], *size.args)
    return _read_fact(rules.imply(TRUE, lemma), TRUE, is_over_set=True)


class SumDefinition(Struct, frozen=True):
    """A definition that looks like a sum.  Its terms are about the variables of the defining equation.

    accumulator  that of the fold, or else an unused variable.
    passed       what the recursive call has for the accumulator.
    guard        the premises of the defining equation.
    unites       whether it unites sets instead of adding integers.
    """

    unfolding: Unfolding
    fold: Fold
    accumulator: Symbol
    passed: Term
    guard: Term
    summand: Term
    unites: bool

    def match(self, term: Term) -> Mapping[Symbol, Term] | None:
        """The values of the parameters, if the term is a call of this definition."""
        axiom = self.unfolding.axioms[0]
        values = match(axiom.pattern, term, frozenset(axiom.variables), {})
        return values if values is not None and len(values) == len(axiom.variables) else None

    def apply_to(self, values: Mapping[Symbol, Term], collection: Term) -> Term:
        """The call with these values, but for another collection."""
        return substitute(self.unfolding.axioms[0].pattern, {**values, self.fold.collection: collection})

    def abstract_summand(self, values: Mapping[Symbol, Term]) -> Lambda:
        return lambda_([ELEMENT], substitute(self.summand, values))

    def instantiate_lemma(self, values: Mapping[Symbol, Term], lemmas: Lemmas) -> Fact:
        """``link => (condition => conclusion)`` for a call.  It assumes that the recursion ends."""
        axiom, removal = self.unfolding.axioms[0], self.fold.removal
        own, both = [self.fold.collection], [self.accumulator, self.fold.collection]
        fixed = {variable: value for variable, value in values.items() if variable not in both}
        ends = rules.assume(self.unfolding.termination_condition)
        equation = rules.modus_ponens(rules.assume(self.unfolding.equation), ends)
        equation = rules.instantiate(equation, [fixed.get(v, ref(v)) for v in axiom.variables])

        def abstract(parameters: list[Symbol], term: Term) -> Lambda:
            return lambda_(parameters, substitute(term, fixed))

        operators = [
            lambda_(both, equation.term),
            abstract(both, self.guard),
            abstract(both, axiom.pattern),
            abstract([self.accumulator], self.fold.base),
            abstract(both, self.passed),
            abstract(own, removal.element),
            self.abstract_summand(values),
        ]
        start, collection = values.get(self.accumulator, Num(0)), values[self.fold.collection]
        name = "Union" if self.unites else "Sum"
        if removal.over == "set":
            lemma = lemmas.instance(f"{name}OfSet", *operators, start, collection)
        else:
            whole, index = ref(self.fold.collection), ref(ELEMENT)
            size = whole if removal.over == "number" else builtin("Len", whole)
            item = index if removal.over == "number" else builtin("APPLY", whole, index)
            operators += (abstract(own, size), abstract([*own, ELEMENT], item), abstract(own, removal.rest))
            lemma = lemmas.instance(
                f"{name}OfList", *operators, Num(int(removal.is_first)), start, collection
            )
        for variable in reversed(both):
            equation = rules.generalise(equation, [Bound(variable, None)])
        return apply_lemma(lemma, equation)

    def derive_sum(self, values: Mapping[Symbol, Term], lemmas: Lemmas) -> Sum:
        linked = self.instantiate_lemma(values, lemmas)
        is_over_set = self.fold.removal.over == "set"
        return _read_fact(linked, self.unfolding.termination_condition, is_over_set=is_over_set)


def apply_lemma(lemma: Fact, *premises: Fact) -> Fact:
    """Modus ponens, for premises whose bound variables may have other names than in the lemma."""
    for premise in premises:
        wanted, _ = children(lemma.term)
        # The kernel renames only in closed formulas.
        bounds = [Bound(variable, None) for variable in free_variables(wanted)]
        closed = rules.generalise(premise, bounds)
        renamed = rules.rewrite(closed, [rules.renaming(closed.term, forall(bounds, wanted))])
        lemma = rules.modus_ponens(lemma, rules.instantiate(renamed, [ref(b.symbol) for b in bounds]))
    return lemma


def read_sum(unfolding: Unfolding) -> SumDefinition | None:
    """The definition as a sum over a set, a sequence or the numbers up to n; None if it has another form."""
    axiom, guards = unfolding.axioms[0], []
    equation = rules.instantiate(rules.assume(axiom.statement), [*map(ref, axiom.variables)]).term
    while is_builtin(equation, "=>"):
        guard, equation = equation.args
        guards.append(guard)
    _, body = children(equation)
    variables = frozenset(axiom.variables)
    calls = {term: values for term in subterms(body) if (values := match(axiom.pattern, term, variables, {}))}
    if len(calls) != 1 or (fold := read_fold(body, calls)) is None:
        return None
    if isinstance(fold.removal.rest, Bind):  # solvers do not equate the calls for a filter and a difference
        return None
    # One that returns its collection is a search.  Its false premise would disable the laws of all sums.
    _, *arms = children(body)
    ends = (arm for arm in (arms[0], arms[-1]) if calls.keys().isdisjoint(subterms(arm)))
    if any(fold.collection in end.free for end in ends):
        return None
    unites = find_summand(fold.step) is None
    if (summand := find_summand(fold.step, "\\cup" if unites else "+")) is None:
        return None
    (values,), accumulator = calls.values(), fold.accumulator or fresh("b")
    passed = values.get(accumulator, ref(accumulator))
    return SumDefinition(
        unfolding, fold, accumulator, passed, guard=conjunction(guards), summand=summand, unites=unites
    )
