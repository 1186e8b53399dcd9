"""Operators of the standard modules that have their own implementation, because their TLA+ definitions are
slow or not executable.

``NATIVE[module, name]`` gives the text of an application, as the rules in ``operators.py`` do.  ``library``
has the functions that this text calls.
"""

from __future__ import annotations

import functools
import itertools
from collections.abc import Callable, Iterable, Iterator
from typing import TYPE_CHECKING, Any, Final, TypeAlias

from tlaverify.evaluate.compare import size_of
from tlaverify.evaluate.values import Boolean, Order, Unlisted, Value, function, pairs, to_text
from tlaverify.kernel.term import Lambda, Term
from tlaverify.states.compile.views import Here, Var

if TYPE_CHECKING:
    from tlaverify.states.compile.expressions import Expressions

Rule: TypeAlias = "Callable[[Expressions, tuple[Term, ...], Here], str]"


def _calls(name: str) -> Rule:
    """A rule that calls a function of ``library``.  Arguments that are operators become Python functions."""

    def rule(w: Expressions, args: tuple[Term, ...], here: Here) -> str:
        return f"{name}({', '.join(_argument(w, a, here) for a in args)})"

    return rule


def _argument(w: Expressions, term: Term, here: Here) -> str:
    if not isinstance(term, Lambda):
        return w.value(term, here)
    names = [w.fresh("x") for _ in term.params]
    inner = here.binding({p: Var(n) for p, n in zip(term.params, names, strict=True)})
    write = w.truth if w.facts.formula(term.body) else w.value
    return f"lambda {', '.join(names)}: {write(term.body, inner)}"


def _finite(w: Expressions, args: tuple[Term, ...], here: Here) -> str:
    return f"is_finite({w.raw(args[0], here)})"


def _differs(what: str) -> Rule:
    """A rule for operators whose value differs between runs of TLC."""

    def rule(w: Expressions, args: tuple[Term, ...], here: Here) -> str:
        return f"fail({what + ' depends on the run of TLC'!r})"

    return rule


NATIVE: Final[dict[tuple[str, str], Rule]] = {
    ("FiniteSets", "IsFiniteSet"): _finite,
    ("FiniteSets", "Cardinality"): _calls("size"),
    ("TLC", ":>"): _calls("single"),
    ("TLC", "@@"): _calls("merged"),
    ("TLC", "Assert"): lambda w, a, h: f"(TRUE if {w.truth(a[0], h)} else fail('Assert is false'))",
    ("TLC", "JavaTime"): _differs("JavaTime"),
    ("TLC", "TLCGet"): _differs("TLCGet"),
    ("TLC", "RandomElement"): _differs("RandomElement"),
    ("TLC", "ToString"): _calls("to_string"),
    ("TLC", "Permutations"): _calls("permutations"),
    ("TLC", "SortSeq"): _calls("sort_seq"),
    ("Sequences", "SelectSeq"): _calls("select_seq"),
    ("FiniteSetsExt", "Max"): _calls("largest"),
    ("FiniteSetsExt", "Min"): _calls("least"),
    ("SequencesExt", "SetToSeq"): _calls("set_to_seq"),
    ("SequencesExt", "SetToSeqs"): _calls("set_to_seqs"),
    ("Bags", "SubBag"): _calls("sub_bag"),
}


AS_IN_TLC: Final[dict[tuple[str, str], tuple[Rule, str]]] = {
    ("BagsExt", "FoldBag"): (
        _calls("fold_bag"), "FoldBag calls its operator as TLC does, not as it is defined"
    ),
    ("TLC", "RandomElement"): (_calls("some_element"), "RandomElement gives the elements that were tried"),
}
"""Operators for which TLC computes another value than their definition, and that as a condition in words.

TLC's FoldBag gives the value so far as the first argument, the definition gives it as the second one
(CommunityModules, ``BagsExt.java`` and ``BagsExt.tla``).
"""


def _set(s: Any) -> frozenset[Value]:
    if type(s) is not frozenset:
        raise Unlisted(f"{to_text(s)} is no finite set")
    return s


def _merged(f: Any, g: Any) -> Value:
    return function({**pairs(g), **pairs(f)})


def _permutations(s: Any) -> frozenset[Value]:
    items = tuple(_set(s))
    return frozenset(function(zip(items, p, strict=True)) for p in itertools.permutations(items))


def _holds(value: Any) -> bool:
    """Convert the result of a TLA+ operator, a Python or TLA+ Boolean, to a Python Boolean."""
    return value.value if type(value) is Boolean else bool(value)


def _sort_seq(s: Any, before: Callable[[Value, Value], Any]) -> Value:
    def compare(a: Value, b: Value) -> int:
        return -1 if _holds(before(a, b)) else _holds(before(b, a))

    return tuple(sorted(s, key=functools.cmp_to_key(compare)))


def _select_seq(s: Any, test: Callable[[Value], Any]) -> Value:
    return tuple([e for e in s if _holds(test(e))])


def _extreme(of: Callable[[Iterable[int]], int]) -> Callable[[Any], int]:
    def call(s: Any) -> int:
        if not _set(s):
            raise Unlisted("the empty set has no maximum or minimum")
        return of(s)

    return call


def _sub_bag(bag: Any) -> frozenset[Value]:
    counts = [[(e, n) for n in range(most + 1)] for e, most in pairs(bag).items() if isinstance(most, int)]
    return frozenset(function((e, n) for e, n in row if n) for row in itertools.product(*counts))


def _copies(bag: Any, order: Order) -> Iterator[Value]:
    """The elements of a bag, each as often as it occurs."""
    counts = pairs(bag)
    for element in order.sorted(frozenset(counts)):
        if isinstance(count := counts[element], int):
            yield from itertools.repeat(element, count)


def library(order: Order) -> dict[str, Any]:
    """The functions that the rules call, by name."""
    return {
        "is_finite": lambda s: size_of(s) is not None,
        "single": lambda k, v: function({k: v}), "merged": _merged,
        "to_string": lambda v: v if type(v) is str else to_text(v), "permutations": _permutations,
        "sort_seq": _sort_seq, "select_seq": _select_seq, "largest": _extreme(max), "least": _extreme(min),
        "set_to_seq": lambda s: tuple(order.sorted(_set(s))),
        "set_to_seqs": lambda s: frozenset(itertools.permutations(_set(s))), "sub_bag": _sub_bag,
        "some_element": lambda s: order.sorted(_set(s))[len(s) // 2],
        "fold_bag": lambda op, base, bag: functools.reduce(op, _copies(bag, order), base),
    }

