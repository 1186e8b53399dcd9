"""Apply the built-in operators that have no bound variables to symbolic values."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from math import inf, prod
from typing import Final

from tlaverify.encodings.finite import numbers, sequences
from tlaverify.encodings.finite.circuit import FALSE, TRUE, Lit
from tlaverify.encodings.finite.combine import MAX_ELEMENTS, as_function, make_function
from tlaverify.encodings.finite.entries import list_domain, look_up, tabulate_entries, update_entries
from tlaverify.encodings.finite.spaces import estimate_size, make_part
from tlaverify.encodings.finite.symbolic import (
    NEVER,
    Cases,
    Choice,
    Elements,
    ListedFunction,
    ListedSet,
    OpaqueSequence,
    RecursiveFunction,
    Space,
    Symbolic,
    SymbolicFunction,
    TooLarge,
    or_undefined,
    split,
)
from tlaverify.kernel.structs import replace
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import NO_VALUE, LazyFunction, LazySet, Value
lazy from tlaverify.encodings.finite.ground import Grounder

MAX_COMBINATIONS: Final = 20_000
"""An operator or the body of a binder is grounded once for each combination of values."""
_MAX_LISTED_SUMS: Final = 2_000
"""With more pairs of operands, an SMT solver does the arithmetic, if the grounder may use one."""


def construct(grounder: Grounder, name: str, parts: Sequence[Symbolic]) -> Symbolic | None:
    """The value of the built-in operator ``name``.  Raises TooLarge."""
    combine = grounder.combine
    concrete = tuple(part for part in parts if isinstance(part, Value))
    if len(concrete) == len(parts) and name != "EXCEPT":
        return grounder.strict(name, concrete)
    if name == "{}":
        return combine.make_set([(part, TRUE) for part in parts])
    if name == "<<>>":
        return sequences.make_sequence(parts, [TRUE] * len(parts))
    if name == "REC":
        fields = zip(parts[::2], parts[1::2], strict=True)
        return make_function({key: item for key, item in fields if isinstance(key, str)})
    if name in ("SUBSET", "[->]", "\\X", "Seq", "RECSET"):
        return Space(name, tuple(parts))
    if name in ("\\cup", "\\cap", "\\", "UNION"):
        return _operate_on_sets(grounder, name, parts)
    is_on_function = name in ("APPLY", "DOMAIN", "EXCEPT") or name in sequences.OPERATORS
    # The other operands of these operators are only stored or compared, which needs no cases.
    inspected = parts[:1] if is_on_function and name != "\\o" else parts
    for index, part in enumerate(inspected):
        cases = part
        if isinstance(part, Choice) and is_on_function and len(concrete) < len(parts) - 1:
            cases = or_undefined(combine.as_structure(part))
        if isinstance(cases, Cases) or (isinstance(part, Choice) and is_on_function):
            rows = ((guard, [*parts[:index], case, *parts[index + 1 :]]) for guard, case in split(cases))
            return combine.merge([(guard, construct(grounder, name, row)) for guard, row in rows])
    if is_on_function:
        return _operate_on_function(grounder, name, parts[0], parts[1:])
    count = prod(map(combine.count_alternatives, parts))
    if grounder.has_integers and count > _MAX_LISTED_SUMS:
        if name in numbers.OPERATORS:
            return numbers.calculate(combine, name, parts)
        if name == "..":
            return Space(name, tuple(parts))
    return lift(grounder, parts, partial(grounder.strict, name))


def apply_anywhere(grounder: Grounder, f: Symbolic, key: Symbolic) -> Symbolic | None:
    """``f[key]``, with ``NO_VALUE`` outside the domain."""
    is_outside = grounder.member(key, construct(grounder, "DOMAIN", [f])).fails
    is_gap = grounder.circuit.or_((is_outside, grounder.equal(f, NO_VALUE).holds))
    return grounder.combine.merge([(-is_gap, construct(grounder, "APPLY", [f, key])), (is_gap, NO_VALUE)])


def lift(
    grounder: Grounder, parts: Iterable[Symbolic | None], rule: Callable[[tuple[Value, ...]], Symbolic | None]
) -> Symbolic | None:
    """Apply ``rule`` to every combination of the arguments' possible values."""
    columns = [grounder.combine.alternatives(or_undefined(part)) for part in parts]
    count = prod(map(len, columns))
    if count > MAX_COMBINATIONS:
        raise TooLarge
    grounder.spend(count)
    return grounder.combine.merge([(guard, rule(row)) for guard, row in grounder.combine.pair_up(columns)])


def list_if_small(grounder: Grounder, space: Space) -> Symbolic | None:
    """The set with its elements listed, unless they are too many."""
    if estimate_size(grounder, space) > MAX_ELEMENTS:
        return space
    elements, defined = grounder.list_elements(space)
    return grounder.combine.restrict(grounder.combine.make_set(elements), defined)


def _operate_on_sets(grounder: Grounder, name: str, parts: Sequence[Symbolic]) -> Symbolic | None:
    if name == "UNION":
        members, defined = grounder.list_elements(parts[0])
        return grounder.combine.restrict(unite(grounder, members), defined)
    if name == "\\cup":
        return list_if_small(grounder, Space(name, tuple(parts)))
    base, other = sorted(parts, key=partial(estimate_size, grounder)) if name == "\\cap" else parts
    return list_if_small(grounder, make_part(grounder, base, other, inside=name == "\\cap"))


def unite(grounder: Grounder, sets: Elements) -> Symbolic | None:
    """The union of those sets whose guards are true."""
    parts = (grounder.combine.merge([(guard, members), (-guard, frozenset())]) for members, guard in sets)
    return list_if_small(grounder, Space("\\cup", tuple(map(or_undefined, parts))))


def _operate_on_function(
    grounder: Grounder, name: str, first: Symbolic, rest: Sequence[Symbolic]
) -> Symbolic | None:
    if isinstance(first, OpaqueSequence):
        return first.length if name == "Len" else None
    if isinstance(first, RecursiveFunction):
        if name != "APPLY":
            raise TooLarge
        return _apply(grounder, first.domain, first.at, rest[0])
    if isinstance(first, ListedFunction):
        return _operate_on_entries(grounder, name, first, rest)
    if name == "\\o" and isinstance(rest[0], ListedFunction):
        return construct(grounder, name, [first, tabulate_entries(grounder, rest[0])])
    if (f := as_function(first)) is None:
        is_applicable = isinstance(first, LazyFunction | str)
        return lift(grounder, [first, *rest], partial(grounder.strict, name)) if is_applicable else None
    if name == "DOMAIN":
        return grounder.combine.make_set(list(f.domain().items()))
    if name == "APPLY":
        key = rest[0]
        if f.numbers is not None:
            return lift(grounder, rest, lambda row: f.at(row[0]))
        if isinstance(key, Value) and key in f.items:
            return grounder.combine.restrict(f.items[key], f.guards.get(key, TRUE))
        return _apply(grounder, f.domain(), f.at, key)
    if name == "EXCEPT":
        return _update(grounder, f, *rest)
    return sequences.OPERATORS[name](grounder, sequences.as_sequence(grounder, f), rest)


def _operate_on_entries(
    grounder: Grounder, name: str, f: ListedFunction, rest: Sequence[Symbolic]
) -> Symbolic | None:
    if name == "DOMAIN":
        return list_domain(f.entries)
    if name == "APPLY":
        return look_up(grounder, f.entries, *rest)
    if name == "EXCEPT":
        return update_entries(grounder, f, *rest)
    return construct(grounder, name, [tabulate_entries(grounder, f), *rest])


def _apply(
    grounder: Grounder, domain: Mapping[Value, Lit], at: Callable[[Value], Symbolic | None], key: Symbolic
) -> Symbolic | None:
    combine = grounder.combine
    if combine.count_alternatives(key) <= len(domain) or isinstance(key, Choice):
        keys = [
            (guard, tabulate(k) if isinstance(k, LazySet) else k) for guard, k in combine.alternatives(key)
        ]
    else:
        keys = [(grounder.equal(key, k).holds, k) for k in domain]
    inside = [(grounder.circuit.and_((guard, domain.get(k, FALSE))), k) for guard, k in keys]
    return combine.merge([(guard, at(k)) for guard, k in inside if guard != FALSE])


def _update(grounder: Grounder, f: SymbolicFunction, key: Symbolic, new: Symbolic) -> Symbolic:
    """``[f EXCEPT ![key] = new]``."""
    items = dict(f.items)
    for argument, old in f.items.items():
        if (hit := grounder.equal(key, argument)) != NEVER:
            items[argument] = or_undefined(grounder.combine.merge([(hit.holds, new), (hit.fails, old)]))
    return replace(f, items=items) if f.guards or f.numbers else make_function(items)


def count_elements(grounder: Grounder, members: Symbolic | None) -> Symbolic | None:
    """The cardinality of a set."""
    if isinstance(members, Space) and members.op == "..":
        members = or_undefined(lift(grounder, members.parts, partial(grounder.strict, "..")))
    if members is None or estimate_size(grounder, members) == inf:
        return None
    elements, defined = list_distinct(grounder, members)
    counts = grounder.circuit.count(guard for _, guard in elements)
    return grounder.combine.restrict(grounder.combine.merge([(g, n) for n, g in enumerate(counts)]), defined)


def list_distinct(grounder: Grounder, members: Symbolic | None) -> tuple[Elements, Lit]:
    """Like ``list_elements``, but of equal elements only the first has a true guard."""
    combine, circuit = grounder.combine, grounder.circuit
    elements, defined = grounder.list_elements(members)
    if all(isinstance(element, Value) for element, _ in elements):
        concrete, _ = combine.list_concrete(elements)
        if grounder.relations.are_distinct(frozenset(concrete)):
            in_order = grounder.work.order.sorted(frozenset(concrete))
            return [(element, concrete[element]) for element in in_order], defined
    distinct, conditions = [], [defined]
    for index, (element, guard) in enumerate(elements):
        seen = grounder.member(element, ListedSet(elements[:index]))
        distinct.append((element, circuit.and_((guard, seen.fails))))
        conditions.append(circuit.or_((-guard, seen.holds, seen.fails)))
    return distinct, circuit.and_(conditions)
