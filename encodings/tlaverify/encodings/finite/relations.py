"""Equality, membership and inclusion of symbolic values.

TLA+ does not say whether ``1 = "a"``.  So two concrete values count as different only if the evaluator says
so.
"""

from typing import Final

from tlaverify.encodings.finite.circuit import FALSE
from tlaverify.encodings.finite.combine import SETS, as_function, elements_of, list_entries
from tlaverify.encodings.finite.entries import compare_entries
from tlaverify.encodings.finite.numbers import compare_numbers, is_among
from tlaverify.encodings.finite.spaces import as_space, member_of_space
from tlaverify.encodings.finite.symbolic import (
    ALWAYS,
    NEVER,
    UNDEFINED,
    Cases,
    Choice,
    ListedFunction,
    OpaqueSequence,
    RecursiveFunction,
    Space,
    Symbolic,
    SymbolicFunction,
    SymbolicInt,
    SymbolicSet,
    Ternary,
    split,
    two_valued,
)
from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.kinds import alike, all_alike
from tlaverify.models.evaluate.lazy import INT, NAT, REAL, STRING
from tlaverify.models.evaluate.values import LazyFunction, LazySet, Model, Undefined, Value
lazy from tlaverify.encodings.finite.ground import Grounder

_ANY_SET: Final = (*SETS, LazySet, Space)


class Relations:
    """The methods raise TooLarge."""

    def __init__(self, grounder: Grounder) -> None:
        self._grounder: Final = grounder
        self._combine: Final = grounder.combine
        self._circuit: Final = grounder.circuit
        self._equalities: Final[dict[tuple[Symbolic, Symbolic], Ternary]] = {}
        self._apart: Final[dict[tuple[Value, frozenset[Value]], bool]] = {}
        self._distinct: Final[dict[frozenset[Value], bool]] = {}

    def are_distinct(self, keys: frozenset[Value]) -> bool:
        """Whether no two of the values are equal.  A search takes that for granted."""
        if not self._grounder.is_exact:
            return True
        if keys not in self._distinct:
            self._distinct[keys] = all_alike(keys) or all(self._is_apart(key, keys) for key in keys)
        return self._distinct[keys]

    def _is_apart(self, value: Value, keys: frozenset[Value]) -> bool:
        """Whether the value differs from each of the others."""
        known = self._apart.get((value, keys))
        if known is None:
            known = (
                alike(frozenset([value]), keys)
                or compare.member(value, keys - {value}, self._grounder.work) is False
            )
            self._apart[value, keys] = known
        return known

    def equal(self, a: Symbolic | None, b: Symbolic | None) -> Ternary:
        if a is None or b is None:
            return UNDEFINED
        known = self._equalities.get((a, b))
        if known is None:
            known = self._equalities[a, b] = self._compare(a, b)
        return known

    def _compare(self, a: Symbolic, b: Symbolic) -> Ternary:
        if isinstance(a, Value) and isinstance(b, Value):
            return _as_ternary(compare.equal(a, b, self._grounder.work))
        if isinstance(b, Cases) or (isinstance(b, Choice) and not isinstance(a, Cases | Choice)):
            a, b = b, a
        if isinstance(a, Choice) and isinstance(b, Value) and self._is_apart(b, a.keys):
            holds, defined = a.items.get(b, FALSE), self._circuit.any_case([*a.items.values()])
            return Ternary(holds, self._circuit.and_((defined, -holds)))
        if isinstance(a, Cases | Choice):
            return self._combine.cases([(guard, self.equal(case, b)) for guard, case in split(a)])
        if isinstance(a, int | SymbolicInt) and isinstance(b, int | SymbolicInt):
            return two_valued(compare_numbers(self._combine, "=", a, b))
        if isinstance(a, _ANY_SET) and isinstance(b, _ANY_SET):
            return self._combine.all_of((self.subset(a, b), self.subset(b, a)))
        if isinstance(a, ListedFunction) or isinstance(b, ListedFunction):
            left = list_entries(a)
            right = list_entries(b)
            if left is not None and right is not None:
                return compare_entries(self._grounder, left, right)
        f, g = as_function(a), as_function(b)
        if f is not None and g is not None:
            return self._compare_functions(f, g)
        return NEVER if isinstance(a, Model) or isinstance(b, Model) else self.compare_kinds(a, b)

    def compare_kinds(self, *compared: Symbolic) -> Ternary:
        """Equality with a value of another kind.  A search may take it for false, which TLA+ allows."""
        is_opaque = any(isinstance(v, OpaqueSequence | RecursiveFunction | LazyFunction) for v in compared)
        return NEVER if self._grounder.work.apart and not is_opaque else UNDEFINED

    def _compare_functions(self, f: SymbolicFunction, g: SymbolicFunction) -> Ternary:
        left, right = f.domain(), g.domain()
        if not self.are_distinct(frozenset((*left, *right))):
            # They may still be equal argument by argument, but no difference is certain.
            return Ternary(self._compare_pointwise(f, g).holds, FALSE)
        return self._compare_pointwise(f, g)

    def _compare_pointwise(self, f: SymbolicFunction, g: SymbolicFunction) -> Ternary:
        left, right = f.domain(), g.domain()
        same = self._circuit.and_(
            [self._circuit.iff(left.get(k, FALSE), right.get(k, FALSE)) for k in left | right]
        )
        parts = [two_valued(same)]
        for key in (key for key in left if key in right):
            if parts[-1] == NEVER:
                return NEVER
            parts.append(self._combine.implied(left[key], self.equal(f.items[key], g.items[key])))
        return self._combine.all_of(parts)

    def member(self, value: Symbolic | None, members: Symbolic | None) -> Ternary:
        if value is None or members is None:
            return UNDEFINED
        combine = self._combine
        if isinstance(value, Value) and isinstance(members, Value):
            return _as_ternary(compare.member(value, members, self._grounder.work))
        if isinstance(members, Cases | Choice):
            return combine.cases([(guard, self.member(value, case)) for guard, case in split(members)])
        if isinstance(value, Cases | Choice):
            return combine.cases([(guard, self.member(case, members)) for guard, case in split(value)])
        if isinstance(value, Value) and isinstance(members, SymbolicSet):
            is_known = value in members.items and not self._grounder.is_exact
            if is_known or self._is_apart(value, members.keys):
                return two_valued(members.items.get(value, FALSE))
        if isinstance(value, SymbolicInt) and (inside := is_among(combine, value, members)) is not None:
            return two_valued(inside)
        if (space := as_space(self._grounder, members)) is not None:
            return member_of_space(self._grounder, value, space)
        if isinstance(members, SETS):
            elements = elements_of(members)
            if isinstance(value, Value) or combine.count_alternatives(value) >= len(elements):
                self._grounder.spend(len(elements))
                return combine.any_of(combine.under(guard, self.equal(value, e)) for e, guard in elements)
        elif not isinstance(members, LazySet) or members in (NAT, INT, REAL, STRING):
            return self.compare_kinds(value) if isinstance(members, LazySet) else UNDEFINED
        return combine.cases([(guard, self.member(v, members)) for guard, v in combine.alternatives(value)])

    def subset(self, a: Symbolic | None, b: Symbolic | None) -> Ternary:
        if a is None or b is None:
            return UNDEFINED
        if isinstance(a, Value) and isinstance(b, Value):
            known = _as_ternary(compare.subset(a, b, self._grounder.work))
            if known != UNDEFINED:
                return known
        elements, defined = self._grounder.list_elements(a)
        inside = self._combine.all_of(
            self._combine.implied(guard, self.member(e, b)) for e, guard in elements
        )
        return self._combine.cases([(defined, inside)])


def _as_ternary(answer: bool | Undefined) -> Ternary:
    if isinstance(answer, Undefined):
        return UNDEFINED
    return ALWAYS if answer else NEVER
