"""Decide whether an invariant is inductive within the constraints of a TLC model.

As in TLC, a state outside the constraints has no successors, and neither has one that only a forbidden step
reaches.  The goal is still checked in both.
"""

from collections.abc import Sequence
from itertools import product

from msgspec import Struct

from tlaverify.induction.finite.cells import FiniteResult
from tlaverify.induction.finite.decider import CellDecider
from tlaverify.induction.graph.cells import CellKey
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, conjunction


class ModelConstraints(Struct, frozen=True):
    """The formulas of CONSTRAINT and of ACTION_CONSTRAINT, and the names of both."""

    states: tuple[Term, ...] = ()
    steps: tuple[Term, ...] = ()
    names: tuple[str, ...] = ()

    @property
    def formula(self) -> Term:
        return conjunction([*self.states, *self.steps])


def holds_within(
    decider: CellDecider, goal: Term, lemmas: Sequence[Term], constraints: ModelConstraints
) -> bool:
    """Whether each cell *holds*, without any bound.  Raises KeyboardInterrupt."""
    rows = {f"lemma {number}": lemma for number, lemma in enumerate(lemmas)}
    # The constraints are premises, but no rows.
    invariant = {"goal": goal, **rows, "constraints": conjunction(constraints.states)}
    columns = range(len(decider.system.actions) + 2)
    for own, names in ((decider, ["goal"]), (replace(decider, step_constraints=constraints.steps), rows)):
        keys = [CellKey(name, column) for name, column in product(names, columns)]
        decisions = own.decide(invariant, keys)
        if not all(key in decisions and decisions[key].answer.result is FiniteResult.HOLDS for key in keys):
            return False
    return True
