"""The one proof graph of a model, which all its searches extend."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Set
from typing import Final, TypeAlias

from tlaverify.induction.graph.graph import Conjunct, ProofGraph, Role
from tlaverify.induction.graph.outline import THEOREMS
from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.induction.question.goals import make_goal
from tlaverify.kernel.rewrite import canonical
from tlaverify.kernel.term import Term
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.clauses.statement import state_lemma
from tlaverify.search.infer.learn.written import make_lemma

_FIRST_NUMBER: Final = 1_000_000
"""Above the index of any atom, so that the identities of other lemmas differ from those."""

Condition: TypeAlias = Term | str
"""What only some searches have: an assumption from the TLC model, or the name of a standard module."""


class ModelGraph:
    """All that is proved about a model, and the names of all formulas that were proposed.

    common     the conditions that every search has.
    lemmas     the proved conjuncts that are no types or consequences, as a learner assumes them.
    statements  the formulas of these lemmas.
    has_table  whether the open invariants have been tried together.  Further assumptions seldom change that.
    conjuncts  by the canonical forms of their formulas, and of the statements of their lemmas.
    """

    def __init__(self, system: TransitionSystem, common: Iterable[Condition] = ()) -> None:
        self.graph: Final = ProofGraph(system)
        self.lemmas: Final[dict[str, Lemma]] = {}
        self.statements: Final[dict[str, Term]] = {}
        self.conjuncts: Final[dict[Term, Conjunct]] = {}
        self.taken: Final = {*system.module.scope.names, *THEOREMS}
        self.has_table = False
        self._common: Final = frozenset(common)
        self._needs: Final[dict[str, frozenset[Condition]]] = {}
        """The other conditions of each row, including those of the rows that it depends on."""
        self._step_goals: Final[dict[Term, Conjunct]] = {}
        self._numbers: Final[dict[Term, int]] = {}

    def is_proved(self, name: str, given: Set[Condition]) -> bool:
        """Whether the conjunct is proved under these conditions."""
        return name in self._needs and self._needs[name] <= given

    def add(self, proved: ProofGraph, lemmas: Mapping[str, Lemma], given: Set[Condition]) -> None:
        """Take over the rows that a search with these conditions has proved."""
        extra = frozenset(given) - self._common
        new = [name for name in proved.conjuncts if not self.is_proved(name, given)]
        if any(not extra <= self._needs.get(name, extra) for name in new):
            return  # a row has one proof, and other searches could not use this one
        self.graph.absorb(proved, new)
        modules = {condition for condition in extra if isinstance(condition, str)}
        for name in new:
            self._needs[name] = extra & {*modules, *self.graph.list_assumptions(name)}
        for name in new:
            reached = self.graph.reach([name])
            self._needs[name] = frozenset(need for other in reached for need in self._needs[other])
            self._offer_to_learners(name, lemmas.get(name))

    def _offer_to_learners(self, name: str, lemma: Lemma | None) -> None:
        row = self.graph.rows[name]
        if row.role is Role.TYPES or self.graph.is_consequence(name) or name in self.lemmas:
            return
        self.lemmas[name] = lemma or make_lemma(row.formula, -len(self.lemmas) - 1)
        self.statements[name] = state_lemma(self.lemmas[name])
        key = canonical(self.statements[name])
        if key not in self.conjuncts or self.conjuncts[key].name not in self.graph.rows:
            self.conjuncts[key] = Conjunct(name, row.formula, not row.definition)

    def wrap_predicate(self, predicate: Term) -> Lemma:
        """The same lemma for each proposal of a state predicate."""
        return make_lemma(predicate, self._numbers.setdefault(predicate, _FIRST_NUMBER + len(self._numbers)))

    def name_formula(self, formula: Term, preferred: str) -> Conjunct:
        """The conjunct for a state predicate.  Equal formulas share it, and a definition keeps its name."""
        key = canonical(formula)
        if key not in self.conjuncts:
            own = make_goal(self.graph.system.module, formula).name
            self.conjuncts[key] = Conjunct(own or self._take_name(preferred), formula, defined=bool(own))
        return self.conjuncts[key]

    def name_step_goal(self, action: Term) -> Conjunct:
        if action not in self._step_goals:
            self._step_goals[action] = Conjunct(
                self._take_name(f"Premise{len(self._step_goals) + 1}"), action
            )
        return self._step_goals[action]

    def _take_name(self, preferred: str) -> str:
        name = pick_unused_name(preferred, self.taken)
        self.taken.add(name)
        return name
