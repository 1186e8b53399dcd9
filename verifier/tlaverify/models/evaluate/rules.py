"""Built-in operators of values: sets, functions, arithmetic, sequences.

``STRICT[name](arguments, work)`` takes evaluated arguments.  Operators that must not evaluate all their
arguments (connectives, IF, CASE, EXCEPT, prime) are in ``machine.py``.  Sources: "Specifying Systems",
chapter 16, and the standard modules Integers and Sequences (chapter 18).
"""

from collections.abc import Callable
from typing import Final

from tlaverify.models.evaluate import compare, symbolic
from tlaverify.models.evaluate.kleene import negate
from tlaverify.models.evaluate.lazy import (
    INT,
    NAT,
    REAL,
    STRING,
    FunctionSet,
    Interval,
    Powerset,
    Product,
    RecordSet,
    Sequences,
)
from tlaverify.models.evaluate.parts import BigUnion, CapOrDiff, Cup
from tlaverify.models.evaluate.symbolic import Ray, int_less
from tlaverify.models.evaluate.values import (
    FALSE,
    NO_VALUE,
    ORDER,
    TRUE,
    FiniteFunction,
    LazyFunction,
    Result,
    Truth,
    Undefined,
    Value,
    boolean,
    domain,
    function,
    to_text,
)
from tlaverify.models.evaluate.work import Work

Rule = Callable[[tuple[Value, ...], Work], Result]

_EAGER_INTERVAL = 1_000
_DIGITS = 4_000
_PRODUCT_BITS = 100_000


def from_truth(answer: Truth) -> Result:
    return answer if isinstance(answer, Undefined) else boolean(answer)


def _cup(args: tuple[Value, ...], work: Work) -> Result:
    a, b = args
    if isinstance(a, frozenset) and isinstance(b, frozenset):
        work.spend(len(a) + len(b))
        return frozenset(a | b)
    return Cup(a, b) if compare.is_set(a) and compare.is_set(b) else compare.no_set(a, b)


def _part(a: Value, b: Value, work: Work, is_cap: bool) -> Result:
    if not compare.is_set(a) or not compare.is_set(b):
        return compare.no_set(a, b)
    part = CapOrDiff(a, b, is_cap)
    if isinstance(a, frozenset):
        listed = compare.elements(part, work)
        return listed if isinstance(listed, Undefined) else frozenset(listed)
    return part


def _cap(args: tuple[Value, ...], work: Work) -> Result:
    a, b = args
    if isinstance(b, frozenset) and not isinstance(a, frozenset):
        a, b = b, a
    return _part(a, b, work, is_cap=True)


def _powerset(args: tuple[Value, ...], work: Work) -> Result:
    return Powerset(args[0]) if compare.is_set(args[0]) else compare.no_set(args[0])


def _union(args: tuple[Value, ...], work: Work) -> Result:
    family = args[0]
    if not compare.is_set(family):
        return compare.no_set(family)
    if isinstance(family, frozenset):
        odd = [s for s in ORDER.sorted(family) if not compare.is_set(s)]
        if odd:
            return compare.no_set(*odd)
        if all(isinstance(s, frozenset) for s in family):
            return frozenset(x for s in family if isinstance(s, frozenset) for x in s)
    return BigUnion(family)


def _product(args: tuple[Value, ...], work: Work) -> Result:
    """Like the other sets of functions, it asks for the elements of an operand only where they matter."""
    return Product(args)


def _record_set(args: tuple[Value, ...], work: Work) -> Result:
    names, sets = args[::2], args[1::2]
    fields = ((f, s) for f, s in zip(names, sets, strict=True) if isinstance(f, str))
    return RecordSet(tuple(sorted(fields, key=lambda field: field[0])))


def _record(args: tuple[Value, ...], work: Work) -> Result:
    return function(dict(zip(args[::2], args[1::2], strict=True)))


def _domain(args: tuple[Value, ...], work: Work) -> Result:
    f = args[0]
    if isinstance(f, FiniteFunction):
        return domain(f)
    if isinstance(f, LazyFunction):
        return f.domain
    return Undefined(f"{to_text(f)} is not known to be a function")


def _numbers(name: str, compute: Callable[[int, int], int | None]) -> Rule:
    def rule(args: tuple[Value, ...], work: Work) -> Result:
        a, b = args
        if isinstance(a, int) and isinstance(b, int):
            found = compute(a, b)
            if found is not None:
                return found
            if name == "^" and b > 0:
                return Undefined(f"{a} ^ {b} is too large to compute")
        elif (beyond := symbolic.compute(name, a, b)) is not None:
            return beyond
        return Undefined(f"TLA+ does not say what {to_text(a)} {name} {to_text(b)} is")

    return rule


_minus: Final = _numbers("-", lambda x, y: x - y)


def _negative(args: tuple[Value, ...], work: Work) -> Result:
    return _minus((0, *args), work)


def _times(a: int, b: int) -> int | None:
    # Repeated squaring would exhaust the memory long before the step budget.
    return a * b if a.bit_length() + b.bit_length() <= _PRODUCT_BITS else None


def _power(a: int, b: int) -> int | None:
    # The standard modules do not define 0^0, and the result of a negative exponent is not an integer.
    if b < 0 or (a == 0 and b == 0) or (abs(a) > 1 and b * len(str(abs(a))) > _DIGITS):
        return None
    return int(a**b)


def _interval(args: tuple[Value, ...], work: Work) -> Result:
    low, high = args
    empty = int_less(high, low)
    if not isinstance(low, (int, Ray)) or not isinstance(high, (int, Ray)):
        return Undefined(f"TLA+ does not say what {to_text(low)}..{to_text(high)} is")
    if empty is True:
        return frozenset()
    if isinstance(low, int) and isinstance(high, int) and high - low < _EAGER_INTERVAL:
        work.spend(high - low)
        return frozenset(range(low, high + 1))
    return Interval(low, high)


def _on_sequences(count: int, compute: Callable[..., Result]) -> Rule:
    """A rule whose first ``count`` arguments must be sequences."""

    def rule(args: tuple[Value, ...], work: Work) -> Result:
        items = []
        for a in args[:count]:
            if not isinstance(a, tuple):
                return Undefined(f"{to_text(a)} is not known to be a sequence")
            items.append(a)
        work.spend(sum(map(len, items)))
        return compute(*items, *args[count:])

    return rule


_Items = tuple[Value, ...]


def _head(s: _Items) -> Result:
    return s[0] if s else Undefined("Head(<<>>)")


def _tail(s: _Items) -> Result:
    return s[1:] if s else Undefined("Tail(<<>>)")


def _subseq(s: _Items, m: Value, n: Value) -> Result:
    if not isinstance(m, int) or not isinstance(n, int):
        return Undefined(f"SubSeq with bounds {to_text(m)}, {to_text(n)}")
    if m > n:
        return ()
    if m < 1 or n > len(s):
        return Undefined(f"SubSeq({to_text(s)}, {to_text(m)}, {to_text(n)}): past the end")
    return s[m - 1 : n]


def fill_gaps(name: str, args: tuple[Value, ...], work: Work) -> Value | None:
    """An operator's value if functions are ``NO_VALUE`` outside their domains; None if its rule decides.

    The module Sequences defines Head and SubSeq by applying the sequence.
    """
    match name, args:
        case "APPLY", (f, key) if isinstance(f, FiniteFunction):
            return NO_VALUE if compare.member(key, domain(f), work) is False else None
        case "APPLY", (f, _) if f == NO_VALUE:
            return NO_VALUE
        case "Head", ((),):
            return NO_VALUE
        case "SubSeq", (tuple(s), int(first), int(last)):
            work.spend(max(0, last - first))
            return tuple(s[n - 1] if 1 <= n <= len(s) else NO_VALUE for n in range(first, last + 1))
    return None


def _is_finite(args: tuple[Value, ...], work: Work) -> Result:
    s = args[0]
    if isinstance(s, frozenset) or not isinstance(compare.elements(s, work), Undefined):
        return boolean(True)
    return boolean(False) if s in (NAT, INT, REAL, STRING) else Undefined(f"IsFiniteSet({to_text(s)})")


STRICT: Final[dict[str, Rule]] = {
    "TRUE": lambda a, w: TRUE,
    "FALSE": lambda a, w: FALSE,
    "BOOLEAN": lambda a, w: frozenset((TRUE, FALSE)),
    "STRING": lambda a, w: STRING,
    "=": lambda a, w: from_truth(compare.equal(a[0], a[1], w)),
    "\\in": lambda a, w: from_truth(compare.member(a[0], a[1], w)),
    "\\subseteq": lambda a, w: from_truth(compare.subset(a[0], a[1], w)),
    "\\cup": _cup,
    "\\cap": _cap,
    "\\": lambda a, w: _part(a[0], a[1], w, is_cap=False),
    "SUBSET": _powerset,
    "UNION": _union,
    "{}": lambda a, w: frozenset(a),
    "\\X": _product,
    "APPLY": lambda a, w: compare.apply_function(a[0], a[1], w),
    "UNSPECIFIED": lambda a, w: Undefined(f"{to_text(a[0])} does not match the function's tuple pattern"),
    "DOMAIN": _domain,
    "[->]": lambda a, w: FunctionSet(*a),
    "<<>>": lambda a, w: a,
    "REC": _record,
    "RECSET": _record_set,
    "Nat": lambda a, w: NAT,
    "Int": lambda a, w: INT,
    "Real": lambda a, w: REAL,
    "+": _numbers("+", lambda x, y: x + y),
    "-": _minus,
    "-.": _negative,
    "*": _numbers("*", _times),
    "/": _numbers("/", lambda x, y: x // y if y != 0 and x % y == 0 else None),
    "^": _numbers("^", _power),
    "\\div": _numbers("\\div", lambda x, y: x // y if y > 0 else None),
    "%": _numbers("%", lambda x, y: x % y if y > 0 else None),
    "&": _numbers("&", lambda x, y: x & y if x >= 0 and y >= 0 else None),
    "..": _interval,
    "<": lambda a, w: from_truth(int_less(a[0], a[1])),
    "<=": lambda a, w: from_truth(negate(int_less(a[1], a[0]))),
    "Seq": lambda a, w: Sequences(a[0]),
    "Len": _on_sequences(1, len),
    "Append": _on_sequences(1, lambda s, e: (*s, e)),
    "Head": _on_sequences(1, _head),
    "Tail": _on_sequences(1, _tail),
    "\\o": _on_sequences(2, lambda s, t: s + t),
    "SubSeq": _on_sequences(1, _subseq),
}


NATIVE: Final[dict[tuple[str, str], Rule]] = {
    ("FiniteSets", "IsFiniteSet"): _is_finite,
    ("FiniteSets", "Cardinality"): lambda a, w: compare.size(a[0], w),
}
"""The standard operators whose TLA+ definitions are not executable, by their module and name."""
