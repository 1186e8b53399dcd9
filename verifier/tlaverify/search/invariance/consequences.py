"""What other goals have proved may imply this one.  That needs no action, so it is the cheapest proof."""

from collections.abc import Sequence
from typing import Final

from tlaverify.induction.engine.turns import Cost
from tlaverify.induction.problem.choices import find_choices
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.structs import replace
from tlaverify.models.systems.unfold import all_conjuncts
from tlaverify.search.invariance.decide import finish_proof, prove_implication
from tlaverify.search.invariance.goal import OpenGoal
from tlaverify.search.invariance.outcome import Synthesised
from tlaverify.search.invariance.proof import InvariantProof


class Consequences:
    """Tries to derive one goal whenever further rows are proved."""

    def __init__(self, goal: OpenGoal) -> None:
        self._goal: Final = goal
        self._rows = -1
        self._related = 0
        """The numbers of all proved rows, and of those about the goal's variables, at the last attempt."""

    def derive(self) -> Synthesised | None:
        goal = self._goal
        rows = len(goal.proved.rows)
        if goal.problem.steps or rows == self._rows:
            return None
        self._rows = rows
        proof = self._derive_from_parts() or self._derive_from_related()
        result = finish_proof(proof, Cost.WRITTEN) if proof else None
        return result and replace(result, lemmas={})  # the other goals have reported them

    def _derive_from_parts(self) -> InvariantProof | None:
        """For a goal whose conjuncts were lemmas in the proofs of related goals."""
        problem = self._goal.problem
        model = self._goal.proved
        if model.find(problem.goal):
            problem = replace(problem, plain=None)
        if whole := model.find(problem.searched):
            return self._derive(problem, [whole.name])
        parts = [model.find(part) for part in all_conjuncts(problem.searched, problem.system.definitions)]
        if not parts or None in parts:
            return None
        return self._derive(problem, [part.name for part in parts if part])

    def _derive_from_related(self) -> InvariantProof | None:
        """Use the conjuncts about the goal's variables, and only one of them if that suffices."""
        goal = self._goal
        problem = goal.problem
        own = problem.system.find_variables(problem.searched)
        read = {}
        for name, row in goal.proved.rows.items():
            common = own & problem.system.find_variables(row.formula)
            is_costly = goal.is_large and find_choices((row.formula,), problem.system)
            if common and not is_costly and not goal.proved.whole.graph.is_consequence(name):
                read[name] = common
        if len(read) == self._related or own != set().union(*read.values()):
            return None
        self._related = len(read)
        if goal.is_costly or (from_all := self._derive(problem, list(read))) is None:
            return None
        from_one = (self._derive(problem, [name]) for name in read if read[name] == own)
        return next(filter(None, from_one), from_all)

    def _derive(self, problem: Problem, names: Sequence[str]) -> InvariantProof | None:
        """Returns None unless these proved rows imply the goal."""
        model = self._goal.proved
        formulas = [model.rows[name].formula for name in names]
        proof = model.propose_predicates(model.use_proved_types(problem, names), formulas, implied=True)
        return proof if prove_implication(proof, Cost.PLAIN) else None
