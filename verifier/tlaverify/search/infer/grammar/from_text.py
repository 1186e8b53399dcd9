r"""Atoms from the text of the specification and the property, and their variants.

Formulas about messages and other elements are generalised: a parameter replaces each field.

    \A n \in sent : n.acc = a => m.bal > n.bal
    gives   \A n \in sent : n.acc = a => b > n.bal     for b \in Nat

A variant exchanges a part of the state and a parameter.

    \A s \in Q : <<s, term[c], c>> \in votes
    gives   \A s \in Q : <<s, t, c>> \in votes     for t \in Nat
    vs \in Majority
    gives   voters[n] \in Majority
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import product
from typing import Final

from tlaverify.induction.problem.sites import Domains, walk
from tlaverify.induction.problem.type_structure import Template, read_fields
from tlaverify.kernel.binders import bind, open_bind
from tlaverify.kernel.mentions import mentions_next, reached_subterms, symbols_in, variables_in
from tlaverify.kernel.operators import NUMBERS, RELATIONS
from tlaverify.kernel.rewrite import expand_call, map_children, replace_terms, substitute, subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_call, is_declared, is_filter, is_quantified
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Bind, Bound, Kind, Let, Term, builtin, is_builtin, is_builtin_of, ref
from tlaverify.language.semantics.unfold import CannotUnfold, without_let
from tlaverify.models.systems.numerals import numerals_in
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.infer.grammar.from_types import TypedSystem, propose_from_types
from tlaverify.search.infer.samples.atoms import read_off

_CONNECTIVES: Final = ("/\\", "\\/", "~", "=>", "<=>", "IF", "[]_")
_COMPOUND: Final = ("[->]", "RECSET", "\\X", "SUBSET", "Seq", "{}", "BOOLEAN", "\\cup")


def propose_from_text(typed: TypedSystem, texts: Sequence[Term]) -> Iterator[Template]:
    """Yield the state predicates in the texts. Parameters need constant domains."""
    return (f for f in _list_predicates(typed, texts) if variables_in(f.term, typed.definitions))


def propose_variants(typed: TypedSystem, texts: Sequence[Term]) -> Iterator[Template]:
    for formula in _list_predicates(typed, texts):
        unfolded = Template(_unfold_names(formula.term, typed.system), formula.parameters)
        yield from _insert_parameters(typed, unfolded)
        yield from _insert_parts(typed, formula)


def propose_constant_relations(typed: TypedSystem, texts: Sequence[Term]) -> Iterator[Template]:
    r"""The formulas about constants and elements only: ``<<a, b>> \in Link``, ``Mode = "fast"``."""
    terms = reached_subterms(texts, typed.definitions)
    closed = (Template(t) for t in terms if is_builtin_of(t, RELATIONS) and not t.free)
    for formula in dict.fromkeys([*_list_predicates(typed, texts), *closed]):
        kinds = {s.kind for s in symbols_in(formula.term, typed.definitions)}
        if Kind.CONSTANT in kinds and Kind.VARIABLE not in kinds:
            yield formula


def _unfold_names(term: Term, system: TransitionSystem) -> Term:
    """Unfold the specification's own definitions if they mention variables."""
    known = system.own.get(term.op) if isinstance(term, Apply) else None
    if isinstance(term, Let):
        with suppress(CannotUnfold):
            return _unfold_names(without_let(term), system)
    elif isinstance(term, Apply) and known and not known.recursive and variables_in(known.body, system.own):
        return _unfold_names(expand_call(known, term.args), system)
    return map_children(term, lambda t: _unfold_names(t, system))


def _list_predicates(typed: TypedSystem, texts: Sequence[Term]) -> Iterator[Template]:
    """The comparisons, quantified formulas and named predicates under the connectives of the texts."""
    definitions = typed.definitions

    def is_named(term: Term) -> bool:
        defined = isinstance(term, Apply) and term.op in definitions and term.op.scope
        return bool(defined and variables_in(term, definitions))

    for term, sorts in walk(
        texts, definitions, is_named, lambda t: is_quantified(t) or is_builtin_of(t, _CONNECTIVES)
    ):
        if is_quantified(term) or is_named(term) or is_builtin_of(term, RELATIONS):
            yield from read_off(term, sorts, definitions)
            if not mentions_next(term, definitions):
                yield from _abstract_fields(typed, term, sorts)


def _abstract_fields(typed: TypedSystem, term: Term, sorts: Domains) -> Iterator[Template]:
    """Replace each field of a bound element, such as ``m.bal``, by a new parameter.

    sorts  the domains of the variables bound around the formula.

    Yields nothing if there is no such element, or if the formula mentions an element as a whole.
    """
    kinds = {s: _find_element_type(typed, sorts[s], sorts) for s in term.free if s in sorts}
    members = {s: t for s, t in kinds.items() if t is not None and variables_in(sorts[s], typed.definitions)}
    if not members:
        return
    fields: dict[Term, Term] = {}
    bounds = {s: t for s, t in sorts.items() if s not in members}
    for part in dict.fromkeys(subterms(term)):
        if is_builtin(part, "APPLY") and isinstance(part.args[0], Apply):
            whole = members.get(part.args[0].op)
            if type_ := whole and _find_field_type(typed, whole, part.args[1]):
                fields[part], (own,) = typed.make_variable(type_)
                bounds[own.symbol] = type_
    yield from read_off(replace_terms(term, fields), bounds, typed.definitions)


def _find_element_type(typed: TypedSystem, domain: Term | None, sorts: Domains) -> Term | None:
    """The constant set that contains the elements of a set, if the types determine it."""
    if is_filter(domain):
        return _find_element_type(typed, domain.bounds[0].domain, sorts)
    if not isinstance(domain, Apply) or domain.args:
        return None
    if domain.op.kind is Kind.BOUND:
        around = sorts.get(domain.op)
        return _find_element_type(typed, around.args[0], sorts) if is_builtin(around, "SUBSET") else None
    found = _find_unfolded_type(typed, domain)
    return found.args[0] if is_builtin(found, "SUBSET") else None


def _find_field_type(typed: TypedSystem, type_: Term, key: Term) -> Term | None:
    """The type of a field, if all records with this field agree on it."""
    found = typed.unfold(type_)
    if is_builtin(found, "\\cup"):
        kinds = {t for a in found.args if (t := _find_field_type(typed, a, key)) is not None}
        return kinds.pop() if len(kinds) == 1 else None
    return read_fields(found).get(key)


def _find_type(typed: TypedSystem, term: Term) -> Term | None:
    """The type of a part of the state; None for other terms."""
    if not is_builtin(term, "APPLY"):
        return typed.types.get(term.op) if isinstance(term, Apply) else None
    whole = _find_unfolded_type(typed, term.args[0])
    if is_builtin_of(whole, ("[->]", "Seq")):
        return whole.args[-1]
    return read_fields(whole).get(term.args[1]) if is_builtin(whole, "RECSET") else None


def _find_unfolded_type(typed: TypedSystem, term: Term) -> Term | None:
    found = _find_type(typed, term)
    return found and typed.unfold(found)


def _insert_parameters(typed: TypedSystem, formula: Template) -> Iterator[Template]:
    """The variants of the formula in which a new parameter replaces a part of the state."""
    for part in dict.fromkeys(subterms(formula.term)):
        type_ = _find_type(typed, part) if part.free <= {b.symbol for b in formula.parameters} else None
        if type_ is not None and not is_builtin_of(typed.unfold(type_), _COMPOUND):
            new, bounds = typed.make_variable(type_)
            term = replace_terms(formula.term, {part: new})
            if part not in subterms(term):
                yield Template(term, (*formula.parameters, *bounds))


def _insert_parts(typed: TypedSystem, formula: Template) -> Iterator[Template]:
    """The variants of the formula in which a part of the state replaces a parameter of the same type."""
    for parameter, (part, type_) in product(formula.parameters, typed.parts):
        if type_ == parameter.domain:
            yield _insert(formula, parameter, *typed.rename_apart(part.term, part.parameters))


def _insert(formula: Template, parameter: Bound, value: Term, bounds: tuple[Bound, ...] = ()) -> Template:
    rest = (b for b in formula.parameters if b is not parameter)
    return Template(substitute(formula.term, {parameter.symbol: value}), (*rest, *bounds))


def propose_numerals(typed: TypedSystem, texts: Sequence[Term]) -> Iterator[Template]:
    """The atoms of the types in which a numeral of the texts replaces a parameter."""
    numerals = numerals_in(typed.system, (typed.system.init, *texts))
    for formula in propose_from_types(typed):
        for parameter in formula.parameters:
            if parameter.domain is not None and typed.is_number(parameter.domain):
                yield from (_insert(formula, parameter, numeral) for numeral in numerals)


def propose_guards(typed: TypedSystem) -> Iterator[Template]:
    r"""Each conjunct of a quantified conjunction in a guard alone, and its ``_insert_parameters`` variants.

    \E Q \in Quorums(config[s]) : \A v \in Q : term[v] <= term[s] /\ Older(v, s)
    gives   \E Q \in Quorums(config[s]) : \A v \in Q : Older(v, s)
    and     \E Q \in Quorums(config[s]) : \A v \in Q : term[v] <= t     for t \in Nat
    """
    definitions = typed.system.own
    for action in typed.system.actions:
        sorts = {b.symbol: b.domain for b in action.parameters if b.domain and typed.is_constant(b.domain)}
        inner = replace(action, parameters=tuple(b for b in action.parameters if b.symbol not in sorts))
        for part in _list_conjuncts(inner.closed, definitions):
            if isinstance(part, Bind) and variables_in(part.body, definitions):
                for formula in read_off(part, sorts, definitions):
                    yield formula
                    yield from _insert_parameters(typed, formula)


def _list_conjuncts(formula: Term, definitions: Definitions) -> Iterator[Term]:
    """Distribute quantifiers over conjunctions, and yield the unprimed conjuncts."""
    term = unfold_head(formula, definitions)
    if is_builtin(term, "/\\"):
        for part in term.args:
            yield from _list_conjuncts(part, definitions)
    elif is_quantified(term):
        every, body = open_bind(term)
        for part in _list_conjuncts(body, definitions):
            bounds = [b for b in every if b.symbol in part.free]
            yield bind(term.binder, bounds, part) if bounds else part
    elif not mentions_next(formula, definitions) and not _is_member(formula):
        yield formula


def _is_member(formula: Term) -> bool:
    r"""Whether the formula is ``m \in messages`` for a bound m, which only repeats m's domain."""
    return is_builtin(formula, "\\in") and formula.args[0] in [*map(ref, formula.free)]


def propose_computed_numbers(typed: TypedSystem, texts: Sequence[Term]) -> Iterator[Template]:
    """Compare a number that the specification computes with others: ``granted[c] <= now + Term``."""
    stored = [part for part, own in typed.parts if typed.is_number(own)]
    computed = {f.term: f for f in _find_arithmetic(typed.system, texts)}
    for part, _ in typed.select_parts("Seq"):
        length = builtin("Len", part.term)
        computed.setdefault(length, Template(length, part.parameters))
    terms, number = list(computed.values()), Template(*typed.make_variable(builtin("Nat")))
    for i, one in enumerate(terms):
        for two in (*stored, *terms[:i], number):
            if variables_in(builtin("+", one.term, two.term), typed.definitions):
                yield from typed.compare(one, two, "<=", ">=")


def _find_arithmetic(system: TransitionSystem, texts: Sequence[Term]) -> Iterator[Template]:
    """The arithmetic terms that mention variables, and the constants that are compared with numbers."""
    own = system.own

    def enter(term: Term) -> bool:
        return not is_call(term)

    for term, sorts in walk(texts, own, lambda call: call.op in own and variables_in(call, own), enter):
        if is_builtin_of(term, NUMBERS) and variables_in(term, own):
            yield from read_off(term, sorts, own)
        elif is_builtin_of(term, ("<", "<=")):
            yield from (Template(a) for a in term.args if is_declared(a))
