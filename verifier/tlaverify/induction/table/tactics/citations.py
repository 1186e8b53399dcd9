"""Tactics that begin with the premises in a cell's core, and vary its facts, its encoding and its effort."""

from collections.abc import Iterator
from typing import Final

from tlaverify.induction.engine.effort import ALL_PASSES_BRIEFLY, FIRST_PASSES, Effort
from tlaverify.induction.graph.attempts import (
    BUILT,
    FROM_MODELS,
    LONGER,
    MOST_PASSES,
    UNTYPED,
    add_assumptions,
)
from tlaverify.induction.graph.cells import CellKey, CellPlan
from tlaverify.induction.graph.facts.operators import OPERATORS, find_uses
from tlaverify.induction.graph.scope import AT_MOST_ONE
from tlaverify.induction.problem.choices import find_choices
from tlaverify.induction.problem.finiteness import eliminate_counting
from tlaverify.induction.table.open_table import OpenTable
from tlaverify.induction.table.tactics.core import CorePlan, read_core
from tlaverify.induction.table.tactics.premises import LONG_SEARCH, is_cut_short, make_plain_plan
from tlaverify.induction.table.tactics.rows import is_slow_row
from tlaverify.kernel.structs import replace

_WITH_LAWS: Final = Effort("first", 1.0, ("typed-sizes",))
_WITH_SORTS: Final = Effort("", 0.2, ("sorted",))


def use_sorts(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """Where triggers loop, this pass mostly needs milliseconds.  For a false cell, it would take seconds."""
    failure = table.graph.failures.get(key)
    if table.builder.is_relational and failure and failure.is_cut_short:
        yield add_assumptions(table.builder, key, replace(table.complete_suggestion(key), effort=_WITH_SORTS))


def assume_core(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """The conjuncts that a cell needs for fixed constants mostly suffice for all."""
    core = read_core(table, key)
    if table.knows_premises:
        yield from () if is_slow_row(table, key) else [core.plan]
        return
    # The theorems about operators take seconds to guess and to prove.
    plain = replace(core.plan, facts=())
    yield replace(plain, effort=FIRST_PASSES) if core.needs_instances else plain
    if not (core.needs_instances or is_cut_short(table, key, plain)):  # the solver may lack a law
        yield replace(plain, effort=_WITH_LAWS)
    if (with_quorums := core.with_quorums()).cites_quorums:
        yield with_quorums.plan


def repeat_operator_facts(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """If one conjunct has needed the theorems about an action's operators, the others do, too."""
    if earlier := table.prover.with_operators.get(key.column):
        yield replace(table.complete_suggestion(key), facts=earlier.facts, effort=earlier.effort)


def instantiate_from_models(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    r"""Triggers drown in a chain of ``\A \E`` through quorums and logs."""
    if _suits_models(table, key):
        yield from _choose_instances(table, key, FROM_MODELS)


def instantiate_longer(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """A few seconds more for each cell cost less than the structured proofs that follow."""
    if _suits_models(table, key):
        yield from _choose_instances(table, key, LONG_SEARCH)


def instantiate_quorums(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """Theorems about quorums yield new members without end, unless models choose the instances."""
    core = read_core(table, key)
    if core.plan.quorums and core.is_cut_short:
        yield replace(core.plan, effort=FROM_MODELS)


def cite_other_facts(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """With the theorems about operators and without, and with instances of the laws of sizes."""
    if is_slow_row(table, key):
        return
    core = read_core(table, key).with_quorums()
    yield core.plan
    yield from _vary_facts(core)


def use_other_encodings(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    builder = table.builder
    core = read_core(table, key).with_quorums()
    plan = core.plan
    # Their theorems show that two quorums meet, but only the definition shows that a set becomes one.
    has_quorums = replace(core, plan=replace(plan, quorums=True)).cites_quorums
    if has_quorums and not (plan.quorums and core.is_cut_short):
        yield replace(plan, quorums=not plan.quorums, effort=FIRST_PASSES)
    # With types, one set of candidates for a CHOOSE may get several symbols, so that its facts do not match.
    if not core.is_large_row and any(find_choices((term,), table.graph.system) for term in core.terms):
        yield replace(plan, facts=(OPERATORS,), effort=replace(UNTYPED, factor=MOST_PASSES.factor))
    # If the typed encoding gives up at once, the untyped one is quick, too.
    will_be_split = builder.sizes.matter and builder.can_split(key)
    if not (core.is_cut_short or plan.quorums or will_be_split):
        yield replace(plan, effort=UNTYPED)


def cite_triggered_facts(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """The library's theorems about finiteness and majorities slow down the cells that do not need them."""
    core = read_core(table, key).with_quorums()
    if core.cites_quorums or not core.needs_instances:
        return
    if eliminate_counting(table.graph.rows[key.conjunct].formula, table.graph.system.definitions):
        yield replace(core.plan, facts=(AT_MOST_ONE,), effort=ALL_PASSES_BRIEFLY)
    for facts in (*table.builder.sizes.list_triggered(core.terms), ()):
        yield replace(core.plan, facts=facts, effort=FIRST_PASSES)


def try_harder(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """A solver that ran out of resources may only need more, and a core may lack a premise."""
    core = read_core(table, key).with_quorums()
    if core.is_cut_short and not core.plan.quorums:
        yield replace(core.plan, effort=LONGER)
    if not core.is_cut_short:  # the solver may lack a set or a witness, or have to compare two functions
        yield replace(core.plan, effort=BUILT)
    whole = core.with_all_premises()
    if not core.cites_quorums:
        yield whole.plan
        yield from _toggle_operator_facts(whole)
    if table.builder.find_hidden_helpers(key):  # a guard may call one
        opened = replace(whole, plan=replace(whole.plan, expanded=True))
        yield opened.plan
        yield from _vary_facts(opened)


def instantiate_with_all(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """The long search for instances, also where structured proofs had seemed better."""
    if table.builder.can_split(key):
        return
    core = read_core(table, key).with_quorums()
    if not _suits_models(table, key):
        yield replace(core.plan, facts=(), effort=LONG_SEARCH)
    if _is_about_an_action(table, key):
        yield replace(
            make_plain_plan(table, key, table.graph.conjuncts, LONG_SEARCH), quorums=core.plan.quorums
        )


def use_most_passes(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    yield replace(read_core(table, key).with_quorums().plan, effort=MOST_PASSES)


def hide_nothing(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
    """This is the last attempt, so that a counterexample to its step is one to the whole invariant."""
    whole = read_core(table, key).with_quorums().with_all_premises()
    yield replace(whole.plan, expanded=True, effort=MOST_PASSES)


def _toggle_operator_facts(core: CorePlan) -> Iterator[CellPlan]:
    """A cell begins with these facts if its conjuncts use such operators.  Its action may need them, too."""
    facts = core.plan.facts
    if OPERATORS in facts:
        yield replace(core.plan, facts=tuple(fact for fact in facts if fact != OPERATORS))
    elif core.is_large_row:
        return  # all actions together have too many uses
    elif any(find_uses(term, core.table.graph.system) for term in core.terms):
        yield replace(core.plan, facts=(*facts, OPERATORS))


def _vary_facts(core: CorePlan) -> Iterator[CellPlan]:
    yield from _toggle_operator_facts(core)
    # The pass for cardinalities also finds extrema, and instantiates the equations of helpers.
    if core.needs_instances and not core.is_large_row:
        yield replace(core.plan, effort=FIRST_PASSES)


def _is_about_an_action(table: OpenTable, key: CellKey) -> bool:
    """Whether the cell says that one conjunct is preserved.  A search has other cells, too."""
    return not (
        table.builder.can_split(key) or table.graph.plans[key].implied or table.builder.is_step_goal(key)
    )


def _suits_models(table: OpenTable, key: CellKey) -> bool:
    """For queues, and for counts that no theorem about quorums hides, structured proofs do better."""
    if table.has_queues or not _is_about_an_action(table, key):
        return False
    core = read_core(table, key)
    return not core.has_counts or core.with_quorums().cites_quorums


def _choose_instances(table: OpenTable, key: CellKey, effort: Effort) -> Iterator[CellPlan]:
    """A search that runs out of instances lacks a premise.  One that runs out of time may have too many."""
    # Without an answer for fixed constants, nothing tells which conjuncts the cell needs.
    has_core = table.knows_premises or table.is_unrefuted(key)
    premises = table.graph.plans[key].premises if has_core else ()
    quorums = read_core(table, key).has_counts
    plan = replace(make_plain_plan(table, key, premises, effort), quorums=quorums)
    yield plan
    names = [] if premises and is_cut_short(table, key, plan) else table.graph.conjuncts
    yield replace(make_plain_plan(table, key, names, effort), quorums=quorums)
