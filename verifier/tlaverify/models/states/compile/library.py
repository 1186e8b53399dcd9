"""Native implementations of standard operators whose TLA+ definitions are slow or not executable.

``NATIVE[module, name]`` returns the Python source of a call, like the rules in ``operators.py``.  ``library``
has the functions that this text calls.
"""

from __future__ import annotations

import functools
import itertools
import math
from collections.abc import Callable, Iterable, Iterator
from random import Random
from typing import TYPE_CHECKING, Any, Final, TypeAlias

from tlaverify.kernel.term import Lambda, Str, Term, is_builtin
from tlaverify.models.evaluate.compare import size_of
from tlaverify.models.evaluate.lazy import Interval
from tlaverify.models.evaluate.values import (
    Boolean,
    Function,
    NoValue,
    Order,
    Undecided,
    Unlisted,
    Value,
    boolean,
    function,
    pairs,
    to_text,
)
from tlaverify.models.states.compile import graphs
from tlaverify.models.states.compile.draw import number_elements
from tlaverify.models.states.compile.equality import MAX_SET_SIZE
from tlaverify.models.states.compile.views import CodeScope, Var
from tlaverify.models.states.problems import PRINTED, SAMPLED, AssertionFailed, NotExplored
from tlaverify.models.systems.unfold import unfold_head

if TYPE_CHECKING:
    from tlaverify.models.states.compile.expressions import TermCompiler

_MAX_OUTCOMES: Final = 100_000
"""The number of combinations of random elements that are tried for one step."""
_SAMPLES: Final = 10
"""The number of combinations that are drawn if there are more."""

Rule: TypeAlias = "Callable[[TermCompiler, tuple[Term, ...], CodeScope], str]"


def _calls(name: str) -> Rule:
    """A rule that calls a function of ``library``.  Arguments that are operators become Python functions."""

    def rule(w: TermCompiler, args: tuple[Term, ...], here: CodeScope) -> str:
        return f"{name}({', '.join(_argument(w, a, here) for a in args)})"

    return rule


def _argument(w: TermCompiler, term: Term, here: CodeScope) -> str:
    if not isinstance(term, Lambda):
        return w.value(term, here)
    names = [w.fresh("x") for _ in term.params]
    inner = here.binding({p: Var(n) for p, n in zip(term.params, names, strict=True)})
    write = w.truth if w.facts.formula(term.body) else w.value
    return f"lambda {', '.join(names)}: {write(term.body, inner)}"


def _finite(w: TermCompiler, args: tuple[Term, ...], here: CodeScope) -> str:
    return f"is_finite({w.raw(args[0], here)})"


def _cardinality(w: TermCompiler, args: tuple[Term, ...], here: CodeScope) -> str:
    """Like TLC, count the functions from one set to another without listing them."""
    if not is_builtin(args[0], "[->]"):
        return _calls("size")(w, args, here)
    source, target = (_cardinality(w, (part,), here) for part in args[0].args)
    return f"sized({target} ** {source})"


def _unlisted(w: TermCompiler, term: Term, here: CodeScope) -> str:
    """The set of a random choice.  Like TLC, do not list it, because it is often far too large."""
    whole = unfold_head(term, w.facts.definitions)
    if is_builtin(whole, "..") and w.facts.definition(whole) is None:
        return f"Interval({', '.join(f'+{w.value(bound, here)}' for bound in whole.args)})"
    return w.raw(term, here)


def _random_element(w: TermCompiler, args: tuple[Term, ...], here: CodeScope) -> str:
    return f"dice.roll({_unlisted(w, args[0], here)})"


def _random_subset(w: TermCompiler, args: tuple[Term, ...], here: CodeScope) -> str:
    return f"dice.subset({w.value(args[0], here)}, {_unlisted(w, args[1], here)})"


def _assert(w: TermCompiler, args: tuple[Term, ...], here: CodeScope) -> str:
    return f"(TRUE if {w.truth(args[0], here)} else asserted(lambda: {w.value(args[1], here)}))"


def _nondeterministic(what: str) -> Rule:
    """A rule for operators whose value differs between runs of TLC."""

    def rule(w: TermCompiler, args: tuple[Term, ...], here: CodeScope) -> str:
        return f"fail({what + ' depends on the run of TLC'!r})"

    return rule


def _evaluated(w: TermCompiler, term: Term, here: CodeScope) -> str:
    """An expression that is True, after it has met the errors that TLC meets when it prints the term."""
    if not w.like_tlc or w.is_infinite(term, here):
        return "True"
    try:
        return f"evaluated(lambda: {w.value(term, here)})"
    except NotExplored:
        return "True"


def _print(w: TermCompiler, args: tuple[Term, ...], here: CodeScope) -> str:
    return f"({_evaluated(w, args[0], here)} and {w.value(args[1], here)})"


def _print_true(w: TermCompiler, args: tuple[Term, ...], here: CodeScope) -> str:
    return _evaluated(w, args[-1], here)


def _tlc_get(w: TermCompiler, args: tuple[Term, ...], here: CodeScope) -> str:
    other = _nondeterministic("TLCGet")(w, args, here)
    return f"({other} if level is None else level)" if args == (Str("level"),) else other


NATIVE: Final[dict[tuple[str, str], Rule]] = {
    ("FiniteSets", "IsFiniteSet"): _finite,
    ("FiniteSets", "Cardinality"): _cardinality,
    ("TLC", ":>"): _calls("single"),
    ("TLC", "@@"): _calls("merged"),
    ("TLC", "Assert"): _assert,
    ("TLC", "Print"): _print,
    ("TLC", "PrintT"): _print_true,
    ("TLC", "TLCSet"): _print_true,
    ("TLC", "JavaTime"): _nondeterministic("JavaTime"),
    ("TLC", "TLCGet"): _tlc_get,
    ("TLC", "RandomElement"): _nondeterministic("RandomElement"),
    ("TLC", "ToString"): _calls("to_string"),
    ("TLC", "Permutations"): _calls("permutations"),
    ("TLC", "SortSeq"): _calls("sort_seq"),
    ("Sequences", "SelectSeq"): _calls("select_seq"),
    ("FiniteSetsExt", "Max"): _calls("largest"),
    ("FiniteSetsExt", "Min"): _calls("least"),
    ("SequencesExt", "SetToSeq"): _calls("set_to_seq"),
    ("SequencesExt", "SetToSeqs"): _calls("set_to_seqs"),
    ("Bags", "SubBag"): _calls("sub_bag"),
    **{
        (module, operator): _calls(name)
        for module in ("Graphs", "UndirectedGraphs")
        for operator, name in (("AreConnectedIn", "connected"), ("SimplePath", "simple_paths"))
    },
    ("UndirectedGraphs", "ConnectedComponents"): _calls("components"),
}


_FOLD_ORDER: Final = "folds take the elements in TLC's order"
_WHOLE_SEQUENCE: Final = "SelectInSubSeq counts from the start of the whole sequence, as in TLC"

AS_IN_TLC: Final[dict[tuple[str, str], tuple[Rule, str]]] = {
    ("Bags", "IsABag"): (_calls("is_bag"), "IsABag is false for all but functions to numbers, as in TLC"),
    ("BagsExt", "FoldBag"): (
        _calls("fold_bag"),
        "FoldBag calls its operator as TLC does, not as it is defined",
    ),
    ("TLC", "RandomElement"): (_random_element, "RandomElement gives the elements that were tried"),
    ("Randomization", "RandomSubset"): (_random_subset, "RandomSubset gives the sets that were tried"),
    ("Randomization", "RandomSetOfSubsets"): (
        _calls("dice.subsets"),
        "RandomSetOfSubsets gives the sets that were tried",
    ),
    ("FiniteSetsExt", "FoldSet"): (_calls("fold_set"), _FOLD_ORDER),
    ("Functions", "FoldFunctionOnSet"): (_calls("fold_function"), _FOLD_ORDER),
    ("SequencesExt", "SelectInSubSeq"): (_calls("select_in_part"), _WHOLE_SEQUENCE),
    ("SequencesExt", "SelectLastInSubSeq"): (_calls("select_last_in_part"), _WHOLE_SEQUENCE),
}
"""Operators for which TLC deviates from the TLA+ definition, each with a description of the deviation.

``docs/from-tlc.md`` has the table of these differences, with their sources.
"""


def _set(s: Any) -> frozenset[Value]:
    if type(s) is not frozenset:
        raise Unlisted(f"{to_text(s)} is not a finite set")
    return s


def _merged(f: Any, g: Any) -> Value:
    return function({**pairs(g), **pairs(f)})


def _permutations(s: Any) -> frozenset[Value]:
    items = tuple(_set(s))
    return frozenset(function(zip(items, p, strict=True)) for p in itertools.permutations(items))


def _to_bool(value: Any) -> bool:
    """Convert the result of a TLA+ operator, a Python or TLA+ Boolean, to a Python Boolean."""
    return value.value if type(value) is Boolean else bool(value)


def _sort_seq(s: Any, before: Callable[[Value, Value], Any]) -> Value:
    def compare(a: Value, b: Value) -> int:
        return -1 if _to_bool(before(a, b)) else _to_bool(before(b, a))

    return tuple(sorted(s, key=functools.cmp_to_key(compare)))


def _select_seq(s: Any, test: Callable[[Value], Any]) -> Value:
    return tuple([e for e in s if _to_bool(test(e))])


def _extreme(of: Callable[[Iterable[int]], int]) -> Callable[[Any], int]:
    def call(s: Any) -> int:
        if not _set(s):
            raise NoValue("the empty set has no maximum or minimum")
        return of(s)

    return call


def _sub_bag(bag: Any) -> frozenset[Value]:
    counts = [[(e, n) for n in range(most + 1)] for e, most in pairs(bag).items() if isinstance(most, int)]
    return frozenset(function((e, n) for e, n in row if n) for row in itertools.product(*counts))


def _is_bag(value: Any) -> bool:
    if not isinstance(value, tuple | Function):
        return False
    return all(type(count) is int and count > 0 for count in pairs(value).values())


def _copies(bag: Any, order: Order) -> Iterator[Value]:
    """The elements of a bag, each as often as it occurs."""
    counts = pairs(bag)
    for element in order.sorted(frozenset(counts)):
        if isinstance(count := counts[element], int):
            yield from itertools.repeat(element, count)


def _fold(op: Callable[[Value, Value], Any], value: Value, elements: Iterable[Value]) -> Value:
    for element in elements:
        result = op(element, value)
        value = boolean(result) if type(result) is bool else result
    return value


def _select(s: Any, indices: range, test: Callable[[Value], Any]) -> int:
    """The first of the indices whose element passes the test; 0 if none does."""
    return next((i for i in indices if _to_bool(test(pairs(s)[i]))), 0)


def _has_one_text(value: Value) -> bool:
    """Whether TLC prints the value in one way only.  It may print ``{1, 2}`` as ``1..2``, for example."""
    if isinstance(value, tuple):
        return all(map(_has_one_text, value))
    return not isinstance(value, frozenset | Function)


def _evaluate(find: Callable[[], Any]) -> bool:
    """Raise the error of an undefined value, but none for a value such as JavaTime, which only TLC knows."""
    try:
        find()
    except (NoValue, Undecided):
        raise
    except Unlisted:
        pass
    return True


def _asserted(message: Callable[[], Value]) -> None:
    try:
        text = f": {to_text(message())}"
    except Unlisted:
        text = ""
    raise AssertionFailed(f"Assert is false{text}")


class RandomChoices:
    """Supplies random values: the middle one of all outcomes, or each in turn under ``all_outcomes``."""

    def __init__(self, order: Order, departures: dict[str, None]) -> None:
        self._order, self._departures = order, departures
        self._planned: list[int] | None = None
        self._sizes: list[int] = []
        self._chance: Random | None = None

    def _pick(self, count: int) -> int:
        """The number of one of ``count`` outcomes."""
        if self._chance is not None:
            return self._chance.randrange(count)
        if self._planned is None:
            return count // 2
        self._sizes.append(count)
        if len(self._planned) < len(self._sizes):
            self._planned.append(0)
        return self._planned[len(self._sizes) - 1] % count

    def roll(self, s: Any) -> Value:
        """``RandomElement(s)``."""
        whole = number_elements(s, self._order)
        if not whole.size:
            raise NoValue("RandomElement of the empty set")
        return whole.element(self._pick(whole.size))

    def subset(self, size: int, s: Any) -> frozenset[Value]:
        """``RandomSubset(size, s)``.  TLC gives the whole set if it is too small."""
        whole = number_elements(s, self._order)
        size = min(size, whole.size)
        if size > MAX_SET_SIZE:
            raise Unlisted("RandomSubset asks for too many elements")
        # The first test saves the second one from calculating with huge numbers.
        if (whole.size > _MAX_OUTCOMES and 0 < size < whole.size) or (
            math.comb(whole.size, size) > _MAX_OUTCOMES
        ):
            self._departures[SAMPLED] = None
            return whole.draw(size)
        chosen, start = [], 0
        for missing in range(size, 0, -1):
            start += self._pick(whole.size - start - missing + 1) + 1
            chosen.append(whole.element(start - 1))
        return frozenset(chosen)

    def subsets(self, most: int, average: int, s: Any) -> frozenset[Value]:
        """``RandomSetOfSubsets(most, average, s)``.  TLC draws ``most`` subsets, which may be equal."""
        elements = self._order.sorted(_set(s))
        if not 0 <= average <= len(elements) or not 0 <= most <= 2 ** len(elements):
            raise NoValue("RandomSetOfSubsets asks for more than the set has")
        if average in (0, len(elements)):
            return frozenset(frozenset(elements[:average]) for _ in range(most))
        if 2 ** (most * len(elements)) > _MAX_OUTCOMES:
            raise Unlisted("RandomSetOfSubsets has too many outcomes")
        return frozenset(frozenset(e for e in elements if self._pick(2)) for _ in range(most))

    def all_outcomes(self, generator: Callable[[Any], Iterator[Any]]) -> Callable[[Any], Iterator[Any]]:
        """A generator that runs ``generator`` once for each sequence of rolls, or for some of too many."""

        def outcomes(state: Any) -> Iterator[Any]:
            planned: list[int] = []
            try:
                for _ in range(_MAX_OUTCOMES):
                    self._planned, self._sizes = planned, []
                    yield from generator(state)
                    if math.prod(self._sizes) > _MAX_OUTCOMES:
                        break
                    del planned[len(self._sizes) :]
                    while planned and planned[-1] + 1 >= self._sizes[len(planned) - 1]:
                        planned.pop()
                    if not planned:
                        return
                    planned[-1] += 1
                self._departures[SAMPLED] = None
                self._chance = Random(0)  # a state must have the same successors each time
                for _ in range(_SAMPLES):
                    yield from generator(state)
            finally:
                self._planned = self._chance = None

        return outcomes


def library(order: Order, departures: dict[str, None]) -> dict[str, Any]:
    """The functions that the rules call, by name.  They add to ``departures`` where TLC may differ."""

    registers: dict[tuple[Value, Value], Value] = {}

    def register(name: Value, field: Value) -> Value:
        if (name, field) not in registers:
            raise Unlisted("TLCGet depends on the run of TLC")
        return registers[name, field]

    def to_string(value: Value) -> str:
        if not _has_one_text(value):
            departures[PRINTED] = None
        return to_text(value)

    return {
        "is_finite": lambda s: size_of(s) is not None,
        "single": lambda k, v: function({k: v}),
        "merged": _merged,
        "to_string": to_string,
        "permutations": _permutations,
        "sort_seq": _sort_seq,
        "select_seq": _select_seq,
        "largest": _extreme(max),
        "least": _extreme(min),
        "set_to_seq": lambda s: tuple(order.sorted(_set(s))),
        "set_to_seqs": lambda s: frozenset(itertools.permutations(_set(s))),
        "sub_bag": _sub_bag,
        "is_bag": _is_bag,
        "level": None,
        "registers": registers,
        "register": register,
        "Interval": Interval,
        "dice": RandomChoices(order, departures),
        "asserted": _asserted,
        "evaluated": _evaluate,
        "connected": graphs.connected,
        "simple_paths": graphs.simple_paths,
        "components": graphs.components,
        "fold_set": lambda op, base, s: _fold(op, base, order.sorted(_set(s))),
        "fold_function": lambda op, base, f, s: _fold(
            op, base, map(pairs(f).__getitem__, order.sorted(_set(s)))
        ),
        "select_in_part": lambda s, low, high, test: _select(s, range(low, high + 1), test),
        "select_last_in_part": lambda s, low, high, test: _select(s, range(high, low - 1, -1), test),
        "fold_bag": lambda op, base, bag: _fold(lambda e, v: op(v, e), base, _copies(bag, order)),
    }
