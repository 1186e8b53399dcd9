"""The sources of atoms, under the names that ``strategies.toml`` uses for them."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import cached_property
from typing import Final, TypeAlias

from tlaverify.kernel.term import Term, is_builtin_of
from tlaverify.models.systems.numerals import numerals_in
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.infer.grammar import containers, from_types, nested, tiers
from tlaverify.search.infer.grammar.conjuncts import formulas_of_conjuncts
from tlaverify.search.infer.grammar.elements import formulas_of_elements
from tlaverify.search.infer.grammar.equations import formulas_of_equations
from tlaverify.search.infer.grammar.families import declared_families, families_in, formulas_of_families
from tlaverify.search.infer.grammar.numbers import formulas_of_numbers
from tlaverify.search.infer.grammar.sequences import formulas_of_common_elements, formulas_of_sequences
from tlaverify.search.infer.grammar.units import AbstractTypes
from tlaverify.search.infer.grammar.variants import with_numerals
from tlaverify.search.infer.grammar.vocabulary import AtomTable
from tlaverify.search.infer.problem.atoms import Template
from tlaverify.search.infer.problem.type_structure import TypeStructure
from tlaverify.search.infer.problem.types import INDICES
from tlaverify.search.infer.samples.instances import Instances
from tlaverify.search.infer.samples.sample import Sample


class GrammarContext:
    """The input of every source of atoms: the problem, its first samples, and the atoms admitted so far."""

    def __init__(self, instances: Instances, samples: list[Sample], table: AtomTable) -> None:
        self.instances, self.samples, self.table = instances, samples, table
        self.problem = problem = instances.problem
        self.system, self.types, self.instance = problem.system, problem.typing.types, samples[0].instance
        self.texts = (problem.system.next, problem.searched, *problem.additions.hints, *problem.steps)
        self.texts += tuple(goal for goal in problem.related if goal not in self.texts)
        self.structure = TypeStructure(problem.system.definitions)

    @cached_property
    def of_types(self) -> list[Template]:
        system, types = self.system, self.types
        return [*from_types.formulas_of_types(system, types), *formulas_of_sequences(system, types)]

    @cached_property
    def indexed(self) -> list[Template]:
        """Like ``of_types``, but the indices of sequences have a sort of their own."""
        system, types, units = self.system, self.types, AbstractTypes(self.problem)
        formulas = [
            *from_types.formulas_of_types(system, types),
            *formulas_of_sequences(system, types, INDICES),
        ]
        formulas += formulas_of_common_elements(system, types, INDICES)
        return list(units.with_indices(filter(units.agree, formulas)))


def _variants(c: GrammarContext) -> Iterator[Template]:
    return from_types.formulas_of_text(c.system, c.texts, c.types, variants=True)


def _numerals(c: GrammarContext) -> Iterator[Template]:
    numerals = numerals_in(c.system, (c.system.init, *c.texts))
    for formula in from_types.formulas_of_types(c.system, c.types):
        yield from with_numerals(formula, c.structure, numerals)


def _keep_bounded(c: GrammarContext, formulas: Iterable[Template]) -> Iterator[Template]:
    def infinite(sort: Term) -> bool:
        return is_builtin_of(unfold_head(sort, c.system.definitions), ("Nat", "Int", "Seq"))

    return (f for f in formulas if tiers.is_bounded(f.term, infinite))


AtomSource: TypeAlias = Callable[[GrammarContext], Iterable[Template]]

SOURCES: Final[Mapping[str, AtomSource]] = {
    "types": lambda c: c.of_types,
    "types-of-one-unit": lambda c: filter(AbstractTypes(c.problem).agree, c.of_types),
    "types-with-indices": lambda c: c.indexed,
    "equal-sets": lambda c: from_types.formulas_of_sets(c.system, c.types),
    "text": lambda c: from_types.formulas_of_text(c.system, c.texts, c.types),
    "variants": _variants,
    "variants-without-numbers": lambda c: (
        f for f in _variants(c) if not any(b.domain and c.structure.is_number(b.domain) for b in f.parameters)
    ),
    "constant-relations": lambda c: from_types.constant_relations(c.system, c.texts, c.types),
    "guards": lambda c: formulas_of_conjuncts(c.system, c.types),
    "computed-numbers": lambda c: formulas_of_numbers(c.system, c.texts, c.types),
    "numerals": _numerals,
    "linear-equations": lambda c: formulas_of_equations(
        c.system, c.types, c.problem.searched, lambda: [*c.samples, *c.instances.sample_other_sizes()]
    ),
    "elements": lambda c: formulas_of_elements(c.system, c.texts),
    "definedness": lambda c: nested.formulas_of_definedness(c.system, c.texts),
    "nested-terms": lambda c: nested.formulas_of_nested_terms(c.system, c.texts, c.types),
    "equal-parts": lambda c: nested.formulas_of_equal_parts(c.structure, c.types),
    "optional-values": lambda c: containers.formulas_of_optional_values(c.structure, c.types),
    "queue-ends": lambda c: containers.formulas_of_queue_ends(c.structure, c.types),
    "projections": lambda c: containers.formulas_of_projections(c.structure, c.types),
    "quorum-members": lambda c: formulas_of_families(c.indexed, families_in(c.instance), c.instance),
    "quantified": lambda c: _keep_bounded(c, tiers.quantify_atoms(c.table.list_varying())),
    "pairs-in-quorums": lambda c: _keep_bounded(
        c, tiers.pairs(c.table.list_varying(), declared_families(c.instance), True)
    ),
    "pairs": lambda c: _keep_bounded(c, tiers.pairs(c.table.list_varying(), {}, False)),
}
