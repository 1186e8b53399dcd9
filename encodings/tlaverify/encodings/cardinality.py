"""Facts about the cardinalities of the finite sets in a sequent.

Before: ``Cardinality(P)``, ``Cardinality(S)`` and ``P \\subseteq S`` occur in the sequent.
After:  ``IsFiniteSet(S) /\\ P \\subseteq S => IsFiniteSet(P) /\\ Cardinality(P) <= Cardinality(S)`` is added.

Each formula is an instance of a theorem of FiniteSetTheorems, or follows from several of them.  Formulas are
only made for a few sets: those whose cardinality or finiteness occurs in the sequent, and their parts.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import combinations, islice, permutations
from typing import Final

from tlaverify.kernel.binders import bind, exists, forall, fresh, fresh_like, instantiate, open_bind
from tlaverify.kernel.operators import SET_OPERATIONS
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Num,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)

_CARDINALITY: Final = Symbol("Cardinality", Kind.DEFINED, 1, scope="FiniteSets")
_FINITE: Final = Symbol("IsFiniteSet", Kind.DEFINED, 1, scope="FiniteSets")
_MAX_SETS: Final = 8
"""State facts for at most this many sets, the goal's first.  Compare the first ``_MAX_COMPARED`` pairwise."""
_MAX_COMPARED: Final = 5
_MAX_SUPERSETS: Final = 2
"""At most this many further sets, such as ``1 .. N``, are tried as supersets of the compared sets."""
_MAX_CHANGE_FACTS: Final = 6
"""The largest number of facts about sets that may differ by one element."""
_EMPTY: Final = builtin("{}")


def cardinality_facts(hypotheses: Sequence[Term], goal: Term) -> Iterator[Term]:
    """Valid formulas about the sizes of closed sets, if the sequent mentions cardinality or finiteness."""
    statements = (goal, *hypotheses)
    measured = dict.fromkeys(s for whole in statements for s in _measured(whole))
    if not measured:
        return
    combined = (t for whole in (goal, *reversed(hypotheses)) for t in _combined(whole, frozenset(measured)))
    compared_with = (t for whole in statements for t in _lists_compared_with(whole, frozenset(measured)))
    sets: dict[Term, None] = {}
    for s in (*measured, *compared_with, *combined):
        sets |= dict.fromkeys(t for t in (s, *_parts(s)) if not t.free)
    chosen = list(islice(sets, _MAX_SETS))
    few = {n for whole in statements for n in _small_sizes(whole)}
    changed = _changed_by_one(hypotheses)
    for s in chosen:
        yield _implication((finite(s),), _size_of_any(s))
        yield from _size(s)
        yield from _size_of_filter(s, changed)
        if few and s in measured:
            yield from _at_most_one(s)
        if 2 in few and s in measured:
            yield _pair_axiom(s)
    compared = chosen[:_MAX_COMPARED]
    for a, b in permutations(compared, 2):
        if _may_be_part(a, b):
            yield _subset_axiom(a, b)
    for a, b in combinations(compared, 2):
        for whole in compared:
            if whole not in (a, b) and _may_be_part(a, whole) and _may_be_part(b, whole):
                yield _disjoint_axiom(a, b, whole)
    for s in chosen:
        if is_builtin(s, "\\cap"):
            yield from (_intersection_axiom(s, whole) for whole in compared if _may_be_part(s, whole))
    yield from islice(_changed_filters(measured, statements), _MAX_CHANGE_FACTS)
    wholes = dict.fromkeys(t for h in hypotheses for t in _supersets(h) if t not in compared)
    for whole in islice(wholes, _MAX_SUPERSETS):
        yield from _size_by_form(whole)
        yield from (_subset_axiom(s, whole) for s in compared if s in measured)


def _supersets(term: Term) -> Iterator[Term]:
    r"""The sets T in ``x \subseteq T`` and ``SUBSET T`` that look finite, such as ``1 .. N``."""
    for t in subterms(term):
        if is_builtin_of(t, ("\\subseteq", "SUBSET")) and not t.free and _is_finite_by_form(t.args[-1]):
            yield t.args[-1]


def _is_finite_by_form(s: Term) -> bool:
    if is_builtin_of(s, ("\\X", "\\cup")):
        return all(map(_is_finite_by_form, s.args))
    return is_builtin_of(s, ("..", "{}"))


def _size_by_form(s: Term) -> Iterator[Term]:
    for part in _parts(s):
        yield from _size_by_form(part)
    yield from _size(s)


def _combined(term: Term, measured: frozenset[Term]) -> Iterator[Term]:
    """The unions, intersections and differences with an operand in ``measured``, inner ones first."""
    for t in reversed(list(subterms(term))):
        if _is_combination(t) and not measured.isdisjoint(_parts(t)):
            yield t


def _lists_compared_with(term: Term, measured: frozenset[Term]) -> Iterator[Term]:
    """The enumerations ``{a, b}`` compared with a set in ``measured``, by ``=`` or inclusion."""
    for t in subterms(term):
        if not is_builtin_of(t, ("=", "\\subseteq", "\\in")):
            continue
        a, b = t.args
        if is_builtin(t, "\\in"):
            if not is_builtin(b, "SUBSET"):
                continue
            (b,) = b.args
        for own, other in ((a, b), (b, a)):
            if own in measured and is_builtin(other, "{}") and other.args:
                yield other


def _small_sizes(term: Term) -> Iterator[int]:
    """Yield 1 or 2 for each comparison of a cardinality with that number."""
    for t in subterms(term):
        args = t.args if is_builtin_of(t, ("=", "<", "<=")) else ()
        if any(isinstance(a, Apply) and a.op == _CARDINALITY for a in args):
            yield from (n for n in (1, 2) if Num(n) in args)


def _at_most_one(s: Term) -> Iterator[Term]:
    """``Cardinality(s) <= 1`` iff all elements of s are equal; then s is finite.

    From FS_EmptySet, FS_Singleton.
    """
    x, y = (fresh(name) for name in "xy")
    same = forall((Bound(x, s), Bound(y, s)), builtin("=", ref(x), ref(y)))
    yield _implication((finite(s),), builtin("<=>", builtin("<=", _count(s), Num(1)), same))
    yield _implication((same,), finite(s))


def _pair_axiom(s: Term) -> Term:
    """A set with two elements is ``{x, y}`` with ``x # y``.  From FS_Singleton, FS_RemoveElement."""
    x, y = (fresh(name) for name in "xy")
    pair = _conjoin(
        builtin("~", builtin("=", ref(x), ref(y))), builtin("=", s, builtin("{}", ref(x), ref(y)))
    )
    both = exists((Bound(x, s), Bound(y, s)), pair)
    return _implication((finite(s), builtin("=", _count(s), Num(2))), both)


def _measured(term: Term) -> Iterator[Term]:
    """The sets S with ``Cardinality(S)`` or ``IsFiniteSet(S)`` in the term.

    ``P \\in {Q \\in D : Cardinality(Q) > n}`` counts as ``Cardinality(P) > n``.
    """
    for t in subterms(term):
        if not isinstance(t, Apply):
            continue
        if t.op in (_CARDINALITY, _FINITE) and not t.free:
            yield t.args[0]
        elif is_builtin(t, "\\in") and not t.args[0].free and isinstance(t.args[1], Bind):
            family = t.args[1]
            if family.binder is Binder.FILTER:
                yield from _measured(instantiate(family, t.args[:1]))


def _is_combination(t: Term) -> bool:
    return is_builtin_of(t, SET_OPERATIONS)


def _parts(s: Term) -> Iterator[Term]:
    """The operands of a set operation, or the domains of a set comprehension."""
    if isinstance(s, Bind):
        if s.binder in (Binder.FILTER, Binder.MAP):
            yield from (b.domain for b in s.bounds if b.domain is not None)
    elif _is_combination(s) or is_builtin_of(s, ("\\X", "SUBSET", "[->]")):
        assert isinstance(s, Apply)
        yield from s.args


def finite(s: Term) -> Term:
    """``IsFiniteSet(s)``."""
    return Apply(_FINITE, (s,))


def _count(s: Term) -> Term:
    return Apply(_CARDINALITY, (s,))


def _conjoin(*terms: Term) -> Term:
    return conjunction(terms)


def _implication(premises: tuple[Term, ...], conclusion: Term) -> Term:
    return builtin("=>", _conjoin(*premises), conclusion)


def _size_of_any(s: Term) -> Term:
    """Cardinality(s) is a natural number, and 0 only for {}.  From FS_CardinalityType, FS_EmptySet."""
    empty = builtin("<=>", builtin("=", _count(s), Num(0)), builtin("=", s, _EMPTY))
    return _conjoin(builtin("\\in", _count(s), builtin("Nat")), empty)


def _subset_axiom(a: Term, b: Term) -> Term:
    """A subset of a finite set is finite and not larger, and if equally large, equal.  From FS_Subset."""
    smaller = builtin("<=", _count(a), _count(b))
    same = builtin("=>", builtin("=", _count(a), _count(b)), builtin("\\subseteq", b, a))
    return _implication((finite(b), builtin("\\subseteq", a, b)), _conjoin(finite(a), smaller, same))


def _disjoint_axiom(a: Term, b: Term, whole: Term) -> Term:
    """For disjoint subsets a, b of a finite set S: ``|a| + |b| <= |S|``, with equality if they cover S.

    From FS_MajoritiesIntersect, FS_Union.
    """
    apart = builtin("=", builtin("\\cap", a, b), _EMPTY)
    inside = (builtin("\\subseteq", s, whole) for s in (a, b))
    total = builtin("+", _count(a), _count(b))
    all_of_it = builtin("\\subseteq", whole, builtin("\\cup", a, b))
    equal = builtin("=>", all_of_it, builtin("=", total, _count(whole)))
    return _implication((finite(whole), *inside, apart), _conjoin(builtin("<=", total, _count(whole)), equal))


def _intersection_axiom(s: Apply, whole: Term) -> Term:
    """A lower bound for the size of the intersection of two subsets of a set.  From FS_Union, FS_Subset."""
    inside = tuple(builtin("\\subseteq", a, whole) for a in s.args)
    total = builtin("+", _count(s.args[0]), _count(s.args[1]))
    return _implication(
        (finite(whole), *inside), builtin("<=", total, builtin("+", _count(whole), _count(s)))
    )


def _may_be_part(a: Term, b: Term) -> bool:
    """Whether to state the subset rule for ``a`` and ``b``: not if one is {} or ``b`` is built from ``a``."""
    return a != _EMPTY and b != _EMPTY and not (_is_combination(b) and a in b.args)  # type: ignore[attr-defined]


def _size(s: Term) -> Iterator[Term]:
    """The size of a set, by the operator that it is built with."""
    if isinstance(s, Bind):
        yield from _size_of_comprehension(s)
        return
    if not isinstance(s, Apply) or s.op.kind is not Kind.BUILTIN:
        return
    name, args = s.op.name, s.args
    if name == "{}":
        yield from _size_of_list(args)
    elif name == "..":
        a, b = args
        size = builtin("IF", builtin("<=", a, b), builtin("+", builtin("-", b, a), Num(1)), Num(0))
        integers = tuple(builtin("\\in", e, builtin("Int")) for e in args)
        yield _implication(integers, _conjoin(finite(s), builtin("=", _count(s), size)))  # FS_Interval
    elif name in ("\\cup", "\\cap", "\\"):
        yield from _size_of_two(s)
    elif name == "DOMAIN":  # of a sequence
        length = builtin("Len", args[0])
        same = builtin("=", s, builtin("..", Num(1), length))
        known = builtin("\\in", length, builtin("Nat")), same
        yield _implication(known, _conjoin(finite(s), builtin("=", _count(s), length)))  # FS_Interval
    elif name == "\\X":
        product = _count(args[0])
        for a in args[1:]:
            product = builtin("*", product, _count(a))
        size = builtin("=", _count(s), product)
        yield _implication(tuple(map(finite, args)), _conjoin(finite(s), size))  # FS_Product
    elif name == "SUBSET":
        size = builtin("^", Num(2), _count(args[0]))
        # FS_SUBSET
        yield _implication((finite(args[0]),), _conjoin(finite(s), builtin("=", _count(s), size)))


def _size_of_list(elements: tuple[Term, ...]) -> Iterator[Term]:
    """The size of ``{e1, ..., en}``: elements equal to an earlier one do not count.  From FS_AddElement."""
    size: Term = Num(0)
    for n, e in enumerate(elements):
        if n == 0:
            size = Num(1)
            continue
        before = builtin("\\/", *(builtin("=", e, o) for o in elements[:n]))
        size = builtin("+", size, builtin("IF", before, Num(0), Num(1)))
    s = builtin("{}", *elements)
    yield _conjoin(finite(s), builtin("=", _count(s), size))


def _size_of_two(s: Apply) -> Iterator[Term]:
    """The size of a union, intersection or difference.

    From FS_AddElement, FS_RemoveElement, FS_Union, FS_Intersection, FS_Difference.
    """
    a, b = s.args
    if s.op.name == "\\cap":
        for one in (a, b):
            yield _implication((finite(one),), _conjoin(finite(s), builtin("<=", _count(s), _count(one))))
        return
    if is_builtin(b, "{}") and len(b.args) == 1:
        inside = builtin("\\in", b.args[0], a)
        more, less = builtin("+", _count(a), Num(1)), builtin("-", _count(a), Num(1))
        size = (
            builtin("IF", inside, _count(a), more) if s.op.name == "\\cup"
            else builtin("IF", inside, less, _count(a))
        )
        yield _implication((finite(a),), _conjoin(finite(s), builtin("=", _count(s), size)))
        return
    common = builtin("\\cap", a, b)
    inner = _conjoin(finite(common), builtin("\\in", _count(common), builtin("Nat")))
    if s.op.name == "\\":
        size = builtin("-", _count(a), _count(common))
        yield _implication((finite(a),), _conjoin(inner, finite(s), builtin("=", _count(s), size)))
        return
    size = builtin("-", builtin("+", _count(a), _count(b)), _count(common))
    yield _implication((finite(a), finite(b)), _conjoin(inner, finite(s), builtin("=", _count(s), size)))
    empty = builtin("=>", builtin("=", common, _EMPTY), builtin("=", _count(common), Num(0)))
    yield _implication((finite(a), finite(b)), empty)


def _changed_filters(measured: Iterable[Term], statements: Sequence[Term]) -> Iterator[Term]:
    """Relate the sizes of two sets ``{x \\in S : P(x)}`` that may differ in one element.

    Candidates for this element are the index of an EXCEPT, an element added to or removed from a set, and the
    last index of a sequence.
    """
    filters = [s for s in measured if isinstance(s, Bind) and s.binder is Binder.FILTER]
    if len(filters) < 2:
        return
    parts = (t for whole in statements for t in subterms(whole))
    places = dict.fromkeys(e for t in parts for e in _updated_elements(t) if not e.free)
    for a, b in combinations(filters, 2):
        last = dict.fromkeys(t for s in (a, b) for t in _last_of(s.bounds[0].domain))
        yield from (_one_element_axiom(a, b, e) for e in (*(last if len(last) > 1 else ()), *places))


def _updated_elements(t: Term) -> Iterator[Term]:
    """The argument i of ``[f EXCEPT ![i] = v]``, and the element e of ``S \\cup {e}`` and ``S \\ {e}``."""
    if is_builtin(t, "EXCEPT"):
        yield t.args[1]
    elif isinstance(t, Apply) and _adds_or_removes_one(t):
        yield from t.args[1].args  # type: ignore[attr-defined]


def _last_of(domain: Term | None) -> Iterator[Term]:
    """The last element of ``1..n``, and of the domain of a sequence."""
    if is_builtin(domain, ".."):
        yield domain.args[1]
    elif is_builtin(domain, "DOMAIN"):
        yield builtin("Len", *domain.args)


def _one_element_axiom(a: Term, b: Term, element: Term) -> Term:
    """Relate the sizes of sets equal up to ``element``.  From FS_AddElement, FS_RemoveElement."""
    x = fresh("x")
    alike = builtin("<=>", builtin("\\in", ref(x), a), builtin("\\in", ref(x), b))
    others = builtin("=>", builtin("~", builtin("=", ref(x), element)), alike)
    inside = {s: builtin("IF", builtin("\\in", element, s), Num(1), Num(0)) for s in (a, b)}
    same = builtin("=", builtin("+", _count(a), inside[b]), builtin("+", _count(b), inside[a]))
    both = _conjoin(builtin("<=>", finite(a), finite(b)), builtin("=>", finite(a), same))
    return builtin("=>", forall((Bound(x, None),), others), both)


def _changed_by_one(hypotheses: Sequence[Term]) -> dict[Term, Apply]:
    """Maps each set that a hypothesis equates with ``S \\cup {e}`` or ``S \\ {e}`` to that expression."""
    equations = (h.args for h in hypotheses if is_builtin(h, "="))
    sides = (pair for a, b in equations for pair in ((a, b), (b, a)))
    return {a: b for a, b in sides if isinstance(b, Apply) and _adds_or_removes_one(b)}


def _adds_or_removes_one(s: Apply) -> bool:
    if not is_builtin_of(s, ("\\cup", "\\")):
        return False
    one = s.args[1]
    return is_builtin(one, "{}") and len(one.args) == 1


def _size_of_filter(s: Term, changed: Mapping[Term, Apply]) -> Iterator[Term]:
    """The size of ``{x \\in S \\cup {e} : P(x)}`` from that of ``{x \\in S : P(x)}``; also for ``S \\ {e}``.

    From FS_AddElement, FS_RemoveElement.
    """
    if not isinstance(s, Bind) or s.binder is not Binder.FILTER or s.bounds[0].domain is None:
        return
    (bound,), body = open_bind(s)
    domain = changed.get(s.bounds[0].domain, s.bounds[0].domain)
    if not isinstance(domain, Apply) or not _adds_or_removes_one(domain):
        return
    rest, one = domain.args
    (element,) = one.args  # type: ignore[attr-defined]
    others = bind(Binder.FILTER, (Bound(bound.symbol, rest),), body)
    holds = instantiate(s, (element,))
    inside = builtin("\\in", element, rest)
    if domain.op.name == "\\":
        size = builtin("-", _count(others), builtin("IF", builtin("/\\", inside, holds), Num(1), Num(0)))
    else:
        counts = builtin("/\\", builtin("~", inside), holds)
        size = builtin("+", _count(others), builtin("IF", counts, Num(1), Num(0)))
    yield _implication((finite(others),), _conjoin(finite(s), builtin("=", _count(s), size)))


def _size_of_comprehension(s: Bind) -> Iterator[Term]:
    """The size of a filtered set or an image is at most that of its domain, and equal for an injection.

    From FS_Subset, FS_Image, FS_Injection.
    """
    domain = s.bounds[0].domain
    if domain is None or len(s.bounds) > 1 or s.binder not in (Binder.FILTER, Binder.MAP):
        return
    yield _implication((finite(domain),), _conjoin(finite(s), builtin("<=", _count(s), _count(domain))))
    if s.binder is Binder.MAP:
        (bound,), value = open_bind(s)
        other = fresh_like(bound.symbol)
        same = builtin("=", value, instantiate(s, (ref(other),)))
        one = builtin("=>", same, builtin("=", ref(bound.symbol), ref(other)))
        injective = forall((Bound(bound.symbol, domain), Bound(other, domain)), one)
        yield _implication((finite(domain), injective), builtin("=", _count(s), _count(domain)))
