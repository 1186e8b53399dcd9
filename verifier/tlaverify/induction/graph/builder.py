"""Turn the plans of a graph into steps.  Trials and finished modules get their cells from here."""

from collections.abc import Collection, Mapping
from functools import cached_property
from typing import Final

from tlaverify.check.proofs.draft import ByProof, Draft, DraftStep
from tlaverify.check.proofs.module import ModuleUnit, ProofModule
from tlaverify.induction.graph.cells import (
    AND,
    INIT,
    NEXT,
    WHOLE,
    CellKey,
    CellPlan,
    CellProof,
    deduplicate,
    end_with_qed,
)
from tlaverify.induction.graph.facts.helpers import find_unrelated_helpers
from tlaverify.induction.graph.facts.operators import OperatorTheorems
from tlaverify.induction.graph.graph import ProofGraph, Role
from tlaverify.induction.graph.outline import THEOREMS, InductionLemmas, StepLemma
from tlaverify.induction.graph.scope import ProofScope
from tlaverify.induction.graph.sizes import SizeFacts
from tlaverify.induction.graph.writer import write_proof
from tlaverify.induction.graph.written import WrittenGraph, WrittenRow
from tlaverify.induction.problem.formulas import uses_operator
from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.operators import STANDARD_MODULE
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term, builtin, conjunction, is_builtin
from tlaverify.models.systems.actions import is_about_one_action

_UNSORTED: Final = {*STANDARD_MODULE, "REC", "RECSET", "Cardinality"}


class CellBuilder:
    """Builds the cells of a graph for the module ``name``.  The graph must have all its rows.

    reserved                 names that its own units must not have, because they will join another module.
    whole                    the name of the conjunction of the rows.
    initiation, consecution  the names of the lemmas that prove it inductive.
    step_lemma               the name of the lemma about the step goals; without any, that of the consecution.
    safe                     the name of the last theorem.
    """

    def __init__(
        self,
        problem: Problem,
        graph: ProofGraph,
        name: str,
        operators: OperatorTheorems,
        *,
        reserved: Collection[str] = (),
    ) -> None:
        self.problem: Final = problem
        self.graph: Final = graph
        self.scope: Final = ProofScope(problem, graph, name, operators)
        self.scope.taken.update(reserved)
        self.outline: Final = self.scope.outline
        preferred = (f"Table{name}" if name in reserved else name for name in THEOREMS)
        names = [pick_unused_name(name, self.scope.taken) for name in preferred]
        self.whole, self.initiation, self.consecution, self.step_lemma, self.safe = names
        if not graph.select(Role.STEP_GOAL):
            self.step_lemma = self.consecution
        self._induction: Final = InductionLemmas(self.whole, self.initiation, self.consecution, [*graph.rows])
        self.outline.inductions[frozenset()] = self._induction
        self.sizes: Final = SizeFacts(problem.system, {name: row.formula for name, row in graph.rows.items()})
        system = problem.system
        self._columns: Final = system.init, *(a.closed for a in system.actions), system.subscript, system.next
        self._cells: Final[dict[tuple[CellKey, CellPlan], CellProof]] = {}

    def is_step_goal(self, key: CellKey) -> bool:
        return key.conjunct != WHOLE and self.graph.rows[key.conjunct].role is Role.STEP_GOAL

    def names_its_action(self, key: CellKey) -> bool:
        """Whether the cell is a step goal ``A => ...``, which needs no other action."""
        return self.is_step_goal(key) and is_about_one_action(
            self.graph.rows[key.conjunct].formula, self.problem.system
        )

    def can_split(self, key: CellKey) -> bool:
        """Whether the cell is about several actions, each of which could have a cell of its own."""
        if key.column != NEXT or self.graph.plans[key].implied or self.graph.plans[key].draft:
            return False
        return len(self.graph.system.actions) > 1 and not self.names_its_action(key)

    def find_lemma(self, key: CellKey) -> str:
        """The name of the lemma that has the cell's step."""
        if key.column == INIT:
            return self.initiation
        return self.step_lemma if self.is_step_goal(key) else self.consecution

    def list_terms(self, key: CellKey, plan: CellPlan) -> list[Term]:
        """The action of the cell, and then its conjuncts."""
        action = self._columns[key.column]
        if plan.implied or (key.column == NEXT and self.names_its_action(key)):
            action = builtin("TRUE")
        return [action, *(self.graph.rows[name].formula for name in _list_conjuncts(key, plan))]

    def list_definitions(self, conjuncts: Collection[str]) -> list[str]:
        """The names of the conjuncts, and of the definitions that they use."""
        return [*conjuncts, *self.scope.list_definitions(self.graph.rows[name].formula for name in conjuncts)]

    def state_cell(self, key: CellKey, plan: CellPlan) -> CellProof:
        """The step of a cell, without its proof."""
        text, name = self.outline.system, key.conjunct or f"({AND.join(plan.premises)})"
        if self._is_whole_column(key, plan):
            name = self.whole
            if key.column == INIT:
                return CellProof(name, self.graph.layers, text.init, in_next_state=False)
            plan = replace(plan, premises=(self.whole,), primed=self.graph.layers)
        if key.column == INIT:
            return CellProof(name, plan.premises if plan.implied else (), text.init, in_next_state=False)
        if plan.implied:
            return CellProof(name, primed=plan.primed)
        action = (text.init, *text.actions, text.unchanged, text.next)[key.column]
        is_primed = not self.is_step_goal(key)
        return CellProof(name, plan.premises, action, plan.primed, in_next_state=is_primed, column=key.column)

    def _is_whole_column(self, key: CellKey, plan: CellPlan) -> bool:
        return key.conjunct == WHOLE and plan.premises == tuple(self.graph.rows)

    @cached_property
    def is_relational(self) -> bool:
        """Whether the system may do without numbers, records and sequences, as the pass with sorts needs."""
        system = self.graph.system
        whole = conjunction([system.next, *(row.formula for row in self.graph.rows.values())])
        return not uses_operator(whole, system.definitions, _UNSORTED)

    def build_cell(self, key: CellKey, plan: CellPlan) -> CellProof:
        if (key, plan) not in self._cells:
            self.scope.adopt(plan.units)
            proof = self._cite(key, plan)  # this also adds the theorems that a draft may cite
            self._cells[key, plan] = replace(self.state_cell(key, plan), proof=plan.draft or proof)
        return self._cells[key, plan]

    def _cite(self, key: CellKey, plan: CellPlan) -> Draft:
        terms = self.list_terms(key, plan)
        definitions = [
            *([self.whole] if self._is_whole_column(key, plan) else []),
            *self._list_action_definitions(key, plan, terms[0]),
            *self.list_definitions(_list_conjuncts(key, plan)),
        ]
        return self.scope.cite(plan, terms, definitions, is_action=key.column != INIT)

    def _list_action_definitions(self, key: CellKey, plan: CellPlan, action: Term) -> list[str]:
        """The action's, without the hidden helpers.  TRUE, the invariant of no types, needs none."""
        if key.conjunct != WHOLE and is_builtin(self.graph.rows[key.conjunct].formula, "TRUE"):
            return []
        hidden = () if plan.expanded else self.scope.name_symbols(self.find_hidden_helpers(key))
        return [name for name in self.scope.list_definitions([action]) if name not in hidden]

    def find_hidden_helpers(self, key: CellKey) -> frozenset[Symbol]:
        """The helpers that the cell's proof does not expand, unless its plan is ``expanded``."""
        if key.conjunct == WHOLE or key.column == INIT:
            return frozenset()
        return find_unrelated_helpers(self.problem.system, self.graph.rows[key.conjunct].formula)

    def prove_stuttering(self, conjuncts: Collection[str]) -> ByProof:
        subscript = self.scope.list_definitions([self.problem.system.subscript])
        return self.scope.cite_for_stuttering([self.whole, *subscript, *self.list_definitions(conjuncts)])

    def conclude(self, goal: str, *links: DraftStep) -> None:
        """Add the theorem ``Spec => []goal``.  The steps link the invariant to the goal and to the layers."""
        if step_goals := tuple(self.graph.select(Role.STEP_GOAL)):
            # The writer fills it.
            self.outline.below[self.step_lemma] = ModuleUnit("LEMMA", self.step_lemma, "")
            self.outline.theorems[self.step_lemma] = step_goals
        facts = (self.initiation, self.consecution, *(f"<1>{link.label}" for link in links), "PTL")
        proof = end_with_qed(*links, qed=ByProof(facts, self.scope.opening))
        # The theorem has the name of the specification, so that it follows later changes of that.
        statement = f"{self.scope.specification} => []{goal}"
        self.outline.below[self.safe] = ModuleUnit("THEOREM", self.safe, statement, proof)
        self.outline.theorems[self.safe] = tuple(self.graph.rows)

    def write_module(self) -> ProofModule:
        return write_proof(self.write_graph(), self.outline, with_numbers=False)

    def write_graph(self) -> WrittenGraph:
        """Build the steps of all rows, and complete the outline.  An open cell shows its last attempt."""
        graph = self.graph
        cells: dict[str, dict[int, CellProof]] = {name: {} for name in graph.rows}
        for key, plan in graph.plans.items():
            last = graph.failures[key].plan if key in graph.failures else plan
            cells[key.conjunct][key.column] = self.build_cell(key, last)
        written = WrittenGraph(graph.system)
        for name, row in graph.rows.items():
            initiation = cells[name].pop(INIT, None)
            consecution = cells[name].get(NEXT) or self._join_cases(cells[name])
            written.rows[name] = WrittenRow(
                row.formula, row.role, row.definition, initiation=initiation, consecution=consecution
            )
        self._induction.stuttering = self.prove_stuttering(graph.conjuncts)
        if step_goals := tuple(graph.select(Role.STEP_GOAL)):
            stuttering = self.prove_stuttering(graph.rows)
            self.outline.step_lemmas[self.step_lemma] = StepLemma(self._induction, step_goals, stuttering)
        return written

    def _join_cases(self, by_column: Mapping[int, CellProof]) -> CellProof:
        """The step for Next, from a case for each action."""
        text, cases = self.outline.system, [by_column[column] for column in sorted(by_column)]
        premises = deduplicate(name for case in cases for name in case.premises)
        primed = deduplicate(name for case in cases for name in case.primed)
        row = replace(cases[0], premises=premises, action=text.next, primed=primed, column=NEXT)
        return row.split(cases, text.above_actions)


def _list_conjuncts(key: CellKey, plan: CellPlan) -> tuple[str, ...]:
    return deduplicate((*plan.premises, *plan.primed, key.conjunct))
