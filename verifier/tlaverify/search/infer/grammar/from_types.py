r"""The first atoms: they come from the variables' types, and from the specification and the property.

Formulas about messages and other elements are generalised: a parameter replaces each field.

    \A n \in sent : n.acc = a => m.bal > n.bal
    gives   \A n \in sent : n.acc = a => b > n.bal     for b \in Nat
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import combinations_with_replacement
from typing import Final

from tlaverify.induction.problem.sites import walk
from tlaverify.induction.problem.type_structure import Template, TypeStructure, read_fields
from tlaverify.kernel.mentions import mentions_next, reached_subterms, symbols_in, variables_in
from tlaverify.kernel.operators import RELATIONS
from tlaverify.kernel.rewrite import expand_call, map_children, replace_terms, subterms
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Let,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.language.semantics.unfold import CannotUnfold, without_let
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.infer.grammar.variants import insert_parameters, insert_parts
from tlaverify.search.infer.samples.atoms import read_off

_CONNECTIVES: Final = ("/\\", "\\/", "~", "=>", "<=>", "IF", "[]_")


def propose_from_types(system: TransitionSystem, types: Mapping[Symbol, Term]) -> Iterator[Template]:
    r"""Atoms such as ``<<a, b>> \in votes``, ``owner[a] = b`` and ``ticket[a] <= ticket[b]``."""
    structure = TypeStructure(system.definitions)
    numbers: list[Template] = []
    for variable, type_ in types.items():
        for part, own in structure.list_parts(ref(variable), type_):
            if structure.is_number(structure.unfold(own)):
                numbers.append(part)
            yield from describe_part(structure, part, own)
    for i, one in enumerate(numbers):
        for j, two in enumerate(numbers):
            if i != j or one.parameters:
                other, bounds = structure.rename_apart(two.term, two.parameters)
                yield Template(builtin("<=", one.term, other), (*one.parameters, *bounds))
                if i <= j:
                    yield Template(builtin("=", one.term, other), (*one.parameters, *bounds))


def propose_equal_sets(system: TransitionSystem, types: Mapping[Symbol, Term]) -> Iterator[Template]:
    """Equations between parts of the state that are sets of one type: ``config[a] = config[b]``."""
    structure = TypeStructure(system.definitions)
    parts = structure.list_state_parts(types)
    sets = [(part, own) for part, own in parts if is_builtin(structure.unfold(own), "SUBSET")]
    for (one, own), (two, other) in combinations_with_replacement(sets, 2):
        if own == other:
            term, bounds = structure.rename_apart(two.term, two.parameters)
            yield Template(builtin("=", one.term, term), (*one.parameters, *bounds))


def describe_part(structure: TypeStructure, part: Template, type_: Term) -> Iterator[Template]:
    r"""Atoms about a part of the state.

    For a function whose domain differs between states, they are ``m \in DOMAIN bag`` and
    ``m \in DOMAIN bag /\ bag[m] = n``, which have a value in each state.
    """
    found = structure.unfold(type_)
    if is_builtin(found, "BOOLEAN"):
        yield part
    elif is_builtin(found, "SUBSET"):
        for member, bounds in structure.list_members(found.args[0]):
            yield Template(builtin("\\in", member, part.term), (*part.parameters, *bounds))
    elif (partial := structure.match_partial(found)) is not None:
        keys, values = partial
        for argument, bounds in structure.list_members(keys):
            inside = builtin("\\in", argument, builtin("DOMAIN", part.term))
            given = (*part.parameters, *bounds)
            yield Template(inside, given)
            for inner, own in structure.list_parts(builtin("APPLY", part.term, argument), values, given):
                for formula in describe_part(structure, inner, own):
                    yield Template(builtin("/\\", inside, formula.term), formula.parameters)
    else:
        for member, bounds in structure.list_members(type_):
            yield Template(builtin("=", part.term, member), (*part.parameters, *bounds))
            if bounds and structure.is_number(found):
                yield Template(builtin("<=", part.term, member), (*part.parameters, *bounds))
                yield Template(builtin("<=", member, part.term), (*part.parameters, *bounds))


def propose_from_text(
    system: TransitionSystem, texts: Sequence[Term], types: Mapping[Symbol, Term], variants: bool = False
) -> Iterator[Template]:
    """Yield the state predicates in the texts, or their variants. Parameters need constant domains."""
    structure = TypeStructure(system.definitions)
    parts = structure.list_state_parts(types)
    found = list(_list_predicates(system, texts, _Members(structure, types)))
    if not variants:
        yield from (f for f in found if variables_in(f.term, system.definitions))
        return
    for formula in found:
        unfolded = Template(_unfold_names(formula.term, system), formula.parameters)
        yield from insert_parameters(unfolded, structure, types)
        yield from insert_parts(formula, structure, parts)


def propose_constant_relations(
    system: TransitionSystem, texts: Sequence[Term], types: Mapping[Symbol, Term]
) -> Iterator[Template]:
    r"""The formulas about constants and elements only: ``<<a, b>> \in Link``, ``Mode = "fast"``."""
    found = list(_list_predicates(system, texts, _Members(TypeStructure(system.definitions), types)))
    found += [
        Template(t)
        for t in reached_subterms(texts, system.definitions)
        if is_builtin_of(t, RELATIONS) and not t.free
    ]
    for formula in dict.fromkeys(found):
        used = symbols_in(formula.term, system.definitions)
        kinds = {s.kind for s in used}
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


def _list_predicates(
    system: TransitionSystem, texts: Sequence[Term], members: _Members
) -> Iterator[Template]:
    """The comparisons, quantified formulas and named predicates under the connectives of the texts."""
    definitions = system.definitions

    def is_quantified(term: Term) -> bool:
        return isinstance(term, Bind) and term.binder in (Binder.FORALL, Binder.EXISTS)

    def is_named(term: Term) -> bool:
        defined = isinstance(term, Apply) and term.op in definitions and term.op.scope
        return bool(defined and variables_in(term, definitions))

    for term, sorts in walk(
        texts, definitions, is_named, lambda t: is_quantified(t) or is_builtin_of(t, _CONNECTIVES)
    ):
        if is_quantified(term) or is_named(term) or is_builtin_of(term, RELATIONS):
            yield from read_off(term, sorts, definitions)
            if not mentions_next(term, definitions):
                yield from members.abstract_fields(term, sorts)


class _Members:
    """Finds the types of the elements of sets in the state.

    types  the type of each variable.
    """

    def __init__(self, structure: TypeStructure, types: Mapping[Symbol, Term]) -> None:
        self._structure, self._types = structure, types

    def abstract_fields(self, term: Term, sorts: Mapping[Symbol, Term]) -> Iterator[Template]:
        """Replace each field of a bound element, such as ``m.bal``, by a new parameter.

        sorts  the domains of the variables bound around the formula.

        Yields nothing if there is no such element, or if the formula mentions an element as a whole.
        """
        definitions = self._structure.definitions
        kinds = {s: self._find_element_type(sorts[s], sorts) for s in term.free if s in sorts}
        members = {s: t for s, t in kinds.items() if t is not None and variables_in(sorts[s], definitions)}
        if not members:
            return
        fields: dict[Term, Term] = {}
        bounds = {s: t for s, t in sorts.items() if s not in members}
        for part in dict.fromkeys(subterms(term)):
            if is_builtin(part, "APPLY") and isinstance(part.args[0], Apply):
                whole = members.get(part.args[0].op)
                type_ = None if whole is None else self._find_field_type(whole, part.args[1])
                if type_ is not None:
                    fields[part], own = self._structure.make_variable(type_)
                    bounds.update((b.symbol, type_) for b in own)
        yield from read_off(replace_terms(term, fields), bounds, definitions)

    def _find_element_type(self, domain: Term, sorts: Mapping[Symbol, Term]) -> Term | None:
        """The constant set that contains the elements of a set, if the types determine it."""
        if isinstance(domain, Bind):
            inner = domain.bounds[0].domain
            return self._find_element_type(inner, sorts) if inner and domain.binder is Binder.FILTER else None
        if not isinstance(domain, Apply) or domain.args:
            return None
        if domain.op.kind is Kind.BOUND:
            around = sorts.get(domain.op)
            return self._find_element_type(around.args[0], sorts) if is_builtin(around, "SUBSET") else None
        whole = self._types.get(domain.op)
        found = None if whole is None else self._structure.unfold(whole)
        return found.args[0] if is_builtin(found, "SUBSET") else None

    def _find_field_type(self, type_: Term, key: Term) -> Term | None:
        """The type of a field, if all records with this field agree on it."""
        found = self._structure.unfold(type_)
        if is_builtin(found, "\\cup"):
            kinds = {t for a in found.args if (t := self._find_field_type(a, key)) is not None}
            return kinds.pop() if len(kinds) == 1 else None
        return read_fields(found).get(key)
