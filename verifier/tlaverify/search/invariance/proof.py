"""The one proof graph of a model, which all its searches extend by entering proposed invariants."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence, Set
from typing import Final

from tlaverify.check.proofs.draft import ByProof, DraftStep, StepsProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.proofs.rename import declare_as
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import INIT, NEXT, CellKey, CellPlan, by, deduplicate
from tlaverify.induction.graph.graph import Conjunct, GraphRow, ProofGraph, Role
from tlaverify.induction.graph.outline import THEOREMS
from tlaverify.induction.graph.plans import PlanTrials
from tlaverify.induction.graph.prover import CellProver
from tlaverify.induction.graph.scope import AT_MOST_ONE
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.problem.fresh_names import take_unused_name
from tlaverify.induction.problem.problem import Problem, make_goal
from tlaverify.induction.problem.types import build_typing
from tlaverify.induction.table.loop import CellLoop
from tlaverify.induction.table.open_table import OpenTable
from tlaverify.induction.tactics.shared import SharedProofs
from tlaverify.kernel.mentions import reached
from tlaverify.kernel.rewrite import canonical
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, is_builtin
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.clauses.statement import state_lemma
from tlaverify.search.infer.learn.proof_graph import LemmaProposal
from tlaverify.search.infer.learn.written import make_lemma
from tlaverify.search.shortening.names import name_lemma
from tlaverify.search.shortening.simplify import simplify_lemma

_FIRST_NUMBER: Final = 1_000_000
"""Above the index of any atom, so that the identities of other lemmas differ from those."""

type Condition = Term | str
"""What only some searches have: an assumption from the TLC model, or the name of a standard module."""


class ModelGraph:
    """All that is proved about a model, and the names of all formulas that were proposed.

    common     the conditions that every search has.
    lemmas     the proved conjuncts that are no types or consequences, as a learner assumes them.
    statements  the formulas of these lemmas.
    tabled     the budget with which each goal has been in a table.  Further assumptions seldom change that.
    conjuncts  by the canonical forms of their formulas, and of the statements of their lemmas.
    """

    def __init__(self, system: TransitionSystem, common: Iterable[Condition] = ()) -> None:
        self.graph: Final = ProofGraph(system)
        self.lemmas: Final[dict[str, Lemma]] = {}
        self.statements: Final[dict[str, Term]] = {}
        self.conjuncts: Final[dict[Term, Conjunct]] = {}
        self.taken: Final = {*system.module.scope.names, *THEOREMS}
        self.tabled: Final[dict[Term, float]] = {}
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
            name = own or take_unused_name(preferred, self.taken)
            self.conjuncts[key] = Conjunct(name, formula, defined=bool(own))
        return self.conjuncts[key]

    def name_step_goal(self, action: Term) -> Conjunct:
        if action not in self._step_goals:
            name = take_unused_name(f"Premise{len(self._step_goals) + 1}", self.taken)
            self._step_goals[action] = Conjunct(name, action)
        return self._step_goals[action]


class InvariantProof(CellBuilder):
    """The part of a model's graph that proves ``Spec => []goal`` and the step goals.

    types, target  the conjuncts for the type invariant and for ``problem.searched``.  They may be the same.
    lemmas         the conjunct of each proposed lemma.
    goal           the name of the user's property.
    restated       whether ``target`` is a version of the property without cardinalities.
    """

    def __init__(self, model: GraphView, problem: Problem, lemmas: Mapping[Lemma, Conjunct]) -> None:
        self.model: Final = model
        self.lemmas: Final = dict(lemmas)
        self.types: Final = model.whole.name_formula(problem.typing.formula, "Types")
        stated = model.whole.name_formula(problem.goal, "Property")
        self.target: Final = model.whole.name_formula(problem.searched, f"{stated.name}Plainly")
        self.goal: Final = stated.name
        self.restated: Final = stated != self.target
        self.step_goals: Final = [*dict.fromkeys(map(model.whole.name_step_goal, problem.steps))]
        roles = [(self.types, Role.TYPES), (self.target, Role.GOAL)]
        roles += ((lemma, Role.LEMMA) for lemma in lemmas.values())
        roles += ((goal, Role.STEP_GOAL) for goal in self.step_goals)
        graph = model.extract(conjunct.name for conjunct, _ in roles)
        self._known: Final = set(graph.rows)
        for conjunct, role in roles:
            graph.propose(conjunct, role)
        super().__init__(problem, graph, model.prover.trials.path.stem, model.prover.operators)
        self.prover: Final = model.prover
        self.conclude(
            self.goal,
            DraftStep("1", f"{self.whole} => {self.goal}", self._derive_goal(stated), premise=self.whole),
        )

    def prove_cells(
        self,
        budget: float,
        keys: Iterable[CellKey] | None = None,
        *,
        exhaustive: bool = False,
        locate: bool = False,
        checks_facts: bool = False,
    ) -> CellKey | None:
        """Prove cells, and record the results in the graph.  Returns one that stays open, if any.

        keys        by default, all open cells.
        exhaustive  whether to go on after a failure.  It implies ``checks_facts``.
        locate      whether to split each row that fails, so that the open cell names an action.
        checks_facts  whether to check the cited auxiliary theorems now, and not only in the finished module.

        Raises KeyboardInterrupt.  The graph then has the results so far.
        """
        table = self.model.open_table(
            self, self.prover, checks_facts=checks_facts or exhaustive, locates=locate
        )
        table.add(self.graph.list_open_cells() if keys is None else keys)
        if not exhaustive:
            return CellLoop(table).find_open_cell(budget)
        CellLoop(table).decide(budget)
        return next(iter(table.list_open()), None)

    def declare_units(self, units: Iterable[ModuleUnit], names: Mapping[str, str]) -> Iterator[ModuleUnit]:
        """Give the proof's units these names, and state its last theorem with them."""
        whole, goal = (names.get(name, name) for name in (self.whole, self.goal))
        for unit in units:
            if unit.name != self.safe:
                yield declare_as(unit, names)
                continue
            assert isinstance(unit.proof, StepsProof)
            link, qed = unit.proof.steps
            proof = StepsProof((replace(link, statement=f"{whole} => {goal}", premise=whole), qed))
            statement = f"{self.scope.specification} => []{goal}"
            yield declare_as(replace(unit, statement=statement, proof=proof), names)

    def _derive_goal(self, stated: Conjunct) -> ByProof:
        if not self.restated:
            return ByProof((), (self.whole,))
        if not stated.defined and stated.name not in self.graph.rows:
            self.outline.above[stated.name] = ModuleUnit(
                "", stated.name, self.scope.print_block(stated.formula)
            )
        used = self.scope.list_definitions([self.target.formula, stated.formula])
        names = self.whole, self.target.name, stated.name
        return by(self.scope.add_set_fact(AT_MOST_ONE), unfold=(*names, *used))

    def suggest_plans(self, proposal: LemmaProposal, implied: bool) -> None:
        """Plan the cells of the new rows.  The consecutions come first, because they fail most often."""
        types, target, plans = self.types.name, self.target.name, self.graph.plans
        new = [name for name in self.graph.rows if name not in self._known]
        blamed = {key.conjunct for key in self.prover.blame}
        for name in sorted(new, key=lambda name: (name != types, name not in blamed)):
            key = CellKey(name, NEXT)
            if implied and name == target != types:
                others = tuple(other for other in self.graph.conjuncts if other != name)
                facts, quorums = self.sizes.choose_first(key), bool(proposal.families)
                plans[key] = CellPlan(primed=others, implied=True, facts=facts, quorums=quorums)
            elif proposal.by_action and not self.is_step_goal(key):
                for column in range(1, self.graph.stuttering_column):
                    self._suggest_consecution(CellKey(name, column), proposal, implied)
            else:
                self._suggest_consecution(key, proposal, implied)
        for key in (CellKey(name, INIT) for name in new):
            if not self.is_step_goal(key):
                plans[key] = self._add_facts(key, CellPlan(), proposal)

    def _suggest_consecution(self, key: CellKey, proposal: LemmaProposal, implied: bool) -> None:
        types, target = self.types.name, self.target.name
        own = target if self.is_step_goal(key) else key.conjunct
        if proposal.needs:
            needs = list(self._list_needs(own, key.column, proposal))
        elif key.conjunct == types != target and not self.problem.typing.open:
            needs = []  # other goals can use the types best if they need nothing
        else:  # a consequence adds nothing as a premise
            needs = [name for name in self.graph.conjuncts if name != target or not implied]
        premises = deduplicate((types, *needs, own))
        # Cells about quorums get many attempts, in which further quantifiers would mislead the solvers.
        is_plain = key.column != NEXT and not any(self._list_needs(types, NEXT, proposal))
        primed = () if key.conjunct == types or is_plain else (types,)
        self.graph.plans[key] = self._add_facts(key, CellPlan(premises, primed), proposal)

    def _list_needs(self, conjunct: str, column: int, proposal: LemmaProposal) -> Iterator[str]:
        """The premises that the proposal suggests for a cell."""

        def find_name(lemma: Lemma | None) -> str:
            return self.target.name if lemma is None else self.lemmas.get(lemma, self.types).name

        for lemma, needs in proposal.needs.items():
            if find_name(lemma) != conjunct:
                continue
            if column == NEXT:
                is_alone = lemma is None or lemma in (proposal.without_goal or ())
                yield from map(find_name, needs if is_alone else (None, *needs))
            else:
                yield from map(find_name, proposal.by_action[lemma][column - 1])

    def _add_facts(self, key: CellKey, plan: CellPlan, proposal: LemmaProposal) -> CellPlan:
        if is_builtin(self.types.formula, "TRUE") and not self.lemmas:  # the theorems would need types
            return plan
        is_learned = proposal.without_goal is None
        if proposal.families and (not is_learned or (proposal.by_action and key.column != NEXT)):
            return replace(plan, quorums=True)
        return replace(plan, facts=self.sizes.choose_first(key, plan.premises))

    @property
    def loses_types(self) -> bool:
        """Whether the consecution of the type invariant has failed."""
        return any(key.conjunct == self.types.name and key.column != INIT for key in self.graph.failures)

    @property
    def assumed(self) -> list[str]:
        """The names of the assumptions and facts that a further theorem of the module can cite."""
        stated = {unit.name for unit in self.write_module().units}
        return self.scope.list_assumed({f for f, name in self.scope.optional.items() if name in stated})


class GraphView:
    """What a search sees of its model's graph: the rows that are proved under the problem's assumptions.

    whole  the model's graph; None for a proof that stands alone.
    lemmas, statements  the visible ones of those in ``whole``.
    """

    def __init__(self, problem: Problem, trials: CellTrials, whole: ModelGraph | None = None) -> None:
        self.whole: Final = whole or ModelGraph(problem.system)
        self.whole.taken.update(problem.system.module.scope.names)
        self.prover: Final = CellProver(trials)
        self.structured: Final = SharedProofs(trials, (), self.whole.taken)
        self._system: Final = problem.system
        self._given: Final = frozenset[Condition]((*problem.from_model, *problem.additions.extends))

    @property
    def lemmas(self) -> list[Lemma]:
        return [lemma for name, lemma in self.whole.lemmas.items() if self._sees(name)]

    @property
    def statements(self) -> list[Term]:
        return [formula for name, formula in self.whole.statements.items() if self._sees(name)]

    @property
    def rows(self) -> dict[str, GraphRow]:
        return {name: row for name, row in self.whole.graph.rows.items() if self._sees(name)}

    def open_table(
        self, builder: CellBuilder, prover: CellProver, *, checks_facts: bool, locates: bool = False
    ) -> OpenTable:
        """A table for cells whose premises are in the builder's graph.  It has none of them yet."""
        return OpenTable(
            builder=builder,
            prover=prover,
            trials=PlanTrials(prover, builder, checks_facts),
            structured=self.structured,
            typed=builder.graph.select(Role.TYPES),
            locates=locates,
        )

    def _sees(self, name: str) -> bool:
        return self.whole.is_proved(name, self._given)

    def find(self, formula: Term) -> Conjunct | None:
        """The proved conjunct with this formula, or with this statement of its lemma."""
        conjunct = self.whole.conjuncts.get(canonical(formula))
        return conjunct if conjunct and self._sees(conjunct.name) else None

    def extract(self, names: Iterable[str]) -> ProofGraph:
        """A working copy of those of the named rows that are proved, and of all that they depend on."""
        part, whole = ProofGraph(self._system), self.whole.graph
        part.absorb(whole, whole.reach(filter(self._sees, names)))
        return part

    def use_proved_types(self, problem: Problem, names: Sequence[str]) -> Problem:
        """The problem with the type invariant that the first of these proved rows rests on."""
        rows = self.extract(names[:1]).rows.values()
        types = max(rows, key=lambda row: row.role).formula
        return replace(problem, typing=build_typing(problem.system, types))

    def propose(
        self,
        problem: Problem,
        proposal: LemmaProposal | None = None,
        implied: bool = False,
        restate: Callable[[Term], Term] = lambda formula: formula,
    ) -> InvariantProof:
        """Begin a proof of the problem's goal from its types and the proposed lemmas.

        implied  whether these imply the goal, which then needs no induction of its own.
        restate  gives a new lemma the form in which it is proved.
        """
        proposal = proposal or LemmaProposal((), {})
        types = [*reached([problem.typing.formula], problem.system.definitions)]
        lemmas = {lemma: self._name_lemma(lemma, types, restate) for lemma in proposal.lemmas}
        proof = InvariantProof(self, problem, lemmas)
        self.prover.prove_conjectures(proof, proposal.families)
        proof.suggest_plans(proposal, implied)
        return proof

    def propose_predicates(
        self, problem: Problem, predicates: Iterable[Term], implied: bool = False
    ) -> InvariantProof:
        """Like ``propose``, for state predicates of which each may assume all others."""
        lemmas = map(self.whole.wrap_predicate, predicates)
        return self.propose(problem, LemmaProposal(tuple(lemmas), {}), implied)

    def add(self, proof: InvariantProof) -> None:
        """Take over the rows of a proof whose module is checked."""
        if not all(plan.is_portable for plan in proof.graph.plans.values()):
            return
        sources = {conjunct.name: lemma for lemma, conjunct in proof.lemmas.items()}
        self.whole.add(proof.graph, sources, self._given)

    def _name_lemma(self, lemma: Lemma, types: Sequence[Term], restate: Callable[[Term], Term]) -> Conjunct:
        formula = state_lemma(lemma, self.whole.taken)
        if proved := self.find(formula):
            return proved
        # The written proof has the simplified form.
        return self.whole.name_formula(
            restate(formula), name_lemma(simplify_lemma(formula, types), self.whole.taken)
        )
