"""Make an unknown that can be any element of a set.

It may also take values outside the set, so its user asserts the membership.  If it cannot take all values of
the set, the grounder records the cut.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Final

from tlaverify.encodings.finite.circuit import TRUE, Lit
from tlaverify.encodings.finite.combine import SETS, elements_of, make_function
from tlaverify.encodings.finite.construct import list_distinct
from tlaverify.encodings.finite.sequences import make_sequence
from tlaverify.encodings.finite.spaces import as_space, estimate_size, list_fields
from tlaverify.encodings.finite.symbolic import (
    Cases,
    Choice,
    Entry,
    ListedFunction,
    ListedSet,
    OpaqueSequence,
    Space,
    Symbolic,
    SymbolicFunction,
    SymbolicInt,
    or_undefined,
    split,
)
from tlaverify.models.evaluate.lazy import INT, NAT, Interval
from tlaverify.models.evaluate.steps import is_unbounded
from tlaverify.models.evaluate.values import ORDER, Model, Value
lazy from tlaverify.encodings.finite.ground import Grounder

_MAX_LISTED: Final = 64
"""An element of a larger set is built from its parts, or is an integer of the SMT solver."""


def describe_entries(count: int) -> str:
    """The cut for ``Limits.entries``."""
    return f"at most {count} entries of each kind in a bag or a partial function"


def pick_element(grounder: Grounder, members: Symbolic, most: int | None = None) -> Symbolic:
    """An unknown element.  Raises TooLarge.

    most  the size or length that the element is known not to exceed.
    """
    space = as_space(grounder, members)
    is_large = grounder.has_integers and estimate_size(grounder, members) > _MAX_LISTED
    if isinstance(members, Cases | Choice):
        cases = [(guard, pick_element(grounder, case, most)) for guard, case in split(members)]
        return or_undefined(grounder.combine.merge(cases))
    if is_large and _has_only_integers(members):
        return _pick_number(grounder, members)
    if space is not None and space.op in _STRUCTURES:
        return _STRUCTURES[space.op](grounder, space, most)
    if space is not None and is_large and space.op == "filter":
        return pick_element(grounder, space.parts[0], most if space.most is None else space.most)
    if space is not None and is_large and space.op == "\\cup":
        parts = _list_united(grounder, members)
        return pick_among(grounder, [pick_element(grounder, part, most) for part in parts])
    elements, defined = grounder.list_elements(members)
    return or_undefined(grounder.combine.restrict(pick_among(grounder, [e for e, _ in elements]), defined))


def pick_witness(grounder: Grounder, members: Symbolic) -> Symbolic:
    """An unknown for a bound variable.  The evaluator gets its value, since it cannot search a large set."""
    grounder.witnesses.append(_pick_inner(grounder, members))
    return grounder.witnesses[-1]


def pick_among(grounder: Grounder, options: Sequence[Symbolic]) -> Symbolic:
    """An unknown that is one of the options; undefined if there is none."""
    if len(options) <= 1:
        return options[0] if options else Choice({})
    concrete = [option for option in options if isinstance(option, Value)]
    if len(concrete) == len(options):
        concrete = sorted(dict.fromkeys(concrete), key=_simplicity_key)
        return Choice(dict(zip(concrete, grounder.circuit.one_of(len(concrete)), strict=True)))
    guards = grounder.circuit.one_of(len(options))
    return or_undefined(grounder.combine.merge(list(zip(guards, options, strict=True))))


def _simplicity_key(value: Value) -> tuple[object, ...]:
    """Sort key that puts simple values first, so that counterexamples are simple."""
    if isinstance(value, int):
        return 1, abs(value), value < 0
    return 2 if isinstance(value, Model) and not value.name.startswith("choice!") else 0, ORDER.key(value)


def _pick_number(grounder: Grounder, members: Symbolic) -> Symbolic:
    allowed = grounder.limits.numbers or ()
    if small := [number for number in allowed if grounder.member(number, members).fails != TRUE]:
        grounder.cut(f"numbers up to {max(allowed)}")
        return pick_among(grounder, small)
    return SymbolicInt(grounder.circuit.new_integer())


def _has_only_integers(members: Symbolic) -> bool:
    if isinstance(members, SETS):
        return all(isinstance(element, int) for element, _ in elements_of(members))
    if isinstance(members, Space):  # with other ends, nothing is known of the elements
        return members.op == ".." and all(isinstance(end, int | SymbolicInt) for end in members.parts)
    return members in (NAT, INT) or isinstance(members, Interval)


def _new_membership(grounder: Grounder) -> Lit:
    grounder.memberships.append(grounder.circuit.new_input())
    return grounder.memberships[-1]


def _pick_subset(grounder: Grounder, space: Space, most: int | None) -> Symbolic:
    base, limits = space.parts[0], grounder.limits
    if grounder.has_integers and estimate_size(grounder, base) > limits.listed:
        if most is None:
            most = grounder.cut_size(
                limits.elements, f"at most {limits.elements} elements of each kind in a large set"
            )
        return _pick_few(grounder, base, most)
    elements, defined = grounder.list_elements(base)
    chosen = [
        (element, grounder.circuit.and_((guard, _new_membership(grounder)))) for element, guard in elements
    ]
    return or_undefined(grounder.combine.restrict(grounder.combine.make_set(chosen), defined))


def _pick_few(grounder: Grounder, base: Symbolic, most: int) -> ListedSet:
    """A subset with so many unknown elements of each kind."""
    grounder.combine.is_sparse = True
    # With its own unknowns, each kind of message is seen only by the formulas that are about it.
    guards = {kind: _new_prefix(grounder, most) for kind in _list_united(grounder, base)}
    few = [(_pick_inner(grounder, kind), guard) for kind, own in guards.items() for guard in own]
    grounder.sparse_elements += few
    return ListedSet(few)


def _list_united(grounder: Grounder, members: Symbolic) -> list[Symbolic]:
    """The parts of a union, without the empty ones.  An undefined part has no size either, but must stay."""
    space = as_space(grounder, members)
    if space is not None and space.op == "\\cup":
        return [kind for part in space.parts for kind in _list_united(grounder, part)]
    is_empty = not estimate_size(grounder, members) and grounder.list_elements(members) == ([], TRUE)
    return [] if is_empty else [members]


def _pick_function(grounder: Grounder, space: Space, most: int | None) -> Symbolic:
    domain, codomain = space.parts
    if isinstance(domain, ListedSet) and _has_wide_elements(grounder, domain):
        grounder.cut(f"at most {len(domain.items)} entries in a function on a set of the state")
        return _pick_entries(grounder, domain, codomain)
    keys, defined = grounder.list_keys(domain)
    picked = SymbolicFunction(
        {key: pick_element(grounder, codomain) for key in keys},
        {key: guard for key, guard in keys.items() if guard != TRUE},
        domain if isinstance(domain, Value) and is_unbounded(domain) and keys else None,
    )
    return or_undefined(grounder.combine.restrict(picked, defined))


def _has_wide_elements(grounder: Grounder, members: ListedSet) -> bool:
    combine = grounder.combine
    return any(combine.count_alternatives(e, len(combine.window)) > _MAX_LISTED for e, _ in members.items)


def _pick_partial_function(grounder: Grounder, space: Space, most: int | None) -> Symbolic:
    domains, codomain = space.parts
    if codomain == frozenset():
        return ()
    subsets = as_space(grounder, domains)
    while subsets is not None and subsets.op == "filter":  # the user asserts the test
        subsets = as_space(grounder, subsets.parts[0])
    keys = subsets.parts[0] if subsets is not None and subsets.op == "SUBSET" else frozenset()
    if estimate_size(grounder, keys) <= _MAX_LISTED:
        return _pick_function(grounder, Space("[->]", (_pick_inner(grounder, domains), codomain)), None)
    count = grounder.limits.entries
    count = grounder.cut_size(count, describe_entries(count))
    return _pick_entries(grounder, _pick_few(grounder, keys, count), codomain)


def _pick_entries(grounder: Grounder, keys: ListedSet, codomain: Symbolic) -> Symbolic:
    """Of equal keys, only the first gets an entry.  So the values need no further condition."""
    grounder.combine.has_entries = True
    distinct, defined = list_distinct(grounder, keys)
    picked = ListedFunction([Entry(key, _pick_inner(grounder, codomain), guard) for key, guard in distinct])
    return or_undefined(grounder.combine.restrict(picked, defined))


def _pick_fields(grounder: Grounder, space: Space, most: int | None) -> Symbolic:
    return make_function({key: pick_element(grounder, part) for key, part in list_fields(space).items()})


def _pick_sequence(grounder: Grounder, space: Space, most: int | None) -> Symbolic:
    if space.parts[0] == frozenset():
        return ()
    if most is None and grounder.bound_length is not None:
        known = grounder.bound_length()
        if isinstance(known, OpaqueSequence):
            return known
        most = known
    if most is None:
        length = grounder.limits.length
        most = grounder.cut_size(length, f"sequences of at most {length} elements")
    there = _new_prefix(grounder, most)
    return make_sequence([_pick_inner(grounder, space.parts[0]) for _ in there], there)


def _new_prefix(grounder: Grounder, count: int) -> list[Lit]:
    """Unknown literals, each of which implies those before it."""
    there = [TRUE]
    for _ in range(count):
        there.append(grounder.circuit.and_((there[-1], _new_membership(grounder))))
    return there[1:]


def _pick_inner(grounder: Grounder, members: Symbolic) -> Symbolic:
    """An element that is not a part of a variable's own value, so no length is known for its sequences."""
    outer, grounder.bound_length = grounder.bound_length, None
    try:
        return pick_element(grounder, members)
    finally:
        grounder.bound_length = outer


_STRUCTURES: Final[Mapping[str, Callable[[Grounder, Space, int | None], Symbolic]]] = {
    "SUBSET": _pick_subset,
    "[->]": _pick_function,
    "partial": _pick_partial_function,
    "RECSET": _pick_fields,
    "\\X": _pick_fields,
    "Seq": _pick_sequence,
}
