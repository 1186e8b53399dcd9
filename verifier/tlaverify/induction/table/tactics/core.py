"""The plan with the premises that a cell seems to need.  They come from a search, or from an unsat core."""

from functools import cached_property

from msgspec import Struct

from tlaverify.induction.graph.attempts import add_assumptions, choose_first_effort
from tlaverify.induction.graph.cells import INIT, CellKey, CellPlan, deduplicate
from tlaverify.induction.graph.facts.helpers import is_large
from tlaverify.induction.table.open_table import OpenTable
from tlaverify.induction.table.tactics.premises import is_cut_short
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, conjunction


class CorePlan(Struct, frozen=True, dict=True):
    """A plan for a cell, and what tactics ask about it."""

    table: OpenTable
    key: CellKey
    plan: CellPlan

    def with_quorums(self) -> CorePlan:
        """With the theorems about quorums, which are guessed and proved for this.  A search has chosen."""
        if self.table.knows_premises:
            return self
        return replace(self, plan=replace(self.plan, quorums=self.table.has_quorums))

    def with_all_premises(self) -> CorePlan:
        if self.key.column == INIT or self.plan.implied:
            return self
        premises = deduplicate((*self.plan.premises, *self.table.graph.conjuncts))
        return replace(self, plan=replace(self.plan, premises=premises))

    @property
    def is_cut_short(self) -> bool:
        return is_cut_short(self.table, self.key, self.plan)

    @cached_property
    def terms(self) -> list[Term]:
        """The action, and then the conjuncts."""
        return self.table.builder.list_terms(self.key, self.plan)

    @property
    def has_counts(self) -> bool:
        return self.table.builder.sizes.are_counted_in(self.terms)

    @cached_property
    def cites_quorums(self) -> bool:
        """Whether the plan cites a theorem about a family of quorums."""
        return self.plan.quorums and bool(self.table.builder.scope.find_families(self.terms))

    @cached_property
    def needs_instances(self) -> bool:
        builder = self.table.builder
        used = symbols_in(conjunction(self.terms), builder.graph.system.definitions)
        has_helpers = any(helper in used for helper in builder.scope.large_helpers)
        return builder.sizes.occur_in(self.terms) or has_helpers

    @property
    def is_large_row(self) -> bool:
        """Whether the cell encodes many actions.  It is split if its proof matters."""
        return self.table.builder.can_split(self.key) and is_large(self.table.graph.system)


def read_core(table: OpenTable, key: CellKey) -> CorePlan:
    plan = replace(table.graph.plans[key], effort=choose_first_effort(table.builder, key))
    return CorePlan(table, key, add_assumptions(table.builder, key, plan))
