"""Sets that are not listed: decide membership by their structure, and list their elements on demand."""

from itertools import combinations, product
from math import inf, prod
from typing import Final

from tlaverify.encodings.finite.circuit import FALSE, TRUE, Lit
from tlaverify.encodings.finite.combine import (
    MAX_ELEMENTS,
    SETS,
    as_function,
    elements_of,
    list_entries,
    make_function,
)
from tlaverify.encodings.finite.entries import list_domain, tabulate_entries
from tlaverify.encodings.finite.numbers import as_number, compare_numbers, is_between
from tlaverify.encodings.finite.sequences import as_sequence
from tlaverify.encodings.finite.symbolic import (
    NEVER,
    UNDEFINED,
    Cases,
    Choice,
    Elements,
    ListedFunction,
    Space,
    Symbolic,
    SymbolicFunction,
    SymbolicSet,
    Ternary,
    TooLarge,
    negate,
    or_undefined,
    split,
    two_valued,
)
from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.lazy import FunctionSet, Powerset, Product, RecordSet, Sequences
from tlaverify.models.evaluate.partial_functions import PartialFunctions
from tlaverify.models.evaluate.parts import BigUnion, CapOrDiff, Cup
from tlaverify.models.evaluate.reach import Reach, within
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import ORDER, LazySet, Model, Undefined, Value, to_text
from tlaverify.models.evaluate.work import Work
lazy from tlaverify.encodings.finite.ground import Grounder

_LISTED_LENGTH: Final = 2
"""The number of sequences grows exponentially with their length, and two elements already have an order."""
_HUGE: Final = 10**9


def as_space(grounder: Grounder, s: Symbolic) -> Space | None:
    """Convert a lazy set of the evaluator to a Space; None if it has another structure."""
    if not isinstance(s, LazySet):
        return s if isinstance(s, Space) else None
    if isinstance(s, Powerset):
        return Space("SUBSET", (s.base,))
    if isinstance(s, FunctionSet):
        return Space("[->]", (s.domain, s.codomain))
    if isinstance(s, Product):
        return Space("\\X", s.factors)
    if isinstance(s, Sequences) and s.longest is None:
        return Space("Seq", (s.base,))
    if isinstance(s, Cup):
        return Space("\\cup", (s.left, s.right))
    if isinstance(s, PartialFunctions):
        return Space("partial", (s.domains, s.codomain))
    if isinstance(s, BigUnion) and isinstance(s.family, frozenset):
        return Space("\\cup", tuple(ORDER.sorted(s.family)))
    if isinstance(s, CapOrDiff):
        return make_part(grounder, s.base, s.other, inside=s.is_cap)
    if isinstance(s, RecordSet):
        return Space("RECSET", tuple(x for f, v in s.fields for x in (f, v)))
    return None


def make_part(grounder: Grounder, base: Symbolic, other: Symbolic, inside: bool) -> Space:
    """The intersection or the difference of two sets, as a filter."""

    def test(element: Symbolic) -> Ternary:
        found = grounder.member(element, other)
        return found if inside else negate(found)

    return Space("filter", (base,), test)


def list_fields(s: Space) -> dict[Value, Symbolic]:
    """The set for each field of a record, or for each position of a tuple."""
    if s.op == "\\X":
        return dict(enumerate(s.parts, 1))
    return {k: p for k, p in zip(s.parts[::2], s.parts[1::2], strict=True) if isinstance(k, str)}


def member_of_space(grounder: Grounder, value: Symbolic, s: Space) -> Ternary:
    """Membership of a value that is no ``Choice`` and no ``Cases``."""
    combine = grounder.combine
    if s.op == "\\cup":
        return combine.any_of(grounder.member(value, part) for part in s.parts)
    if s.test is not None:
        inside = grounder.member(value, s.parts[0])
        return inside if inside == NEVER else combine.all_of((inside, s.test(value)))
    if isinstance(value, Model):
        return NEVER
    if s.op == "SUBSET":
        if not isinstance(value, (*SETS, LazySet, Space)):
            return grounder.relations.compare_kinds(value)
        return grounder.relations.subset(value, s.parts[0])
    if s.op == "..":
        numbers, conditions = zip(*(as_number(combine, n) for n in (value, *s.parts)), strict=True)
        return combine.cases([(grounder.circuit.and_(conditions), two_valued(is_between(combine, *numbers)))])
    if s.op == "partial" or isinstance(value, ListedFunction):
        return _member_by_entries(grounder, value, s)
    if (f := as_function(value)) is None:
        return grounder.relations.compare_kinds(value)
    domain = f.domain()
    if s.op == "Seq":
        is_sequence = as_sequence(grounder, f).exact
        has_indices = all(isinstance(key, int) for key in domain) or not grounder.is_exact
        parts = [Ternary(is_sequence, -is_sequence if has_indices else FALSE)]
        ranges = dict.fromkeys(domain, s.parts[0])
    elif s.op == "[->]":
        parts = [grounder.equal(SymbolicSet(domain), s.parts[0])]
        ranges = dict.fromkeys(domain, s.parts[1])
    else:
        ranges = list_fields(s)
        parts = [grounder.equal(SymbolicSet(domain), frozenset(ranges))]
    if parts[0] != NEVER:
        parts += (
            combine.implied(domain[k], grounder.member(f.items[k], ranges[k])) for k in domain if k in ranges
        )
    return combine.all_of(parts)


def _member_by_entries(grounder: Grounder, value: Symbolic, s: Space) -> Ternary:
    """Membership in a set of functions, if the value or the set has a domain that is not known."""
    if isinstance(value, ListedFunction) and s.op not in ("partial", "[->]"):
        return grounder.member(tabulate_entries(grounder, value), s)
    if (entries := list_entries(value)) is None:
        return UNDEFINED if isinstance(value, SymbolicFunction) else grounder.relations.compare_kinds(value)
    combine = grounder.combine
    domains, codomain = s.parts
    relate = grounder.member if s.op == "partial" else grounder.equal
    fits = (combine.implied(entry.guard, grounder.member(entry.value, codomain)) for entry in entries)
    return combine.all_of([relate(list_domain(entries), domains), *fits])


def estimate_size(grounder: Grounder, s: Symbolic) -> float:
    """An upper bound on the number of possible elements; infinite if they cannot all be listed."""
    if isinstance(s, SETS):
        return len(s if isinstance(s, frozenset) else s.items)
    # A recursively defined set shares its parts, so even hashing it may take exponential time.
    if id(s) not in grounder.sizes:
        grounder.sizes[id(s)] = s, _estimate_from_parts(grounder, s)  # keeping the set reserves its id
    return grounder.sizes[id(s)][1]


def _estimate_from_parts(grounder: Grounder, s: Symbolic) -> float:
    if isinstance(s, Cases | Choice):
        return sum(estimate_size(grounder, case) for _, case in split(s))
    if (space := as_space(grounder, s)) is None:
        size = s.size() if isinstance(s, LazySet) else 0
        return inf if size is None else min(size, _HUGE)
    if space.op in ("Seq", ".."):
        return inf
    if space.op == "partial":
        return _estimate_partial(grounder, *space.parts)
    parts = list_fields(space).values() if space.op == "RECSET" else space.parts
    sizes = [estimate_size(grounder, part) for part in parts]
    if space.op in ("\\cup", "filter") or inf in sizes:
        return sum(sizes)
    if space.op in ("SUBSET", "[->]"):
        base = 2 if space.op == "SUBSET" else min(sizes[1], MAX_ELEMENTS + 1)
        return min(float(base ** min(sizes[0], 40)), _HUGE)
    return min(prod(sizes), _HUGE)


def _estimate_partial(grounder: Grounder, domains: Symbolic, codomain: Symbolic) -> float:
    count = estimate_size(grounder, domains)
    if count > MAX_ELEMENTS:
        return inf if inf in (count, estimate_size(grounder, codomain)) else _HUGE
    members = (Space("[->]", (own, codomain)) for own, _ in grounder.list_elements(domains)[0])
    return sum(estimate_size(grounder, member) for member in members)


def _list_partial(grounder: Grounder, domains: Symbolic, codomain: Symbolic) -> tuple[Elements, Lit]:
    circuit = grounder.circuit
    listed, defined = grounder.list_elements(domains)
    elements: Elements = []
    for domain, guard in listed:
        functions, is_whole = grounder.list_elements(Space("[->]", (domain, codomain)))
        elements += ((f, circuit.and_((guard, own))) for f, own in functions)
        defined = circuit.and_((defined, circuit.or_((-guard, is_whole))))
        if len(elements) > MAX_ELEMENTS:
            raise TooLarge
    return elements, defined


def list_elements(grounder: Grounder, s: Symbolic | None) -> tuple[Elements, Lit]:
    """The possible elements, and the condition that they are all.  Raises TooLarge.

    An infinite set is cut to the grounder's scope, which records that.
    """
    circuit = grounder.circuit
    if isinstance(s, SETS):
        return elements_of(s), TRUE
    if isinstance(s, Choice | Cases):
        cases = [(guard, *grounder.list_elements(case)) for guard, case in split(s)]
        elements = [(e, circuit.and_((guard, g))) for guard, own, _ in cases for e, g in own]
        defined = circuit.any_case([circuit.and_((guard, whole)) for guard, _, whole in cases])
        return (cases[0][1] if len(cases) == 1 else elements), defined
    if isinstance(s, LazySet):
        return _list_lazy(grounder, s), TRUE
    if not isinstance(s, Space):
        return [], FALSE
    if s.op == "..":
        return _list_interval(grounder, s)
    if s.op == "Seq" or inf > estimate_size(grounder, s) > MAX_ELEMENTS:
        raise TooLarge
    if s.op == "partial":
        return _list_partial(grounder, *s.parts)
    parts = [
        grounder.list_elements(part) for part in (list_fields(s).values() if s.op == "RECSET" else s.parts)
    ]
    columns, conditions = [own for own, _ in parts], [whole for _, whole in parts]
    if s.op == "\\cup":
        elements = [pair for column in columns for pair in column]
    elif s.test is not None:
        elements = []
        for element, guard in columns[0]:
            holds, fails = s.test(element)
            elements.append((element, circuit.and_((guard, holds))))
            conditions.append(circuit.or_((-guard, holds, fails)))
    else:
        elements = _list_structures(grounder, s, columns)
    return [pair for pair in elements if pair[1] != FALSE], circuit.and_(conditions)


def _list_lazy(grounder: Grounder, s: LazySet) -> Elements:
    reach = Reach(grounder.integers, _LISTED_LENGTH, grounder.strings)
    listed = compare.elements(within(s, reach), Work(size=MAX_ELEMENTS))
    if isinstance(listed, Undefined):
        raise TooLarge
    if s.size() is None:
        grounder.cut(f"a sample of {len(listed)} elements stands for the infinite set {to_text(s)}")
    return elements_of(frozenset(map(tabulate, listed)))


def _list_interval(grounder: Grounder, s: Space) -> tuple[Elements, Lit]:
    combine, circuit, window = grounder.combine, grounder.circuit, grounder.integers
    (low, has_low), (high, has_high) = (as_number(combine, end) for end in s.parts)
    first, last = min(window), max(window)
    elements: Elements = [(n, is_between(combine, n, low, high)) for n in range(first, last + 1)]
    fits = circuit.and_(
        (compare_numbers(combine, "<=", first, low), compare_numbers(combine, "<=", high, last))
    )
    is_empty = -compare_numbers(combine, "<=", low, high)
    defined = circuit.and_((has_low, has_high, circuit.or_((fits, is_empty))))
    return [pair for pair in elements if pair[1] != FALSE], defined


def _list_structures(grounder: Grounder, s: Space, columns: list[Elements]) -> Elements:
    """All subsets, functions, records or tuples."""
    and_ = grounder.circuit.and_
    if s.op == "SUBSET":
        if 2 ** len(columns[0]) > MAX_ELEMENTS:
            raise TooLarge
        grounder.spend(len(columns[0]) * 2 ** len(columns[0]))
        subsets = (own for size in range(len(columns[0]) + 1) for own in combinations(columns[0], size))
        make_set = grounder.combine.make_set
        return [
            (or_undefined(make_set([(e, TRUE) for e, _ in own])), and_(g for _, g in own)) for own in subsets
        ]
    if s.op == "[->]":
        keys = [key for key, guard in columns[0] if isinstance(key, Value) and guard == TRUE]
        if len(keys) < len(columns[0]) or not grounder.relations.are_distinct(frozenset(keys)):
            raise TooLarge
        columns = [columns[1]] * len(keys)
    else:
        keys = list(list_fields(s))
    if prod(map(len, columns)) > MAX_ELEMENTS:
        raise TooLarge
    rows = (
        (dict(zip(keys, (e for e, _ in row), strict=True)), and_(g for _, g in row))
        for row in product(*columns)
    )
    return [(make_function(table), guard) for table, guard in rows]
