"""A grammar admits the atoms of its sources, one tier at a time.

``SOURCES`` has the sources of atoms, under the names that ``strategies.toml`` uses for them.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from typing import Final

from msgspec import Struct

from tlaverify.induction.engine.trace import TRACE
from tlaverify.induction.problem.families import find_declared_families, find_families, propose_quorum_members
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.type_structure import Template
from tlaverify.induction.problem.types import INDICES
from tlaverify.kernel.term import is_builtin
from tlaverify.search.infer.grammar import from_text, from_types, tiers
from tlaverify.search.infer.grammar.units import AbstractTypes
from tlaverify.search.infer.grammar.vocabulary import AtomTable
from tlaverify.search.infer.samples.atoms import Atom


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
    """Fills ``table``, and is the input of every source of atoms.

    on_stage  is called with a message when a later tier adds atoms.
    origins   the source of each atom, apart from the relations between constants.
    """

    def __init__(
        self, rules: GrammarRules, problem: Problem, table: AtomTable, on_stage: Callable[[str], None]
    ) -> None:
        self._rules, self._on_stage = rules, on_stage
        self.problem, self.table, self.instance = problem, table, table.samples[0].instance
        self.typed = from_types.TypedSystem(problem.system, problem.typing.types)
        self.texts = (problem.system.next, problem.searched, *problem.additions.hints, *problem.steps)
        self.texts += tuple(goal for goal in problem.related if goal not in self.texts)
        self.tier = 0
        self.origins: Final[dict[Atom, str]] = {}
        for source, tier in rules.first:
            if isinstance(tier, int):
                self._admit(source, tier)
            elif f"atoms:{source}" not in TRACE.without:
                table.relate(SOURCES[source](self))

    @cached_property
    def indexed(self) -> list[Template]:
        """The atoms of the types, in which the indices of sequences have a sort of their own."""
        typed, units = self.typed, AbstractTypes(self.problem)
        formulas = [*from_types.propose_from_types(typed), *from_types.propose_from_sequences(typed, INDICES)]
        formulas += from_types.propose_common_elements(typed, INDICES)
        return list(units.mark_indices(filter(units.agree, formulas)))

    def extend(self) -> bool:
        """Admit the next tier. Returns False if there is none."""
        if self.tier == len(self._rules.later):
            return False
        self.tier += 1
        if new := sum(self._admit(source, self.tier) for source in self._rules.later[self.tier - 1]):
            self._on_stage(f"{new} more predicates to build lemmas from")
        return True

    def _admit(self, source: str, tier: int) -> int:
        if f"atoms:{source}" in TRACE.without:
            return 0
        formulas = SOURCES[source](self)
        if not self._rules.subsets:
            formulas = (f for f in formulas if not any(is_builtin(b.domain, "SUBSET") for b in f.parameters))
        added = self.table.add(formulas, tier)
        self.origins.update(dict.fromkeys(added, source))
        return len(added)


def _propose_from_types(g: Grammar) -> Iterator[Template]:
    formulas = [*from_types.propose_from_types(g.typed), *from_types.propose_from_sequences(g.typed)]
    return filter(AbstractTypes(g.problem).agree, formulas)


def _propose_variants_without_numbers(g: Grammar) -> Iterator[Template]:
    for formula in from_text.propose_variants(g.typed, g.texts):
        if not any(b.domain and g.typed.is_number(b.domain) for b in formula.parameters):
            yield formula


def _keep_bounded(g: Grammar, formulas: Iterable[Template]) -> Iterator[Template]:
    return (f for f in formulas if tiers.is_bounded(f.term, g.typed.definitions))


SOURCES: Final[Mapping[str, Callable[[Grammar], Iterable[Template]]]] = {
    "types-of-one-unit": _propose_from_types,
    "types-with-indices": lambda g: g.indexed,
    "equal-sets": lambda g: from_types.propose_equal_sets(g.typed),
    "text": lambda g: from_text.propose_from_text(g.typed, g.texts),
    "variants": lambda g: from_text.propose_variants(g.typed, g.texts),
    "variants-without-numbers": _propose_variants_without_numbers,
    "constant-relations": lambda g: from_text.propose_constant_relations(g.typed, g.texts),
    "guards": lambda g: from_text.propose_guards(g.typed),
    "computed-numbers": lambda g: from_text.propose_computed_numbers(g.typed, g.texts),
    "numerals": lambda g: from_text.propose_numerals(g.typed, g.texts),
    "quorum-members": lambda g: propose_quorum_members(g.indexed, find_families(g.instance), g.instance),
    "quantified": lambda g: _keep_bounded(g, tiers.quantify_atoms(g.table.list_varying())),
    "pairs-in-quorums": lambda g: _keep_bounded(
        g, tiers.pair_atoms(g.table.list_varying(), find_declared_families(g.instance), True)
    ),
    "pairs": lambda g: _keep_bounded(g, tiers.pair_atoms(g.table.list_varying(), {}, False)),
}
