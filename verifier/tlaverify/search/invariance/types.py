"""The types that the goals of one system share.  The table selects those that are inductive without lemmas.

Source: Flanagan and Leino, "Houdini, an annotation assistant for ESC/Java" (2001).
"""

from collections.abc import Sequence, Set
from typing import Final

from msgspec import Struct

from tlaverify.induction.engine.turns import Cost, note_progress, pause_if_due, suspend_checkpoints
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import INIT, CellKey, CellPlan
from tlaverify.induction.graph.graph import ProofGraph, Role
from tlaverify.induction.graph.prover import CellProver
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.types import Typing, build_typing
from tlaverify.induction.question.types import TypeChoice, TypeFact
from tlaverify.induction.table.loop import CellLoop
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term, conjunction
from tlaverify.search.infer.mining.finite_sets import list_finite_sets
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.infer.mining.types import begin_with_domains, begin_with_types, weaken_by_splicing
from tlaverify.search.invariance.proof import GraphView, InvariantProof


class PartialTypes(Struct):
    """The types of the variables ``read``.  All goals about them share it.

    mine      tests the choice before the table does.  None for domains, which steps seldom change.
    unproved  the facts for which the table has failed, here or for other variables of the same system.
    proved    the result; None until the table has accepted the choice.
    """

    read: Set[Symbol]
    choice: TypeChoice
    mine: Mine | None
    unproved: set[Term]
    proved: Typing | None = None
    failures: int = 0

    def choose(self) -> list[Term]:
        """Weaken the choice as far as that needs no prover."""
        while True:
            if self.mine is not None:
                weaken_by_splicing(self.mine, self.choice)
            if self.unproved.isdisjoint(self.choice.formulas):
                return self.choice.formulas
            self.choice.replace_unproved(self.unproved)


class SystemTypes:
    """What is known about the types of a system's variables.

    whole     a proved type invariant for all variables.
    doubted   the type invariants that the table did not find inductive.
    unproved  the same for single facts.
    """

    def __init__(self, model: GraphView) -> None:
        self._model: Final = model
        self.whole: Typing | None = None
        self.doubted: Final[set[Term]] = set()
        self.unproved: Final[set[Term]] = set()
        self._shapes: Final[list[PartialTypes]] = []
        self._domains: Final[dict[Set[Symbol], PartialTypes]] = {}

    def note_proof(self, proof: InvariantProof) -> None:
        typing = proof.problem.typing
        if len(typing.types) == len(proof.problem.system.variables) and self._model.find(typing.formula):
            self.whole = self.whole or typing

    def are_open(self, typing: Typing) -> bool:
        """Whether the table has failed for these types, and no goal has proved them since."""
        return typing.formula in self.doubted and not self._model.find(typing.formula)

    def find_domains(self, mine: Mine, read: frozenset[Symbol]) -> PartialTypes:
        """Only the domains of these variables that are functions."""
        if read not in self._domains:
            self._domains[read] = PartialTypes(read, begin_with_domains(mine, read), None, set())
        return self._domains[read]

    def find_shapes(self, problem: Problem, mine: Mine, read: set[Symbol]) -> PartialTypes:
        """The types and shapes of at least these variables."""
        # The types of many more variables may take much longer than one's own.
        usable = (s for s in self._shapes if read <= s.read and (s.proved or len(s.read) <= len(read) + 2))
        if known := max(usable, key=lambda types: types.proved is not None, default=None):
            return known
        choice = begin_with_types(mine, read)
        for finite in list_finite_sets(problem, mine):
            (variable,) = variables_in(finite, mine.system.definitions)
            if variable in read:
                choice.facts.append(TypeFact(variable, finite))
        self._shapes.append(PartialTypes(read, choice, mine, self.unproved))
        return self._shapes[-1]

    def prove(self, problem: Problem, types: PartialTypes) -> Typing:
        """Weaken the choice until it is proved.  Several goals may do this in turns."""
        with suspend_checkpoints():
            while types.proved is None:
                facts = types.choose()
                if not (rejected := self._list_rejected(problem, facts)):
                    types.proved = build_typing(problem.system, conjunction(facts))
                    if types.mine is not None:  # this is costly, and the goals that it serves come next
                        note_progress()
                    break
                types.unproved.update(rejected)
                types.failures += 1
                if types.failures > 1:  # only failures take long, and one is common
                    pause_if_due()
        return types.proved

    def _list_rejected(self, problem: Problem, facts: Sequence[Term]) -> list[Term]:
        """Some facts that the table does not prove, with all of them as the type invariant."""
        if not facts:
            return []
        typing = build_typing(problem.system, conjunction(facts))  # the facts about operators need the types
        related = problem.related or (problem.goal,)  # they determine the large helpers
        alone = replace(problem, goal=typing.formula, typing=typing, plain=None, steps=(), related=related)
        failed = self._model.propose(alone).prove_cells(Cost.WRITTEN, locate=True)
        return [] if failed is None else _find_unpreserved(self._model, alone, facts, failed.column)


def _find_unpreserved(model: GraphView, problem: Problem, facts: Sequence[Term], column: int) -> list[Term]:
    """The types are one row, which has failed in this column.  Find the facts in it that are to blame."""
    system = problem.system
    graph = ProofGraph(system)
    types = model.whole.name_formula(problem.typing.formula, "Types")
    parts = {fact: model.whole.name_formula(fact, "Types") for fact in facts}
    for conjunct in (types, *parts.values()):
        graph.propose(conjunct, Role.TYPES)
    builder = CellBuilder(problem, graph, model.prover.trials.path.stem, model.prover.operators)
    premises = () if column == INIT else (types.name,)
    plan = CellPlan(premises, assumptions=frozenset(problem.from_model))

    likely = list(facts)
    if column > INIT:  # an action seldom breaks a fact about variables that it leaves alone
        assigned = get_dependencies(system).assigned[system.actions[column - 1].closed]
        likely = [fact for fact in facts if assigned & system.find_variables(fact)] or likely
    prover = CellProver(model.prover.trials)  # no proof should reuse these plans, which cite all assumptions
    for suspects in (likely, facts):
        keys = {fact: CellKey(parts[fact].name, column) for fact in suspects}
        graph.plans.update(dict.fromkeys(keys.values(), plan))
        table = model.open_table(builder, prover, checks_facts=True)
        table.add(graph.list_open_cells())
        CellLoop(table).decide(Cost.PLAIN)
        if table.list_open():
            return [fact for fact, key in keys.items() if key not in graph.proved]
    return likely[-1:]  # each is provable alone, so the conjunction is too large
