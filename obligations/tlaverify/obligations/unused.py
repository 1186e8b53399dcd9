"""The facts that a step could cite but does not.  They serve for advice only: no prover reads them."""

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from itertools import islice
from typing import Final

from msgspec import Struct

from tlaverify.kernel import hypotheses
from tlaverify.kernel.sequent import Hypothesis, ModuleFacts, Sequent
from tlaverify.kernel.term import Term
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.scope import FactEntry, InstanceEntry

MAX_FACTS = 100
"""Advice considers this many facts of a proof, and as many of its module."""

_Statement = Term | Sequent


class CitableFact(Struct, frozen=True, eq=False, dict=True):
    """A theorem or an assumption, with the name that cites it."""

    entry: FactEntry
    name: str

    @property
    def is_library_lemma(self) -> bool:
        """Whether it is an ASSUME/PROVE of the library.  Reading its statement takes time."""
        return self.entry.library and self.entry.theorem and self.entry.symbol is None

    @cached_property
    def hypothesis(self) -> Hypothesis:
        rule = hypotheses.module_assumption if self.entry.assumed else hypotheses.theorem
        return rule(self.entry.statement, self.name, self.entry.place)


class Around:
    """The ASSUMEs before a proof, and the last ``MAX_FACTS`` facts that its module states there."""

    def __init__(self, facts: Sequence[CitableFact]) -> None:
        self._facts: Final = facts
        self._read: Final = _by_statement(fact for fact in facts if not fact.is_library_lemma)
        self._assumptions: Final = tuple(h for h in self._read.values() if h.is_assumption)
        # A lemma that repeats an ASSUME is the better advice, but a counterexample must still satisfy it.
        assumed = (fact.hypothesis for fact in facts if fact.entry.assumed)
        self._repeated: Final = tuple(h for h in assumed if not self._read[h.statement].is_assumption)

    def unused(
        self, usable: Iterable[Hypothesis], hidden: Sequence[Hypothesis]
    ) -> tuple[tuple[Hypothesis, ...], ModuleFacts]:
        """The last ``hidden`` facts of a proof, and the module's facts; both without the ``usable`` ones.

        A statement that occurs in both is listed with the proof's facts, under its name in the module.
        """
        known = {h.statement for h in usable}
        last = list(islice((h for h in reversed(hidden) if h.statement not in known), MAX_FACTS))
        near = {h.statement: self._read.get(h.statement, h) for h in reversed(last)}
        listed = (*known, *near)  # each obligation keeps this, and a tuple is much smaller than a set
        repeated = _without(self._repeated, known)
        assumptions = repeated + _without(self._assumptions, listed)
        around = ModuleFacts(assumptions, lambda: repeated + _without(self._every, listed))
        return tuple(near.values()), around

    @cached_property
    def _every(self) -> tuple[Hypothesis, ...]:
        return tuple(_by_statement(self._facts).values())


def _by_statement(facts: Iterable[CitableFact]) -> dict[_Statement, Hypothesis]:
    return {fact.hypothesis.statement: fact.hypothesis for fact in facts}


def _without(facts: tuple[Hypothesis, ...], statements: Iterable[_Statement]) -> tuple[Hypothesis, ...]:
    excluded = set(statements) if facts else ()
    kept = tuple(h for h in facts if h.statement not in excluded)
    return facts if len(kept) == len(facts) else kept  # thousands of obligations can share one tuple


NO_FACTS = Around(())


def imported_facts(module: ModuleInfo) -> tuple[CitableFact, ...]:
    """The facts of extended and instantiated modules that advice considers; the library's come first."""
    return with_inherited_assumes(tuple(_imported_facts(module)), module)


def with_inherited_assumes(facts: tuple[CitableFact, ...], module: ModuleInfo) -> tuple[CitableFact, ...]:
    """The facts, and the further ASSUMEs of the modules that ``module`` extends."""
    known = {id(fact.entry) for fact in facts}
    inherited = (a for a in module.assumes if a.module != module.name and not a.library)
    new = (
        CitableFact(a, a.name if module.scope.lookup(a.name) is a else "")
        for a in inherited
        if id(a) not in known
    )
    return _limit((*facts, *new))


def _imported_facts(module: ModuleInfo) -> Iterator[CitableFact]:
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
            yield CitableFact(entry, entry.name)


def with_fact(facts: tuple[CitableFact, ...], entry: FactEntry, name: str) -> tuple[CitableFact, ...]:
    """The facts that advice considers after one more theorem or assumption."""
    return _limit((*facts, CitableFact(entry, name)))


def _limit(facts: tuple[CitableFact, ...]) -> tuple[CitableFact, ...]:
    """The last ``MAX_FACTS`` facts, and the user's earlier ASSUMEs: a counterexample must satisfy all."""
    earlier = (fact for fact in facts[:-MAX_FACTS] if fact.entry.assumed and not fact.entry.library)
    return (*earlier, *facts[-MAX_FACTS:])
