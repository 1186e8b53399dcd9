"""The states of an instance as keys (``states/cells.py``), with functions that remember their results.

Source: S. Blom, J. van de Pol and M. Weber, "LTSmin: distributed and symbolic reachability" (2010), for
caching on projections.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import cached_property
from typing import Any

from tlaverify.kernel.term import Term
from tlaverify.models.modelcheck.formulas import CachedTerm
from tlaverify.models.modelcheck.ground import Bindings
from tlaverify.models.modelcheck.keys import KeySpace
from tlaverify.models.modelcheck.transitions import CachedTransitions, OnFailure


class StateSpace(KeySpace):
    """Evaluates actions and formulas on keys."""

    @cached_property
    def transitions(self) -> CachedTransitions:
        return CachedTransitions(self)

    @property
    def has_compiled_actions(self) -> bool:
        return "transitions" in vars(self)

    def successors(self, key: int, failed: OnFailure | None = None) -> list[int]:
        """The second states of ``CachedTransitions.steps``."""
        return [key ^ change for _, change in self.transitions.steps(key, failed)]

    def evaluator(self, term: Term, formula: bool = True) -> Callable[[int, int], Any]:
        """A function that evaluates the term on a step from one key to another.  Raises NotExplored.

        It ignores the second key if the term is a state function.  The result for a ``formula`` is a bool.
        """
        return CachedTerm(self, term, (), formula, invariant=False).value

    def invariant(self, formula: Term, bindings: Bindings = ()) -> CachedTerm:
        """Like ``evaluator``, for a formula that is almost always true."""
        return CachedTerm(self, formula, bindings, formula=True, invariant=True)
