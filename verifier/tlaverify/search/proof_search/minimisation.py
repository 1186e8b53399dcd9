"""Tell the minimiser which citations of a found proof are likely to be needless."""

from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from typing import Final

from tlaverify.explain.citations.additions import Addition, with_additions
from tlaverify.induction.engine.effort import Effort
from tlaverify.induction.graph.minimise import ShrinkingLeaf, minimise
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Hypothesis, Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Level, Symbol, is_builtin
from tlaverify.language.semantics.levels import level_of
from tlaverify.obligations.replace import terms_of
from tlaverify.search.proof_search.citations import SufficientPremises
from tlaverify.search.proof_search.premise_selection import list_folded
from tlaverify.search.proof_search.prover import MIN_FACTOR, BudgetedProver, OutOfBudget
from tlaverify.search.proof_search.shapes import list_assumed_terms
from tlaverify.solvers.minimal import bisect
from tlaverify.solvers.schedule.result import Result

LEAF_SHARE: Final = 0.05
"""Default share of the budget for minimising the citations of one leaf.

A proof has many leaves, and is valid without this work.
"""
_REDUCED_EFFORT: Final = 0.5
"""A query with fewer definitions is easier: it gets this fraction of the effort that the full proof took."""


class CitationHistory:
    """Which citations the leaves of a proof have needed.  That saves most trials for the next leaf.

    needed  the citations that an earlier leaf needed.
    unused  the citations that earlier leaves did not need.
    """

    def __init__(self, prover: BudgetedProver) -> None:
        self._prover: Final = prover
        self.needed: Final[set[Addition]] = set()
        self.unused: Final[set[Addition]] = set()

    def shorten(self, enough: SufficientPremises, share: float = LEAF_SHARE) -> SufficientPremises:
        """Return the needed citations, minimising only as far as a ``share`` of the budget allows."""
        less = replace(enough.effort, factor=max(MIN_FACTOR, _REDUCED_EFFORT * enough.effort.factor))
        leaf = _FoundLeaf(enough, less, self)
        is_minimal = False
        with suppress(OutOfBudget):
            is_minimal = minimise([leaf], self._prover.check, share * self._prover.budget)
        kept = leaf.kept
        if is_minimal:  # a proof step that this leaf needs is of no use to the next one
            self.needed.update(a for a in kept if isinstance(a, Symbol) or not a.name.startswith("<"))
        self.unused.update(set(enough.selection).difference(kept))
        self.unused.difference_update(kept)
        if "ExpandENABLED" in enough.pragmas:  # TLAPS expands only the definitions that are cited
            actions = (a for a in enough.selection if isinstance(a, Symbol) and a.level is Level.ACTION)
            kept = list(dict.fromkeys((*kept, *actions)))
        return replace(enough, selection=tuple(a for a in enough.selection if a in kept), minimal=is_minimal)


class _FoundLeaf(ShrinkingLeaf[Addition]):
    """``obligation`` has no citations, and ``kept`` has those that prove it."""

    def __init__(self, enough: SufficientPremises, effort: Effort, history: CitationHistory) -> None:
        super().__init__(enough.bare, effort)
        self.kept = _drop_unused_definitions(enough.bare, enough.selection)
        self._history: Final = history

    def propose_removals(self) -> Iterator[list[Addition]]:
        for droppable in (_find_other_actions(self.obligation, self.kept), self._history.unused):
            if likely := [addition for addition in self.kept if addition in droppable]:
                yield likely
        needed = self._history.needed | _find_assumed_actions(self.obligation, self.kept)
        for kind in (Hypothesis, Symbol):  # a dropped fact may take definitions with it
            doubtful = [a for a in self.kept if isinstance(a, kind) and a not in needed]
            yield from bisect(doubtful, lambda: self.kept)

    def without(self, citations: Collection[Addition]) -> Obligation:
        return with_additions(self.obligation, [a for a in self.kept if a not in citations])

    def accept(self, citations: Collection[Addition], result: Result) -> None:
        self.kept = _drop_unused_definitions(self.obligation, [a for a in self.kept if a not in citations])


def _find_other_actions(bare: Obligation, selection: Sequence[Addition]) -> set[Addition]:
    """If a cited step is an action (a CASE), return the actions that no cited step or goal mentions."""
    steps = [a.statement for a in selection if isinstance(a, Hypothesis) and a.name.startswith("<")]
    cases = [t for t in terms_of(steps) if level_of(t, bare.definitions) is Level.ACTION]
    own = {s for t in (bare.goal, *cases) for s in symbols_in(t, bare.definitions)}
    actions = (a for a in selection if cases and isinstance(a, Symbol) and a.level is Level.ACTION)
    return {a for a in actions if a not in own}


def _find_assumed_actions(bare: Obligation, selection: Sequence[Addition]) -> set[Addition]:
    """Return the actions of an assumed ``[Next]_vars``, unless a fact describes their effect.

    An unexpanded action may change any variable, so a query without its definition cannot succeed.
    """
    facts = [a.statement for a in selection if isinstance(a, Hypothesis)]
    if any(level_of(t, bare.definitions) is Level.ACTION for t in terms_of(facts)):
        return set()
    premises = conjuncts(bare.goal.args[0]) if is_builtin(bare.goal, "=>") else ()
    steps = [t.args[0] for t in (*premises, *list_assumed_terms(bare)) if is_builtin(t, "[]_")]
    return {s for t in steps for s in symbols_in(t, bare.definitions) if s.level is Level.ACTION}


def _drop_unused_definitions(bare: Obligation, selection: Sequence[Addition]) -> list[Addition]:
    """Drop the definitions that neither the obligation nor the selected facts use."""
    used = list_folded(bare, (a for a in selection if isinstance(a, Hypothesis)))
    return [a for a in selection if isinstance(a, Hypothesis) or a in used]
