"""A grammar admits the atoms of its sources, one tier at a time.

``SOURCES`` has the sources of atoms, under the names that ``strategies.toml`` uses for them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from typing import Final, TypeAlias

from msgspec import Struct

from tlaverify.induction.problem.families import find_declared_families, find_families, propose_quorum_members
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.type_structure import Template, TypeStructure
from tlaverify.induction.problem.types import INDICES
from tlaverify.kernel.term import Term, is_builtin, is_builtin_of
from tlaverify.models.states.instance import Instance
from tlaverify.models.systems.numerals import numerals_in
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.infer.grammar import from_types, tiers
from tlaverify.search.infer.grammar.conjuncts import propose_guards
from tlaverify.search.infer.grammar.numbers import propose_computed_numbers
from tlaverify.search.infer.grammar.sequences import propose_common_elements, propose_from_sequences
from tlaverify.search.infer.grammar.units import AbstractTypes
from tlaverify.search.infer.grammar.variants import insert_numerals
from tlaverify.search.infer.grammar.vocabulary import AtomTable


class GrammarContext:
    """The input of every source of atoms: the problem, its first instance, and the atoms admitted so far."""

    def __init__(self, problem: Problem, instance: Instance, table: AtomTable) -> None:
        self.problem, self.instance, self.table = problem, instance, table
        self.system, self.types = problem.system, problem.typing.types
        self.texts = (problem.system.next, problem.searched, *problem.additions.hints, *problem.steps)
        self.texts += tuple(goal for goal in problem.related if goal not in self.texts)
        self.structure = TypeStructure(problem.system.definitions)

    @cached_property
    def indexed(self) -> list[Template]:
        """The atoms of the types, in which the indices of sequences have a sort of their own."""
        system, types, units = self.system, self.types, AbstractTypes(self.problem)
        formulas = [
            *from_types.propose_from_types(system, types),
            *propose_from_sequences(system, types, INDICES),
        ]
        formulas += propose_common_elements(system, types, INDICES)
        return list(units.mark_indices(filter(units.agree, formulas)))


def _propose_from_types(c: GrammarContext) -> Iterator[Template]:
    formulas = [*from_types.propose_from_types(c.system, c.types), *propose_from_sequences(c.system, c.types)]
    return filter(AbstractTypes(c.problem).agree, formulas)


def _propose_variants(c: GrammarContext) -> Iterator[Template]:
    return from_types.propose_from_text(c.system, c.texts, c.types, variants=True)


def _propose_numerals(c: GrammarContext) -> Iterator[Template]:
    numerals = numerals_in(c.system, (c.system.init, *c.texts))
    for formula in from_types.propose_from_types(c.system, c.types):
        yield from insert_numerals(formula, c.structure, numerals)


def _keep_bounded(c: GrammarContext, formulas: Iterable[Template]) -> Iterator[Template]:
    def is_infinite(sort: Term) -> bool:
        return is_builtin_of(unfold_head(sort, c.system.definitions), ("Nat", "Int", "Seq"))

    return (f for f in formulas if tiers.is_bounded(f.term, is_infinite))


AtomSource: TypeAlias = Callable[[GrammarContext], Iterable[Template]]

SOURCES: Final[Mapping[str, AtomSource]] = {
    "types-of-one-unit": _propose_from_types,
    "types-with-indices": lambda c: c.indexed,
    "equal-sets": lambda c: from_types.propose_equal_sets(c.system, c.types),
    "text": lambda c: from_types.propose_from_text(c.system, c.texts, c.types),
    "variants": _propose_variants,
    "variants-without-numbers": lambda c: (
        f
        for f in _propose_variants(c)
        if not any(b.domain and c.structure.is_number(b.domain) for b in f.parameters)
    ),
    "constant-relations": lambda c: from_types.propose_constant_relations(c.system, c.texts, c.types),
    "guards": lambda c: propose_guards(c.system, c.types),
    "computed-numbers": lambda c: propose_computed_numbers(c.system, c.texts, c.types),
    "numerals": _propose_numerals,
    "quorum-members": lambda c: propose_quorum_members(c.indexed, find_families(c.instance), c.instance),
    "quantified": lambda c: _keep_bounded(c, tiers.quantify_atoms(c.table.list_varying())),
    "pairs-in-quorums": lambda c: _keep_bounded(
        c, tiers.pair_atoms(c.table.list_varying(), find_declared_families(c.instance), True)
    ),
    "pairs": lambda c: _keep_bounded(c, tiers.pair_atoms(c.table.list_varying(), {}, False)),
}


class GrammarRules(Struct, frozen=True):
    """A grammar as data. Sources are named by their keys in ``SOURCES``.

    first          pairs (source, tier) to admit at once. The tier "guard" is for relations between constants,
                   which a clause may have only as side conditions.
    later          the sources of tier 1, 2 and so on, admitted when a learner first asks for the tier.
    max_instances  the largest number of ground instances of one atom.  Each is evaluated in all states.
    subsets        whether a parameter of an atom may range over all subsets of a set.
    """

    first: Sequence[tuple[str, int | str]] = ()
    later: Sequence[Sequence[str]] = ()
    max_instances: int = 200
    subsets: bool = True


class Grammar:
    """Fills ``context.table``. ``on_stage`` is called with a message when a later tier adds atoms."""

    def __init__(self, rules: GrammarRules, context: GrammarContext, on_stage: Callable[[str], None]) -> None:
        self._rules, self._context, self._on_stage = rules, context, on_stage
        self.table = context.table
        self.tier = 0
        for source, tier in rules.first:
            if isinstance(tier, int):
                self._admit(source, tier)
            else:
                self.table.relate(SOURCES[source](context))

    def extend(self) -> bool:
        """Admit the next tier. Returns False if there is none."""
        if self.tier == len(self._rules.later):
            return False
        self.tier += 1
        if new := sum(self._admit(source, self.tier) for source in self._rules.later[self.tier - 1]):
            self._on_stage(f"{new} more predicates to build lemmas from")
        return True

    def _admit(self, source: str, tier: int) -> int:
        formulas = SOURCES[source](self._context)
        if not self._rules.subsets:
            formulas = (f for f in formulas if not any(is_builtin(b.domain, "SUBSET") for b in f.parameters))
        return len(self.table.add(formulas, tier))
