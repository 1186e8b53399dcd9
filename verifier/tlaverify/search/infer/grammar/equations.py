r"""Linear equations between numbers in the state, constants, cardinalities and RECURSIVE sums.

    free + Cardinality({t \in Thread : pc[t] = "in"}) = Permits
    count[o] = Cardinality({c \in Client : <<c, o>> \in holds})         for o \in Object

They are computed from the states of the samples.  The coefficients of the equations that hold in all states
solve a system of linear equations.  It is solved by Gaussian elimination (ADR 026).

Source: M. Karr, "Affine relationships among variables of a program", 1976.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import reduce
from itertools import combinations
from math import gcd, lcm
from typing import Any, Final

from tlaverify.induction.problem.atoms import Template
from tlaverify.induction.problem.counting import counts_state
from tlaverify.induction.problem.finiteness import CARDINALITY, find_cardinality, find_finite_sets, is_finite
from tlaverify.induction.problem.folds import find_folds
from tlaverify.induction.problem.type_structure import TypeStructure
from tlaverify.kernel.binders import bind, open_bind, placeholder
from tlaverify.kernel.mentions import reached_subterms, variables_in
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.infer.grammar.from_types import propose_from_types
from tlaverify.search.infer.samples.sample import Sample

_UNCOUNTED_SETS: Final = ("Nat", "Int", "Seq", "SUBSET", "\\")
_STATES_PER_SAMPLE: Final = 400
"""Ten times as many rows as terms leave few equations that hold by chance."""
_INITIAL_ROWS: Final = 40
"""About one for each term.  A row that refutes a solution is added later."""
_MAX_TERMS: Final = 40
"""Gaussian elimination is cubic in the number of terms."""
_MAX_EQUATION_TERMS: Final = 6
_MAX_COEFFICIENT: Final = 6
"""The largest number of terms in an equation, and the largest coefficient.

Beyond these, an equation usually fits only the small instances.
"""


def propose_equations(
    system: TransitionSystem, types: Mapping[Symbol, Term], goal: Term, given: Callable[[], Sequence[Sample]]
) -> Iterator[Template]:
    """The equations that hold in all states of the samples and that mention a number in the state.

    Cardinalities are only used for sets that are known to be finite, because nothing else can be proved.  If
    the goal itself mentions a cardinality, all sets are used.

    given  returns the samples; it is called only if they are needed.
    """
    structure = TypeStructure(system.definitions)
    parts = structure.list_state_parts(types)
    numbers = [p for p, t in parts if structure.is_number(t) and len(p.parameters) < 2]
    lengths = [
        Template(builtin("Len", p.term), p.parameters)
        for p, t in parts
        if is_builtin(structure.unfold(t), "Seq") and len(p.parameters) < 2
    ]
    predicates = (ref(s) for s in system.own if not s.arity)
    sums = [
        fold
        for site, fold in find_folds([goal, system.next, *predicates], system)
        if fold.summand and not site.scope
    ]
    numbers += (Template(found.call) for found in sums)
    if not numbers and len(lengths) < 2:
        return
    samples = given()
    fixed = [Template(ref(c)) for c in system.constants if not c.arity]
    fixed += map(Template, list_constant_sides(goal, system) if sums else ())
    count = find_cardinality(system)
    sets: list[Template] = []
    if count is not None:
        finite = None if counts_state(goal, system.definitions) else find_finite_sets(system)
        sets += _count_satisfying(count, propose_from_types(system, types), structure, finite)
    for sort in dict.fromkeys([None, *(b.domain for p in (*numbers, *lengths) for b in p.parameters)]):
        own = _Parameter(sort)
        terms = [Num(1), *(own.list_terms((*fixed, *numbers, *lengths, *sets)))][:_MAX_TERMS]
        state = set(own.list_terms((*numbers, *lengths)))
        for sides in _find_equations(terms, own, samples):
            if any(t in state and (sort is None or own.symbol in t.free) for t, _ in sides):
                yield Template(write_equation(sides), own.bounds)


def list_constant_sides(goal: Term, system: TransitionSystem) -> list[Term]:
    """The compound constant terms that the goal compares with, like ``Opening * Cardinality(Accounts)``."""
    terms = reached_subterms([goal], system.own)
    sides = dict.fromkeys(side for t in terms if is_builtin_of(t, ("=", "<=", "<")) for side in t.args)
    return [s for s in sides if not s.free and not isinstance(s, Num) and not variables_in(s, system.own)]


class _Parameter:
    """The parameter of an equation. If ``sort`` is None, the equation has no parameter."""

    def __init__(self, sort: Term | None) -> None:
        self.symbol: Final = placeholder("p")
        self.sort: Final = sort
        self.bounds: Final = () if sort is None else (Bound(self.symbol, sort),)

    def list_terms(self, formulas: Sequence[Template]) -> Iterator[Term]:
        """Yield the closed terms, and apply the unary terms of this sort to the parameter."""
        for formula in formulas:
            if not formula.parameters:
                yield formula.term
            elif len(formula.parameters) == 1 and formula.parameters[0].domain == self.sort:
                yield substitute(formula.term, {formula.parameters[0].symbol: ref(self.symbol)})


def _count_satisfying(
    count: Symbol, formulas: Iterable[Template], structure: TypeStructure, finite: frozenset[Term] | None
) -> Iterator[Template]:
    """The cardinality of the set of elements that satisfy a formula.

    A formula with two parameters gives one cardinality for each value of the other parameter.
    """
    for formula in formulas:
        term = formula.term
        if not 1 <= len(formula.parameters) <= 2 or is_builtin(term, "<="):
            continue
        other = term.args[1] if is_builtin(term, "=") else None
        if other is not None and (other.free or variables_in(other, structure.definitions)):
            continue  # comparisons with variables do not classify elements
        for element in formula.parameters:
            sort = element.domain
            if sort is None or any(is_builtin(structure.unfold(sort), s) for s in _UNCOUNTED_SETS):
                continue
            if finite is None or is_finite(sort, finite, structure):
                these: Term = bind(Binder.FILTER, (element,), term)
                if is_builtin(term, "\\in") and term.args[0] == ref(element.symbol):
                    these = these if element.symbol in term.args[1].free else term.args[1]
                others = tuple(b for b in formula.parameters if b is not element)
                yield Template(Apply(count, (these,)), others)


def _find_equations(
    terms: Sequence[Term], own: _Parameter, samples: Sequence[Sample]
) -> Iterator[list[tuple[Term, int]]]:
    """For each equation, the terms with their coefficients; the weighted sum is zero."""
    values = [_evaluate(term, own, samples) for term in terms]
    known = [i for i, column in enumerate(values) if column is not None]
    rows = list(dict.fromkeys(zip(*(values[i] for i in known), strict=True)))
    return solve_equations([terms[i] for i in known], rows)


def solve_equations(terms: Sequence[Term], rows: list[tuple[Any, ...]]) -> Iterator[list[tuple[Term, int]]]:
    """The short linear equations that hold in all rows.  A row has an integer for each term.

    Each equation is a list of terms with their coefficients, whose weighted sum is zero.
    """
    some = rows[:: max(1, len(rows) // _INITIAL_ROWS)]
    while True:
        found = _find_null_space(some, len(terms))
        wrong = next(
            (row for row in rows for s in found if sum(a * b for a, b in zip(row, s, strict=True))), None
        )
        if wrong is None:
            break
        some.append(wrong)
    for solution in (*found, *_list_shorter_combinations(found)):
        sides = _join_counts([(terms[i], factor) for i, factor in enumerate(solution) if factor])
        if len(sides) <= _MAX_EQUATION_TERMS:
            yield sides


def _list_shorter_combinations(basis: Sequence[list[int]]) -> Iterator[list[int]]:
    """The sums and differences of two equations that have fewer terms than either."""
    for first, second in combinations(basis, 2):
        for sign in (1, -1):
            combined = [a + sign * b for a, b in zip(first, second, strict=True)]
            if combined.count(0) > max(first.count(0), second.count(0)):
                yield combined


def _join_counts(sides: Sequence[tuple[Term, int]]) -> list[tuple[Term, int]]:
    """Merge the counts of processes at single labels into one count for the set of these labels."""
    others: list[tuple[Term, int]] = []
    labels: dict[tuple[Bound, Term, int], list[Term]] = {}
    for term, factor in sides:
        counted = term.args[0] if isinstance(term, Apply) and term.op == CARDINALITY else None
        if isinstance(counted, Bind):
            (bound,), body = open_bind(counted, lambda _: placeholder("x0"))
            if is_builtin(body, "=") and isinstance(body.args[1], Str):
                labels.setdefault((bound, body.args[0], factor), []).append(body.args[1])
                continue
        others.append((term, factor))
    for (bound, subject, factor), own in labels.items():
        body = builtin("\\in", subject, builtin("{}", *own)) if own[1:] else builtin("=", subject, own[0])
        others.append((Apply(CARDINALITY, (bind(Binder.FILTER, (bound,), body),)), factor))
    return others


def _evaluate(term: Term, own: _Parameter, samples: Sequence[Sample]) -> list[int] | None:
    """Evaluate the term in some of the states, for each parameter; None if a value is not an integer."""
    column = []
    for sample in samples:
        states = sample.states[:: max(1, len(sample.states) // _STATES_PER_SAMPLE)]
        elements = [()] if own.sort is None else [(e,) for e in sample.list_elements(own.sort)]
        try:
            value = sample.instance.function(term, [b.symbol for b in own.bounds])
            column += [sample.instance.call(value, s, *e) for s in states for e in elements]
        except NotExplored:
            return None
        if any(type(v) is not int for v in column):
            return None
    return column


def _find_null_space(rows: Sequence[Sequence[int]], width: int) -> list[list[int]]:
    """A basis of the integer vectors that are orthogonal to all rows, without those with large entries."""

    def eliminate(row: Sequence[int], pivot: int, by: Sequence[int]) -> Sequence[int]:
        if not row[pivot]:
            return row
        new = [a * by[pivot] - b * row[pivot] for a, b in zip(row, by, strict=True)]
        divisor = gcd(*new) or 1
        return [a // divisor for a in new]

    reduced: dict[int, Sequence[int]] = {}
    for row in rows:
        for pivot, known in reduced.items():
            row = eliminate(row, pivot, known)
        if (first := next((i for i, v in enumerate(row) if v), None)) is not None:
            reduced = {pivot: eliminate(known, first, row) for pivot, known in reduced.items()} | {first: row}
    basis = []
    for free in (i for i in range(width) if i not in reduced):
        vector = {free: Fraction(1)} | {p: Fraction(-row[free], row[p]) for p, row in reduced.items()}
        scale = lcm(*(v.denominator for v in vector.values()))
        basis.append([int(vector.get(i, 0) * scale) for i in range(width)])
    return [vector for vector in basis if max(map(abs, vector)) <= _MAX_COEFFICIENT]


def write_equation(sides: Sequence[tuple[Term, int]]) -> Term:
    """The equation ``2 * a + b = c`` for the coefficients 2, 1 and -1."""
    more = [_multiply(t, n) for t, n in sides if n > 0]
    less = [_multiply(t, -n) for t, n in sides if n < 0]
    if len(more) < len(less):
        more, less = less, more
    return builtin("=", _add_up(more), _add_up(less))


def _multiply(term: Term, factor: int) -> Term:
    if isinstance(term, Num):
        return Num(term.value * factor)
    return term if factor == 1 else builtin("*", Num(factor), term)


def _add_up(terms: Sequence[Term]) -> Term:
    return reduce(lambda a, b: builtin("+", a, b), terms) if terms else Num(0)
