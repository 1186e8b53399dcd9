"""Choose triggers for quantifiers: the patterns that make a solver instantiate them.

The trigger of a bounded quantifier is its guard: ``sent(..)`` for ``\\A m \\in sent``, and ``in!(x, S)`` for
``\\A x \\in S``.  A variable without a guard gets a mark as trigger, ``int?`` or ``any?``.  A mark is an
uninterpreted predicate that is true for all values in the intended model; it is asserted for constants and
for existential variables.

No choice can change the meaning of a formula: ``quantifiers`` only attaches what is chosen here.
"""

from collections.abc import Sequence
from itertools import combinations
from typing import Final

from tlaverify.encodings import smt
from tlaverify.encodings.loops import list_subexpressions, named, select_innermost, with_guards
from tlaverify.encodings.smt import ANY_MARK, BOOL, INT, INT_MARK, Expr, U
from tlaverify.encodings.twins import is_mark

_MAX_TRIGGERS: Final = 6
_CASTS: Final = ("i2u!", "isint!", "u2i!", INT_MARK, ANY_MARK)


Triggers = tuple[tuple[Expr, ...], ...]


def choose_triggers(e: Expr, polarity: int) -> tuple[Triggers, tuple[Expr, ...]]:
    """The triggers for a quantifier, and the variables that its body should mark.

    polarity  +1 if the quantifier is asserted, -1 if its negation is, 0 if it occurs with both polarities.
    """
    (body,), wanted = e.args, frozenset(e.bound)
    given = tuple(p for p in e.pats if all(t.applied for t in p))
    if given:
        return given, ()
    chosen, covered = _covering_guards(e.op, body, wanted)
    loose = tuple(v for v in e.bound if v not in covered)
    universal = polarity == (1 if e.op is smt.FORALL else -1)
    if not loose:
        extra = _other_triggers(body, wanted, chosen) if universal or not polarity else ()
        return (tuple(chosen), *extra), ()
    if any(v.sort not in (INT, U) for v in loose):  # Booleans need no trigger: there are only two
        return (), ()
    by_marks = (*chosen, *map(smt.mark, loose))
    if not universal:
        # existential variables become Skolem constants, which get the mark; with polarity 0 it also guards
        return (by_marks,), loose
    others = _body_triggers(body, wanted, frozenset(loose), chosen)
    if others and any(v.sort == U for v in loose):
        return others, ()
    return (by_marks, *others), ()


def nested_triggers(
    outer: Expr, bound: tuple[Expr, ...], guards: Sequence[Expr], core: Sequence[Expr]
) -> Triggers:
    r"""Triggers for ``\A bound : guards => core``, the merged form of the nested quantifiers in ``outer``.

    In ``\A x : A(x) => \A y \in F(x) : B``, x may have only its mark as trigger, and few terms have a mark.
    The inner guard is a trigger for both variables.  Empty if merging gains nothing.
    """
    if len(bound) == len(outer.bound) or not all(map(_has_mark, choose_triggers(outer, 1)[0])):
        return ()
    body = Expr(smt.OR, (*(Expr(smt.NOT, (g,), BOOL) for g in guards), *core), BOOL)
    wanted = frozenset(bound)
    chosen, covered = _covering_guards(smt.FORALL, body, wanted)
    if covered != wanted:
        return ()
    return tuple(dict.fromkeys((tuple(chosen), *_other_triggers(body, wanted, chosen))))


def _has_mark(trigger: Sequence[Expr]) -> bool:
    return any(term.name in (INT_MARK, ANY_MARK) for term in trigger)


def _covering_guards(kind: smt.Op, body: Expr, wanted: frozenset[Expr]) -> tuple[list[Expr], set[Expr]]:
    chosen: list[Expr] = []
    covered: set[Expr] = set()
    for g in _guards(kind, body):
        new = (g.free & wanted) - covered
        if new and g.applied:
            chosen.append(g)
            covered |= new
    return chosen, covered


def _guards(kind: smt.Op, body: Expr) -> list[Expr]:
    """The relational atoms that guard the body: negated disjuncts of ``\\A``, or conjuncts of ``\\E``."""
    if kind is smt.EXISTS:
        parts = smt.operands(smt.AND, body)
    else:
        parts = tuple(p.args[0] for p in smt.operands(smt.OR, body) if p.op is smt.NOT)
    return [p for p in parts if p.op is smt.APPLY and p.args and not is_mark(p)]


def _body_triggers(
    body: Expr, wanted: frozenset[Expr], loose: frozenset[Expr], chosen: list[Expr]
) -> Triggers:
    """Terms in the body that contain the variables without a guard."""
    terms = _list_applications(body, loose)
    smallest = select_innermost([t for t in terms if loose <= t.free])
    if smallest:
        return tuple(with_guards(t, wanted, chosen) for t in smallest[:_MAX_TRIGGERS])
    for size in (2, 3):
        many = [c for c in combinations(terms[:12], size) if loose <= frozenset().union(*(t.free for t in c))]
        if many:
            return tuple((*chosen, *c) for c in many[:4])
    return ()


def _other_triggers(body: Expr, wanted: frozenset[Expr], chosen: list[Expr]) -> Triggers:
    """Further triggers: terms with a defined operator and all variables, so that lemmas apply to them.

    Also ``app!(f, x)`` if the guard is ``x \\in DOMAIN f``.
    """
    domains = {g.args[1].args[0] for g in chosen if g.name == "in!" and g.args[1].name == "dom!"}
    full = [t for t in _list_applications(body, wanted) if wanted <= t.free]
    least = select_innermost([t for t in full if any(map(named, list_subexpressions([t])))])[:3]
    applied = [t for t in full if t.name == "app!" and t.args[0] in domains and t not in least]
    return tuple((t,) for t in (*least, *applied[:2]))


def _list_applications(e: Expr, wanted: frozenset[Expr]) -> list[Expr]:
    """The subterms with a wanted variable that can be triggers, outer ones first."""
    found: dict[Expr, None] = {}
    _collect(e, wanted, found, set())
    return list(found)


def _collect(e: Expr, wanted: frozenset[Expr], found: dict[Expr, None], seen: set[int]) -> None:
    if id(e) in seen or e.free.isdisjoint(wanted):
        return
    seen.add(id(e))
    if e.bound:
        found.update((t, None) for t in _list_applications(e.args[0], wanted) if t.free.isdisjoint(e.bound))
        return
    if e.op is smt.APPLY and e.args and e.applied and e.name not in _CASTS and not is_mark(e):
        found[e] = None
    for a in e.args:
        _collect(a, wanted, found, seen)
