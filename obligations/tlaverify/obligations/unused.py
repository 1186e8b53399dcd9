"""The facts that a step could cite but does not.  They serve for advice only: no prover reads them."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import islice

from tlaverify.kernel import hypotheses
from tlaverify.kernel.sequent import Hypothesis, Sequent
from tlaverify.kernel.term import Term
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.scope import FactEntry, InstanceEntry

MAX_FACTS = 100
"""Advice considers this many facts of a proof, and as many of its module."""

_Statement = Term | Sequent


@dataclass(frozen=True, slots=True)
class Around:
    """The last ``MAX_FACTS`` facts that a module states before a proof.

    Most obligations of a proof share the tuple ``facts``.  The set ``statements`` lets ``without`` check
    quickly whether it can return that tuple unchanged.
    """

    facts: tuple[Hypothesis, ...] = ()
    statements: frozenset[_Statement] = frozenset()

    @staticmethod
    def of(facts: Iterable[Hypothesis]) -> Around:
        """The given facts, without repeated statements."""
        found = {h.statement: h for h in facts}
        return Around(tuple(found.values()), frozenset(found))

    def without(self, statements: Collection[_Statement]) -> tuple[Hypothesis, ...]:
        """The facts whose statements are not among ``statements``."""
        if self.statements.isdisjoint(statements):
            return self.facts
        return tuple(h for h in self.facts if h.statement not in statements)

    def unused(
        self, usable: Iterable[Hypothesis], hidden: Sequence[Hypothesis]
    ) -> tuple[tuple[Hypothesis, ...], tuple[Hypothesis, ...]]:
        """The last ``hidden`` facts of a proof, and the module's facts; both without the ``usable`` ones.

        A statement that occurs in both is listed with the proof's facts, under its name in the module.
        """
        known = {h.statement for h in usable}
        last = list(islice((h for h in reversed(hidden) if h.statement not in known), MAX_FACTS))
        near = {h.statement: h for h in reversed(last)}
        if not self.statements.isdisjoint(near):
            near |= {h.statement: h for h in self.facts if h.statement in near}
        return tuple(near.values()), self.without(known | near.keys())


NO_FACTS = Around()


def imported_facts(module: ModuleInfo) -> tuple[Hypothesis, ...]:
    """The last ``MAX_FACTS`` facts of extended and instantiated modules; those of the library come first."""
    return tuple(_imported_facts(module))[-MAX_FACTS:]


def _imported_facts(module: ModuleInfo) -> Iterator[Hypothesis]:
    found: dict[int, FactEntry] = {}
    todo = list(module.scope.names.values())
    while todo:
        entry = todo.pop(0)
        if isinstance(entry, InstanceEntry):
            todo.extend(entry.members.values())
        elif isinstance(entry, FactEntry) and not entry.params:
            found[id(entry)] = entry
    for entry in sorted(found.values(), key=lambda e: not e.library):
        if (entry.assumed or entry.theorem) and (entry.module != module.name or "!" in entry.name):
            yield _hypothesis(entry, entry.name)


def with_fact(facts: tuple[Hypothesis, ...], entry: FactEntry, name: str) -> tuple[Hypothesis, ...]:
    """The last ``MAX_FACTS`` facts after one more theorem or assumption."""
    return (*facts, _hypothesis(entry, name))[-MAX_FACTS:]


def _hypothesis(entry: FactEntry, name: str) -> Hypothesis:
    rule = hypotheses.module_assumption if entry.assumed else hypotheses.theorem
    return rule(entry.statement, name, entry.place)
