"""Solve for the coefficients of a ranking function that is linear in each phase."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any, Final, NamedTuple

from tlaverify.kernel.term import Num, Term, builtin
from tlaverify.kernel.verdict import Answer
from tlaverify.solvers.incremental import IncrementalSolver

_MAX_RESOURCE_UNITS: Final = 1_000_000
_MAX_COEFFICIENT: Final = 12
"""Maximum absolute value of a coefficient."""
_COEFFICIENT_COST: Final = 3
"""A coefficient costs as much as an offset of this size: ``N`` is simpler than ``5``."""

Coefficients = list[int]
"""One coefficient for each numeric term, followed by the offset."""


class Point(NamedTuple):
    """A ranking function's inputs: the phase, and the numbers in the state and the constants."""

    phase: tuple[Any, ...]
    numbers: tuple[int, ...]
    constants: tuple[int, ...]


def linear_ranks(
    points: Iterable[Point], steps: Iterable[tuple[Point, Point, bool]]
) -> tuple[dict[tuple[Any, ...], Coefficients], Coefficients] | None:
    """Solve for small coefficients of the rank in each phase, and of an upper bound over the constants.

    Ranks are natural numbers below the bound. Returns None if Z3 finds no solution.

    steps  pairs of points, each with a flag: the rank must decrease (true) or must not increase (false).
    """
    points = list(dict.fromkeys(points))
    fixed = len(points[0].constants) + 1
    phases = dict.fromkeys(p.phase for p in points)
    names = {p: [f"a{i}_{k}" for k in range(len(points[0].numbers) + fixed)] for i, p in enumerate(phases)}
    most = [f"b{k}" for k in range(fixed)]
    rows = [*names.values(), most]

    def rank(point: Point) -> str:
        return _sum(names[point.phase], (*point.numbers, *point.constants))

    facts = [f"(<= (abs {name}) {_MAX_COEFFICIENT})" for row in rows for name in row[:-1]]
    facts += [f"(< (- 1) {rank(p)} {_sum(most, p.constants)})" for p in points]
    facts += [f"({'<' if fair else '<='} {rank(b)} {rank(a)})" for a, b, fair in dict.fromkeys(steps)]
    costs = (_sum([f"(abs {name})" for name in row], [_COEFFICIENT_COST] * (len(row) - 1)) for row in rows)
    cost = f"(+ 0 {' '.join(costs)})"
    solver = IncrementalSolver(_MAX_RESOURCE_UNITS)
    solver.add("".join(f"(declare-const {name} Int)" for row in rows for name in row))
    solver.add("".join(f"(assert {fact})" for fact in facts))
    best = None
    while solver.ask() is Answer.SAT:
        best = {phase: _values(solver, row) for phase, row in names.items()}, _values(solver, most)
        solver.add(f"(assert (< {cost} {_values(solver, [cost])[0]}))")
    return best


def linear_term(coefficients: Coefficients, terms: Sequence[Term]) -> Term:
    """``2 * N + 1 - at``: the positive parts come first."""
    *factors, offset = coefficients
    pairs = zip(factors, terms, strict=True)
    parts = [(c, t if abs(c) == 1 else builtin("*", Num(abs(c)), t)) for c, t in pairs]
    parts.append((offset, Num(abs(offset))))
    added = [t for c, t in parts if c > 0] or [Num(0)]
    out = added[0]
    for sign, part in (*(("+", t) for t in added[1:]), *(("-", t) for c, t in parts if c < 0)):
        out = builtin(sign, out, part)
    return out


def _sum(names: Sequence[str], factors: Sequence[int]) -> str:
    numerals = (str(n) if n >= 0 else f"(- {-n})" for n in (*factors, 1))
    return f"(+ 0 {' '.join(f'(* {n} {name})' for n, name in zip(numerals, names, strict=True))})"


def _values(solver: IncrementalSolver, terms: Sequence[str]) -> list[int]:
    return [int(v) if isinstance(v, str) else -int(str(v[1])) for v in solver.values(terms)]
