"""Infer invariants of a specification on demand, for proofs that need more than the theorems state."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cached_property
from itertools import islice
from typing import Final

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.term import Term, conjunction
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.models.systems.read import read_system
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unread import list_slices
from tlaverify.obligations.generate import ProofContext
from tlaverify.search.infer.predicates import (
    guess_domains,
    guess_invariants,
    infer_lemmas,
    infer_types,
    select_definitions,
)

_MAX_SLICES: Final = 3
"""Later slices are seldom much smaller than the whole system."""


class InferredInvariants:
    """Unproved candidate invariants that ``verify infer`` finds for a theorem's specification.

    theorem  the theorem; without one, nothing is found.
    """

    def __init__(self, theorem: ProofContext | None = None) -> None:
        self._theorem = theorem
        self._lemmas: dict[tuple[Term, ...], tuple[Term, ...]] = {}
        self.found: tuple[Term, ...] = ()
        """The last result of ``find_lemmas``."""
        self.offered: dict[Term, None] = {}
        """All results of ``offer_types``."""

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
        r"""Return ``x \in S`` for each variable; empty if the theorem does not assume a specification."""
        return () if self.system is None else infer_types(self.system)

    def list_domains(self, formulas: Sequence[Term]) -> tuple[Term, ...]:
        """``DOMAIN v = S`` for the functions that the formulas read."""
        if self.system is None:
            return ()
        return guess_domains(self.system, variables_in(conjunction(formulas), self.system.definitions))

    def offer_types(self, formulas: Sequence[Term]) -> tuple[Term, ...]:
        """The types and domains that a proof of the formulas may assume, if it proves them afterwards."""
        types = (*self.types, *self.list_domains(formulas))
        self.offered |= dict.fromkeys(types)
        return types

    def propose_from_slices(self, always: tuple[Term, ...]) -> Iterator[tuple[Term, ...]]:
        """Groups of predicates that may make ``always`` inductive, from growing parts of the system."""
        if self.system is not None:
            for part in islice(list_slices(self.system, always), _MAX_SLICES):
                yield from guess_invariants(part, always)
            yield from guess_invariants(self.system, always)

    def select_written(self, always: tuple[Term, ...]) -> tuple[Term, ...]:
        """Return types and module predicates that make ``always`` inductive in small instances."""
        return select_definitions(self.system, always) if self.system and self.types else ()

    def find_lemmas(self, always: tuple[Term, ...]) -> tuple[Term, ...]:
        """Return state predicates that help to prove ``[]P`` for each formula P in ``always``."""
        if always not in self._lemmas:
            found = infer_lemmas(self.system, always) if self.system and self.types else ()
            self._lemmas[always] = tuple(found)
        self.found = self._lemmas[always]
        return self.found
