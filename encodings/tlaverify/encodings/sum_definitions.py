r"""Show that the call of a recursive operator is a finite sum.

Before: ``Sum(f, S) == IF S = {} THEN 0 ELSE LET x == CHOOSE x \in S : TRUE IN f[x] + Sum(f, S \ {x})``.
After:  ``IsSum(Sum(g, T), 0, [i \in T |-> g[i]], T)``, if T is finite and all ``g[i]`` are integers.

This module only guesses which element the recursion removes, and what it adds.  A lemma of ImplicitSums has
the premise that the definition agrees with the guess, and the solver proves that premise in each query.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from msgspec import Struct

from tlaverify.encodings.lemmas import Lemmas
from tlaverify.encodings.matching import match
from tlaverify.kernel import rules
from tlaverify.kernel.binders import fresh, lambda_, open_bind, placeholder
from tlaverify.kernel.rewrite import children, replace_terms, substitute, subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.term import (
    Bind,
    Bound,
    Lambda,
    Num,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.obligations.recursion import Unfolding

_ELEMENT: Final = placeholder("element$")
_VALUE: Final = placeholder("value$")
_EMPTY: Final = frozenset((builtin("{}"), builtin("<<>>"), Num(0)))


class Sum(Struct, frozen=True):
    r"""``fact`` is ``IsSum(call, base, [i \in indices |-> summand(i)], indices)``.

    It has two kinds of hypotheses besides valid formulas:

    link       that the recursion ends, and that it adds up these summands.
    condition  that the collection is finite, and that its summands are integers.
    """

    call: Term
    base: Term
    summand: Lambda
    indices: Term
    collection: Term
    is_over_set: bool
    fact: Fact
    link: tuple[Term, Term]
    condition: Term


class _Removal(Struct, frozen=True):
    """How a call shrinks the collection: ``rest`` is without ``element``.

    size      the length of a sequence, or the number itself; None for a set.
    is_first  whether the element is the head of a sequence.
    """

    element: Term
    rest: Term
    size: Term | None = None
    is_first: bool = False


class SumDefinition(Struct, frozen=True):
    """A definition that looks like a sum.  Its terms are about the variables of the defining equation.

    collection   the parameter that shrinks.
    accumulator  the parameter that holds the result so far, or else an unused variable.
    passed       what the recursive call has for the accumulator.
    guard        the premises of the defining equation.
    unites       whether it unites sets instead of adding integers.
    """

    unfolding: Unfolding
    collection: Symbol
    accumulator: Symbol
    passed: Term
    guard: Term
    base: Term
    summand: Term
    removal: _Removal
    unites: bool

    def match(self, term: Term) -> Mapping[Symbol, Term] | None:
        """The values of the parameters, if the term is a call of this definition."""
        axiom = self.unfolding.axioms[0]
        values = match(axiom.pattern, term, frozenset(axiom.variables), {})
        return values if values is not None and len(values) == len(axiom.variables) else None

    def apply_to(self, values: Mapping[Symbol, Term], collection: Term) -> Term:
        """The call with these values, but for another collection."""
        return substitute(self.unfolding.axioms[0].pattern, {**values, self.collection: collection})

    def abstract_summand(self, values: Mapping[Symbol, Term]) -> Lambda:
        return lambda_([_ELEMENT], substitute(self.summand, values))

    def instantiate_lemma(self, values: Mapping[Symbol, Term], lemmas: Lemmas) -> Fact:
        """``link => (condition => conclusion)`` for a call.  It assumes that the recursion ends."""
        axiom, removal = self.unfolding.axioms[0], self.removal
        own, both = [self.collection], [self.accumulator, self.collection]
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
            abstract([self.accumulator], self.base),
            abstract(both, self.passed),
            abstract(own, removal.element),
            self.abstract_summand(values),
        ]
        start, collection = values.get(self.accumulator, Num(0)), values[self.collection]
        name = "Union" if self.unites else "Sum"
        if removal.size is None:
            lemma = lemmas.instance(f"{name}OfSet", *operators, start, collection)
        else:
            is_number = removal.size == ref(self.collection)
            item = ref(_ELEMENT) if is_number else builtin("APPLY", ref(self.collection), ref(_ELEMENT))
            operators += (abstract(own, removal.size), abstract([*own, _ELEMENT], item))
            operators.append(abstract(own, removal.rest))
            lemma = lemmas.instance(
                f"{name}OfList", *operators, Num(int(removal.is_first)), start, collection
            )
        for variable in reversed(both):
            equation = rules.generalise(equation, [Bound(variable, None)])
        return apply_lemma(lemma, equation)

    def derive_sum(self, values: Mapping[Symbol, Term], lemmas: Lemmas) -> Sum:
        linked = self.instantiate_lemma(values, lemmas)
        link, conditional = children(linked.term)
        condition, conclusion = children(conditional)
        fact = apply_lemma(linked, rules.assume(link), rules.assume(condition))
        call, base, function, indices = children(conclusion)
        assert isinstance(function, Bind)
        (index,), summand = open_bind(function)
        return Sum(
            call,
            base,
            lambda_([index.symbol], summand),
            indices,
            collection=values[self.collection],
            is_over_set=self.removal.size is None,
            fact=fact,
            link=(self.unfolding.termination_condition, link),
            condition=condition,
        )


def apply_lemma(lemma: Fact, *premises: Fact) -> Fact:
    """Modus ponens, for premises whose bound variables may have other names than in the lemma."""
    for premise in premises:
        wanted, _ = children(lemma.term)
        lemma = rules.modus_ponens(lemma, rules.rewrite(premise, [rules.renaming(premise.term, wanted)]))
    return lemma


def read_sum(unfolding: Unfolding) -> SumDefinition | None:
    """The definition as a sum over a set, a sequence or the numbers up to n; None if it has another form."""
    axiom, guards = unfolding.axioms[0], []
    equation = rules.instantiate(rules.assume(axiom.statement), [*map(ref, axiom.variables)]).term
    while is_builtin(equation, "=>"):
        guard, equation = equation.args
        guards.append(guard)
    _, body = children(equation)
    if (
        not is_builtin_of(body, ("IF", "CASE"))
        or len(body.args) > 4
        or _EMPTY.isdisjoint(subterms(body.args[0]))
    ):
        return None

    variables = frozenset(axiom.variables)
    calls = {term: values for term in subterms(body) if (values := match(axiom.pattern, term, variables, {}))}
    if len(calls) != 1:
        return None
    ((call, values),) = calls.items()
    base, step = (replace_terms(arm, {call: ref(_VALUE)}) for arm in (body.args[1], body.args[-1]))
    if _VALUE in base.free:
        base, step = step, base

    changed = {variable: value for variable, value in values.items() if value != ref(variable)}
    removals = {v: removal for v, rest in changed.items() if (removal := _read_removal(ref(v), rest))}
    if len(removals) != 1 or len(changed) > 2:
        return None
    ((collection, removal),) = removals.items()
    accumulator = next((variable for variable in changed if variable != collection), fresh("b"))
    if accumulator in removal.element.free:  # the lemmas choose the element by the collection alone
        return None
    passed = changed.get(accumulator, ref(accumulator))
    if accumulator in changed:  # F(b, S) == IF S = {} THEN b ELSE F(b + x, S \ {x})
        step = substitute(step, {_VALUE: substitute(passed, {accumulator: ref(_VALUE)})})

    spellings = [removal.element]
    if removal.is_first:
        spellings.append(builtin("APPLY", ref(collection), Num(1)))
    step = replace_terms(step, dict.fromkeys(spellings, ref(_ELEMENT)))
    unites = find_summand(step, _VALUE) is None
    summand = find_summand(step, _VALUE, "\\cup" if unites else "+")
    if summand is None or summand.free & changed.keys() or base.free & {collection, _VALUE}:
        return None
    return SumDefinition(
        unfolding,
        collection,
        accumulator,
        passed,
        guard=conjunction(guards),
        base=base,
        summand=summand,
        removal=removal,
        unites=unites,
    )


def _read_removal(whole: Term, rest: Term) -> _Removal | None:
    length = builtin("Len", whole)
    if rest == builtin("-", whole, Num(1)):
        return _Removal(whole, rest, size=whole)
    if rest == builtin("Tail", whole):
        return _Removal(builtin("Head", whole), rest, size=length, is_first=True)
    if rest == builtin("SubSeq", whole, Num(1), builtin("-", length, Num(1))):
        return _Removal(builtin("APPLY", whole, length), rest, size=length)
    if is_builtin(rest, "\\") and rest.args[0] == whole:
        removed = rest.args[1]
        if is_builtin(removed, "{}") and len(removed.args) == 1:
            return _Removal(removed.args[0], rest)
    return None


def find_summand(step: Term, value: Symbol, operator: str = "+") -> Term | None:
    """The term t for which the step is ``value + t``, or the same with a union."""
    neutral = Num(0) if operator == "+" else builtin("{}")
    if step == ref(value):
        return neutral
    if is_builtin(step, "IF") and value not in step.args[0].free:
        yes, no = (find_summand(arm, value, operator) for arm in step.args[1:])
        return None if yes is None or no is None else builtin("IF", step.args[0], yes, no)
    if not is_builtin(step, operator):
        return None
    for total, more in (step.args, step.args[::-1]):
        if value not in more.free and (summand := find_summand(total, value, operator)) is not None:
            return more if summand == neutral else builtin(operator, summand, more)
    return None
