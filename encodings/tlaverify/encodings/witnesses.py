"""Find witnesses for an existential goal.

Before: ``c \\in S``, ``A(c)`` |- ``\\E x \\in S : A(x) /\\ B(x)``.
After:  the hypothesis ``~(c \\in S /\\ A(c) /\\ B(c))`` is added; it follows from the negated goal.
"""

from collections.abc import Iterator, Sequence, Set

from tlaverify.encodings.cases import equal_sets
from tlaverify.encodings.concatenations import split_concatenations
from tlaverify.encodings.instances import new_facts
from tlaverify.encodings.matching import find_covers, match
from tlaverify.kernel import rules
from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.rewrite import children, conjuncts
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.shapes import is_existential, list_memberships
from tlaverify.kernel.term import Apply, Bound, Num, Symbol, Term, builtin, is_builtin


def negated_goal_instances(hypotheses: Sequence[Term], goal: Term) -> list[Fact]:
    """Instantiate the negated existential goal with witnesses, found by matching it against the hypotheses.

    Negated hypotheses are treated like the goal, because they may come from its disjuncts.
    """
    formulas = (builtin("~", goal), *hypotheses)
    negations = (h for h in formulas if is_builtin(h, "~") and is_existential(h.args[0]))
    denied = [part for h in negations for part in rules.split(rules.assume(h))]
    if not denied:
        return []
    equal = equal_sets(hypotheses)
    possible = tuple(dict.fromkeys(p for h in hypotheses for p in _possible(h, equal)))
    return new_facts(made for fact in denied for made in _negated_instances(fact, possible))


def _negated_instances(fact: Fact, possible: Sequence[Term]) -> Iterator[Fact]:
    """Instances of ``~\\E x : P`` for values that make conjuncts of P equal to ``possible`` formulas."""
    bounds: list[Bound] = []
    (body,) = children(fact.term)
    while is_existential(body):
        more, body = open_bind(body)
        bounds += more
    # a variable that occurs in the domain of another one needs a value, too
    used = body.free.union(*(b.domain.free for b in bounds if b.domain is not None))
    variables = used.intersection(b.symbol for b in bounds)
    if not variables:
        return
    guards = list_memberships(b for b in bounds if b.symbol in variables)
    parts = [p for p in (*conjuncts(body), *guards) if not p.free.isdisjoint(variables)]
    parts.sort(key=lambda p: -len(p.free & variables))
    smallest = _smallest_sets(parts, variables)
    found = split_concatenations(parts, variables, possible)
    found += find_covers(parts, possible, variables)
    found += _combined_factors(parts, variables, possible)
    found += _distinct_numbers(parts, {b.symbol for b in bounds if b.domain is None}, variables)
    for values in (*found, smallest) if smallest.keys() == variables else found:
        yield rules.deny(fact, [values.get(b.symbol) for b in bounds])


def _combined_factors(
    parts: Sequence[Term], variables: frozenset[Symbol], possible: Sequence[Term]
) -> list[dict[Symbol, Term]]:
    r"""The values ``i + j`` and ``i - j`` for ``\E k : a * k = e``, given ``a * i = b`` and ``a * j = c``.

    Z3 5.4 happens to guess such a witness, and 5.5 does not.
    """
    if len(variables) != 1:
        return []
    (variable,) = variables
    products = [side for h in possible if is_builtin(h, "=") for side in h.args if is_builtin(side, "*")]
    wanted = (side for p in parts if is_builtin(p, "=") for side in p.args if is_builtin(side, "*"))
    for pattern in (product for product in wanted if Apply(variable) in product.args):
        matches = (match(pattern, product, variables, {}) for product in products)
        factors = list(dict.fromkeys(values[variable] for values in matches if values))
        if len(factors) == 2:
            return [{variable: builtin(operator, *factors)} for operator in "+-"]
    return []


def _distinct_numbers(
    parts: Sequence[Term], unbounded: Set[Symbol], variables: frozenset[Symbol]
) -> list[dict[Symbol, Term]]:
    r"""Two sets of numbers for ``\E x, y : x # y /\ x # e``.  No term of the sequent need differ from e."""
    equations = (p.args[0] for p in parts if is_builtin(p, "~"))
    sides = (side for e in equations if is_builtin(e, "=") for side in e.args if isinstance(side, Apply))
    apart = list(dict.fromkeys(side.op for side in sides if side.op in unbounded))
    if {*apart} != variables:
        return []
    return [{variable: Num(n) for n, variable in enumerate(apart, first)} for first in (0, len(apart))]


def _smallest_sets(parts: Sequence[Term], variables: frozenset[Symbol]) -> dict[Symbol, Term]:
    """The value ``{a, b}`` for a variable S with the conditions ``a \\in S`` and ``b \\in S``."""
    elements: dict[Symbol, list[Term]] = {}
    for p in parts:
        if is_builtin(p, "\\in") and p.args[0].free.isdisjoint(variables):
            element, own = p.args
            if isinstance(own, Apply) and own.op in variables and not own.args:
                elements.setdefault(own.op, []).append(element)
    return {s: builtin("{}", *dict.fromkeys(those)) for s, those in elements.items()}


def _possible(h: Term, equal: Sequence[Fact]) -> Iterator[Term]:
    """The hypothesis itself, and the formulas that hold in one of its cases."""
    yield h
    for case in rules.cases(rules.assume(h), equal)[1]:
        if case is not h:
            yield from conjuncts(case)
