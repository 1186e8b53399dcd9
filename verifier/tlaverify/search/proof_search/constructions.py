"""Sets and functions that a proof may have to construct, because solvers do not invent them.

They are built from terms in the goal and the facts. Examples: the set of elements that are not in their own
image, the composition of two functions, and a function that chooses a witness for each ``\\E``.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import permutations
from typing import Final

from msgspec import Struct

from tlaverify.kernel.binders import bind, fresh, instantiate
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.sequent import Definition, Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    is_builtin,
    ref,
)
from tlaverify.kernel.work import OutOfWork
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.obligations.prepare import prepare

_MAX_PARTS: Final = 3
"""Maximum number of functions, images and existential facts to build from.  Their combinations multiply."""

_X: Final = fresh("x")
_Y: Final = fresh("y")


class SearchSpace(Struct, frozen=True):
    """The set ``SUBSET over``, or ``[over -> to]`` if ``to`` is given, or ``Seq(over)``."""

    over: Term
    to: Term | None = None
    sequences: bool = False


class BuildingBlocks(Struct, frozen=True):
    """The terms of an obligation, with all definitions expanded, that constructions are built from.

    functions  the terms that are applied as functions.
    images     sets of the form ``{e(x) : x \\in S}``.
    exist      facts of the form ``\\A x \\in S : \\E y \\in T : P(x, y)``.
    sequences  the terms whose lengths are mentioned or that are in a ``Seq(S)``.
    elements   the constants that are assumed to be in a set.
    """

    functions: tuple[Term, ...]
    images: tuple[Bind, ...]
    exist: tuple[Bind, ...]
    sequences: tuple[Term, ...] = ()
    elements: tuple[Term, ...] = ()

    def construct_members(self, space: SearchSpace) -> Iterator[Term]:
        """Constructed elements of the space, the likeliest first."""
        if space.sequences:
            return self._construct_sequences()
        if space.to is None:
            return self._construct_sets(space.over)
        return self._construct_functions(space.over, space.to)

    def _construct_sequences(self) -> Iterator[Term]:
        r"""Yield the split of t at ``Len(s)`` and ``s \o t`` for each pair s, t; then short sequences."""
        for s, t in permutations(self.sequences, 2):
            length, end = builtin("Len", s), builtin("Len", t)
            yield builtin("SubSeq", t, builtin("+", length, Num(1)), end)
            yield builtin("SubSeq", t, Num(1), length)
            yield builtin("\\o", s, t)
        for s in self.sequences:
            yield builtin("Tail", s)
        yield builtin("<<>>")
        yield from (builtin("<<>>", element) for element in self.elements)

    def _construct_sets(self, over: Term) -> Iterator[Term]:
        x = ref(_X)
        for image in (*(builtin("APPLY", f, x) for f in self.functions), x):
            yield bind(Binder.FILTER, (Bound(_X, over),), builtin("~", builtin("\\in", x, image)))
        yield over
        yield builtin("{}")

    def _construct_functions(self, over: Term, to: Term) -> Iterator[Term]:
        x, y = ref(_X), ref(_Y)

        def make_function(value: Term) -> Term:
            return bind(Binder.FUNCTION, (Bound(_X, over),), value)

        for image in self.images:
            if len(image.bounds) == 1 and image.bounds[0].domain == over:
                yield make_function(instantiate(image, (x,)))
        for fact in self.exist:
            inner = fact.body
            assert isinstance(inner, Bind)
            if len(fact.bounds) == len(inner.bounds) == 1 and fact.bounds[0].domain == over:
                inner = instantiate(fact, (x,))
                assert isinstance(inner, Bind)
                holds = instantiate(inner, (y,))
                yield make_function(bind(Binder.CHOOSE, (Bound(_Y, inner.bounds[0].domain),), holds))
        for f, g in permutations(self.functions, 2):
            yield make_function(builtin("APPLY", g, builtin("APPLY", f, x)))
        for f in self.functions:
            is_preimage = builtin("=", builtin("APPLY", f, y), x)
            yield make_function(bind(Binder.CHOOSE, (Bound(_Y, to),), is_preimage))
        yield make_function(x)


def collect_building_blocks(obligation: Obligation) -> BuildingBlocks:
    try:
        whole = prepare(replace(obligation, visible=frozenset(obligation.definitions), omitted=False))
    except OutOfWork:
        return BuildingBlocks((), (), ())
    terms = (whole.goal, *whole.hypotheses)
    parts = [t for term in terms for t in subterms(term)]
    applied = (t.args[0] for t in parts if is_builtin(t, "APPLY") and not isinstance(t.args[1], Str))
    members = [t.args for t in parts if is_builtin(t, "\\in")]
    mapped = (element for element, whole in members if is_function_space(whole, obligation.definitions))
    named = [
        f for f in dict.fromkeys((*applied, *mapped)) if isinstance(f, Apply) and not f.args and not f.free
    ]
    sequences = (
        t.args[0]
        for t in parts
        if is_builtin(t, "Len") or (is_builtin(t, "\\in") and is_builtin(t.args[1], "Seq"))
    )
    closed = [t for t in dict.fromkeys(parts) if isinstance(t, Bind) and not t.free]
    functions = [term for term in named if term.op.kind is not Kind.BUILTIN]
    images = [term for term in closed if term.binder is Binder.MAP]
    existences = [term for term in closed if _states_existence(term)]
    closed_sequences = [t for t in dict.fromkeys(sequences) if isinstance(t, Apply) and not t.free]
    elements = [fact.args[0] for fact in reversed(whole.hypotheses) if is_builtin(fact, "\\in")]
    return BuildingBlocks(
        functions=tuple(functions[:_MAX_PARTS]),
        images=tuple(images[:_MAX_PARTS]),
        exist=tuple(existences[:_MAX_PARTS]),
        sequences=tuple(closed_sequences[:_MAX_PARTS]),
        elements=tuple(elements[:_MAX_PARTS]),
    )


def is_function_space(domain: Term | None, definitions: Mapping[Symbol, Definition]) -> bool:
    space = find_space(domain, definitions)
    return space is not None and space.to is not None


def _states_existence(t: Bind) -> bool:
    return t.binder is Binder.FORALL and isinstance(t.body, Bind) and t.body.binder is Binder.EXISTS


def find_space(domain: Term | None, definitions: Mapping[Symbol, Definition]) -> SearchSpace | None:
    """The powerset or function space that ``domain`` is a subset of, after expanding definitions.

    {f \\in [S -> T] : P(f)}   gives   SearchSpace(S, T)
    """
    if domain is None:
        return None
    shown = unfold_head(domain, definitions)
    if isinstance(shown, Bind) and shown.binder is Binder.FILTER:
        return find_space(shown.bounds[0].domain, definitions)
    if is_builtin(shown, "SUBSET"):
        return SearchSpace(shown.args[0])
    if is_builtin(shown, "Seq"):
        return SearchSpace(shown.args[0], sequences=True)
    if is_builtin(shown, "[->]"):
        return SearchSpace(shown.args[0], shown.args[1])
    if is_builtin(shown, "\\cap"):
        return next(filter(None, (find_space(part, definitions) for part in shown.args)), None)
    return None
