"""Overrides that only compute.  Their arguments have the types that ``table.py`` lists."""

import itertools
import math
import re
from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from typing import Any, Final

from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.lazy import FunctionSet, Sequences
from tlaverify.models.evaluate.rules import NATIVE
from tlaverify.models.evaluate.values import (
    TRUE,
    Function,
    LazySet,
    NoValue,
    Undecided,
    Undefined,
    Unlisted,
    Value,
    function,
    pairs,
    to_text,
)
from tlaverify.models.evaluate.work import Work
from tlaverify.models.states.equality import MAX_SET_SIZE, same, size
from tlaverify.models.states.overrides.run import TlcRun
from tlaverify.models.states.problems import CAUSAL, OVERFLOW, AssertionFailed, Disputed

type Operator = Callable[..., Value]
type Test = Callable[..., bool]
type Items = tuple[Value, ...]
type Entries = Mapping[Value, Value]
type Bag = Mapping[Value, int]

_INTEGER: Final = re.compile(r"[+-]?[0-9]+")
_WORD_BITS: Final = 32


def require(wanted: type, noun: str) -> Callable[[Any], Any]:
    """A function that returns its argument, or raises Undecided if that has another type."""

    def check(value: Any) -> Any:
        if type(value) is not wanted:
            raise Undecided(f"{to_text(value)} is not {noun}")
        return value

    return check


as_set: Final = require(frozenset, "a finite set")
as_sequence: Final = require(tuple, "a sequence")
as_number: Final = require(int, "a number")
as_string: Final = require(str, "a string")


def as_entries(value: Any) -> Entries:
    """The value of a function for each argument."""
    if type(value) is Function:
        return value
    if type(value) is tuple:
        return dict(enumerate(value, 1))
    raise Undecided(f"{to_text(value)} is not a function")


def as_bag(value: Any) -> Entries:
    if not is_bag(value):
        raise Undecided(f"{to_text(value)} is not a bag")
    return pairs(value)


# Sets and functions


def is_finite(s: Value) -> bool:
    if isinstance(s, Sequences) and s.longest is None:
        if not compare.some(s.base, Work(), 1):
            raise Disputed("Seq({}) is finite, but TLC says that it is not")
        return False
    if compare.size_of(s) is not None:
        return True
    found = NATIVE["FiniteSets", "IsFiniteSet"]((s,), Work())
    if isinstance(found, Undefined):
        raise Undecided(f"it is not known whether {to_text(s)} is a finite set")
    return found is TRUE


def cardinality(run: TlcRun, s: Any) -> int:
    """Like TLC, count the functions from one set to another without listing them."""
    if not isinstance(s, LazySet):
        return size(s)
    if not isinstance(s, FunctionSet):
        return size(frozenset(compare.each(s, Work(size=MAX_SET_SIZE))))
    count: int = cardinality(run, s.codomain) ** cardinality(run, s.domain)
    if count.bit_length() >= _WORD_BITS:
        run.departures[OVERFLOW] = None
    return count


def extreme(of: Callable[[Iterable[int]], int], s: frozenset[Any]) -> int:
    if not s:
        raise NoValue("the empty set has no maximum or minimum")
    # Python compares a number with no other value, so if the result is one, all elements are.
    found: int = as_number(of(s))
    return found


def permutations(s: frozenset[Value]) -> frozenset[Value]:
    return frozenset(function(zip(s, image, strict=True)) for image in itertools.permutations(s))


def merge(first: Value, second: Value) -> Value:
    """``first @@ second``."""
    new, old = as_entries(first), as_entries(second)
    if new and old:
        _require_comparable(next(iter(new)), next(iter(old)))
    return function({**old, **new})


def _require_comparable(one: Value, other: Value) -> None:
    """Raise Undecided for values of different types, such as a number and a string."""
    if type(one) is not type(other) and {type(one), type(other)} != {tuple, Function}:
        same(one, other)


def list_in_order(run: TlcRun, s: frozenset[Value]) -> Items:
    """``SetToSeq``.  Values of different types have no order."""
    elements = run.order.sorted(s)
    if len(elements) > 1 and type(elements[0]) is not type(elements[-1]):  # the order groups them by type
        for one, other in itertools.combinations({type(e): e for e in elements}.values(), 2):
            _require_comparable(one, other)
    return elements


# Folds


def _fold(op: Operator, value: Value, elements: Iterable[Value]) -> Value:
    for element in elements:
        value = op(element, value)
    return value


def fold_set(run: TlcRun, op: Operator, base: Value, s: frozenset[Value]) -> Value:
    return _fold(op, base, list_in_order(run, s))


def fold_on_set(run: TlcRun, op: Operator, base: Value, f: Entries, s: frozenset[Value]) -> Value:
    return _fold(op, base, [f[x] for x in list_in_order(run, s)])


def fold_function(run: TlcRun, op: Operator, base: Value, f: Entries) -> Value:
    return fold_on_set(run, op, base, f, frozenset(f))


def fold_left(op: Operator, value: Value, elements: Iterable[Value]) -> Value:
    for element in elements:
        value = op(value, element)
    return value


def fold_right(op: Operator, s: Items, base: Value) -> Value:
    return _fold(op, base, reversed(s))


def fold_bag(run: TlcRun, op: Operator, base: Value, bag: Bag) -> Value:
    copies = (element for element in list_in_order(run, frozenset(bag)) for _ in range(bag[element]))
    return fold_left(op, base, copies)


# Sequences


def sort_sequence(s: Items, before: Test) -> Items:
    """Insertion sort, as in TLC.  The method shows in the result if ``before`` is no strict total order."""
    result: list[Value] = []
    for element in s:
        position = len(result)
        while position and before(element, result[position - 1]):
            position -= 1
        result.insert(position, element)
    return tuple(result)


def _select(s: Items, positions: range, test: Test) -> int:
    """The first of the positions whose element passes the test; 0 if none does."""
    if positions and not all(0 < end <= len(s) for end in (positions[0], positions[-1])):
        raise NoValue(f"a position is outside a sequence of length {len(s)}")
    return next((i for i in positions if test(s[i - 1])), 0)


def select_first(s: Items, low: int, high: int, test: Test) -> int:
    return _select(s, range(low, high + 1), test)


def select_last(s: Items, low: int, high: int, test: Test) -> int:
    return _select(s, range(high, low - 1, -1), test)


def remove_first(s: Items, test: Test) -> Items:
    position = select_first(s, 1, len(s), test)
    return s[: position - 1] + s[position:] if position else s


def is_prefix(s: Any, t: Any) -> bool:
    if type(s) is type(t) is str:
        return bool(t.startswith(s))
    return len(as_sequence(s)) <= len(as_sequence(t)) and all(map(same, s, t))


def longest_common_prefix(sequences: frozenset[Any]) -> Value:
    if not sequences:
        raise NoValue("the empty set has no longest common prefix")
    prefix: Any = min(sequences, key=len)
    while not all(is_prefix(prefix, other) for other in sequences):
        prefix = prefix[:-1]
    found: Value = prefix
    return found


def all_subsequences(s: Items) -> frozenset[Value]:
    return frozenset(part for length in range(len(s) + 1) for part in itertools.combinations(s, length))


def replace_all(new: Any, old: Any, whole: Any) -> Any:
    """``ReplaceAllSubSeqs``, for three sequences or three strings."""
    if not type(new) is type(old) is type(whole) is str:
        new, old, whole = map(as_sequence, (new, old, whole))
    if old == whole:
        return new
    result, rest = whole[:0], whole
    while rest:
        if not is_prefix(old, rest):
            result, rest = result + rest[:1], rest[1:]
        elif old:
            result, rest = result + new, rest[len(old) :]
        else:  # the empty sequence occurs before each element
            result, rest = result + new + rest[:1], rest[1:]
    return result


def order_causally(run: TlcRun, log: Items, clock: Operator, _node: Operator, domain: Operator) -> Items:
    """``CausalOrder``.  An entry that happened before another has the smaller sum of times."""

    def total_time(entry: Value) -> int:
        times = clock(entry)
        return sum(as_entries(times)[node] for node in as_set(domain(times)))  # type: ignore[misc]

    run.departures[CAUSAL] = None
    return tuple(sorted(log, key=total_time))


# Bags


def is_bag(value: Any) -> bool:
    if not isinstance(value, tuple | Function):
        return False
    return all(type(count) is int and count > 0 for count in pairs(value).values())


def sub_bags(bag: Bag) -> frozenset[Value]:
    counts = [[(element, n) for n in range(most + 1)] for element, most in bag.items()]
    return frozenset(function((e, n) for e, n in row if n) for row in itertools.product(*counts))


def map_bag(op: Operator, bag: Bag) -> Value:
    images = Counter[Value]()
    for element, count in bag.items():
        images[op(element)] += count
    size(frozenset(images))  # raises Undecided if two images may be equal
    return function(images)


# Numbers and strings


def on_naturals(operator: Callable[..., int]) -> Callable[..., int]:
    """Refuse negative arguments, for which TLC's result depends on the size of its integers."""

    def call(*numbers: int) -> int:
        if min(numbers) < 0:
            raise Disputed(f"{min(numbers)} is not a natural number")
        return operator(*numbers)

    return call


binomial: Final = on_naturals(math.comb)


def shift_right(number: int, bits: int) -> int:
    if bits >= _WORD_BITS:
        raise Disputed(f"TLC shifts by {bits % _WORD_BITS} bits instead of {bits}")
    return number >> bits


def parse_number(text: str) -> int:
    if not _INTEGER.fullmatch(text):
        raise NoValue(f"atoi is applied to {to_text(text)}, which is not a number")
    return int(text)


def assert_true(condition: Value, message: Callable[[], Value]) -> bool:
    if condition is TRUE:
        return True
    try:
        text = f": {to_text(message())}"
    except Unlisted:
        text = ""
    raise AssertionFailed(f"Assert is false{text}")


def pick_successor(condition: Value) -> bool:
    if condition is not TRUE:
        raise Unlisted("PickSuccessor asks the user, which is not supported")
    return True
