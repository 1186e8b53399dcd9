"""A grammar admits the atoms of its sources, one tier at a time."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from msgspec import Struct

from tlaverify.kernel.term import is_builtin
from tlaverify.search.infer.grammar.sources import SOURCES, GrammarContext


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
