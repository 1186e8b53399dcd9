"""Infer invariants of a specification on demand, for proofs that need more than the theorems state."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cached_property

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import symbols_in, variables_in
from tlaverify.kernel.term import Kind, Symbol, Term, conjunction
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.models.systems.read import read_system
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.obligations.generate import ProofContext
from tlaverify.search.infer.predicates import guess_invariants, infer_domains, infer_types, select_definitions


class InferredInvariants:
    """Unproved candidate invariants that ``verify infer`` finds for a theorem's specification.

    theorem  the theorem; without one, nothing is found.
    """

    def __init__(self, theorem: ProofContext | None = None) -> None:
        self._theorem = theorem
        self._domains: dict[tuple[Symbol, ...], tuple[Term, ...]] = {}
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
        variables = variables_in(conjunction(formulas), self.system.definitions)
        if variables not in self._domains:
            self._domains[variables] = infer_domains(self.system, variables)
        return self._domains[variables]

    def offer_types(self, formulas: Sequence[Term]) -> tuple[Term, ...]:
        """The types and domains that a proof of the formulas may assume, if it proves them afterwards."""
        types = (*self.types, *self.list_domains(formulas))
        self.offered |= dict.fromkeys(types)
        return types

    def propose_from_slices(self, always: Sequence[Term]) -> Iterator[tuple[Term, ...]]:
        """Groups of predicates that may make ``always`` inductive, from growing parts of the system."""
        if self.system and _can_evaluate(self.system, always):
            yield from guess_invariants(self.system, conjunction(always))

    def select_written(self, always: Sequence[Term]) -> tuple[Term, ...]:
        """Return types and module predicates that make ``always`` inductive in small instances."""
        if self.system and self.types and _can_evaluate(self.system, always):
            return select_definitions(self.system, always)
        return ()


def _can_evaluate(system: TransitionSystem, formulas: Sequence[Term]) -> bool:
    """False if a formula mentions a symbol that a proof declares."""
    mentioned = {s for s in symbols_in(conjunction(formulas)) if s.kind not in (Kind.BOUND, Kind.BUILTIN)}
    return mentioned <= {*system.constants, *system.variables, *system.definitions}
