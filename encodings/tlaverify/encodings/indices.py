r"""Restate quantifiers over the indices of a changed sequence so that triggers can match them.

E-matching knows neither arithmetic nor IF. No term leads to the last index of ``Append(s, e)``; the term
``s[k]`` does not match the trigger ``s[i + 1]`` of ``Tail(s)``; and after an EXCEPT, the sequence or its
length is an IF. Three equivalences remove these obstacles. They hold for any P, and likewise for ``\E``:

- ``\A i : i <= n + 1 => P(i)`` is ``P(n + 1) /\ \A i : i <= n => P(i)``, for an integer i;
- ``\A i : P(i)`` is ``\A i : P(i - c)``, for an integer i;
- ``\A i : P(i, t)`` is ``IF t THEN \A i : P(i, TRUE) ELSE \A i : P(i, FALSE)``, if i is not free in t.
  In each case, P may then assume the guards of its quantifier.
"""

from collections.abc import Iterator, Mapping
from functools import reduce
from typing import Final

from tlaverify.encodings import smt
from tlaverify.encodings.smt import FALSE, INT, TRUE, Expr

_MAX_SPLITS: Final = 4
"""How often a part of a formula is split. Each split may double the part."""


def with_plain_indices(formula: Expr) -> Expr:
    """An equivalent formula. Quantifiers with explicit triggers stay as they are."""
    return _restated(formula, _MAX_SPLITS, {})


def _restated(e: Expr, splits: int, done: dict[tuple[Expr, int], Expr]) -> Expr:
    if not e.quantified or e.pats:
        return e
    if (e, splits) in done:
        return done[e, splits]
    split = (_split_domain(e, index) or _split_off_last(e, index) for index in e.bound if splits)
    if (cases := next(filter(None, split), None)) is not None:
        out = _restated(cases, splits - 1, done)
    else:
        args = tuple(_restated(a, splits, done) for a in e.args)
        out = e if args == e.args else e.with_args(args)
        out = reduce(_shifted, (v for v in e.bound if v.sort == INT), out)
    return done.setdefault((e, splits), out)


def _split_off_last(e: Expr, index: Expr) -> Expr | None:
    """Apply the first equivalence if the guard is ``index <= n + 1`` and an IF tests ``index <= n``."""
    (body,) = e.args
    for test in (t.args[0] for t in _terms(body, index) if t.op is smt.ITE):
        if test.op is smt.LE and test.args[0] == index and test.args[1].free <= e.free:
            last = smt.add(test.args[1], smt.integer(1))
            if (guard := smt.le(index, last)) in _guards(e.op, body):
                at_last, rest = smt.replace(body, {index: last}), _decided(body, {test: TRUE, guard: TRUE})
                if e.op is smt.FORALL:
                    return smt.conj(smt.forall(e.bound, b) for b in (at_last, smt.implies(test, rest)))
                return smt.disj(smt.exists(e.bound, b) for b in (at_last, smt.conj((test, rest))))
    return None


def _shifted(e: Expr, index: Expr) -> Expr:
    """Apply the second equivalence if the index is an argument of functions only as ``index + c``."""
    arguments = {a for t in _terms(e.args[0], index) if t.op is smt.APPLY for a in t.args}
    sums = [a for a in arguments if a.op is smt.PLUS and a.args[0] == index and a.args[1].op is smt.LITERAL]
    if len(sums) != 1 or index in arguments:
        return e
    body = smt.replace(e.args[0], {index: smt.sub(index, sums[0].args[1])})
    return e.with_args((body,))


def _split_domain(e: Expr, index: Expr) -> Expr | None:
    """Apply the third equivalence if a guard ``index \\in DOMAIN s`` or ``index <= n`` contains an IF."""
    for guard in _guards(e.op, *e.args):
        test = _find_test(guard, index, e.op)
        if test is not None and test.free <= e.free:
            cases = (_guarded(e, _decided(e.args[0], {test: value})) for value in (TRUE, FALSE))
            return smt.ite(test, *cases)
    return None


def _find_test(guard: Expr, index: Expr, quantifier: smt.Op) -> Expr | None:
    """The condition of an IF that decides about the limit of the index."""
    # The encoder may have moved the comparison into the branches.  Only a witness is worth that split.
    if guard.op is smt.ITE and quantifier is smt.EXISTS:
        limits = (t for branch in guard.args[1:] for t in _terms(branch, index) if t.op is smt.LE)
        return guard.args[0] if any(limit.args[0] == index for limit in limits) else None
    in_domain = guard.name == "in!" and guard.args[1].name == "dom!"
    if guard.args[:1] != (index,) or not (in_domain or guard.op is smt.LE):
        return None
    return next((t.args[0] for t in _terms(guard.args[1]) if t.op is smt.ITE), None)


def _guarded(e: Expr, body: Expr) -> Expr:
    """The quantifier of ``e`` with another body, in which the comparisons among its guards are TRUE."""
    guards = [g for g in _guards(e.op, body) if g.op is smt.LE]
    rest = _decided(body, dict.fromkeys(guards, TRUE))
    if e.op is smt.FORALL:
        return smt.forall(e.bound, smt.implies(smt.conj(guards), rest))
    return smt.exists(e.bound, smt.conj((*guards, rest)))


def _guards(quantifier: smt.Op, body: Expr) -> list[Expr]:
    """The conjuncts under ``\\E``, or the negated disjuncts under ``\\A``."""
    if quantifier is smt.FORALL:
        return [smt.not_(part) for part in body.args] if body.op is smt.OR else []
    return list(body.args) if body.op is smt.AND else []


def _decided(e: Expr, values: Mapping[Expr, Expr]) -> Expr:
    """Replace formulas by their values, except under a quantifier that binds one of their variables."""
    return _replaced(e, frozenset().union(*(formula.free for formula in values)), dict(values))


def _replaced(e: Expr, free: frozenset[Expr], done: dict[Expr, Expr]) -> Expr:
    if e in done or e.pats or not free.isdisjoint(e.bound):
        return done.get(e, e)
    if (args := tuple(_replaced(a, free, done) for a in e.args)) == e.args:
        out = e
    elif e.bound:
        out = (smt.forall if e.op is smt.FORALL else smt.exists)(e.bound, args[0])
    else:
        out = smt.rebuild(e, args)
    return done.setdefault(e, out)


def _terms(e: Expr, variable: Expr | None = None) -> Iterator[Expr]:
    """The distinct subexpressions, outer ones first; with a variable, those in which it is free."""
    found = {e: None}
    todo = [e]
    for term in todo:  # grows during the iteration
        if variable is None or variable in term.free:
            yield term
            todo += (a for a in term.args if a not in found and found.setdefault(a) is None)
