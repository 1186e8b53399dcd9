"""Write the steps of a proof in the scope of an invariance proof."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Final

from tlaverify.check.proofs.draft import ByProof, Draft, DraftStep, StepsProof
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Bind, Bound, Kind, Level, Term, conjunction, free_name
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.invariance.certify.proof import ProofBuilder
from tlaverify.search.properties.parts import listed

_WIDTH: Final = 84


class StepList:
    """The steps of one level of a proof."""

    def __init__(self, level: int = 1) -> None:
        self._level, self._steps, self._count = level, list[DraftStep](), 0

    @property
    def upcoming(self) -> str:
        """The name of the next step. Its own proof cites the name to use the step's assumptions."""
        return f"<{self._level}>{self._count + 1}"

    def add(self, statement: str, proof: Draft) -> str:
        """Add a step, and return its name."""
        name, self._count = self.upcoming, self._count + 1
        self._steps.append(DraftStep(str(self._count), statement, proof))
        return name

    def suffices(self, statement: str, proof: Draft) -> None:
        self._steps.append(DraftStep("", f"SUFFICES {statement}", proof))

    def define(self, *definitions: tuple[str, str]) -> None:
        """Define operators, each by its head and body, and hide their definitions."""
        for head, body in definitions:
            self._steps.append(
                DraftStep(
                    "", f"DEFINE {head} ==" + ("\n  " if "\n" in body else " ") + body.replace("\n", "\n  ")
                )
            )
        self._steps.append(
            DraftStep("", "HIDE DEF " + ", ".join(h.partition("(")[0] for h, _ in definitions))
        )

    def inner(self) -> StepList:
        return StepList(self._level + 1)

    def qed(self, proof: Draft) -> Draft:
        return StepsProof((*self._steps, DraftStep("", "QED", proof))) if self._steps else proof


def by(*facts: str, unfold: Iterable[str] = ()) -> ByProof:
    return ByProof(tuple(dict.fromkeys(f for f in facts if f)), tuple(dict.fromkeys(unfold)))


class ProofWriter:
    """Prints formulas and makes citations for the theorems that follow an invariance proof.

    assumed    the names of the assumptions that a step may cite.
    variables  the names of the property's variables, which are constants in the proof.
    """

    def __init__(self, invariance: ProofBuilder, assumed: Sequence[str], variables: Iterable[str]) -> None:
        self.invariance: Final = invariance
        self.system: Final[TransitionSystem] = invariance.plan.problem.system
        self._assumed, self._names = assumed, NamesAt(self.system.module.scope)
        self._local: Final = {*variables, *assumed}
        self._chosen: Final[dict[str, str]] = {}
        self.specification: Final = invariance.specification_without(self._local)
        self.subscript: Final = self.operand(self.system.subscript)
        self.next: Final = f"[{self.line(self.system.next)}]_{self.subscript}"

    def name(self, preferred: str) -> str:
        """A name that nothing else has; the same for each call."""
        if preferred not in self._chosen:
            taken = self.invariance.taken
            self._chosen[preferred] = free_name(preferred, lambda n: n in taken or n in self._local, "_")
            self._local.add(self._chosen[preferred])
        return self._chosen[preferred]

    def line(self, term: Term) -> str:
        return show(term, ONE_LINE, avoid=self._local, names=self._names)

    def block(self, term: Term) -> str:
        return show(term, _WIDTH, avoid=self._local, names=self._names)

    def operand(self, term: Term) -> str:
        text = self.line(term)
        return text if text.isidentifier() else f"({text})"

    def new(self, bounds: Sequence[Bound]) -> str:
        """``NEW p \\in S, NEW q \\in T``."""
        return ", ".join(f"NEW {b.symbol.name} \\in {self.line(b.domain)}" for b in bounds if b.domain)

    def each(self, bounds: Sequence[Bound], claim: str) -> str:
        return f"ASSUME {self.new(bounds)} PROVE {claim}" if bounds else claim

    def by_definitions(self, terms: Iterable[Term], *facts: str, unfold: Iterable[str] = ()) -> ByProof:
        """Cite the facts and the assumptions, and unfold all definitions under the terms."""
        terms = list(terms)
        used = symbols_in(conjunction(terms), self.system.definitions)
        pragmas = ["ExpandENABLED"] if any(s.name == "ENABLED" for s in used) else []
        return by(*facts, *self._assumed, *pragmas, unfold=(*unfold, *self.invariance.definitions(terms)))

    def by_invariant(self, terms: Iterable[Term], *facts: str, unfold: Iterable[str] = ()) -> ByProof:
        """Like ``by_definitions``, for a step that also needs the invariant."""
        invariance = self.invariance
        own = invariance.unfolded(invariance.plan.invariant.conjuncts)
        return self.by_definitions(terms, *facts, unfold=(*unfold, invariance.whole, *own))

    def temporal(self, *terms: Term) -> tuple[str, ...]:
        """The names of the temporal definitions under the terms, and of the sets that are spelt out."""
        definitions = self.system.definitions
        used = symbols_in(conjunction(terms), definitions)
        temporal = [s for s in used if s.kind is Kind.DEFINED and s.level is Level.TEMPORAL]
        bodies = (*terms, *(definitions[s].body for s in temporal if s in definitions))
        binders = (t for body in bodies for t in subterms(body) if isinstance(t, Bind))
        spelt = (t for t in binders if level_of(t, definitions) is Level.TEMPORAL)
        domains = (b.domain for t in spelt for b in t.bounds if b.domain and listed(b.domain, self.system))
        return (*self.invariance.called(temporal), *self.invariance.definitions(domains))
