"""Arithmetic on integers whose possible values are not listed."""

from collections.abc import Sequence
from typing import Final

from tlaverify.encodings.finite.circuit import FALSE, TRUE, Lit
from tlaverify.encodings.finite.combine import Combine
from tlaverify.encodings.finite.symbolic import Symbolic, SymbolicInt, split
from tlaverify.models.evaluate import values
from tlaverify.models.evaluate.lazy import INT, NAT, REAL, Interval

OPERATORS: Final = ("+", "-", "-.", "*", "\\div", "%", "<", "<=")
Number = int | SymbolicInt


def as_number(combine: Combine, value: Symbolic) -> tuple[Number, Lit]:
    """The value as an integer, and the condition that it is one."""
    cases = [(guard, case) for guard, case in split(value) if isinstance(case, int | SymbolicInt)]
    if len(cases) <= 1:
        return (cases[0][1], cases[0][0]) if cases else (0, FALSE)
    return combine.merge_numbers(cases), combine.circuit.any_case([guard for guard, _ in cases])


def compare_numbers(combine: Combine, relation: str, a: Number, b: Number) -> Lit:
    """``a = b`` or ``a <= b``."""
    if a == b:
        return TRUE
    if isinstance(a, int) and isinstance(b, int):
        return TRUE if relation == "<=" and a < b else FALSE
    return combine.circuit.compute(relation, combine.node_of(a), combine.node_of(b))


def is_between(combine: Combine, number: Number, low: Number, high: Number) -> Lit:
    return combine.circuit.and_(
        (compare_numbers(combine, "<=", low, number), compare_numbers(combine, "<=", number, high))
    )


def find_ends(members: Symbolic) -> tuple[int, int] | None:
    """The ends of a concrete interval that is not empty; None for other values."""
    if isinstance(members, Interval) and isinstance(members.low, int) and isinstance(members.high, int):
        return members.low, members.high
    if not isinstance(members, frozenset) or not members:
        return None
    numbers = [n for n in members if isinstance(n, int)]
    is_interval = len(numbers) == len(members) and max(numbers) - min(numbers) < len(numbers)
    return (min(numbers), max(numbers)) if is_interval else None


def is_among(combine: Combine, number: SymbolicInt, members: Symbolic) -> Lit | None:
    """Membership in Nat, Int, Real or a concrete interval; None for other sets."""
    if members in (INT, REAL):
        return TRUE
    if members == NAT:
        return compare_numbers(combine, "<=", 0, number)
    ends = find_ends(members)
    return None if ends is None else is_between(combine, number, *ends)


def calculate(combine: Combine, name: str, operands: Sequence[Symbolic]) -> Symbolic | None:
    """Apply one of ``OPERATORS``."""
    if name == "-.":
        name, operands = "-", [0, *operands]
    (a, has_first), (b, has_second) = (as_number(combine, operand) for operand in operands)
    defined = combine.circuit.and_((has_first, has_second))
    if name in ("<", "<="):
        holds = (
            compare_numbers(combine, "<=", a, b) if name == "<=" else -compare_numbers(combine, "<=", b, a)
        )
        return combine.restrict(combine.merge([(holds, values.TRUE), (-holds, values.FALSE)]), defined)
    if name in ("\\div", "%"):
        name = "mod" if name == "%" else "div"
        defined = combine.circuit.and_((defined, compare_numbers(combine, "<=", 1, b)))
    node = combine.circuit.compute(name, combine.node_of(a), combine.node_of(b))
    return combine.restrict(SymbolicInt(node), defined)
