"""The first atoms: they come from the variables' types, and from the specification and the property."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import combinations_with_replacement
from typing import Final

from tlaverify.induction.problem.type_structure import Template, TypeStructure
from tlaverify.induction.problem.walk import walk
from tlaverify.kernel.mentions import mentions_next, reached_subterms, symbols_in, variables_in
from tlaverify.kernel.operators import RELATIONS
from tlaverify.kernel.rewrite import expand_call, map_children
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
from tlaverify.search.infer.grammar.members import Members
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
    found = list(_list_predicates(system, texts, Members(structure, types)))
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
    found = list(_list_predicates(system, texts, Members(TypeStructure(system.definitions), types)))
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


def _list_predicates(system: TransitionSystem, texts: Sequence[Term], members: Members) -> Iterator[Template]:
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
