r"""Keep the result of a loop, or of a definition, under the values that it reads.

A set of messages or a history changes in most steps, so the cache of a whole action misses.  But a guard
inside that action reads less, and meets the same values again and again:

    \E m \in inbox[p] : m.term > t        cache3(lambda: (S[2][p], t), lambda: any(...))

A cache that misses too often is taken out of the code.

The functions of some definitions keep their results, too (``remembering``).
"""

from collections.abc import Callable, Sequence
from functools import lru_cache
from operator import itemgetter
from typing import Any, Final

from tlaverify.kernel.rewrite import children, subterms
from tlaverify.kernel.shapes import is_variable
from tlaverify.kernel.term import Apply, Bind, Kind, Symbol, Term, is_builtin, is_builtin_of, ref
from tlaverify.models.evaluate.values import Function, Value, pairs
from tlaverify.models.states.compile.facts import TermProperties, function_of_range
from tlaverify.models.states.compile.lets import ON_STEPS
from tlaverify.models.states.compile.updates import bound_by, new_entry
from tlaverify.models.states.compile.views import CodeScope, Var
from tlaverify.models.states.problems import FAILURES
lazy from tlaverify.models.states.compile.expressions import TermCompiler

_MISSES_PER_REVIEW: Final = 2_000
_MIN_HITS_PER_MISS: Final = 0.5
"""A lookup costs about a third of a short loop."""
_MAX_RESULTS: Final = 16_000
_MAX_LISTED: Final = 100_000
"""The elements in all cached lists.  If each is a set of its own, they take about 60 MB."""

_MEMO_SIZE: Final = 1024


def with_cache(w: TermCompiler, term: Term, here: CodeScope, text: str) -> str:
    """Wrap the source of a term in a cache, if the term has a loop over a set that varies."""
    if not w.like_tlc or not w.facts.has_varying_loop(term) or w.facts.constant(term):
        return text
    if w.may_be_raw(term, here):
        return text
    return cache_by_inputs(w, term, here, text)


def cache_by_inputs(w: TermCompiler, term: Term, here: CodeScope, text: str, is_costly: bool = False) -> str:
    """Wrap source that reads no more than the term in a cache, if that is possible.

    is_costly  whether a hit saves so much that the key may take a loop of its own.
    """
    if w.facts.reads(term).after or w.facts.has_effects(term) or w.needs_infinite_search(term, here):
        return text
    outer = [here.bound[symbol] for symbol in term.free]
    if any(var.params or (var.delayed and not var.harmless) for var in outer):
        return text
    inputs = _Inputs(w, term, is_costly)
    if inputs.is_coarse and not is_costly:  # the cache by cells would record whole variables
        return text
    name = w.fresh("cache")
    parts = [_key_text(w, part, term, here) for part in inputs.found]
    for use, entry in inputs.observed.items():
        parts.append(f"{w.keep(_observe)}({w.value(entry.args[0], here)}, {new_entry(w, entry, use, here)})")
    key = ", ".join(parts)
    opening = f"{name}(lambda: ({key}), lambda: "

    def turn_off() -> None:
        w.names[name] = lambda _, compute: compute()  # for the code that is running now
        w.rewrite_functions(opening, "(")

    w.names[name] = _new_cache(turn_off)
    return f"{opening}{text})"


def _observe(function: Value, use: Callable[[Value], Value]) -> object:
    """What ``use`` makes of each entry of a function.  Where it fails, the entry stands for itself."""
    if not isinstance(function, tuple | Function):
        return None, function
    seen: list[object] = []
    for argument, entry in pairs(function).items():
        try:
            seen.append((argument, use(entry)))
        except FAILURES:
            seen.append((argument, None, entry))
    return frozenset(seen)


def _key_text(w: TermCompiler, part: Term, term: Term, here: CodeScope) -> str:
    """Many orders of the same events give one ``Range(history)``, which is the better key if it suffices."""
    is_variable = isinstance(part, Apply) and not part.args
    if is_variable and _find_uses(w.facts, part, term, set()) == {"range"}:
        return f"range_of({w.value(part, here)})"
    return w.value(part, here)


def _find_uses(facts: TermProperties, variable: Term, term: Term, seen: set[tuple[Term, Term]]) -> set[str]:
    """Whether the term reads the "range" of the variable, or its "value".  It skips the pairs in ``seen``."""
    if (variable, term) in seen or not variable.free <= term.free:
        return set()
    seen.add((variable, term))
    if variable in (term, function_of_range(term)):
        return {"value" if variable == term else "range"}
    inner = [(variable, part) for part in children(term)]
    if isinstance(term, Apply) and (definition := facts.definition(term)) is not None:
        passed = zip(definition.params, term.args, strict=True)
        inner = [
            (ref(param), definition.body) if arg == variable else (variable, arg) for param, arg in passed
        ]
        inner.append((variable, definition.body))
    return {use for pair in inner for use in _find_uses(facts, *pair, seen)}


class _Inputs:
    """Cheap terms whose values determine that of a given one.

    is_coarse  whether one of them is a function of the state of which the term may read only a part.
    observed   with ``observes``, uses such as ``role[p] = "dead"``, each with its ``role[p]``.  Their values
               for all p take the place of ``role``, so that other changes of a role cause no miss.
    """

    def __init__(self, w: TermCompiler, term: Term, observes: bool) -> None:
        self._observes = observes
        self.observed: dict[Term, Apply] = {}
        self._facts = w.facts
        self._variables, self._split = w.variables, w.split
        self._seen: set[tuple[Term, frozenset[Symbol]]] = set()
        self.found: dict[Term, None] = {}
        self.is_coarse = False
        self._visit(term, term.free)

    def _visit(self, term: Term, outer: frozenset[Symbol]) -> None:
        outer &= term.free
        if (term, outer) in self._seen or self._facts.constant(term):
            return
        self._seen.add((term, outer))
        if outer == term.free and self._is_path(term):
            self.found[term] = None
            return
        if self._observes and (entry := self._find_entry(term)) is not None:
            self.observed[term] = entry
            self._visit(entry.args[1], outer)
            return
        definition = self._facts.definition(term)
        is_opaque = definition is not None and (definition.recursive or not self._facts.by_value(definition))
        if is_opaque or is_builtin_of(term, ON_STEPS) or not outer.isdisjoint(bound_by(term)):
            self._add_whole(term, outer)
            return
        if is_builtin_of(term, ("APPLY", "DOMAIN")):
            self.is_coarse |= not self._facts.reads(term.args[0]).now.isdisjoint(self._split)
        if definition is not None:
            self._visit(definition.body, frozenset())
        for part in children(term):
            self._visit(part, outer)

    def _find_entry(self, term: Term) -> Apply | None:
        """The ``f[p]`` in a term such as ``f[p].role = "dead"``, if f is a variable."""
        while is_builtin_of(term, ("APPLY", "=")) and self._facts.definition(term) is None:
            first, second = term.args
            if term.op.name == "APPLY" and is_variable(first):
                return term
            if second.free or not self._facts.constant(second):
                return None
            term = first
        return None

    def _add_whole(self, term: Term, outer: frozenset[Symbol]) -> None:
        reads = self._facts.reads(term)
        self.is_coarse |= not reads.now.isdisjoint(self._split)
        self.found.update((ref(v), None) for v in self._variables if v in reads.now)
        self.found.update((ref(s), None) for s in sorted(outer, key=lambda s: s.name))

    def _is_path(self, term: Term) -> bool:
        """Whether the term is like ``inbox[p].first``."""
        if self._observes and is_builtin(term, "DOMAIN"):
            return self._is_path(term.args[0])
        if is_builtin(term, "APPLY"):
            function, argument = term.args
            return self._is_path(function) and (self._facts.constant(argument) or self._is_path(argument))
        return isinstance(term, Apply) and not term.args and term.op.kind in (Kind.VARIABLE, Kind.BOUND)


def _new_cache(turn_off: Callable[[], None]) -> Callable[..., Any]:
    results: dict[object, Any] = {}
    hits = misses = listed = 0

    def look_up(inputs: Callable[[], object], compute: Callable[[], Any]) -> Any:
        nonlocal hits, misses, listed
        try:
            found = results.get(key := inputs())
        except FAILURES:  # the term may not need the input that has no value
            key = found = None
        if found is not None:
            hits += 1
            return found
        misses += 1
        if misses == _MISSES_PER_REVIEW:
            if hits < _MIN_HITS_PER_MISS * misses:
                turn_off()
            if len(results) >= _MAX_RESULTS:
                results.clear()
            hits = misses = 0
        found = compute()
        if type(found) is list:
            listed += len(found)
            if listed > _MAX_LISTED:
                results.clear()
                listed = len(found)
        if key is not None:
            results[key] = found
        return found

    return look_up


def remembering(
    w: TermCompiler, plain: Callable[..., Any], body: Term, params: Sequence[Var]
) -> Callable[..., Any]:
    """The function of a definition, with a memo table if its calls are likely to be slow and to repeat.

    Such are an operator like ``Quorums(S)``, and a state function like those of a refinement mapping.
    """
    facts, reads = w.facts, w.facts.reads(body)
    if reads.after or facts.reads_run(body) or any(v.delayed or v.raw for v in params):
        return plain
    if not reads.now:
        return lru_cache(_MEMO_SIZE)(plain) if _lists_subsets(body) else plain
    if params or not w.like_tlc or facts.formula(body) or facts.lazy(body):
        return plain
    if facts.random(body) or facts.enumerates_infinite(body):
        return plain
    if not facts.has_binder(body):
        return plain
    if w.tracked:
        return _once_per_state(plain)
    return _by_values(plain, [i for i, v in enumerate(w.variables) if v in reads.now])


def _once_per_state(function: Callable[[Any], Any]) -> Callable[[Any], Any]:
    """A tracked state lasts for one evaluation, so it has recorded the reads of the first call."""

    def call(state: dict[object, Any]) -> Any:
        if function not in state:
            state[function] = function(state)
        return state[function]

    return call


def _by_values(function: Callable[[Any], Any], read: Sequence[int]) -> Callable[[Any], Any]:
    known: dict[object, Any] = {}
    values_of, is_single = itemgetter(*read), len(read) == 1

    def call(state: Any) -> Any:
        values = values_of(state)
        # A stored sequence is one object, and hashing it would visit all its items.
        key = (None, id(values)) if is_single and type(values) is tuple else values
        entry = known.get(key)
        if entry is None:
            if len(known) >= _MEMO_SIZE:
                known.clear()
            entry = known[key] = function(state), values  # this keeps the id valid
        return entry[0]

    return call


def _lists_subsets(term: Term) -> bool:
    """Whether a variable of the term ranges over all subsets of a set, which is slow to evaluate."""
    binders_ = (t for t in subterms(term) if isinstance(t, Bind))
    return any(is_builtin(b.domain, "SUBSET") for t in binders_ for b in t.bounds)
