r"""Skip the elements for which a loop's first conditions are known to be false.

A set of messages is new in most states, but its elements are not:

    \E m \in msgs : m.type = "ack" /\ m.to = p /\ m.term = term[p]

The first two conjuncts read no variable.  They are evaluated once for each m and p, and a difference of sets
then removes the rejected messages.  The loop evaluates its whole body for the others, so it has the same
result and meets the same errors.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from itertools import islice, takewhile
from typing import Any, Final

from tlaverify.kernel.binders import open_first
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import (
    Bind,
    Binder,
    Let,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.compile import lets
from tlaverify.models.states.compile.facts import NOTHING
from tlaverify.models.states.compile.views import CodeScope, StateView, Var
from tlaverify.models.states.problems import FAILURES
from tlaverify.models.systems.unfold import unfold_call
lazy from tlaverify.models.states.compile.expressions import TermCompiler

type _Inputs = tuple[Value, ...]

_TESTS_PER_REVIEW: Final = 10_000
"""This bounds the memory of a sieve to about a megabyte."""
_MAX_TESTS_PER_CALL: Final = 1
"""A sieve that meets more new elements is turned off, because its tables cost more than they save."""


def sift_domain(w: TermCompiler, term: Bind, here: CodeScope) -> str | None:
    """The source of the elements that the binder must visit, in order; None if no condition excludes any."""
    if not _has_varying_set(w, term, here):
        return None

    def is_usable(condition: Term) -> bool:
        # In an action, TLC also meets the errors after a true disjunct.
        return _is_fixed(w, condition, term, here) and not w.has_branches(condition)

    guard = conjunction([*takewhile(is_usable, _conditions(w, term))])
    if _is_about_positions(guard, term) or term.bounds[0].symbol not in guard.free:
        return None
    sieve, arguments = _write_sieve(w, guard, term, here)
    return f"{w.keep(sieve.candidates)}({arguments})"


def decide_by_sieve(w: TermCompiler, term: Bind, here: CodeScope, exhaustive: bool = False) -> str | None:
    r"""The source of a quantifier or filter whose whole body reads no variable; None for other terms.

    exhaustive  whether ``\E`` goes on after a witness, as in an action.
    """
    if term.binder not in (Binder.FILTER, Binder.EXISTS, Binder.FORALL):
        return None
    if not _has_varying_set(w, term, here) or not _is_fixed(w, term.body, term, here):
        return None
    if _is_about_positions(term.body, term):
        return None
    wanted = builtin("~", term.body) if term.binder is Binder.FORALL else term.body
    sieve, arguments = _write_sieve(w, wanted, term, here)
    needs_all = term.binder is Binder.FILTER or (exhaustive and term.binder is Binder.EXISTS)
    found = f"{w.keep(sieve.select)}({arguments}, {None if needs_all else 1})"
    if term.binder is Binder.FILTER:
        return found
    return f"(not {found})" if term.binder is Binder.FORALL else f"(not not {found})"


def _has_varying_set(w: TermCompiler, term: Bind, here: CodeScope) -> bool:
    domain = term.bounds[0].domain
    if not w.like_tlc or len(term.bounds) > 1 or domain is None or w.facts.constant(domain):
        return False
    return not (is_builtin(domain, "..") or w.may_be_raw(domain, here) or w.needs_infinite_search(term, here))


def _is_about_positions(condition: Term, term: Bind) -> bool:
    """Whether the elements are probably positions in a sequence: no field of one is read."""
    element = ref(term.bounds[0].symbol)
    reads_field = any(is_builtin(part, "APPLY") and part.args[0] == element for part in subterms(condition))
    return not reads_field and is_builtin(term.bounds[0].domain, "DOMAIN")


def _write_sieve(w: TermCompiler, condition: Term, term: Bind, here: CodeScope) -> tuple[_Sieve, str]:
    """A sieve for the binder's variable, and the source of the set and of the condition's other inputs."""
    element, domain = term.bounds[0].symbol, term.domains[0]
    inputs = {s: var for s, var in here.bound.items() if s in condition.free and s != element}
    params = {s: var.named(w.fresh("p")) for s, var in {**inputs, element: Var("")}.items()}
    test, head = w.fresh("d"), ", ".join(var.text for var in params.values())
    text = w.truth(condition, CodeScope(StateView({}, "None"), None, params))
    sieve = _Sieve(w.define(test, f"def {test}({head}):\n return step() or {text}\n"), w.names["each"])
    return sieve, f"{w.value(domain, here)}, ({''.join(f'{var.text}, ' for var in inputs.values())})"


def _conditions(w: TermCompiler, term: Bind) -> Iterator[Term]:
    """The formulas that are evaluated first, and without which an element has no effect."""
    if term.binder in (Binder.EXISTS, Binder.FILTER):
        yield from _unfold_conjuncts(w, term.body)
    elif term.binder is Binder.FORALL and is_builtin(term.body, "=>"):
        yield from _unfold_conjuncts(w, term.body.args[0])


def _unfold_conjuncts(w: TermCompiler, formula: Term) -> Iterator[Term]:
    if (body := unfold_call(formula, w.facts.definitions)) is not None:
        yield from _unfold_conjuncts(w, body)
    elif isinstance(formula, Let) and not formula.defs[0].recursive:
        yield from _unfold_conjuncts(w, lets.inline(*open_first(formula)))
    elif is_builtin(formula, "/\\"):
        for part in formula.args:
            yield from _unfold_conjuncts(w, part)
    else:
        yield formula


def _is_fixed(w: TermCompiler, condition: Term, term: Bind, here: CodeScope) -> bool:
    """Whether the values of its bound variables determine the condition, and it may be evaluated in vain."""
    inside = here.binding({term.bounds[0].symbol: Var("")})
    if w.facts.reads(condition) != NOTHING or any(inside.bound[symbol].delayed for symbol in condition.free):
        return False
    if w.facts.has_varying_loop(condition):
        return False  # it may take very long for an element that the loop never reaches
    if any(is_builtin_of(part, lets.ON_STEPS) for part in w.facts.all_of(condition)):
        return False
    return w.is_harmless(condition, inside)


class _Sieve:
    """The results of ``test(*inputs, element)``.  ``each`` lists a set in order."""

    __slots__ = ("_calls", "_each", "_is_on", "_tables", "_test", "_tests")

    def __init__(self, test: Callable[..., bool], each: Callable[[Any], Iterable[Value]]) -> None:
        self._test, self._each = test, each
        self._tables: defaultdict[_Inputs, tuple[set[Value], set[Value]]] = defaultdict(
            lambda: (set(), set())
        )
        self._calls = self._tests = 0
        self._is_on = True

    def candidates(self, elements: Any, inputs: _Inputs) -> Iterable[Value]:
        """The elements in order, without some that fail the test."""
        if self._is_on:
            try:
                elements = self.select(elements, inputs, None)
            except FAILURES:  # the loop reports the error if it gets that far
                self._is_on = False
            else:
                if len(elements) < 2:
                    return elements  # type: ignore[no-any-return]
        return self._each(elements)

    def select(self, elements: Any, inputs: _Inputs, enough: int | None) -> frozenset[Value]:
        """The elements that pass the test, or at least ``enough`` of them.  It fails as a loop would."""
        if type(elements) is frozenset and self._is_on:
            if not elements:
                return elements
            self._calls += 1
            rejected, accepted = self._tables[inputs]
            left: frozenset[Value] = elements - rejected
            if left <= accepted:
                return left
            if self._learn(left - accepted, inputs):
                return left - rejected
        return frozenset(islice(filter(partial(self._test, *inputs), self._each(elements)), enough))

    def _learn(self, new: frozenset[Value], inputs: _Inputs) -> bool:
        """Test new elements.  Returns whether all of them have a result."""
        rejected, accepted = self._tables[inputs]
        try:
            for element in new:
                (accepted if self._test(*inputs, element) else rejected).add(element)
        except FAILURES:
            self._is_on = False
            return False
        self._tests += len(new)
        if self._tests >= _TESTS_PER_REVIEW:
            self._is_on = self._tests < _MAX_TESTS_PER_CALL * self._calls
            self._calls = self._tests = 0
            self._tables.clear()
        return True
