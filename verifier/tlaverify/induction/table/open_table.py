"""What is known about some cells of a graph.  Tactics read it, and ``loop.py`` decides what to try."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from functools import cached_property, partial
from typing import Final

from msgspec import Struct, field

from tlaverify.induction.graph.attempts import choose_first_effort
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import INIT, CellKey, CellPlan
from tlaverify.induction.graph.graph import ProofGraph
from tlaverify.induction.graph.plans import PlanTrials
from tlaverify.induction.graph.prover import CellProver
from tlaverify.induction.problem.families import guess_family_facts, guess_family_operator_facts
from tlaverify.induction.problem.finiteness import IS_FINITE
from tlaverify.induction.problem.formulas import uses_operator
from tlaverify.induction.table.fixed_cells import FixedCells
from tlaverify.induction.table.written.theorems import UserTheorems
from tlaverify.induction.tactics.shared import SharedProofs
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.shapes import is_existential, is_quantified
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term, is_builtin, is_builtin_of
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head

_SLOW_FAILURE: Final = 0.7
"""A row encodes all actions before it fails.  After so many nominal seconds for that, rows begin split."""


class OpenTable(Struct, dict=True, kw_only=True):
    """The attributes are valid at any time, also after Ctrl-C.  What is costly is computed when first read.

    typed    the conjuncts that give variables their types.
    fixed    finds counterexamples and unsat cores.  None if a search has proposed the rows: it has its own
             counterexamples, and has put the premises of each cell into the graph.
    theorems  the user's, if cells may cite them.
    earlier  the plans that have proved cells in the last round.
    suspects  the cells that are likely to have a counterexample.
    locates  whether to split each row that fails, so that the open cell names an action.
    keys     the cells to decide.
    skipped  the open ones that get no further attempt.
    consequences  for each conjunct that was tried as one, the plan that derives it from others in one state.
    """

    builder: CellBuilder
    prover: CellProver
    trials: PlanTrials
    structured: SharedProofs
    typed: Sequence[str]
    fixed: FixedCells | None = None
    theorems: UserTheorems | None = None
    earlier: Mapping[CellKey, CellPlan] = field(default_factory=dict)
    suspects: Collection[CellKey] = ()
    locates: bool = False
    keys: list[CellKey] = field(default_factory=list)
    skipped: set[CellKey] = field(default_factory=set)
    consequences: dict[str, CellPlan | None] = field(default_factory=dict)

    @property
    def graph(self) -> ProofGraph:
        return self.builder.graph

    @property
    def knows_premises(self) -> bool:
        """Whether the caller has chosen the premises of the cells."""
        return self.fixed is None

    @property
    def refuted(self) -> Collection[CellKey]:
        return () if self.fixed is None else self.fixed.refuted

    def is_unrefuted(self, key: CellKey) -> bool:
        """Whether the cell is known to hold for fixed constants, at least within bounds."""
        return self.fixed is not None and self.fixed.is_unrefuted(key)

    def is_open(self, key: CellKey) -> bool:
        is_done = key in self.skipped or key in self.refuted or self.graph.find_proved_plan(key)
        return key in self.graph.plans and not is_done  # a row leaves the graph when it is split

    def list_open(self) -> list[CellKey]:
        return list(filter(self.is_open, self.keys))

    def add(self, keys: Iterable[CellKey]) -> None:
        """Ask for more cells of the graph."""
        self.keys += [cell for key in keys for cell in self._enter(key)]

    def split(self, row: CellKey) -> None:
        """Replace a row by a cell for each action."""
        place = self.keys.index(row)
        self.keys[place : place + 1] = self._split(row)

    def _enter(self, key: CellKey) -> list[CellKey]:
        """The cells to attempt for a key: none if another graph has a proof, and several if a row is hard."""
        suggested = self.graph.plans[key]
        if key in self.graph.proved:
            return []
        if plan := self._recall(key, suggested):
            self.trials.accept(key, plan)
            return []
        if not self.builder.can_split(key):
            return [key]
        cases = self._list_cases(key)
        is_hard = self.prover.has_slow_rows or any(self.prover.blame[case] for case in cases)
        if (self.locates and is_hard) or all(self._recall(case, suggested) for case in cases):
            return self._split(key)
        return [key]

    def _recall(self, key: CellKey, suggested: CellPlan) -> CellPlan | None:
        for plan in self.prover.successes.get(key, ()):
            # Other premises in the next state might close a cycle.
            is_acyclic = set(plan.primed) <= set(suggested.primed)
            has_premises = is_acyclic and set(plan.premises) <= self.graph.rows.keys()
            has_facts = bool(self.graph.families) or not plan.quorums
            if has_premises and has_facts and plan.implied == suggested.implied:
                return plan
        return None

    def _list_cases(self, row: CellKey) -> list[CellKey]:
        return [row._replace(column=column) for column in range(1, self.graph.stuttering_column)]

    def _split(self, row: CellKey) -> list[CellKey]:
        """Returns the open cases, the likeliest failure first."""
        cases = self._list_cases(row)
        blame = self.prover.blame
        self.graph.plans.update(dict.fromkeys(cases, self.graph.plans.pop(row)))
        if failure := self.graph.failures.pop(row, None):
            self.prover.has_slow_rows |= failure.work > _SLOW_FAILURE
        by_action = Counter(key.column for key in blame.elements())
        cases.sort(key=lambda key: (-blame[key], -by_action[key.column]))
        return [key for case in cases for key in self._enter(case)]

    def make_plan(self, key: CellKey, names: Collection[str] = ()) -> CellPlan:
        """A plan that assumes the named conjuncts and the cell's own.  An action also assumes the types."""
        wanted = {key.conjunct, *names}
        if key.column != self.graph.stuttering_column:
            wanted.update(self.typed)
        premises = () if key.column == INIT else tuple(name for name in self.graph.rows if name in wanted)
        return CellPlan(premises, facts=self.builder.sizes.choose_first(key, premises))

    def complete_suggestion(self, key: CellKey) -> CellPlan:
        """The first attempt for a cell whose premises are known."""
        plan = self.graph.plans[key]
        # Few actions need the types of the next state, which are a large part of the query.
        primed = plan.primed if plan.implied or self.builder.is_step_goal(key) else ()
        return replace(plan, primed=primed, effort=plan.effort or choose_first_effort(self.builder, key))

    @cached_property
    def variables(self) -> dict[str, set[Symbol]]:
        """Those that each conjunct reads."""
        return {name: self.graph.system.find_variables(row.formula) for name, row in self.graph.rows.items()}

    @cached_property
    def universal(self) -> list[str]:
        r"""The conjuncts whose instances create no witness, as ``\A x : \E y : P`` would."""
        system = self.graph.system
        return [n for n, row in self.graph.rows.items() if not _needs_witness(row.formula, True, system)]

    @cached_property
    def finite(self) -> list[str]:
        """The conjuncts about finite sets.  No core has them, because all sets in a circuit are finite."""
        own = self.graph.system.own
        return [n for n, row in self.graph.rows.items() if IS_FINITE in symbols_in(row.formula, own)]

    @cached_property
    def has_queues(self) -> bool:
        return uses_operator(self.graph.system.next, self.graph.system.definitions, {"Tail"})

    @cached_property
    def has_quorums(self) -> bool:
        """Whether facts about quorums that hold in small instances are proved.  They mention no variable."""
        if self.knows_premises:  # a search has guessed them from its own instances
            return bool(self.graph.families)
        problem = self.builder.problem
        with suppress(NotExplored):
            instances = [small_instances(problem.system, size, explores=False)[0] for size in (3, 2)]
            of_operators = guess_family_operator_facts(instances, problem.typing.types)
            self.prover.prove_conjectures(
                self.builder, of_operators | guess_family_facts(instances, [problem.goal])
            )
        return bool(self.graph.families)


def _needs_witness(formula: Term, positive: bool, system: TransitionSystem) -> bool:
    """Whether a solver needs a Skolem function to assert the formula, or its negation."""
    formula = unfold_head(formula, system.own)
    needs = partial(_needs_witness, system=system)
    if is_quantified(formula):
        return is_existential(formula) is positive or needs(formula.body, positive)
    if is_builtin(formula, "~"):
        return needs(formula.args[0], not positive)
    if is_builtin(formula, "=>"):
        premise, conclusion = formula.args
        return needs(premise, not positive) or needs(conclusion, positive)
    if is_builtin_of(formula, ("/\\", "\\/")):
        return any(needs(part, positive) for part in formula.args)
    differs = is_builtin(formula, "=") and any(is_builtin(side, "{}") for side in formula.args)
    return not positive and (differs or is_builtin(formula, "\\subseteq"))
