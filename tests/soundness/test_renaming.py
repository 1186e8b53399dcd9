"""Changes that cannot matter do not matter: renamed bound variables, and definitions added or inlined.

The obligations of ``valid/``, ``invalid/`` and ``specs/`` are changed in these ways.  The passes must give
the same formulas, up to the names of bound variables.  TLAVERIFY_RENAMED (default 2) is the number of
obligations that are taken from each module of ``specs/``.

Source: V. Le, M. Afshari and Z. Su, "Compiler validation via equivalence modulo inputs", PLDI 2014.
"""

import os
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import lru_cache, partial
from itertools import chain, count
from pathlib import Path
from typing import Any, Final

import pytest
from loaded_modules import read_theorems

from tlaverify.kernel.declarations import map_terms
from tlaverify.kernel.hypotheses import restate
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import map_children
from tlaverify.kernel.sequent import Definition, Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Lambda,
    Let,
    LetDef,
    Symbol,
    Term,
    builtin,
    ref,
)
from tlaverify.language.semantics.levels import level_of
from tlaverify.obligations.expand import Expander
from tlaverify.obligations.prepare import Prepared, prepare
from tlaverify.obligations.replace import terms_of

pytestmark = pytest.mark.slow

ROOT: Final = Path(__file__).parents[2]
CORPUS: Final = {
    "valid": "tests/soundness/valid/*.tla",
    "invalid": "tests/soundness/invalid/*.tla",
    "specs": "specs/*/*.tla",
}
PER_SPECIFICATION: Final = int(os.environ.get("TLAVERIFY_RENAMED", "2"))

Names = Mapping[Symbol, Symbol]


def _copy(symbol: Symbol, name: str, *, parameter: bool = False) -> Symbol:
    restore: Any
    fields: Any
    restore, fields = symbol.__reduce__()
    scope = "" if parameter else fields[4]
    copy: Symbol = restore(name, *fields[1:4], scope, *(rigid and not parameter for rigid in fields[5:]))
    return copy


def renamed(term: Term, first: str | None, names: Names | None = None) -> Term:
    """The term with other names for its bound variables.

    first  the name that each variable gets wherever it captures nothing; None: a name for each depth.
    """
    outer = names or {}

    def enter(symbols: Iterable[Symbol], used: frozenset[Symbol], known: Names) -> Names:
        own = list(symbols)
        taken = {new.name for old, new in known.items() if first is None or old in used.difference(own)}
        out = dict(known)
        for s in own:
            name = next(n for n in chain((first or "d",), (f"d{i}" for i in count())) if n not in taken)
            taken.add(name)
            if first is None and s in out:  # keep the shadowed name reserved
                out[_copy(s, f"{name} shadows")] = out[s]
            out[s] = _copy(s, name)
        return out

    if isinstance(term, Apply):
        return Apply(outer.get(term.op, term.op), tuple(renamed(a, first, outer) for a in term.args))
    if isinstance(term, Bind):
        inner = enter((b.symbol for b in term.bounds), term.body.free, outer)
        bounds = (Bound(inner[b.symbol], b.domain and renamed(b.domain, first, outer)) for b in term.bounds)
        return Bind(term.binder, tuple(bounds), renamed(term.body, first, inner))
    if isinstance(term, Lambda):
        inner = enter(term.params, term.body.free, outer)
        return Lambda(tuple(inner[p] for p in term.params), renamed(term.body, first, inner))
    if isinstance(term, Let):
        d, rest = term.defs[0], Let(term.defs[1:], term.body) if term.defs[1:] else term.body
        inner = enter((d.symbol,), rest.free | (d.body.free - set(d.params)), outer)
        operator = renamed(Lambda(d.params, d.body), first, inner if d.recursive else outer)
        assert isinstance(operator, Lambda)
        local = LetDef(inner[d.symbol], operator.params, operator.body, d.recursive)
        return Let((local,), renamed(rest, first, inner))
    return term


def _terms(obligation: Obligation) -> Term:
    return builtin("<<>>", *terms_of((obligation.goal, *(h.statement for h in obligation.hypotheses))))


def _content(obligation: Obligation) -> object:
    """All that the changes below can affect."""
    return obligation.goal, obligation.hypotheses, obligation.visible, obligation.definitions


def changed(obligation: Obligation, change: Callable[[Term], Term]) -> Obligation:
    """The obligation with ``change`` applied to its statements and to the definitions that they use."""
    definitions = dict(obligation.definitions)
    for symbol in symbols_in(_terms(obligation), obligation.definitions):
        if symbol in obligation.visible and (d := definitions.get(symbol)) is not None:
            operator = change(Lambda(d.params, d.body))
            assert isinstance(operator, Lambda)
            definitions[symbol] = replace(d, params=operator.params, body=operator.body)
    hypotheses = tuple(restate(h, map_terms(h.statement, change)) for h in obligation.hypotheses)
    return replace(obligation, hypotheses=hypotheses, goal=change(obligation.goal), definitions=definitions)


def with_definitions(obligation: Obligation) -> Obligation:
    """The obligation with a definition for each quantified formula of its statements."""
    new: dict[Symbol, Definition] = {}

    def name(term: Term) -> Term:
        term = map_children(term, name)
        if not isinstance(term, Bind) or term.binder is not Binder.FORALL or any(v.arity for v in term.free):
            return term
        free = sorted(term.free, key=lambda v: v.name)
        params = {v: _copy(v, f"parameter {n}", parameter=True) for n, v in enumerate(free)}
        level = level_of(term, {**obligation.definitions, **new})
        symbol = Symbol(f"Named{len(new)}", Kind.DEFINED, len(free), level, "Added")
        body = renamed(term, "x", params)
        new[symbol] = Definition(symbol, tuple(params.values()), body, (False,) * len(free))
        return Apply(symbol, tuple(map(ref, free)))

    out = changed(replace(obligation, visible=frozenset()), name)
    return replace(out, definitions={**out.definitions, **new}, visible=obligation.visible | set(new))


def inlined(obligation: Obligation) -> Obligation:
    """The obligation with its visible definitions expanded, but for the proof's, which guide schemas."""
    own = frozenset(s for s in obligation.visible if "!" not in s.scope)
    out = changed(replace(obligation, visible=frozenset()), Expander(obligation.definitions, own).expand)
    return replace(out, visible=obligation.visible)


@lru_cache(256)  # the variants of an obligation have most formulas in common
def named_by_depth(term: Term) -> Term:
    return renamed(term, None)


def normal(formulas: Iterable[Any]) -> frozenset[Term]:
    return frozenset(named_by_depth(getattr(f, "term", f)) for f in formulas)


def first_order(obligation: Obligation) -> tuple[frozenset[Term], ...]:
    given = prepare(obligation)
    axioms = (axiom.statement for unfolding in given.recursive for axiom in unfolding.axioms)
    return normal(given.hypotheses), normal((given.goal,)), normal(axioms)


def prepare_and_list_names(
    obligation: Obligation, monkeypatch: pytest.MonkeyPatch
) -> tuple[Prepared, list[str]]:
    """The first-order form, and the names of the bound variables that the program makes for it."""
    names: dict[str, None] = {}
    make = Symbol.__init__

    def spy(symbol: Symbol, name: str, kind: Kind, *more: Any, **named: Any) -> None:
        if kind is Kind.BOUND and not name.isidentifier():
            names[name] = None
        make(symbol, name, kind, *more, **named)

    with monkeypatch.context() as patch:
        patch.setattr(Symbol, "__init__", spy)
        given = prepare(obligation)
    return given, list(names)


def corpus(name: str) -> Iterator[Obligation]:
    for path in sorted(ROOT.glob(CORPUS[name])):
        found = [o for t in read_theorems(path) for o in t.obligations if not o.omitted]
        yield from found[:: 1 + len(found) // PER_SPECIFICATION] if name == "specs" else found


@pytest.mark.parametrize("name", CORPUS)
def test_the_first_order_form_stays(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    differ = []
    for obligation in corpus(name):
        # A cached result would generate no names.  Nothing is cached for a copy of the definitions.
        uncached = replace(obligation, definitions=dict(obligation.definitions))
        _, generated = prepare_and_list_names(uncached, monkeypatch)
        variants = {n: changed(obligation, partial(renamed, first=n)) for n in ("x", *generated[:3])}
        variants |= {"definitions added": with_definitions(obligation), "inlined": inlined(obligation)}
        reference = changed(obligation, partial(renamed, first=None))
        expected, seen = first_order(reference), [_content(reference)]
        for how, other in variants.items():
            if _content(other) not in seen:  # often a change finds nothing to rename, name or inline
                seen.append(_content(other))
                if first_order(other) != expected:
                    differ.append((obligation.id, how))
    assert differ == []
