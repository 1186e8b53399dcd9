"""The ladder: everything that is tried to decide a cell, the cheapest first.

A *rung* varies the plan of one cell: its citations, its encoding or its effort.  A *sweep* chooses premises
for the open cells of a table, or refutes them.  The searches for invariants know the premises of their
lemmas and have their own counterexamples, so their cells climb only the rungs.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from itertools import zip_longest
from typing import Final

from tlaverify.induction.graph import attempts
from tlaverify.induction.graph.attempts import Depth, GroundWriter, Rung
from tlaverify.induction.graph.prover import CellProver
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.table.premises import PremiseSearch


@dataclass(frozen=True, slots=True)
class Sweep:
    """``only_large``: whether a table with few cells skips it."""

    name: str
    run: Callable[[PremiseSearch], None]
    only_large: bool = False


LADDER: Final[tuple[Rung | Sweep, ...]] = (
    # For fixed constants, a cell is decided in milliseconds.  The user waits for the rows that are new.
    Sweep("new-rows", PremiseSearch.decide_new_rows),
    # A counterexample that the new lemmas do not exclude needs no search.
    Sweep("last-counterexamples", PremiseSearch.replay_counterexamples),
    # After an edit, most plans of the last run still work, and their results are cached.
    Sweep("remembered", PremiseSearch.prove_remembered),
    # What is left of the old rows has changed, or was never proved.
    Sweep("old-rows", PremiseSearch.decide_old_rows),
    # --fixed-constants ends here.
    Sweep("skip-proofs", PremiseSearch.skip_proofs),
    # If the module allows no other constants, a proof adds nothing.  Only a few are cheap enough to try.
    Sweep("skip-answered", PremiseSearch.skip_answered_unless_easy),
    # The conjuncts that a cell needs for fixed constants mostly suffice for all.
    Sweep("cores", PremiseSearch.plan_cells),
    # The user has proved a cell by hand only because all other rows have failed.
    Sweep("stated-cells", PremiseSearch.cite_stated_cells),
    # Init and stuttering need no choice of premises, so one step serves each of these columns.
    Sweep("trivial-columns", PremiseSearch.prove_trivial_columns),
    # One step for a whole column encodes its action only once.
    Sweep("columns", PremiseSearch.prove_columns, only_large=True),
    # Assuming all conjuncts takes less time than the circuits that select premises.
    Sweep("plain", PremiseSearch.prove_plainly, only_large=True),
    # An action may need the facts about folds and choices, or be slowed down by them.
    Rung("operator-facts", Depth.GLANCE, attempts.toggle_operator_facts),
    # With types, one set of candidates may get several symbols, so that its facts do not match.
    Rung("untyped-choices", Depth.BRIEF, attempts.encode_choices_without_types),
    # The pass for cardinalities also finds extrema, and instantiates the equations of helpers.
    Rung("instances", Depth.GLANCE, attempts.instantiate_lemmas, for_columns=True),
    # A core that was found within bounds may lack a premise, for example if no number can grow.
    Sweep("small-cores", PremiseSearch.refine_small_cores, only_large=True),
    # A cell that was too hard for a core would assume all of a small invariant, and so depend on every edit.
    Sweep("missing-cores", PremiseSearch.refine_without_cores),
    # A conjunct that others imply needs one proof, and none for each action.
    Sweep("one-state", PremiseSearch.derive_in_one_state),
    # No solver finds an induction, and most recursive predicates in invariants just stay true.
    Sweep("stability", PremiseSearch.prove_by_stability),
    # Counts, sums and queues are easy once a proof has named its processes, and chosen instances for them.
    Sweep("ground", PremiseSearch.instantiate_at_constants),
    # The user's theorems have the ideas that solvers lack, but each choice of them takes a query.
    Sweep("theorems", PremiseSearch.cite_theorems),
    # An action changes little, so most cases need only the goal itself.
    Sweep("ground-cases", PremiseSearch.split_into_cases),
    # A large circuit takes seconds, but less than the attempts below.
    Sweep("hard-cells", PremiseSearch.decide_hard_cells),
    # The next lemma may make a hard proof easy, so a counterexample ends the work on the true cells.
    Sweep("skip-unrefuted", PremiseSearch.skip_unrefuted),
    # Induction about ``Cardinality(S) <= 1`` is slow, and another conjunct usually implies it.
    Sweep("counting-rows", PremiseSearch.derive_counting_rows, only_large=True),
    # An argument about quorums follows a chain of messages, whose numbers no trigger matches.
    Sweep("ground-matching", PremiseSearch.keep_quantifiers_in_first_rows),
    # The conjuncts that are proved for an action by now may be assumed after it.
    Sweep("next-state", PremiseSearch.assume_next_state),
    # A later row may need an argument of its own, and may then help those after it.
    Sweep("ground-matching-again", PremiseSearch.keep_quantifiers),
    Sweep("next-state-again", PremiseSearch.assume_next_state),
    # A cell that holds for the constants is probably true, and a large table has slow scopes.
    Sweep("cores-again", PremiseSearch.prove_from_cores, only_large=True),
    # A consequence of an open cell may be false, or have a proof of its own.
    Sweep("release", PremiseSearch.release_waiting),
    # Most open cells are false or lack a premise, and a small counterexample shows which.
    Sweep("first-scope", PremiseSearch.refine_in_first_scope),
    # A cell that is still open may need an empty set, or a third element or number.
    Sweep("smallest-scopes", PremiseSearch.refine_in_smallest_scopes),
    # A threshold that is too low may still suffice for the model's number of processes.
    Sweep("other-thresholds", PremiseSearch.refute_with_other_thresholds),
    # The user has a counterexample to read, and all that follows is costly.
    Sweep("skip-costly", PremiseSearch.skip_after_counterexample),
    # If the typed encoding gives up at once, the untyped one is quick, too.
    Rung("untyped", Depth.BRIEF, attempts.encode_without_types),
    # Theorems about quorums yield new members without end, unless the encoding has a horizon.
    Rung("horizons", Depth.BRIEF, attempts.bound_instances),
    # The first look has left out large numbers.
    Sweep("all-numbers", PremiseSearch.refute_with_all_numbers),
    # Some counterexamples need three elements, or values that only a behaviour builds.
    Sweep("larger-scopes", PremiseSearch.refine_in_larger_scopes),
    # The library's theorems about finiteness and majorities slow down the cells that do not need them.
    Rung("triggered-facts", Depth.PATIENT, attempts.cite_triggered_facts),
    # A guessed lemma is often false, so it gets a ground proof only when single queries have failed.
    Rung("ground-lemma", Depth.BRIEF, attempts.write_ground_proof),
    # A solver that ran out of resources may only need more.
    Rung("longer", Depth.PATIENT, attempts.wait_longer),
    # Premises that suffice in small instances may not suffice in all.
    Rung("all-premises", Depth.PATIENT, attempts.assume_all_conjuncts),
    # Another solver or encoding may succeed quickly.
    Rung("most-passes", Depth.THOROUGH, attempts.run_most_passes),
    # A needless premise can mislead the solvers, but finding it takes a search for each.
    Sweep("fewest-conjuncts", PremiseSearch.prove_from_fewest_conjuncts),
    # The rows that are finished by now may imply an open one.
    Sweep("all-conjuncts", PremiseSearch.prove_from_all_conjuncts, only_large=True),
    # A theorem about the next state needs its rows there, and more are finished by now.
    Sweep("theorems-again", PremiseSearch.cite_theorems),
    # A false cell would waste the whole budget of the next row.
    Sweep("all-scopes", PremiseSearch.refute_in_all_scopes),
    # A cell is unknown only if it fails with the budget of an ordinary step.
    Rung("all-passes", Depth.FULL, attempts.run_all_passes),
    # The last few cells may need a proof of several steps, which takes seconds to find.
    Sweep("proof-search", PremiseSearch.search_proofs),
)
"""``python -m bench ablate`` measures the rows by their names."""


def decide_cells(cells: PremiseSearch) -> None:
    """Take the open cells of a table up the ladder.  Raises KeyboardInterrupt."""
    for row, following in zip_longest(LADDER, LADDER[1:]):
        if not cells.list_open():
            return
        if isinstance(row, Sweep):
            if cells.is_large or not row.only_large:
                row.run(cells)
        elif not isinstance(following, Rung):
            # A sweep may have changed a plan, so this begins at the lowest rung.  It repeats no attempt.
            cells.prove_open(row.depth)
        cells.prove_waiting()


def make_cell_prover(trials: CellTrials, ground: GroundWriter | None = None) -> CellProver:
    """A prover that climbs the rungs of the ladder."""
    return CellProver(trials, [row for row in LADDER if isinstance(row, Rung)], ground)
