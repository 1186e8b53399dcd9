"""Invariants of a specification that no theorem states; they are found when they are first needed."""

from __future__ import annotations

from functools import cached_property

from tlaverify.infer.predicates import definitions_for, lemmas_for, types_of
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.term import Term
from tlaverify.obligations.generate import ProofContext
from tlaverify.semantics.program import TheoremUnit
from tlaverify.systems.read import read_system
from tlaverify.systems.system import TransitionSystem


class Inferred:
    """What ``verify infer`` knows of a theorem's specification.  Nothing of it is proved.

    theorem  the theorem; without one, nothing is found.
    """

    def __init__(self, theorem: ProofContext | None = None) -> None:
        self._theorem = theorem
        self._lemmas: dict[tuple[Term, ...], tuple[Term, ...]] = {}
        self.found: tuple[Term, ...] = ()
        """The ``lemmas`` that were asked for last."""

    @cached_property
    def system(self) -> TransitionSystem | None:
        """The specification that the theorem assumes, if there is one."""
        if self._theorem is None or not isinstance(self._theorem.unit, TheoremUnit):
            return None
        try:
            return read_system(self._theorem.module, self._theorem.unit.id)
        except DiagnosticError:
            return None

    @cached_property
    def types(self) -> tuple[Term, ...]:
        r"""``x \in S`` for each variable; empty if the theorem is about no specification."""
        return () if self.system is None else types_of(self.system)

    def written(self, always: tuple[Term, ...]) -> tuple[Term, ...]:
        """The types, and predicates of the module with which these are inductive in small instances."""
        return definitions_for(self.system, always) if self.system and self.types else ()

    def lemmas(self, always: tuple[Term, ...]) -> tuple[Term, ...]:
        """State predicates that help to prove that these state predicates and actions always hold."""
        if always not in self._lemmas:
            found = lemmas_for(self.system, always) if self.system and self.types else ()
            self._lemmas[always] = tuple(found)
        self.found = self._lemmas[always]
        return self.found
