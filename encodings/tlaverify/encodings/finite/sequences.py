"""Ground the operators of Sequences, for functions on ``1..n`` whose domain may be smaller."""

from collections.abc import Callable, Mapping, Sequence
from itertools import pairwise
from typing import Final

from msgspec import Struct

from tlaverify.encodings.finite.circuit import FALSE, TRUE, Lit
from tlaverify.encodings.finite.combine import as_function, make_function
from tlaverify.encodings.finite.symbolic import Symbolic, SymbolicFunction, or_undefined
from tlaverify.models.evaluate.values import NO_VALUE
lazy from tlaverify.encodings.finite.ground import Grounder


class SymbolicSequence(Struct, frozen=True):
    """A function whose domain is a subset of ``1..len(items)``.

    there  for each index, whether it is in the domain.
    exact  whether the function is a sequence: all indices before one in the domain are in the domain, too.
    """

    items: Sequence[Symbolic]
    there: Sequence[Lit]
    exact: Lit

    def longer(self, n: int) -> Lit:
        """Whether there are more than ``n`` elements."""
        return self.there[n] if n < len(self.there) else FALSE


def as_sequence(grounder: Grounder, f: SymbolicFunction) -> SymbolicSequence:
    """The part of a function that has the arguments 1, 2, 3 and so on."""
    others, circuit = f.domain(), grounder.circuit
    there: list[Lit] = []
    while len(there) + 1 in others:
        there.append(others.pop(len(there) + 1))
    items = [f.items[index] for index in range(1, len(there) + 1)]
    if f.is_sequence:
        return SymbolicSequence(items, there, TRUE)
    in_order = (circuit.or_((a, -b)) for a, b in pairwise(there))
    return SymbolicSequence(items, there, circuit.and_([*in_order, *(-guard for guard in others.values())]))


def _len(grounder: Grounder, s: SymbolicSequence, rest: Sequence[Symbolic]) -> Symbolic | None:
    return grounder.combine.merge(_list_lengths(grounder, s))


def _list_lengths(grounder: Grounder, s: SymbolicSequence) -> list[tuple[Lit, int]]:
    """For each length, the condition that the value is a sequence of this length."""
    circuit = grounder.circuit
    guards = [circuit.and_((s.exact, last, -more)) for last, more in pairwise([TRUE, *s.there, FALSE])]
    if s.exact == TRUE:
        circuit.note_cover(guards)
    return [(guard, length) for length, guard in enumerate(guards) if guard != FALSE]


def _head(grounder: Grounder, s: SymbolicSequence, rest: Sequence[Symbolic]) -> Symbolic | None:
    return grounder.combine.merge([(grounder.circuit.and_((s.exact, s.longer(0))), x) for x in s.items[:1]])


def _tail(grounder: Grounder, s: SymbolicSequence, rest: Sequence[Symbolic]) -> Symbolic | None:
    defined = grounder.circuit.and_((s.exact, s.longer(0)))
    there = [grounder.circuit.and_((s.exact, guard)) for guard in s.there[1:]]
    return grounder.combine.restrict(make_sequence(s.items[1:], there), defined)


def _append(grounder: Grounder, s: SymbolicSequence, rest: Sequence[Symbolic]) -> Symbolic | None:
    return _concatenation(grounder, s, [make_sequence(rest, [TRUE])])


def _concatenation(grounder: Grounder, s: SymbolicSequence, rest: Sequence[Symbolic]) -> Symbolic | None:
    if (other := as_function(rest[0])) is None:
        return None
    t = as_sequence(grounder, other)
    there = [grounder.circuit.and_((t.exact, guard)) for guard in t.there]
    lengths = _list_lengths(grounder, s)
    cases = [(guard, make_sequence([*s.items[:n], *t.items], [TRUE] * n + there)) for guard, n in lengths]
    return grounder.combine.restrict(grounder.combine.merge(cases), t.exact)


def _subsequence(grounder: Grounder, s: SymbolicSequence, rest: Sequence[Symbolic]) -> Symbolic | None:
    combine = grounder.combine
    cases: list[tuple[Lit, Symbolic]] = []
    for guard, (first, last) in combine.pair_up([combine.alternatives(end) for end in rest]):
        if not isinstance(first, int) or not isinstance(last, int):
            continue
        if first > last:
            cases.append((guard, ()))
        elif grounder.fills_gaps:
            filled = [_read_anywhere(grounder, s, index) for index in range(first, last + 1)]
            cases.append((guard, make_sequence(filled, [TRUE] * len(filled))))
        elif first >= 1:
            part = s.items[first - 1 : last]
            cases.append(
                (grounder.circuit.and_((guard, s.longer(last - 1))), make_sequence(part, [TRUE] * len(part)))
            )
    return combine.restrict(combine.merge(cases), s.exact)


def _read_anywhere(grounder: Grounder, s: SymbolicSequence, index: int) -> Symbolic:
    if not 1 <= index <= len(s.items):
        return NO_VALUE
    there = s.there[index - 1]
    return or_undefined(grounder.combine.merge([(there, s.items[index - 1]), (-there, NO_VALUE)]))


def make_sequence(items: Sequence[Symbolic], there: Sequence[Lit]) -> Symbolic:
    """The sequence of the items that are there.  Each literal must imply the one before it."""
    made = make_function(dict(enumerate(items, 1)), dict(enumerate(there, 1)))
    if isinstance(made, SymbolicFunction):
        made.is_sequence = True
    return made


_Rule = Callable[["Grounder", SymbolicSequence, Sequence[Symbolic]], Symbolic | None]
OPERATORS: Final[Mapping[str, _Rule]] = {
    "Len": _len,
    "Head": _head,
    "Tail": _tail,
    "SubSeq": _subsequence,
    "Append": _append,
    "\\o": _concatenation,
}
"""Rules by operator name. Each takes a sequence and further arguments; None means undefined."""
