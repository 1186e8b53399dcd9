"""Proof minimisation: remove the citations that a proof does not need."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from tlaverify.explain.citations.additions import (
    Addition,
    definitions_around,
    minimal_additions,
    with_additions,
)
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Hypothesis, Obligation
from tlaverify.kernel.term import Level, Symbol, is_builtin
from tlaverify.language.semantics.levels import level_of
from tlaverify.obligations.replace import terms_of
from tlaverify.search.engine.effort import Effort
from tlaverify.search.proof_search.citations import Premises, SufficientPremises
from tlaverify.search.proof_search.prover import MIN_FACTOR, BudgetedProver, OutOfBudget
from tlaverify.search.proof_search.shapes import terms_assumed

LEAF_SHARE: Final = 0.05
"""Default share of the budget for minimising the citations of one leaf."""
_BATCH_SIZE: Final = 4
"""Number of queries in a batch. The cost is checked between batches."""
_REDUCED_EFFORT: Final = 0.5
"""A query with fewer definitions is easier: it gets this fraction of the effort that the full proof took."""


class Minimiser:
    """Minimises the citations of each leaf in turn, and remembers which citations were needed.

    needed  the citations that an earlier leaf needed.
    unused  the citations that earlier leaves did not need.
    """

    def __init__(self, prover: BudgetedProver) -> None:
        self._prover: Final = prover
        self.needed: Final[set[Addition]] = set()
        self.unused: Final[set[Addition]] = set()

    def minimal(self, enough: SufficientPremises, share: float = LEAF_SHARE) -> Premises:
        """Return the needed citations, minimising only as far as a ``share`` of the budget allows."""
        less = replace(enough.effort, factor=max(MIN_FACTOR, _REDUCED_EFFORT * enough.effort.factor))
        proved = _WithinBudget(self._prover, less, share * self._prover.budget)
        selection = list(enough.selection)
        for droppable in (_other_actions(enough.bare, selection), self.unused):
            sure = [a for a in selection if a not in droppable]
            if len(sure) < len(selection) and proved([with_additions(enough.bare, sure)])[0]:
                selection = sure
        needed = self.needed | _assumed_actions(enough.bare, selection)
        known = [a for a in selection if a in needed]
        new = [a for a in selection if a not in needed]
        kept = [*known, *_minimal(with_additions(enough.bare, known), new, proved)]
        kept = _without_unused_definitions(enough.bare, kept)
        if not proved.ended:  # a proof step that this leaf needs is of no use to the next one
            self.needed.update(a for a in kept if isinstance(a, Symbol) or not a.name.startswith("<"))
        self.unused.update(set(enough.selection).difference(kept))
        self.unused.difference_update(kept)
        if "ExpandENABLED" in enough.pragmas:  # TLAPS expands only the definitions that are cited
            actions = (a for a in enough.selection if isinstance(a, Symbol) and a.level is Level.ACTION)
            kept = list(dict.fromkeys((*kept, *actions)))
        return replace(enough.found([a for a in enough.selection if a in kept]), minimal=not proved.ended)


def _other_actions(bare: Obligation, selection: Sequence[Addition]) -> set[Addition]:
    """If a cited step is an action (a CASE), return the actions that no cited step or goal mentions."""
    steps = [a.statement for a in selection if isinstance(a, Hypothesis) and a.name.startswith("<")]
    cases = [t for t in terms_of(steps) if level_of(t, bare.definitions) is Level.ACTION]
    own = {s for t in (bare.goal, *cases) for s in symbols_in(t, bare.definitions)}
    actions = (a for a in selection if cases and isinstance(a, Symbol) and a.level is Level.ACTION)
    return {a for a in actions if a not in own}


def _assumed_actions(bare: Obligation, selection: Sequence[Addition]) -> set[Addition]:
    """Return the actions of an assumed ``[Next]_vars``, unless a fact describes their effect.

    An unexpanded action may change any variable, so a query without its definition cannot succeed.
    """
    facts = [a.statement for a in selection if isinstance(a, Hypothesis)]
    if any(level_of(t, bare.definitions) is Level.ACTION for t in terms_of(facts)):
        return set()
    premises = conjuncts(bare.goal.args[0]) if is_builtin(bare.goal, "=>") else ()
    steps = [t.args[0] for t in (*premises, *terms_assumed(bare)) if is_builtin(t, "[]_")]
    return {s for t in steps for s in symbols_in(t, bare.definitions) if s.level is Level.ACTION}


class _WithinBudget:
    """Checks whether obligations are proved. Answers False for the rest once ``work`` has been spent."""

    def __init__(self, prover: BudgetedProver, effort: Effort, work: float) -> None:
        self._prover: Final = prover
        self._effort: Final = effort
        self._end: Final = prover.spent + work
        self.ended = False

    def __call__(self, obligations: Sequence[Obligation]) -> list[bool]:
        out: list[bool] = []
        while len(out) < len(obligations) and not self.ended:
            try:
                out += self._prover(obligations[len(out) : len(out) + _BATCH_SIZE], self._effort)
            except OutOfBudget:
                self.ended = True
            self.ended = self.ended or self._prover.spent >= self._end
        return [*out, *(False for _ in obligations[len(out) :])]


def _minimal(bare: Obligation, selection: Sequence[Addition], proved: _WithinBudget) -> list[Addition]:
    """A minimal selection that still proves the obligation: first fewer facts, then fewer definitions."""
    facts: list[Addition] = [a for a in selection if isinstance(a, Hypothesis)]
    definitions: list[Addition] = [a for a in selection if isinstance(a, Symbol)]
    facts = _fewest(with_additions(bare, definitions), facts, proved)
    definitions = [
        a for a in _without_unused_definitions(bare, [*facts, *definitions]) if isinstance(a, Symbol)
    ]
    return [*facts, *_fewest(with_additions(bare, facts), definitions, proved)]


def _without_unused_definitions(bare: Obligation, selection: Sequence[Addition]) -> list[Addition]:
    """Drop the definitions that neither the obligation nor the selected facts use."""
    facts = [a for a in selection if isinstance(a, Hypothesis)]
    near, far, _ = definitions_around(with_additions(bare, facts))
    return [a for a in selection if isinstance(a, Hypothesis) or a in near or a in far]


def _fewest(bare: Obligation, pool: list[Addition], proved: _WithinBudget) -> list[Addition]:
    kept = minimal_additions(bare, pool, proved)
    return [] if len(kept) == 1 and proved([bare])[0] else kept
