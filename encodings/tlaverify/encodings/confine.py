"""Confinement: find a form for each constant and variable from the hypotheses.

A symbol only gets a form other than "some value" from a hypothesis at the top level of the sequent: a
membership ``v \\in S``, an inclusion ``v \\subseteq S`` or an equation ``v' = e``.  This is sound: if the
hypothesis is false in a model, the sequent holds there anyway; if it is true, the symbol's value has that
form.  The hypothesis itself is asserted, too, in terms of that form.

The set or the equation may use other symbols, which get their forms first.  Circular dependencies are cut by
leaving one symbol without a form.  ``Confinement`` selects the hypotheses from the terms alone; the forms are
made when a symbol is first needed.
"""

from __future__ import annotations

from collections.abc import Container, Mapping
from dataclasses import field, replace
from functools import lru_cache
from math import prod
from typing import Final, TypeAlias

from tlaverify.encodings.encoder import Encoder, Unencodable
from tlaverify.encodings.forms import symbolic
from tlaverify.encodings.rules.by_form import domain_equation
from tlaverify.encodings.sequent import OpenSequent
from tlaverify.encodings.types import ANY, AnyT, SetT, Type, join
from tlaverify.encodings.values import FunVal, SetVal, UVal, Value
from tlaverify.kernel.dataclass import dataclass
from tlaverify.kernel.term import Apply, Bind, Kind, Symbol, Term, is_builtin

Key: TypeAlias = tuple[Symbol, bool]
"""A symbol, and whether it is primed."""

_MAX_TYPE_COMBINATIONS: Final = 24


@dataclass(frozen=True, slots=True)
class FormOptions:
    """How forms are chosen.

    typed      whether symbols get forms at all; the untyped encoding gives none.
    relations  how to encode a set that is given by an equation: True ("def") makes a new relation that the
               equation defines; False ("inl") uses the right-hand side in place of the set.
    """

    typed: bool = True
    relations: bool = True


@dataclass(frozen=True, slots=True)
class FormSource:
    """Where a symbol's form comes from: an equation, otherwise the sets that it is an element or subset of.

    domain  its DOMAIN according to a hypothesis; used if the symbol gets no form.
    """

    key: Key
    equation: Term | None
    memberships: tuple[tuple[str, Term], ...]
    domain: Term | None = None

    @property
    def terms(self) -> tuple[Term, ...]:
        sets = tuple(s for _, s in self.memberships)
        others = tuple(t for t in (self.equation, self.domain) if t is not None)
        return (*others, *sets)


class Confinement:
    """The FormSource of each symbol of one sequent, in dependency order."""

    def __init__(self, goal: OpenSequent, options: FormOptions) -> None:
        self._steps: dict[Key, FormSource] = {}
        if not options.typed:
            return
        found = _collect(goal)
        waiting = dict.fromkeys([*found.equations, *found.memberships, *found.domains])
        while waiting:
            key = _next(found, waiting)
            del waiting[key]
            self._steps[key] = _step(found, key, waiting)

    def needed(self, term: Term, given: Container[Key]) -> list[FormSource]:
        """The FormSources that ``term`` needs, in dependency order. Keys in ``given`` are skipped."""
        wanted: set[Key] = set()
        todo = list(_keys(term))
        while todo:
            key = todo.pop()
            step = self._steps.get(key)
            if step is not None and key not in given and key not in wanted:
                wanted.add(key)
                for t in step.terms:
                    todo.extend(_keys(t))
        return [s for k, s in self._steps.items() if k in wanted] if wanted else []


@dataclass(slots=True)
class _Candidates:
    memberships: dict[Key, list[tuple[str, Term]]] = field(default_factory=dict)
    equations: dict[Key, list[Term]] = field(default_factory=dict)
    domains: dict[Key, Term] = field(default_factory=dict)


def _collect(goal: OpenSequent) -> _Candidates:
    out = _Candidates()
    for h in goal.hypotheses:
        if not isinstance(h, Apply) or h.op.kind is not Kind.BUILTIN or len(h.args) != 2:
            continue
        left, right = h.args
        equation = domain_equation(h)
        if equation is not None:
            key = _key(equation[0])
            if key is not None and key not in _keys(equation[1]):
                out.domains.setdefault(key, equation[1])
        if h.op.name in ("\\in", "\\subseteq"):
            key = _key(left)
            if key is not None and key not in _keys(right):
                out.memberships.setdefault(key, []).append((h.op.name, right))
        elif h.op.name == "=":
            for a, b in ((left, right), (right, left)):
                key = _key(a)
                if key is not None and (key[1] or key[0].kind is Kind.VARIABLE) and key not in _keys(b):
                    out.equations.setdefault(key, []).append(b)
                    break
    return out


def _key(t: Term) -> Key | None:
    """The key of ``t`` if it is a constant, a variable or a primed variable, otherwise None."""
    if not isinstance(t, Apply):
        return None
    if is_builtin(t, "'"):
        inner = t.args[0]
        if isinstance(inner, Apply) and inner.op.kind is Kind.VARIABLE:
            return inner.op, True
        return None
    if t.op.kind in (Kind.CONSTANT, Kind.VARIABLE) and not t.args and t.op.arity == 0:
        return t.op, False
    return None


@lru_cache(1024)
def _keys(t: Term) -> frozenset[Key]:
    """The constants, variables and primed variables in ``t``."""
    out: set[Key] = set()
    todo: list[Term] = [t]
    while todo:
        s = todo.pop()
        key = _key(s)
        if key is not None:
            out.add(key)
        elif isinstance(s, Apply):
            todo.extend(s.args)
        elif isinstance(s, Bind):
            todo.append(s.body)
            todo.extend(b.domain for b in s.bounds if b.domain is not None)
    return frozenset(out)


def _uses(found: _Candidates, key: Key) -> frozenset[Key]:
    if key in found.equations:
        return _keys(found.equations[key][0])
    own = (found.domains[key],) if key in found.domains else ()
    return frozenset().union(*(_keys(s) for s in (*own, *(s for _, s in found.memberships.get(key, ())))))


def _next(found: _Candidates, waiting: dict[Key, None]) -> Key:
    for key in waiting:
        if not any(k in waiting and k != key for k in _uses(found, key)):
            return key
    # a circular dependency: do not use this symbol's equation
    key = next(iter(waiting))
    found.equations.pop(key, None)
    return key


def _step(found: _Candidates, key: Key, waiting: dict[Key, None]) -> FormSource:
    equation = next((e for e in found.equations.get(key, ()) if _keys(e).isdisjoint(waiting)), None)
    sets = tuple((how, s) for how, s in found.memberships.get(key, ()) if _keys(s).isdisjoint(waiting))
    domain = found.domains.get(key)
    return FormSource(
        key, equation, sets, domain if domain is None or _keys(domain).isdisjoint(waiting) else None
    )


def give_form(
    enc: Encoder,
    step: FormSource,
    options: FormOptions,
    choice: Mapping[Symbol, int],
    alternatives: dict[Symbol, int],
) -> None:
    """Give the symbol of ``step`` its form in ``enc``.

    If the elements of a constant's set have several types, the constant gets the type with the index in
    ``choice`` (by default the first).  The number of its types is recorded in ``alternatives``, because the
    sequent must be proved for each of them.  A symbol without a form may still get a known DOMAIN.
    """
    _give_form(enc, step, options, choice, alternatives)
    if step.domain is not None and step.key not in enc.symbols:
        v, known = enc.symbol(step.key[0], primed=step.key[1]), _try_value(enc, step.domain)
        if isinstance(v, UVal) and known is not None:
            enc.domains[v.e] = known


def _give_form(
    enc: Encoder,
    step: FormSource,
    options: FormOptions,
    choice: Mapping[Symbol, int],
    alternatives: dict[Symbol, int],
) -> None:
    symbol, primed = step.key
    name = enc.names.of(symbol, primed)
    if step.equation is not None:
        v = _try_value(enc, step.equation)
        if v is not None:
            enc.symbols[step.key] = _defined(enc, v, name, options)
            return
    best: tuple[Type, ...] | None = None
    for how, s in step.memberships:
        v = _try_value(enc, s)
        if v is None:
            continue
        types: tuple[Type, ...] = enc.types(v) if how == "\\in" else (SetT(enc.types(v)),)
        if types and (best is None or _precision_score(types) > _precision_score(best)):
            best = types
    if best is None or any(isinstance(t, AnyT) for t in best):
        return
    if len(best) > 1:
        if symbol.kind is Kind.VARIABLE or len(best) * prod(alternatives.values()) > _MAX_TYPE_COMBINATIONS:
            best = (join(best),)
            if best == (ANY,):
                return
        else:
            alternatives[symbol] = len(best)
    enc.symbols[step.key] = symbolic(enc, best[choice.get(symbol, 0) if len(best) > 1 else 0], name)


def _precision_score(types: tuple[Type, ...]) -> int:
    if any(isinstance(t, AnyT) for t in types):
        return -100
    return -len(types)


def _try_value(enc: Encoder, t: Term) -> Value | None:
    try:
        return enc.value(t, {})
    except Unencodable:
        return None


def _defined(enc: Encoder, v: Value, name: str, options: FormOptions) -> Value:
    """The form of a variable that a hypothesis equates with ``v``."""
    if isinstance(v, FunVal) and v.origin is None:
        return replace(v, origin=(name, ()))  # so that it gets one symbol of sort U, not one for each use
    if options.relations and isinstance(v, SetVal):
        types = enc.types(v)
        if types and not any(isinstance(t, AnyT) for t in types):
            return symbolic(enc, SetT(types), name)
    return v
