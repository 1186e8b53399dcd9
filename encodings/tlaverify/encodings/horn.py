r"""Derive types from the Horn clauses among known formulas, so that no case for a wrong type is encoded.

Before: ``f[g[x]]`` is ``IF g(x) \in S THEN f(g(x)) ELSE`` an unknown value.
After:  it is ``f(g(x))``, because ``x \in T`` and ``\A x : x \in T => g(x) \in S`` are known.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import lru_cache
from typing import Final, NamedTuple

from tlaverify.encodings import smt
from tlaverify.encodings.normal_form import normalise
from tlaverify.encodings.smt import Expr

_MAX_DEPTH: Final = 4
"""Of a derivation.  Inclusions between sets can form a cycle."""


class Clause(NamedTuple):
    """For all values of ``bound``, the premises imply the head."""

    bound: frozenset[Expr]
    premises: tuple[Expr, ...]
    head: Expr


@lru_cache(4096)
def list_clauses(e: Expr) -> tuple[Clause, ...]:
    """Clauses that follow from a formula in negation normal form."""
    if e.op is smt.AND:
        return tuple(clause for part in e.args for clause in list_clauses(part))
    if e.op is smt.FORALL:
        return tuple(c._replace(bound=c.bound.union(e.bound)) for c in list_clauses(e.args[0]))
    if e.op is smt.OR and (cases := [list_clauses(part) for part in e.args if part.op is not smt.NOT]):
        premises = tuple(part.args[0] for part in e.args if part.op is smt.NOT)
        common = (c for c in cases[0] if all(c in own for own in cases) and c.bound.isdisjoint(e.free))
        return tuple(c._replace(premises=premises + c.premises) for c in common)
    return () if e.quantified or e.op in (smt.OR, smt.NOT) else (Clause(frozenset(), (), e),)


def is_type_test(e: Expr) -> bool:
    r"""Whether it is ``t \in Int``, or ``t \in S``, ``n <= t`` or ``t <= n`` for constants S and n."""
    if e.op is smt.LE:
        return any(not side.args and not side.free for side in e.args)
    return e.name == "isint!" or (e.name == "in!" and e.args[1].op is smt.APPLY and not e.args[1].args)


@lru_cache(4096)
def _list_type_clauses(formula: Expr) -> list[Clause]:
    clauses = (c for c in list_clauses(normalise(formula)) if is_type_test(c.head))
    return [c for c in clauses if c.bound.isdisjoint(formula.free)]


def follows(test: Expr, known: Collection[Expr], step: Callable[[], None]) -> bool:
    """Whether the known formulas imply the test of a type.  ``step`` counts the work."""
    atoms: dict[str, list[Expr]] = {}
    for e in known:
        atoms.setdefault(e.name, []).append(e)
    clauses = [clause for e in atoms.get("", ()) if e.quantified for clause in _list_type_clauses(e)]

    def derive(goal: Expr, depth: int) -> bool:
        step()
        for clause in clauses if depth and is_type_test(goal) and goal not in known else ():
            values: dict[Expr, Expr] = {}
            if _match(clause.head, goal, clause.bound, values) and meet(
                clause, clause.premises, values, depth
            ):
                return True
        return goal in known or goal is smt.TRUE

    def meet(clause: Clause, premises: Sequence[Expr], values: Mapping[Expr, Expr], depth: int) -> bool:
        if not premises:
            return True
        *rest, last = premises
        if last.free & clause.bound <= values.keys():
            return derive(smt.replace(last, values), depth - 1) and meet(clause, rest, values, depth)
        return any(meet(clause, rest, more, depth) for more in extend(clause, last, values))

    def extend(clause: Clause, premise: Expr, values: Mapping[Expr, Expr]) -> Iterator[Mapping[Expr, Expr]]:
        for atom in atoms.get(premise.name, ()) if premise.name else ():
            step()
            if _match(premise, atom, clause.bound, more := dict(values)):
                yield more

    return derive(test, _MAX_DEPTH)


def _match(pattern: Expr, e: Expr, variables: frozenset[Expr], values: dict[Expr, Expr]) -> bool:
    if pattern in variables:
        return pattern.sort == e.sort and values.setdefault(pattern, e) is e
    if pattern.op is not e.op or pattern.name != e.name or len(pattern.args) != len(e.args) or e.bound:
        return False
    pairs = zip(pattern.args[::-1], e.args[::-1], strict=True)  # the set tells most tests apart
    return pattern.sort == e.sort and all(_match(a, b, variables, values) for a, b in pairs)
