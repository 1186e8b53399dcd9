"""Operations on a function that is a list of entries with unknown keys, such as a bag of messages.

Its circuit grows with the number of entries, and not with the number of possible messages.
"""

from collections.abc import Sequence

from tlaverify.encodings.finite.circuit import FALSE, TRUE
from tlaverify.encodings.finite.combine import make_function
from tlaverify.encodings.finite.symbolic import (
    NEVER,
    Entry,
    ListedFunction,
    ListedSet,
    Symbolic,
    Ternary,
    or_undefined,
)
lazy from tlaverify.encodings.finite.ground import Grounder


def list_domain(entries: Sequence[Entry]) -> ListedSet:
    return ListedSet([(entry.key, entry.guard) for entry in entries])


def look_up(grounder: Grounder, entries: Sequence[Entry], key: Symbolic) -> Symbolic | None:
    """``f[key]``.  Any entry with this key has the right value, so the one with the same object is first."""
    circuit = grounder.circuit
    grounder.spend(len(entries))
    cases = []
    is_open = TRUE
    for entry in sorted(entries, key=lambda entry: entry.key is not key):
        hit = circuit.and_((entry.guard, grounder.equal(key, entry.key).holds))
        if hit != FALSE:
            cases.append((circuit.and_((is_open, hit)), entry.value))
            is_open = circuit.and_((is_open, -hit))
    return grounder.combine.merge(cases)


def update_entries(grounder: Grounder, f: ListedFunction, key: Symbolic, new: Symbolic) -> ListedFunction:
    """``[f EXCEPT ![key] = new]``."""
    updated = []
    for entry in f.entries:
        if (hit := grounder.equal(key, entry.key)) != NEVER:
            value = grounder.combine.merge([(hit.holds, new), (hit.fails, entry.value)])
            entry = entry._replace(value=or_undefined(value))
        updated.append(entry)
    return ListedFunction(updated)


def compare_entries(grounder: Grounder, left: Sequence[Entry], right: Sequence[Entry]) -> Ternary:
    """Whether two functions are equal."""
    combine = grounder.combine
    parts = [grounder.equal(list_domain(left), list_domain(right))]
    for key, value, guard in left:
        parts.append(combine.implied(guard, grounder.equal(value, look_up(grounder, right, key))))
    return combine.all_of(parts)


def tabulate_entries(grounder: Grounder, f: ListedFunction) -> Symbolic:
    """The same function with concrete arguments, for its use as a sequence or a record.  Raises TooLarge."""
    keys, defined = grounder.list_keys(list_domain(f.entries))
    table = make_function({key: or_undefined(look_up(grounder, f.entries, key)) for key in keys}, keys)
    return or_undefined(grounder.combine.restrict(table, defined))
