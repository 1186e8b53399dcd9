r"""Linear equations between numbers in the state, constants, cardinalities and RECURSIVE sums.

    free + Cardinality({t \in Thread : pc[t] = "in"}) = Permits
    count[o] = Cardinality({c \in Client : <<c, o>> \in holds})         for o \in Object

They are computed from reachable states.  The coefficients of the equations that hold in all states
solve a system of linear equations.  sympy solves it.

Source: M. Karr, "Affine relationships among variables of a program", 1976.
"""

from collections.abc import Iterator, Sequence
from functools import reduce
from itertools import combinations
from math import gcd
from typing import Any, Final

lazy from sympy import ZZ
lazy from sympy.polys.matrices import DomainMatrix

from tlaverify.induction.problem.finiteness import CARDINALITY
from tlaverify.kernel.binders import bind, open_bind, placeholder
from tlaverify.kernel.mentions import reached_subterms, variables_in
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Num,
    Str,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
)
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.infer.clauses.statement import state_one_of

_INITIAL_ROWS: Final = 40
"""About one for each term.  A row that refutes a solution is added later."""
_MAX_EQUATION_TERMS: Final = 6
_MAX_COEFFICIENT: Final = 6
"""The largest number of terms in an equation, and the largest coefficient.

Beyond these, an equation usually fits only the small instances.
"""


def list_constant_sides(goal: Term, system: TransitionSystem) -> list[Term]:
    """The compound constant terms that the goal compares with, like ``Opening * Cardinality(Accounts)``."""
    terms = reached_subterms([goal], system.own)
    sides = dict.fromkeys(side for t in terms if is_builtin_of(t, ("=", "<=", "<")) for side in t.args)
    return [s for s in sides if not s.free and not isinstance(s, Num) and not variables_in(s, system.own)]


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
        counted = bind(Binder.FILTER, (bound,), state_one_of(subject, own))
        others.append((Apply(CARDINALITY, (counted,)), factor))
    return others


def _find_null_space(rows: Sequence[Sequence[int]], width: int) -> list[list[int]]:
    """A basis of the integer vectors that are orthogonal to all rows, without those with large entries."""
    matrix = DomainMatrix([[*map(ZZ, row)] for row in rows], (len(rows), width), ZZ)
    vectors = ([*map(int, vector)] for vector in matrix.nullspace().to_list())
    basis = ([entry // gcd(*vector) for entry in vector] for vector in vectors)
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
