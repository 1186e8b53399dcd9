"""What is known about the cells of a table.  Tactics read it, and ``loop.py`` changes it."""

from collections.abc import Collection, Sequence
from contextlib import suppress
from functools import cached_property, partial

from msgspec import Struct, field

from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import INIT, CellKey, CellPlan
from tlaverify.induction.graph.graph import ProofGraph
from tlaverify.induction.graph.prover import CellProver
from tlaverify.induction.problem.families import guess_family_facts, guess_family_operator_facts
from tlaverify.induction.problem.finiteness import IS_FINITE
from tlaverify.induction.problem.formulas import uses_operator
from tlaverify.induction.table.fixed_cells import FixedCells
from tlaverify.induction.table.options import InductiveOptions
from tlaverify.induction.table.rounds import Round
from tlaverify.induction.table.written.theorems import UserTheorems
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.shapes import is_existential, is_quantified
from tlaverify.kernel.term import Term, is_builtin, is_builtin_of
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head
lazy from tlaverify.induction.table.structured import StructuredSearch


class OpenTable(Struct, dict=True):
    """The attributes are valid at any time, also after Ctrl-C.  What is costly is computed when first read.

    typed    the conjuncts that give variables their types.
    last     the round before this one.
    keys     the cells that the user has asked for.
    suspects  those of them that are likely to have a counterexample.
    skipped  the open cells that get no further attempt.
    """

    builder: CellBuilder
    prover: CellProver
    fixed: FixedCells
    theorems: UserTheorems
    typed: Sequence[str]
    last: Round
    keys: Sequence[CellKey]
    suspects: Sequence[CellKey]
    options: InductiveOptions
    skipped: set[CellKey] = field(default_factory=set)

    @property
    def graph(self) -> ProofGraph:
        return self.builder.graph

    def is_open(self, key: CellKey) -> bool:
        return not (key in self.skipped or key in self.fixed.refuted or self.graph.find_proved_plan(key))

    def list_open(self) -> list[CellKey]:
        return list(filter(self.is_open, self.keys))

    def make_plan(self, key: CellKey, names: Collection[str] = ()) -> CellPlan:
        """A plan that assumes the named conjuncts and the cell's own.  An action also assumes the types."""
        wanted = {key.conjunct, *names}
        if key.column != self.graph.stuttering_column:
            wanted.update(self.typed)
        premises = () if key.column == INIT else tuple(name for name in self.graph.rows if name in wanted)
        return CellPlan(premises, facts=self.builder.sizes.choose_first(key, premises))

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
        problem = self.builder.problem
        with suppress(NotExplored):
            instances = [small_instances(problem.system, size, explores=False)[0] for size in (3, 2)]
            of_operators = guess_family_operator_facts(instances, problem.typing.types)
            self.prover.prove_conjectures(
                self.builder, of_operators | guess_family_facts(instances, [problem.goal])
            )
        return bool(self.graph.families)

    @cached_property
    def structured(self) -> StructuredSearch:
        return StructuredSearch(self.builder, self.prover.trials, self.fixed, self.typed)


def _needs_witness(formula: Term, positive: bool, system: TransitionSystem) -> bool:
    """Whether a solver needs a Skolem function to assert the formula, or its negation."""
    formula, needs = unfold_head(formula, system.own), partial(_needs_witness, system=system)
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
