"""Formulas of propositional linear temporal logic over infinite behaviours.

A formula is true or false at each instant of an infinite sequence of valuations.  ``next`` is about the
following instant.  ``always``, ``eventually`` and ``until`` include the present; ``until`` is the strong one.
Source: Manna & Pnueli, "The Temporal Logic of Reactive and Concurrent Systems", 1992, section 3.1.
"""

from collections.abc import Iterable, Iterator
from typing import Final

from msgspec import Struct


class Formula(Struct, frozen=True, cache_hash=True):
    """A formula; ``op`` is atom, true, false, not, and, or, iff, next, always, eventually or until.

    ``name`` is only used for atoms.  Equality is structural, and the hash is cached.
    """

    op: str
    args: tuple[Formula, ...] = ()
    name: str = ""

    def __repr__(self) -> str:
        if self.op == "atom":
            return self.name
        return f"{self.op}({', '.join(map(repr, self.args))})" if self.args else self.op


TRUE: Final = Formula("true")
FALSE: Final = Formula("false")


def atom(name: str) -> Formula:
    """The propositional variable ``name``."""
    return Formula("atom", (), name)


def not_(f: Formula) -> Formula:
    """Negation; a double negation is removed."""
    if f is TRUE:
        return FALSE
    if f is FALSE:
        return TRUE
    return f.args[0] if f.op == "not" else Formula("not", (f,))


def _junction(op: str, unit: Formula, zero: Formula, args: Iterable[Formula]) -> Formula:
    out: dict[Formula, None] = {}
    for f in args:
        if f == zero or not_(f) in out:
            return zero
        if f != unit:
            out[f] = None
    if not out:
        return unit
    return next(iter(out)) if len(out) == 1 else Formula(op, tuple(out))


def conj(args: Iterable[Formula]) -> Formula:
    """Conjunction of any number of formulas; not flattened, so that equal parts stay shared."""
    return _junction("and", TRUE, FALSE, args)


def disj(args: Iterable[Formula]) -> Formula:
    """Disjunction of any number of formulas."""
    return _junction("or", FALSE, TRUE, args)


def implies(f: Formula, g: Formula) -> Formula:
    return disj((not_(f), g))


def iff(f: Formula, g: Formula) -> Formula:
    for a, b in ((f, g), (g, f)):
        if a == TRUE:
            return b
        if a == FALSE:
            return not_(b)
    if f == g:
        return TRUE
    return FALSE if f == not_(g) else Formula("iff", (f, g))


def next_(f: Formula) -> Formula:
    """``f`` holds at the next instant."""
    return f if f in (TRUE, FALSE) else Formula("next", (f,))


def always(f: Formula) -> Formula:
    """``f`` holds now and at all later instants."""
    return f if f in (TRUE, FALSE) or f.op == "always" else Formula("always", (f,))


def eventually(f: Formula) -> Formula:
    """``f`` holds now or at some later instant."""
    return f if f in (TRUE, FALSE) or f.op == "eventually" else Formula("eventually", (f,))


def until(f: Formula, g: Formula) -> Formula:
    """``g`` holds now or later, and ``f`` holds at every instant before that."""
    if g in (TRUE, FALSE) or f == FALSE:
        return g
    return eventually(g) if f == TRUE else Formula("until", (f, g))


def push_negation(f: Formula) -> Formula:
    """An equivalent formula that is no negation, unless it negates an atom or an ``until``."""
    if f.op != "not" or f.args[0].op in ("atom", "until"):
        return f
    inner = f.args[0]
    if inner.op == "iff":
        return push_negation(iff(inner.args[0], not_(inner.args[1])))
    negated = [not_(a) for a in inner.args]
    if inner.op in ("and", "or"):
        return push_negation(disj(negated) if inner.op == "and" else conj(negated))
    dual = {"next": next_, "always": eventually, "eventually": always}[inner.op]
    return push_negation(dual(*negated))


def conjuncts(f: Formula) -> Iterator[Formula]:
    """Formulas whose conjunction is equivalent to ``f``."""
    f = push_negation(f)
    if f.op != "and":
        yield f
        return
    for part in f.args:
        yield from conjuncts(part)
