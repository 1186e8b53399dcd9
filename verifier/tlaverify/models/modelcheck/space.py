"""The states of an instance as keys (``states/cells.py``), with functions that remember their results.

Source: S. Blom, J. van de Pol and M. Weber, "LTSmin: distributed and symbolic reachability" (2010), for
caching on projections.
"""

from __future__ import annotations

from collections.abc import Callable, Collection
from functools import cached_property
from typing import Any, Final

from tlaverify.kernel.term import Symbol, Term
from tlaverify.models.modelcheck.formulas import CachedTerm
from tlaverify.models.modelcheck.ground import Bindings
from tlaverify.models.modelcheck.resources import CELLS_FROM
from tlaverify.models.modelcheck.transitions import OnFailure, Transitions
from tlaverify.models.modelcheck.trees import Forest
from tlaverify.models.states.cells import Layout, Memo, Projection
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.tracking import Tracker

_RECENT_STATES: Final = 64


class StateSpace:
    """Turns states into keys and back, and evaluates actions and formulas on keys.

    level_of    gives ``TLCGet("level")`` for a key.  Without it, an action that reads the level fails.
    cells_from  as in ``Resources``.
    """

    def __init__(
        self, instance: Instance, level_of: Callable[[int], int] | None = None, cells_from: float = CELLS_FROM
    ) -> None:
        self.instance: Final = instance
        self.cells_from: Final = cells_from
        self.layout: Final = Layout(instance.note_value)
        self.tracker: Final = Tracker(self.layout)
        self.forest: Final = Forest(self.layout)
        self.key: Final = self.layout.key
        self.state: Final = Memo(self.layout.state, _RECENT_STATES).__getitem__
        self._level_of: Final = level_of

    @cached_property
    def transitions(self) -> Transitions:
        return Transitions(self, self._level_of)

    def projection(self, variables: Collection[Symbol]) -> Projection:
        """The cells of these variables."""
        return self.layout.of_variables(
            i for i, v in enumerate(self.instance.system.variables) if v in variables
        )

    def successors(self, key: int, failed: OnFailure | None = None) -> list[int]:
        """The second states of ``Transitions.steps``."""
        return [key ^ change for _, change in self.transitions.steps(key, failed)]

    def evaluator(
        self, term: Term, bindings: Bindings = (), formula: bool = True
    ) -> Callable[[int, int], Any]:
        """A function that evaluates the term on a step from one key to another.  Raises NotExplored.

        It ignores the second key if the term is a state function.  The result for a ``formula`` is a bool.
        """
        return CachedTerm(self, term, bindings, formula, invariant=False).value

    def invariant(self, formula: Term, bindings: Bindings = ()) -> CachedTerm:
        """Like ``evaluator``, for a formula that is almost always true."""
        return CachedTerm(self, formula, bindings, formula=True, invariant=True)
