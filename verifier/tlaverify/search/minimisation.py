"""Proof minimisation: remove the citations that a proof does not need."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from tlaverify.explain.missing import Addition, definitions_around, fewest, with_additions
from tlaverify.kernel.sequent import Hypothesis, Obligation
from tlaverify.kernel.term import Level, Symbol
from tlaverify.search.citations import Found, Sufficient
from tlaverify.search.prover import LEAST, Effort, OutOfBudget, Prover

SHARE: Final = 0.05
"""Default share of the budget for minimising the citations of one leaf."""
_AT_ONCE: Final = 4
"""How many queries are sent at once, before their cost is checked."""
_LESS: Final = 0.5
"""A query with fewer definitions is easier: it gets this fraction of the effort that the full proof took."""


class Minimiser:
    """Minimises the citations of one leaf after the other, and uses what it learnt about each citation.

    needed  the citations that an earlier leaf needed.
    unused  the citations that earlier leaves did not need.
    """

    def __init__(self, prover: Prover) -> None:
        self._prover: Final = prover
        self.needed: Final[set[Addition]] = set()
        self.unused: Final[set[Addition]] = set()

    def minimal(self, enough: Sufficient, share: float = SHARE) -> Found:
        """The citations that are needed, as far as this can be decided with a ``share`` of the budget."""
        less = replace(enough.effort, factor=max(LEAST, _LESS * enough.effort.factor))
        proved = _WithinBudget(self._prover, less, share * self._prover.budget)
        selection = list(enough.selection)
        sure = [a for a in selection if a not in self.unused]
        if len(sure) < len(selection) and proved([with_additions(enough.bare, sure)])[0]:
            selection = sure
        known = [a for a in selection if a in self.needed]
        new = [a for a in selection if a not in self.needed]
        kept = [*known, *_minimal(with_additions(enough.bare, known), new, proved)]
        kept = _in_use(enough.bare, kept)
        if not proved.ended:  # a proof step that this leaf needs is of no use to the next one
            self.needed.update(a for a in kept if isinstance(a, Symbol) or not a.name.startswith("<"))
        self.unused.update(set(enough.selection).difference(kept))
        self.unused.difference_update(kept)
        if "ExpandENABLED" in enough.pragmas:  # TLAPS expands only the definitions that are cited
            actions = (a for a in enough.selection if isinstance(a, Symbol) and a.level is Level.ACTION)
            kept = list(dict.fromkeys((*kept, *actions)))
        return replace(enough.found([a for a in enough.selection if a in kept]), minimal=not proved.ended)


class _WithinBudget:
    """Tells which obligations are proved; answers False for all that remain once ``work`` has been spent."""

    def __init__(self, prover: Prover, effort: Effort, work: float) -> None:
        self._prover: Final = prover
        self._effort: Final = effort
        self._end: Final = prover.spent + work
        self.ended = False

    def __call__(self, obligations: Sequence[Obligation]) -> list[bool]:
        out: list[bool] = []
        while len(out) < len(obligations) and not self.ended:
            try:
                out += self._prover(obligations[len(out) : len(out) + _AT_ONCE], self._effort)
            except OutOfBudget:
                self.ended = True
            self.ended = self.ended or self._prover.spent >= self._end
        return [*out, *(False for _ in obligations[len(out) :])]


def _minimal(bare: Obligation, selection: Sequence[Addition], proved: _WithinBudget) -> list[Addition]:
    """A minimal selection that still proves the obligation: first fewer facts, then fewer definitions."""
    facts: list[Addition] = [a for a in selection if isinstance(a, Hypothesis)]
    definitions: list[Addition] = [a for a in selection if isinstance(a, Symbol)]
    facts = _fewest(with_additions(bare, definitions), facts, proved)
    definitions = [a for a in _in_use(bare, [*facts, *definitions]) if isinstance(a, Symbol)]
    return [*facts, *_fewest(with_additions(bare, facts), definitions, proved)]


def _in_use(bare: Obligation, selection: Sequence[Addition]) -> list[Addition]:
    """The premises without definitions that neither the obligation nor the selected facts use."""
    facts = [a for a in selection if isinstance(a, Hypothesis)]
    near, far, _ = definitions_around(with_additions(bare, facts))
    return [a for a in selection if isinstance(a, Hypothesis) or a in near or a in far]


def _fewest(bare: Obligation, pool: list[Addition], proved: _WithinBudget) -> list[Addition]:
    kept = fewest(bare, pool, proved)
    return [] if len(kept) == 1 and proved([bare])[0] else kept
