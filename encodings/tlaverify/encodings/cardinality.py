"""Facts about the cardinalities of the finite sets in a sequent.

Before: ``Cardinality(P)``, ``Cardinality(S)`` and ``P \\subseteq S`` occur in the sequent.
After:  ``IsFiniteSet(S) /\\ P \\subseteq S => IsFiniteSet(P) /\\ Cardinality(P) <= Cardinality(S)`` is added.

Each formula is an instance of a theorem of ImplicitLemmas.  Formulas are only made for a few sets: those
whose cardinality or finiteness occurs in the sequent, and their parts.  If a quantifier measures the sets
inside a value, then also for the sets that an equation stores.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import combinations, islice, permutations, product
from typing import Final, TypeGuard

from tlaverify.encodings.instances import spell_like
from tlaverify.encodings.lemmas import Lemmas
from tlaverify.kernel import rules
from tlaverify.kernel.binders import bind, instantiate, lambda_, open_bind
from tlaverify.kernel.operators import SET_OPERATIONS
from tlaverify.kernel.rewrite import all_subterms, children, map_children, subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.shapes import is_filter, is_function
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
    is_builtin,
    is_builtin_of,
)

CARDINALITY: Final = Symbol("Cardinality", Kind.DEFINED, 1, scope="FiniteSets")
FINITE: Final = Symbol("IsFiniteSet", Kind.DEFINED, 1, scope="FiniteSets")
_MAX_SETS: Final = 8
"""State facts for at most this many sets, the goal's first.  Compare the first ``_MAX_COMPARED`` pairwise."""
_MAX_COMPARED: Final = 5
_MAX_SUPERSETS: Final = 2
"""At most this many further sets, such as ``1 .. N``, are tried as supersets of the compared sets."""
_MAX_CHANGE_FACTS: Final = 6
"""The largest number of facts about sets that may differ by one element."""
_MAX_NODES: Final = 60
"""A larger new set gets no facts about its operands.  In a chain of EXCEPTs, each ``@`` doubles the size."""
_EMPTY: Final = builtin("{}")
_LEMMAS_BY_OPERATOR: Final = {
    ("..", 2): ("SizeOfInterval",),
    ("\\cup", 2): ("SizeOfUnion", "EmptyIntersection"),
    ("\\cap", 2): ("IntersectionLeft", "IntersectionRight"),
    ("\\", 2): ("SizeOfDifference",),
    ("DOMAIN", 1): ("SizeOfIndices",),
    ("SUBSET", 1): ("SizeOfPowerset",),
    ("\\X", 2): ("SizeOfPairs",),
    ("\\X", 3): ("SizeOfTriples",),
    ("\\X", 4): ("SizeOfQuadruples",),
}
"""The lemmas about the size of a set, by its operator and the number of operands."""


def cardinality_facts(
    known: Sequence[Term], goal: Term, lemmas: Lemmas, more: Sequence[Term] = ()
) -> Iterator[Fact]:
    """Facts about the sizes of closed sets, if the sequent mentions cardinality or finiteness.

    known  the hypotheses; the facts follow from these and the lemmas.
    more   further formulas whose sets matter.
    """
    hypotheses = (*known, *more)
    statements = (goal, *hypotheses)
    finite = [h.args[0] for h in known if isinstance(h, Apply) and h.op == FINITE]
    if any(map(_measures_parts, statements)):
        for s in islice(dict.fromkeys(filter(_is_small, _stored(known))), _MAX_SETS):
            yield from _size_from_operands(s, finite, lemmas)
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
    changed = _changed_by_one(known)
    for s in chosen:
        yield lemmas.instance("SizeIsNatural", s)
        yield from derive_own_size(s, lemmas)
        yield from _size_of_filter(s, changed, lemmas)
        if few and s in measured:
            yield lemmas.instance("AtMostOne", s)
            yield lemmas.instance("AllEqual", s)
        if 2 in few and s in measured:
            yield lemmas.instance("SizeTwo", s)
    yield from _sizes_by_equations(known, chosen, finite, lemmas)
    compared = chosen[:_MAX_COMPARED]
    for a, b in permutations(compared, 2):
        if _may_be_part(a, b):
            yield lemmas.instance("SizeOfSubset", a, b)
    for a, b in combinations(compared, 2):
        for whole in compared:
            if whole not in (a, b) and _may_be_part(a, whole) and _may_be_part(b, whole):
                yield lemmas.instance("DisjointSubsets", a, b, whole)
    for s in chosen:
        if is_builtin(s, "\\cap"):
            wholes = [whole for whole in compared if _may_be_part(s, whole)]
            yield from (lemmas.instance("OverlappingSubsets", *s.args, whole) for whole in wholes)
    yield from islice(_changed_filters(measured, statements, lemmas), _MAX_CHANGE_FACTS)
    if isinstance(goal, Apply) and goal.op == FINITE:  # two finite sets may cover it
        for a, b in islice(combinations(finite, 2), _MAX_SUPERSETS):
            yield lemmas.instance("SizeOfUnion", a, b)
            yield lemmas.instance("SizeOfSubset", goal.args[0], builtin("\\cup", a, b))
    supersets = dict.fromkeys(t for h in hypotheses for t in _supersets(h) if t not in compared)
    for whole in islice(supersets, _MAX_SUPERSETS):
        yield from derive_size(whole, lemmas)
        yield from (lemmas.instance("SizeOfSubset", s, whole) for s in compared if s in measured)


def _sizes_by_equations(
    known: Sequence[Term], sets: Sequence[Term], finite: Sequence[Term], lemmas: Lemmas
) -> Iterator[Fact]:
    """The size of S from ``S = 1..n`` and the like.  The encoder may give the two sides different names."""
    for h in known:
        if is_builtin(h, "=") and h.args[0] in sets:
            equation = rules.symmetric(rules.assume(h))
            new = h.args[1]
            facts = (
                _size_from_operands(new, finite, lemmas) if _is_small(new) else derive_own_size(new, lemmas)
            )
            yield from (rules.rewrite(fact, [equation]) for fact in facts)
        elif is_builtin(h, "=") and (domain := builtin("DOMAIN", h.args[0])) in sets:
            new = simplify_domains(builtin("DOMAIN", h.args[1]))
            if _is_small(new):
                yield from derive_size(new, lemmas)
                yield lemmas.instance("SizeOfSubset", domain, new)
                yield lemmas.instance("SizeOfSubset", new, domain)


def simplify_domains(s: Term) -> Term:
    r"""Put S for ``DOMAIN [x \in S |-> e]``, as in ``f @@ g``, and the domain of f for that of an EXCEPT."""
    f = s.args[0] if is_builtin(s, "DOMAIN") else None
    if is_builtin(f, "EXCEPT"):
        return simplify_domains(builtin("DOMAIN", f.args[0]))
    if is_function(f) and len(f.bounds) == 1 and f.bounds[0].domain:
        return simplify_domains(f.bounds[0].domain)
    return map_children(s, simplify_domains) if is_builtin_of(s, SET_OPERATIONS) else s


def _size_from_operands(s: Term, finite: Sequence[Term], lemmas: Lemmas) -> Iterator[Fact]:
    """Like ``derive_size``, for a set whose innermost operands may be parts of the ``finite`` sets."""
    yield lemmas.instance("SizeIsNatural", s)
    if not _is_constructed(s):
        wholes = [whole for whole in finite[:_MAX_COMPARED] if whole != s]
        yield from (lemmas.instance("SizeOfSubset", s, whole) for whole in wholes)
    for part in _parts(s):
        yield from _size_from_operands(part, finite, lemmas)
    yield from derive_own_size(s, lemmas)
    if is_builtin(s, "\\") and not _adds_or_removes_one(s):  # all of the second operand may be removed
        yield lemmas.instance("SizeOfSubset", s.args[1], builtin("\\cap", *s.args))


def _measures_parts(term: Term) -> bool:
    r"""Whether it measures each set inside a value, as in ``\A p \in pairs : Cardinality(p) = 2``."""
    sets = (t.args[0] for t in subterms(term) if isinstance(t, Apply) and t.op in (CARDINALITY, FINITE))
    return any(s.free and not _is_constructed(s) for s in sets)


def _stored(known: Sequence[Term]) -> Iterator[Term]:
    r"""The closed sets that an equation puts inside a value, as in ``pairs' = pairs \cup {{a, b}}``."""
    for t in (t for h in known if is_builtin(h, "=") for t in subterms(h.args[1])):
        if is_builtin_of(t, ("{}", "<<>>", "REC", "EXCEPT", "Append")):
            yield from (part for part in t.args if _is_constructed(part) and not part.free)


def _is_small(s: Term) -> bool:
    return len(list(islice(subterms(s), _MAX_NODES))) < _MAX_NODES


def _is_constructed(s: Term) -> bool:
    return is_builtin_of(s, ("{}", "..")) or any(_parts(s))


def _supersets(term: Term) -> Iterator[Term]:
    r"""The sets T in ``x \subseteq T`` and ``SUBSET T`` that look finite, such as ``1 .. N``."""
    for t in subterms(term):
        if is_builtin_of(t, ("\\subseteq", "SUBSET")) and not t.free and _is_finite_by_form(t.args[-1]):
            yield t.args[-1]


def _is_finite_by_form(s: Term) -> bool:
    if is_builtin_of(s, ("\\X", "\\cup")):
        return all(map(_is_finite_by_form, s.args))
    return is_builtin_of(s, ("..", "{}"))


def derive_size(s: Term, lemmas: Lemmas) -> Iterator[Fact]:
    """Facts that give the size and the finiteness of a set from those of its parts."""
    for part in _parts(s):
        yield from derive_size(part, lemmas)
    yield from derive_own_size(s, lemmas)


def _combined(term: Term, measured: frozenset[Term]) -> Iterator[Term]:
    """The unions, intersections and differences with an operand in ``measured``, inner ones first."""
    for t in reversed(list(subterms(term))):
        if is_builtin_of(t, SET_OPERATIONS) and not measured.isdisjoint(_parts(t)):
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
        if any(isinstance(a, Apply) and a.op == CARDINALITY for a in args):
            yield from (n for n in (1, 2) if Num(n) in args)


def _measured(term: Term, entered: tuple[Bind, ...] = ()) -> Iterator[Term]:
    """The sets S with ``Cardinality(S)`` or ``IsFiniteSet(S)`` in the term.

    ``P \\in {Q \\in D : Cardinality(Q) > n}`` counts as ``Cardinality(P) > n``.

    entered  the families whose conditions enclose the term.  One may be asked whether it has itself.
    """
    for t in subterms(term):
        if not isinstance(t, Apply):
            continue
        if t.op in (CARDINALITY, FINITE) and not t.free:
            yield t.args[0]
        elif is_builtin(t, "\\in") and not t.args[0].free and isinstance(t.args[1], Bind):
            family = t.args[1]
            if family.binder is Binder.FILTER and family not in entered:
                yield from _measured(instantiate(family, t.args[:1]), (*entered, family))


def _parts(s: Term) -> Iterator[Term]:
    """The operands of a set operation, or the domains of a set comprehension."""
    if isinstance(s, Bind):
        if s.binder in (Binder.FILTER, Binder.MAP):
            yield from s.domains
    elif is_builtin_of(s, (*SET_OPERATIONS, "\\X", "SUBSET", "[->]")):
        yield from s.args


def _may_be_part(a: Term, b: Term) -> bool:
    """Whether to state the subset rule for ``a`` and ``b``: not if one is {} or ``b`` is built from ``a``."""
    return a != _EMPTY and b != _EMPTY and not (is_builtin_of(b, SET_OPERATIONS) and a in b.args)


def derive_own_size(s: Term, lemmas: Lemmas) -> Iterator[Fact]:
    """The size of a set, by the operator that it is built with."""
    if isinstance(s, Bind):
        yield from _size_of_comprehension(s, lemmas)
    elif is_builtin(s, "{}"):
        if not s.free:  # the kernel extends only closed enumerations
            yield _size_of_list(s.args, lemmas)
    elif _adds_or_removes_one(s):
        rest, one = s.args
        name = "AddElement" if s.op.name == "\\cup" else "RemoveElement"
        yield lemmas.instance(name, rest, *children(one))
    elif isinstance(s, Apply) and s.op.kind is Kind.BUILTIN:
        for name in _LEMMAS_BY_OPERATOR.get((s.op.name, len(s.args)), ()):
            yield lemmas.instance(name, *s.args)


def _size_of_list(elements: tuple[Term, ...], lemmas: Lemmas) -> Fact:
    """The size of ``{e1, ..., en}``, as a sum: elements that equal an earlier one do not count."""
    if not elements:
        return lemmas.instance("SizeOfEmpty")
    fact = lemmas.instance("SizeOfSingleton", elements[0])
    for n in range(1, len(elements)):
        _, equation = children(fact.term)
        count, size = children(equation)
        longer = lemmas.instance("OneMore", *children(count), elements[n], size)
        fact = rules.rewrite(rules.modus_ponens(longer, fact), [rules.enumeration(elements[: n + 1])])
    return fact


def _changed_filters(
    measured: Collection[Term], statements: Sequence[Term], lemmas: Lemmas
) -> Iterator[Fact]:
    """Relate the sizes of two sets ``{x \\in S : P(x)}`` that may differ in one element.

    Candidates for this element are the index of an EXCEPT, an element added to or removed from a set, and the
    last index of a sequence.
    """
    filters = [s for s in measured if is_filter(s)]
    # A filter may also lack just one element of its domain.
    wholes = [(s, whole) for s in filters if (whole := s.bounds[0].domain) in measured]
    if len(filters) < 2 and not wholes:
        return
    parts = all_subterms(statements)
    places = dict.fromkeys(e for t in parts for e in _updated_elements(t) if not e.free)
    for a, b in combinations(filters, 2):
        last = dict.fromkeys(t for s in (a, b) for t in _last_of(s.bounds[0].domain))
        for element in (*(last if len(last) > 1 else ()), *places):
            yield lemmas.instance("DifferByOne", a, b, element)
    for (part, whole), element in product(wholes, places):
        yield lemmas.instance("DifferByOne", part, whole, element)


def _updated_elements(t: Term) -> Iterator[Term]:
    """The argument i of ``[f EXCEPT ![i] = v]``, and the element e of ``S \\cup {e}`` and ``S \\ {e}``."""
    if is_builtin(t, "EXCEPT"):
        yield t.args[1]
    elif _adds_or_removes_one(t):
        yield from t.args[1].args  # type: ignore[attr-defined]


def _last_of(domain: Term | None) -> Iterator[Term]:
    """The last element of ``1..n``, and of the domain of a sequence."""
    if is_builtin(domain, ".."):
        yield domain.args[1]
    elif is_builtin(domain, "DOMAIN"):
        yield builtin("Len", *domain.args)


def _changed_by_one(hypotheses: Sequence[Term]) -> dict[Term, Fact]:
    """For each set D, a hypothesis that says ``D = S \\cup {e}`` or ``D = S \\ {e}``, in this direction."""
    found: dict[Term, Fact] = {}
    for h in hypotheses:
        if not is_builtin(h, "="):
            continue
        left, right = h.args
        if _adds_or_removes_one(right):
            found[left] = rules.assume(h)
        if _adds_or_removes_one(left):
            found[right] = rules.symmetric(rules.assume(h))
    return found


def _adds_or_removes_one(s: Term) -> TypeGuard[Apply]:
    if not is_builtin_of(s, ("\\cup", "\\")):
        return False
    one = s.args[1]
    return is_builtin(one, "{}") and len(one.args) == 1


def _size_of_filter(s: Term, changed: Mapping[Term, Fact], lemmas: Lemmas) -> Iterator[Fact]:
    """The size of ``{x \\in S \\cup {e} : P(x)}`` from that of ``{x \\in S : P(x)}``; also without e."""
    if not is_filter(s) or s.bounds[0].domain is None:
        return
    domain = s.bounds[0].domain
    equation = changed.get(domain) or rules.renaming(domain, domain)
    _, change = children(equation.term)
    if not _adds_or_removes_one(change):
        return
    rest, one = change.args
    name = "FilterOfMore" if change.op.name == "\\cup" else "FilterOfLess"
    lemma = lemmas.instance(name, _body_as_operator(s), domain, rest, *children(one))
    (bound,), body = open_bind(s)
    others = bind(Binder.FILTER, (Bound(bound.symbol, rest),), body)
    yield spell_like(spell_like(rules.modus_ponens(lemma, equation), s), others)


def _size_of_comprehension(s: Bind, lemmas: Lemmas) -> Iterator[Fact]:
    """The size of a filtered set or an image is at most that of its domain, and equal for an injection."""
    domain = s.bounds[0].domain
    if domain is None or len(s.bounds) > 1 or s.binder not in (Binder.FILTER, Binder.MAP):
        return
    for name in ("SizeOfImage", "SizeOfInjection") if s.binder is Binder.MAP else ("SizeOfFilter",):
        yield spell_like(lemmas.instance(name, _body_as_operator(s), domain), s)


def _body_as_operator(s: Bind) -> Term:
    (bound,), body = open_bind(s)
    return lambda_([bound.symbol], body)
