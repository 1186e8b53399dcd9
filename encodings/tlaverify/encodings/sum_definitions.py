r"""Show that the call of a recursive operator is a finite sum.

Before: ``Sum(f, S) == IF S = {} THEN 0 ELSE LET x == CHOOSE x \in S : TRUE IN f[x] + Sum(f, S \ {x})``.
After:  ``IsSum(Sum(g, T), 0, [i \in T |-> g[i]], T)``, if T is finite and all ``g[i]`` are integers.

``folds`` only guesses which element the recursion removes, and what it adds.  A lemma of ImplicitSums has
the premise that the definition agrees with the guess, and the solver proves that premise in each query.
"""

from collections.abc import Mapping
from functools import cached_property
from typing import TypeGuard

from msgspec import Struct

from tlaverify.encodings.cardinality import CARDINALITY
from tlaverify.encodings.folds import ELEMENT, Fold, find_summand, read_fold
from tlaverify.encodings.lemmas import Lemmas
from tlaverify.encodings.matching import match
from tlaverify.encodings.sites import list_sites
from tlaverify.kernel import rules
from tlaverify.kernel.binders import forall, free_variables, fresh, lambda_, open_bind
from tlaverify.kernel.rewrite import canonical, children, replace_terms, substitute, subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.shapes import is_choose
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Bound,
    Lambda,
    Num,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    ref,
)
from tlaverify.obligations.recursion import Axiom, Unfolding
from tlaverify.obligations.recursion.facts import is_recursive_function


class Sum(Struct, frozen=True, eq=False):
    r"""``fact`` is ``condition => IsSum(call, base, [i \in indices |-> summand(i)], indices)``.

    condition  that the collection is finite, and that its summands are integers.
    links      the fact's hypotheses that may be false: that the recursion ends, and adds these summands.
    """

    call: Term
    base: Term
    summand: Lambda
    indices: Term
    fact: Fact
    condition: Term
    is_over_set: bool
    links: tuple[Term, ...]

    @property
    def is_count(self) -> bool:
        return is_count(self.call)


def is_count(term: Term) -> TypeGuard[Apply]:
    return isinstance(term, Apply) and term.op == CARDINALITY


def read_sum_fact(fact: Fact, *, is_over_set: bool = True, links: tuple[Term, ...] = ()) -> Sum:
    condition, conclusion = children(fact.term)
    call, base, function, indices = children(conclusion)
    assert isinstance(function, Bind)
    (index,), summand = open_bind(function)
    operator = lambda_([index.symbol], summand)
    return Sum(call, base, operator, indices, fact, condition=condition, is_over_set=is_over_set, links=links)


class SumDefinition(Struct, frozen=True, dict=True):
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

    @cached_property
    def _outer_picks(self) -> list[Bind]:
        r"""A fold inside a fold is defined for ``CHOOSE x \in T : TRUE``.  With ``{e}`` for T, that is e."""
        axiom = self.unfolding.axioms[0]
        sets = {*map(ref, axiom.variables)}
        return [pick for pick in subterms(axiom.pattern) if _is_pick(pick) and pick.domains[0] in sets]

    def match(self, term: Term) -> Mapping[Symbol, Term] | None:
        """The values of the parameters, if the term is a call of this definition."""
        axiom = self.unfolding.axioms[0]
        values = _match_call(axiom, term)
        if values is None and (picks := self._outer_picks):
            pattern = replace_terms(axiom.pattern, {pick: pick.domains[0] for pick in picks})
            values = _match_call(replace(axiom, pattern=pattern), term)
            sets = {ref(v) for v in axiom.variables}.intersection(pick.domains[0] for pick in picks)
            values = values and {v: builtin("{}", e) if ref(v) in sets else e for v, e in values.items()}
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
        """The link is stated for all parameters.  So all calls share it, and it has none of their terms."""
        variables = self.unfolding.axioms[0].variables
        bounds = [Bound(variable, None) for variable in variables]
        linked = self.instantiate_lemma({variable: ref(variable) for variable in variables}, lemmas)
        premise = _generalise_link(next(iter(children(linked.term))))
        fact = apply_lemma(linked, premise)
        fact = rules.instantiate(rules.generalise(fact, bounds), [values[variable] for variable in variables])
        if self._outer_picks:
            fact = _pick_from_singletons(fact, lemmas)
        return read_sum_fact(
            fact,
            is_over_set=self.fold.removal.over == "set",
            links=(self.unfolding.termination_condition, *premise.hypotheses),
        )


def _generalise_link(link: Term) -> Fact:
    """The link, from a closed formula that has variables for its recursive functions and their operands.

    The symbol for a recursive function depends on what the encoder knows at its place, so a solver might not
    see that two occurrences are equal.
    """
    assert isinstance(link, Bind)
    own, body = open_bind(link)

    def is_replaced(term: Term) -> bool:
        is_operand = is_builtin(term, "APPLY") and bool(term.free) and term.free <= link.free
        return is_operand or (is_recursive_function(term) and term.free <= body.free)

    terms = dict.fromkeys(site.term for site in list_sites(body, is_replaced, is_deep=False))
    values = {canonical(term): term for term in terms}
    names = {key: fresh("f") for key in values}
    general = replace_terms(body, {term: ref(names[canonical(term)]) for term in terms})
    given = {names[key]: term for key, term in values.items()}
    variables = free_variables(general)
    hypothesis = rules.assume(canonical(forall((Bound(variable, None) for variable in variables), general)))
    return rules.generalise(rules.instantiate(hypothesis, [given.get(v, ref(v)) for v in variables]), own)


def _match_call(axiom: Axiom, term: Term) -> Mapping[Symbol, Term] | None:
    """``match`` refuses binders that repeat a name, as a fold inside a fold does."""
    pattern, variables = axiom.pattern, frozenset(axiom.variables)
    values = match(pattern, term, variables, {})
    if values is None and all(is_builtin(t, "APPLY") and is_choose(t.args[0]) for t in (pattern, term)):
        return match(canonical(pattern), canonical(term), variables, {})
    return values


def _is_pick(term: Term) -> TypeGuard[Bind]:
    return is_choose(term) and is_builtin(term.body, "TRUE") and bool(term.domains)


def _pick_from_singletons(fact: Fact, lemmas: Lemmas) -> Fact:
    equations = []
    for pick in dict.fromkeys(filter(_is_pick, subterms(fact.term))):
        (domain,) = pick.domains
        if is_builtin(domain, "{}") and len(domain.args) == 1 and pick.free <= fact.term.free:
            equation = lemmas.instance("PickOfSingleton", *domain.args)
            equations.append(_spell_as(equation, builtin("=", pick, *domain.args)))
    return rules.rewrite(fact, equations)


def apply_lemma(lemma: Fact, *premises: Fact) -> Fact:
    """Modus ponens, for premises whose bound variables may have other names than in the lemma."""
    for premise in premises:
        wanted, _ = children(lemma.term)
        lemma = rules.modus_ponens(lemma, _spell_as(premise, wanted))
    return lemma


def _spell_as(fact: Fact, wanted: Term) -> Fact:
    """The fact with other names for its bound variables.  The kernel renames only in closed formulas."""
    bounds = [Bound(variable, None) for variable in free_variables(wanted)]
    closed = rules.generalise(fact, bounds)
    renamed = rules.rewrite(closed, [rules.renaming(closed.term, forall(bounds, wanted))])
    return rules.instantiate(renamed, [ref(bound.symbol) for bound in bounds])


def read_sum(unfolding: Unfolding) -> SumDefinition | None:
    """The definition as a sum over a set, a sequence or the numbers up to n; None if it has another form."""
    axiom, guards = unfolding.axioms[0], []
    equation = rules.instantiate(rules.assume(axiom.statement), [*map(ref, axiom.variables)]).term
    while is_builtin(equation, "=>"):
        guard, equation = equation.args
        guards.append(guard)
    _, body = children(equation)
    calls = {term: values for term in subterms(body) if (values := _match_call(axiom, term))}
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
