"""Other plans for a cell whose suggested plan has failed.  Tables and searches for lemmas share them."""

from collections.abc import Callable, Iterator
from enum import IntEnum, auto
from functools import cached_property
from typing import Final

from msgspec import Struct

from tlaverify.encodings.encode import INSTANTIATED
from tlaverify.induction.engine.effort import ALL_PASSES, ALL_PASSES_BRIEFLY, FIRST_PASSES, Effort
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import INIT, NEXT, CellKey, CellPlan, deduplicate
from tlaverify.induction.graph.facts.helpers import is_large
from tlaverify.induction.graph.facts.operators import OPERATORS, find_uses
from tlaverify.induction.graph.scope import AT_MOST_ONE
from tlaverify.induction.graph.sizes import mentions_sizes
from tlaverify.induction.problem.choices import find_choices
from tlaverify.induction.problem.finiteness import eliminate_counting
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, conjunction, is_builtin
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head

_ACTION_FACTOR: Final = 1.5
"""A single action gets more than a row, because it cannot be split if it fails."""
LONGER: Final = Effort("first", 4.75, ("typed-def",))
"""Just below what the first pass has in the whole portfolio, so that ``verify check`` succeeds, too."""
UNTYPED: Final = Effort("", 0.1, ("untyped",))
BUILT: Final = Effort("", 0.3, ("typed-built",))
FROM_MODELS: Final = Effort("", 0.3, (INSTANTIATED,))
MOST_PASSES: Final = Effort("", 0.3)
"""A failure with this effort takes about one turn of a search."""


class Depth(IntEnum):
    """How much a search spends on a cell.  The likelier it is true, the more a failure may cost."""

    GLANCE = auto()
    """The first passes with the suggested citations.  No row is split."""
    BRIEF = auto()
    """Other citations, in tenths of a second each."""
    PATIENT = auto()
    """More time and more premises for the first passes."""
    THOROUGH = auto()
    """All passes, in about a second each."""
    FULL = auto()
    """The whole budget, and a search for a counterexample."""


type StructuredWriter = Callable[[CellBuilder, CellKey, CellPlan], CellPlan | None]
"""Proves a lemma for the cell from the plan's premises, and returns a plan that cites it."""


class OpenCell(Struct, frozen=True, dict=True):
    """A cell for which ``plan`` has failed.  ``is_cut_short``: whether the solver ran out of resources.

    structured  None for a table, which has tactics for structured proofs.
    """

    builder: CellBuilder
    key: CellKey
    plan: CellPlan
    is_cut_short: bool
    structured: StructuredWriter | None = None

    @cached_property
    def terms(self) -> list[Term]:
        """The action, and then the conjuncts."""
        return self.builder.list_terms(self.key, self.plan)

    @property
    def system(self) -> TransitionSystem:
        return self.builder.problem.system

    @cached_property
    def quorum_facts(self) -> int:
        """The number of theorems that the plan cites about one family of quorums."""
        if not self.plan.quorums:
            return 0
        families = self.builder.scope.find_families(self.terms)
        return max((len(self.builder.graph.families[family]) for family in families), default=0)

    @cached_property
    def needs_instances(self) -> bool:
        used = symbols_in(conjunction(self.terms), self.system.definitions)
        has_helpers = any(helper in used for helper in self.builder.scope.large_helpers)
        return self.builder.sizes.occur_in(self.terms) or has_helpers

    @property
    def is_large_row(self) -> bool:
        """Whether the cell encodes many actions.  It is split if its proof matters."""
        return self.builder.can_split(self.key) and is_large(self.system)

    def with_all_premises(self) -> CellPlan:
        if self.key.column == INIT or self.plan.implied:
            return self.plan
        return replace(self.plan, premises=deduplicate((*self.plan.premises, *self.builder.graph.conjuncts)))


def choose_first_effort(builder: CellBuilder, key: CellKey) -> Effort:
    """The pass for cardinalities takes five times as long as the plain one, so most cells begin without."""
    if builder.sizes.concern(key.conjunct):
        return FIRST_PASSES
    return Effort("first", 1.0 if key.column == NEXT else _ACTION_FACTOR, ("typed-def",))


def add_assumptions(builder: CellBuilder, key: CellKey, plan: CellPlan) -> CellPlan:
    """Cite all assumptions from the TLC model that may matter.  A proof keeps only those that it needs."""
    # An obligation has equal facts only once, so a trial without the assumption would lose the theorem, too.
    optional = frozenset(builder.scope.optional).difference(builder.scope.outsiders.values())
    if optional and not builder.sizes.occur_in(builder.list_terms(key, plan)):
        optional = frozenset(f for f in optional if not mentions_sizes(f, builder.graph.system))
    return replace(plan, assumptions=plan.assumptions | optional)


def _toggle_operator_facts(cell: OpenCell) -> Iterator[CellPlan]:
    """A cell begins with these facts if its conjuncts use such operators.  Its action may need them, too."""
    facts = cell.plan.facts
    if OPERATORS in facts:
        yield replace(cell.plan, facts=tuple(fact for fact in facts if fact != OPERATORS))
    elif cell.is_large_row:
        return  # all actions together have too many uses
    elif any(find_uses(term, cell.system) for term in cell.terms):
        yield replace(cell.plan, facts=(*facts, OPERATORS))


def _toggle_quorum_facts(cell: OpenCell) -> Iterator[CellPlan]:
    """Their theorems show that two quorums meet, but only the definition shows that a set becomes one."""
    with_facts = replace(cell, plan=replace(cell.plan, quorums=True))
    if with_facts.quorum_facts and not (cell.plan.quorums and cell.is_cut_short):
        yield replace(cell.plan, quorums=not cell.plan.quorums, effort=FIRST_PASSES)


def _cite_other_facts(cell: OpenCell) -> Iterator[CellPlan]:
    yield from _toggle_operator_facts(cell)
    # The pass for cardinalities also finds extrema, and instantiates the equations of helpers.
    if cell.needs_instances and not cell.is_large_row:
        yield replace(cell.plan, effort=FIRST_PASSES)


def _try_other_encodings(cell: OpenCell) -> Iterator[CellPlan]:
    builder, plan = cell.builder, cell.plan
    # With types, one set of candidates for a CHOOSE may get several symbols, so that its facts do not match.
    if not cell.is_large_row and any(find_choices((term,), cell.system) for term in cell.terms):
        yield replace(plan, facts=(OPERATORS,), effort=replace(UNTYPED, factor=MOST_PASSES.factor))
    # If the typed encoding gives up at once, the untyped one is quick, too.
    will_be_split = builder.sizes.matter and builder.can_split(cell.key)
    if not (cell.is_cut_short or plan.quorums or will_be_split):
        yield replace(plan, effort=UNTYPED)


def cite_triggered_facts(cell: OpenCell) -> Iterator[CellPlan]:
    """The library's theorems about finiteness and majorities slow down the cells that do not need them."""
    if cell.quorum_facts or not cell.needs_instances:
        return
    if eliminate_counting(cell.builder.graph.rows[cell.key.conjunct].formula, cell.system.definitions):
        yield replace(cell.plan, facts=(AT_MOST_ONE,), effort=ALL_PASSES_BRIEFLY)
    for facts in (*cell.builder.sizes.list_triggered(cell.terms), ()):
        yield replace(cell.plan, facts=facts, effort=FIRST_PASSES)


def _write_structured_proof(cell: OpenCell) -> Iterator[CellPlan]:
    builder = cell.builder
    goal = unfold_head(builder.graph.rows[cell.key.conjunct].formula, cell.system.own)
    if cell.is_cut_short and is_builtin(goal, "/\\"):  # its quantifiers would stay, and with them the loop
        return
    is_promising = builder.sizes.are_counted_in(cell.terms) and not cell.quorum_facts
    if is_promising and cell.structured and (plan := cell.structured(builder, cell.key, cell.plan)):
        yield replace(plan, effort=FIRST_PASSES)


def _count_under_quantifiers(cell: OpenCell) -> Iterator[CellPlan]:
    """The encoder states no law about such a count, so no single query can succeed."""
    _, *conjuncts = cell.terms
    if cell.builder.sizes.are_quantified_in(conjuncts):
        yield from _write_structured_proof(cell)


def try_harder(cell: OpenCell) -> Iterator[CellPlan]:
    if cell.is_cut_short and not cell.plan.quorums:
        yield replace(cell.plan, effort=LONGER)
    if not cell.is_cut_short:  # the solver may lack a set or a witness, or have to compare two functions
        yield replace(cell.plan, effort=BUILT)
    if not cell.quorum_facts:  # premises that suffice in small instances may not suffice in all
        whole = replace(cell, plan=cell.with_all_premises())
        yield whole.plan
        yield from _toggle_operator_facts(whole)
        yield from _write_structured_proof(whole)
    if cell.builder.find_hidden_helpers(cell.key):  # a guard may call one
        opened = replace(cell, plan=replace(cell.with_all_premises(), expanded=True))
        yield opened.plan
        yield from _cite_other_facts(opened)


def vary_plan(cell: OpenCell, depth: Depth) -> Iterator[CellPlan]:
    """The attempts of a search, which knows the premises of its lemmas and has its own counterexamples."""
    # Theorems about quorums yield new members without end, unless models choose the instances.
    if depth >= Depth.BRIEF and cell.plan.quorums and cell.is_cut_short:
        yield replace(cell.plan, effort=FROM_MODELS)
    yield from _cite_other_facts(cell)
    if depth >= Depth.BRIEF:
        yield from _toggle_quorum_facts(cell)
        yield from _try_other_encodings(cell)
        yield from _count_under_quantifiers(cell)
    if depth >= Depth.PATIENT:
        yield from cite_triggered_facts(cell)
        yield from _write_structured_proof(cell)
        yield from try_harder(cell)
    if depth >= Depth.THOROUGH:
        yield replace(cell.plan, effort=MOST_PASSES)
    if depth >= Depth.FULL:
        yield replace(cell.plan, effort=ALL_PASSES)
        # The last attempt hides nothing, so that its counterexample is one to the whole invariant.
        yield replace(cell.with_all_premises(), expanded=True, effort=ALL_PASSES)
