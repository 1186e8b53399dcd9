"""Confinement: give a constant or variable the form that a hypothesis says it has.

A symbol only gets a form other than "some value" from a hypothesis at the top level of the sequent: a
membership ``v \\in S``, an inclusion ``v \\subseteq S`` or an equation ``v' = e``.  This is sound: if the
hypothesis is false in a model, the sequent holds there anyway; if it is true, the symbol's value has that
form.  The hypothesis itself is asserted, too, in terms of that form.

``form_sources`` selects the hypotheses and their order.  This module checks its choices: the sequent has
these hypotheses, and nothing has used a symbol before it gets its form.
"""

from collections.abc import Collection, Iterable, Mapping
from math import prod
from typing import Final

from msgspec import Struct

from tlaverify.encodings.encoder import Encoder, Unencodable
from tlaverify.encodings.forms import symbolic
from tlaverify.encodings.rules.by_form import domain_equation
from tlaverify.encodings.types import ANY, AnyT, SetT, Type, join, with_flat_fields
from tlaverify.encodings.values import FunVal, SetVal, UVal, Value
from tlaverify.kernel.rules import RuleError
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Kind, Symbol, Term, builtin, ref

type Key = tuple[Symbol, bool]
"""A symbol, and whether it is primed."""

_MAX_TYPE_COMBINATIONS: Final = 24
_MEMBERSHIPS: Final = ("\\in", "\\subseteq")


class FormOptions(Struct, frozen=True):
    """How forms are chosen.

    typed      whether symbols get forms at all; the untyped encoding gives none.
    relations  how to encode a set that is given by an equation: True ("def") makes a new relation that the
               equation defines; False ("inl") uses the right-hand side in place of the set.
    marks      whether each binder gets a mark as a further trigger (see ``twins``).  The assumptions about
               constants whose instances create witnesses are then left out.
    twins      whether these marks are the only triggers of the goal, and of its twin among the hypotheses.
    derived    whether types are derived from quantified hypotheses (see ``horn``).
    """

    typed: bool = True
    relations: bool = True
    marks: bool = False
    twins: bool = False
    derived: bool = False


class FormSource(Struct, frozen=True):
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


def check_sources(steps: Iterable[FormSource], hypotheses: Collection[Term]) -> None:
    """Raises RuleError unless the hypotheses say all that the steps claim about their symbols."""
    for step in steps:
        symbol, primed = step.key
        own = builtin("'", ref(symbol)) if primed else ref(symbol)
        claims = [builtin(how, own, s) in hypotheses and how in _MEMBERSHIPS for how, s in step.memberships]
        if (value := step.equation) is not None:
            claims.append(builtin("=", own, value) in hypotheses or builtin("=", value, own) in hypotheses)
        if step.domain is not None:
            claims.append((own, step.domain) in map(domain_equation, hypotheses))
        if not all(claims):
            raise RuleError(f"no hypothesis gives {symbol.name} its form")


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
            _set_form(enc, step.key, _defined(enc, v, name, options))
            return
    best: tuple[Type, ...] | None = None
    for how, s in step.memberships:
        v = _try_value(enc, s)
        if v is None:
            continue
        types: tuple[Type, ...] = enc.types(v) if how == "\\in" else (SetT(enc.types(v)),)
        if symbol.kind is not Kind.VARIABLE:
            types = tuple(map(with_flat_fields, types))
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
    _set_form(enc, step.key, symbolic(enc, best[choice.get(symbol, 0) if len(best) > 1 else 0], name))


def _set_form(enc: Encoder, key: Key, form: Value) -> None:
    if key in enc.symbols:
        raise RuleError(f"{key[0].name} was used before it got its form")
    enc.symbols[key] = form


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
