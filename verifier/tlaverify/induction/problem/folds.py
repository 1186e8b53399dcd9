r"""Read a recursive operator as a fold: a value for the empty collection, and a step for each element.

    Bytes(q) == IF Len(q) > 0 THEN Bytes(Tail(q)) + q[1].size ELSE 0      base 0, step VALUE + ELEMENT.size

The parts of the definition are evaluated on a sample collection, so their spelling does not matter.  Nothing
here is trusted: ``graph/facts`` states what follows as theorems with proofs.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import lru_cache, partial
from itertools import product
from typing import Final, Literal, TypeAlias

from msgspec import Struct

from tlaverify.encodings.sum_definitions import find_summand
from tlaverify.induction.problem.sites import Site, find_sites
from tlaverify.kernel.binders import instantiate, open_bind, placeholder
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import (
    beta,
    children,
    conjuncts,
    expand_call,
    map_children,
    replace_terms,
    substitute,
    subterms,
)
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Lambda,
    Num,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.models.evaluate.evaluate import Interpretation, evaluate
from tlaverify.models.evaluate.values import FALSE, TRUE, Boolean
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.obligations.recursion.facts import is_recursive_function

Collection: TypeAlias = Literal["set", "number", "sequence"]
_Definitions: TypeAlias = Mapping[Symbol, Definition]

ELEMENT: Final = placeholder("element$")
VALUE: Final = placeholder("value$")
"""In a step: the element or the number, and the value for the other elements."""
FOLD_LEFT: Final = "SequencesExt", "FoldLeft"
_REST: Final = placeholder("rest$")
_MARKS: Final = (101, 102, 103)
"""The elements of the samples.  No length and no index has these values."""
_SAMPLES: Final[dict[Collection, tuple[Term, Term]]] = {
    "set": (builtin("{}"), builtin("{}", *map(Num, _MARKS))),
    "sequence": (builtin("<<>>"), builtin("<<>>", *map(Num, _MARKS))),
    "number": (Num(0), Num(_MARKS[-1])),
}
_REMOVED: Final[dict[object, int]] = {
    **{frozenset(_MARKS) - {mark}: mark for mark in _MARKS},
    _MARKS[1:]: _MARKS[0],
    _MARKS[:-1]: _MARKS[-1],
    _MARKS[-1] - 1: _MARKS[-1],
}
"""For what a recursive call may leave of a sample, the element that it has removed."""


class FoldCall(Struct, frozen=True):
    """A call of an operator that folds one of its arguments.

    position     the index of that argument.
    accumulator  the index of the argument that holds the value so far, if any.  ``base`` is then VALUE.
    from_last    whether the recursion removes the last element of a sequence.
    """

    call: Apply
    position: int
    over: Collection
    base: Term
    step: Term
    accumulator: int | None = None
    from_last: bool = False

    @property
    def range(self) -> Term:
        """The set, number or sequence that is folded."""
        return self.call.args[self.position]

    def apply_to(self, collection: Term, start: Term | None = None) -> Apply:
        """The same fold of another collection.  ``start`` replaces the accumulator, if there is one."""
        call = _replace_argument(self.call, self.position, collection)
        if start is None or self.accumulator is None:
            return call
        return _replace_argument(call, self.accumulator, start)

    def take_step(self, element: Term, value: Term) -> Term:
        return substitute(self.step, {ELEMENT: element, VALUE: value})

    @property
    def summand(self) -> Term | None:
        """What each ELEMENT adds, if the fold is a sum."""
        return find_summand(self.step, VALUE) if self.base == Num(0) else None


def find_folds(texts: Iterable[Term], system: TransitionSystem) -> list[tuple[Site, FoldCall]]:
    """The folds of parts of the state that the texts mention, directly or through definitions."""
    return _find_folds(tuple(text for text in texts if _is_recursive(text, system)), system)


@lru_cache(64)  # each trial proof asks for the same actions and conjuncts
def _find_folds(texts: tuple[Term, ...], system: TransitionSystem) -> list[tuple[Site, FoldCall]]:
    read = partial(read_fold, system=system)
    return [(site, fold) for site in find_sites(texts, system.definitions, read) if (fold := read(site.term))]


def read_fold(term: Term, system: TransitionSystem) -> FoldCall | None:
    """The term as a fold, if it is the call of one."""
    is_call = isinstance(term, Apply) and term.args and term.op in system.definitions
    if isinstance(term, Apply) and is_call and _is_recursive(term, system):
        return _read_fold(term, system.definitions)
    return None


@lru_cache(512)
def _is_recursive(text: Term, system: TransitionSystem) -> bool:
    used = [system.definitions[s] for s in symbols_in(text, system.definitions) if s in system.definitions]
    own = [d for d in used if d.symbol.scope not in ("Sequences", "FiniteSets")]
    return any(d.recursive or any(map(is_recursive_function, subterms(d.body))) for d in own)


def _read_fold(call: Apply, definitions: _Definitions) -> FoldCall | None:
    if (call.op.scope, call.op.name) == FOLD_LEFT and isinstance(operator := call.args[0], Lambda):
        step = beta(operator, (ref(VALUE), ref(ELEMENT)))  # its definition folds the indices instead
        return FoldCall(call, 2, "sequence", call.args[1], step, from_last=True)
    places = [place for place, argument in enumerate(call.args) if not isinstance(argument, Lambda)]
    for position, accumulator in product(places, (None, *places)):
        if position == accumulator:
            continue
        general = _replace_argument(call, position, ref(_REST))
        if accumulator is not None:
            general = _replace_argument(general, accumulator, ref(VALUE))
        if (body := _unfold_once(general, position, definitions)) is None:
            continue
        for over in _SAMPLES:
            reader = _Reader(general, position, accumulator, over, definitions)
            if (fold := reader.read(body, call)) is not None:
                return fold
    return None


def _unfold_once(call: Apply, position: int, definitions: _Definitions) -> Term | None:
    """The body of a recursion.  A local recursive function is read as if the operator called itself."""
    if definitions[call.op].recursive:
        return _inline_lets(expand_call(definitions[call.op], call.args))
    applied = unfold_head(call, definitions)
    if not is_builtin(applied, "APPLY") or applied.args[1] != ref(_REST):
        return None
    if not isinstance(choice := applied.args[0], Bind) or not is_recursive_function(choice):
        return None
    _, equation = open_bind(choice)
    itself, function = children(equation)
    if not isinstance(function, Bind) or len(function.bounds) > 1:
        return None
    body = _inline_lets(instantiate(function, [ref(_REST)]))
    inner = [term for term in subterms(body) if is_builtin(term, "APPLY") and term.args[0] == itself]
    if any(term.args[1].free != {_REST} for term in inner):
        return None
    return replace_terms(body, {term: _replace_argument(call, position, term.args[1]) for term in inner})


def _inline_lets(term: Term) -> Term:
    return map_children(unfold_head(term, {}), _inline_lets)


class _Reader(Struct, frozen=True):
    """Tries one reading of a definition.  In ``general``, placeholders stand for the changing arguments."""

    general: Apply
    position: int
    accumulator: int | None
    over: Collection
    definitions: _Definitions

    def read(self, body: Term, call: Apply) -> FoldCall | None:
        empty, sample = _SAMPLES[self.over]
        base, step = self._select_branch(body, empty), self._select_branch(body, sample)
        inner = [term for term in subterms(step) if isinstance(term, Apply) and term.op == call.op]
        if not inner or call.op in symbols_in(base) or not all(map(self._passes_others_on, inner)):
            return None
        removed, *others = {_REMOVED.get(self._evaluate(term.args[self.position], sample)) for term in inner}
        if removed is None or others or (self.accumulator is not None and base != ref(VALUE)):
            return None
        place = self.accumulator
        step = replace_terms(
            step, {term: ref(VALUE) if place is None else term.args[place] for term in inner}
        )
        step = self._name_element(step, removed)
        if _REST in step.free or call.op in symbols_in(step, self.definitions):
            return None
        from_last = self.over == "sequence" and removed == _MARKS[-1]
        base = substitute(base, {_REST: empty})
        return FoldCall(call, self.position, self.over, base, step, accumulator=place, from_last=from_last)

    def _passes_others_on(self, inner: Apply) -> bool:
        pairs = enumerate(zip(inner.args, self.general.args, strict=True))
        fixed = (pair for place, pair in pairs if place not in (self.position, self.accumulator))
        return inner.free <= self.general.free and all(
            new == old or isinstance(old, Lambda) for new, old in fixed
        )

    def _select_branch(self, body: Term, collection: Term) -> Term:
        """The first branch of an IF or a CASE whose test is true for the collection; by default the last."""
        if not is_builtin_of(body, ("IF", "CASE")):
            return body
        test = self._evaluate(body.args[0], collection)
        if not isinstance(test, Boolean):
            return body
        if test.value:
            return body.args[1]
        others = body.args[2:]
        if len(others) == 3:  # a later arm may repeat that the collection is not empty
            tests = (part for part in conjuncts(others[0]) if not self._is_about_size(part))
            return builtin("IF", conjunction([*tests]), *others[1:])
        return others[-1] if len(others) <= 2 else builtin("CASE", *others)

    def _is_about_size(self, test: Term) -> bool:
        return [self._evaluate(test, sample) for sample in _SAMPLES[self.over]] == [FALSE, TRUE]

    def _name_element(self, term: Term, removed: int) -> Term:
        """Put ELEMENT for the smallest subterms whose value is the removed element."""
        if _REST not in term.free:
            return term
        term = map_children(term, lambda part: self._name_element(part, removed))
        return ref(ELEMENT) if self._evaluate(term, _SAMPLES[self.over][1]) == removed else term

    def _evaluate(self, term: Term, collection: Term) -> object:
        if term.free != {_REST} or isinstance(term, Lambda):
            return None
        return evaluate(substitute(term, {_REST: collection}), Interpretation(definitions=self.definitions))


def _replace_argument(call: Apply, position: int, argument: Term) -> Apply:
    return Apply(call.op, (*call.args[:position], argument, *call.args[position + 1 :]))
